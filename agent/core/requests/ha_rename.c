/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_rename.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/requests/ha_define.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"

/* Returns: (transfer full), nullable. */
static char *refusal(const HaView *view, const HaRequest *request, const HaConfigVm *vm)
{
    const HaNeeds *needs = request->needs, *old = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    if (g_strcmp0(request->expected, vm->definition) != 0 || !old || g_strcmp0(old->uuid, needs->uuid) != 0)
        return g_strdup_printf("the definition of %s has changed in the meantime; run the command again", vm->name);
    if (vm->wanted_running || ha_view_where(view, vm->name).state != HA_VM_ABSENT || ha_config_vm_acts(vm) ||
        ha_move_state(view, vm) != HA_MOVE_NONE)
        return g_strdup_printf("%s is not stopped; stop it first with 'hactl vm stop %s'", vm->name, typed);
    if (ha_config_find_vm(view->config, needs->name))
        return g_strdup_printf("VM %s already exists; choose another name", needs->name);
    g_autofree char *unfit = ha_define_name_refusal(view, needs);
    if (unfit)
        return g_strdup_printf("%s %s", needs->name, unfit);
    return ha_vm_hold_refusal(view, vm->name, request->node);
}

/* @text: (transfer full). */
static HaNote *renamed_note(const char *vm, char *text, const HaRequest *request)
{
    g_autofree char *subject = g_strconcat("vms.", vm, NULL);
    HaNote *note = ha_note_new(HA_NOTE_VM_CHANGED);
    note->vm = g_strdup(vm);
    note->text = g_strdup_printf("%s; requested by %s", text, request->by ? request->by : "admin");
    ha_note_changed(note, subject, text);
    return note;
}

void ha_rename_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    const char *name = request->needs->name;
    g_autofree char *why = refusal(core->view, request, vm);
    if (why) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
        return;
    }
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaChange *change = ha_change_new(HA_CHANGE_VM_RENAME, vm->name, NULL, request->needs->hash);
    change->new_name = g_strdup(name);
    g_ptr_array_add(changes, change);
    /* Events keep the name that the VM had at the time, so each of the two histories points to the other. */
    g_ptr_array_add(notes, renamed_note(vm->name, g_strdup_printf("renamed to %s", name), request));
    g_ptr_array_add(notes, renamed_note(name, g_strdup_printf("renamed from %s", vm->name), request));
    ha_write(
        core, effects, changes, FALSE, notes, request->id, g_strdup_printf("%s was renamed to %s", vm->name, name));
}
