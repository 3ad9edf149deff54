/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_drain_work.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/plan/ha_plan_override.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/rules/ha_drain_targets.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_repair.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/rules/ha_wave.h"
#include "agent/core/util/ha_sorted.h"

/* ---- what a VM's attempts say ---- */

#define PARTIAL_SHOWN_S 10 /* for commands that wait for the drain to see that it is partial */

typedef enum { TRY_NOW, TRY_LATER, TRY_SPENT } Try;

static Try may_try(const HaCore *core, const char *vm)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm);
    if (core->view->now_ms < ha_memory_paused_ms(core->memory, vm))
        return TRY_LATER;
    if (attempts && attempts->attempts >= core->settings.attempts)
        return TRY_SPENT;
    return core->view->now_ms >= ha_memory_due_ms(core->memory, vm) ? TRY_NOW : TRY_LATER;
}

/* Only once: each restart costs the VM a while off. */
static gboolean restart_is_next(const HaCore *core, const HaConfigNode *node, const char *vm)
{
    HaPermit permit = ha_wish_permit(ha_node_wish(node));
    return ha_view_is_on(core->view, ha_config_find_vm(core->view->config, vm), node->node) &&
           !ha_memory_attempts(core->memory, vm)->restarted && ha_plan_may_restart(core->view, vm, &permit);
}

gboolean ha_drain_work_retries_late(const HaCore *core, const HaConfigNode *node, const char *vm)
{
    const HaWish *asked = ha_node_wish(node);
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm);
    gboolean over = asked->deadline_s && core->view->now_s >= asked->deadline_s;
    if (!attempts || attempts->fatal || restart_is_next(core, node, vm))
        return FALSE;
    return !over && !asked->leaving && asked->kind != HA_WISH_RETURN &&
           ha_plan_movable_with(core->view, vm, asked->copies, NULL) == HA_BLOCK_NONE;
}

/* An admin's drain first ends as partial, or the retries of several VMs could keep it from ever doing so. */
static gboolean late_retry_is_due(const HaCore *core, const HaConfigNode *node, const HaPlanMove *move)
{
    if (move->mode != HA_MOVE_LIVE || core->view->now_ms < ha_memory_due_ms(core->memory, move->vm) ||
        !ha_drain_work_retries_late(core, node, move->vm))
        return FALSE;
    if (ha_node_wish(node)->hardware)
        return ha_evacuate_may_retry(core, node);
    const HaNote *last = ha_memory_last_of_node(core->memory, node->node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    return ha_node_wish(node)->resumes ||
           (last && last->kind == HA_NOTE_DRAIN_PARTIAL && ABS(core->view->now_s - last->time_s) >= PARTIAL_SHOWN_S);
}

/* ---- one wish ---- */

#define OVER "the deadline has passed"

void ha_drain_work_clear(HaDrainWork *wish)
{
    ha_plan_free(wish->plan);
    g_ptr_array_unref(wish->ready);
    g_ptr_array_unref(wish->due);
    g_string_free(wish->stays, TRUE);
    g_ptr_array_unref(wish->staying);
}

static void add_stay(HaDrainWork *wish, const char *vm, const char *why)
{
    g_string_append_printf(wish->stays, "%s" HA_WORDING_STAYS, wish->stays->len ? "; " : "", vm, why);
    g_ptr_array_add(wish->staying, g_strdup(vm));
}

/* The quick attempts are used up: a stop and start, where the admin permits it. Otherwise the VM stays until its next
 * retry is due. */
static gboolean last_resort(const HaCore *core, const HaConfigNode *node, HaDrainWork *wish, HaPlanMove *move)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, move->vm);
    if (move->mode == HA_MOVE_LIVE && move->reason == HA_REASON_DRAIN && restart_is_next(core, node, move->vm)) {
        move->mode = HA_MOVE_RESTART;
        return TRUE;
    }
    if (late_retry_is_due(core, node, move))
        return TRUE;
    g_autofree char *why = ha_attempts_text(attempts);
    add_stay(wish, move->vm, why);
    return FALSE;
}

