/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_nfs - ping the other hosts at their NFS addresses, and report which ones answer (ha_ground_lease.h). */
#include "agent/daemon/hd_daemon.h"

#include "agent/base/io_task.h"
#include "agent/core/ground/ha_ground_lease.h"
#include "agent/local/io_ping.h"

#define OVERDUE_MS 30000U

typedef struct HdNfs {
    GPtrArray *answers;
    IoTask *task; /* NULL between two rounds */
    gint64 next_ms;
} HdNfs;

static gpointer ping(gpointer addresses)
{
    return io_ping_answering(addresses);
}

static void on_done(gpointer result, gpointer data)
{
    g_autoptr(GPtrArray) answering = result;
    HdDaemon *daemon = data;

    daemon->own.nfs->task = NULL;
    ha_ground_lease_note(daemon->own.nfs->answers, ha_core_view(daemon->core), answering);
}

static void on_overdue(gpointer data G_GNUC_UNUSED)
{
    g_message("the pings to the other hosts' NFS addresses have not finished after %u s", OVERDUE_MS / 1000);
}

static void on_returned(gpointer data)
{
    ((HdDaemon *)data)->own.nfs->task = NULL;
}

static void tick(HdDaemon *daemon)
{
    static const IoTaskHandler handler = {on_done, on_overdue, on_returned};
    HdNfs *nfs = daemon->own.nfs;
    g_autoptr(GError) error = NULL;

    if (nfs->task || !hd_is_due(&nfs->next_ms, HA_LEASE_PING_MS - HD_TICK_MS / 2))
        return;
    g_autoptr(GPtrArray) targets = ha_ground_lease_targets(ha_core_view(daemon->core));
    if (targets->len == 0)
        return;
    nfs->task = io_task_run("nfs-ping", ping, g_steal_pointer(&targets), (GDestroyNotify)g_ptr_array_unref,
        (GDestroyNotify)g_ptr_array_unref, OVERDUE_MS, &handler, daemon, &error);
    if (!nfs->task)
        g_warning("cannot ping the other hosts' NFS addresses: %s", error->message);
}

static void start(HdDaemon *daemon)
{
    daemon->own.nfs->answers = ha_ground_lease_answers_new();
}

static void stop(HdDaemon *daemon)
{
    io_task_drop(daemon->own.nfs->task);
    g_ptr_array_unref(daemon->own.nfs->answers);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    ha_ground_lease_fill(daemon->own.nfs->answers, ha_core_view(daemon->core), report->facts);
}

const HdPart hd_part_nfs = {
    .size = sizeof(HdNfs), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
