/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_repair.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_failback.h"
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

static gboolean is_settled(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    gboolean unknown = vm->wanted_running && !where.node && where.state != HA_VM_ABSENT;

    return !unknown && !vm->off.to && !where.incoming && ha_move_state(view, vm) == HA_MOVE_NONE &&
           !(vm->wanted_running && ha_stray_missing(view, vm));
}

/* Returns: (transfer container) HaConfigVm*: the VMs that @plan moves, and all that an affinity or anti-affinity
 * relates them to. */
static GPtrArray *concerned_by(const HaConfig *config, const HaPlan *plan)
{
    GPtrArray *vms = g_ptr_array_new();

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaConfigVm *vm = ha_config_find_vm(config, ((const HaPlanMove *)plan->moves->pdata[i])->vm);
        HaPlacementIter iter = ha_rules_for(config, vm);
        g_ptr_array_add(vms, (gpointer)vm);
        HA_EACH_PLACEMENT (rule, iter)
            if (ha_placement_relates(rule))
                g_ptr_array_extend_and_steal(vms, ha_violation_subjects(config, rule));
    }
    return vms;
}

/* @vms: (transfer full). */
static gboolean are_settled(const HaView *view, GPtrArray *vms)
{
    gboolean settled = TRUE;

    for (guint i = 0; settled && i < vms->len; i++)
        settled = is_settled(view, vms->pdata[i]);
    g_ptr_array_unref(vms);
    return settled;
}

/* Pacemaker may be about to start a stopped member on the target, if that host has only just become available. */
static gboolean has_member_to_start(const HaView *view, const HaPlan *plan)
{
    g_autoptr(GPtrArray) vms = concerned_by(view->config, plan);

    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        if (vm->wanted_running && !ha_view_where(view, vm->name).node)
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

HaPlan *ha_repair_plan(const HaCore *core, const HaPlacement *rule)
{
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaPlan) plan = ha_plan_repair(core->view, &limits, rule, ha_memory_tried(core->memory));

    return plan && are_settled(core->view, concerned_by(core->view->config, plan)) ? g_steal_pointer(&plan) : NULL;
}

static gboolean is_due_for_ban(const HaView *view, const HaPlacement *rule)
{
    if (!rule->pending || ha_violation_is_near(view->config, rule) ||
        !are_settled(view, ha_violation_subjects(view->config, rule)))
        return FALSE;
    g_autoptr(GPtrArray) subjects = ha_violation_subjects(view->config, rule);
    for (guint i = 0; i < subjects->len; i++) {
        const HaConfigVm *vm = subjects->pdata[i];
        const char *node = ha_promises_expected_on(view, vm, ha_view_where(view, vm->name));
        if (node && !ha_placement_accepts(rule, node, ha_site_of(view->config, node)))
            return FALSE;
    }
    return TRUE;
}

/* All VMs of a pending rule have left the hosts that it excludes, so Pacemaker can enforce it. */
static gboolean enforce(HaCore *core, GPtrArray *effects)
{
    HaPlacementIter iter = ha_placements_all(core->view->config->placements, NULL);

    HA_EACH_PLACEMENT (rule, iter) {
        if (!is_due_for_ban(core->view, rule))
            continue;
        GPtrArray *changes = ha_change_list_new();
        HaPlacement enforced = *rule;
        enforced.pending = FALSE;
        g_ptr_array_add(changes, ha_change_placement(rule->name, &enforced));
        ha_write(core, effects, changes, FALSE, NULL, 0, NULL);
        return TRUE;
    }
    return FALSE;
}

/* Once a VM has left the host that an admin chose, a later recovery there must not count as the admin's choice. */
static gboolean update_placed(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) changes = ha_change_list_new();

    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        HaWhere where = vm->placed ? ha_view_where(view, vm->name) : (HaWhere){0};
        if (where.state != HA_VM_RUNNING || where.copies != 1 || !is_settled(view, vm))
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
        g_autoptr(HaPlan) plan = ha_failback_due_plan(core, vm, obstacles);
        if (plan && are_settled(view, concerned_by(view->config, plan))) {
            begin(core, plan, TRUE, effects);
            return;
        }
    }
}

/* One rule at a time. The hosts' reports come often enough to wake it. */
static void act(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    Look *look = ha_recall_own(core->recall, &LOOK);

    if (view->now_ms < look->next_ms || view->config->maintenance || core->tool_effect)
        return;
    look->next_ms = view->now_ms + LOOK_MS;
    guint planned = look->planned;
    look->planned = 0;
    HaPlacementIter iter = ha_placements_all(view->config->placements, view->config->groups);
    HA_EACH_PLACEMENT (rule, iter) {
        g_autoptr(HaPlan) plan = ha_repair_plan(core, rule);
        if (!plan || !keeps_limits(core, plan))
            continue;
        if (has_member_to_start(view, plan) && hash_of(plan) != planned)
            look->planned = hash_of(plan);
        else
            begin(core, plan, FALSE, effects);
        return;
    }
    if (!enforce(core, effects) && !update_placed(core, effects))
        fail_back(core, look, effects);
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    HaPlacementIter iter = ha_rules_for(core->view->config, vm);

    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *violation = ha_violation(core->view, rule);
        if (violation)
            return TRUE;
    }
    g_autoptr(GPtrArray) obstacles = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(HaPlan) plan = ha_failback_due_is_away(core->view, vm) ? ha_failback_due_plan(core, vm, obstacles) : NULL;
    return plan != NULL;
}

const HaRule ha_rule_repair = {.observe = ha_failback_due_watch, .act = act, .wants = wants};
