/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_dry_run.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/plan/ha_update_plan.h"
#include "agent/core/requests/ha_request.h"
#include "agent/core/requests/ha_undrain_request.h"
#include "agent/core/requests/ha_update_request.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/core/settings/ha_policy.h"

static HaPlan *plan_drain(const HaCore *core, const HaRequest *request)
{
    g_autoptr(GPtrArray) nodes = ha_request_drained(request);
    HaPermit permit = ha_request_permit(request);
    return ha_core_plan_drains(core, nodes, &permit);
}

static HaPlan *plan_undrain(const HaCore *core, const HaRequest *request)
{
    g_autoptr(GPtrArray) nodes = ha_request_drained(request);
    return request->returning ? ha_core_plan_returns(core, nodes) : ha_plan_new(nodes->len == 1 ? request->node : NULL);
}

static HaPlan *plan_migrate(const HaCore *core, const HaRequest *request)
{
    g_autofree char *why = NULL; /* there is none: the names exist */
    g_autofree char *instead =
        ha_policy_override(ha_core_view(core)->config, request->policy, request->transport, &why);
    return ha_core_plan_migrate(core, request->vm, request->node, request->copies, instead);
}

HaPlan *ha_dry_run_plan(const HaCore *core, const HaRequest *request)
{
    switch (request->kind) {
    case HA_REQUEST_DRAIN:
        return plan_drain(core, request);
    case HA_REQUEST_UNDRAIN:
        return plan_undrain(core, request);
    case HA_REQUEST_MIGRATE:
        return plan_migrate(core, request);
    case HA_REQUEST_BALANCE:
        return ha_core_plan_balance(core);
    case HA_REQUEST_EVEN_MEMORY:
        return ha_core_plan_even_memory(core);
    case HA_REQUEST_PLAN_OFF:
        return ha_core_plan_off(core);
    case HA_REQUEST_ALERT_RAISE:
        return ha_core_plan_evacuate(core, request->node, request->alert);
    default:
        g_assert_not_reached(); /* wire_call_decode lets only these through */
    }
}

static gboolean update_is_blocked(const HaCore *core, const HaRequest *request)
{
    g_autoptr(GPtrArray) turns = ha_update_run_plan(core, request->update);
    for (guint i = 0; i < turns->len; i++) {
        const HaUpdateTurn *turn = turns->pdata[i];
        if (turn->why && !turn->waits)
            return TRUE;
    }
    return FALSE;
}

static gboolean balances(HaRequestKind kind)
{
    return kind == HA_REQUEST_BALANCE || kind == HA_REQUEST_EVEN_MEMORY;
}

/* A plan with obstacles says more than a refusal. For an empty balancing plan, hactl sends no request. */
static gboolean plan_suffices(const HaCore *core, const HaRequest *request)
{
    if (request->kind == HA_REQUEST_UPDATE)
        return update_is_blocked(core, request);
    g_autoptr(HaPlan) plan = ha_dry_run_plan(core, request);
    return plan->n_blocked > 0 || (balances(request->kind) && !plan->moves->len);
}

static char *passing_refusal(const HaCore *core, const HaRequest *request)
{
    char *halted = ha_request_halted(core->view, request->kind);
    if (halted)
        return halted;
    if (request->kind == HA_REQUEST_MIGRATE)
        return ha_request_migrate_later(core, ha_config_find_vm(core->view->config, request->vm));
    if (request->kind == HA_REQUEST_UPDATE)
        return ha_update_request_busy(core->view->config, request->update);
    return balances(request->kind) ? ha_balance_refusal(core) : NULL;
}

char *ha_dry_run_refusal(const HaCore *core, const HaRequest *request)
{
    g_autofree char *passing = passing_refusal(core, request);
    if (passing && !plan_suffices(core, request))
        return g_steal_pointer(&passing);
    return request->kind == HA_REQUEST_UNDRAIN ? ha_undrain_refusal(core, request) : NULL;
}
