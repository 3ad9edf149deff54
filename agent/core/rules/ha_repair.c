/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_repair.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_stray.h"

#define LOOK_MS 5000

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
    guint planned;  /* a hash of the plan that the last look held back; 0 none */
} Look;
static const HaRecallKind LOOK = {HA_RECALL_CLUSTER, sizeof(Look), NULL};

static gboolean is_settled(const HaView *view, const HaGroup *group)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_config_group_of(view->config, vm) != group)
            continue;
        HaWhere where = ha_view_where(view, vm->name);
        gboolean unknown = vm->wanted_running && !where.node && where.state != HA_VM_ABSENT;
        if (unknown || vm->off.to || where.incoming || ha_move_state(view, vm) != HA_MOVE_NONE ||
            ha_stray_missing(view, vm))
            return FALSE;
    }
    return TRUE;
}

/* Pacemaker may be about to start a stopped member on the target, if that host has only just become available. */
static gboolean has_member_to_start(const HaView *view, const HaGroup *group)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_config_group_of(view->config, vm) == group && vm->wanted_running && !ha_view_where(view, vm->name).node)
            return TRUE;
    }
    return FALSE;
}

static guint hash_of(const HaPlan *plan)
{
    guint hash = 1;

    for (guint i = 0; i < plan->moves->len; i++)
        hash += g_str_hash(((const HaPlanMove *)plan->moves->pdata[i])->to);
    return hash;
}

/* Pacemaker does not count the movers, so a migration that it has to run waits until the queue is empty. */
static gboolean keeps_limits(const HaCore *core, const HaPlan *plan)
{
    for (guint i = 0; core->queued && i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (!ha_mover_source(core->view, ha_config_find_vm(core->view->config, move->vm)))
            return FALSE;
    }
    return TRUE;
}

static void begin(HaCore *core, const HaPlan *plan, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        g_ptr_array_add(changes, ha_pin_change(core, move->vm, move->to, HA_MOVE_LIVE, move->reason, HA_REPAIR_BY));
        g_ptr_array_add(notes, ha_begun_note(move));
        ha_uncancel(core, effects, move->vm, move->from);
    }
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

HaPlan *ha_repair_plan(const HaCore *core, const HaGroup *group)
{
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaPlan) plan = ha_plan_repair(core->view, &limits, group, ha_memory_tried(core->memory));

    return plan && is_settled(core->view, group) ? g_steal_pointer(&plan) : NULL;
}

/* One group at a time. The hosts' reports come often enough to wake it. */
static void act(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    Look *look = ha_recall_own(core->recall, &LOOK);

    if (view->now_ms < look->next_ms || view->config->maintenance || core->tool_effect)
        return;
    look->next_ms = view->now_ms + LOOK_MS;
    guint planned = look->planned;
    look->planned = 0;
    for (guint i = 0; i < view->config->groups->len; i++) {
        const HaGroup *group = view->config->groups->pdata[i];
        g_autoptr(HaPlan) plan = ha_repair_plan(core, group);
        if (!plan || !keeps_limits(core, plan))
            continue;
        if (has_member_to_start(view, group) && hash_of(plan) != planned)
            look->planned = hash_of(plan);
        else
            begin(core, plan, effects);
        return;
    }
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(core->view->config, vm);
    g_autofree char *violation = group ? ha_violation(core->view, group) : NULL;

    return violation != NULL;
}

const HaRule ha_rule_repair = {.act = act, .wants = wants};