/* The rest of the VM's group has arrived on a target that has refused the VM, and the rule allows the drain no other.
 * The repair (R42) takes the whole group to the host whose turn it is. */
static gboolean is_left_to_repair(const HaCore *core, const HaPlanMove *move)
{
    const HaConfig *config = core->view->config;
    HaPlacement rule;
    if (move->exempt || !ha_rules_binding(config, ha_config_find_vm(config, move->vm), &rule) ||
        move->reason != HA_REASON_DRAIN || move->mode != HA_MOVE_LIVE || !ha_memory_attempts(core->memory, move->vm) ||
        ha_override_of(core->view->config, move->from) != HA_OVERRIDE_NONE)
        return FALSE;
    g_autoptr(HaPlan) repair = ha_repair_plan(core, &rule);
    return repair && !g_str_equal(((const HaPlanMove *)repair->moves->pdata[0])->to, move->to);
}

/* Pacemaker repeats a migration of its own after each cleanup, which is put off for minutes. A return that waited for
 * this VM would never end, and so the others would get no late retry. */
static gboolean is_left_to_pacemaker(const HaCore *core, const HaConfigNode *node, const HaConfigVm *vm)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
    return ha_node_wish(node)->kind == HA_WISH_RETURN && attempts && attempts->reason == HA_REASON_ADMIN &&
           attempts->attempts >= core->settings.attempts && ha_move_state(core->view, vm) == HA_MOVE_REVOKED;
}

static gboolean is_ready(const HaCore *core, const HaConfigNode *node, HaDrainWork *wish, HaPlanMove *move)
{
    const HaConfigVm *vm = ha_config_find_vm(core->view->config, move->vm);
    if (vm && vm->off.since_s) { /* libvirt also runs VMs that are not the cluster's */
        wish->under_way = TRUE;  /* an admin stops it: soon it is no longer there */
        return FALSE;
    }
    if (move->block != HA_BLOCK_NONE) {
        add_stay(wish, move->vm, move->detail);
        return FALSE;
    }
    const HaConfigPlace *source = ha_sorted_find(vm->places, move->from);
    if (!vm->wanted_running || (source && source->pending == HA_OP_STOP)) {
        wish->under_way = TRUE; /* Pacemaker is stopping it */
        return FALSE;
    }
    if (is_left_to_pacemaker(core, node, vm)) {
        g_autofree char *why = ha_attempts_text(ha_memory_attempts(core->memory, vm->name));
        add_stay(wish, vm->name, why);
        return FALSE;
    }
    gboolean tool = g_strcmp0(core->tool_vm, move->vm) == 0;
    if (tool || ha_move_state(core->view, vm) != HA_MOVE_NONE || ha_stray_missing(core->view, vm)) {
        wish->under_way = TRUE; /* its history is being cleaned up, or has to be: a pin now would race with that */
        return FALSE;
    }
    switch (may_try(core, move->vm)) {
    case TRY_NOW:
        return TRUE;
    case TRY_LATER:
        wish->waiting = TRUE;
        return FALSE;
    case TRY_SPENT:
        return last_resort(core, node, wish, move);
    }
    g_assert_not_reached();
}

/* VMs whose pin belongs to this wish, or whose failed migration is being cleaned up where the wish looks for them. */
static gboolean belongs(const HaView *view, const HaConfigNode *node, const HaConfigVm *vm)
{
    if (ha_node_wish(node)->kind != HA_WISH_DRAIN)
        return vm->pin_reason == HA_REASON_RETURN && g_strcmp0(vm->pin, node->node) == 0;
    return g_strcmp0(ha_move_source(view, vm), node->node) == 0;
}

gboolean ha_drain_work_awaits(const HaView *view, const HaConfigNode *node, const HaConfigVm *vm)
{
    return ha_node_wish(node)->kind == HA_WISH_DRAIN && g_strcmp0(vm->pin, node->node) == 0 &&
           node->state == HA_NODE_ONLINE && ha_plan_leaves(view, vm, node);
}

