/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan.h"

#include <string.h>

#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/plan/ha_plan_override.h"
#include "agent/core/plan/ha_plan_room.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/plan/ha_plan_together.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

/* ---- what its group says ---- */

static const HaGroup *group_of(const HaView *view, const char *vm)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    return known ? ha_config_find_group(view->config, known->group) : NULL;
}

static const char *bond_of(const HaView *view, const char *vm)
{
    return ha_rules_bond(view->config, ha_config_find_vm(view->config, vm));
}

gboolean ha_plan_can_leave(const HaView *view, const char *vm)
{
    HaBlock block = ha_plan_movable(view, vm, NULL);
    return block == HA_BLOCK_NONE || (ha_block_restart_helps(block) && ha_plan_may_restart(view, vm, NULL));
}

/* ---- building a plan ---- */

typedef struct {
    const HaView *view;
    const HaLimits *limits;
    GHashTable *tried; /* nullable: vm -> GPtrArray of nodes that failed */
    GHashTable *aims;  /* nullable: vm -> node that it is to be given if it can take it */
    const char *aimed; /* why so */
    const HaPermit *permit; /* nullable */
    HaReason reason;
    gboolean several; /* nodes are drained at once */
} Builder;

/* @node: nullable: the only one that was asked for. */
static void set_block(HaPlanMove *move, HaBlock block, const char *node, char *detail)
{
    move->block = block;
    g_free(move->detail);
    g_free(move->remedy);
    move->detail = ha_block_words(block, detail, move->vm, node, &move->remedy);
    if (move->reason != HA_REASON_DRAIN)
        ha_block_words_without_restart(move->remedy);
    g_free(detail);
}

/* What keeps the others from it may be a command's leftover rather than their size. */
static void block_nowhere(const Builder *builder, HaPlanMove *move)
{
    const HaConfigVm *vm = ha_config_find_vm(builder->view->config, move->vm);
    char *way_out = vm ? ha_bar_way_out(builder->view, vm) : NULL;
    set_block(move, HA_BLOCK_NO_TARGET, NULL, ha_candidates_refused(move->candidates));
    if (way_out) {
        g_free(move->remedy);
        move->remedy = way_out;
    }
}

/* Only a live move must find a processor like the last one, and a way for the guest's memory. */
static gboolean could_start(const GPtrArray *candidates)
{
    for (guint i = 0; i < candidates->len; i++) {
        HaBlock block = ((const HaCandidate *)candidates->pdata[i])->block;
        if (block == HA_BLOCK_NODE_CPU || block == HA_BLOCK_NODE_MOVE)
            return TRUE;
    }
    return FALSE;
}

static const char *pick_or_restart(const Builder *builder, HaPlanMove *move, HaPromises *promises)
{
    ha_promises_start(promises, move->mode == HA_MOVE_RESTART);
    const char *node = ha_plan_setback_pick(builder->view, move, promises, builder->tried);
    if (!node && builder->reason == HA_REASON_DRAIN && could_start(move->candidates) &&
        ha_plan_may_restart(builder->view, move->vm, builder->permit)) {
        ha_promises_start(promises, TRUE);
        node = ha_plan_setback_pick(builder->view, move, promises, builder->tried);
        move->mode = node ? HA_MOVE_RESTART : move->mode;
    }
    ha_promises_start(promises, FALSE);
    return node;
}

/* What was chosen for it together with others, or before, as long as that holds. */
static const char *aim_of(const Builder *builder, const HaPlanMove *move, const char *picked)
{
    const char *aim = builder->aims ? g_hash_table_lookup(builder->aims, move->vm) : NULL;
    const GPtrArray *tried = builder->tried ? g_hash_table_lookup(builder->tried, move->vm) : NULL;
    if (aim && tried && ha_strings_find(tried, aim))
        return picked;
    for (guint i = 0; aim && i < move->candidates->len; i++) {
        const HaCandidate *candidate = move->candidates->pdata[i];
        if (candidate->block == HA_BLOCK_NONE && strcmp(candidate->node, aim) == 0)
            return candidate->node;
    }
    return picked;
}

