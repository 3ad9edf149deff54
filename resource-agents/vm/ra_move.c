/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mover: docs/internals/states.md, "The mover". */
#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/core/model/ha_anchor.h"
#include "agent/local/io_cib_xml.h"
#include "agent/migrate/mig_qemu.h"
#include "agent/state/st_file.h"
#include "agent/state/st_mover.h"
#include "resource-agents/common/ra_after.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_lock.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_witness.h"
#include "resource-agents/migrate/ra_anchor.h"
#include "resource-agents/migrate/ra_move_sight.h"
#include "resource-agents/start/ra_guard.h"
#include "resource-agents/vm/ra_actions.h"
#include "resource-agents/vm/ra_migrate.h"
#include "resource-agents/vm/ra_settle.h"

#include <errno.h>
#include <signal.h>
#include <unistd.h>

#define SECONDS(n) ((gint64)(n)*G_USEC_PER_SEC)
#define WATCH_US SECONDS(2)
#define SETTLE_US SECONDS(40)
#define ASK_US SECONDS(6)
#define BATCH_STEP_US 50000
#define EXIT_MS 2000
#define LEADER_S 30 /* for a leader to remove the mark */

typedef struct {
    RaEnv env;
    char *dir, *uuid;
    StMover record;
    RaAim aim;         /* as the migration began */
    gpointer obstacle; /* atomic: static text, set by the thread that watches */
    gint copying;      /* atomic */
    gboolean gone;     /* as in RaOrder */
    gboolean released; /* the anchor */
} Mover;

static void set_phase(Mover *mover, HaMarkPhase phase, const char *reason)
{
    g_autoptr(GError) error = NULL;

    g_free(mover->record.reason);
    mover->record.reason = g_strdup(reason);
    mover->record.phase = phase;
    if (!st_mover_write(mover->dir, &mover->record, &error))
        g_printerr("%s: %s\n", mover->env.vm, error->message);
}

static HaMoverSight look(const Mover *mover)
{
    return ra_move_sight_read(&mover->env, mover->record.id, &mover->aim, NULL);
}

static gboolean is_here(const Mover *mover)
{
    RaQemu qemu = ra_env_qemu(&mover->env, mover->uuid);
    pid_t pid = 0;

    return ra_qemu_await(&qemu, g_get_monotonic_time() + SETTLE_US, &pid) != RA_QEMU_GONE;
}

static RaGuardAnswer ask_target(const Mover *mover)
{
    return ra_guard_ask_one(&mover->env, mover->uuid, mover->record.to, g_get_monotonic_time() + ASK_US);
}

/* ---- Pacemaker ---- */

static void run_tool(const Mover *mover, const char *const *argv)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);

    if (run->error)
        g_printerr("%s: %s\n", mover->env.vm, run->error);
}

/* @node: nullable with @clear: all hosts. @clear: the fail counts too, which never expire without their history. */
static void probe(const Mover *mover, const char *node, gboolean clear)
{
    const char *id = mover->env.resource;

    if (clear)
        run_tool(
            mover, (const char *[]){"crm_resource", "--refresh", "--resource", id, node ? "--node" : NULL, node, NULL});
    else
        run_tool(mover, (const char *[]){RA_WITNESS_PROGRAM, "refresh", id, node, NULL});
}

/* The probe skips the agent proper if it is told that the VM is gone, so the anchor is released before that. */
static void probe_source(Mover *mover, const HaMoverSight *sight)
{
    mover->released |= ra_anchor_release(&mover->env);
    if (mover->gone)
        ra_after_left(mover->env.run_dir, mover->env.resource);
    mover->gone = FALSE;
    probe(mover, mover->env.node, sight->has_failures);
}

static gboolean batch_is_open(const Mover *mover)
{
    g_autoptr(GArray) all = st_mover_list(mover->dir);
    HaMoverBatch batch = {0};
    gboolean waits = FALSE;

    for (guint i = 0; i < all->len; i++) {
        const StMover *one = &g_array_index(all, StMover, i);
        waits = ha_mover_batch(&batch, one->phase, g_get_monotonic_time() / 1000 - one->written_ms);
    }
    return waits;
}

