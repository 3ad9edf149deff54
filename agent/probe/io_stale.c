/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_stale.h"

#include "agent/probe/io_child.h"

#include <sys/stat.h>

/* The mode of the link is the descriptor's access mode. Nothing here touches the file itself. */
static char *readable_file(const char *link)
{
    g_autofree char *path = g_file_read_link(link, NULL);
    struct stat descriptor;

    if (!path || !g_path_is_absolute(path) || g_str_has_prefix(path, "/dev/") || g_str_has_prefix(path, "/proc/") ||
        g_str_has_prefix(path, "/sys/") || lstat(link, &descriptor) != 0 || !(descriptor.st_mode & S_IRUSR))
        return NULL;
    return g_steal_pointer(&path);
}

char *io_stale_find(pid_t pid, gint64 until_us)
{
    g_autofree char *fds = g_strdup_printf("/proc/%d/fd", (int)pid);
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);

    for (const char *name = NULL; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *link = g_build_filename(fds, name, NULL), *path = readable_file(link);
        IoStaleWork work = {pid, (gint32)g_ascii_strtoll(name, NULL, 10)};
        gboolean stale = FALSE;
        if (path && io_child_await(IO_CHILD_STALE, &work, sizeof work, &stale, sizeof stale, until_us) == 0 && stale)
            return g_steal_pointer(&path);
    }
    return NULL;
}
