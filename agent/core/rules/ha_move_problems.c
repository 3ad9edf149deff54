/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_move_problems.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/rules/ha_failback_due.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_vm_name.h"

#define KEPT_SETTLED_S 3 /* a host can hear of a move's end a moment before it sees that the pin is gone */

static void add_unexplained(const HaConfigVm *vm, GPtrArray *findings)
{
    g_autoptr(GString) names = g_string_new(NULL);

    for (guint i = 0; i < vm->scored->len; i++)
        g_string_append_printf(
            names, "%s%s", i ? ", " : "; its location constraints are ", ha_bar_name(vm->scored->pdata[i]));
    ha_finding_add(findings, "move-held", HA_FINDING_WARNING, vm->name,
        ha_remedy("run `cibadmin --query --scope constraints` to find the constraint, and remove or change it"),
        "hactl holds the VM on %s after %s migration, because Pacemaker would otherwise move or stop it%s", vm->kept_on,
        ha_move_kept_is_retry_hold(vm) ? "a failed" : "its", names->str);
}

static void add_kept(const HaCore *core, const HaConfigVm *vm, GPtrArray *findings)
{
    const HaView *view = core->view;
    const HaNote *end = ha_memory_ended(core->memory, vm->name);
    HaDraw draw = ha_draw_from(view, vm, vm->kept_on);

    if (!draw.node) {
        gboolean settled = !end || ABS(view->now_s - end->time_s) >= KEPT_SETTLED_S;
        if (ha_move_kept_is_retry_hold(vm) ? vm->scored->len > 0 : settled)
            add_unexplained(vm, findings);
        return;
    }
    g_autofree char *obstacle = ha_move_kept_obstacle(view, vm, draw.node);
    g_autofree char *removal = ha_bar_removal(vm, draw.cause);
    g_autofree char *remedy =
        g_strdup_printf("run %s to remove the constraint; otherwise the VM migrates to %s as soon as that is possible",
            removal, draw.node);
    if (obstacle)
        ha_finding_add(findings, "move-held", HA_FINDING_WARNING, vm->name, ha_remedy_received(remedy),
            "hactl holds the VM on %s, because %s would make Pacemaker move it to %s, where it cannot go now: %s",
            vm->kept_on, ha_bar_name(draw.cause), draw.node, obstacle);
    else if (ha_move_kept_is_retry_hold(vm))
        ha_finding_add(findings, "move-held", HA_FINDING_WARNING, vm->name, ha_remedy_received(remedy),
            "hactl holds the VM on %s after a failed migration, because %s would make Pacemaker move it to %s at once",
            vm->kept_on, ha_bar_name(draw.cause), draw.node);
}

/* A failback waits longer than other moves. */
static gint64 retry_ms(const HaCore *core, const HaConfigVm *vm, const HaAttempts *attempts)
{
    gboolean fails_back = attempts->failback && ha_failback_due_is_away(core->view, vm);
    return fails_back ? ha_failback_due_retry_ms(core, vm) : MAX(attempts->retry_at_ms - core->view->now_ms, 0);
}

static void add_failed(const HaCore *core, const HaConfigVm *vm, const HaAttempts *attempts, GPtrArray *findings)
{
    g_autofree char *text = ha_attempts_text(attempts);
    int left_s = (int)((retry_ms(core, vm, attempts) + 999) / 1000);

    ha_finding_add(findings, "move-failed", HA_FINDING_WARNING, vm->name,
        attempts->reason == HA_REASON_RETURN && vm->home
            ? ha_remedy("fix the reported cause; the return to %s is retried in %d s", vm->home, left_s)
            : ha_remedy(
                  "fix the reported cause; if the VM still has to migrate, that is retried in %d s at the earliest",
                  left_s),
        "%s", text);
}

/* A drain reports its own retries. Pacemaker repeats a migration that it has begun as soon as the failure is cleaned
 * up, so that cleanup is put off for minutes. */
static gboolean awaits_retry(const HaCore *core, const HaConfigVm *vm, const HaAttempts *attempts)
{
    if (!retry_ms(core, vm, attempts))
        return FALSE;
    HaMoveState state = ha_core_move(core, vm->name).state;
    return state == HA_MOVE_REVOKED || (state == HA_MOVE_NONE && attempts->reason == HA_REASON_BALANCE);
}

/* `hactl undrain` is refused for a failing host. */
static HaRemedy return_remedy(const HaConfigNode *home, const HaPlanMove *move)
{
    if (home->imposed.hardware)
        return ha_remedy("the VM returns when %s is healthy again; see `hactl health %s`", home->node, home->node);
    return ha_remedy(
        "the VM returns as soon as it can; to leave it on %s instead, run `hactl undrain %s`", move->from, home->node);
}

/* Returns: borrowed, nullable: a VM of @plan whose migration has failed, and that @vm has to stay together with. */
static const char *failed_companion(const HaCore *core, const HaPlan *plan, const char *vm)
{
    const char *group = ha_plan_bound(core->view, vm);

    for (guint i = 0; group && i < plan->moves->len; i++) {
        const char *other = ((const HaPlanMove *)plan->moves->pdata[i])->vm;
        if (!g_str_equal(other, vm) && ha_plan_bound(core->view, other) == group &&
            ha_memory_attempts(core->memory, other))
            return other;
    }
    return NULL;
}

