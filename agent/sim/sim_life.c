/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_life.h"

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_host_leaves.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_rules.h"

#define SAMPLE_MS 10000 /* io_libvirt.c: hactld learns of a disk job from its next detailed sample */
#define ENDS_MS 60000   /* IO_LIBVIRT_ENDS_S */

/* ---- the phases of a move ---- */

SimPhase sim_life_phase(const Sim *sim, guint vm)
{
    const SimVm *self = &sim->vms[vm];
    guint at = sim_host_where(sim, vm);
    if (self->job)
        return SIM_PHASE_COPYING;
    if (self->pin == SIM_NOBODY || at == SIM_NOBODY)
        return SIM_PHASE_NONE;
    return at == self->pin ? SIM_PHASE_ARRIVED : SIM_PHASE_QUEUED;
}

const char *sim_life_phase_word(SimPhase phase)
{
    static const char *const words[SIM_PHASES] = {"none", "queued", "copying", "arrived"};
    return words[phase];
}

/* ---- hooks and disk jobs ---- */

void sim_life_hook(Sim *sim, guint vm, gboolean refuses)
{
    SimVm *self = &sim->vms[vm];
    if (self->life.vetoed != refuses)
        sim_tell(sim, "a hook %s the migrations of %s", refuses ? "refuses" : "no longer refuses", self->name);
    self->life.vetoed = refuses;
}

void sim_life_hook_to(Sim *sim, guint vm, guint node, gboolean refuses)
{
    SimVm *self = &sim->vms[vm];
    sim_tell(sim, "a hook %s the migrations of %s to %s", refuses ? "refuses" : "no longer refuses", self->name,
        sim_node_name(sim, node));
    self->life.vetoed_to = refuses ? self->life.vetoed_to | 1U << node : self->life.vetoed_to & ~(1U << node);
}

gboolean sim_life_disk_job(Sim *sim, guint vm, gboolean runs)
{
    SimVm *self = &sim->vms[vm];
    guint at = sim_host_where(sim, vm);
    if (at == SIM_NOBODY || self->job)
        return FALSE;
    if (self->life.disk_job == runs)
        return TRUE;
    sim_tell(sim, "a disk job of %s %s", self->name, runs ? "begins" : "ends");
    self->life.disk_job = runs;
    self->life.disk_job_seen_ms = (sim->now_ms / SAMPLE_MS + 1) * SAMPLE_MS;
    sim_daemon_report_soon(sim, at);
    return TRUE;
}

/* As ra_aim_urgent(). */
static gboolean is_urgent(const SimVm *vm)
{
    static const char *const signs[] = {"by=" HA_EVACUATE_BY, "by=" HA_HOST_LEAVES_BY, HA_EVACUATE_URGENT, NULL};
    g_auto(GStrv) words = g_strsplit(vm->pin_text ? vm->pin_text : "", " ", -1);
    for (char **word = words; *word; word++)
        if (g_strv_contains(signs, *word))
            return TRUE;
    return FALSE;
}

/* As ra_hook_host_is_urgent(). The grade is the one that the host's own hactld knows. */
static gboolean is_on_urgent_host(const Sim *sim, guint vm)
{
    guint node = sim_host_where(sim, vm);
    if (node == SIM_NOBODY)
        return FALSE;
    const HaCore *core = sim_daemon_core(sim, node);
    const HaConfig *config = core ? ha_core_view(core)->config : NULL;
    const HaConfigNode *known = config ? ha_config_find_node(config, sim_node_name(sim, node)) : NULL;
    return sim->nodes[node].leaving_s || (known && known->grade == HA_GRADE_FAILING);
}

const char *sim_life_refusal(const Sim *sim, guint vm, guint to)
{
    const SimVm *self = &sim->vms[vm];
    if (self->life.disk_job)
        return HA_GROUND_BUSY_REASON SIM_LIFE_DISK_JOB;
    gboolean vetoed = self->life.vetoed || self->life.vetoed_to & 1U << to;
    if (!vetoed || is_urgent(self) || is_on_urgent_host(sim, vm))
        return NULL;
    return sim->plant == SIM_PLANT_VAGUE ? "the migration did not begin" : SIM_LIFE_HOOK;
}

