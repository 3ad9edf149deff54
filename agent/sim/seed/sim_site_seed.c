/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/seed/sim_site_seed.h"

#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_faults.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_schedule.h"
#include "agent/sim/sim_site.h"
#include "agent/sim/sim_watchdog.h"

#define NOTICED_MS 30000
#define RECOVERY_MS 900000 /* fencing, then group after group until its guests are ready */
#define SBD (SIM_FENCE_WATCHDOG | SIM_FENCE_SBD_DISK)

static const char *const sites[] = {"east", "west"};

typedef struct {
    const char *site;
    SimCut cut; /* SIM_CUT_NONE: it loses power */
} Failure;

/* Pacemaker never stops trying to reunite a hard affinity group on a host that is too small for it (docs/groups.md),
 * so such a cluster would not come to rest. */
static void fit_hard_groups(Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        guint64 together_mib = 0;
        for (guint j = 0; sim->vms[i].bond && j < sim->n_vms; j++)
            together_mib += sim->vms[j].bond == sim->vms[i].bond ? sim->vms[j].mem_mib : 0;
        for (guint node = 0; node < sim->n_nodes; node++)
            sim->nodes[node].mem_mib = MAX(sim->nodes[node].mem_mib, together_mib);
    }
}

void sim_site_seed_draw(Sim *sim)
{
    static const guint fencing[] = {SIM_FENCE_BMC, SIM_FENCE_BMC | SIM_FENCE_SITE_OUTLET,
        SIM_FENCE_BMC | SIM_FENCE_OUTLET, SIM_FENCE_BMC | SIM_FENCE_OUTLET, SIM_FENCE_WATCHDOG,
        SIM_FENCE_BMC | SIM_FENCE_WATCHDOG, SIM_FENCE_SBD_DISK, SIM_FENCE_BMC | SIM_FENCE_SBD_DISK};
    gboolean alternate = sim_chance(sim, 500);
    for (guint i = 0; i < sim->n_nodes; i++)
        sim_site_set(sim, i, sites[alternate ? i % 2 : 2 * i / sim->n_nodes]);
    fit_hard_groups(sim);
    sim->third_vote = TRUE;
    sim->vote_near = sim_chance(sim, 100) ? (guint)sim_draw(sim, 0, sim->n_nodes - 1) : SIM_NOBODY;
    sim_watchdog_set_fencing(sim, fencing[sim_draw(sim, 0, G_N_ELEMENTS(fencing) - 1)]);
}

static Failure draw_failure(Sim *sim)
{
    Failure failure = {.site = sites[sim_draw(sim, 0, 1)]};
    if (sim_chance(sim, 500))
        failure.cut = (SimCut)sim_draw(sim, SIM_CUT_CLUSTER, SIM_CUT_ALL);
    return failure;
}

static void begin(Sim *sim, Failure failure)
{
    if (failure.cut)
        sim_site_cut(sim, failure.site, failure.cut);
    else
        sim_site_power(sim, failure.site, FALSE);
}

static void repair(Sim *sim, Failure failure)
{
    if (failure.cut)
        sim_net_heal(sim);
    else
        sim_site_power(sim, failure.site, TRUE);
}

/* ---- what has to come of a failure, worked out from the set-up alone ---- */

/* Returns: the site that keeps quorum, as a bit mask; 0 neither. */
static guint expected_side(const Sim *sim, Failure failure)
{
    guint failed = sim_site_hosts(sim, failure.site), other = sim_everybody(sim) & ~failed;
    if (sim->vote_near != SIM_NOBODY && (failed & (1U << sim->vote_near)))
        return failure.cut ? failed : 0;
    if (sim->vote_near != SIM_NOBODY || failure.cut == SIM_CUT_NONE || failure.cut == SIM_CUT_ALL)
        return other;
    return failed & 1 ? failed : other;
}

static gboolean expect_fencing(const Sim *sim, Failure failure, guint side)
{
    if (failure.cut == SIM_CUT_CLUSTER)
        return TRUE;
    if (failure.cut == SIM_CUT_NONE)
        return (sim->fence_methods & (SIM_FENCE_OUTLET | SBD)) != 0;
    gboolean isolated = failure.cut == SIM_CUT_ALL && side == sim_site_hosts(sim, failure.site);
    return (sim->fence_methods & (isolated ? SIM_FENCE_WATCHDOG : SBD)) != 0;
}

