/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An admin's wishes: each is checked against the view, written to the CIB, and answered when the write is in. */
#include "agent/core/requests/ha_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ground/ha_ground_nvram.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_size.h"
#include "agent/core/requests/ha_placement_request.h"
#include "agent/core/util/ha_vm_name.h"

#include "agent/core/rules/ha_shutdown_run.h"
#include "agent/core/rules/ha_start_again.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/requests/ha_apply_pass.h"
#include "agent/core/requests/ha_apply_step.h"
#include "agent/core/requests/ha_cancel.h"
#include "agent/core/requests/ha_define.h"
#include "agent/core/requests/ha_disarm_request.h"
#include "agent/core/requests/ha_drain_request.h"
#include "agent/core/requests/ha_hold_request.h"
#include "agent/core/requests/ha_job_request.h"
#include "agent/core/requests/ha_rename.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_restart.h"
#include "agent/core/requests/ha_pool_request.h"
#include "agent/core/requests/ha_resume.h"
#include "agent/core/requests/ha_role_request.h"
#include "agent/core/requests/ha_setting_request.h"
#include "agent/core/requests/ha_undrain_request.h"
#include "agent/core/requests/ha_update_request.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/model/ha_mac.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/requests/ha_spare_check.h"
#include "agent/core/rules/ha_alerts_kept.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/requests/ha_shutdown_request.h"
#include "agent/core/requests/ha_snapshots.h"

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

static GPtrArray *note_list(HaNote *note)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_ptr_array_add(notes, note);
    return notes;
}

static HaNote *vm_note(HaNoteKind kind, const char *vm)
{
    HaNote *note = ha_note_new(kind);
    note->vm = g_strdup(vm);
    return note;
}

static HaNote *vm_changed(HaNoteKind kind, const char *vm, const char *what)
{
    g_autofree char *subject = g_strconcat("vms.", vm, NULL);
    HaNote *note = vm_note(kind, vm);
    ha_note_changed(note, subject, g_strdup(what));
    return note;
}

/* ---- one VM ---- */

/* It goes with the pin: the agent reads it there, whoever leads by then, and it ends with the move. */
static HaChange *admin_pin(HaCore *core, const HaRequest *request, const HaPlanMove *move, const char *instead)
{
    HaChange *pin = ha_pin_change(core, move->vm, move->to, HA_MOVE_LIVE, HA_REASON_ADMIN, by_of(request));
    if (move->copies)
        ha_pin_carry(pin);
    g_autofree char *text = pin->value;
    pin->value = *instead ? g_strconcat(text, " ", instead, NULL) : g_steal_pointer(&text);
    return pin;
}

char *ha_request_migrate_later(const HaCore *core, const HaConfigVm *vm)
{
    const char *at = ha_stray_missing(core->view, vm);
    if (at)
        return g_strdup_printf(
            "Pacemaker does not know yet that %s is running on %s; try again in 30 seconds", vm->name, at);
    const char *lost = ha_recovery_first_of(core, NULL);
    if (lost)
        return g_strdup_printf("the VMs of %s are being recovered, and this migration would delay their recovery; try "
                               "again when 'hactl failover list' shows that the failover is done",
            lost);
    return NULL;
}

