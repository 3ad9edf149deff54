/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/corosync/io_recent.h"

#include "agent/setup/su_host.h"

#include <sys/stat.h>

#define PID_PATH "/run/corosync.pid"

static guint64 changed_ns(const char *path)
{
    struct stat file;

    return stat(path, &file) == 0 ? (guint64)file.st_ctim.tv_sec * 1000000000U + (guint64)file.st_ctim.tv_nsec : 0;
}

gboolean io_recent_holds_at(IoRecent *recent, guint64 stamp, gint64 now_s)
{
    if (!recent->changed_s || stamp != recent->stamp)
        *recent = (IoRecent){.stamp = stamp, .changed_s = now_s};
    if (recent->asked_s - recent->changed_s >= IO_RECENT_SETTLE_S && now_s - recent->asked_s < IO_RECENT_KEEP_S)
        return TRUE;
    recent->asked_s = now_s;
    return FALSE;
}

static gint n_changes;

void io_recent_note_change(void)
{
    g_atomic_int_inc(&n_changes);
}

guint64 io_recent_stamp(void)
{
    return changed_ns(SU_CONF_PATH) + changed_ns(PID_PATH) + (guint)g_atomic_int_get(&n_changes);
}

gboolean io_recent_holds(IoRecent *recent)
{
    return io_recent_holds_at(recent, io_recent_stamp(), g_get_monotonic_time() / G_USEC_PER_SEC);
}

void io_recent_forget(IoRecent *recent)
{
    recent->asked_s = 0;
}