/* Why @node was chosen, where sites had a say. Returns: static; NULL where the load alone decided. */
static const char *site_reason(const HaConfig *config, const HaPlanMove *move, const char *node)
{
    gboolean at_home = FALSE, elsewhere = FALSE;
    for (guint i = 0; *move->from && i < move->candidates->len; i++) {
        const HaCandidate *candidate = move->candidates->pdata[i];
        if (candidate->block == HA_BLOCK_NONE)
            *(ha_site_same(config, move->from, candidate->node) ? &at_home : &elsewhere) = TRUE;
    }
    if (!elsewhere)
        return NULL;
    if (ha_site_same(config, move->from, node))
        return "the best host in the same site";
    return at_home ? "more suitable than the hosts in the same site" : "no host in the same site can take the VM";
}

static gint64 load_of(const Builder *builder, const HaPlanMove *move)
{
    return ha_load_counted(ha_load_get(builder->view->load, move->vm, builder->view->now_ms));
}

static void place_move(const Builder *builder, HaPlanMove *move, HaPromises *promises, const char *fixed)
{
    const char *node = fixed;
    if (fixed) {
        char *detail = NULL;
        HaBlock block = builder->reason == HA_REASON_RETURN
                            ? ha_place_check_home(builder->view, move->vm, fixed, promises, &detail)
                            : ha_place_check(builder->view, move->vm, fixed, promises, NULL, &detail);
        if (block != HA_BLOCK_NONE) {
            set_block(move, block, fixed, detail);
            return;
        }
        g_free(detail);
        move->detail = g_strdup(builder->reason == HA_REASON_RETURN ? "its home host" : "requested target");
    } else {
        node = pick_or_restart(builder, move, promises);
        ha_promises_lead(promises, NULL);
        if (!node && ha_plan_bound(builder->view, move->vm)) /* the follower that is refused then names the obstacle */
            node = pick_or_restart(builder, move, promises);
        if (!node) {
            block_nowhere(builder, move);
            return;
        }
        const char *picked = node;
        const char *aim = aim_of(builder, move, picked);
        node = ha_draw_choose(builder->view, move->vm, move->candidates, aim);
        move->detail = ha_candidates_choice(move->candidates, node,
            strcmp(node, aim) != 0      ? "preferred by a location constraint"
            : strcmp(node, picked) != 0 ? builder->aimed
                                        : site_reason(builder->view->config, move, node));
    }
    move->to = g_strdup(node);
    ha_plan_foresee(builder->view, builder->limits, move);
    char *overrun = move->mode == HA_MOVE_LIVE
                        ? ha_plan_overrun(builder->view, builder->limits, move->vm, move->from, node, move->mem_mib)
                        : NULL;
    if (overrun) {
        g_clear_pointer(&move->to, g_free);
        set_block(move, HA_BLOCK_NODE_MOVE, NULL, overrun);
        return;
    }
    ha_promises_add(promises, node, move->mem_mib);
    ha_promises_busy(promises, node, load_of(builder, move));
    ha_promises_move(promises, move->vm, node);
}

/* One that no other host has. */
static gboolean has_own_disk(const HaView *view, const char *vm)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    return known && ha_ground_local_disk(view, known);
}

static HaPlanMove *new_move(const Builder *builder, const char *vm, const char *from)
{
    HaPlanMove *move = ha_plan_move_new(vm, from);
    move->reason = builder->reason;
    move->mem_mib = ha_view_vm_mem_mib(builder->view, vm);
    const HaGroup *group = group_of(builder->view, vm);
    const HaConfigVm *known = ha_config_find_vm(builder->view->config, vm);
    move->exempt = known && known->exempt;
    gboolean evacuates = group && builder->reason == HA_REASON_DRAIN;
    gboolean may_restart = evacuates ? ha_plan_may_restart(builder->view, vm, builder->permit) : ha_permit_restart(builder->permit, vm);
    g_autofree char *detail = NULL;
    move->copies = builder->limits->copies && has_own_disk(builder->view, vm);
    HaBlock block = ha_plan_movable_with(builder->view, vm, move->copies, &detail);
    if (block != HA_BLOCK_NONE && may_restart && ha_block_restart_helps(block)) {
        move->mode = HA_MOVE_RESTART;
        block = HA_BLOCK_NONE;
    }
    if (block == HA_BLOCK_NONE && evacuates && group->evacuation == HA_EVACUATE_NEVER)
        block = HA_BLOCK_EVACUATION;
    if (block != HA_BLOCK_NONE)
        set_block(move, block, NULL, block == HA_BLOCK_EVACUATION ? NULL : g_steal_pointer(&detail));
    return move;
}