static void do_migrate(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaMoveState state = ha_move_state(core->view, vm);
    if (state != HA_MOVE_NONE) {
        g_autofree char *typed = ha_vm_name_typed(vm->name);
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s is already being migrated (%s); wait until 'hactl vm show %s' shows no migration", vm->name,
            ha_move_state_text(state), typed);
        return;
    }
    g_autofree char *later = ha_request_migrate_later(core, vm);
    if (later) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", later);
        return;
    }
    g_autofree char *why = NULL;
    g_autofree char *instead = ha_policy_override(core->view->config, request->policy, request->transport, &why);
    if (!instead) {
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN, "%s", why);
        return;
    }
    ha_memory_forget(core->memory, vm->name);
    g_autoptr(HaPlan) plan = ha_core_plan_migrate(core, vm->name, request->node, request->copies, instead);
    const HaPlanMove *move = plan->moves->pdata[0];
    if (move->block != HA_BLOCK_NONE) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s cannot be migrated%s%s: %s%s%s", vm->name,
            request->node ? " to " : "", request->node ? request->node : "", move->detail, move->remedy ? "; " : "",
            move->remedy ? move->remedy : "");
        return;
    }
    GPtrArray *changes = ha_change_list_new();
    if (vm->home)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_CLEAR, vm->name, NULL, NULL));
    g_ptr_array_add(changes, admin_pin(core, request, move, instead));
    ha_failback_place(core->view->config, vm, move->from, move->to, changes);
    ha_uncancel(core, effects, vm->name, move->from);
    ha_write_warn(core, g_strdup(plan->why));
    ha_write(core, effects, changes, FALSE, note_list(ha_begun_note(move)), request->id,
        g_strdup_printf("%s is migrating from %s to %s", vm->name, move->from, move->to));
}

static const HaConfigVm *find_uuid(const HaView *view, const char *uuid)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (needs && g_strcmp0(needs->uuid, uuid) == 0)
            return vm;
    }
    return NULL;
}

static void do_add(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaNeeds *needs = request->needs;
    const HaConfigVm *twin = find_uuid(core->view, needs->uuid);
    const char *group = request->group_name ? request->group_name : HA_GROUP_DEFAULT;
    g_autofree char *disk_refusal = ha_disk_refusal(core->view, needs->name, needs, NULL);
    g_autofree char *name_refusal = ha_define_name_refusal(core->view, needs);
    g_autofree char *size_refusal = request->force ? NULL : ha_size_refusal_of_vm(core->view, needs);
    if (ha_config_find_vm(core->view->config, needs->name)) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "VM %s already exists; change it with 'hactl vm edit' or 'hactl apply', or give the new VM a different name",
            needs->name);
    } else if (twin) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "VM %s already has UUID %s; give the new VM a unique UUID", twin->name, needs->uuid);
    } else if (needs->local_disk && !request->allow_local) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s has a disk that only one host can access: %s; " HA_GROUND_LOCAL_REMEDY, needs->name, needs->local_disk);
    } else if (disk_refusal) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", disk_refusal);
    } else if (name_refusal) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s %s", needs->name, name_refusal);
    } else if (size_refusal) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", size_refusal);
    } else if (((!request->group_name && !core->view->config->placements) ||
                   ha_group_admits(core, request, needs->name, group, effects)) &&
               (!request->running || ha_spare_check_start(core, request, needs->name, group, effects))) {
        GPtrArray *changes = ha_change_list_new();
        HaChange *change = ha_change_new(HA_CHANGE_VM_ADD, needs->name, NULL, needs->hash);
        change->mem_mib = needs->mem_mib;
        change->vcpus = needs->vcpus;
        change->group = g_strdup(group);
        change->running = request->running;
        g_ptr_array_add(changes, change);
        if (request->disk_host)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_DISK_HOST_SET, needs->name, NULL, request->disk_host));
        ha_write_warn(core, ha_mac_warning(core->view, needs, NULL));
        ha_write_warn(core, ha_ground_nvram_warning(core->view, needs));
        ha_write(core, effects, changes, FALSE, note_list(vm_changed(HA_NOTE_VM_ADDED, needs->name, "added")),
            request->id, g_strdup_printf("VM %s added to group %s", needs->name, group));
    }
}

static void do_remove(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    if (where.state != HA_VM_ABSENT || vm->wanted_running) {
        g_autofree char *typed = ha_vm_name_typed(vm->name);
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s is %s%s%s; stop it first with 'hactl vm stop %s'",
            vm->name, where.state == HA_VM_ABSENT ? "configured to run" : ha_vm_state_word(where.state),
            where.node ? " on " : "", where.node ? where.node : "", typed);
        return;
    }
    g_autofree char *held = ha_vm_hold_refusal(core->view, vm->name, request->node);
    if (held) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", held);
        return;
    }
    g_autofree char *snapshots = ha_snapshots_remove_refusal(core->view, vm);
    if (snapshots) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s %s", vm->name, snapshots);
        return;
    }
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_VM_REMOVE, vm->name, NULL, NULL));
    HaNote *note = vm_changed(HA_NOTE_VM_REMOVED, vm->name, "removed");
    note->text = g_strdup(request->why);
    ha_write(core, effects, changes, FALSE, note_list(note), request->id, g_strdup_printf("VM %s removed", vm->name));
}

