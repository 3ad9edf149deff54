/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_update_plan.h"

#include <string.h>

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/history/ha_update_said.h"
#include "agent/core/model/ha_override.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/storage/ha_replicas.h"
#include "agent/core/util/ha_block_words.h"

/* ---- how long ---- */

/* What the host took last; else the longest of the others. */
static gint64 took_before_s(const HaLimits *limits, const char *node)
{
    guint64 longest_ms = 0;
    for (guint i = limits->notes ? limits->notes->len : 0; i-- > 0;) {
        const HaNote *note = limits->notes->pdata[i];
        if (note->kind != HA_NOTE_UPDATE_HOST_DONE)
            continue;
        if (g_strcmp0(note->node, node) == 0)
            return (gint64)(note->value / 1000);
        longest_ms = MAX(longest_ms, note->value);
    }
    return (gint64)(longest_ms / 1000);
}

/* Away and home again. */
static gint64 takes_s(const HaLimits *limits, const char *node, const HaPlan *plan)
{
    gint64 before_s = took_before_s(limits, node);
    return before_s ? before_s : HA_UPDATE_HOST_S + 2 * (gint64)(plan->estimate_ms / 1000);
}

/* ---- may it go now? ---- */

/* Returns: (transfer full), nullable. */
static char *cluster_blocker(const HaUpdateSight *sight, const char *node)
{
    const HaConfig *config = sight->view->config;
    if (sight->recovering)
        return g_strdup_printf(
            "the VMs of the failed host %s are being recovered; run 'hactl failover' to see the progress",
            sight->recovering);
    if (config->maintenance)
        return g_strdup("the cluster is in maintenance mode, so no VM can be migrated; run 'hactl config unset "
                        "maintenance-mode'");
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *other = config->nodes->pdata[i];
        if (strcmp(other->node, node) == 0)
            continue;
        if (other->state == HA_NODE_UNCLEAN)
            return g_strdup_printf("%s is lost; run 'hactl failover' to see the progress of its recovery", other->node);
        if (other->grade >= HA_GRADE_DEGRADED)
            return g_strdup_printf(
                "%s has hardware alerts, and VMs would be migrated to it; run 'hactl alert list %s' to see the alerts",
                other->node, other->node);
        if (ha_node_wish(other)->kind == HA_WISH_RETURN)
            return g_strdup_printf("VMs are returning to %s; wait until they have returned", other->node);
    }
    if (!ha_votes_spare(sight->view, node))
        return g_strdup("the cluster would lose quorum without this host; bring the other hosts or the quorum device "
                        "back online first");
    return g_strdup(sight->unfenced);
}

static char *host_blocker(const HaUpdateSight *sight, const HaConfigNode *node)
{
    const HaReport *report = ha_view_report(sight->view, node->node);
    g_autoptr(HaUpdateSaid) said = report ? ha_update_said_of(report) : NULL;
    if (node->state != HA_NODE_ONLINE)
        return g_strdup_printf(
            "the host is %s; start it, or use --hosts to update only the other hosts", ha_node_state_word(node->state));
    if (!report)
        return g_strdup("hactld is not reporting; run 'systemctl start hactld' on the host");
    if (!said)
        return g_strdup(
            "the host's version of hactl is too old to be updated this way; upgrade hactl on that host first");
    if (node->grade == HA_GRADE_FAILING)
        return g_strdup_printf("the host's hardware is failing, so it might not come back from a reboot; run 'hactl "
                               "alert list %s' to see the alerts",
            node->node);
    return NULL;
}

/* The usual remedies name options of a drain, which an update does not have. Returns: (transfer full), nullable. */
static char *update_remedy(const HaPlanMove *move, const char *node)
{
    const char *usual = NULL;
    g_autofree char *remedy = g_strdup(move->remedy);
    ha_block_text(move->block, &usual);
    if (ha_block_words_without_restart(remedy))
        return g_strdup_printf("%s, or first run 'hactl drain %s --restart'", remedy, node);
    if (move->block == HA_BLOCK_LOCAL_DISK && g_strcmp0(remedy, usual) == 0)
        return g_strdup_printf(
            "move the image to shared storage, shut the VM down, or first run 'hactl drain %s --copy-storage'", node);
    return g_steal_pointer(&remedy);
}

/* A new update is repeated with its own options; a running one has kept them. */
static const char *suspend_remedy(const HaUpdate *update)
{
    return update && !update->id && ha_update_has_options(update)
               ? "add --suspend-rules to the command to suspend the rule during the update"
               : HA_OVERRIDE_UPDATE_REMEDY;
}

static char *plan_blocker(const HaUpdateSight *sight, const HaPlan *plan)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        g_autofree char *remedy =
            move->suspendable ? g_strdup(suspend_remedy(sight->update)) : update_remedy(move, plan->node);
        if (move->block != HA_BLOCK_NONE)
            return g_strdup_printf("%s cannot be migrated off the host: %s%s%s", move->vm,
                move->detail ? move->detail : "", remedy ? "; " : "", remedy ? remedy : "");
    }
    return NULL;
}

