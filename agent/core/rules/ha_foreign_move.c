/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_foreign_move.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_group_members.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/rules/ha_rule.h"

#define BY "pacemaker"

gboolean ha_foreign_move_is(const HaConfigVm *vm)
{
    return vm->pin_reason == HA_REASON_ADMIN && g_strcmp0(vm->pin_by, BY) == 0;
}

/* It moves by no pin, or away from where its pin held it: that node was put in standby, say. */
static gboolean moves_by_itself(const HaView *view, const HaConfigVm *vm)
{
    HaMoveState state = ha_move_state(view, vm);
    return vm->pin ? state == HA_MOVE_LANDING && g_strcmp0(ha_move_source(view, vm), vm->pin) == 0
                   : state == HA_MOVE_MOVING;
}

/* migrate_to has succeeded, and migrate_from has not begun. */
static gboolean is_half_way(const HaConfigVm *vm)
{
    gboolean left = FALSE, active = FALSE;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        left |= place->left_for && place->pending == HA_OP_STOP;
        active |= place->active;
    }
    return left && !active;
}

const HaConfigVm *ha_foreign_move_unpinned(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaConfigPlace *pinned = vm->pin ? ha_sorted_find(vm->places, vm->pin) : NULL;
        gboolean moves = vm->pin ? pinned && pinned->pending == HA_OP_MIGRATE_TO
                                 : ha_move_state(view, vm) == HA_MOVE_MOVING || is_half_way(vm);
        if (moves && vm->managed && vm->wanted_running)
            return vm;
    }
    return NULL;
}

gboolean ha_foreign_move_is_due(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!vm->managed || !vm->wanted_running || ha_move_state(view, vm) != HA_MOVE_NONE)
            continue;
        for (guint j = 0; j < vm->places->len; j++) {
            const HaConfigPlace *place = vm->places->pdata[j];
            const HaConfigNode *node = place->active ? ha_config_find_node(view->config, place->node) : NULL;
            if (node && node->standby && node->state == HA_NODE_ONLINE)
                return TRUE;
        }
    }
    return FALSE;
}

/* Returns: where it is on its way to; NULL: it is not, or a pin would not hold it there. */
static const char *aim(const HaView *view, const HaConfigVm *vm)
{
    if (!vm->managed || !vm->wanted_running || !moves_by_itself(view, vm))
        return NULL;
    const char *to = ha_move_target(view, vm);
    if (g_strcmp0(to, vm->pin) == 0)
        return NULL;
    const HaConfigNode *node = to ? ha_config_find_node(view->config, to) : NULL;
    gboolean takes_it = node && node->state == HA_NODE_ONLINE && !node->standby && !node->maintenance;
    return takes_it && !ha_group_forbids(view, vm, to) ? to : NULL;
}

static HaNote *found_note(const HaView *view, const HaConfigVm *vm, const char *to)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_BEGUN);
    note->vm = g_strdup(vm->name);
    note->from = g_strdup(ha_move_source(view, vm));
    note->to = g_strdup(to);
    note->reason = HA_REASON_ADMIN;
    HaDraw draw = note->from ? ha_draw_from(view, vm, note->from) : (HaDraw){0};
    note->text = g_strdup_printf("started by Pacemaker because of %s",
        draw.node ? ha_bar_name(draw.cause) : "a rule, a constraint or a host's state");
    return note;
}

/* The move that had brought it to its pin has its end. */
static void add_landed(HaCore *core, const HaConfigVm *vm, GPtrArray *notes)
{
    if (!vm->pin || !ha_memory_begun(core->memory, vm->name))
        return;
    HaNote *note = ha_move_note(core, HA_NOTE_MOVE_LANDED, vm, NULL);
    g_autoptr(GPtrArray) ends = g_ptr_array_new();
    note->value = ha_move_ms(core, vm);
    ha_move_kept_moves_on(core->view, vm, note);
    g_ptr_array_add(ends, note);
    ha_move_interrupted_correct(core, ends);
    g_ptr_array_add(notes, note);
}

/* It was to be stopped and started elsewhere, and moves live before its guest is off. */
static void spare_guest(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, GPtrArray *changes, GPtrArray *notes)
{
    if (!vm->off.to)
        return;
    ha_guest_off_tell(core, effects, vm, -1);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_OFF_CLEAR, vm->name, NULL, NULL));
    if (ha_memory_begun(core->memory, vm->name))
        g_ptr_array_add(notes,
            ha_guest_off_note(vm, HA_NOTE_MOVE_CANCELLED, vm->off.to, "Pacemaker is migrating the VM live instead"));
}

static gboolean sends_to(const GPtrArray *changes, const char *node)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_PIN_SET && strcmp(change->node, node) == 0)
            return TRUE;
    }
    return FALSE;
}

/* A migration whose source was cut off may be half-way, and Pacemaker's history empty: the hosts know better. */
static gboolean has_not_begun(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    return ha_move_state(view, vm) == HA_MOVE_PINNED && !where.incoming && g_strcmp0(where.node, vm->pin) != 0;
}

/* hactl chose that node for them in the moment in which Pacemaker did for another. Where there is not room for all,
 * Pacemaker would stop one that runs. Nothing of them has begun: their moves are planned anew, with the other there. */
static void take_others_back(HaCore *core, GPtrArray *effects, GPtrArray *changes, GPtrArray *notes)
{
    const GPtrArray *vms = core->view->config->vms;
    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        if (!vm->pin || vm->pin_mode != HA_MOVE_LIVE || ha_foreign_move_is(vm) || !sends_to(changes, vm->pin) ||
            !has_not_begun(core->view, vm))
            continue;
        const char *source = ha_move_source(core->view, vm);
        const HaConfigNode *from = source ? ha_config_find_node(core->view->config, source) : NULL;
        if (from && from->standby)
            continue; /* Pacemaker migrates it in any case, and may have begun before the CIB shows that */
        if (source)
            ha_uncancel(core, effects, vm->name, source);
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, vm->name, NULL, NULL));
        g_ptr_array_add(notes, ha_move_note(core, HA_NOTE_MOVE_CANCELLED, vm,
                                   "Pacemaker chose the same target host for another VM at the same time"));
    }
}

/* Pin what moves without a pin, or away from it, to where it moves. */
static void ha_foreign_move_reconcile(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *to = aim(view, vm);
        if (!to || (!vm->pin && ha_recovery_first_writes(core))) /* an old pin would draw it back, by a restart */
            continue;
        g_ptr_array_add(changes, ha_pin_change(core, vm->name, to, HA_MOVE_LIVE, HA_REASON_ADMIN, BY));
        add_landed(core, vm, notes);
        spare_guest(core, effects, vm, changes, notes);
        if (vm->pin || !ha_move_goes_on(view, vm, ha_memory_begun(core->memory, vm->name)))
            g_ptr_array_add(notes, found_note(view, vm, to));
    }
    take_others_back(core, effects, changes, notes);
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, g_steal_pointer(&notes), 0, NULL);
}

const HaRule ha_rule_foreign_move = {.act = ha_foreign_move_reconcile};
