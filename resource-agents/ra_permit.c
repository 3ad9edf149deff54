/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_permit.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <unistd.h>

void ra_permit(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_TICKETS);
    g_autofree char *dir = g_path_get_dirname(path);

    if (g_mkdir_with_parents(dir, 0700) < 0)
        return;
    (void)g_unlink(path); /* its age counts */
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd >= 0)
        close(fd);
}