/* ---- location constraints ---- */

gint sim_life_location(const SimVm *vm, guint node)
{
    return vm->life.locations[node];
}

/* Pacemaker restarts a VM whose target changes during its own migration. That restart is the admin's doing. */
void sim_life_locate(Sim *sim, guint vm, guint node, gint score)
{
    SimVm *self = &sim->vms[vm];
    if (self->life.locations[node] == score)
        return;
    if (score)
        sim_tell(sim, "an admin gives %s the location score %d on %s", self->name, score, sim_node_name(sim, node));
    else
        sim_tell(sim, "an admin removes the location constraint of %s on %s", self->name, sim_node_name(sim, node));
    self->life.locations[node] = score;
    self->excused |= sim_pacemaker_in_flight(self);
    sim_pacemaker_changed(sim);
}

void sim_life_picture(const Sim *sim, const SimVm *vm, HaConfigVm *picture)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        gint score = vm->life.locations[i];
        if (!score)
            continue;
        g_autofree char *id = ha_vm_name_id(vm->name);
        g_autofree char *constraint = g_strdup_printf("location-%s-%s", id, sim_node_name(sim, i));
        HaConfigTie *tie = ha_config_tie_new(sim_node_name(sim, i), constraint);
        tie->score = ABS(score) < SIM_INFINITY ? score : 0;
        g_ptr_array_add(tie->score ? picture->scored : score < 0 ? picture->banned : picture->tied, tie);
    }
}

/* ---- guests that end ---- */

gboolean sim_life_end(Sim *sim, guint vm, HaVmEnd how)
{
    SimVm *self = &sim->vms[vm];
    guint at = sim_host_where(sim, vm);
    if (at == SIM_NOBODY)
        return FALSE;
    sim_tell(sim, "%s %s on %s", self->name, how == HA_END_CRASHED ? "crashes" : "shuts itself down",
        sim_node_name(sim, at));
    self->life.ended_ms = sim->now_ms;
    self->life.ended_s = sim_clock_unix_s(sim, at);
    self->life.ended_on = at;
    self->life.ended_how = how;
    sim_host_end(sim, at, vm);
    return TRUE;
}

void sim_life_report(const Sim *sim, guint node, HaReport *report)
{
    for (guint i = 0; sim->nodes[node].libvirt && i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        const SimLife *life = &vm->life;
        gboolean stale = sim->plant == SIM_PLANT_STALE_JOB && life->disk_job_seen_ms;
        if ((life->disk_job || stale) && sim->now_ms >= life->disk_job_seen_ms && sim_host_has(sim, node, i))
            g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_BUSY, vm->name, SIM_LIFE_DISK_JOB, 0));
        if (life->ended_on == node && life->ended_ms > sim_daemon_started_ms(sim, node) &&
            sim->now_ms - life->ended_ms <= ENDS_MS)
            g_ptr_array_add(report->ends, ha_report_end_new(vm->name, life->ended_how, life->ended_s));
    }
}

/* ---- edits: a VM alternates between two definitions of the same size ---- */

HaRequest *sim_life_edit(Sim *sim, guint vm)
{
    SimVm *self = &sim->vms[vm];
    if (!self->other_hash)
        self->other_hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, self->hash, -1);
    HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 0);
    request->vm = g_strdup(self->name);
    request->expected = g_strdup(self->hash);
    request->needs = sim_daemon_store(sim, self, self->other_hash);
    request->allow_local = TRUE;
    return request;
}

void sim_life_define(SimVm *vm, const char *hash)
{
    if (g_strcmp0(vm->other_hash, hash) != 0)
        return;
    char *old = vm->hash;
    vm->hash = vm->other_hash;
    vm->other_hash = old;
}