static void check_side(Sim *sim, guint side)
{
    guint leader = sim_daemon_leader(sim);
    if (sim_group_quorum(sim) != side)
        sim_fail(sim, SIM_NO_PROGRESS, "the hosts %#x have quorum, instead of %#x", sim_group_quorum(sim), side);
    if (side && !sim->hactld_gone && leader == SIM_NOBODY)
        sim_fail(sim, SIM_NO_PROGRESS, "the site with quorum has no leader");
    for (guint i = 0; i < sim->n_nodes; i++)
        if (i != leader && sim_daemon_running(sim, i) && ha_core_is_leader(sim_daemon_core(sim, i)))
            sim_fail(sim, SIM_BOTH_SIDES, "%s acts as a leader too", sim_node_name(sim, i));
}

/* Returns: (transfer full) what is not recovered yet; NULL if everything that fits runs on @side. */
static char *unrecovered(const Sim *sim, guint side)
{
    guint chosen[SIM_VMS_MAX];
    for (guint i = 0; i < sim->n_nodes; i++)
        if (!(side & (1U << i)) && sim->nodes[i].state != HA_NODE_OFFLINE)
            return g_strdup_printf("%s is not fenced", sim_node_name(sim, i));
    sim_schedule_possible(sim, chosen);
    for (guint i = 0; i < sim->n_vms; i++) {
        guint at = sim_host_where(sim, i);
        if (at != SIM_NOBODY && !(side & (1U << at)))
            return g_strdup_printf("%s still runs on %s", sim->vms[i].name, sim_node_name(sim, at));
        if (at == SIM_NOBODY && chosen[i] != SIM_NOBODY && !sim->vms[i].off &&
            !sim_host_refuses_room(sim, chosen[i], i))
            return g_strdup_printf(
                "%s does not run, though %s could take it", sim->vms[i].name, sim_node_name(sim, chosen[i]));
    }
    return NULL;
}

static void await_recovery(Sim *sim, guint side)
{
    gint64 until_ms = sim->now_ms + RECOVERY_MS;
    while (!sim->failed) {
        g_autofree char *what = unrecovered(sim, side);
        if (!what)
            return;
        if (sim->now_ms >= until_ms)
            sim_fail(sim, SIM_UNPROTECTED, "%s, %d s after a site failed", what, RECOVERY_MS / 1000);
        sim_run_until(sim, sim->now_ms + 1000);
    }
}

static guint count_boots(const Sim *sim)
{
    guint boots = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        boots += sim->vms[i].boots;
    return boots;
}

/* ---- the two kinds of run ---- */

static void play_lasting(Sim *sim, gint64 until_ms)
{
    sim->fail_permille = sim_chance(sim, 300) ? 300 : 0;
    sim_run_until(sim, sim_draw(sim, 20000, until_ms));
    if (sim_chance(sim, 150))
        sim_faults_kill_all(sim);
    Failure failure = draw_failure(sim);
    guint side = expected_side(sim, failure);
    begin(sim, failure);
    sim_run_until(sim, sim->now_ms + NOTICED_MS);
    check_side(sim, side);
    guint boots = count_boots(sim);
    sim_run_until(sim, MAX(until_ms, sim->now_ms + NOTICED_MS));
    if (side && expect_fencing(sim, failure, side))
        await_recovery(sim, side);
    else if (count_boots(sim) != boots)
        sim_fail(sim, SIM_RESTARTED, "a VM was started, though the failed site cannot be fenced");
    repair(sim, failure);
}

static void play_flapping(Sim *sim, gint64 until_ms)
{
    if (sim_chance(sim, 600))
        sim_faults_plan(sim, until_ms);
    while (sim_run_until(sim, sim->now_ms + sim_draw(sim, 5000, 60000)) && sim->now_ms < until_ms) {
        Failure failure = draw_failure(sim);
        begin(sim, failure);
        sim_run_until(sim, sim->now_ms + sim_draw(sim, 200, sim_chance(sim, 500) ? 20000 : 120000));
        repair(sim, failure);
    }
}

void sim_site_seed_play(Sim *sim, gint64 until_ms)
{
    if (sim_chance(sim, 500))
        play_lasting(sim, until_ms);
    else
        play_flapping(sim, until_ms);
}
