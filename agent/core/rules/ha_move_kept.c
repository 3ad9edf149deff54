/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_move_kept.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_group_members.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_vm_name.h"

#define REFUSALS_UNEXPLAINED 5u /* 15 s: a cause that hactl does not know may pass before that */

typedef struct {
    char *name;
    guint refusals;    /* how often in a row the pin's removal would have moved the VM */
    gint64 next_ms;    /* the next simulation is not before this time */
    gboolean hindered; /* a constraint leads to a host that cannot take the VM */
} Hold;
static const HaRecallKind HOLDS = {HA_RECALL_VMS, sizeof(Hold), NULL};

gboolean ha_move_kept_is_reported(const HaCore *core, const HaConfigVm *vm)
{
    const HaNote *end = ha_memory_ended(core->memory, vm->name);

    return vm->kept_on || (vm->pin && end && g_strcmp0(end->to, vm->pin) == 0);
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

/* While Pacemaker stops or starts the VM, the pin has its effect, and so the rules have to see it. */
void ha_move_kept_find(HaCore *core)
{
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (vm->kept_on)
            swap_pin(vm);
        if (vm->pin && ha_move_kept_is_reported(core, vm) && ha_move_state(core->view, vm) == HA_MOVE_LANDED)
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
