/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_repair.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/rules/ha_failback_due.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_stray.h"

#define LOOK_MS 5000
#define FAILBACKS_PER_LOOK 16 /* VMs that are planned for: each plan looks at the whole cluster */

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
    guint planned;  /* a hash of the plan that the last look held back; 0 none */
    guint turn;     /* the index of the VM whose failback is considered first */
} Look;
static const HaRecallKind LOOK = {HA_RECALL_CLUSTER, sizeof(Look), NULL};

/* @only: nullable: the one VM of @group that matters. */
static gboolean is_settled(const HaView *view, const HaGroup *group, const HaConfigVm *only)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (only ? vm != only : ha_config_group_of(view->config, vm) != group)
            continue;
        HaWhere where = ha_view_where(view, vm->name);
        gboolean unknown = vm->wanted_running && !where.node && where.state != HA_VM_ABSENT;
        if (unknown || vm->off.to || where.incoming || ha_move_state(view, vm) != HA_MOVE_NONE ||
            (vm->wanted_running && ha_stray_missing(view, vm)))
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

static void begin(HaCore *core, const HaPlan *plan, gboolean failback, GPtrArray *effects)
{
    const char *by = failback ? HA_FAILBACK_BY : HA_REPAIR_BY;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        HaNote *note = ha_begun_note(move);
        note->failback = failback;
        g_ptr_array_add(changes, ha_pin_change(core, move->vm, move->to, HA_MOVE_LIVE, move->reason, by));
        g_ptr_array_add(notes, note);
        ha_uncancel(core, effects, move->vm, move->from);
    }
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

HaPlan *ha_repair_plan(const HaCore *core, const HaGroup *group)
{
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaPlan) plan = ha_plan_repair(core->view, &limits, group, ha_memory_tried(core->memory));

    return plan && is_settled(core->view, group, NULL) ? g_steal_pointer(&plan) : NULL;
}

/* Once a VM has left the host that an admin chose, a later recovery there must not count as the admin's choice. */
static gboolean update_placed(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) changes = ha_change_list_new();

    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        HaWhere where = vm->placed ? ha_view_where(view, vm->name) : (HaWhere){0};
        if (where.state != HA_VM_RUNNING || where.copies != 1 || !is_settled(view, NULL, vm))
            continue;
        const char *placed = ha_failback_placed(view->config, vm, where.node);
        if (g_strcmp0(placed, vm->placed) != 0)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PLACED_SET, vm->name, NULL, placed));
    }
    if (!changes->len)
        return FALSE;
    ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
    return TRUE;
}

/* One at a time and behind all other moves, so that none is still queued when the quiet hours begin. */
static void fail_back(HaCore *core, Look *look, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) obstacles = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0, n = 0; !core->queued && i < view->config->vms->len && n < FAILBACKS_PER_LOOK; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[look->turn++ % view->config->vms->len];
        if (!ha_failback_due_is_away(view, vm))
            continue;
        n++;
        const HaGroup *group = ha_config_group_of(view->config, vm);
        g_autoptr(HaPlan) plan = ha_failback_due_plan(core, vm, obstacles);
        if (plan && is_settled(view, group, group->affinity == HA_AFFINITY_NONE ? vm : NULL)) {
            begin(core, plan, TRUE, effects);
            return;
        }
    }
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
            begin(core, plan, FALSE, effects);
        return;
    }
    if (!update_placed(core, effects))
        fail_back(core, look, effects);
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(core->view->config, vm);
    g_autofree char *violation = group ? ha_violation(core->view, group) : NULL;
    g_autoptr(GPtrArray) obstacles = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(HaPlan) plan = ha_failback_due_is_away(core->view, vm) ? ha_failback_due_plan(core, vm, obstacles) : NULL;

    return violation || plan;
}

const HaRule ha_rule_repair = {.observe = ha_failback_due_watch, .act = act, .wants = wants};