/* Exempt VMs come last, so that they take no place from one that can keep its rule. */
static gint by_size_descending(gconstpointer a, gconstpointer b)
{
    const HaPlanMove *x = *(HaPlanMove *const *)a, *y = *(HaPlanMove *const *)b;
    if (x->yields != y->yields)
        return x->yields ? 1 : -1;
    if (x->exempt != y->exempt)
        return x->exempt ? 1 : -1;
    if (x->mem_mib != y->mem_mib)
        return x->mem_mib > y->mem_mib ? -1 : 1;
    return strcmp(x->vm, y->vm);
}

/* @room: nullable. */
static gboolean makes_room(const GPtrArray *room, const char *vm)
{
    for (guint i = 0; room && i < room->len; i++)
        if (g_str_equal(((const HaPlanMove *)room->pdata[i])->vm, vm))
            return TRUE;
    return FALSE;
}

/* VMs that this drain has moved already: those whose home is the node. In the ranking they take their place in line, as
 * they did when the drain began, so that a plan made anew after each wave is the rest of the first one. Returns:
 * (transfer full) HaPlanMove*, with their target. */
static GPtrArray *moved_already(const Builder *builder, const char *node, const GPtrArray *room, HaPromises *promises)
{
    GPtrArray *moved = g_ptr_array_new_with_free_func((GDestroyNotify)ha_plan_move_free);
    for (guint i = 0; node && builder->view->config && i < builder->view->config->vms->len; i++) {
        const HaConfigVm *vm = builder->view->config->vms->pdata[i];
        if (g_strcmp0(vm->home, node) != 0 || makes_room(room, vm->name))
            continue;
        HaWhere where = ha_view_where(builder->view, vm->name);
        if (!where.node || strcmp(where.node, node) == 0)
            continue;
        if (g_strcmp0(ha_promises_expected_on(builder->view, vm, where), where.node) != 0)
            continue; /* it is on its way to a third node, and the rules have it there */
        HaPlanMove *move = ha_plan_move_new(vm->name, node);
        move->to = g_strdup(where.node);
        move->mem_mib = ha_view_vm_mem_mib(builder->view, vm->name);
        ha_promises_overlook(promises, move->to, move->mem_mib, where.report ? where.report->vcpus : 0);
        ha_promises_busy(promises, move->to, -load_of(builder, move));
        g_ptr_array_add(moved, move);
    }
    return moved;
}

/* ---- VMs that move as one ---- */

/* The host of @first must also take those in @line that have to follow it, and have no place yet. */
static void place_first(
    const Builder *builder, const GPtrArray *line, HaPlanMove *first, HaPromises *promises, const char *fixed)
{
    g_autoptr(GPtrArray) followers = g_ptr_array_new();
    guint64 mem_mib = 0;
    const char *group = ha_plan_bound(builder->view, first->vm);
    for (guint i = 0; group && i < line->len; i++) {
        const HaPlanMove *move = line->pdata[i];
        gboolean follows = move->block == HA_BLOCK_NONE || move->block == HA_BLOCK_NO_TARGET;
        if (move == first || move->to || !follows || bond_of(builder->view, move->vm) != group)
            continue;
        mem_mib += move->mem_mib;
        g_ptr_array_add(followers, move->vm);
    }
    ha_promises_demand(promises, mem_mib);
    ha_promises_lead(promises, followers);
    place_move(builder, first, promises, fixed);
    ha_promises_lead(promises, NULL);
}

static const HaPlanMove *blocked_of(const Builder *builder, const HaPlan *plan, const char *group)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (move->block != HA_BLOCK_NONE && bond_of(builder->view, move->vm) == group)
            return move;
    }
    return NULL;
}

/* A group that is hard together leaves whole, or not at all. */
static void block_parted(const Builder *builder, HaPlan *plan)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        const char *group = ha_plan_bound(builder->view, move->vm);
        const HaPlanMove *other = group ? blocked_of(builder, plan, group) : NULL;
        if (!other || move->block != HA_BLOCK_NONE)
            continue;
        g_clear_pointer(&move->to, g_free);
        set_block(move, HA_BLOCK_TOGETHER, NULL,
            g_strdup_printf("%s: %s", other->vm, ha_block_text(other->block, NULL)));
    }
}

/* ---- the whole ---- */

/* Those that are about to be placed are nowhere, for the rules, until they are; and, for soft rules, those that this
 * drain has moved: a larger one chose before them when the drain began, and so it does again. */
