/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_all_off.h"
#include "agent/daemon/hd_access.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/daemon/hd_guests.h"
#include "agent/daemon/hd_hang.h"
#include "agent/daemon/hd_history.h"
#include "agent/daemon/hd_locks.h"
#include "agent/daemon/hd_reach.h"
#include "agent/io/host/io_leave.h"

#define BYTES_PER_MS 400u /* changes are coalesced for longer when reports are large: every host has to read them */

void hd_report_now(HdDaemon *daemon)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(HaReport) report = ha_report_new(daemon->self, daemon->self_id);
    report->seq = ++daemon->report_seq;
    report->version = g_strdup(HACTL_VERSION);
    report->time_s = hd_now_s();
    report->ipc_buffer_bytes = daemon->ipc_buffer_bytes;
    gint64 leaving_s = io_leave_since(ST_LEAVING);
    report->leaving_s = leaving_s ? leaving_s + daemon->settings.handover_s : 0;
    report->newest_note = ha_core_newest_note(daemon->core);
    report->history = TRUE;
    report->definitions_missing = hd_definitions_missing(daemon);
    if (!io_host_fill(daemon->host, report, &error))
        g_warning("%s", error->message);
    io_libvirt_fill(daemon->libvirt, report);
    hd_doubt_fill(daemon, report);
    hd_follow_fill(daemon, report);
    hd_guests_fill(daemon->guests, report);
    io_progress_fill(daemon->progress, report);
    io_storage_fill(daemon->storage, report);
    hd_pools_fill(daemon, report);
    io_beats_fill(daemon->beats, report);
    hd_cpu_fill(daemon, report);
    io_facts_fill(daemon->facts, report);
    hd_conf_fill(&daemon->conf, report);
    if (daemon->booted_s)
        g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, daemon->booted_s));
    hd_certificates_fill(daemon, report);
    hd_layout_fill(daemon, report);
    hd_disk_fill(report);
    hd_locks_fill(daemon->locks, report);
    hd_update_fill(daemon, report);
    hd_hang_fill(daemon->hang, report);
    hd_reach_fill(daemon->reach, report);
    sn_sensors_fill(daemon->sensors, report);
    ha_report_sort(report);
    g_clear_error(&error);
    GBytes *frame = wire_cast_report(report, io_cpg_joined(daemon->cpg), &error);
    if (!frame)
        g_warning("cannot send this host's report: %s", error->message);
    daemon->report_bytes = frame ? g_bytes_get_size(frame) : 0;
    hd_cast(daemon, frame);
}

static gboolean on_period(gpointer data)
{
    hd_conf_look(data);
    hd_access_look(data);
    hd_report_now(data);
    hd_cpu_look(data);
    hd_definitions_check(data); /* whoever had what is missing may only now be back */
    hd_definitions_follow_mounts(data);
    hd_definitions_sweep(data);
    hd_follow_disks(data);
    hd_firmware_look(data);
    hd_places_write(data);
    hd_networks_write(data);
    hd_refused_write(data);
    hd_routes_write(data);
    hd_doubt_look(data);
    hd_pools_write(data);
    hd_images_look(data);
    hd_beat_look(data);
    hd_guests_look(((HdDaemon *)data)->guests);
    hd_reach_look(((HdDaemon *)data)->reach);
    hd_places_autostart(data);
    hd_metrics_write(data);
    hd_history_look(data);
    hd_disk_look(data);
    return G_SOURCE_CONTINUE;
}

static gboolean on_soon(gpointer data)
{
    HdDaemon *daemon = data;
    daemon->soon_source = 0;
    hd_report_now(daemon);
    hd_firmware_look(daemon); /* a stop waits until the others have what the guest wrote last */
    return G_SOURCE_REMOVE;
}

void hd_report_soon(HdDaemon *daemon)
{
    if (!daemon->soon_source)
        daemon->soon_source =
            g_timeout_add(MAX(HD_COALESCE_MS, (guint)(daemon->report_bytes / BYTES_PER_MS)), on_soon, daemon);
}

void hd_report_start(HdDaemon *daemon)
{
    daemon->report_source = g_timeout_add(HD_REPORT_MS, on_period, daemon);
    hd_report_soon(daemon);
}
