/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the VMs whose backups are overdue, by the file that `hactl vm backup` keeps (ha_backup_due.h). */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/storage/ha_backup_due.h"
#include "agent/state/st_file.h"

#define READ_MS 10000

struct HdBackup {
    GPtrArray *standings;
    gint64 next_ms;
};

static void stop(HdDaemon *daemon)
{
    g_clear_pointer(&daemon->own.backup->standings, g_ptr_array_unref);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    struct HdBackup *own = daemon->own.backup;

    if (hd_is_due(&own->next_ms, READ_MS) || !own->standings) {
        g_autofree char *text = st_file_read(ST_BACKUPS);
        stop(daemon);
        own->standings = ha_backup_standings_parse(text);
    }
    ha_backup_facts(ha_core_view(daemon->core), daemon->self, ha_core_is_leader(daemon->core), own->standings,
        hd_now_s(), report->facts);
}

const HdPart hd_part_backup = {.size = sizeof(struct HdBackup), .stop = stop, .fill_report = fill_report};