gboolean ha_drain_work_under_way(const HaCore *core, const HaConfigNode *node)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        HaMoveState state = ha_move_state(core->view, vm);
        if (vm->off.to && g_strcmp0(vm->off.with, node->node) == 0)
            return TRUE;
        if (ha_node_wish(node)->kind == HA_WISH_RETURN && vm->pin && g_strcmp0(vm->home, node->node) == 0)
            return TRUE; /* the pin of the move away has not gone yet; then it comes home */
        if (ha_drain_work_awaits(core->view, node, vm))
            return TRUE;
        if (state != HA_MOVE_NONE && state != HA_MOVE_LANDED && belongs(core->view, node, vm))
            return TRUE;
    }
    return FALSE;
}

/* Is @move's group one that moves as one, and another of it not ready now? */
static gboolean lacks_companion(const HaCore *core, const HaDrainWork *wish, const HaPlanMove *move)
{
    const char *group = move->exempt ? NULL : ha_plan_bound(core->view, move->vm);
    for (guint i = 0; group && i < wish->plan->moves->len; i++) {
        const HaPlanMove *other = wish->plan->moves->pdata[i];
        if (ha_plan_bound(core->view, other->vm) == group && !g_ptr_array_find(wish->ready, other, NULL))
            return TRUE;
    }
    return FALSE;
}

/* Without the other Pacemaker would draw it back, or the other after it. */
static void keep_together(const HaCore *core, HaDrainWork *wish)
{
    g_autoptr(GPtrArray) parted = g_ptr_array_new();
    for (guint i = 0; i < wish->ready->len; i++)
        if (lacks_companion(core, wish, wish->ready->pdata[i]))
            g_ptr_array_add(parted, wish->ready->pdata[i]);
    for (guint i = 0; i < parted->len; i++) {
        HaPlanMove *move = parted->pdata[i];
        gboolean stuck = !wish->waiting && !wish->under_way;
        HaOverride override = ha_override_of(core->view->config, move->from);
        if (stuck && override != HA_OVERRIDE_NONE && move->reason == HA_REASON_DRAIN) {
            ha_plan_override_part(core->view, move, override);
            continue;
        }
        g_ptr_array_remove(wish->ready, move);
        if (stuck)
            add_stay(wish, move->vm, ha_block_text(HA_BLOCK_TOGETHER, NULL));
    }
}

/* A VM that anti-affinity puts in the way has to leave the target first, and may not be ready. */
static void keep_apart(const HaView *view, HaDrainWork *wish)
{
    const HaPlanMove *first = wish->plan->moves->len ? wish->plan->moves->pdata[0] : NULL;
    if (!first || first->reason != HA_REASON_BALANCE || !view->config->placements)
        return;
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    for (guint i = 0; i < wish->ready->len; i++)
        if (((const HaPlanMove *)wish->ready->pdata[i])->reason != HA_REASON_BALANCE)
            ha_promises_move(promises, ((const HaPlanMove *)wish->ready->pdata[i])->vm, NULL);
    for (guint i = wish->ready->len; i-- > 0;) {
        const HaPlanMove *move = wish->ready->pdata[i];
        g_autofree char *detail = NULL;
        if (move->exempt || ha_place_check(view, move->vm, move->to, promises, NULL, &detail) != HA_BLOCK_NODE_RULE)
            continue;
        if (wish->stays->len)
            add_stay(wish, move->vm, detail);
        g_ptr_array_remove_index(wish->ready, i);
    }
}

/* From the moment in which its guest is off, a VM waits for whatever Pacemaker has begun: so nothing else is under way
 * then. But the VMs of a hard together group leave in one wave, and failing hardware may not last that long. */
static void keep_restarts_last(const HaView *view, const HaConfigNode *node, HaDrainWork *wish)
{
    g_autoptr(GPtrArray) others = g_ptr_array_new();
    for (guint i = 0; i < wish->ready->len; i++) {
        HaPlanMove *move = wish->ready->pdata[i];
        if (!ha_wave_asks(view, move) || ha_plan_bound(view, move->vm) || ha_node_wish(node)->hardware)
            g_ptr_array_add(others, move);
    }
    if (!others->len && !wish->under_way && !wish->waiting)
        return;
    g_ptr_array_set_size(wish->ready, 0);
    g_ptr_array_extend(wish->ready, others, NULL, NULL);
}

