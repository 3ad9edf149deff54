/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_rulebook.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/rules/ha_recovery_first.h"

#define ROW(name, when) extern const HaRule ha_rule_##name;
#include "agent/core/rules/ha_rule_rows.h"
#undef ROW

#define ROW(name, when) {#name, when, &ha_rule_##name},
static const HaRuleRow rows[] = {
#include "agent/core/rules/ha_rule_rows.h"
};
#undef ROW

const HaRuleRow *ha_rulebook_rows(guint *ret_n)
{
    *ret_n = G_N_ELEMENTS(rows);
    return rows;
}

typedef struct {
    char *name;
    gboolean wrote_nothing; /* in the last step every rule had its turn, and a write was possible throughout */
} Turn;
static const HaRecallKind TURN = {HA_RECALL_CLUSTER, sizeof(Turn), NULL};

static Turn *last_turn(HaCore *core)
{
    return ha_recall_own(core->recall, &TURN);
}

/* ---- each step ---- */

void ha_rulebook_wish(HaCore *core, GPtrArray *effects)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (rows[i].rule->wish)
            rows[i].rule->wish(core, effects);
}

void ha_rulebook_observe(HaCore *core, GPtrArray *effects)
{
    last_turn(core)->wrote_nothing = FALSE;
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (rows[i].rule->observe)
            rows[i].rule->observe(core, effects);
}

/* ---- the leader's turn ---- */

/* A start that waits for its guest, a guest that takes its time to shut down: what was pinned since has to wait. */
static gboolean is_busy(const HaConfig *config, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        const HaConfigNode *node = ha_config_find_node(config, place->node);
        if ((place->pending == HA_OP_START || place->pending == HA_OP_STOP) && node && node->state == HA_NODE_ONLINE)
            return TRUE;
    }
    return FALSE;
}

static void survey(HaCore *core)
{
    const HaConfig *config = core->view->config;
    core->in_flight = core->acting = core->queued = FALSE;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        HaMoveState state = ha_move_state(core->view, vm);
        gboolean marked = ha_move_is_marked(vm);
        *(marked ? &core->queued : &core->in_flight) |= ha_move_in_flight(state);
        core->acting |= (!marked && (state == HA_MOVE_MOVING || state == HA_MOVE_LANDING)) || is_busy(config, vm);
    }
}

static gboolean holds(HaCore *core, HaWhen when)
{
    switch (when) {
    case HA_WHEN_CAN_WRITE:
        return ha_write_ready(core);
    case HA_WHEN_NO_WRITE:
        return !core->write_id;
    case HA_WHEN_NOTHING_MOVES:
        return !core->in_flight;
    case HA_WHEN_QUEUE_EMPTY:
        return !core->queued;
    case HA_WHEN_PACEMAKER_IDLE:
        return !core->acting;
    case HA_WHEN_NO_VM_RESTARTS:
        return !ha_recovery_first_writes(core);
    case HA_WHEN_NO_HOST_LOST:
        return !ha_recovery_first_of(core, NULL);
    }
    g_assert_not_reached();
}

/* Returns: the first of @when that does not hold; 0 when all do. */
static guint unmet(HaCore *core, guint when)
{
    for (guint one = 1; one <= when; one <<= 1)
        if ((when & one) && !holds(core, one))
            return one;
    return 0;
}

static gboolean may_act(HaCore *core, const HaRuleRow *row)
{
    const HaConfig *config = core->view->config;
    return row->rule->act && (!config->disarmed || row->rule->acts_disarmed) &&
           (!ha_shutdown_holds(config) || row->rule->acts_in_shutdown) && !unmet(core, row->when);
}

void ha_rulebook_act(HaCore *core, GPtrArray *effects)
{
    survey(core);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (may_act(core, &rows[i]))
            rows[i].rule->act(core, effects);
    last_turn(core)->wrote_nothing = ha_write_ready(core);
}

gboolean ha_rulebook_is_idle(HaCore *core, const HaRule *rule)
{
    survey(core);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (rows[i].rule == rule)
            return last_turn(core)->wrote_nothing && may_act(core, &rows[i]);
    g_assert_not_reached();
}

/* ---- who waits ---- */

static char *wait_text(const HaCore *core, HaWhen when)
{
    switch (when) {
    case HA_WHEN_CAN_WRITE:
    case HA_WHEN_NO_WRITE:
        return g_strdup("until the cluster configuration shows the last change");
    case HA_WHEN_NOTHING_MOVES:
    case HA_WHEN_QUEUE_EMPTY:
        return g_strdup("until the migrations in progress have finished");
    case HA_WHEN_PACEMAKER_IDLE:
        return g_strdup("until Pacemaker has finished its current starts, stops and migrations");
    case HA_WHEN_NO_VM_RESTARTS:
    case HA_WHEN_NO_HOST_LOST:
        return g_strdup_printf(
            "until the VMs of the failed host %s have been recovered", ha_recovery_first_of(core, NULL));
    }
    g_assert_not_reached();
}

const HaRuleRow *ha_rulebook_waiting(HaCore *core, const HaConfigVm *vm, char **ret_for)
{
    survey(core); /* cores that don't lead never did */
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (!rows[i].rule->wants || !rows[i].rule->wants(core, vm))
            continue;
        guint missing = unmet(core, rows[i].when);
        if (core->view->config->disarmed && !rows[i].rule->acts_disarmed) {
            *ret_for = g_strdup("until the cluster is armed again");
            return &rows[i];
        }
        if (!missing)
            continue;
        *ret_for = wait_text(core, missing);
        return &rows[i];
    }
    return NULL;
}
