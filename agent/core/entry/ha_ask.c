/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What others ask of the core: who leads, which limits hold, what a drain would do. */
#include "agent/core/ha_core_private.h"

#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_drain_targets.h"
#include "agent/core/ha_leader.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/rules/ha_return_home.h"

#define BANDWIDTH_DEFAULT (100ull << 20) /* bytes/s, if no link reports its speed */
#define ASSUMED_MAX_MIBPS 1600           /* beyond that, the CPU limits a migration sooner than the link */
#define OVERHEAD_DEFAULT_MS 1000u
#define WAVE_FACTOR 4u

static gboolean is_member(const HaView *view, const char *node)
{
    for (guint i = 0; node && i < view->members->len; i++)
        if (g_strcmp0(((const HaMember *)view->members->pdata[i])->node, node) == 0)
            return TRUE;
    return FALSE;
}

const char *ha_core_leader(const HaCore *core)
{
    const char *leader = ha_leader_pick(core->view, core->members_since_ms, core->incumbent);
    if (!core->behind || g_strcmp0(leader, core->view->self) != 0)
        return leader;
    return is_member(core->view, core->followed) ? core->followed : NULL;
}

gboolean ha_core_is_leader(const HaCore *core)
{
    return g_strcmp0(ha_core_leader(core), core->view->self) == 0;
}

/* The bandwidth of a migration that runs now is the best guess for the next. */
static guint64 measured_bandwidth(const HaView *view)
{
    guint64 best = 0;
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint j = 0; report && j < report->vms->len; j++)
            best = MAX(best, ((const HaReportVm *)report->vms->pdata[j])->migration.bandwidth_bytes_per_s);
    }
    return best;
}

/* Until a migration was measured: most of the slowest link. */
static guint64 assumed_bandwidth(const HaView *view)
{
    guint32 slowest = G_MAXUINT32;
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        guint32 mibps = ha_ground_route_mibps(view, node, HA_GROUND_SPEED_LINK);
        slowest = mibps ? MIN(slowest, mibps) : slowest;
    }
    return slowest == G_MAXUINT32 ? BANDWIDTH_DEFAULT : MIN((guint64)slowest * 9 / 10 + 1, ASSUMED_MAX_MIBPS) << 20;
}

/* Those of the smallest host. */
static guint slots_of(const HaView *view)
{
    guint slots = G_MAXUINT;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        const HaFact *link = report ? ha_facts_find(report->facts, HA_GROUND_SPEED, HA_GROUND_SPEED_LINK) : NULL;
        const HaFact *out = link ? ha_facts_find(report->facts, HA_GROUND_SPEED, HA_GROUND_SPEED_OUT) : NULL;
        gint64 mibps = out ? MIN(link->value, out->value) : link ? link->value : 0;
        if (report)
            slots = MIN(slots, ha_mover_slots(report->cores, (guint64)mibps));
    }
    return slots == G_MAXUINT ? ha_mover_slots(0, 0) : slots;
}

static void limit_queue(const HaCore *core, HaLimits *limits)
{
    const HaConfig *config = core->view->config;
    if (!config->moves_per_node || config->limit_is_ours) {
        limits->moves_per_node = core->settings.per_node_set ? core->settings.moves_per_node : slots_of(core->view);
        if (!config->moves_per_cluster && !core->settings.per_cluster_set)
            limits->moves_per_cluster = MAX(limits->moves_per_cluster, 2 * limits->moves_per_node);
    }
    limits->moves_per_wave = limits->moves_per_node * WAVE_FACTOR;
    limits->queue = TRUE;
}

static HaSetback setback_of(gconstpointer data, const char *vm)
{
    const HaCore *core = data;
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm);
    return (HaSetback){attempts ? attempts->attempts : 0, !ha_memory_may_retry(core->memory, vm, core->view->now_ms)};
}

