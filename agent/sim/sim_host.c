/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_beat.h"
#include "agent/core/plan/ha_place_hangs.h"
#include "agent/sim/sim_host.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_law.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_load.h"
#include "agent/sim/sim_mover.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_lock.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_guest.h"
#include "agent/sim/sim_pool.h"
#include "agent/sim/sim_update.h"
#include "agent/sim/sim_shutdown.h"

#define MIB_PER_S 400
#define FAILURE_TOLD_MS 30000
#define STALL_MS 30000 /* mig_policy.h: no data has moved for so long */
#define LATE_FACTOR 8
#define STANDBY_CAME "the target was put in standby while the VM migrated to it"
#define DOOMED_PERMILLE 400u

gboolean sim_host_has(const Sim *sim, guint node, guint vm)
{
    HaVmState state = sim->nodes[node].domains[vm];
    return sim->nodes[node].powered && state != HA_VM_UNKNOWN && state != HA_VM_ABSENT && state != HA_VM_INCOMING;
}

guint sim_host_where(const Sim *sim, guint vm)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_host_has(sim, i, vm))
            return i;
    return SIM_NOBODY;
}

/* As libvirt, which only knows the reason of the last change. */
static HaVmOrigin origin_after(HaVmState before, HaVmState state)
{
    if (state != HA_VM_RUNNING)
        return HA_ORIGIN_UNKNOWN;
    return before == HA_VM_ABSENT     ? HA_ORIGIN_BOOTED
           : before == HA_VM_INCOMING ? HA_ORIGIN_MIGRATED
                                      : HA_ORIGIN_UNKNOWN;
}

/* hactld hears of a domain's change at once. */
static void set_domain(Sim *sim, guint node, guint vm, HaVmState state)
{
    if (state == HA_VM_ABSENT && sim_host_has(sim, node, vm))
        sim->vms[vm].life.disk_job = FALSE;
    sim->nodes[node].origins[vm] = origin_after(sim->nodes[node].domains[vm], state);
    sim->nodes[node].domains[vm] = state;
    if (sim->nodes[node].powered)
        sim_daemon_report_soon(sim, node);
}

static gboolean guarded(Sim *sim, guint node, guint vm, guint elsewhere)
{
    SimVm *self = &sim->vms[vm];
    if (!self->unsure || sim->plant == SIM_PLANT_UNGUARDED) {
        sim_fail(sim, SIM_TWO_COPIES, "%s is started on %s while it runs on %s", self->name, sim_node_name(sim, node),
            sim_node_name(sim, elsewhere));
        return FALSE;
    }
    /* Others may have been given its room: then Pacemaker takes it off, once it knows where it runs. */
    self->excused |= sim_law_room_taken(sim, vm, elsewhere);
    sim_tell(sim, "the guard refuses to start %s on %s: it runs on %s", self->name, sim_node_name(sim, node),
        sim_node_name(sim, elsewhere));
    return TRUE;
}

void sim_host_disk(Sim *sim, guint node, guint vm, gboolean answers)
{
    HaVmState was = answers ? HA_VM_IO_ERROR : HA_VM_RUNNING;
    if (sim->nodes[node].powered && sim->nodes[node].domains[vm] == was)
        set_domain(sim, node, vm, answers ? HA_VM_RUNNING : HA_VM_IO_ERROR);
}

static guint64 memory_taken(const Sim *sim, guint node)
{
    guint64 taken = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim->nodes[node].domains[i] != HA_VM_ABSENT)
            taken += sim->vms[i].mem_mib;
    return taken;
}

gboolean sim_host_refuses_room(const Sim *sim, guint node, guint vm)
{
    return !sim_host_has(sim, node, vm) && memory_taken(sim, node) + sim->vms[vm].mem_mib > sim->nodes[node].mem_mib;
}

