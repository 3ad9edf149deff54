/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_guest.h"

#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_rest.h"

#define PLAY_MS 400000
#define PATIENCE_MS 600000

void sim_guest_boots(SimVm *vm)
{
    vm->guest = vm->mute ? HA_GUEST_SILENT : HA_GUEST_WELL;
}

void sim_guest_hang(Sim *sim, guint vm)
{
    sim_tell(sim, "the guest of %s hangs", sim->vms[vm].name);
    sim->vms[vm].guest = HA_GUEST_ILL;
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_host_has(sim, i, vm))
            sim_daemon_report_soon(sim, i);
}

static gboolean is_looked_at(const SimVm *vm)
{
    return vm->group->policy->health->len > 0;
}

void sim_guest_report(const Sim *sim, guint vm, HaReportVm *report)
{
    const SimVm *self = &sim->vms[vm];
    gboolean nursed = sim->plant == SIM_PLANT_NURSE && self->guest == HA_GUEST_WELL;
    if (!is_looked_at(self) || report->state != HA_VM_RUNNING)
        return;
    report->guest = nursed ? HA_GUEST_ILL : self->guest;
    report->guest_misses = report->guest == HA_GUEST_WELL ? 0 : HA_GUEST_MISSES_ITSELF;
    report->guest_why = report->guest == HA_GUEST_WELL ? NULL : g_strdup("agent: no answer");
}

void sim_guest_check(Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        const SimVm *vm = change->kind == HA_CHANGE_UNWELL_SET ? &sim->vms[sim_find_vm(sim, change->vm)] : NULL;
        if (vm && (vm->guest != HA_GUEST_ILL || vm->group->policy->on_unhealthy != HA_UNHEALTHY_RESTART))
            sim_fail(sim, SIM_UNEXPLAINED, "%s is restarted for its guest, which is %s", vm->name,
                ha_guest_state_word(vm->guest));
    }
}

/* Every group looks at its guests from now on; what a core knows of it comes with the next picture. */
static void look_at_all(Sim *sim)
{
    for (guint i = 0; i < sim->groups->len; i++) {
        HaGroup *policy = ((SimGroup *)sim->groups->pdata[i])->policy;
        g_ptr_array_set_size(policy->health, 0);
        g_ptr_array_add(policy->health, g_strdup("agent"));
        policy->on_unhealthy = sim_chance(sim, 700) ? HA_UNHEALTHY_RESTART : HA_UNHEALTHY_REPORT;
    }
    sim_pacemaker_changed(sim);
}

void sim_guest_play(Sim *sim)
{
    guint hung = (guint)sim_draw(sim, 0, sim->n_vms - 1), mute = (guint)sim_draw(sim, 0, sim->n_vms - 1);
    sim->vms[mute].mute = TRUE;
    sim_guest_boots(&sim->vms[mute]);
    look_at_all(sim);
    sim_run_until(sim, sim->now_ms + 5000);
    if (sim->failed || sim_host_where(sim, hung) == SIM_NOBODY || !sim->vms[hung].wanted_running)
        return;
    guint boots = sim->vms[hung].boots;
    sim_guest_hang(sim, hung);
    sim_run_until(sim, sim->now_ms + PLAY_MS);
    if (!sim->failed)
        sim_rest_settle(sim, PATIENCE_MS);
    if (!sim->failed && sim->vms[hung].group->policy->on_unhealthy == HA_UNHEALTHY_REPORT &&
        sim->vms[hung].boots != boots)
        sim_fail(sim, SIM_UNEXPLAINED, "%s was restarted, and its group wants a word only", sim->vms[hung].name);
}
