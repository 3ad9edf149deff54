/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_move_kept.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_group_members.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_vm_name.h"

#define REFUSALS_UNEXPLAINED 5u /* 15 s: a cause that hactl does not know may pass before that */
#define RETRY_HOLD_BY "retry-hold"
#define RETRY_HOLD_GRACE_S 30 /* for a drain to become partial, and to begin a retry that is due */

typedef struct {
    char *name;
    guint refusals;    /* how often in a row the pin's removal would have moved the VM */
    gint64 next_ms;    /* the next simulation is not before this time */
    gboolean hindered; /* a constraint leads to a host that cannot take the VM */
} Hold;
static const HaRecallKind HOLDS = {HA_RECALL_VMS, sizeof(Hold), NULL};

gboolean ha_move_kept_is_retry_hold(const HaConfigVm *vm)
{
    return (vm->pin || vm->kept_on) && g_strcmp0(vm->pin_by, RETRY_HOLD_BY) == 0;
}

static gboolean has_to_leave(const HaView *view, const HaConfigVm *vm, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(view->config, name);

    return node && ha_node_wish(node)->kind == HA_WISH_DRAIN && ha_plan_leaves(view, vm, node);
}

/* A leader from before 1.1, which is also when --suspend-rules came, would report the pin as a migration. */
static gboolean all_know_retry_holds(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report && !report->knows_suspend)
            return FALSE;
    }
    return TRUE;
}

/* With an admin's colocation, the pin could draw the other resource to the host. */
HaChange *ha_move_kept_retry_hold(const HaCore *core, const HaConfigVm *vm, gboolean foreign)
{
    const HaView *view = core->view;
    HaWhere where = ha_view_where(view, vm->name);

    if (!where.report || g_strcmp0(where.node, ha_move_source(view, vm)) != 0 || !vm->managed || !vm->wanted_running ||
        vm->off.since_s || vm->coupled || vm->kept_on)
        return NULL;
    if (!has_to_leave(view, vm, where.node) || !ha_bar_is_open(view, vm, where.node) || !all_know_retry_holds(view))
        return NULL;
    if (!foreign && !ha_draw_from(view, vm, where.node).node)
        return NULL;
    return ha_pin_change(core, vm->name, where.node, HA_MOVE_LIVE, HA_REASON_ADMIN, RETRY_HOLD_BY);
}

/* If the drain does not use its turn, Pacemaker gets the next one. */
static HaKeptStep retry_hold_step(const HaCore *core, const HaConfigVm *vm, const char *at)
{
    const HaView *view = core->view;
    gboolean unused = view->now_ms >= ha_memory_due_ms(core->memory, vm->name) + RETRY_HOLD_GRACE_S * (gint64)1000 &&
                      ABS(view->now_s - vm->pin_since_s) >= RETRY_HOLD_GRACE_S;

    if (ha_stray_missing(view, vm)) /* the pin may have drawn it back, and be needed until migrate_from has run */
        return HA_KEPT_WAIT;
    return unused || !has_to_leave(view, vm, at) ? HA_KEPT_RELEASE : HA_KEPT_WAIT;
}

gboolean ha_move_kept_is_reported(const HaCore *core, const HaConfigVm *vm)
{
    const HaNote *end = ha_memory_ended(core->memory, vm->name);

    return vm->kept_on || ha_move_kept_is_retry_hold(vm) || (vm->pin && end && g_strcmp0(end->to, vm->pin) == 0);
}

static void swap_pin(HaConfigVm *vm)
{
    char *pin = vm->pin;
    HaMark mark = vm->mark;

    vm->pin = vm->kept_on;
    vm->mark = vm->kept_mark;
    vm->kept_on = pin;
    vm->kept_mark = mark;
}

/* While Pacemaker stops or starts the VM, the pin has its effect, and so the rules have to see it. A migration that
 * fails under a kept pin is a later one of Pacemaker's. A retry hold also lasts through the cleanup of the failure. */