static void lift(const Builder *builder, const GPtrArray *line, HaPromises *promises)
{
    for (guint i = 0; i < line->len; i++) {
        const HaPlanMove *move = line->pdata[i];
        const HaConfig *config = builder->view->config;
        gboolean soft = !ha_rules_hard_affinity(config, ha_config_find_vm(config, move->vm));
        if (move->block == HA_BLOCK_NONE && (!move->to || soft))
            ha_promises_move(promises, move->vm, NULL);
    }
}

/* Gives each VM that can move its target. @room: nullable, moves that go before. Returns: how many found none. */
static guint place_all(const Builder *builder, HaPlan *plan, const GPtrArray *room, const char *fixed)
{
    guint without = 0;
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, builder->view);
    ha_promises_spare(promises, builder->view, plan->node);
    ha_promises_close(promises, builder->reason == HA_REASON_DRAIN ? plan->node : NULL);
    ha_promises_insist(promises, ha_policy_insists(builder->limits->instead));
    g_autoptr(GPtrArray) moved =
        moved_already(builder, builder->reason == HA_REASON_DRAIN ? plan->node : NULL, room, promises);
    g_autoptr(GPtrArray) line = g_ptr_array_new();
    for (guint i = 0; room && i < room->len; i++) {
        const HaPlanMove *move = room->pdata[i];
        ha_promises_add(promises, move->to, move->mem_mib);
        ha_promises_take(promises, move->from, move->mem_mib);
        ha_promises_busy(promises, move->to, load_of(builder, move));
        ha_promises_busy(promises, move->from, -load_of(builder, move));
        ha_promises_move(promises, move->vm, move->to);
    }
    g_ptr_array_extend(line, plan->moves, NULL, NULL);
    g_ptr_array_extend(line, moved, NULL, NULL);
    g_ptr_array_sort(line, by_size_descending); /* the big ones choose first: they fit in fewer places */
    lift(builder, line, promises);
    for (guint i = 0; i < line->len; i++) {
        HaPlanMove *move = line->pdata[i];
        if (move->to) {
            ha_promises_count(promises, move->to, move->mem_mib);
            ha_promises_busy(promises, move->to, load_of(builder, move));
            ha_promises_move(promises, move->vm, move->to);
        } else if (move->block == HA_BLOCK_NONE) {
            place_first(builder, line, move, promises, fixed);
        }
        without += move->block == HA_BLOCK_NO_TARGET;
    }
    return without;
}

/* Forgets what place_all said. */
static void unplace(HaPlan *plan)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        if (move->block != HA_BLOCK_NONE && move->block != HA_BLOCK_NO_TARGET)
            continue;
        move->block = HA_BLOCK_NONE;
        g_clear_pointer(&move->to, g_free);
        g_clear_pointer(&move->detail, g_free);
        g_clear_pointer(&move->remedy, g_free);
        g_ptr_array_set_size(move->candidates, 0);
    }
}

/* Makes the plan anew. @aims, @room: nullable. Returns: how many find no place so. */
static guint place_anew(const Builder *builder, HaPlan *plan, GHashTable *aims, const GPtrArray *room)
{
    Builder anew = *builder;
    anew.aims = aims;
    anew.aimed = aims == builder->aims ? builder->aimed : "chosen together with the targets of the other VMs being drained";
    unplace(plan);
    return place_all(&anew, plan, room, NULL);
}

typedef struct {
    const Builder *builder;
    HaPlan *plan;
    guint without; /* VMs that find no place without room */
} Trial;

static gboolean room_helps(const GPtrArray *room, GHashTable *aims, gboolean whole, gpointer data)
{
    const Trial *trial = data;
    guint chosen = place_anew(trial->builder, trial->plan, NULL, room);
    guint aimed = chosen ? place_anew(trial->builder, trial->plan, aims, room) : 0;
    if (aimed > chosen)
        place_anew(trial->builder, trial->plan, NULL, room);
    return MIN(chosen, aimed) < (whole ? 1 : trial->without);
}

/* Somebody fits nowhere, each having chosen for itself: perhaps all fit when their places are sought together; or when
 * others make room, again each for itself, or together. Returns: (transfer full) the others' moves; NULL. */