gboolean sim_host_start(Sim *sim, guint node, guint vm)
{
    SimVm *self = &sim->vms[vm];
    guint elsewhere = sim_host_where(sim, vm);
    if (!sim->nodes[node].powered || (sim->plant == SIM_PLANT_LEASH && !sim_daemon_running(sim, node)))
        return FALSE;
    if (elsewhere == node) {
        self->unsure = FALSE;
        return TRUE;
    }
    if (elsewhere != SIM_NOBODY)
        return !guarded(sim, node, vm, elsewhere);
    if (self->mark && self->pin == node && !self->wanted_running) /* ra_adopt_stays_off() */
        return TRUE;
    if (sim_pool_lost(sim, node, vm)) {
        sim_tell(sim, "%s refuses to start %s: it does not reach its storage", sim_node_name(sim, node), self->name);
        return FALSE;
    }
    if (sim_host_refuses_room(sim, node, vm)) {
        sim_tell(sim, "%s refuses to start %s: it has no room", sim_node_name(sim, node), self->name);
        return FALSE;
    }
    if (sim_lock_held(sim, vm)) {
        sim_tell(sim, "%s refuses to start %s: its image is locked", sim_node_name(sim, node), self->name);
        return FALSE;
    }
    if (!self->excused)
        sim_fail(sim, SIM_RESTARTED, "%s is started on %s though no host died and no admin asked", self->name,
            sim_node_name(sim, node));
    self->excused = self->unsure = FALSE;
    self->off_until_ms = 0;
    sim_tell(sim, "%s boots on %s", self->name, sim_node_name(sim, node));
    self->boots++;
    sim_guest_boots(self);
    self->down_ms += sim->now_ms - self->down_since_ms;
    set_domain(sim, node, vm, HA_VM_RUNNING);
    return TRUE;
}

static void job_ends(Sim *sim, guint vm, const char *failure);

void sim_host_stop(Sim *sim, guint node, guint vm)
{
    SimVm *self = &sim->vms[vm];
    if (!sim_host_has(sim, node, vm))
        return;
    gboolean allowed = !self->wanted_running || self->excused ||
                       self->off || /* asked for before its host died, and still */
                       (self->pin != SIM_NOBODY && self->pin_mode == HA_MOVE_RESTART);
    if (!allowed)
        sim_fail(sim, SIM_RESTARTED, "%s is stopped on %s though nobody asked for that", self->name,
            sim_node_name(sim, node));
    sim_tell(sim, "%s is stopped on %s", self->name, sim_node_name(sim, node));
    self->excused = TRUE;
    self->down_since_ms = sim->now_ms;
    set_domain(sim, node, vm, HA_VM_ABSENT);
    if (self->job && self->job_from == node) /* the rest of its memory is gone */
        job_ends(sim, vm, "operation failed: domain is not running; " HA_NOTE_NOWHERE);
}

void sim_host_crash(Sim *sim, guint vm)
{
    SimVm *self = &sim->vms[vm];
    guint node = sim_host_where(sim, vm);
    if (node == SIM_NOBODY || self->job)
        return;
    sim_tell(sim, "%s crashes on %s", self->name, sim_node_name(sim, node));
    sim_host_end(sim, node, vm);
}

/* ---- migration ---- */

/* The agent tells Pacemaker, and hactld when it is there; a killed one (no node) tells nobody. */
static void agent_answers(Sim *sim, SimEvent *event)
{
    if (event->node != SIM_NOBODY && event->data && sim_daemon_running(sim, event->node)) {
        sim->nodes[event->node].failures[event->vm] = g_intern_string(event->data);
        sim->nodes[event->node].failures_ms[event->vm] = sim->now_ms;
        sim_daemon_report_soon(sim, event->node);
    }
    sim_pacemaker_migrated(sim, event->vm, event->number, event->data);
}

static void answer(Sim *sim, guint vm, guint agent_node, gint64 delay_ms, const char *failure)
{
    SimEvent *event = sim_at(sim, delay_ms, agent_answers);
    event->node = agent_node;
    event->vm = vm;
    event->number = sim->vms[vm].act_number;
    event->data = g_strdup(failure);
    event->free = g_free;
}

/* Nobody wants it there any more: the agent reports a failure, lest Pacemaker stop the VM on both hosts (ra_aim.h). */
static const char *aim_changed(const Sim *sim, const SimVm *vm)
{
    if (vm->job_to != vm->act_to)
        return "the VM has migrated to another host";
    if (sim->nodes[vm->job_to].standby)
        return STANDBY_CAME;
    if (vm->job_pin == vm->job_to && vm->pin != vm->job_to)
        return "the constraint that moves the VM was removed or changed while it migrated";
    if (vm->pin != SIM_NOBODY && vm->pin != vm->job_to && sim_daemon_running(sim, vm->job_from))
        return "hactl is moving the VM to another host";
    return NULL;
}