static void do_autostart(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaNote *note = vm_note(HA_NOTE_VM_STATE, vm->name);
    note->node = g_strdup(request->node);
    note->text = g_strdup("libvirt autostart was disabled, because it would start a second copy of the VM when the host boots");
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}

/* With a node it is something that this host has found out about the VM's disks, and that nobody asked for. */
static void do_disk_moved(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaNote *note = vm_note(request->node ? HA_NOTE_VM_STATE : HA_NOTE_VM_DEFINED, vm->name);
    note->node = g_strdup(request->node);
    note->text = request->node && request->why
                     ? g_strdup(request->why)
                     : g_strdup_printf("%s; requested by %s", request->why ? request->why : "one of its disks was moved",
                           request->by ? request->by : "admin");
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}

/* ---- the cluster's settings ---- */

static char *settings_text(const GPtrArray *changes)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        g_string_append_printf(text, "%s%s=%s", i ? ", " : "", change->name, change->value);
    }
    return g_string_free(text, FALSE);
}

static void do_tune(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autofree char *other = NULL;
    g_autoptr(GPtrArray) changes = ha_recommended_missing(core->view->config, request->quorum_device, &other);
    if (changes->len == 0) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "all recommended settings are already in place%s%s",
            other ? ", except " : "", other ? other : "");
        return;
    }
    HaNote *note = ha_note_new(HA_NOTE_TUNED);
    note->text = settings_text(changes);
    char *answer = g_strdup_printf("set: %s%s%s", note->text, other ? "; left unchanged: " : "", other ? other : "");
    ha_write(core, effects, g_steal_pointer(&changes), FALSE, note_list(note), request->id, answer);
}

/* ---- a manifest ---- */

/* One of them names the blocker; all of them were printed where it was typed, unless the cluster changed meanwhile. */
static const HaApplyLine *first_refusal(const HaApply *apply)
{
    for (guint i = 0; i < apply->lines->len; i++) {
        const HaApplyLine *line = apply->lines->pdata[i];
        if (line->kind == HA_APPLY_REFUSE)
            return line;
    }
    g_assert_not_reached();
}

static void try_again(HaCore *core, const HaApply *apply, GPtrArray *effects)
{
    for (guint i = 0; i < apply->again->len; i++)
        ha_start_again_ask(core, ha_config_find_vm(core->view->config, apply->again->pdata[i]), effects);
}

static HaNote *applied_note(const HaApply *apply, const HaRequest *request)
{
    HaNote *note = ha_note_new(HA_NOTE_APPLIED);
    for (guint i = 0; i < apply->lines->len; i++) {
        const HaApplyLine *line = apply->lines->pdata[i];
        if (line->kind == HA_APPLY_ADD || line->kind == HA_APPLY_CHANGE || line->kind == HA_APPLY_REMOVE)
            ha_note_changed(note, line->subject,
                g_strdup_printf("%s%s%s", line->kind == HA_APPLY_CHANGE ? "" : ha_apply_word(line->kind),
                    line->kind == HA_APPLY_CHANGE || !*line->text ? "" : ", ", line->text));
    }
    g_autofree char *line = note->changes ? ha_note_join(note->changes) : NULL;
    note->node = g_strdup(request->node);
    note->value = apply->changes->len;
    note->text = line ? g_strdup_printf("%s: %s", by_of(request), line) : g_strdup(by_of(request));
    note->revision = g_strdup(request->manifest->revision);
    return note;
}