/* The first one of those that are left; they lie in its order. */
static void keep_wave(HaDrainWork *wish)
{
    const HaPlanMove *first = wish->ready->len ? wish->ready->pdata[0] : NULL;
    guint n = 0;
    while (n < wish->ready->len && ((const HaPlanMove *)wish->ready->pdata[n])->wave == first->wave)
        n++;
    g_ptr_array_set_size(wish->ready, (gint)n);
}

static void read_stop(const HaCore *core, const HaConfigNode *node, const char *vm, gboolean over, HaDrainWork *wish)
{
    const HaConfigVm *known = ha_config_find_vm(core->view->config, vm);
    if (!ha_park_due(known, node->node) || known->off.since_s)
        wish->stopping = TRUE;
    else if (over && !ha_node_wish(node)->leaving)
        add_stay(wish, vm, OVER);
    else if (g_strcmp0(core->tool_vm, vm) == 0 || ha_move_state(core->view, known) != HA_MOVE_NONE)
        wish->under_way = TRUE;
    else
        g_ptr_array_add(wish->due, (char *)vm);
}

/* They would be off in vain: the host does not get empty. */
static void keep_running(HaDrainWork *wish)
{
    for (guint i = 0; wish->stays->len && i < wish->due->len; i++)
        add_stay(wish, wish->due->pdata[i], ha_block_text(HA_BLOCK_LAST, NULL));
    if (wish->stays->len)
        g_ptr_array_set_size(wish->due, 0);
}

/* A VM that fits nowhere may fit when the queue has moved others. The room that is being made for it must stay free. */
static void await_room(const HaCore *core, const HaConfigNode *node, HaDrainWork *wish)
{
    const HaView *view = core->view;
    gboolean lacks = ha_drain_targets_await_room(core, node, wish->plan);
    gboolean returns = ha_node_wish(node)->kind == HA_WISH_RETURN;
    for (guint i = 0; i < wish->plan->moves->len; i++) {
        const HaPlanMove *move = wish->plan->moves->pdata[i];
        lacks |= move->block == HA_BLOCK_NO_TARGET || move->reason == HA_REASON_BALANCE || (returns && !move->to);
    }
    for (guint i = 0; lacks && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        wish->under_way |= vm->mark.id != 0;
        if (vm->mark.id && vm->pin_reason == HA_REASON_BALANCE)
            g_ptr_array_set_size(wish->ready, 0);
    }
}

HaDrainWork ha_drain_work_read(const HaCore *core, const HaConfigNode *node)
{
    const HaWish *asked = ha_node_wish(node);
    HaPermit permit = ha_wish_permit(asked);
    gboolean draining = asked->kind == HA_WISH_DRAIN;
    gboolean over = asked->deadline_s && core->view->now_s >= asked->deadline_s;
    HaDrainWork wish = {
        .plan = draining ? ha_core_plan_drain(core, node->node, &permit) : ha_core_plan_return(core, node->node),
        .ready = g_ptr_array_new(),
        .due = g_ptr_array_new(),
        .stays = g_string_new(NULL),
        .staying = g_ptr_array_new_with_free_func(g_free),
        .under_way = ha_drain_work_under_way(core, node),
    };
    for (guint i = 0; i < wish.plan->moves->len; i++) {
        HaPlanMove *move = wish.plan->moves->pdata[i];
        if (over) {
            add_stay(&wish, move->vm, OVER);
            continue;
        }
        if (!is_ready(core, node, &wish, move))
            continue;
        if (is_left_to_repair(core, move))
            wish.waiting = TRUE;
        else
            g_ptr_array_add(wish.ready, move);
    }
    if (!over)
        await_room(core, node, &wish);
    keep_apart(core->view, &wish);
    keep_together(core, &wish);
    keep_restarts_last(core->view, node, &wish);
    keep_wave(&wish);
    for (guint i = 0; i < wish.plan->stops->len; i++)
        read_stop(core, node, wish.plan->stops->pdata[i], over, &wish);
    if (!asked->leaving) /* a shutdown cuts them off otherwise */
        keep_running(&wish);
    return wish;
}
