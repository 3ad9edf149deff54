/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host's part in `hactl shutdown` (ha_power_off.h): it stops its guests and powers off. After the next boot it
 * retries the mounts that failed because the file server was slower. */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/io/host/io_power.h"
#include "agent/io/libvirt/io_off.h"
#include "agent/mount/io_mount.h"
#include "agent/state/hk_places.h"

#define BOOT_CHARS 8
#define FORCE_MS 30000u /* the agent's stop, of a guest whose time is over */
#define TOOL_MS 20000u
#define REMOUNT_MS 10000

struct HdShutdown {
    char *boot;
    HaPowerOff state;
    GHashTable *asked; /* of ha_power_off_guests() */
    IoOff *off;
    IoAgents *stops;
    gboolean powering_off; /* the command runs, or has succeeded */
    gint64 started_ms, remount_ms;
};

/* ---- going down ---- */

static void on_stopped(const char *vm, const IoToolResult *result)
{
    if (result->error)
        g_warning("cannot power off %s: %s", vm, result->error);
}

static void mark_guest(HdDaemon *daemon, const char *vm, gint64 left_ms)
{
    struct HdShutdown *own = daemon->own.shutdown;
    const HaConfig *config = ha_core_view(daemon->core)->config;
    const HaConfigVm *known = config ? ha_config_find_vm(config, vm) : NULL;
    const char *definition = known ? known->definition : NULL;
    g_autoptr(GError) error = NULL;
    if (!io_off_ask(own->off, vm, definition, left_ms, &error))
        g_warning("cannot ask the guest of %s to shut down: %s", vm, error->message);
    if (left_ms == 0 && io_agents_can_call(own->stops, vm)) {
        g_message("shutdown: powering off %s", vm);
        io_agents_call(own->stops, &(IoAgentCall){"stop", vm, definition, FORCE_MS, {NULL}});
    }
}

static void leave_guests_on(HdDaemon *daemon)
{
    GHashTableIter iter;
    gpointer vm = NULL;
    g_hash_table_iter_init(&iter, daemon->own.shutdown->asked);
    while (g_hash_table_iter_next(&iter, &vm, NULL))
        mark_guest(daemon, vm, -1);
    g_hash_table_remove_all(daemon->own.shutdown->asked);
}

/* Pacemaker still monitors the VMs of a host that shuts down alone, and restarts those that are off without a mark. */
static void keep_guests_off(HdDaemon *daemon)
{
    struct HdShutdown *own = daemon->own.shutdown;
    const HaReport *report = ha_shutdown_own_report(ha_core_view(daemon->core));
    GHashTableIter iter;
    gpointer vm = NULL;
    g_hash_table_iter_init(&iter, own->asked);
    while (report && report->libvirt == HA_LIBVIRT_OK && g_hash_table_iter_next(&iter, &vm, NULL)) {
        g_autoptr(GError) error = NULL;
        if (!ha_report_find_vm(report, vm) && !io_off_ask(own->off, vm, NULL, 0, &error))
            g_warning("cannot keep %s off: %s", (const char *)vm, error->message);
    }
}

static void on_powering_off(const IoToolResult *result, gpointer data)
{
    struct HdShutdown *own = data;
    own->powering_off = !result->error || strstr(result->err, "already"); /* started by the hactld before this one */
    if (!own->powering_off)
        g_warning("cannot power off this host, retrying: %s", *result->err ? result->err : result->error);
}

static void power_off(struct HdShutdown *own)
{
    g_auto(GStrv) argv = io_power_off_command(&own->state);
    g_message("shutdown: powering off this host");
    own->powering_off = TRUE;
    io_tool_run((const char *const *)argv, NULL, TOOL_MS, on_powering_off, own);
}

/* hactl writes the file too, for a host that shuts down alone. */
static void follow(HdDaemon *daemon)
{
    struct HdShutdown *own = daemon->own.shutdown;
    const HaView *view = ha_core_view(daemon->core);
    HaPowerOff state = io_power_read();
    g_autofree char *before = ha_power_off_format(&state);
    ha_power_off_follow(&state, view, own->boot);
    if (state.end_ms && !own->state.end_ms)
        g_message(
            "shutdown: this host will be off within %" G_GINT64_FORMAT " s", (state.end_ms - view->now_ms) / 1000);
    if (!state.end_ms && own->state.end_ms)
        g_message("shutdown: canceled");
    state.going |= state.end_ms && ha_power_off_due(&state, view);
    own->state = state;
    g_autofree char *after = ha_power_off_format(&state);
    g_autoptr(GError) error = NULL;
    if (strcmp(before, after) != 0 && !io_power_write(&state, &error))
        g_warning("cannot record this host's shutdown: %s", error->message);
}

