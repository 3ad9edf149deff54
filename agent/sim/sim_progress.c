/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_progress.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_law.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_placement.h"
#include "agent/sim/sim_status.h"
#include "agent/sim/sim_work.h"

#define LOOK_MS 5000
#define QUIET_MS 30000            /* without possible work: then it is all done */
#define AWAIT_MS 10800000         /* new work keeps coming up for so long: VMs go round in circles */
#define NAMED_MS 120000           /* by then a problem names the obstacle */
#define COOLDOWN_MS 900000        /* ha_balance.c: the balancer leaves a VM alone that has just migrated */
#define FAILBACK_RETRY_MS 1800000 /* ha_failback_due.c: in addition to the delay of other moves */
#define MINUTE_MS 60000
#define BEGINS_PER_MINUTE 6

typedef struct {
    SimWork work;
    gint64 possible_ms, unnamed_ms;     /* since when its work is possible, or waits unexplained; 0 it is or does not */
    gint64 mobile_ms;                   /* since when it could leave a host that shuts down; 0 it cannot */
    gboolean returns;                   /* a return has ended while a hook or a disk job held it */
    guint failures;                     /* of migrations from its present host, other than by a hook */
    gint64 begun_ms[BEGINS_PER_MINUTE]; /* a ring of the last automatic moves */
    guint begins;
} Watch;

struct SimProgress {
    gboolean watching;
    gboolean setback; /* some migration has not completed */
    gint64 busy_ms;   /* when some work was last seen to be possible */
    Watch vms[SIM_VMS_MAX];
};

SimProgress *sim_progress_new(void)
{
    return g_new0(SimProgress, 1);
}

void sim_progress_free(SimProgress *progress)
{
    g_free(progress);
}

/* Returns: for how long @holds has been true. */
static gint64 held_ms(const Sim *sim, gint64 *since_ms, gboolean holds)
{
    if (!holds || !*since_ms)
        *since_ms = holds ? sim->now_ms : 0;
    return holds ? sim->now_ms - *since_ms : 0;
}

static gboolean is_sound(const Sim *sim)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        const SimNode *node = &sim->nodes[i];
        gboolean works = node->libvirt && node->cib && !node->slow && !node->standby_by_hand &&
                         sim_daemon_running(sim, i) && !sim_daemon_hangs(sim, i);
        if (node->powered ? node->state != HA_NODE_ONLINE || !works : node->state != HA_NODE_OFFLINE)
            return FALSE;
    }
    guint rates = sim->fail_permille | sim->hang_permille | sim->late_permille | sim->agent_killed_permille |
                  sim->write_fault_permille | sim->loss_permille;
    return !rates && !sim->disarm && !sim->shutdown && !sim->ring_forming && sim_net_is_whole(sim) &&
           sim_daemon_leader(sim) != SIM_NOBODY;
}

/* ---- work that is possible gets done ---- */

static gint64 allowed_ms(const Sim *sim, guint vm, const Watch *watch)
{
    if (watch->work.kind == SIM_WORK_FAILBACK)
        return SIM_PROGRESS_MS + sim->vms[vm].group->policy->failback_delay_s * (gint64)1000 +
               (sim->progress->setback ? FAILBACK_RETRY_MS : 0);
    gboolean cools = watch->work.kind == SIM_WORK_BALANCE && !sim->balance_asked;
    return SIM_PROGRESS_MS + (cools ? COOLDOWN_MS : 0);
}

static void check_done(Sim *sim, guint vm, Watch *watch, gboolean possible)
{
    gint64 waited_ms = held_ms(sim, &watch->possible_ms, possible);
    if (possible)
        sim->progress->busy_ms = sim->now_ms;
    if (waited_ms > allowed_ms(sim, vm, watch))
        sim_fail(sim, SIM_STALLED, "the %s of %s on %s has been possible for %d s, and is not done",
            sim_work_noun(watch->work.kind), sim->vms[vm].name, sim_node_name(sim, watch->work.from),
            (int)(waited_ms / 1000));
}

/* ---- work that waits is explained ---- */

/* Returns: static: what a problem has to mention. NULL if there are several obstacles, or another kind. */
static const char *sole_obstacle(const Sim *sim, guint vm, const SimWork *work)
{
    static const struct {
        SimDespite despite;
        const char *words;
    } obstacles[] = {
        {SIM_DESPITE_HOOKS, "hook 10-backup"},
        {SIM_DESPITE_DISK_JOBS, "disk"},
        {SIM_DESPITE_LOCATIONS, "location-"},
    };
    const char *words = NULL;
    for (gsize i = 0; i < G_N_ELEMENTS(obstacles); i++) {
        if (!sim_work_is_possible(sim, vm, work, obstacles[i].despite))
            continue;
        if (words)
            return NULL;
        words = obstacles[i].words;
    }
    return words;
}