/* The hactl that asks has added the manifest's pools already, and removes the others afterwards. */
static void drop_pool_lines(HaApply *apply)
{
    for (guint i = apply->lines->len; i-- > 0;) {
        HaApplyLine *line = apply->lines->pdata[i];
        if (!g_str_has_prefix(line->subject, HA_APPLY_POOLS ".") || line->kind == HA_APPLY_REFUSE)
            continue;
        if (line->kind != HA_APPLY_ADD) {
            g_ptr_array_remove_index(apply->lines, i);
            continue;
        }
        line->kind = HA_APPLY_REFUSE;
        g_free(line->text);
        line->text = g_strdup("the pool has not been added; run the same command again");
        apply->n_refusals++;
    }
}

static void do_apply(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    HaApplyFlags flags = {.prune = request->prune, .stop = request->stop, .allow_local = request->allow_local};
    g_autoptr(HaApply) apply = ha_apply_plan(core->view, request->manifest, flags);
    drop_pool_lines(apply);
    guint left = request->paced && !apply->n_refusals ? ha_apply_step(core->view, request->manifest, apply) : 0;
    guint n = apply->changes->len;
    if (apply->n_refusals) {
        const HaApplyLine *line = first_refusal(apply);
        gboolean repeats = request->node && line->names_group; /* `hactl node set` has no sections */
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s%s%s", repeats ? "" : line->subject, repeats ? "" : ": ", line->text);
    } else if (n == 0) {
        try_again(core, apply, effects);
        ha_answer(core, effects, request->id, HA_ANSWER_OK,
            apply->again->len ? "failed VMs are being retried" : "nothing to change");
    } else {
        if (!left)
            try_again(core, apply, effects);
        HaNote *note = applied_note(apply, request);
        ha_write(core, effects, g_ptr_array_ref(apply->changes), TRUE, note_list(note), request->id,
            ha_apply_step_answer(n, left));
    }
}

/* ---- the table ---- */

static void refuse_power_off(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
        "hactl does not power off hosts; drain the hosts that 'hactl balance --plan-off' lists, then power them off yourself");
}

