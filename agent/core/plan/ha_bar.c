/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_bar.h"

#include <string.h>

#include "agent/core/plan/ha_plan.h"
#include "agent/core/plan/ha_service.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"

/* ---- constraints ---- */

const char *ha_bar_name(const HaConfigTie *tie)
{
    return tie->constraint ? tie->constraint : "a constraint";
}

/* crm_resource names its own so, and only those it takes back. */
char *ha_bar_removal(const HaConfigVm *vm, const HaConfigTie *tie)
{
    g_autofree char *id = ha_vm_name_id(vm->name);
    const char *constraint = tie->constraint ? tie->constraint : "ID";
    return g_str_has_prefix(constraint, "cli-")
               ? g_strdup_printf("'crm_resource --clear -r %s'", id)
               : g_strdup_printf("'pcs constraint delete %s' or 'crm configure delete %s'", constraint, constraint);
}

gint64 ha_bar_score(const HaView *view, const HaConfigVm *vm, const char *node)
{
    gint64 sum = 0;
    for (guint i = 0; i < vm->scored->len; i++) {
        const HaConfigTie *tie = vm->scored->pdata[i];
        if (strcmp(tie->node, node) == 0 && ha_config_tie_holds(tie, view->now_s))
            sum += tie->score;
    }
    return sum;
}

/* The score that every host has to begin with. */
static gint64 health_base(const HaConfig *config)
{
    const char *base = ha_config_find_setting(config->properties, "node-health-base");
    gboolean counts = g_strcmp0(ha_config_find_setting(config->properties, "node-health-strategy"), "progressive") == 0;
    return base && counts ? g_ascii_strtoll(base, NULL, 10) : 0;
}

/* Pacemaker runs no VM on a host whose total score is negative, so a finite score can ban too. */
static const HaConfigTie *ban_of(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaConfigTie *ban = ha_config_find_tie(vm->banned, node, view->now_s);
    gint64 score = ha_bar_score(view, vm, node);
    if (ban || score >= 0 || score + health_base(view->config) >= 0 || ha_config_find_tie(vm->tied, node, view->now_s))
        return ban;
    for (guint i = 0; i < vm->scored->len; i++) {
        const HaConfigTie *tie = vm->scored->pdata[i];
        if (strcmp(tie->node, node) == 0 && ha_config_tie_holds(tie, view->now_s) && (!ban || tie->score < ban->score))
            ban = tie;
    }
    return ban;
}

gboolean ha_bar_is_open(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(view->config, node);
    return known && known->state == HA_NODE_ONLINE && !known->standby && !known->maintenance &&
           !ban_of(view, vm, node) && ha_bar_failure(vm, node, NULL) == HA_BLOCK_NONE;
}

/* A pin has the same score: Pacemaker leaves the VM where it is. */
static const HaConfigTie *tied_elsewhere(const HaView *view, const HaConfigVm *vm, const char *node)
{
    if (!vm->tied->len || ha_config_find_tie(vm->tied, node, view->now_s))
        return NULL;
    for (guint i = 0; i < vm->tied->len; i++) {
        const HaConfigTie *tie = vm->tied->pdata[i];
        if (ha_config_find_tie(vm->tied, tie->node, view->now_s) == tie && ha_bar_is_open(view, vm, tie->node))
            return tie;
    }
    return NULL;
}

/* @ties: nullable. */
static const HaConfigTie *resource_tie(const HaView *view, const GPtrArray *ties, const char *node)
{
    return ties ? ha_config_find_tie(ties, node, view->now_s) : NULL;
}

/* Why a colocation's resource stays on its host. At equal scores Pacemaker moves nothing.
 * Returns: (transfer full), nullable.
 */
static char *resource_stays(const HaView *view, const HaConfigCoupling *coupling)
{
    const HaConfigNode *host = coupling->node ? ha_config_find_node(view->config, coupling->node) : NULL;
    if (!host || host->state != HA_NODE_ONLINE)
        return NULL;
    if (coupling->unmanaged)
        return g_strdup_printf("is unmanaged on %s", host->node);
    if (host->standby)
        return NULL;
    if (coupling->restarts)
        return g_strdup_printf("cannot move without a restart of %s", coupling->restarts);
    const HaConfigTie *tie = resource_tie(view, coupling->tied, host->node);
    if (tie)
        return g_strdup_printf("%s binds to %s", ha_bar_name(tie), host->node);
    return coupling->sticky ? g_strdup_printf("has infinite stickiness on %s", host->node) : NULL;
}

/* Returns: (transfer full) what a colocation's resource does that keeps the VM off @node, or NULL. */
static char *resource_obstacle(const HaView *view, const HaConfigCoupling *coupling, const char *node)
{
    gboolean there = g_strcmp0(coupling->node, node) == 0;
    if (coupling->kind == HA_COUPLING_APART_RESOURCE && there)
        return resource_stays(view, coupling);
    if (coupling->kind != HA_COUPLING_WITH_RESOURCE || there)
        return NULL;
    const HaConfigTie *ban = resource_tie(view, coupling->banned, node);
    return ban ? g_strdup_printf("%s bans from %s", ha_bar_name(ban), node) : resource_stays(view, coupling);
}

