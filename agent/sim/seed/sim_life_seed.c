/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/seed/sim_life_seed.h"

#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_failback.h"
#include "agent/sim/sim_faults.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_leave.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_progress.h"
#include "agent/sim/sim_rest.h"
#include "agent/sim/sim_rules.h"

#define START_MS 20000
#define STEP_MS 100
#define PHASE_MS 30000 /* an event waits so long for a move to reach its phase */
#define FAULTS_END_MS 150000
#define OBSTACLES_MS 150000 /* they remain for so long: time enough to be named */
#define REST_MS 1200000

typedef struct {
    Sim *sim;
    gboolean faulty;
    guint ailing; /* the only host that raises alerts; SIM_NOBODY before the first */
} Story;

static guint any_node(Sim *sim)
{
    return (guint)sim_draw(sim, 0, sim->n_nodes - 1);
}

static guint any_vm(Sim *sim)
{
    return (guint)sim_draw(sim, 0, sim->n_vms - 1);
}

static void pass(Sim *sim, gint64 low_ms, gint64 high_ms)
{
    sim_run_until(sim, sim->now_ms + sim_draw(sim, low_ms, high_ms));
}

/* ---- the cluster ---- */

gboolean sim_life_seed_balances(guint64 seed)
{
    return seed % 7 == 3;
}

/* Told by the seed's number, so that it changes no draw of the other seeds. */
static gboolean fails_back(guint64 seed)
{
    return !sim_life_seed_balances(seed) && seed / 13 % 7 == 3;
}

/* As etcd or Galera are laid out. */
static void add_one_per_host(Sim *sim)
{
    g_autoptr(HaGroup) policy = ha_group_new("spread");
    policy->affinity = HA_AFFINITY_APART;
    policy->affinity_strength = HA_RULE_HARD;
    sim_rules_set(sim, policy);
    for (guint i = 0; i < sim->n_nodes; i++) {
        g_autofree char *name = g_strdup_printf("etcd%u", i + 1);
        sim_rules_join(sim, sim_add_vm(sim, name, i, 256), policy->name);
        sim->nodes[i].mem_mib += 256;
    }
}

static void add_full_host(Sim *sim)
{
    guint node = any_node(sim);
    for (guint i = 0; i < 5; i++) {
        g_autofree char *name = g_strdup_printf("big%u", i + 1);
        sim_add_vm(sim, name, node, 4096);
    }
    for (guint i = 0; i < sim->n_nodes; i++)
        sim->nodes[i].mem_mib = 65536;
}

void sim_life_seed_draw(Sim *sim)
{
    if (sim_life_seed_balances(sim->seed))
        add_full_host(sim);
    else if (sim_chance(sim, 250))
        add_one_per_host(sim);
    for (guint i = 0; i < sim->groups->len; i++)
        if (sim_chance(sim, 300))
            ((SimGroup *)sim->groups->pdata[i])->policy->on_shutdown = HA_SHUTDOWN_STAY_OFF;
    if (fails_back(sim->seed))
        sim_failback_draw(sim);
}

/* ---- admins ---- */

/* @request: (transfer full). */
static void type(Sim *sim, HaRequest *request)
{
    guint leader = sim_daemon_leader(sim), at = any_node(sim);
    at = sim_daemon_running(sim, at) || leader == SIM_NOBODY ? at : leader;
    request->by = g_strdup_printf("root@%s", sim_node_name(sim, at));
    sim_trace(sim, "admin on %s asks %d %s %s%s", sim_node_name(sim, at), (int)request->kind,
        request->node ? request->node : "", request->vm ? request->vm : "", request->force ? " force" : "");
    sim_daemon_ask(sim, at, request);
}

static void ask_of_node(Sim *sim, HaRequestKind kind, guint node)
{
    HaRequest *request = ha_request_new(kind, 0);
    request->node = g_strdup(sim_node_name(sim, node));
    request->returning = kind == HA_REQUEST_UNDRAIN;
    request->suspends_rules = kind == HA_REQUEST_DRAIN && sim->seed % 5 == 2;
    type(sim, request);
}

static void ask_of_vm(Sim *sim, HaRequestKind kind, guint vm)
{
    HaRequest *request = ha_request_new(kind, 0);
    request->vm = g_strdup(sim->vms[vm].name);
    request->force = kind == HA_REQUEST_VM_STOP && sim_chance(sim, 400);
    type(sim, request);
}

/* ---- obstacles ---- */

static void on_hook_agrees(Sim *sim, SimEvent *event)
{
    sim_life_hook(sim, event->vm, FALSE);
}

static void on_disk_job_ends(Sim *sim, SimEvent *event)
{
    sim_life_disk_job(sim, event->vm, FALSE);
}

static void veto(Story *story, guint vm)
{
    sim_life_hook(story->sim, vm, TRUE);
    if (sim_chance(story->sim, 500))
        sim_at(story->sim, sim_draw(story->sim, 2000, 120000), on_hook_agrees)->vm = vm;
}

