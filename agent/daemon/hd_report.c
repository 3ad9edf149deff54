/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host's report: every part fills in what it knows, and the result is multicast. */
#include "agent/daemon/hd_daemon.h"

#define COALESCE_MS 100u
#define BYTES_PER_MS 400u /* changes are coalesced for longer when reports are large: every host has to read them */

struct HdReport {
    guint64 seq;
    guint bytes; /* of the last report */
    guint soon_source;
};

void hd_report_now(HdDaemon *daemon)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(HaReport) report = ha_report_new(daemon->self, daemon->self_id);
    report->seq = ++daemon->own.report->seq;
    report->version = g_strdup(HACTL_VERSION);
    report->time_s = hd_now_s();
    report->newest_note = ha_core_newest_note(daemon->core);
    report->history = TRUE;
    report->knows_start_s = TRUE;
    report->knows_failback = TRUE;
    report->knows_rules = TRUE;
    report->knows_config = TRUE;
    report->knows_suspend = TRUE;
    HD_PARTS_CALL(daemon, fill_report, report);
    ha_report_sort(report);
    GBytes *frame = wire_cast_report(report, io_cpg_joined(daemon->cpg), &error);
    if (!frame)
        g_warning("cannot send this host's report: %s", error->message);
    daemon->own.report->bytes = frame ? (guint)g_bytes_get_size(frame) : 0;
    hd_cast(daemon, frame);
}

static gboolean on_soon(gpointer data)
{
    HdDaemon *daemon = data;
    daemon->own.report->soon_source = 0;
    hd_report_now(daemon);
    HD_PARTS_CALL(daemon, change_reported);
    return G_SOURCE_REMOVE;
}

void hd_report_soon(gpointer daemon)
{
    struct HdReport *own = ((HdDaemon *)daemon)->own.report;
    if (!own->soon_source)
        own->soon_source = g_timeout_add(MAX(COALESCE_MS, own->bytes / BYTES_PER_MS), on_soon, daemon);
}

static void stop(HdDaemon *daemon)
{
    g_clear_handle_id(&daemon->own.report->soon_source, g_source_remove);
}

const HdPart hd_part_report = {.size = sizeof(struct HdReport), .stop = stop, .tick = hd_report_now};
