/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_shutdown.h"

#include <string.h>

#include "agent/core/plan/ha_power_off.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_fence.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"

#define TICK_MS 2000
#define OFF_MS 5000 /* Pacemaker ends, and then the host */

/* One boot of a host. */
typedef struct {
    gint64 booted_ms;
    HaPowerOff state;
    GHashTable *asked;
} Host;

typedef struct {
    Host hosts[SIM_NODES_MAX];
} Hosts;

static void hosts_free(gpointer data)
{
    Hosts *all = data;
    for (guint i = 0; i < SIM_NODES_MAX; i++)
        g_hash_table_unref(all->hosts[i].asked);
    g_free(all);
}

static char *boot_of(const Sim *sim, guint node)
{
    return g_strdup_printf("%" G_GINT64_FORMAT, sim->nodes[node].booted_ms);
}

/* A host whose Pacemaker has no quorum to take leave of counts as lost. */
static void on_off(Sim *sim, SimEvent *event)
{
    SimNode *node = &sim->nodes[event->node];
    if (!node->powered)
        return;
    if (sim_clock_mono_ms(sim, event->node) > (gint64)event->number)
        sim_fail(sim, SIM_UNTIMELY, "%s powers off after the shutdown's deadline", node->name);
    node->leaving_s = 1;
    sim_power_off(sim, event->node);
    if (node->state != HA_NODE_ONLINE)
        return;
    node->state = HA_NODE_OFFLINE;
    sim_fence_forget(sim, event->node);
    sim_pacemaker_look_again(sim);
}

static void leave_guests_on(Sim *sim, guint node, Host *host)
{
    for (guint vm = 0; vm < sim->n_vms; vm++)
        if (g_hash_table_remove(host->asked, sim->vms[vm].name))
            sim_host_off(sim, node, vm, -1);
}

static void tick(Sim *sim, guint node, Host *host)
{
    const HaView *view = ha_core_view(sim_daemon_core(sim, node));
    g_autofree char *boot = boot_of(sim, node);
    if (host->booted_ms != sim->nodes[node].booted_ms)
        *host = (Host){.booted_ms = sim->nodes[node].booted_ms, .asked = host->asked};
    ha_power_off_follow(&host->state, view, boot);
    if (!host->state.end_ms) {
        leave_guests_on(sim, node, host);
        return;
    }
    g_autoptr(GArray) orders = ha_power_off_guests(&host->state, view, host->asked);
    for (guint i = 0; i < orders->len; i++) {
        const HaPowerOffOrder *order = &g_array_index(orders, HaPowerOffOrder, i);
        guint vm = sim_find_vm(sim, order->vm);
        if (order->left_ms)
            sim_host_off(sim, node, vm, order->left_ms);
        else
            sim_host_stop(sim, node, vm);
    }
    if (host->state.going || !ha_power_off_due(&host->state, view))
        return;
    host->state.going = TRUE;
    SimEvent *off = sim_at(sim, OFF_MS, on_off);
    off->node = node;
    off->number = (guint64)host->state.end_ms;
}

static void on_tick(Sim *sim, SimEvent *event);

static void plan_tick(Sim *sim, Hosts *all)
{
    SimEvent *event = sim_at(sim, TICK_MS, on_tick);
    event->data = all;
    event->free = hosts_free;
}

static void on_tick(Sim *sim, SimEvent *event)
{
    Hosts *all = event->data;
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_daemon_core(sim, i) && !sim_daemon_hangs(sim, i))
            tick(sim, i, &all->hosts[i]);
    if (!sim->shutdown)
        return;
    event->data = NULL;
    event->free = NULL;
    plan_tick(sim, all);
}

static void begin_ticks(Sim *sim)
{
    Hosts *all = g_new0(Hosts, 1);
    for (guint i = 0; i < SIM_NODES_MAX; i++)
        all->hosts[i].asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    plan_tick(sim, all);
}

gboolean sim_shutdown_set(Sim *sim, const HaChange *change)
{
    if (strcmp(change->name, "startup-fencing") == 0) {
        sim->startup_unfenced = change->value != NULL;
    } else if (strcmp(change->name, "maintenance-mode") == 0) {
        sim->maintenance = change->value != NULL;
        sim_fence_members(sim);
    } else if (strcmp(change->name, HA_SHUTDOWN_PROPERTY) == 0) {
        if (!sim->shutdown)
            begin_ticks(sim);
        g_free(sim->shutdown);
        sim->shutdown = g_strdup(change->value);
        if (!sim->shutdown && (sim->maintenance || sim->startup_unfenced))
            sim_fail(sim, SIM_LEFTOVER, "a shutdown ends, and leaves fencing suspended");
    } else {
        return FALSE;
    }
    return TRUE;
}

void sim_shutdown_picture(const Sim *sim, HaConfig *config)
{
    config->maintenance = sim->maintenance;
    for (guint i = 0; sim->maintenance && i < config->vms->len; i++)
        ((HaConfigVm *)config->vms->pdata[i])->managed = FALSE;
    if (sim->shutdown)
        ha_config_add_setting(config->properties, HA_SHUTDOWN_PROPERTY, sim->shutdown);
    if (sim->startup_unfenced)
        ha_config_add_setting(config->properties, "startup-fencing", "false");
}

void sim_shutdown_report(const Sim *sim, guint node, HaReport *report)
{
    g_autofree char *boot = boot_of(sim, node);
    g_ptr_array_add(report->facts, ha_fact_new(HA_SHUTDOWN_FACT, "", boot, 0));
}

HaRequest *sim_shutdown_request(const char *word)
{
    gint64 within_s = 0;
    if (strcmp(word, "cancel") == 0)
        return ha_request_new(HA_REQUEST_SHUTDOWN_CANCEL, 0);
    if (strcmp(word, "resume") == 0)
        return ha_request_new(HA_REQUEST_SHUTDOWN_RESUME, 0);
    if (!g_ascii_string_to_signed(word, 10, 1, HA_WITHIN_MAX_S, &within_s, NULL))
        return NULL;
    HaRequest *request = ha_request_new(HA_REQUEST_SHUTDOWN, 0);
    request->deadline_s = within_s;
    return request;
}
