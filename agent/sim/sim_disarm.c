/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_disarm.h"

#include "agent/core/model/ha_disarm.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_fence.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_rest.h"

#define PATIENCE_MS 600000
#define DISARMED_S 240

static guint judge(const Sim *sim)
{
    return sim->dc == SIM_NOBODY ? 0 : sim->dc;
}

gboolean sim_disarm_holds(const Sim *sim)
{
    HaDisarm disarm;
    if (sim->maintenance) /* it is the same to Pacemaker */
        return TRUE;
    if (!sim->disarm)
        return FALSE;
    ha_disarm_parse(sim->disarm, &disarm);
    gboolean holds = ha_disarm_holds(&disarm, sim_clock_unix_s(sim, judge(sim)));
    ha_disarm_clear(&disarm);
    return holds;
}

/* Pacemaker looks again when the rule's time is over. */
static void on_recheck(Sim *sim, SimEvent *event)
{
    (void)event;
    if (sim->disarm && sim_disarm_holds(sim))
        sim_at(sim, 1000, on_recheck);
    else
        sim_fence_members(sim);
}

void sim_disarm_set(Sim *sim, const char *text)
{
    g_free(sim->disarm);
    sim->disarm = g_strdup(text);
    sim_at(sim, 1, on_recheck);
}

/* What is known of a host's hardware may be written, and an admin may say that he knows of it. */
static gboolean is_act(HaChangeKind kind)
{
    return kind != HA_CHANGE_DISARM_SET && kind != HA_CHANGE_DISARM_CLEAR && kind != HA_CHANGE_ALERTS_SET;
}

void sim_disarm_check(Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; sim_disarm_holds(sim) && !sim->shutdown && i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (is_act(change->kind))
            sim_fail(sim, SIM_UNTIMELY, "hactl changes %s while the cluster is disarmed (change %d)",
                change->vm     ? change->vm
                : change->node ? change->node
                               : "the cluster",
                (int)change->kind);
    }
}

void sim_disarm_ask(Sim *sim, guint node, gint64 for_s)
{
    HaRequest *request = ha_request_new(for_s ? HA_REQUEST_DISARM : HA_REQUEST_ARM, 0);
    request->by = g_strdup_printf("root@%s", sim_node_name(sim, node));
    request->deadline_s = for_s;
    request->why = for_s ? g_strdup("a new switch") : NULL;
    request->force = !for_s;
    sim_daemon_ask(sim, node, request);
}

static void ask_drain(Sim *sim, guint node)
{
    HaRequest *request = ha_request_new(HA_REQUEST_DRAIN, 0);
    request->by = g_strdup("root@node1");
    request->node = g_strdup(sim_node_name(sim, node));
    sim_daemon_ask(sim, sim_daemon_leader(sim), request);
}

void sim_disarm_play(Sim *sim)
{
    guint node = (guint)sim_draw(sim, 0, sim->n_nodes - 1), leader = sim_daemon_leader(sim);
    if (leader == SIM_NOBODY || !sim_run_until(sim, sim->now_ms + 1000))
        return;
    sim_disarm_ask(sim, leader, DISARMED_S);
    sim_run_until(sim, sim->now_ms + 3000);
    if (sim_daemon_leader(sim) != SIM_NOBODY)
        ask_drain(sim, node);
    sim_run_until(sim, sim->now_ms + 10000);
    if (sim_chance(sim, 400))
        sim_power_off(sim, node);
    else if (sim_chance(sim, 500))
        sim_net_cut(sim, node);
    else
        for (guint i = 0; i < sim->n_nodes; i++)
            sim_net_cut(sim, i);
    sim_run_until(sim, sim->now_ms + sim_draw(sim, 20000, 120000));
    if (!sim_net_is_whole(sim))
        sim_net_heal(sim);
    sim_run_until(sim, sim->now_ms + 30000);
    leader = sim_daemon_leader(sim);
    if (leader != SIM_NOBODY && sim_chance(sim, 500))
        sim_disarm_ask(sim, leader, 0);
    sim_run_until(sim, sim->now_ms + DISARMED_S * 1000);
    for (guint i = 0; i < sim->n_nodes && !sim->failed; i++)
        if (!sim->nodes[i].powered && !sim->nodes[i].fencing)
            sim_power_on(sim, i);
    if (!sim->failed)
        sim_rest_settle(sim, PATIENCE_MS);
}