/* ---- what it costs ---- */

static char *costs_of(const HaUpdateSight *sight, HaSuppose *suppose, const HaPlan *plan)
{
    guint spare = ha_spare_hosts(sight->view->config);
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < plan->stops->len; i++)
        g_ptr_array_add(parts, g_strdup_printf("%s will be shut down during the update (its group has evacuation=stop)",
                                   (const char *)plan->stops->pdata[i]));
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        ha_suppose_move(suppose, move->vm, move->to);
        if (move->exempt)
            g_ptr_array_add(parts, g_strdup_printf("the hard rule of %s will be suspended", move->vm));
        if (move->mode == HA_MOVE_RESTART)
            g_ptr_array_add(parts, g_strdup_printf("%s will be restarted (its group allows this)", move->vm));
    }
    ha_suppose_off(suppose, plan->node);
    g_autoptr(HaCapacity) before = spare ? ha_capacity_check(sight->view, 1) : NULL;
    g_autoptr(HaCapacity) after = before && !before->n_bad ? ha_capacity_check(ha_suppose_view(suppose), 1) : NULL;
    const HaCapacityLoss *worst = after ? ha_capacity_worst(after) : NULL;
    if (worst)
        g_ptr_array_add(parts,
            g_strdup_printf(
                "while the host is out of service, a failure of %s would leave %u VM%s with no host to restart on",
                (const char *)worst->hosts->pdata[0], worst->n_short, worst->n_short == 1 ? "" : "s"));
    return parts->len ? ha_note_join(parts) : NULL;
}

static void add_window(const HaUpdateSight *sight, HaUpdateTurn *turn)
{
    gint64 now_s = sight->view->now_s, next_s = ha_window_next_s(sight->window, now_s, turn->took_s);
    if (next_s == now_s)
        return;
    g_autofree char *before = turn->costs, *when = ha_window_text(sight->window, next_s);
    g_autofree char *lacks = ha_window_lacks_zone(sight->window);
    turn->costs = g_strdup_printf("%s%s%s%s", before ? before : "", before ? "; " : "",
        lacks    ? lacks
        : next_s ? "will start in the update window, not before "
                 : "no update window is long enough for this host",
        next_s ? when : "");
}

/* ---- the order ---- */

static void turn_free(gpointer data)
{
    HaUpdateTurn *turn = data;
    g_free(turn->node);
    g_free(turn->why);
    g_free(turn->costs);
    g_free(turn);
}

static void count_vms(const HaView *view, HaUpdateTurn *turn)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!ha_view_is_on(view, vm, turn->node))
            continue;
        turn->n_vms++;
        turn->mem_mib += vm->mem_mib;
    }
}

static HaUpdateTurn *turn_of(const HaUpdateSight *sight, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(sight->view->config, name);
    HaUpdateTurn *turn = g_new0(HaUpdateTurn, 1);
    turn->node = g_strdup(name);
    turn->leads = g_strcmp0(name, sight->leader) == 0;
    count_vms(sight->view, turn);
    turn->why = host_blocker(sight, node);
    if (!turn->why)
        turn->why = cluster_blocker(sight, name);
    g_autoptr(HaSuppose) suppose = ha_suppose_new(sight->view);
    ha_suppose_close(suppose, name);
    const HaPermit permit = {.suspends_rules = sight->update && sight->update->suspends_rules};
    g_autoptr(HaPlan) plan = ha_plan_drain(ha_suppose_view(suppose), sight->limits, name, &permit, sight->tried);
    if (!turn->why)
        turn->why = plan_blocker(sight, plan);
    if (!turn->why) {
        turn->why = ha_replicas_objection(sight->view, name);
        turn->waits = turn->why != NULL;
    }
    if (!turn->why)
        turn->costs = costs_of(sight, suppose, plan);
    turn->took_s = takes_s(sight->limits, name, plan);
    if (!turn->why && sight->window)
        add_window(sight, turn);
    return turn;
}

static gint by_turn(gconstpointer a, gconstpointer b)
{
    const HaUpdateTurn *one = *(HaUpdateTurn *const *)a, *other = *(HaUpdateTurn *const *)b;
    if (one->leads != other->leads)
        return one->leads ? 1 : -1;
    if (one->mem_mib != other->mem_mib)
        return one->mem_mib < other->mem_mib ? -1 : 1;
    return strcmp(one->node, other->node);
}

GPtrArray *ha_update_turns(const HaUpdateSight *sight, const GPtrArray *nodes)
{
    GPtrArray *turns = g_ptr_array_new_with_free_func(turn_free);
    for (guint i = 0; i < nodes->len; i++)
        g_ptr_array_add(turns, turn_of(sight, nodes->pdata[i]));
    g_ptr_array_sort(turns, by_turn);
    return turns;
}