static void on_source_dies(Sim *sim, SimEvent *event)
{
    sim_power_off(sim, event->node);
}

static void job_ends(Sim *sim, guint vm, const char *failure)
{
    SimVm *self = &sim->vms[vm];
    guint from = self->job_from, to = self->job_to;
    self->job = FALSE;
    self->job_number++;
    if (sim->nodes[from].powered && sim->nodes[from].domains[vm] == HA_VM_MIGRATING)
        set_domain(sim, from, vm, failure ? HA_VM_RUNNING : HA_VM_ABSENT);
    if (sim->nodes[to].powered && sim->nodes[to].domains[vm] == HA_VM_INCOMING)
        set_domain(sim, to, vm, failure ? HA_VM_ABSENT : HA_VM_RUNNING);
    sim_trace(sim, "job of %s %s -> %s: %s", self->name, sim_node_name(sim, from), sim_node_name(sim, to),
        failure ? failure : "arrived");
    /* It has arrived, and for Pacemaker it has not: until hactl has made that known its source may die. */
    self->unsure |= !failure && self->pin != to && (!self->job_agent || aim_changed(sim, self));
    if (self->job_mover)
        sim_mover_ended(sim, from, vm, failure);
    if (self->job_agent)
        answer(sim, vm, from, sim_draw(sim, 20, 400), failure ? failure : aim_changed(sim, self));
    if (!failure && sim_chance(sim, sim->nodes[from].doomed ? DOOMED_PERMILLE : sim->source_dies_permille))
        sim_at(sim, sim_draw(sim, 0, 300), on_source_dies)->node = from;
}

void sim_host_end(Sim *sim, guint node, guint vm)
{
    SimVm *self = &sim->vms[vm];
    self->excused = TRUE;
    self->down_since_ms = sim->now_ms;
    set_domain(sim, node, vm, HA_VM_ABSENT);
    if (self->job)
        job_ends(sim, vm, "operation failed: domain is not running; " HA_NOTE_NOWHERE);
}

static void end_job_after(Sim *sim, guint vm, gint64 delay_ms, SimFn fn, const char *failure);

/* A QEMU that waits for its disks neither completes a migration nor gives it up. */
static void on_job_end(Sim *sim, SimEvent *event)
{
    SimVm *self = &sim->vms[event->vm];
    if (!self->job || self->job_number != event->number)
        return;
    if (sim_pool_hangs(sim, self->job_from, event->vm))
        end_job_after(sim, event->vm, 1000, on_job_end, event->data);
    else
        job_ends(sim, event->vm, event->data);
}

static void on_agent_killed(Sim *sim, SimEvent *event)
{
    SimVm *self = &sim->vms[event->vm];
    if (self->job && self->job_number == event->number && self->job_mover)
        sim_mover_kill(sim, self->job_from, event->vm);
    if (!self->job || self->job_number != event->number || !self->job_agent)
        return;
    sim_trace(sim, "the agent that moves %s is killed, its job goes on", self->name);
    self->job_agent = FALSE;
    answer(sim, event->vm, SIM_NOBODY, 0, "migrate_to timed out");
}

static SimEvent *at_job(Sim *sim, guint vm, gint64 delay_ms, SimFn fn)
{
    SimEvent *event = sim_at(sim, delay_ms, fn);
    event->vm = vm;
    event->number = sim->vms[vm].job_number;
    return event;
}

static SimJobFate draw_fate(Sim *sim)
{
    if (sim_chance(sim, sim->fail_permille))
        return SIM_JOB_BREAKS;
    if (sim_chance(sim, sim->hang_permille))
        return SIM_JOB_HANGS;
    return sim_chance(sim, sim->late_permille) ? SIM_JOB_LATE : SIM_JOB_FINE;
}

