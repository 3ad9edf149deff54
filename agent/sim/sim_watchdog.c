/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_watchdog.h"

#include "agent/sim/sim_group.h"
#include "agent/sim/sim_site.h"

#define TICK_MS 1000
#define NOTICE_MS 4000 /* until sbd has noticed that quorum or the disk is lost */
#define TIMEOUT_MS 10000
#define DISK_TIMEOUT_MS 30000   /* with a disk: longer than a failover of its paths */
#define DEVICE_TIMEOUT_MS 20000 /* until Pacemaker gives up on a device that does not respond */

static gboolean has_sbd(const Sim *sim)
{
    return (sim->fence_methods & (SIM_FENCE_WATCHDOG | SIM_FENCE_SBD_DISK)) != 0;
}

static gboolean has_disk(const Sim *sim)
{
    return (sim->fence_methods & SIM_FENCE_SBD_DISK) != 0;
}

static gint64 timeout_ms(const Sim *sim)
{
    return has_disk(sim) ? DISK_TIMEOUT_MS : TIMEOUT_MS;
}

static gboolean reaches_disk(const Sim *sim, guint node)
{
    return has_disk(sim) && sim->nodes[node].cut != SIM_CUT_ALL;
}

/* ---- on each host ---- */

static void on_boot(Sim *sim, SimEvent *event)
{
    sim_power_on(sim, event->node);
}

/* SBD_DELAY_START keeps the host out of the cluster until the others have finished waiting for it. */
static void reset(Sim *sim, guint node)
{
    sim_tell(sim, "the watchdog of %s resets it", sim_node_name(sim, node));
    sim_power_off(sim, node);
    if (!sim->nodes[node].stays_off && !sim->fenced_stay_off)
        sim_at(sim, DEVICE_TIMEOUT_MS + 2 * timeout_ms(sim) + sim_draw(sim, 10000, 40000), on_boot)->node = node;
}

/* A host that comes back to a cluster which is fencing it reads that in the CIB, and stays unhealthy. */
static void tick(Sim *sim, guint node)
{
    SimWatchdog *watchdog = &sim->nodes[node].watchdog;
    gboolean healthy = sim_group_quorate(sim, node) && sim->nodes[node].state != HA_NODE_UNCLEAN;
    watchdog->armed |= sim_group_quorate(sim, node);
    if (healthy || !watchdog->armed || reaches_disk(sim, node))
        watchdog->starved_ms = 0;
    else if (!watchdog->starved_ms)
        watchdog->starved_ms = sim->now_ms;
    gboolean expired = watchdog->starved_ms && sim->now_ms - watchdog->starved_ms >= NOTICE_MS + timeout_ms(sim);
    if (expired || (watchdog->poisoned && reaches_disk(sim, node)))
        reset(sim, node);
}

static void on_tick(Sim *sim, SimEvent *event G_GNUC_UNUSED)
{
    sim_at(sim, TICK_MS, on_tick);
    for (guint i = 0; has_sbd(sim) && i < sim->n_nodes; i++)
        if (sim->nodes[i].powered)
            tick(sim, i);
}

void sim_watchdog_set_fencing(Sim *sim, guint methods)
{
    sim->fence_methods = methods;
    for (guint i = 0; i < sim->n_nodes; i++)
        sim->nodes[i].bmc_only = sim->plant == SIM_PLANT_ONE_LEVEL;
    if (!has_sbd(sim) || sim->watchdogs)
        return;
    sim->watchdogs = TRUE;
    sim_at(sim, 0, on_tick);
}

/* ---- on the side with quorum ---- */

gboolean sim_watchdog_fence(Sim *sim, guint node)
{
    SimWatchdog *watchdog = &sim->nodes[node].watchdog;
    guint fencer = (guint)__builtin_ctz(sim_group_quorum(sim));
    if (!has_sbd(sim) || (has_disk(sim) && !reaches_disk(sim, fencer)) || sim->nodes[node].bmc_only)
        return FALSE;
    gint64 wait_ms = sim->plant == SIM_PLANT_SHORT_WAIT ? timeout_ms(sim) / 2 : 2 * timeout_ms(sim);
    watchdog->poisoned = has_disk(sim) && sim->plant != SIM_PLANT_NO_PILL;
    watchdog->assumed_ms = sim->now_ms + (sim_site_has_device(sim) ? DEVICE_TIMEOUT_MS : 0) + wait_ms;
    return TRUE;
}
