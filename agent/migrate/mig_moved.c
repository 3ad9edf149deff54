/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_moved.h"

#include "agent/base/io_run.h"
#include "agent/migrate/mig_ssh.h"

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

GStrv mig_moved_ssh_command(const char *uri, const char *path, const char *name)
{
    g_autofree char *from = g_shell_quote(path), *to = g_shell_quote(name);
    g_autofree char *script = g_strdup_printf("test ! -e %s && mv -n -- %s %s", to, from, to);

    return mig_ssh_command(uri, script);
}

gboolean mig_moved_rename_at(const char *uri, const char *path, const char *name)
{
    g_auto(GStrv) command = mig_moved_ssh_command(uri, path, name);
    g_autoptr(IoRun) ssh = command ? io_run((const char *const *)command, NULL, MIG_SSH_MS) : NULL;

    if (ssh)
        fputs(ssh->err, stderr); /* the caller only says that the file was not renamed */
    return ssh && !ssh->error;
}