static void end_job_after(Sim *sim, guint vm, gint64 delay_ms, SimFn fn, const char *failure)
{
    SimEvent *event = at_job(sim, vm, delay_ms, fn);
    event->data = g_strdup(failure);
    event->free = g_free;
}

/* A job that stands still is ended by its agent, if that still lives. */
static void on_stalled(Sim *sim, SimEvent *event)
{
    const SimVm *self = &sim->vms[event->vm];
    if (self->job && self->job_number == event->number &&
        (self->job_agent || (self->job_mover && sim_mover_works(sim, self->job_from, event->vm))))
        job_ends(sim, event->vm, event->data);
}

static void plan_end(Sim *sim, guint vm, gint64 takes_ms)
{
    switch (draw_fate(sim)) {
    case SIM_JOB_FINE:
        end_job_after(sim, vm, takes_ms, on_job_end, NULL);
        break;
    case SIM_JOB_LATE:
        end_job_after(sim, vm, takes_ms * LATE_FACTOR, on_job_end, NULL);
        break;
    case SIM_JOB_BREAKS:
        end_job_after(
            sim, vm, takes_ms * sim_draw(sim, 5, 95) / 100, on_job_end, "internal error: the connection broke");
        break;
    case SIM_JOB_HANGS:
        end_job_after(sim, vm, takes_ms * sim_draw(sim, 5, 95) / 100 + STALL_MS, on_stalled,
            "no data moved for 30 s; it was ended");
        break;
    }
}

static void begin_job(Sim *sim, guint vm, guint from, guint to)
{
    SimVm *self = &sim->vms[vm];
    gint64 sent_ms = sim->reference ? sim_load_migration_ms(sim, vm) : (gint64)self->mem_mib * 1000 / MIB_PER_S;
    gint64 takes_ms = (800 + sent_ms) * sim_draw(sim, 70, 150) / 100;
    self->job = self->job_agent = TRUE;
    self->job_cancelled = self->job_mover = FALSE;
    self->job_from = from;
    self->job_to = to;
    self->job_pin = self->pin;
    set_domain(sim, from, vm, HA_VM_MIGRATING);
    set_domain(sim, to, vm, HA_VM_INCOMING);
    plan_end(sim, vm, takes_ms);
    if (sim_chance(sim, sim->agent_killed_permille))
        at_job(sim, vm, takes_ms * sim_draw(sim, 5, 95) / 100, on_agent_killed);
}

/* The source's hactld tells its resource agent (hd_refused.c). */
static gboolean is_known_to_hang(const Sim *sim, guint vm, guint from)
{
    const HaCore *core = sim_daemon_core(sim, from);
    const HaView *view = core ? ha_core_view(core) : NULL;
    const HaConfigVm *known = view && view->config ? ha_config_find_vm(view->config, sim->vms[vm].name) : NULL;
    g_autofree char *detail = NULL;
    return known && ha_place_hangs(view, known, &detail) == HA_BLOCK_NOT_RUNNING;
}

void sim_host_migrate(Sim *sim, guint vm, guint from, guint to)
{
    sim->nodes[from].failures[vm] = NULL;
    const SimNode *source = &sim->nodes[from], *target = &sim->nodes[to];
    if (sim->vms[vm].job_to != to)
        sim_host_abort(sim, from, vm, "the migration was aborted on request");
    if (source->cancel_marks[vm])
        answer(sim, vm, from, 50, "cancelled");
    else if (sim_host_has(sim, to, vm))
        answer(sim, vm, from, 200, target->standby ? STANDBY_CAME : NULL); /* a new DC asks again: it has arrived */
    else if (!sim_host_has(sim, from, vm))
        answer(sim, vm, from, 200, "it does not run here");
    else if (!source->libvirt || !target->libvirt || !sim_net_joined(sim, from, to))
        answer(sim, vm, from, sim_draw(sim, 200, 3000), "libvirt on one of the hosts can't be reached");
    else if (is_known_to_hang(sim, vm, from))
        answer(sim, vm, from, 50, "its disk I/O is hanging");
    else if (sim->vms[vm].job && (sim->vms[vm].job_to != to || sim->vms[vm].job_mover))
        sim->vms[vm].job_agent = TRUE; /* the agent attaches to the migration that is under way */
    else if (sim_life_refusal(sim, vm, to))
        answer(sim, vm, from, 200, sim_life_refusal(sim, vm, to));
    else if (memory_taken(sim, to) + sim->vms[vm].mem_mib > target->mem_mib)
        answer(sim, vm, from, 300, "not enough memory on the target");
    else
        begin_job(sim, vm, from, to);
}