HaLimits ha_core_limits(const HaCore *core)
{
    const HaConfig *config = core->view->config;
    guint64 bandwidth = measured_bandwidth(core->view);
    HaLimits limits = {
        .moves_per_node = core->settings.moves_per_node,
        .moves_per_cluster = core->settings.moves_per_cluster,
        .moves_per_wave = core->settings.moves_per_node,
        .bandwidth_bytes_per_s = bandwidth ? bandwidth : assumed_bandwidth(core->view),
        .overhead_ms = OVERHEAD_DEFAULT_MS,
        .cap_mibps = core->settings.cap_mibps,
        .host_mibps = core->settings.host_mibps,
        .pause_ms = core->settings.pause_ms,
        .notes = ha_memory_notes(core->memory),
        .setback = setback_of,
        .setback_data = core,
    };
    if (config && config->moves_per_cluster)
        limits.moves_per_cluster = config->moves_per_cluster;
    if (config && config->moves_per_node) {
        limits.moves_per_node = config->moves_per_node;
        limits.moves_per_wave = config->moves_per_node * WAVE_FACTOR; /* Pacemaker itself keeps to migration-limit */
    }
    if (ha_mover_is_used(core->view))
        limit_queue(core, &limits);
    if (limits.moves_per_cluster < limits.moves_per_node)
        limits.moves_per_node = limits.moves_per_wave = limits.moves_per_cluster;
    return limits;
}

guint ha_core_moves_from(const HaCore *core, const HaConfigNode *node)
{
    HaLimits limits = ha_core_limits(core);
    gboolean hurry = node && ha_node_wish(node)->hardware && !core->view->config->moves_per_node;
    return hurry ? limits.moves_per_cluster : limits.moves_per_node;
}

HaPlan *ha_core_plan_drain(const HaCore *core, const char *node, const HaPermit *permit)
{
    HaLimits limits = ha_core_limits(core);
    limits.copies = permit && permit->copies;
    limits.moves_per_wave =
        MAX(limits.moves_per_wave, ha_core_moves_from(core, ha_config_find_node(core->view->config, node)));
    g_autoptr(GHashTable) aims = ha_drain_targets_list(core, node);
    return ha_plan_drain_on(core->view, &limits, node, permit, ha_memory_tried(core->memory), aims);
}

HaPlan *ha_core_plan_asked(const HaCore *core, const char *node, const HaPermit *permit)
{
    const HaConfigNode *known = ha_config_find_node(core->view->config, node);
    if (!known || !ha_node_wish(known)->hardware)
        return ha_core_plan_drain(core, node, permit);
    HaLimits limits = ha_core_limits(core);
    limits.copies = permit && permit->copies;
    g_autoptr(GHashTable) aims = ha_drain_targets_list(core, node);
    g_autoptr(HaSuppose) suppose = ha_suppose_new(core->view);
    ha_suppose_drain(suppose, node);
    return ha_plan_drain_on(ha_suppose_view(suppose), &limits, node, permit, ha_memory_tried(core->memory), aims);
}

HaPlan *ha_core_plan_return(const HaCore *core, const char *node)
{
    HaLimits limits = ha_core_limits(core);
    return ha_plan_return(core->view, &limits, node, ha_memory_tried(core->memory));
}

HaPlan *ha_core_plan_returns(const HaCore *core, const GPtrArray *nodes)
{
    if (nodes->len == 1) {
        HaPlan *plan = ha_core_plan_return(core, nodes->pdata[0]);
        plan->why = ha_return_home_others(core, nodes->pdata[0]);
        return plan;
    }
    HaLimits limits = ha_core_limits(core);
    HaPlan *all = ha_plan_new(NULL);
    for (guint i = 0; i < nodes->len; i++) {
        g_autoptr(HaPlan) plan = ha_core_plan_return(core, nodes->pdata[i]);
        while (plan->moves->len)
            g_ptr_array_add(all->moves, g_ptr_array_steal_index(plan->moves, 0));
    }
    ha_plan_waves(all, core->view, &limits);
    return all;
}
