/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_beat.h"
#include "agent/daemon/hd_access.h"
#include "agent/daemon/hd_guests.h"
#include "agent/daemon/hd_history.h"
#include "agent/io/io_booted.h"
#include "agent/daemon/hd_locks.h"
#include "agent/daemon/hd_hang.h"
#include "agent/daemon/hd_reach.h"
#include "agent/io/io_notifier.h"

#include <errno.h>
#include <string.h>

#define FACTS_OVERDUE_MS 30000u

/* ---- what the adapters say ---- */

static void on_config(HaConfig *config, gpointer data)
{
    HdDaemon *daemon = data;
    if (!config)
        g_message("not connected to Pacemaker");
    else
        hd_update_zone(daemon, config);
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_CONFIG, .config = config});
    const HaConfig *known = ha_core_view(daemon->core)->config;
    if (known) /* without Pacemaker the BMC is where it was */
        sn_sensors_set_bmc(daemon->sensors, ha_fence_bmc_of(known, daemon->self));
    hd_refused_write(daemon);
    hd_definitions_check(daemon);
    hd_history_look(daemon);
}

static void on_done(guint64 effect_id, HaOutcome outcome, const char *text, gpointer data)
{
    if (outcome != HA_DONE_OK)
        g_message("action %" G_GUINT64_FORMAT " ended with outcome %d: %s", effect_id, outcome,
            text ? text : "no reason given");
    hd_step(data, &(HaEvent){.kind = HA_EVENT_DONE, .effect_id = effect_id, .outcome = outcome, .text = text});
}

static const IoCibHandler cib_handler = {.config = on_config, .done = on_done};

static void on_libvirt_changed(gpointer data)
{
    hd_doubt_look(data); /* every moment counts */
    hd_report_soon(data);
}

static void on_guest_reset(const char *vm, gpointer data)
{
    hd_guests_reset(((HdDaemon *)data)->guests, vm);
}

static const IoLibvirtHandler libvirt_handler = {.changed = on_libvirt_changed, .reset = on_guest_reset};

static void on_storage_changed(const char *key, gboolean ok, gpointer data)
{
    g_message("storage %s is %s from this host", key, ok ? "reachable" : "unreachable");
    hd_report_soon(data);
}

/* Who decides on a lost host is to know at once that it lives. */
static void on_beat(gpointer data)
{
    hd_report_soon(data);
}

static const IoStorageHandler storage_handler = {.changed = on_storage_changed};

static void on_progress(const char *vm, gpointer data)
{
    HdDaemon *daemon = data;
    io_libvirt_look(daemon->libvirt, vm);
    hd_reach_left(daemon->reach, vm);
    hd_report_soon(daemon);
}

static void on_hardware(gpointer data)
{
    hd_report_soon(data);
}

static const IoProgressHandler progress_handler = {.changed = on_progress};

/* ---- life ---- */

static gboolean open_local(HdDaemon *daemon, GError **error)
{
    daemon->store = io_definition_store_new(ST_DEFINITIONS, error);
    if (!daemon->store)
        return FALSE;
    daemon->access = hd_access_new(daemon, error);
    if (!daemon->access)
        return FALSE;
    daemon->progress = io_progress_new(ST_PROGRESS_SOCKET, &progress_handler, daemon, error);
    return daemon->progress != NULL;
}

static void open_sensors(HdDaemon *daemon)
{
    SnOptions options = {.root = "", .state_dir = ST_SENSORS};
    memcpy(options.off, daemon->settings.sensors_off, sizeof options.off);
    if (g_mkdir_with_parents(ST_SENSORS, 0700) != 0)
        g_warning("cannot create %s: %s", ST_SENSORS, g_strerror(errno));
    daemon->sensors = sn_sensors_new(&options, on_hardware, daemon);
}

static void on_facts(gpointer data)
{
    hd_report_soon(data);
}

void hd_sensors_renew(HdDaemon *daemon)
{
    const HaConfig *known = ha_core_view(daemon->core)->config;
    sn_sensors_free(daemon->sensors);
    open_sensors(daemon);
    if (known)
        sn_sensors_set_bmc(daemon->sensors, ha_fence_bmc_of(known, daemon->self));
}

static void open_cluster(HdDaemon *daemon)
{
    open_sensors(daemon);
    IoLibvirtOptions options;
    io_libvirt_options_init(&options);
    daemon->libvirt = io_libvirt_new(&options, &libvirt_handler, daemon);
    daemon->host = io_host_new("", daemon->settings.reserve_bytes);
    daemon->ipc_buffer_bytes = io_host_ipc_buffer("");
    guint n_looks = 0;
    const IoFactsLook *looks = io_facts_looks(&n_looks);
    daemon->facts = io_facts_new(looks, n_looks, FACTS_OVERDUE_MS, on_facts, daemon);
    daemon->storage = io_storage_new(IO_STORAGE_PERIOD_MS, &storage_handler, daemon);
    daemon->beats = io_beats_new(daemon->self, daemon->self_id, HA_BEAT_PERIOD_MS, on_beat, daemon);
    daemon->cpg = io_cpg_new(IO_CPG_GROUP, &hd_cpg_handler, daemon);
    daemon->quorum = io_quorum_new(&hd_quorum_handler, daemon);
    daemon->cib = io_cib_new(&cib_handler, daemon);
    daemon->confirm = io_confirm_new(on_done, daemon);
    daemon->fencer = io_confirm_new(on_done, daemon);
}