static void copy_disk(Story *story, guint vm)
{
    if (sim_life_disk_job(story->sim, vm, TRUE) && sim_chance(story->sim, 700))
        sim_at(story->sim, sim_draw(story->sim, 2000, 120000), on_disk_job_ends)->vm = vm;
}

/* Below and above the stickiness, and never so low that the VM could not run there. Pacemaker acts on the constraint by
 * itself, so an admin does not give one to a VM that cannot migrate. */
static void constrain(Story *story, guint vm)
{
    static const gint scores[] = {100, 5000, 5000, 5000, -200, -5000};
    Sim *sim = story->sim;
    guint at = sim_host_where(sim, vm);
    guint node = at != SIM_NOBODY && sim_chance(sim, 600) ? at : any_node(sim);
    if (!sim->vms[vm].local_disk && !sim->vms[vm].host_device)
        sim_life_locate(sim, vm, node, scores[sim_draw(sim, 0, G_N_ELEMENTS(scores) - 1)]);
}

/* ---- events in a phase of a move ---- */

static void stop(Story *story, guint vm)
{
    ask_of_vm(story->sim, HA_REQUEST_VM_STOP, vm);
}

static void start(Story *story, guint vm)
{
    ask_of_vm(story->sim, HA_REQUEST_VM_START, vm);
}

static void stop_and_start(Story *story, guint vm)
{
    stop(story, vm);
    pass(story->sim, 100, 8000);
    start(story, vm);
}

static void edit(Story *story, guint vm)
{
    type(story->sim, sim_life_edit(story->sim, vm));
}

static void shut_down(Story *story, guint vm)
{
    sim_life_end(story->sim, vm, HA_END_SHUT_DOWN);
}

static void crash(Story *story, guint vm)
{
    sim_life_end(story->sim, vm, HA_END_CRASHED);
}

static void drain_target(Story *story, guint vm)
{
    const SimVm *self = &story->sim->vms[vm];
    ask_of_node(story->sim, HA_REQUEST_DRAIN, self->pin == SIM_NOBODY ? self->job_to : self->pin);
}

static void restart_leader(Story *story, guint vm G_GNUC_UNUSED)
{
    guint leader = sim_daemon_leader(story->sim);
    if (leader == SIM_NOBODY)
        return;
    sim_daemon_kill(story->sim, leader);
    sim_daemon_start(story->sim, leader, 5000);
}

typedef void (*Event)(Story *story, guint vm);

/* Returns: SIM_NOBODY if no move reaches @phase in time. */
static guint await_phase(Sim *sim, SimPhase phase)
{
    guint first = any_vm(sim);
    for (gint64 until_ms = sim->now_ms + PHASE_MS; sim->now_ms < until_ms && sim_run_until(sim, sim->now_ms + STEP_MS);)
        for (guint i = 0; i < sim->n_vms; i++)
            if (sim_life_phase(sim, (first + i) % sim->n_vms) == phase)
                return (first + i) % sim->n_vms;
    return SIM_NOBODY;
}

static void interfere(Story *story)
{
    static const Event events[] = {
        stop, start, stop_and_start, edit, shut_down, crash, drain_target, veto, copy_disk, constrain, restart_leader};
    Sim *sim = story->sim;
    for (gint64 n = sim_draw(sim, 0, 2); n > 0; n--) {
        SimPhase phase = (SimPhase)sim_draw(sim, SIM_PHASE_QUEUED, SIM_PHASE_ARRIVED);
        guint vm = await_phase(sim, phase);
        if (vm == SIM_NOBODY)
            return;
        sim_trace(sim, "the move of %s is in the phase %s", sim->vms[vm].name, sim_life_phase_word(phase));
        events[sim_draw(sim, 0, G_N_ELEMENTS(events) - 1)](story, vm);
    }
}

/* ---- what makes VMs move ---- */

/* The faults switch hosts on and off as they please, and a second missing host could cost the quorum. */
static gboolean may_go_down(const Story *story)
{
    for (guint i = 0; i < story->sim->n_nodes; i++) {
        const SimNode *node = &story->sim->nodes[i];
        if (!node->powered || node->leaving_s || node->state != HA_NODE_ONLINE)
            return FALSE;
    }
    return !story->faulty;
}

static void alert(Story *story, guint node)
{
    story->ailing = story->ailing == SIM_NOBODY ? node : story->ailing;
    sim_alert_set(story->sim, story->ailing, HA_GRADE_FAILING);
}

static void reboot(Story *story, guint node)
{
    if (may_go_down(story))
        sim_leave_begin(story->sim, node);
}

/* The recovery may break hard rules, which are repaired when the host is back. */
static void lose_power(Story *story, guint node)
{
    if (may_go_down(story))
        sim_power_off(story->sim, node);
}

