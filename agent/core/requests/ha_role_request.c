/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_role_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ground/ha_ground_disk_used.h"
#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/requests/ha_spare_check.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_start_again.h"

#define LATER "will be asked to shut down when its migration has been canceled or has finished"

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

static HaNote *role_note(const HaRequest *request, const char *what)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(request->vm);
    g_autofree char *subject = g_strconcat("vms.", request->vm, NULL);
    note->text = g_strdup_printf("%s requested by %s", what, by_of(request));
    ha_note_changed(note, subject, g_strdup(what));
    return note;
}

static GPtrArray *role_notes(const HaRequest *request, gboolean running)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = role_note(request, running ? "start" : HA_WORDING_STOP);
    note->stop_requested = !running;
    g_ptr_array_add(notes, note);
    return notes;
}

/* The guest first; Pacemaker is told when it is off (ha_guest_off.h). */
static void ask_guest(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    gboolean later = ha_guest_off_awaits_move(core->view, vm);
    if (ha_park_stop_requested(vm)) {
        g_autofree char *typed = ha_vm_name_typed(vm->name);
        g_autofree char *risky = ha_guest_off_force_refusal(core->view, vm, "stop");
        g_autofree char *more =
            risky ? g_strdup("it is not powered off while its storage is saturated")
                  : g_strdup_printf("run 'hactl vm stop %s --force' to power it off immediately", typed);
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s %s; %s", vm->name,
            later ? LATER : "has already been asked to shut down", more);
        return;
    }
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_guest_off_change(core->view, vm->name, by_of(request), NULL, NULL));
    ha_write(core, effects, changes, FALSE, role_notes(request, FALSE), request->id,
        g_strdup_printf("%s %s, and will be powered off if it is still running after %u s", vm->name,
            later ? LATER : "was asked to shut down", ha_guest_off_guest_s(core->view, vm)));
}

/* A guest that was asked may go off all the same. */
static void keep_on(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    if (vm->off.with && !ha_park_restarts(vm)) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s is being shut down for the drain of %s; wait until it is off, then start it again to run it on another "
            "host",
            vm->name, vm->off.with);
        return;
    }
    GPtrArray *changes = ha_change_list_new();
    ha_guest_off_tell(core, effects, vm, -1);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_OFF_CLEAR, vm->name, NULL, NULL));
    ha_write(core, effects, changes, FALSE, role_notes(request, TRUE), request->id,
        g_strdup_printf(
            "the stop of %s was canceled; if the guest shuts down anyway, Pacemaker will start it again", vm->name));
}

static void refuse_stale(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
        "the next start of %s would use outdated disk images, because its definition was not updated after a snapshot "
        "or block job; correct it first with 'hactl vm edit %s', or add --force to power off the VM anyway",
        vm->name, typed);
}

void ha_role_request_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    gboolean running = request->kind == HA_REQUEST_VM_START, force = !running && request->force;
    if (!running && !force && vm->wanted_running && ha_ground_stale_fact(core->view, vm->name)) {
        refuse_stale(core, request, vm, effects);
        return;
    }
    g_autofree char *unfit =
        running && vm->definition ? ha_needs_start_refusal(ha_view_needs(core->view, vm->definition)) : NULL;
    if (unfit) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s cannot start: %s", vm->name, unfit);
        return;
    }
    g_autofree char *risky = force ? ha_guest_off_force_refusal(core->view, vm, "stop") : NULL;
    if (risky) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", risky);
        return;
    }
    if (force)
        ha_guest_off_tell(core, effects, vm, 0); /* also in a stop that is under way */
    if (running && !vm->wanted_running)
        ha_guest_off_tell(core, effects, vm, -1); /* Pacemaker may not have begun to stop it */
    if (running && vm->off.since_s && vm->wanted_running) {
        keep_on(core, request, vm, effects);
        return;
    }
    if (!running && !force && vm->wanted_running && (vm->off.since_s || ha_guest_off_possible(core->view, vm))) {
        ask_guest(core, request, vm, effects);
        return;
    }
    gboolean barred = running && ha_start_again_helps(core->view, vm);
    if (running && vm->wanted_running)
        ha_start_again_afterwards(core, vm);
    if (barred && vm->wanted_running && !vm->parked) {
        ha_start_again_ask(core, vm, effects);
        ha_speak(core, effects, role_note(request, "start retry"));
        ha_answer(core, effects, request->id, HA_ANSWER_OK,
            "the start of %s is being retried on the hosts where it failed", vm->name);
        return;
    }
    if (vm->wanted_running == running && !vm->parked) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s is already configured to be %s", vm->name,
            running ? "running" : "stopped");
        return;
    }
    g_autofree char *copied = running ? ha_ground_busy_off(core->view, vm->name) : NULL;
    if (copied) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", copied);
        return;
    }
    g_autofree char *used = running ? ha_ground_used(core->view, vm->name) : NULL;
    if (used) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "disk in use: %s", used);
        return;
    }
    if (running && !ha_spare_check_start(core, request, vm->name, NULL, effects))
        return;
    if (barred)
        ha_start_again_ask(core, vm, effects);
    GPtrArray *changes = ha_change_list_new();
    HaChange *change = ha_change_new(HA_CHANGE_ROLE_SET, vm->name, NULL, NULL);
    change->running = running;
    g_ptr_array_add(changes, change);
    ha_write(core, effects, changes, FALSE, role_notes(request, running), request->id,
        g_strdup_printf("%s %s", vm->name,
            running ? "is starting"
            : force ? "is being powered off"
                    : "is stopping"));
}
