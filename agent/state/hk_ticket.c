/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/hk_ticket.h"

#include "agent/state/st_file.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <unistd.h>

void hk_ticket_give(const char *directory, const char *vm)
{
    g_autofree char *path = st_file_of(directory, vm);

    if (g_mkdir_with_parents(directory, 0700) < 0)
        return;
    (void)g_unlink(path); /* its age counts */
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd >= 0)
        close(fd);
}