static GPtrArray *place_together(const Builder *builder, HaPlan *plan, guint without)
{
    g_autoptr(GPtrArray) stuck = g_ptr_array_new();
    for (guint i = 0; i < plan->moves->len; i++)
        if (((const HaPlanMove *)plan->moves->pdata[i])->block == HA_BLOCK_NO_TARGET)
            g_ptr_array_add(stuck, ((const HaPlanMove *)plan->moves->pdata[i])->vm);
    g_autoptr(GHashTable) together = ha_plan_together(builder->view, plan, builder->tried);
    if (together && !place_anew(builder, plan, together, NULL))
        return NULL;
    const HaRoomSought sought = {plan->node, stuck, room_helps, &(Trial){builder, plan, without}};
    GPtrArray *room = builder->several ? NULL : ha_plan_room(builder->view, builder->limits, &sought);
    if (room)
        return room;
    place_anew(builder, plan, builder->aims, NULL);
    if (ha_plan_setback_yield(builder->view, builder->limits, plan))
        place_anew(builder, plan, builder->aims, NULL);
    return NULL;
}

/* The others' moves come first: each a wave, and the rest after them. */
static void put_first(HaPlan *plan, GPtrArray *room)
{
    guint n = room->len;
    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        move->wave += move->block == HA_BLOCK_NONE ? n : 0;
    }
    for (guint i = 0; i < n; i++) {
        HaPlanMove *move = g_ptr_array_steal_index(room, 0);
        plan->estimate_ms += move->estimate_ms;
        g_ptr_array_insert(plan->moves, (gint)i, move);
    }
}

static void finish(const Builder *builder, HaPlan *plan, const char *fixed)
{
    g_autoptr(GPtrArray) room = NULL;
    guint without = place_all(builder, plan, NULL, fixed);
    if (without && builder->reason == HA_REASON_DRAIN)
        room = place_together(builder, plan, without);
    block_parted(builder, plan);
    ha_plan_waves(plan, builder->view, builder->limits);
    if (room)
        put_first(plan, room);
}

/* Domains on the node that the cluster does not know. */
static void add_unmanaged(const Builder *builder, HaPlan *plan, const char *node)
{
    const HaReport *report = ha_view_report(builder->view, node);
    for (guint i = 0; report && i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        if (vm->state != HA_VM_INCOMING && !ha_config_find_vm(builder->view->config, vm->name))
            g_ptr_array_add(plan->moves, new_move(builder, vm->name, node));
    }
}

/* On its way to a node whose drain has not begun: it arrives first, and leaves again with the others. The drain
 * cancels a marked move that is far from its end. */
static gboolean arrives(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node)
{
    return node && ha_node_wish(node)->kind == HA_WISH_NONE && vm->wanted_running &&
           g_strcmp0(vm->pin, node->node) == 0 && (!vm->mark.id || ha_mover_ends_soon(view, vm));
}

/* Likewise one that Pacemaker is starting there. */
static gboolean starts(const HaConfigVm *vm, const HaConfigNode *node)
{
    const HaConfigPlace *place = node ? ha_sorted_find(vm->places, node->node) : NULL;
    return place && place->pending == HA_OP_START && ha_node_wish(node)->kind == HA_WISH_NONE && vm->wanted_running;
}

/* What holds while it moves or starts is over by then. */
static HaPlanMove *new_arrival(const Builder *builder, const HaConfigVm *vm, const char *node)
{
    HaPlanMove *move = new_move(builder, vm->name, node);
    gboolean not_yet = move->block == HA_BLOCK_NOT_RUNNING && starts(vm, ha_config_find_node(builder->view->config, node));
    if ((move->block == HA_BLOCK_UNKNOWN || not_yet) && vm->definition) {
        move->block = HA_BLOCK_NONE;
        g_clear_pointer(&move->detail, g_free);
        g_clear_pointer(&move->remedy, g_free);
    }
    return move;
}

/* Who stops with the host would be off in vain when that does not get empty. A shutdown cuts them off otherwise. */
static void hold_stops(const Builder *builder, HaPlan *plan, const HaConfigNode *node)
{
    if (!node || ha_node_wish(node)->leaving || !plan->n_blocked)
        return;
    for (guint i = 0; i < plan->stops->len;) {
        const HaConfigVm *vm = ha_config_find_vm(builder->view->config, plan->stops->pdata[i]);
        if (!ha_park_due(vm, node->node) || vm->off.since_s) {
            i++;
            continue;
        }
        HaPlanMove *move = ha_plan_move_new(vm->name, node->node);
        move->reason = builder->reason;
        move->mem_mib = ha_view_vm_mem_mib(builder->view, vm->name);
        set_block(move, HA_BLOCK_LAST, NULL, NULL);
        plan->n_blocked++;
        g_ptr_array_add(plan->moves, move);
        g_ptr_array_remove_index(plan->stops, i);
    }
}

