/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_beat.h"

#include "agent/core/storage/ha_beat.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"

#define PLACE "file:/srv/heartbeats"
#define SETTLED_MS 15000 /* reports of slow hosts are with the leader by then */

void sim_beat_stop(Sim *sim, guint node)
{
    sim->nodes[node].beat_ms = sim_clock_mono_ms(sim, node);
    sim->nodes[node].beat_end_ms = sim->now_ms;
}

static gboolean writes(const Sim *sim, guint node)
{
    return sim_daemon_running(sim, node) && !sim_daemon_hangs(sim, node);
}

/* A planted bug takes whatever it reads for new. */
static void put(const Sim *sim, guint node, HaReport *report)
{
    gboolean fresh = writes(sim, node) || sim->plant == SIM_PLANT_GHOST;
    gint64 at_ms = writes(sim, node) ? sim_clock_mono_ms(sim, node) : sim->nodes[node].beat_ms;
    HaReportBeat *beat = ha_report_beat_new(PLACE, sim_node_name(sim, node));
    beat->life = sim_daemon_generation(sim, node);
    beat->at_ms = at_ms - at_ms % HA_BEAT_PERIOD_MS;
    beat->heard = (guint32)__builtin_popcount(sim->nodes[node].members);
    beat->moves = fresh;
    beat->age_ms = fresh ? (guint32)(at_ms % HA_BEAT_PERIOD_MS) : (guint32)(sim->now_ms - sim->nodes[node].beat_end_ms);
    g_ptr_array_add(report->beats, beat);
}

void sim_beat_report(const Sim *sim, guint node, HaReport *report)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        gboolean lost = !(sim->nodes[node].members & (1u << i));
        if (i == node || (lost && sim_daemon_generation(sim, i) && !sim_daemon_hangs(sim, i)))
            put(sim, i, report);
    }
}

static void check_node(Sim *sim, const HaView *view, guint node)
{
    const SimNode *host = &sim->nodes[node];
    HaBeatVerdict verdict = ha_beat_judge(view, host->name);
    if (ha_beat_lives(verdict.sign) && !writes(sim, node) && !sim_daemon_hangs(sim, node) &&
        sim->now_ms - host->beat_end_ms > SETTLED_MS)
        sim_fail(sim, SIM_UNEXPLAINED, "%s is said to live (%s), and wrote its last heartbeat long ago", host->name,
            ha_beat_word(verdict.sign));
    if (verdict.sign == HA_BEAT_DEAD && writes(sim, node) &&
        sim->now_ms - sim_daemon_started_ms(sim, node) > SETTLED_MS)
        sim_fail(sim, SIM_UNEXPLAINED, "%s is said to be dead, and writes its heartbeat", host->name);
}

void sim_beat_check(Sim *sim)
{
    guint leader = sim_daemon_leader(sim);
    const HaCore *core = leader == SIM_NOBODY ? NULL : sim_daemon_core(sim, leader);
    if (!core || sim_daemon_lags(sim, leader) ||
        sim_clock_mono_ms(sim, leader) - ha_core_view(core)->now_ms > HA_BEAT_STALE_MS)
        return; /* its picture is of the past */
    for (guint i = 0; i < sim->n_nodes; i++)
        if (!(sim->nodes[leader].members & (1u << i)))
            check_node(sim, ha_core_view(core), i);
}