static void await_adoption(Mover *mover)
{
    HaMoverAdoption adoption = {0};

    while (batch_is_open(mover))
        g_usleep(BATCH_STEP_US);
    for (;; g_usleep(WATCH_US)) {
        HaMoverSight sight = look(mover);
        gboolean back = adoption.probed_ms && sight.on_source && is_here(mover);
        HaMoverStep step = ha_mover_adopt(&adoption, &sight, back, g_get_monotonic_time() / 1000);
        if (step == HA_MOVER_DONE || (step == HA_MOVER_PROBE_ALL && ask_target(mover) == RA_GUARD_ABSENT))
            return;
        if (step == HA_MOVER_PROBE_SOURCE || step == HA_MOVER_PROBE_BOTH)
            probe_source(mover, &sight);
        if (step == HA_MOVER_PROBE_BOTH)
            probe(mover, mover->record.to, FALSE);
        if (step == HA_MOVER_PROBE_ALL && !sight.target_lost)
            probe(mover, NULL, TRUE);
    }
}

/* One operation, on the condition that the mark is still this mover's, and that Pacemaker is not migrating the VM. */
static void remove_mark(const Mover *mover)
{
    g_autofree char *id = io_xml_quote(mover->env.resource);
    g_autofree char *own = g_strdup_printf(
        "/cib[not(status/node_state/lrm/lrm_resources/lrm_resource[@id=%s]/*[@op-status='-1' and @interval='0'])]"
        "/configuration/resources/primitive[@id=%s]/meta_attributes[nvpair[@name='" HA_MARK_META
        "' and starts-with(@value, '%" G_GINT64_FORMAT " ')]]",
        id, id, mover->record.id);
    g_autofree char *path =
        g_strdup_printf("%s | %s/../meta_attributes/nvpair[@name='hactl-move'] | "
                        "%s/../../../constraints/rsc_location[@id=concat('" HA_MARK_LOCATION "', %s) or "
                        "@id=concat('" HA_ANCHOR_LOCATION "', %s)]",
            own, own, own, id, id);

    run_tool(mover, (const char *[]){"cibadmin", "--delete-all", "--force", "--xpath", path, NULL});
}

/* The leader that canceled the migration is not there to take that back, and it would end the next one too. */
static void remove_cancel_mark(const Mover *mover)
{
    g_autofree char *path = ra_env_file(&mover->env, ST_CANCEL);

    if (unlink(path) < 0 && errno != ENOENT)
        g_printerr("%s: cannot remove %s: %s\n", mover->env.vm, path, g_strerror(errno));
}

/* hactld removes the record when the mark is gone. */
static void await_unmarking(const Mover *mover)
{
    for (guint waited_s = 1;; waited_s++) {
        g_usleep(SECONDS(1));
        g_auto(StMover) now = st_mover_read(mover->dir, mover->env.vm);
        if (now.id != mover->record.id)
            return;
        if (waited_s % LEADER_S)
            continue;
        HaMoverSight sight = look(mover);
        if (sight.known && !sight.marked)
            return;
        if (!sight.known || !sight.quorate || ra_lock_is_watched(&mover->env))
            continue;
        if (!sight.pending)
            remove_cancel_mark(mover);
        remove_mark(mover);
    }
}

/* ---- the migration ---- */

/* In a thread: a query of the CIB can take seconds. */
static gpointer watch(gpointer data)
{
    Mover *mover = data;

    for (g_usleep(WATCH_US); g_atomic_int_get(&mover->copying); g_usleep(WATCH_US)) {
        HaMoverSight sight = look(mover);
        g_atomic_pointer_set(&mover->obstacle, (gpointer)ha_mover_obstacle(&sight, TRUE));
    }
    return NULL;
}

static char *veto(gpointer mover)
{
    return g_strdup(g_atomic_pointer_get(&((Mover *)mover)->obstacle));
}

/* However long it takes: nothing else waits for it. */
static MigOutcome settle(const Mover *mover)
{
    while (!ra_settle_now(&mover->env, g_get_monotonic_time() + SETTLE_US) && is_here(mover))
        g_usleep(SECONDS(1));
    if (is_here(mover))
        return MIG_OUTCOME_ON_SOURCE;
    return ask_target(mover) == RA_GUARD_ABSENT ? MIG_OUTCOME_NOWHERE : MIG_OUTCOME_ON_TARGET;
}

