/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_restart.h"

#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/plan/ha_startable.h"

gboolean ha_restart_is_off(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->active || (place->pending != HA_OP_NONE && place->pending != HA_OP_MONITOR))
            return FALSE;
    }
    return ha_view_where(view, vm->name).state == HA_VM_ABSENT;
}

/* Somebody has it stopped, or is about to. Returns: (transfer full) nullable. */
static char *stops_refusal(const HaConfigVm *vm, const char *typed)
{
    const char *with = vm->parked ? vm->parked : vm->off.with;
    if (with)
        return g_strdup_printf(
            "%s is shut down for the drain of %s; run 'hactl undrain %s' to start it again", vm->name, with, with);
    if (vm->off.since_s)
        return g_strdup_printf(
            "%s is being stopped; run 'hactl vm start %s' to cancel the stop, or to start the VM once it is off",
            vm->name, typed);
    return vm->wanted_running
               ? NULL
               : g_strdup_printf("%s is stopped, so there is nothing to restart; run 'hactl vm start %s' to start it",
                     vm->name, typed);
}

/* It would go off, and stay so. Returns: (transfer full) nullable. */
static char *start_refusal(const HaView *view, const HaConfigVm *vm, const char *typed)
{
    if (ha_ground_stale_fact(view, vm->name))
        return g_strdup_printf(
            "%s would start from outdated disk images, because its definition was not updated after a snapshot or "
            "block job; run 'hactl status' to see why, and 'hactl vm edit %s' to correct the definition",
            vm->name, typed);
    g_auto(HaUnmet) halted = ha_unmet_halted(view, vm);
    if (halted.why)
        return g_strdup_printf("%s would not start again: %s; %s", vm->name, halted.why, halted.remedy);
    g_autofree char *nowhere = ha_startable_nowhere(view, vm->name);
    return nowhere ? g_strdup_printf(
                         "%s would not start again, because no host could run it: %s; run 'hactl vm diff %s' to see "
                         "what changes at its next start, and 'hactl vm edit %s' to correct the definition",
                         vm->name, nowhere, typed, typed)
                   : NULL;
}

/* Returns: (transfer full) nullable. */
static char *guest_refusal(const HaView *view, const HaConfigVm *vm, gboolean force, const char *typed)
{
    HaMoveState move = ha_move_state(view, vm);
    HaWhere where = ha_view_where(view, vm->name);
    if (move != HA_MOVE_NONE && !(move == HA_MOVE_PINNED && ha_move_is_marked(vm))) /* that one is canceled */
        return g_strdup_printf("%s is being migrated (%s); wait until 'hactl vm show %s' shows no migration", vm->name,
            ha_move_state_text(move), typed);
    if (!where.node)
        return g_strdup_printf("%s is not running; run 'hactl explain %s' to see why", vm->name, typed);
    if (force)
        return ha_guest_off_force_refusal(view, vm, "restart");
    if (ha_guest_off_possible(view, vm))
        return NULL;
    return g_strdup_printf("%s cannot be shut down gracefully now (%s on %s); run 'hactl vm restart %s --force' to "
                           "power it off and start it again",
        vm->name, ha_vm_state_word(where.state), where.node, typed);
}

char *ha_restart_refusal(const HaView *view, const HaConfigVm *vm, gboolean force)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    char *refusal = ha_park_restarts(vm) ? NULL : stops_refusal(vm, typed);
    if (!refusal)
        refusal = start_refusal(view, vm, typed);
    return refusal ? refusal : guest_refusal(view, vm, force, typed);
}

void ha_restart_write(HaCore *core, const HaConfigVm *vm, const char *by, gboolean force, const char *why,
    GPtrArray *changes, guint64 request_id, GPtrArray *effects)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(vm->name);
    note->text = g_strdup_printf(HA_WORDING_RESTART " requested by %s%s%s", by, why ? ": " : "", why ? why : "");
    note->stop_requested = TRUE;
    g_ptr_array_add(notes, note);
    if (force) {
        ha_guest_off_tell(core, effects, vm, 0);
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PARK, vm->name, HA_PARK_RESTART, NULL));
    } else {
        g_ptr_array_add(changes, ha_guest_off_change(core->view, vm->name, by, HA_PARK_RESTART, NULL));
    }
    ha_write(core, effects, changes, FALSE, notes, request_id,
        force ? g_strdup_printf("%s is being powered off and will be started again", vm->name)
              : g_strdup_printf("%s was asked to shut down, and will be powered off if it is still running after %u s; "
                                "it will then be started again",
                    vm->name, ha_guest_off_guest_s(core->view, vm)));
}

void ha_restart_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    if (ha_park_restarts(vm) && !(request->force && vm->wanted_running)) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s is already being restarted", vm->name);
        return;
    }
    g_autofree char *refusal = ha_restart_refusal(core->view, vm, request->force);
    if (refusal)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", refusal);
    else
        ha_restart_write(core, vm, request->by ? request->by : "admin", request->force, NULL, ha_change_list_new(),
            request->id, effects);
}