static void drain(Story *story, guint node)
{
    ask_of_node(story->sim, HA_REQUEST_DRAIN, node);
}

/* The drain is partial by then if an obstacle remains. */
static void drain_and_go_on(Story *story, guint node)
{
    drain(story, node);
    interfere(story);
    pass(story->sim, 40000, 90000);
    (sim_chance(story->sim, 500) ? reboot : alert)(story, node);
}

static void obstruct(Story *story, guint vm)
{
    static const Event obstacles[] = {veto, veto, copy_disk, constrain};
    obstacles[sim_draw(story->sim, 0, G_N_ELEMENTS(obstacles) - 1)](story, vm);
}

static void drain_and_return(Story *story, guint node)
{
    drain(story, node);
    pass(story->sim, 5000, 60000);
    for (guint i = 0; i < story->sim->n_vms; i++)
        if (story->sim->vms[i].home == node && sim_chance(story->sim, 300))
            obstruct(story, i);
    ask_of_node(story->sim, HA_REQUEST_UNDRAIN, node);
}

/* Then its new host is to be emptied. */
static void migrate_and_go_on(Story *story, guint node)
{
    Sim *sim = story->sim;
    guint vm = 0;
    while (vm + 1 < sim->n_vms && !sim_host_has(sim, node, vm))
        vm++;
    ask_of_vm(sim, HA_REQUEST_MIGRATE, vm);
    interfere(story);
    pass(sim, 2000, 30000);
    if (sim_host_where(sim, vm) != SIM_NOBODY)
        (sim_chance(sim, 500) ? drain : alert)(story, sim_host_where(sim, vm));
}

static void play_episode(Story *story)
{
    static void (*const causes[])(Story * story, guint node) = {
        drain, drain, drain_and_go_on, drain_and_return, migrate_and_go_on, alert, reboot, lose_power};
    Sim *sim = story->sim;
    guint node = sim_host_where(sim, any_vm(sim));
    node = node == SIM_NOBODY ? any_node(sim) : node;
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim_chance(sim, sim_host_has(sim, node, i) ? 350 : 50))
            obstruct(story, i);
    pass(sim, 0, 3000);
    causes[sim_draw(sim, 0, G_N_ELEMENTS(causes) - 1)](story, node);
    interfere(story);
    pass(sim, 2000, 60000);
}

static void play_balancing(Story *story)
{
    Sim *sim = story->sim;
    gboolean backup = sim_chance(sim, 400); /* of all VMs at once */
    for (guint i = 0; i < sim->n_vms; i++)
        if (backup || sim_chance(sim, 400))
            (backup ? veto : obstruct)(story, i);
    if (sim_chance(sim, 500)) {
        sim->balance_level = "aggressive";
        sim->balance_memory = TRUE;
        sim_pacemaker_changed(sim);
    } else {
        type(sim, ha_request_new(HA_REQUEST_EVEN_MEMORY, 0));
    }
    interfere(story);
    pass(sim, 30000, 90000);
}

gboolean sim_life_seed_play(Sim *sim)
{
    Story story = {sim, sim_chance(sim, 250), SIM_NOBODY};
    sim_progress_watch(sim);
    if (story.faulty)
        sim_faults_plan(sim, FAULTS_END_MS);
    sim_run_until(sim, START_MS);
    if (sim_life_seed_balances(sim->seed))
        play_balancing(&story);
    else
        for (gint64 n = sim_draw(sim, 1, 3); n > 0 && !sim->failed; n--)
            play_episode(&story);
    if (story.faulty)
        sim_run_until(sim, FAULTS_END_MS);
    return story.faulty;
}

/* ---- the end ---- */

static gboolean has_obstacle(const Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        gboolean has = sim->vms[i].life.vetoed || sim->vms[i].life.disk_job;
        for (guint node = 0; node < sim->n_nodes; node++)
            has |= sim_life_location(&sim->vms[i], node) != 0;
        if (has)
            return TRUE;
    }
    return FALSE;
}

void sim_life_seed_finish(Sim *sim)
{
    if (has_obstacle(sim)) {
        sim_run_until(sim, sim->now_ms + OBSTACLES_MS);
        sim_progress_await(sim);
        for (guint i = 0; i < sim->n_vms; i++) {
            sim_life_hook(sim, i, FALSE);
            sim_life_disk_job(sim, i, FALSE);
        }
        sim_progress_await(sim);
        for (guint i = 0; i < sim->n_vms; i++)
            for (guint node = 0; node < sim->n_nodes; node++)
                sim_life_locate(sim, i, node, 0);
    }
    if (!sim_progress_await(sim) || !sim_rest_settle(sim, REST_MS) || !sim_life_seed_balances(sim->seed))
        return;
    sim->balance_asked = TRUE;
    type(sim, ha_request_new(HA_REQUEST_EVEN_MEMORY, 0));
    if (sim_progress_await(sim))
        sim_rest_settle(sim, REST_MS);
}
