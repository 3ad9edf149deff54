/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The adapters that watch this host: its load, libvirt, migrations, storage and configuration. */
#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/rules/ha_all_off.h"
#include "agent/daemon/hd_guests.h"
#include "agent/daemon/hd_reach.h"
#include "agent/io/host/io_cards.h"
#include "agent/io/host/io_host.h"
#include "agent/io/host/io_leave.h"
#include "agent/local/io_firmware.h"

#define FACTS_OVERDUE_MS 30000u

struct HdHost {
    IoHost *io;
    IoCards *cards;
    IoProgress *progress;
    guint64 ipc_buffer_bytes; /* PCMK_ipc_buffer, as it was when hactld began; 0: the default */
};

static void on_libvirt_changed(gpointer data)
{
    hd_part_doubt.tick(data); /* every moment counts */
    hd_report_soon(data);
}

static void on_guest_reset(const char *vm, gpointer data)
{
    hd_guests_reset(data, vm);
}

static void on_storage_changed(const char *key, gboolean ok, gpointer data)
{
    g_message("storage %s is %s from this host", key, ok ? "reachable" : "unreachable");
    hd_report_soon(data);
}

static void on_progress(const char *vm, gpointer data)
{
    HdDaemon *daemon = data;
    io_libvirt_look(daemon->libvirt, vm);
    hd_reach_left(daemon, vm, io_progress_last(daemon->own.host->progress, vm));
    hd_report_soon(daemon);
}

/* Pacemaker can record the landing sooner than changes are coalesced, and the leader's event would lack the figures. */
static void on_measured(gpointer daemon)
{
    hd_report_now(daemon);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    struct HdHost *host = daemon->own.host;
    g_autoptr(GError) error = NULL;
    gint64 leaving_s = io_leave_since(ST_LEAVING);
    report->leaving_s = leaving_s ? leaving_s + daemon->settings.handover_s : 0;
    report->ipc_buffer_bytes = host->ipc_buffer_bytes;
    io_host_set_reserve(host->io, daemon->settings.reserve_bytes);
    if (!io_host_fill(host->io, report, &error))
        g_warning("%s", error->message);
    io_libvirt_fill(daemon->libvirt, report);
    io_progress_fill(host->progress, report);
    io_storage_fill(daemon->storage, report);
    io_cards_fill(host->cards, report);
    io_facts_fill(daemon->facts, report);
    if (daemon->booted_s)
        g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, daemon->booted_s));
}

static gboolean listen_for_progress(HdDaemon *daemon, GError **error)
{
    static const IoProgressHandler handler = {.changed = on_progress, .measured = on_measured};
    daemon->own.host->progress = io_progress_new(ST_PROGRESS_SOCKET, &handler, daemon, error);
    return daemon->own.host->progress != NULL;
}

static void start(HdDaemon *daemon)
{
    static const IoLibvirtHandler libvirt_handler = {.changed = on_libvirt_changed, .reset = on_guest_reset};
    static const IoStorageHandler storage_handler = {.changed = on_storage_changed};
    struct HdHost *host = daemon->own.host;
    IoLibvirtOptions options;
    io_libvirt_options_init(&options);
    daemon->libvirt = io_libvirt_new(&options, &libvirt_handler, daemon);
    host->io = io_host_new("", daemon->settings.reserve_bytes);
    host->cards = io_cards_new();
    host->ipc_buffer_bytes = io_host_ipc_buffer("");
    guint n_looks = 0;
    const IoFactsLook *looks = io_facts_looks(&n_looks);
    daemon->facts = io_facts_new(looks, n_looks, FACTS_OVERDUE_MS, hd_report_soon, daemon);
    daemon->storage = io_storage_new(IO_STORAGE_PERIOD_MS, &storage_handler, daemon);
}

static void host_joined(HdDaemon *daemon)
{
    /* A probe of the migration ports also times out in a network outage that corosync has not noticed yet. */
    io_facts_again(daemon->facts, "ports");
    /* The host may be back from a fencing that the leader has not seen in the CIB. */
    io_facts_again(daemon->facts, HA_FENCE_USED);
}

/* The resource agent cannot tell from a migration that Pacemaker or an admin began that the VM has to leave. */
static void write_failing(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    const HaConfigNode *node = config ? ha_config_find_node(config, daemon->self) : NULL;
    io_firmware_vouch(ST_FAILING, node && node->grade == HA_GRADE_FAILING);
}

static void stop(HdDaemon *daemon)
{
    io_progress_free(daemon->own.host->progress);
    io_storage_free(daemon->storage);
    io_host_free(daemon->own.host->io);
    io_cards_free(daemon->own.host->cards);
    io_facts_free(daemon->facts);
    io_libvirt_free(daemon->libvirt);
}

const HdPart hd_part_host = {.size = sizeof(struct HdHost),
    .open = listen_for_progress,
    .start = start,
    .stop = stop,
    .tick = write_failing,
    .config_changed = write_failing,
    .fill_report = fill_report,
    .host_joined = host_joined};