static gboolean mentions(const HaFinding *problem, const char *words)
{
    return strstr(problem->subject, words) || strstr(problem->text, words) || strstr(problem->remedy, words);
}

/* Of @vm, or of a VM that it is bound to. */
static gboolean is_rule_of(const Sim *sim, const SimVm *vm, const char *name)
{
    const HaPlacement *rule = ha_sorted_find(sim->named, name);
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        if ((other == vm || sim_named_bound(vm, other)) &&
            (rule ? sim_named_applies(rule, other) : g_str_equal(name, other->group->policy->name)))
            return TRUE;
    }
    return FALSE;
}

/* The obstacle of a VM may lie with another one: of its group, or one that would have to make room. */
static gboolean is_named(const Sim *sim, const SimVm *vm, const SimWork *work, const char *words)
{
    g_autoptr(GPtrArray) problems = sim_status_problems(sim, sim_daemon_leader(sim));
    gboolean waits = FALSE, explained = words == NULL;
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        waits |=
            mentions(problem, vm->name) || (work->kind == SIM_WORK_REPAIR && is_rule_of(sim, vm, problem->subject));
        explained |= words && mentions(problem, words);
    }
    return waits && explained;
}

/* A VM that cannot migrate, and whose group allows a restart, takes its turn after the restarts that are under way. */
static gboolean awaits_restart(const Sim *sim, const SimVm *vm)
{
    for (guint i = 0; vm->group->policy->evacuation == HA_EVACUATE_LIVE_RESTART && i < sim->n_vms; i++)
        if (sim->vms[i].pin != SIM_NOBODY && sim->vms[i].pin_mode == HA_MOVE_RESTART)
            return vm->host_device || vm->local_disk;
    return FALSE;
}

/* Balancing is free to choose other VMs, and a shutdown has its own deadline. A preference that cannot be met is no
 * problem. */
static void check_named(Sim *sim, guint vm, Watch *watch, gboolean waits)
{
    const SimWork *work = &watch->work;
    waits = waits && work->kind != SIM_WORK_NONE && work->kind != SIM_WORK_BALANCE && work->kind != SIM_WORK_SHUTDOWN &&
            work->kind != SIM_WORK_FAILBACK && !awaits_restart(sim, &sim->vms[vm]);
    const char *words = waits ? sole_obstacle(sim, vm, work) : NULL;
    if (held_ms(sim, &watch->unnamed_ms, waits && !is_named(sim, &sim->vms[vm], work, words)) > NAMED_MS)
        sim_fail(sim, SIM_UNNAMED, "the %s of %s on %s waits, and no problem has named %s%s for %d s",
            sim_work_noun(work->kind), sim->vms[vm].name, sim_node_name(sim, work->from),
            words ? "the VM and " : "the VM", words ? words : "", NAMED_MS / 1000);
}

/* ---- looking ---- */

/* Its migration runs, or that of a VM that it is bound to: hactl tries these in turn, and in either direction. */
static gboolean awaits_job(const Sim *sim, const SimVm *vm)
{
    for (guint i = 0; vm->bond && i < sim->n_vms; i++)
        if (sim->vms[i].job && sim_named_bound(vm, &sim->vms[i]))
            return TRUE;
    return vm->job != 0;
}

static void look_at(Sim *sim, guint vm, gboolean sound)
{
    Watch *watch = &sim->progress->vms[vm];
    SimWork work = sim_work_of(sim, vm, watch->returns);
    if (work.from != watch->work.from)
        watch->failures = 0;
    if (work.from != watch->work.from || work.kind != watch->work.kind)
        watch->possible_ms = watch->unnamed_ms = 0;
    watch->returns = watch->returns && work.kind == SIM_WORK_RETURN && work.from == watch->work.from &&
                     sim_work_is_possible(sim, vm, &work, SIM_DESPITE_HOOKS | SIM_DESPITE_DISK_JOBS);
    watch->work = work;
    gboolean possible = sound && sim_work_is_possible(sim, vm, &work, SIM_DESPITE_NOTHING);
    check_done(sim, vm, watch, possible);
    check_named(sim, vm, watch, sound && !possible && !awaits_job(sim, &sim->vms[vm]));
    held_ms(sim, &watch->mobile_ms,
        sound && sim_placement_can_move(sim, vm, sim_everybody(sim), SIM_DESPITE_HOOKS | SIM_DESPITE_AFFINITY));
}

static void on_look(Sim *sim, SimEvent *event G_GNUC_UNUSED)
{
    gboolean sound = is_sound(sim);
    sim_at(sim, LOOK_MS, on_look);
    for (guint i = 0; i < sim->n_vms; i++)
        look_at(sim, i, sound);
}

