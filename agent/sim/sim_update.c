/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_update.h"

#include <string.h>

#include "agent/core/history/ha_update_said.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/rules/ha_all_off.h"
#include "agent/core/storage/ha_replicas.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_leave.h"

#define SAME_BOOT_S 5
#define LOOKED_MS 2000

static gint64 booted_s(const Sim *sim, guint node)
{
    return sim_clock_unix_s(sim, node) - (sim->now_ms - sim->nodes[node].booted_ms) / 1000;
}

static gboolean is_empty(const Sim *sim, guint node)
{
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim_host_has(sim, node, i))
            return FALSE;
    return TRUE;
}

/* Returns: another host whose replicas are missing or out of date; SIM_NOBODY: the storage can spare @node. */
static guint stale_replica(const Sim *sim, guint node)
{
    for (guint i = 0; sim->resync_ms && i < sim->n_nodes; i++) {
        const SimNode *other = &sim->nodes[i];
        if (i != node && (!other->powered || (other->booted_ms && sim->now_ms - other->booted_ms < sim->resync_ms)))
            return i;
    }
    return SIM_NOBODY;
}

/* Without replicas a host reports as an older version does. */
static void report_replicas(const Sim *sim, guint node, HaReport *report)
{
    if (!sim->resync_ms)
        return;
    g_autoptr(HaUpdate) update = ha_update_parse(sim->update);
    guint stale = stale_replica(sim, node);
    g_autofree char *why =
        stale == SIM_NOBODY ? NULL : g_strdup_printf("the replicas on %s are out of date", sim_node_name(sim, stale));
    HaReplicas replicas = {
        .present = TRUE, .why = why, .reboot = ha_replicas_reboot(update, sim->nodes[node].name, booted_s(sim, node))};
    ha_replicas_fill(&replicas, report);
}

static void on_ended(Sim *sim, SimEvent *event)
{
    sim_daemon_report_soon(sim, event->node);
}

void sim_update_take(Sim *sim, guint index, const WireUpdateOrder *sent)
{
    SimNode *node = &sim->nodes[index];
    if (strcmp(sent->node, node->name) != 0 || node->leaving_s)
        return;
    if (node->wish && g_str_has_prefix(node->wish, "drain") &&
        !is_empty(sim, index)) /* else an admin has ended its drain */
        sim_fail(sim, SIM_STANDBY_OCCUPIED, "%s is updated or rebooted while VMs run there", node->name);
    if (sent->order.reboot) {
        if (ABS(sent->order.booted_s - booted_s(sim, index)) <= SAME_BOOT_S)
            sim_leave_begin(sim, index);
        return;
    }
    if (node->update_order >= sent->order.id)
        return;
    node->update_order = sent->order.id;
    node->update_end_ms = sim->now_ms + sim_draw(sim, 10000, 40000);
    sim_tell(sim, "%s installs its updates", node->name);
    sim_at(sim, node->update_end_ms - sim->now_ms, on_ended)->node = index;
}

void sim_update_report(const Sim *sim, guint index, HaReport *report)
{
    const SimNode *node = &sim->nodes[index];
    g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, booted_s(sim, index)));
    report_replicas(sim, index, report);
    if (!sim->update) {
        ha_update_said_fill(NULL, report);
        return;
    }
    g_autoptr(HaUpdateSaid) said = ha_update_said_new();
    said->order = node->update_order;
    said->state = !node->update_order                 ? HA_UPDATE_SAID_NOTHING
                  : sim->now_ms < node->update_end_ms ? HA_UPDATE_SAID_RUNS
                  : node->updates_fail                ? HA_UPDATE_SAID_FAILED
                                                      : HA_UPDATE_SAID_DONE;
    if (said->state == HA_UPDATE_SAID_FAILED)
        said->why = g_strdup("a package is broken");
    if (said->state == HA_UPDATE_SAID_DONE) {
        said->reboot = g_strdup("a new kernel");
        g_ptr_array_add(said->changes, g_strdup("linux: 1 -> 2"));
        if (node->updates_keep)
            g_ptr_array_add(said->kept, g_strdup("lib: 2 -> 3"));
    }
    ha_update_said_fill(said, report);
    if (sim->now_ms - sim_daemon_started_ms(sim, index) >= LOOKED_MS)
        ha_update_said_looked_fill(report);
}

char *sim_update_unsettled(const Sim *sim)
{
    g_autoptr(HaUpdate) update = ha_update_parse(sim->update);
    if (!update || update->halted)
        return NULL;
    return g_strdup_printf("the update is at %s: %s", update->node ? update->node : "no host",
        update->node ? ha_update_step_text(update->step) : "the next is chosen");
}