/* The score INFINITY of such a resource counts for the VM too, and no pin outweighs it. */
static HaBlock check_resources(const HaView *view, const HaConfigVm *vm, const char *node, char **ret_detail)
{
    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *coupling = vm->couplings->pdata[i];
        g_autofree char *obstacle = resource_obstacle(view, coupling, node);
        if (!obstacle)
            continue;
        if (ret_detail)
            *ret_detail = ha_bar_colocation(vm, coupling, obstacle);
        return HA_BLOCK_NODE_BANNED;
    }
    return HA_BLOCK_NONE;
}

char *ha_bar_colocation(const HaConfigVm *vm, const HaConfigCoupling *coupling, const char *obstacle)
{
    gboolean apart = coupling->kind == HA_COUPLING_APART || coupling->kind == HA_COUPLING_APART_RESOURCE;
    g_autofree char *removal = ha_bar_removal(vm, &(HaConfigTie){.constraint = coupling->constraint});
    return g_strdup_printf("%s keeps it %s %s, which %s; run %s to remove the constraint", coupling->constraint,
        apart ? "away from" : "with", coupling->other, obstacle, removal);
}

HaBlock ha_bar_constraint(const HaView *view, const HaConfigVm *vm, const char *node, gboolean moves, char **ret_detail)
{
    const HaConfigTie *ban = ban_of(view, vm, node);
    const HaConfigTie *tie = ban || !moves ? ban : tied_elsewhere(view, vm, node);
    if (!tie)
        return moves ? check_resources(view, vm, node, ret_detail) : HA_BLOCK_NONE;
    if (ret_detail) {
        g_autofree char *removal = ha_bar_removal(vm, tie);
        g_autofree char *where = ban ? NULL : g_strdup_printf(" binds the VM to %s", tie->node);
        *ret_detail =
            g_strdup_printf("%s%s; run %s to remove the constraint", ha_bar_name(tie), where ? where : "", removal);
    }
    return HA_BLOCK_NODE_BANNED;
}

/* ---- failures ---- */

gboolean ha_bar_is_lock(const char *refusal)
{
    return refusal && g_str_has_prefix(refusal, HA_ROOM_LOCKED);
}

gboolean ha_bar_heals_by_itself(const char *refusal)
{
    if (ha_bar_is_lock(refusal) || (refusal && g_str_has_prefix(refusal, HA_ROOM_UNFENCED)))
        return TRUE;
    return refusal && (g_str_has_prefix(refusal, HA_ROOM_REFUSAL) || g_str_has_prefix(refusal, HA_ROOM_NO_STORAGE) ||
                          g_str_has_prefix(refusal, HA_ROOM_USED) || g_str_has_prefix(refusal, HA_ROOM_MISSING) ||
                          g_str_has_prefix(refusal, HA_ROOM_NO_DISK) || strstr(refusal, HA_ROOM_ELSEWHERE));
}

gboolean ha_bar_heals(const HaConfigPlace *place)
{
    return ha_bar_heals_by_itself(place->start_refusal);
}

char *ha_bar_shown(const char *refusal)
{
    static const char *const words[][2] = {
        {HA_ROOM_REFUSAL, "not enough memory: "},
        {HA_ROOM_NO_STORAGE, "storage unavailable: "},
        {HA_ROOM_MISSING, "missing on the host: "},
        {HA_ROOM_NO_DISK, HA_BLOCK_NO_DISK},
        {HA_ROOM_USED, "disk in use: "},
        {HA_ROOM_ELSEWHERE, "already has the VM, so it is not started a second time"},
    };
    if (!refusal)
        return NULL;
    GString *text = g_string_new(refusal);
    for (guint i = 0; i < G_N_ELEMENTS(words); i++)
        g_string_replace(text, words[i][0], words[i][1], 1);
    return g_string_free(text, FALSE);
}

static char *failure_text(const HaConfigVm *vm, const HaConfigPlace *place)
{
    g_autofree char *id = ha_vm_name_id(vm->name);
    g_autofree char *reason = ha_bar_shown(place->start_refusal ? place->start_refusal : place->exit_reason);
    if (ha_bar_heals(place))
        return g_strdup_printf("%s; the start is retried automatically once the host can run the VM", reason);
    return g_strdup_printf("%s; fix the cause, then run 'crm_resource --cleanup -r %s -N %s' to lift the ban",
        reason ? reason : "the VM has reached its group's failure limit", id, place->node);
}

HaBlock ha_bar_failure(const HaConfigVm *vm, const char *node, char **ret_detail)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (!place || !vm->threshold || place->failures < vm->threshold)
        return HA_BLOCK_NONE;
    if (ret_detail)
        *ret_detail = failure_text(vm, place);
    return HA_BLOCK_NODE_BARRED;
}

/* ---- both ---- */

char *ha_bar_way_out(const HaView *view, const HaConfigVm *vm)
{
    const char *here = ha_view_where(view, vm->name).node;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        char *detail = NULL;
        if (g_strcmp0(node->node, here) == 0 || !ha_place_in_service(view, node))
            continue;
        const HaConfigPlace *place = ha_sorted_find(vm->places, node->node);
        if (ha_bar_constraint(view, vm, node->node, here != NULL, &detail) == HA_BLOCK_NONE &&
            !(place && ha_bar_heals(place)))
            ha_bar_failure(vm, node->node, &detail);
        if (!detail)
            continue;
        char *text = g_strdup_printf("allow the VM on %s: %s", node->node, detail);
        g_free(detail);
        return text;
    }
    return NULL;
}
