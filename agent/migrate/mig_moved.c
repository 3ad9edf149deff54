/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_moved.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

char *mig_moved_name(const char *path, gint64 now_s)
{
    g_autoptr(GDateTime) now = g_date_time_new_from_unix_local(now_s);
    g_autofree char *date = g_date_time_format(now, "%Y%m%d-%H%M%S");

    return g_strconcat(path, ".moved-", date, NULL);
}

/* Network file systems have no RENAME_NOREPLACE. */
int mig_moved_rename(const char *path, const char *name)
{
    if (access(name, F_OK) != 0)
        return rename(path, name);
    errno = EEXIST;
    return -1;
}