static const HaRequestRow rows[HA_REQUESTS] = {
    [HA_REQUEST_DRAIN] = {"drain", HA_ACCESS_OPERATOR, {"node"}, .dry_run = TRUE, .places_vms = TRUE,
        .run = ha_drain_request_do},
    [HA_REQUEST_UNDRAIN] = {"undrain", HA_ACCESS_OPERATOR, {"node"}, .dry_run = TRUE, .places_vms = TRUE,
        .run = ha_undrain_request_do},
    [HA_REQUEST_MIGRATE] = {"migrate", HA_ACCESS_OPERATOR, {"vm"}, .dry_run = TRUE, .places_vms = TRUE,
        .run_vm = do_migrate},
    [HA_REQUEST_CANCEL] = {"migrate cancel", HA_ACCESS_OPERATOR, {"vm"}, .run_vm = ha_cancel_do},
    [HA_REQUEST_BALANCE] = {"balance", HA_ACCESS_OPERATOR, .dry_run = TRUE, .run = ha_balance_request},
    [HA_REQUEST_EVEN_MEMORY] = {"balance --by memory", HA_ACCESS_OPERATOR, .dry_run = TRUE, .run = ha_balance_request},
    [HA_REQUEST_PLAN_OFF] = {"balance --plan-off", HA_ACCESS_VIEWER, .dry_run = TRUE, .while_disarmed = TRUE,
        .run = refuse_power_off},
    [HA_REQUEST_VM_ADD] = {"vm add", HA_ACCESS_ADMIN, .places_vms = TRUE, .run = do_add},
    [HA_REQUEST_VM_REMOVE] = {"vm remove", HA_ACCESS_ADMIN, {"vm"}, .run_vm = do_remove},
    [HA_REQUEST_VM_DEFINE] = {"vm edit", HA_ACCESS_ADMIN, {"vm", "expected"}, .run_vm = ha_define_do},
    [HA_REQUEST_VM_START] = {"vm start", HA_ACCESS_OPERATOR, {"vm"}, .places_vms = TRUE, .run_vm = ha_role_request_do},
    [HA_REQUEST_VM_STOP] = {"vm stop", HA_ACCESS_OPERATOR, {"vm"}, .run_vm = ha_role_request_do},
    [HA_REQUEST_VM_RESTART] = {"vm restart", HA_ACCESS_OPERATOR, {"vm"}, .run_vm = ha_restart_do},
    [HA_REQUEST_VM_RESUME] = {"vm resume", HA_ACCESS_OPERATOR, {"vm"}, .while_disarmed = TRUE, .run_vm = ha_resume_do},
    [HA_REQUEST_AUTOSTART] = {"vm autostart", HA_ACCESS_ADMIN, {"vm"}, .while_disarmed = TRUE, .run_vm = do_autostart},
    [HA_REQUEST_DISK_MOVED] = {"storage move", HA_ACCESS_ADMIN, {"vm"}, .while_disarmed = TRUE,
        .run_vm = do_disk_moved},
    [HA_REQUEST_VM_HOLD] = {"hold of VM", HA_ACCESS_ADMIN, {"vm", "node"}, .run_vm = ha_hold_request_do},
    [HA_REQUEST_VM_CHANGED] = {"event about VM", HA_ACCESS_ADMIN, {"vm", "why"}, .while_disarmed = TRUE,
        .run_vm = ha_hold_request_record},
    [HA_REQUEST_VM_RENAME] = {"vm rename", HA_ACCESS_ADMIN, {"vm", "expected"}, .run_vm = ha_rename_do},
    [HA_REQUEST_TUNE] = {"init", HA_ACCESS_ADMIN, .run = do_tune},
    [HA_REQUEST_APPLY] = {"apply", HA_ACCESS_ADMIN, {"manifest"}, .dry_run = TRUE, .places_vms = TRUE, .run = do_apply},
    [HA_REQUEST_FENCE_ADD] = {"fence add", HA_ACCESS_ADMIN, {"fence"}, .while_disarmed = TRUE,
        .run = ha_fence_request_do},
    [HA_REQUEST_FENCE_REMOVE] = {"fence remove", HA_ACCESS_ADMIN, {"fence"}, .while_disarmed = TRUE,
        .run = ha_fence_request_do},
    [HA_REQUEST_FENCE_CONFIRM] = {"fence confirm", HA_ACCESS_ADMIN, {"node"}, .run = ha_fence_request_do},
    [HA_REQUEST_FENCE_TEST] = {"fence test", HA_ACCESS_ADMIN, {"node"}, .run = ha_fence_request_do},
    [HA_REQUEST_GROUP_SET] = {"group set", HA_ACCESS_ADMIN, {"group"}, .dry_run = TRUE, .places_vms = TRUE,
        .run = ha_group_request_do},
    [HA_REQUEST_GROUP_DELETE] = {"group delete", HA_ACCESS_ADMIN, {"group_name"}, .dry_run = TRUE,
        .places_vms = TRUE, .run = ha_group_request_do},
    [HA_REQUEST_GROUP_VMS] = {"group add", HA_ACCESS_ADMIN, {"group_name", "vms"}, .dry_run = TRUE,
        .places_vms = TRUE, .run = ha_group_request_do},
    [HA_REQUEST_RULE_SET] = {"rule set", HA_ACCESS_ADMIN, {"placement"}, .dry_run = TRUE, .places_vms = TRUE,
        .run = ha_placement_request_set},
    [HA_REQUEST_RULE_REMOVE] = {"rule remove", HA_ACCESS_ADMIN, {"placement"}, .dry_run = TRUE, .places_vms = TRUE,
        .run = ha_placement_request_remove},
    [HA_REQUEST_ALERT_RAISE] = {"alert raise", HA_ACCESS_ADMIN, {"node", "alert"}, .dry_run = TRUE,
        .while_disarmed = TRUE, .run = ha_alerts_kept_request_do},
    [HA_REQUEST_ALERT_CLEAR] = {"alert clear", HA_ACCESS_ADMIN, {"node"}, .while_disarmed = TRUE,
        .run = ha_alerts_kept_request_do},
    [HA_REQUEST_ALERT_ACK] = {"alert ack", HA_ACCESS_OPERATOR, {"node"}, .while_disarmed = TRUE,
        .run = ha_alerts_kept_request_do},
    [HA_REQUEST_ALERT_MUTE] = {"alert mute", HA_ACCESS_OPERATOR, {"node"}, .while_disarmed = TRUE,
        .run = ha_alerts_kept_request_do},
    [HA_REQUEST_UPDATE] = {"update", HA_ACCESS_ADMIN, {"update"}, .dry_run = TRUE, .run = ha_update_request_do},
    [HA_REQUEST_UPDATE_STOP] = {"update stop", HA_ACCESS_OPERATOR, .while_disarmed = TRUE, .run = ha_update_request_do},
    [HA_REQUEST_DISARM] = {"disarm", HA_ACCESS_ADMIN, {"deadline_s"}, .while_disarmed = TRUE,
        .run = ha_disarm_request_do},
    [HA_REQUEST_ARM] = {"arm", HA_ACCESS_ADMIN, .while_disarmed = TRUE, .run = ha_disarm_request_do},
    [HA_REQUEST_SHUTDOWN] = {"shutdown", HA_ACCESS_ADMIN, {"deadline_s"}, .while_disarmed = TRUE,
        .run = ha_shutdown_request_begin},
    [HA_REQUEST_SHUTDOWN_CANCEL] = {"shutdown --cancel", HA_ACCESS_ADMIN, .while_disarmed = TRUE,
        .run = ha_shutdown_request_cancel},
    [HA_REQUEST_SHUTDOWN_RESUME] = {"shutdown --resume", HA_ACCESS_ADMIN, .while_disarmed = TRUE,
        .run = ha_shutdown_request_resume},
    [HA_REQUEST_POOL_ADD] = {"pool add", HA_ACCESS_ADMIN, {"pool"}, .while_disarmed = TRUE, .run = ha_pool_request_add},
    [HA_REQUEST_POOL_REMOVE] = {"pool remove", HA_ACCESS_ADMIN, {"pool"}, .while_disarmed = TRUE,
        .run = ha_pool_request_remove},
    [HA_REQUEST_POOL_CHANGED] = {"volume remove", HA_ACCESS_ADMIN, {"pool", "why"}, .while_disarmed = TRUE,
        .run = ha_pool_request_record},
    [HA_REQUEST_JOB_CANCELED] = {"event about job", HA_ACCESS_ADMIN, {"node", "why"}, .while_disarmed = TRUE,
        .run = ha_job_request_record},
    [HA_REQUEST_CONFIG_SET] = {"config set", HA_ACCESS_ADMIN, {"setting", "value"}, .while_disarmed = TRUE,
        .run = ha_setting_request_do},
    [HA_REQUEST_CONFIG_UNSET] = {"config unset", HA_ACCESS_ADMIN, {"setting"}, .while_disarmed = TRUE,
        .run = ha_setting_request_do},
};