HdDaemon *hd_daemon_new(const char *config, const IoCmap *cmap, GMainLoop *loop, GError **error)
{
    HdDaemon *daemon = g_new0(HdDaemon, 1);
    daemon->loop = loop;
    daemon->settings = hd_conf_open(&daemon->conf, config);
    daemon->self = g_strdup(io_cmap_self(cmap));
    daemon->self_id = cmap->self_id;
    daemon->booted_s = io_booted_s("");
    daemon->core = ha_core_new(&daemon->settings.core, daemon->self, daemon->self_id);
    daemon->member_ids = g_array_new(FALSE, FALSE, sizeof(guint32));
    daemon->peers = g_ptr_array_new_with_free_func((GDestroyNotify)hd_peer_free);
    daemon->pending = g_ptr_array_new_with_free_func((GDestroyNotify)hd_pending_free);
    daemon->viewers = hd_viewers_new();
    daemon->listeners = g_ptr_array_new();
    daemon->owed = g_ptr_array_new_with_free_func(g_free);
    daemon->cpus = hd_cpu_list_new();
    daemon->firmware = hd_firmware_new();
    hd_images_init(daemon);
    daemon->certificates = hd_certificates_new();
    daemon->layout = hd_layout_new();
    daemon->reach = hd_reach_new(daemon);
    daemon->hang = hd_hang_new(daemon);
    daemon->guests = hd_guests_new(daemon);
    daemon->locks = hd_locks_new(daemon);
    daemon->differs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    daemon->disks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    daemon->messenger = io_messenger_new(IO_NOTIFIER_DIR, 1);
    daemon->off = io_off_new(ST_OFF, IO_AGENT_PATH);
    daemon->doubt = io_doubt_new(ST_RUN, IO_AGENT_PATH);
    if (!open_local(daemon, error)) {
        hd_daemon_free(daemon);
        return NULL;
    }
    hd_definitions_load(daemon);
    daemon->history = hd_history_new(daemon, ST_EVENTS);
    open_cluster(daemon);
    hd_report_start(daemon);
    return daemon;
}

void hd_daemon_free(HdDaemon *daemon)
{
    if (!daemon)
        return;
    hd_metrics_end(daemon);
    g_clear_handle_id(&daemon->deadline_source, g_source_remove);
    g_clear_handle_id(&daemon->report_source, g_source_remove);
    g_clear_handle_id(&daemon->soon_source, g_source_remove);
    g_clear_handle_id(&daemon->viewer_source, g_source_remove);
    g_clear_handle_id(&daemon->owed_source, g_source_remove);
    g_free(daemon->refused);
    hd_access_free(daemon->access);
    io_progress_free(daemon->progress);
    io_cib_free(daemon->cib);
    io_confirm_free(daemon->confirm);
    io_confirm_free(daemon->fencer);
    io_off_free(daemon->off);
    io_doubt_free(daemon->doubt);
    io_quorum_free(daemon->quorum);
    io_cpg_free(daemon->cpg);
    io_storage_free(daemon->storage);
    io_beats_free(daemon->beats);
    io_host_free(daemon->host);
    io_facts_free(daemon->facts);
    io_libvirt_free(daemon->libvirt);
    sn_sensors_free(daemon->sensors);
    io_messenger_free(daemon->messenger);
    hd_history_free(daemon->history);
    g_ptr_array_unref(daemon->cpus);
    hd_firmware_free(daemon->firmware);
    hd_certificates_free(daemon->certificates);
    hd_layout_free(daemon->layout);
    hd_reach_free(daemon->reach);
    hd_hang_free(daemon->hang);
    hd_guests_free(daemon->guests);
    hd_locks_free(daemon->locks);
    g_hash_table_unref(daemon->differs);
    g_clear_pointer(&daemon->stale, g_hash_table_unref);
    g_clear_pointer(&daemon->mounts, g_hash_table_unref);
    g_hash_table_unref(daemon->disks);
    g_hash_table_unref(daemon->images);
    g_clear_pointer(&daemon->store, io_definition_store_free);
    g_ptr_array_unref(daemon->owed);
    g_ptr_array_unref(daemon->listeners);
    hd_viewers_free(daemon->viewers);
    g_ptr_array_unref(daemon->pending);
    g_ptr_array_unref(daemon->peers);
    g_array_unref(daemon->member_ids);
    ha_core_free(daemon->core);
    hd_conf_clear(&daemon->conf);
    g_free(daemon->networks);
    g_free(daemon->places);
    g_free(daemon->routes);
    g_free(daemon->pools);
    g_clear_pointer(&daemon->named, g_ptr_array_unref);
    g_free(daemon->disk);
    g_free(daemon->self);
    g_free(daemon);
}