const char *sim_host_move(Sim *sim, guint vm, guint from, guint to)
{
    const SimNode *source = &sim->nodes[from], *target = &sim->nodes[to];
    if (source->cancel_marks[vm])
        return "cancelled";
    if (!sim_host_has(sim, from, vm) || sim->vms[vm].job)
        return "it does not run here, or is being migrated already";
    if (!source->libvirt || !target->libvirt || !sim_net_joined(sim, from, to))
        return "libvirt on one of the hosts can't be reached";
    if (is_known_to_hang(sim, vm, from))
        return "its disk I/O is hanging";
    if (sim_life_refusal(sim, vm, to))
        return sim_life_refusal(sim, vm, to);
    if (memory_taken(sim, to) + sim->vms[vm].mem_mib > target->mem_mib)
        return "not enough memory on the target";
    begin_job(sim, vm, from, to);
    sim->vms[vm].job_agent = FALSE;
    sim->vms[vm].job_mover = TRUE;
    return NULL;
}

void sim_host_abort(Sim *sim, guint node, guint vm, const char *why)
{
    SimVm *self = &sim->vms[vm];
    if (!self->job || !self->job_mover || self->job_from != node || self->job_cancelled)
        return;
    self->job_cancelled = TRUE;
    end_job_after(sim, vm, sim_draw(sim, 50, 400), on_job_end, why); /* the VM may arrive first */
}

void sim_host_virsh(Sim *sim, guint vm, guint to)
{
    SimVm *self = &sim->vms[vm];
    guint from = sim_host_where(sim, vm);
    const SimNode *source = &sim->nodes[from == SIM_NOBODY ? to : from], *target = &sim->nodes[to];
    if (source == target || self->job || self->off || self->act != SIM_ACT_NONE || self->partial || !target->powered ||
        !source->libvirt || !target->libvirt || !sim_net_joined(sim, from, to) ||
        memory_taken(sim, to) + self->mem_mib > target->mem_mib)
        return;
    sim_tell(sim, "an admin migrates %s from %s to %s with virsh", self->name, source->name, target->name);
    guint hang_permille = sim->hang_permille;
    sim->hang_permille = 0; /* the admin would end it */
    begin_job(sim, vm, from, to);
    sim->hang_permille = hang_permille;
    self->job_agent = FALSE;
    self->unsure = TRUE; /* Pacemaker will try to start it elsewhere */
}

void sim_host_cancel(Sim *sim, guint node, guint vm, gboolean on)
{
    SimVm *self = &sim->vms[vm];
    if (sim->nodes[node].cancel_marks[vm] != on)
        sim_trace(
            sim, "the cancel mark of %s on %s is %s", self->name, sim_node_name(sim, node), on ? "set" : "removed");
    sim->nodes[node].cancel_marks[vm] = on;
    if (!on || !self->job || self->job_from != node || self->job_cancelled)
        return;
    self->job_cancelled = TRUE;
    self->job_number++; /* its own end does not come any more */
    end_job_after(sim, vm, sim_draw(sim, 50, 500), on_job_end, "cancelled by an administrator");
}

/* ---- guests that are asked to shut down ---- */

#define SHUTDOWN_MS 1500

static void on_shut_down(Sim *sim, SimEvent *event)
{
    const SimVm *self = &sim->vms[event->vm];
    if (self->off_until_ms && !self->job)
        sim_host_stop(sim, event->node, event->vm);
}

void sim_host_off(Sim *sim, guint node, guint vm, gint64 left_ms)
{
    SimVm *self = &sim->vms[vm];
    gboolean news = !self->off_until_ms;
    self->off_until_ms = left_ms < 0 ? 0 : sim->now_ms + MAX(left_ms, 1);
    if (left_ms <= 0 || !news || self->stubborn || !sim_host_has(sim, node, vm))
        return;
    SimEvent *event = sim_at(sim, SHUTDOWN_MS, on_shut_down);
    event->node = node;
    event->vm = vm;
}

