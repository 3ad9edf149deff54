/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_hold_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"

/* Returns: (transfer full), nullable. */
static char *refusal(const HaCore *core, const HaRequest *request, const HaConfigVm *vm)
{
    const HaView *view = core->view;
    const HaReport *report = ha_view_report(view, request->node);
    HaMoveState move = ha_move_state(view, vm);
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    if (!report || !ha_facts_find(report->facts, HA_VM_HOLD_FACT, vm->name))
        return g_strdup_printf("hactld on %s has not reported that %s is being changed; check that host with "
                               "'hactl status', then run the command again",
            request->node, vm->name);
    /* If nothing but this hold keeps the move in the queue, its source may have begun it before hearing of the hold. */
    HaMoveWait wait = ha_queue_wait(core, vm);
    if (move != HA_MOVE_NONE && (wait == HA_WAIT_NONE || (wait == HA_WAIT_COMMAND && !request->force)))
        return g_strdup_printf("%s is being migrated (%s); wait until 'hactl vm show %s' shows no migration", vm->name,
            ha_move_state_text(move), typed);
    if (ha_vm_hold_unsettled(vm))
        return g_strdup_printf(
            "%s is being started, stopped or migrated; try again when 'hactl vm show %s' shows that this has finished",
            vm->name, typed);
    return request->force ? NULL : ha_vm_hold_refusal(view, vm->name, request->node);
}

void ha_hold_request_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    g_autofree char *why = request->stop ? NULL : refusal(core, request, vm);
    if (why)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
    else
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s", request->stop ? "released" : "held");
}

void ha_hold_request_record(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_CHANGED);
    note->vm = g_strdup(vm->name);
    note->text = g_strdup_printf("%s; requested by %s", request->why, request->by ? request->by : "admin");
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}
