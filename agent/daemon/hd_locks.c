/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_locks - keep testing the image locks of the VMs that this host refused to start because of one (ha_lock.h), and
 * tell the resource agent which lost hosts hold locks (ha_leases.h). */
#include "agent/daemon/hd_daemon.h"

#include "agent/base/io_every.h"
#include "agent/core/ha_leases.h"
#include "agent/core/rules/ha_lock_wait.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/local/io_firmware.h"
#include "agent/probe/io_lock.h"

#define PERIOD_MS 1000
#define LINGER_PERIODS 15u /* a start that is repeated has no refusal on record meanwhile */
#define TESTS_MAX 16u      /* at once; each has a process */

typedef struct HdLocks HdLocks;

typedef struct {
    char *vm; /* first: sorted by it */
    char *definition;
    HdLocks *locks;
    IoLock *lock;
    gboolean known; /* a test has ended */
    HaLockState state;
    char *path;
    gboolean queued, testing;
    guint idle; /* periods without a refusal; the last result is still reported, and no test runs */
} Watch;

struct HdLocks {
    HdDaemon *daemon;
    GPtrArray *watches; /* Watch* */
    GQueue queue;       /* Watch*, borrowed: whose turn comes next */
    guint testing;
    guint source;
    char *leases; /* the text of ST_LEASES */
};

static void watch_free(gpointer data)
{
    Watch *watch = data;
    g_queue_remove(&watch->locks->queue, watch);
    watch->locks->testing -= watch->testing ? 1 : 0;
    io_lock_free(watch->lock);
    g_free(watch->vm);
    g_free(watch->definition);
    g_free(watch->path);
    g_free(watch);
}

static void begin_tests(HdLocks *locks)
{
    while (locks->testing < TESTS_MAX && !g_queue_is_empty(&locks->queue)) {
        Watch *watch = g_queue_pop_head(&locks->queue);
        watch->queued = FALSE;
        watch->testing = TRUE;
        locks->testing++;
        io_lock_test(watch->lock);
    }
}

static void on_tested(HaLockState state, const char *path, gpointer data)
{
    Watch *watch = data;
    if (!watch->known || watch->state != state || g_strcmp0(watch->path, path) != 0)
        hd_report_soon(watch->locks->daemon);
    g_free(watch->path);
    watch->path = g_strdup(path);
    watch->state = state;
    watch->known = TRUE;
    watch->testing = FALSE;
    watch->locks->testing--;
    begin_tests(watch->locks);
}

/* Without the definition there is no result, and the leader repeats the start at intervals. */
static void add_watch(HdLocks *locks, const HaConfigVm *vm)
{
    g_autofree char *xml = io_definition_store_get(locks->daemon->store, vm->definition, NULL, NULL);
    if (!xml)
        return;
    Watch *watch = g_new0(Watch, 1);
    *watch = (Watch){.vm = g_strdup(vm->name), .definition = g_strdup(vm->definition), .locks = locks};
    watch->lock = io_lock_new(xml, IO_LOCK_OPEN_MS, on_tested, watch);
    ha_sorted_put(locks->watches, watch);
}

static void follow_config(HdLocks *locks)
{
    const HaView *view = ha_core_view(locks->daemon->core);
    const char *self = locks->daemon->self;
    for (guint i = locks->watches->len; i-- > 0;) {
        Watch *watch = locks->watches->pdata[i];
        const HaConfigVm *vm = view->config ? ha_config_find_vm(view->config, watch->vm) : NULL;
        gboolean down = vm && vm->wanted_running && ha_view_where(view, vm->name).state != HA_VM_RUNNING;
        watch->idle = down && ha_lock_wait_on(view, vm, self) ? 0 : watch->idle + 1;
        if (!down || watch->idle > LINGER_PERIODS || g_strcmp0(vm->definition, watch->definition) != 0)
            g_ptr_array_remove_index(locks->watches, i);
    }
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (vm->definition && ha_lock_wait_on(view, vm, self) && !ha_sorted_find(locks->watches, vm->name))
            add_watch(locks, vm);
    }
}

static gboolean leader_repeats_starts(const HdDaemon *daemon)
{
    const char *leader = ha_core_leader(daemon->core);
    const HaReport *report = leader ? ha_view_report(ha_core_view(daemon->core), leader) : NULL;
    return report && ha_facts_find(report->facts, HA_LOCK_FACT, "");
}

static void write_leases(HdDaemon *daemon)
{
    g_autofree char *text = ha_leases_text(ha_core_view(daemon->core), ha_core_failovers(daemon->core));
    g_autoptr(GError) error = NULL;
    if (!st_file_update(ST_LEASES, &daemon->own.locks->leases, text, &error))
        g_warning("cannot tell the resource agent of lost hosts' NFS leases: %s", error->message);
}

static gboolean on_period(gpointer data)
{
    HdLocks *locks = data;
    write_leases(locks->daemon);
    io_firmware_vouch(ST_LOCKS_WATCHED, leader_repeats_starts(locks->daemon));
    follow_config(locks);
    for (guint i = 0; i < locks->watches->len; i++) {
        Watch *watch = locks->watches->pdata[i];
        if (watch->queued || watch->testing || watch->idle)
            continue;
        watch->queued = TRUE;
        g_queue_push_tail(&locks->queue, watch);
    }
    begin_tests(locks);
    return G_SOURCE_CONTINUE;
}

static void start(HdDaemon *daemon)
{
    HdLocks *locks = daemon->own.locks;
    locks->daemon = daemon;
    locks->watches = g_ptr_array_new_with_free_func(watch_free);
    locks->source = io_every(PERIOD_MS, on_period, locks);
}

static void stop(HdDaemon *daemon)
{
    HdLocks *locks = daemon->own.locks;
    io_firmware_vouch(ST_LOCKS_WATCHED, FALSE);
    g_source_remove(locks->source);
    g_free(locks->leases);
    g_ptr_array_unref(locks->watches);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    HdLocks *locks = daemon->own.locks;
    g_ptr_array_add(report->facts, ha_fact_new(HA_LOCK_FACT, "", NULL, HA_LOCK_FREE));
    for (guint i = 0; i < locks->watches->len; i++) {
        const Watch *watch = locks->watches->pdata[i];
        if (watch->known)
            g_ptr_array_add(report->facts, ha_fact_new(HA_LOCK_FACT, watch->vm, watch->path, watch->state));
    }
}

const HdPart hd_part_locks = {
    .size = sizeof(HdLocks), .start = start, .stop = stop, .fill_report = fill_report, .config_changed = write_leases};