HaPlan *ha_plan_drain(const HaView *view, const HaLimits *limits, const char *node, const HaPermit *permit, GHashTable *tried)
{
    return ha_plan_drain_on(view, limits, node, permit, tried, NULL);
}

/* Who leaves @node, and how. */
static void add_leaving(const Builder *builder, HaPlan *plan, const char *node)
{
    const HaView *view = builder->view;
    const HaConfigNode *known = view->config ? ha_config_find_node(view->config, node) : NULL;
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (arrives(view, vm, known))
            g_ptr_array_add(plan->moves, new_arrival(builder, vm, node));
        if (ha_config_vm_to(vm) || !(starts(vm, known) || ha_view_is_on(view, vm, node)) || !ha_plan_leaves(view, vm, known))
            continue;
        if (ha_park_stops(view, vm, node))
            g_ptr_array_add(plan->stops, g_strdup(vm->name));
        else
            g_ptr_array_add(plan->moves, starts(vm, known) ? new_arrival(builder, vm, node) : new_move(builder, vm->name, node));
    }
    if (!known || !ha_node_wish(known)->hardware)
        add_unmanaged(builder, plan, node);
}

/* A HaPlanEmpty. @data: the Builder, whose view does not count. */
static HaPlan *plan_empty(const HaView *view, const GPtrArray *nodes, gconstpointer data)
{
    Builder builder = *(const Builder *)data;
    HaPlan *plan = ha_plan_new(nodes->pdata[0]);
    builder.view = view;
    for (guint i = 0; i < nodes->len; i++)
        add_leaving(&builder, plan, nodes->pdata[i]);
    for (guint i = 0; view->config && i < nodes->len; i++)
        ha_coupling_block_drain(view, ha_config_find_node(view->config, nodes->pdata[i]), builder.permit, plan);
    ha_strings_sort(plan->stops);
    finish(&builder, plan, NULL);
    return plan;
}

HaPlan *ha_plan_drain_on(
    const HaView *view, const HaLimits *limits, const char *node, const HaPermit *permit, GHashTable *tried, GHashTable *aims)
{
    Builder builder = {view, limits, tried, aims, "chosen earlier and still suitable", permit, HA_REASON_DRAIN, FALSE};
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, (char *)node);
    HaPlan *plan = ha_plan_override(view, limits, nodes, permit, tried, plan_empty, &builder);
    hold_stops(&builder, plan, view->config ? ha_config_find_node(view->config, node) : NULL);
    return plan;
}

HaPlan *ha_plan_drain_all(
    const HaView *view, const HaLimits *limits, const GPtrArray *nodes, const HaPermit *permit, GHashTable *tried)
{
    Builder builder = {view, limits, tried, NULL, NULL, permit, HA_REASON_DRAIN, nodes->len > 1};
    HaPlan *plan = ha_plan_override(view, limits, nodes, permit, tried, plan_empty, &builder);
    if (builder.several)
        g_clear_pointer(&plan->node, g_free);
    return plan;
}

HaPlan *ha_plan_return(const HaView *view, const HaLimits *limits, const char *node, GHashTable *tried)
{
    Builder builder = {view, limits, tried, NULL, NULL, FALSE, HA_REASON_RETURN, FALSE};
    HaPlan *plan = ha_plan_new(node);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *from = ha_view_where(view, vm->name).node;
        if (from && !vm->pin && strcmp(from, node) != 0 && ha_plan_returns(view, vm, node))
            g_ptr_array_add(plan->moves, new_move(&builder, vm->name, from));
    }
    ha_plan_setback_yield(view, limits, plan);
    finish(&builder, plan, node);
    return plan;
}

HaPlan *ha_plan_migrate(const HaView *view, const HaLimits *limits, const char *vm, const char *to, GHashTable *tried)
{
    Builder builder = {view, limits, tried, NULL, NULL, FALSE, HA_REASON_ADMIN, FALSE};
    HaWhere where = ha_view_where(view, vm);
    HaPlan *plan = ha_plan_new(NULL);
    g_ptr_array_add(plan->moves, new_move(&builder, vm, where.node ? where.node : ""));
    finish(&builder, plan, to);
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    plan->why = ha_promises_against(promises, vm, "will run on", ((HaPlanMove *)plan->moves->pdata[0])->to);
    return plan;
}