static void add_return(const HaCore *core, const HaConfigNode *node, GPtrArray *findings)
{
    g_autoptr(HaPlan) plan = ha_core_plan_return(core, node->node);

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(core->view->config, move->vm);
        const HaAttempts *attempts = ha_memory_attempts(core->memory, move->vm);
        if (ha_move_state(core->view, vm) != HA_MOVE_NONE)
            continue;
        const char *companion = failed_companion(core, plan, vm->name);
        if (move->block != HA_BLOCK_NONE)
            ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm->name, return_remedy(node, move),
                "should return to %s but cannot: %s", node->node, move->detail);
        else if (attempts && attempts->reason == HA_REASON_RETURN)
            add_failed(core, vm, attempts, findings);
        else if (companion)
            ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm->name, return_remedy(node, move),
                "should return to %s but cannot: it has to stay together with %s, whose migration has failed",
                node->node, companion);
    }
}

static void add_overdue(const HaCore *core, const HaConfigVm *vm, GPtrArray *findings)
{
    const char *at = ha_view_where(core->view, vm->name).node;
    const HaConfigNode *node = at ? ha_config_find_node(core->view->config, at) : NULL;

    if (!node || ha_node_wish(node) != &node->wish || !node->wish.deadline_s ||
        core->view->now_s < node->wish.deadline_s)
        return;
    HaMoveStatus status = ha_core_move(core, vm->name);
    if (status.state == HA_MOVE_QUEUED && status.block == HA_BLOCK_NONE)
        ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm->name,
            ha_remedy("run `hactl drain %s` to go on without a deadline", at),
            "should migrate but cannot: the deadline of the drain has passed");
}

/* Pacemaker goes on trying a migration of its own, which hactl's plans would not begin. */
static void add_busy(const HaView *view, const HaConfigVm *vm, GPtrArray *findings)
{
    g_autofree char *detail = NULL, *remedy = NULL;

    if (ha_move_state(view, vm) != HA_MOVE_REVOKED || ha_plan_movable(view, vm->name, &detail) != HA_BLOCK_BUSY)
        return;
    g_autofree char *text = ha_block_words(HA_BLOCK_BUSY, detail, vm->name, NULL, &remedy);
    ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm->name, ha_remedy_received(remedy),
        "should migrate but cannot: %s", text);
}

/* A drain reports its own VMs. */
static void add_unrepaired(const HaCore *core, const HaPlacement *rule, GPtrArray *findings)
{
    const HaView *view = core->view;
    g_autofree char *violation = ha_violation(view, rule);

    if (!violation)
        return;
    g_autofree char *title = ha_placement_title(rule);
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaPlan) plan = ha_plan_repair(view, &limits, rule, NULL);
    g_autoptr(GArray) members = ha_violation_members(view, rule);
    for (guint i = 0; !plan && i < members->len; i++) {
        const char *vm = g_array_index(members, HaViolationMember, i).vm->name;
        g_autofree char *remedy = NULL, *obstacle = NULL;
        if (ha_core_move(core, vm).state == HA_MOVE_NONE)
            obstacle = ha_plan_repair_obstacle(view, rule, members, i, &remedy);
        if (obstacle)
            ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm,
                remedy ? ha_remedy_received(remedy) : ha_remedy("see `hactl vm show {}`"),
                "should migrate to restore %s but cannot: %s", title, obstacle);
    }
}

/* The cluster's maintenance mode is a problem of its own. */
static void add_unmanaged(const HaView *view, const HaConfigVm *vm, GPtrArray *findings)
{
    if (vm->managed || view->config->maintenance || ha_move_state(view, vm) != HA_MOVE_LANDING)
        return;
    g_autofree char *id = ha_vm_name_id(vm->name);
    ha_finding_add(findings, "move-blocked", HA_FINDING_WARNING, vm->name,
        ha_remedy("run `crm_resource --resource %s --meta --set-parameter %s --parameter-value %s`", id,
            vm->maintenance ? "maintenance" : "is-managed", vm->maintenance ? "false" : "true"),
        "has arrived on %s, but its migration cannot finish while Pacemaker is not managing the VM", vm->pin);
}

void ha_move_problems_add(const HaCore *core, GPtrArray *findings)
{
    const HaConfig *config = core->view->config;

    for (guint i = 0; config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
        add_overdue(core, vm, findings);
        add_busy(core->view, vm, findings);
        add_unmanaged(core->view, vm, findings);
        if (vm->kept_on)
            add_kept(core, vm, findings);
        if (attempts && awaits_retry(core, vm, attempts))
            add_failed(core, vm, attempts, findings);
    }
    HaPlacementIter iter = config ? ha_placements_all(config->placements, config->groups) : (HaPlacementIter){0};
    HA_EACH_PLACEMENT (rule, iter)
        add_unrepaired(core, rule, findings);
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        gboolean interrupted = node->wish.kind == HA_WISH_RETURN && node->imposed.hardware;
        if (ha_node_wish(node)->kind == HA_WISH_RETURN || ha_node_wish(node)->resumes || interrupted)
            add_return(core, node, findings);
    }
}