static void migrate(Mover *mover, xmlDoc *cib, gboolean resumed)
{
    RaOrder order = {&mover->aim, resumed ? "the migration process was interrupted" : NULL, veto, mover};

    g_auto(MigQemu) qemu = {.fd = -1};
    gboolean had_qemu = mig_qemu_open(&qemu, NULL, mover->env.vm, mover->uuid);
    if (cib)
        ra_aim_parse(cib, mover->env.resource, mover->record.to, &mover->aim);
    g_atomic_int_set(&mover->copying, TRUE);
    g_thread_unref(g_thread_new("watch", watch, mover));
    ra_migrate_order(&mover->env, &order);
    g_atomic_int_set(&mover->copying, FALSE);
    mover->gone = order.gone;

    g_autoptr(GString) failure = g_string_new(order.failure);
    g_free(order.failure);
    gboolean open = order.outcome != MIG_OUTCOME_ON_TARGET && ra_settle_is_marked(&mover->env);
    MigOutcome outcome = open ? settle(mover) : order.outcome;
    /* No stop follows on this host, and a libvirtd that was interrupted leaves the old copy paused. */
    if (outcome == MIG_OUTCOME_ON_TARGET && had_qemu && !mig_qemu_await_end(&qemu, EXIT_MS))
        ra_settle_end(&mover->env);
    ra_settle_ended(&mover->env, outcome, order.switched);
    if (failure->len)
        g_string_replace(failure, mig_outcome_text(order.outcome), mig_outcome_text(outcome), 1);
    set_phase(
        mover, outcome == MIG_OUTCOME_ON_TARGET ? HA_MARK_LEFT : HA_MARK_FAILED, failure->len ? failure->str : NULL);
    if (outcome != MIG_OUTCOME_NOWHERE || (order.outcome == MIG_OUTCOME_NOWHERE && !order.switched))
        return; /* a guest that has ended by itself is the monitor's to find */
    HaMoverSight sight = look(mover);
    if (sight.quorate && sight.on_source && !sight.pending)
        probe_source(mover, &sight);
}

static void copy(Mover *mover)
{
    gboolean resumed = mover->record.phase == HA_MARK_COPYING;
    g_autoptr(xmlDoc) cib = NULL;
    RaEnv full;

    set_phase(mover, HA_MARK_COPYING, NULL);
    HaMoverSight sight = ra_move_sight_read(&mover->env, mover->record.id, NULL, &cib);
    const char *obstacle = resumed ? NULL : ha_mover_obstacle(&sight, FALSE);
    if (obstacle) {
        set_phase(mover, HA_MARK_FAILED, obstacle);
        return;
    }
    ra_move_sight_export(&mover->env, cib);
    if (ra_env_read(&full, g_get_monotonic_time(), NULL))
        mover->env = full;
    migrate(mover, cib, resumed);
}

RaExit ra_move(const RaEnv *env)
{
    static Mover mover; /* the watching thread may outlive this call */

    mover = (Mover){*env, ra_env_path(env, ST_MOVERS), ra_local_uuid(env)};
    ra_migrate_catch_signals();
    int lock = st_mover_lock(mover.dir, env->vm);
    mover.record = st_mover_read(mover.dir, env->vm);
    if (lock < 0 || !mover.record.id || g_strcmp0(mover.record.to, env->migrate_target) != 0) {
        g_printerr("%s: no such migration is ordered, or another process is running it\n", env->vm);
        return RA_OK;
    }
    if (mover.record.phase <= HA_MARK_COPYING)
        copy(&mover);
    (void)signal(SIGTERM, SIG_DFL);
    if (mover.record.phase == HA_MARK_LEFT) {
        ra_off_end(&mover.env);
        await_adoption(&mover);
        set_phase(&mover, HA_MARK_DONE, NULL);
    }
    close(lock);
    await_unmarking(&mover);
    if (mover.released)
        ra_anchor_forget(&mover.env);
    return RA_OK;
}