const HaRequestRow *ha_request_row(HaRequestKind kind)
{
    g_assert(kind < HA_REQUESTS && rows[kind].command);
    return &rows[kind];
}

char *ha_request_halted(const HaView *view, HaRequestKind kind)
{
    if (ha_request_row(kind)->while_disarmed)
        return NULL;
    if (ha_shutdown_holds(view->config))
        return ha_shutdown_run_sentence(view);
    return view->config->disarmed ? ha_disarm_request_refusal(view->config) : NULL;
}

void ha_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaRequestRow *row = ha_request_row(request->kind);
    const HaConfig *config = core->view->config;
    const HaConfigVm *vm = row->run_vm ? ha_config_find_vm(config, request->vm) : NULL;
    g_autofree char *halted = ha_request_halted(core->view, request->kind);
    if (halted)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", halted);
    else if (row->run)
        row->run(core, request, effects);
    else if (!vm)
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN, "no VM named %s; run 'hactl vm list' to see the VMs", request->vm);
    else if (request->kind == HA_REQUEST_MIGRATE && request->node && !ha_config_find_node(config, request->node))
        ha_answer(
            core, effects, request->id, HA_ANSWER_UNKNOWN, "no host named %s; run 'hactl node list' to see the hosts", request->node);
    else
        row->run_vm(core, request, vm, effects);
}