static void act(HdDaemon *daemon)
{
    struct HdShutdown *own = daemon->own.shutdown;
    gint64 up_ms = g_get_monotonic_time() / 1000 - own->started_ms;
    if (ha_power_off_awaits_cib(&own->state, ha_core_view(daemon->core), up_ms))
        return;
    follow(daemon);
    if (!own->state.end_ms) {
        leave_guests_on(daemon);
        return;
    }
    g_autoptr(GArray) orders = ha_power_off_guests(&own->state, ha_core_view(daemon->core), own->asked);
    for (guint i = 0; i < orders->len; i++) {
        const HaPowerOffOrder *order = &g_array_index(orders, HaPowerOffOrder, i);
        mark_guest(daemon, order->vm, order->left_ms);
    }
    if (!own->state.until_s)
        keep_guests_off(daemon);
    if (own->state.going && !own->powering_off)
        power_off(own);
}

static void tick(HdDaemon *daemon)
{
    if (daemon->own.shutdown->state.end_ms) /* without corosync nothing else advances the view's clock */
        hd_step(daemon, &(HaEvent){.kind = HA_EVENT_TICK});
    act(daemon);
}

/* ---- coming up ---- */

static void on_remounting(const IoToolResult *result, gpointer data G_GNUC_UNUSED)
{
    if (result->error)
        g_warning("cannot retry a mount: %s", *result->err ? result->err : result->error);
}

/* The empty mount point would pass the pool's probe on every host alike. */
static void look_at_mounts(struct HdShutdown *own, HaReport *report, gboolean remount)
{
    g_autofree char *fstab = st_file_read("/etc/fstab"), *mountinfo = st_file_read("/proc/self/mountinfo");
    g_autoptr(GHashTable) retried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    gboolean due = remount && hd_is_due(&own->remount_ms, REMOUNT_MS);
    for (guint i = 0; fstab && mountinfo && i < report->storage->len; i++) {
        HaReportStorage *pool = report->storage->pdata[i];
        g_autofree char *path = g_str_has_prefix(pool->key, "file:") ? io_mount_resolve(pool->key + 5) : NULL;
        g_autofree char *point = path ? io_power_missing_mount(fstab, mountinfo, path) : NULL;
        if (!point)
            continue;
        pool->ok = FALSE;
        pool->hangs = FALSE;
        g_free(pool->reason);
        pool->reason = g_strdup_printf("%s is not mounted yet", point);
        const char *argv[] = {"systemctl", "start", "--no-block", point, NULL};
        if (due && g_hash_table_add(retried, g_strdup(point)))
            io_tool_run(argv, NULL, TOOL_MS, on_remounting, NULL);
    }
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    struct HdShutdown *own = daemon->own.shutdown;
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(config);
    g_ptr_array_add(
        report->facts, ha_fact_new(HA_SHUTDOWN_FACT, "", own->boot, own->state.end_ms && !own->state.until_s));
    /* A host that has just booted reports before it has read whether the cluster is coming back from a shutdown. */
    if ((shutdown || !config) && !own->state.end_ms)
        look_at_mounts(own, report, shutdown != NULL);
}

/* ---- life ---- */

static void start(HdDaemon *daemon)
{
    struct HdShutdown *own = daemon->own.shutdown;
    g_autofree char *boot = hk_places_boot();
    own->boot = g_strndup(boot, BOOT_CHARS);
    own->state = io_power_read();
    own->started_ms = g_get_monotonic_time() / 1000;
    own->asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    own->off = io_off_new(ST_OFF, IO_AGENT_PATH);
    own->stops = io_agents_new(IO_AGENT_PATH, IO_OFF_AGENTS_MAX, on_stopped);
}

static void stop(HdDaemon *daemon)
{
    struct HdShutdown *own = daemon->own.shutdown;
    io_agents_free(own->stops);
    io_off_free(own->off);
    g_hash_table_unref(own->asked);
    g_free(own->boot);
}

const HdPart hd_part_shutdown = {.size = sizeof(struct HdShutdown),
    .start = start,
    .stop = stop,
    .tick = tick,
    .fill_report = fill_report,
    .change_reported = act};