static gboolean is_at_rest(const HaView *view, const HaConfigVm *vm)
{
    HaMoveState state = ha_move_state(view, vm);

    if (state == HA_MOVE_BLOCKED || (state == HA_MOVE_PINNED && ha_move_kept_is_retry_hold(vm)))
        return g_strcmp0(ha_view_where(view, vm->name).node, vm->pin) == 0;
    return state == HA_MOVE_LANDED;
}

void ha_move_kept_find(HaCore *core)
{
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (vm->kept_on)
            swap_pin(vm);
        if (vm->pin && ha_move_kept_is_reported(core, vm) && is_at_rest(core->view, vm))
            swap_pin(vm);
    }
}

char *ha_move_kept_obstacle(const HaView *view, const HaConfigVm *vm, const char *node)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autofree char *detail = NULL, *remedy = NULL;

    if (ha_node_wish(ha_config_find_node(view->config, node))->hardware)
        return g_strdup("the host's hardware is failing");
    ha_promises_obey(promises, view);
    HaBlock block = ha_plan_movable(view, vm->name, &detail);
    if (block == HA_BLOCK_NONE)
        block = ha_place_check(view, vm->name, node, promises, NULL, &detail);
    return block == HA_BLOCK_NONE ? NULL : ha_block_words(block, detail, vm->name, node, &remedy);
}

void ha_moves_hold(HaCore *core, const char *text)
{
    g_auto(GStrv) names = ha_vm_name_list_read(text);

    for (char **name = names; *name; name++) {
        Hold *hold = ha_recall_of(core->recall, &HOLDS, *name);
        gint64 pause_ms = HA_HELD_PAUSE_MS << MIN(hold->refusals, 8u);
        hold->refusals++;
        hold->next_ms = core->view->now_ms + MIN(pause_ms, HA_HELD_PAUSE_MAX_MS);
    }
}

void ha_move_kept_report(HaCore *core, HaNote *end, GPtrArray *effects)
{
    g_autoptr(GPtrArray) notes = g_ptr_array_new();

    g_ptr_array_add(notes, end);
    ha_move_interrupted_correct(core, notes);
    ha_speak(core, effects, end);
}

void ha_move_kept_moves_on(const HaView *view, const HaConfigVm *vm, HaNote *end)
{
    HaDraw draw = ha_draw_from(view, vm, end->to);

    if (!draw.node || !ha_place_in_service(view, ha_config_find_node(view->config, draw.node)))
        return;
    end->moves_on = TRUE;
    end->moves_on_to = g_strdup(draw.node);
    end->constraint = g_strdup(draw.cause->constraint);
}

void ha_move_kept_forget(HaCore *core, const HaConfigVm *vm)
{
    Hold *hold = ha_recall_of(core->recall, &HOLDS, vm->name);

    *hold = (Hold){.name = hold->name};
}

HaKeptStep ha_move_kept_step(HaCore *core, const HaConfigVm *vm)
{
    const HaView *view = core->view;
    Hold *hold = ha_recall_of(core->recall, &HOLDS, vm->name);
    const char *at = vm->kept_on ? vm->kept_on : vm->pin;

    if (ha_move_kept_is_retry_hold(vm))
        return retry_hold_step(core, vm, at);
    if (!hold->refusals)
        return HA_KEPT_CHECK;
    HaDraw draw = ha_draw_from(view, vm, at);
    g_autofree char *obstacle = draw.node ? ha_move_kept_obstacle(view, vm, draw.node) : NULL;
    if (hold->hindered && !obstacle)
        hold->next_ms = 0;
    hold->hindered = obstacle != NULL;
    if (!vm->kept_on && (obstacle || hold->refusals >= REFUSALS_UNEXPLAINED) && ha_write_ready(core))
        return HA_KEPT_REPORT;
    if (view->now_ms < hold->next_ms) {
        ha_wake_at(core, hold->next_ms);
        return HA_KEPT_WAIT;
    }
    /* Another VM of its group may have been recovered where it landed, or elsewhere than where they are to be together.
     */
    return !obstacle && (draw.node || ha_group_forbids(view, vm, at)) ? HA_KEPT_RELEASE : HA_KEPT_CHECK;
}
