/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The events of moves whose beginning or end no leader has reported. */
#include "agent/core/ha_core_private.h"

#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/rules/ha_move_kept.h"

/* How a move without a pin ended whose end nobody said. */
static HaNoteKind unsaid_end(const HaCore *core, const HaConfigVm *vm, const HaNote *begun)
{
    const char *error = ha_move_error(core->view, vm), *node = ha_view_where(core->view, vm->name).node;
    if (error && g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX))
        return HA_NOTE_MOVE_CANCELLED;
    if (g_strcmp0(node, begun->to) == 0)
        return HA_NOTE_MOVE_LANDED;
    if (ha_park_off_requested(vm)) /* its mark has replaced that of a restart on another host */
        return HA_NOTE_MOVE_CANCELLED;
    return node ? HA_NOTE_MOVE_FAILED : HA_NOTE_MOVE_LOST;
}

/* A leader that died, or a write whose answer was lost, left a move without its note: every move has a beginning and
 * one end. */
static void say_what_was_not_said(HaCore *core, const HaConfigVm *vm, GPtrArray *effects)
{
    const HaNote *begun = ha_memory_begun(core->memory, vm->name);
    if ((vm->pin || vm->off.to) == (begun != NULL) || (vm->pin && ha_move_kept_is_reported(core, vm)))
        return;
    if (vm->pin || vm->off.to) {
        HaNote *found =
            vm->pin ? ha_move_note(core, HA_NOTE_MOVE_BEGUN, vm, "already in progress when the leader noticed it")
                    : ha_guest_off_note(
                          vm, HA_NOTE_MOVE_BEGUN, vm->off.to, "already in progress when the leader noticed it");
        if (g_strcmp0(found->from, found->to) == 0)
            g_clear_pointer(&found->from, g_free); /* it is there already: nobody knows where it came from */
        ha_speak(core, effects, found);
        return;
    }
    if (ha_move_goes_on(core->view, vm, begun))
        return; /* an admin has deleted the pin */
    HaNoteKind kind = unsaid_end(core, vm, begun);
    const char *error = ha_move_error(core->view, vm);
    g_autofree char *unseen =
        g_strdup_printf("the leader did not see how the %s ended", ha_note_move_noun(begun->mode));
    HaNote *end = ha_move_note(core, kind, vm,
        error                            ? error
        : kind == HA_NOTE_MOVE_CANCELLED ? HA_GUEST_OFF_REQUESTED
                                         : unseen);
    g_free(end->from);
    end->from = g_strdup(begun->from);
    end->to = g_strdup(begun->to);
    end->reason = begun->reason;
    end->failback = begun->failback;
    g_free(end->alert);
    end->alert = g_strdup(begun->alert);
    end->mode = begun->mode;
    end->value = end->kind == HA_NOTE_MOVE_LANDED ? ha_move_ms(core, vm) : 0;
    ha_move_measure(core, end);
    if (kind == HA_NOTE_MOVE_LANDED && end->to)
        ha_move_kept_moves_on(core->view, vm, end);
    ha_move_interrupted_correct_late(core->view, end);
    ha_speak(core, effects, end);
}

void ha_say_unsaid(HaCore *core, GPtrArray *effects)
{
    for (guint i = 0; !core->write_id && i < core->view->config->vms->len; i++)
        say_what_was_not_said(core, core->view->config->vms->pdata[i], effects);
}
