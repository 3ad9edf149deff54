/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_age.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* A file that is made there now, without a name, and gone at once. */
static gint64 now_in(const char *dir)
{
    struct stat st;
    int fd = open(dir, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    gint64 now_s = fd >= 0 && fstat(fd, &st) == 0 ? (gint64)st.st_mtime : (gint64)time(NULL);
    if (fd >= 0)
        close(fd);
    return now_s;
}

gboolean io_age_s(const char *path, gint64 *ret_s)
{
    struct stat st;
    g_autofree char *dir = g_path_get_dirname(path);
    if (stat(path, &st) < 0)
        return FALSE;
    *ret_s = now_in(dir) - (gint64)st.st_mtime;
    return TRUE;
}
