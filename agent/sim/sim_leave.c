/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_leave.h"

#include "agent/core/rules/ha_host_leaves.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_fence.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"

#define LOOK_MS 1000
#define HANDOVER_S 600
#define OFF_MS 20000

static void on_boot(Sim *sim, SimEvent *event)
{
    sim->nodes[event->node].standby = FALSE;
    sim->nodes[event->node].rebooting = FALSE;
    sim_power_on(sim, event->node);
}

/* Pacemaker ends when nothing runs there any more, and takes its leave of the cluster: nobody fences it. */
static void on_pacemaker(Sim *sim, SimEvent *event)
{
    SimNode *node = &sim->nodes[event->node];
    gboolean busy = FALSE;
    for (guint i = 0; i < sim->n_vms; i++)
        busy |= sim_host_has(sim, event->node, i) || sim->vms[i].places[event->node].active;
    if (!node->powered)
        return;
    if (busy) {
        sim_at(sim, LOOK_MS, on_pacemaker)->node = event->node;
        return;
    }
    sim_power_off(sim, event->node);
    node->leaving_s = 0;
    node->rebooting = TRUE;
    node->state = HA_NODE_OFFLINE;
    sim_fence_forget(sim, event->node);
    sim_pacemaker_look_again(sim);
    sim_at(sim, OFF_MS, on_boot)->node = event->node;
}

static void on_look(Sim *sim, SimEvent *event)
{
    SimNode *node = &sim->nodes[event->node];
    HaCore *core = sim_daemon_core(sim, event->node);
    if (!node->powered)
        return;
    const HaConfig *config = core ? ha_core_view(core)->config : NULL;
    const HaConfigNode *self = config ? ha_config_find_node(config, node->name) : NULL;
    HaLeaveSight sight = {.now_ms = sim->now_ms,
        .left_ms = (node->leaving_s - sim_clock_unix_s(sim, event->node)) * 1000,
        .answers = core != NULL,
        .leads = core && ha_core_view(core)->quorate && ha_core_leader(core),
        .leaving = self && ha_node_wish(self)->leaving,
        .state = core ? ha_core_drain(core, node->name) : HA_DRAIN_NONE};
    if (ha_host_leaves_judge(&sight, &node->hopeless_since_ms) == HA_LEAVE_WAIT) {
        sim_at(sim, LOOK_MS, on_look)->node = event->node;
        return;
    }
    node->standby = TRUE;
    sim_pacemaker_changed(sim);
    sim_at(sim, LOOK_MS, on_pacemaker)->node = event->node;
}

void sim_leave_begin(Sim *sim, guint node)
{
    sim_tell(sim, "%s is told to reboot", sim_node_name(sim, node));
    sim->nodes[node].leaving_s = sim_clock_unix_s(sim, node) + HANDOVER_S;
    sim->nodes[node].hopeless_since_ms = 0;
    sim_daemon_report_soon(sim, node);
    sim_at(sim, LOOK_MS, on_look)->node = node;
}