void sim_progress_watch(Sim *sim)
{
    if (!sim->progress->watching)
        sim_at(sim, LOOK_MS, on_look);
    sim->progress->watching = TRUE;
}

gboolean sim_progress_await(Sim *sim)
{
    gint64 until_ms = sim->now_ms + AWAIT_MS;
    sim_progress_watch(sim);
    sim->progress->busy_ms = sim->now_ms;
    while (sim->now_ms - sim->progress->busy_ms < QUIET_MS && sim_run_until(sim, sim->now_ms + LOOK_MS))
        if (sim->now_ms > until_ms)
            sim_fail(sim, SIM_STALLED, "new work still comes up after %d s", AWAIT_MS / 1000);
    return !sim->failed;
}

/* ---- what hactl does and says ---- */

static void count_begin(Sim *sim, guint vm, const HaConfigVm *move)
{
    Watch *watch = &sim->progress->vms[vm];
    gint64 *oldest_ms = &watch->begun_ms[watch->begins++ % BEGINS_PER_MINUTE];
    if (*oldest_ms && sim->now_ms - *oldest_ms < MINUTE_MS)
        sim_fail(sim, SIM_SPINS, "hactl has begun to move %s %d times within %.1f s, last for %s", sim->vms[vm].name,
            BEGINS_PER_MINUTE + 1, (double)(sim->now_ms - *oldest_ms) / 1000.0, move->pin_by);
    *oldest_ms = sim->now_ms;
}

/* Until the shutdown is in the CIB, the leader still carries out the admin's drain. */
static gboolean is_for_drain(const Sim *sim, guint node)
{
    HaWish wish = {0};
    ha_wish_parse(sim->nodes[node].wish, &wish);
    gboolean drains = wish.kind == HA_WISH_DRAIN && !wish.leaving;
    ha_wish_clear(&wish);
    return drains;
}

/* @node: nullable: the host for whose sake the VM is stopped. */
static void check_stop(Sim *sim, guint vm, const char *node)
{
    const Watch *watch = &sim->progress->vms[vm];
    SimWork work = sim_work_of(sim, vm, FALSE);
    if (work.kind == SIM_WORK_SHUTDOWN && !is_for_drain(sim, work.from) && sim_find_node(sim, node) == work.from &&
        !watch->failures && watch->mobile_ms && sim->now_ms - watch->mobile_ms >= LOOK_MS &&
        sim_work_is_possible(sim, vm, &work, SIM_DESPITE_NOTHING))
        sim_fail(sim, SIM_RESTARTED, "%s is stopped for the shutdown of %s, although it could migrate live",
            sim->vms[vm].name, node);
}

static void take_pin(Sim *sim, guint vm, const HaChange *change)
{
    HaConfigVm move = {0};
    ha_move_note_parse(change->value, &move);
    if (move.pin_reason != HA_REASON_ADMIN && !sim_law_is_adopted(change->value))
        count_begin(sim, vm, &move);
    if (move.pin_mode == HA_MOVE_RESTART)
        check_stop(sim, vm, sim_node_name(sim, sim_host_where(sim, vm)));
    g_free(move.pin_by);
}

void sim_progress_changes(Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; sim->progress->watching && i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        guint vm = sim_find_vm(sim, change->vm);
        HaOff off = {0};
        ha_off_parse(change->kind == HA_CHANGE_OFF_SET ? change->value : NULL, &off);
        if (change->kind == HA_CHANGE_PIN_SET)
            take_pin(sim, vm, change);
        else if (change->kind == HA_CHANGE_PARK || off.with)
            check_stop(sim, vm, off.with ? off.with : change->node);
        ha_off_clear(&off);
    }
}

/* An admin's drain or undrain lets every VM be tried again at once (docs/internals/states.md, rule R7). */
static void forget_begins(Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++)
        memset(sim->progress->vms[i].begun_ms, 0, sizeof sim->progress->vms[i].begun_ms);
}

void sim_progress_note(Sim *sim, const HaNote *note)
{
    if (note->kind == HA_NOTE_DRAIN_BEGUN || note->kind == HA_NOTE_DRAIN_CANCELLED ||
        note->kind == HA_NOTE_RETURN_BEGUN)
        forget_begins(sim);
    sim->progress->setback |= note->kind >= HA_NOTE_MOVE_FAILED && note->kind <= HA_NOTE_MOVE_CANCELLED;
    if (note->kind == HA_NOTE_MOVE_FAILED && note->vm && !(note->text && strstr(note->text, SIM_LIFE_HOOK)))
        sim->progress->vms[sim_find_vm(sim, note->vm)].failures++;
    for (guint i = 0; note->kind == HA_NOTE_RETURN_DONE && i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        if (vm->home == sim_find_node(sim, note->node))
            sim->progress->vms[i].returns = vm->life.vetoed || vm->life.disk_job;
    }
}
