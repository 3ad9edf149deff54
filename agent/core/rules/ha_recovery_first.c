/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_recovery_first.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_failover.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/plan/ha_promises.h"
#include "agent/core/rules/ha_lock_wait.h"
#include "agent/core/rules/ha_rule.h"

/* Another leader's clock may have been ahead: a time to come is as old as one that has passed. */
static gint64 age_ms(const HaCore *core, const HaFailover *failover)
{
    return ABS(core->view->now_unix_ms - failover->declared_ms);
}

static gboolean goes_first(const HaCore *core, const HaFailover *failover)
{
    return failover->id && !failover->ended_ms && failover->vms->len &&
           age_ms(core, failover) < HA_RECOVERY_FIRST_MAX_MS;
}

gboolean ha_recovery_first_writes(const HaCore *core)
{
    const GPtrArray *failovers = ha_failovers_list(core->failovers);
    for (guint i = 0; i < failovers->len; i++) {
        const HaFailover *failover = failovers->pdata[i];
        if (failover->state == HA_FAILOVER_RECOVERING && goes_first(core, failover))
            return TRUE;
    }
    return FALSE;
}

const char *ha_recovery_first_of(const HaCore *core, gint64 *ret_until_ms)
{
    const GPtrArray *failovers = ha_failovers_list(core->failovers);
    for (guint i = 0; i < failovers->len; i++) {
        const HaFailover *failover = failovers->pdata[i];
        if (!goes_first(core, failover))
            continue;
        if (ret_until_ms)
            *ret_until_ms = core->view->now_ms + HA_RECOVERY_FIRST_MAX_MS - age_ms(core, failover);
        return failover->node;
    }
    return ha_lock_wait_ended(core, ret_until_ms);
}

gboolean ha_recovery_first_may_end(const HaView *view, const HaConfigVm *vm)
{
    const char *source = ha_move_source(view, vm);
    const HaConfigNode *from = source ? ha_config_find_node(view->config, source) : NULL;
    return vm->pin_mode == HA_MOVE_LIVE && from && from->state == HA_NODE_ONLINE && strcmp(source, vm->pin) != 0;
}

#define RECOUNT_MS 1000

typedef struct {
    char *node;
    gint64 until_ms;
    gboolean needed;
} Target;
static const HaRecallKind TARGETS = {HA_RECALL_NODES, sizeof(Target), NULL};

static guint64 marked_mib(const HaView *view, const char *target)
{
    guint64 mib = 0;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (g_strcmp0(vm->mark.to, target) == 0 && ha_view_is_on(view, vm, vm->mark.from))
            mib += ha_view_vm_mem_mib(view, vm->name);
    }
    return mib;
}

/* Places the lost VMs. Returns: whether one of them fits only into the memory that the moves take on @target. */
static gboolean lacks_room(const HaView *view, const HaFailover *failover, const char *target, HaPromises *promises)
{
    guint64 taken_mib = marked_mib(view, target);
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaFailoverVm *lost = failover->vms->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(view->config, lost->vm);
        if (!vm || vm->pin || lost->recovered_ms || lost->unwanted || ha_view_where(view, vm->name).report)
            continue;
        const char *to = ha_place_pick(view, vm->name, promises, NULL, NULL);
        if (to) {
            ha_promises_add(promises, to, ha_view_vm_mem_mib(view, vm->name));
            continue;
        }
        ha_promises_take(promises, target, taken_mib);
        if (ha_place_check(view, vm->name, target, promises, NULL, NULL) == HA_BLOCK_NONE)
            return TRUE;
        ha_promises_add(promises, target, taken_mib);
    }
    return FALSE;
}

gboolean ha_recovery_first_needs(HaCore *core, const char *target)
{
    if (!ha_config_find_node(core->view->config, target))
        return FALSE;
    Target *known = ha_recall_of(core->recall, &TARGETS, target);
    if (core->view->now_ms < known->until_ms)
        return known->needed;
    const GPtrArray *failovers = ha_failovers_list(core->failovers);
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, core->view);
    ha_promises_start(promises, TRUE);
    ha_promises_forgive(promises);
    known->until_ms = core->view->now_ms + RECOUNT_MS;
    known->needed = FALSE;
    for (guint i = 0; i < failovers->len && !known->needed; i++)
        known->needed =
            goes_first(core, failovers->pdata[i]) && lacks_room(core->view, failovers->pdata[i], target, promises);
    return known->needed;
}

/* The rest wait at most so long. */
static void wake(HaCore *core, GPtrArray *effects G_GNUC_UNUSED)
{
    gint64 until_ms = 0;
    if (ha_recovery_first_of(core, &until_ms))
        ha_wake_at(core, until_ms);
}

const HaRule ha_rule_recovery_first = {.act = wake};