/* ---- faults ---- */

static void fail_jobs(Sim *sim, guint node, const char *why)
{
    for (guint vm = 0; vm < sim->n_vms; vm++) {
        const SimVm *self = &sim->vms[vm];
        if (self->job && (self->job_from == node || self->job_to == node))
            job_ends(sim, vm, why);
    }
}

void sim_host_lost(Sim *sim, guint node)
{
    for (guint vm = 0; vm < sim->n_vms; vm++) {
        HaVmState state = sim->nodes[node].domains[vm];
        if (state != HA_VM_ABSENT && state != HA_VM_INCOMING) {
            sim->vms[vm].excused = TRUE;
            sim->vms[vm].down_since_ms = sim->now_ms;
            sim->vms[vm].life.disk_job = FALSE;
            sim_lock_leave(sim, vm);
        }
        if (state != HA_VM_ABSENT && state != HA_VM_INCOMING)
            sim->vms[vm].off_until_ms = 0;
        sim->nodes[node].domains[vm] = HA_VM_ABSENT;
        sim->nodes[node].cancel_marks[vm] = FALSE;
    }
    sim_mover_lost(sim, node);
    fail_jobs(sim, node, "the other host is gone");
}

void sim_host_libvirt(Sim *sim, guint node, gboolean up)
{
    if (!sim->nodes[node].powered || sim->nodes[node].libvirt == up)
        return;
    sim_trace(sim, "libvirt of %s %s", sim->nodes[node].name, up ? "is back" : "goes away");
    sim->nodes[node].libvirt = up;
    if (!up)
        fail_jobs(sim, node, "libvirt went away");
    sim_daemon_report_soon(sim, node);
}

HaReport *sim_host_report(const Sim *sim, guint node, guint64 seq)
{
    const SimNode *host = &sim->nodes[node];
    HaReport *report = ha_report_new(host->name, node + 1);
    report->seq = seq;
    report->version = g_strdup("sim");
    report->knows_start_s = TRUE;
    report->knows_failback = report->knows_rules = !sim->nodes[node].older;
    report->knows_config = TRUE;
    report->knows_suspend = TRUE;
    report->cores = host->cores;
    report->leaving_s = host->leaving_s;
    report->mem_total_bytes = (sim->plant == SIM_PLANT_ROOMY ? 4 : 1) * host->mem_mib << 20;
    report->libvirt = host->libvirt ? HA_LIBVIRT_OK : HA_LIBVIRT_AWAY;
    g_ptr_array_add(report->bridges, g_strdup("br0"));
    for (guint i = 0; host->libvirt && i < sim->n_vms; i++) {
        if (host->domains[i] == HA_VM_ABSENT)
            continue;
        HaReportVm *vm = ha_report_vm_new(sim->vms[i].name);
        vm->state = host->domains[i];
        vm->origin = sim->no_movers ? HA_ORIGIN_UNKNOWN : host->origins[i];
        vm->mem_bytes = sim->vms[i].mem_mib << 20;
        vm->vcpus = sim->vms[i].vcpus;
        vm->snapshots = sim->plant == SIM_PLANT_TIMID && host->leaving_s;
        vm->cpu_permille = sim->vms[i].cpu_permille;
        vm->failure = sim->now_ms - host->failures_ms[i] < FAILURE_TOLD_MS ? g_strdup(host->failures[i]) : NULL;
        sim_guest_report(sim, i, vm);
        g_ptr_array_add(report->vms, vm);
    }
    sim_load_report(sim, node, report);
    sim_mover_report(sim, node, report);
    sim_life_report(sim, node, report);
    sim_alert_report(sim, node, report);
    sim_pool_report(sim, node, report);
    sim_lock_report(sim, node, report);
    sim_beat_report(sim, node, report);
    sim_update_report(sim, node, report);
    sim_shutdown_report(sim, node, report);
    g_ptr_array_add(report->facts, ha_fact_new(HA_DLM, "", NULL, 0));
    ha_report_sort(report);
    return report;
}
