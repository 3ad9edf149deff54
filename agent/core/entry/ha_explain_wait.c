/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain_wait.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/rules/ha_drain_work.h"
#include "agent/core/rules/ha_failback_due.h"
#include "agent/core/rules/ha_move_problems.h"

/* Returns: (transfer full). */
static char *queued_text(const HaCore *core, const HaConfigVm *vm, const HaMoveStatus *status)
{
    gint64 paused_ms = ha_memory_paused_ms(core->memory, vm->name) - core->view->now_ms;
    int left_s = (int)((MAX(status->retry_in_ms, paused_ms) + 999) / 1000);

    if (status->block != HA_BLOCK_NONE && (status->block != HA_BLOCK_FAILED || left_s <= 0))
        return g_strdup_printf(
            "the VM should leave %s but cannot: %s", status->from, ha_block_text(status->block, NULL));
    if (left_s > 0)
        return g_strdup_printf("the VM should leave %s, and its migration is retried in %d s", status->from, left_s);
    return g_strdup_printf("the VM should leave %s, and is waiting for its turn", status->from);
}

static void say_failback(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    g_autoptr(GPtrArray) obstacles = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(HaPlan) plan = ha_failback_due_plan(core, vm, obstacles);

    if (plan)
        g_ptr_array_add(
            lines, g_strdup_printf("failback to %s is due, and begins when no other VM is being moved", plan->node));
    for (guint i = 0; !plan && i < obstacles->len; i++)
        g_ptr_array_add(lines, g_strconcat("no failback yet: ", obstacles->pdata[i], NULL));
}

void ha_explain_waiting(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    HaMoveStatus status = ha_core_move(core, vm->name);
    g_autoptr(GPtrArray) problems = ha_findings_new();

    if (status.state == HA_MOVE_QUEUED)
        g_ptr_array_add(lines, queued_text(core, vm, &status));
    if (ha_failback_due_is_away(core->view, vm))
        say_failback(core, vm, lines);
    ha_move_problems_add(core, problems);
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        if (g_str_equal(problem->subject, vm->name))
            g_ptr_array_add(lines, g_strdup_printf("%s; %s", problem->text, problem->remedy));
    }
}

void ha_explain_arrivals(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (ha_drain_work_awaits(core->view, node, vm))
            g_ptr_array_add(
                lines, g_strdup_printf(
                           "the host is not empty until the migration of %s to it has ended; if the VM arrives, it "
                           "migrates again",
                           vm->name));
    }
}
