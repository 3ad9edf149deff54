/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_recovery_first.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_failover.h"
#include "agent/core/ha_move.h"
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

/* The rest wait at most so long. */
static void wake(HaCore *core, GPtrArray *effects G_GNUC_UNUSED)
{
    gint64 until_ms = 0;
    if (ha_recovery_first_of(core, &until_ms))
        ha_wake_at(core, until_ms);
}

const HaRule ha_rule_recovery_first = {.act = wake};
