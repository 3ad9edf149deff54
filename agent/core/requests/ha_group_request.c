/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An admin's wishes about groups: each is checked as a whole configuration, and for the VMs that run. */
#include "agent/core/model/ha_group_start.h"
#include "agent/core/model/ha_group_members.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/requests/ha_cancel.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_site_rules.h"
#include "agent/core/requests/ha_placement_check.h"
#include "agent/core/requests/ha_spare_check.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/util/ha_field.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"

typedef struct {
    HaCore *core;
    const HaRequest *request;
    GPtrArray *effects;
    GPtrArray *groups;  /* HaGroup*, ascending: as they would be */
    GPtrArray *members; /* HaRulesMember*: the same */
} Task;

static void answer(const Task *task, HaAnswer kind, const char *text)
{
    ha_answer(task->core, task->effects, task->request->id, kind, "%s", text);
}

static gboolean at_rest(const Task *task, const char *vm)
{
    g_autofree char *why = ha_cancel_rule_refusal(task->core->view, ha_config_find_vm(task->core->view->config, vm));
    if (why)
        answer(task, HA_ANSWER_REFUSED, why);
    return why == NULL;
}

static gboolean group_at_rest(const Task *task, const char *group)
{
    for (guint i = 0; i < task->members->len; i++) {
        const HaRulesMember *member = task->members->pdata[i];
        if (strcmp(member->group, group) == 0 && !at_rest(task, member->vm))
            return FALSE;
    }
    return TRUE;
}

static HaSuppose *suppose_done(const Task *task)
{
    HaSuppose *suppose = ha_suppose_new(task->core->view);
    ha_suppose_groups(suppose, task->groups);
    ha_suppose_placements(suppose, ha_placements_copy_rules(task->core->view->config->placements), task->members);
    return suppose;
}

static gboolean suits_named_rules(const Task *task)
{
    g_autoptr(HaSuppose) suppose = suppose_done(task);
    g_autofree char *why = ha_placement_check_all(task->core->view, ha_suppose_view(suppose));
    if (why)
        answer(task, HA_ANSWER_REFUSED, why);
    return why == NULL;
}

/* What would be is sound, and what runs in @group obeys its hard rules already. */
static gboolean sound(const Task *task, const char *group)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) nodes = ha_group_nodes(task->core->view->config);
    const HaGroup *policy = ha_sorted_find(task->groups, group);
    if (ha_rules_check(task->groups, task->members, nodes, &error) &&
        (!policy || (ha_rules_check_running(policy, task->members, &error) &&
                        ha_site_rules_check(task->core->view->config, policy, task->members, &error))))
        return suits_named_rules(task);
    answer(task, HA_ANSWER_REFUSED, error->message);
    return FALSE;
}

/* What would be leaves the spare capacity that is there now. */
static gboolean spares(const Task *task)
{
    g_autoptr(HaSuppose) suppose = suppose_done(task);
    return ha_spare_check_permits(task->core, task->request, suppose, NULL, task->effects);
}

/* A group that names one which is gone can still be changed. */
static gboolean has_policy(const Task *task, const HaGroup *now, const HaGroup *wanted)
{
    g_autofree char *why = NULL;
    if (now && strcmp(now->migration, wanted->migration) == 0)
        return TRUE;
    g_free(ha_policy_override(task->core->view->config, wanted->migration, NULL, &why));
    if (why)
        answer(task, HA_ANSWER_UNKNOWN, why);
    return why == NULL;
}

/* A group that has a site rule already can still be changed. */
static gboolean hosts_know_sites(const Task *task, const HaGroup *now, const HaGroup *wanted)
{
    const HaView *view = task->core->view;
    gboolean gains = ha_group_names_sites(wanted) && !(now && ha_group_names_sites(now));
    for (guint i = 0; gains && i < view->config->nodes->len; i++) {
        g_autofree char *why = ha_site_rules_too_old(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (why) {
            answer(task, HA_ANSWER_REFUSED, why);
            return FALSE;
        }
    }
    return TRUE;
}

static gboolean hosts_know_start(const Task *task, const HaGroup *wanted)
{
    g_autofree char *why = ha_group_start_refusal(task->core->view, wanted);
    if (why)
        answer(task, HA_ANSWER_REFUSED, why);
    return why == NULL;
}

/* @text: (transfer full) the answer. @note: (transfer full) its text is what happened, without who asked. */
static void write_it(const Task *task, GPtrArray *changes, char *text, HaNote *note)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_autofree char *what = note->text;
    note->text = g_strdup_printf("%s, by %s", what, task->request->by ? task->request->by : "an administrator");
    g_ptr_array_add(notes, note);
    ha_write(task->core, task->effects, changes, FALSE, notes, task->request->id, text);
}

/* "group web: tier 3 -> 2, prefer node2 -> none" */
static HaNote *set_note(const HaGroup *now, const HaGroup *wanted)
{
    g_autoptr(HaGroup) fresh = ha_group_new(wanted->name);
    g_autoptr(GPtrArray) parts = ha_field_parts(ha_group_fields, now ? now : fresh, wanted);
    g_autofree char *line = ha_note_join(parts), *subject = g_strconcat("groups.", wanted->name, NULL);
    HaNote *note = ha_note_new(HA_NOTE_GROUP);
    note->text = g_strdup_printf("group %s%s%s%s", wanted->name, now ? "" : " created", parts->len ? ": " : "", line);
    if (!now)
        ha_note_changed(note, subject, g_strdup("created"));
    for (guint i = 0; i < parts->len; i++)
        ha_note_changed(note, subject, g_strdup(parts->pdata[i]));
    return note;
}

/* The key's name suggests a restriction. Returns: (transfer full), nullable. */
static char *only_on_warning(const HaGroup *now, const HaGroup *wanted)
{
    if (!wanted->only_on->len || wanted->only_on_strength == HA_RULE_HARD)
        return NULL;
    g_autofree char *before = now ? ha_note_join(now->only_on) : NULL, *after = ha_note_join(wanted->only_on);
    if (g_strcmp0(before, after) == 0)
        return NULL;
    return g_strdup_printf("only_on is only a preference, so the VMs can still run on other hosts; to forbid that, run "
                           "'hactl group set %s only_on_strength=hard'",
        wanted->name);
}

/* ---- the kinds ---- */

static void do_set(const Task *task)
{
    const HaGroup *wanted = task->request->group;
    const HaGroup *now = ha_sorted_find(task->groups, wanted->name);
    if (now && task->request->creating)
        ha_answer(task->core, task->effects, task->request->id, HA_ANSWER_REFUSED,
            "group %s already exists; run 'hactl group set %s' to change it", wanted->name, wanted->name);
    else if (!now && !task->request->creating)
        ha_answer(task->core, task->effects, task->request->id, HA_ANSWER_UNKNOWN,
            "no group named %s; run 'hactl group list' to see the groups", wanted->name);
    else if (now && ha_group_equal(now, wanted))
        ha_answer(task->core, task->effects, task->request->id, HA_ANSWER_OK, "group %s already has these settings", wanted->name);
    else if (!now && task->groups->len >= HA_GROUPS_MAX)
        answer(task, HA_ANSWER_REFUSED, "the maximum number of groups has been reached; delete a group first");
    else if (has_policy(task, now, wanted) && hosts_know_sites(task, now, wanted) && hosts_know_start(task, wanted)) {
        gboolean fresh = now == NULL;
        HaNote *note = set_note(now, wanted);
        g_autofree char *warning = only_on_warning(now, wanted);
        ha_sorted_put(task->groups, ha_group_copy(wanted));
        if (!sound(task, wanted->name) || !group_at_rest(task, wanted->name) || !spares(task)) {
            ha_note_free(note);
            return;
        }
        GPtrArray *changes = ha_change_list_new();
        g_ptr_array_add(changes, ha_change_group_set(wanted));
        ha_write_warn(task->core, g_steal_pointer(&warning));
        write_it(task, changes, g_strdup_printf("group %s %s", wanted->name, fresh ? "created" : "changed"), note);
    }
}

static void do_delete(const Task *task)
{
    g_autoptr(GError) error = NULL;
    const char *name = task->request->group_name;
    if (!ha_sorted_find(task->groups, name)) {
        ha_answer(task->core, task->effects, task->request->id, HA_ANSWER_UNKNOWN,
            "no group named %s; run 'hactl group list' to see the groups", name);
        return;
    }
    if (!ha_rules_check_delete(task->groups, task->members, name, &error)) {
        answer(task, HA_ANSWER_REFUSED, error->message);
        return;
    }
    g_ptr_array_remove(task->groups, ha_sorted_find(task->groups, name));
    if (!suits_named_rules(task))
        return;
    GPtrArray *changes = ha_change_list_new();
    HaChange *change = ha_change_new(HA_CHANGE_GROUP_DELETE, NULL, NULL, NULL);
    change->group = g_strdup(name);
    g_ptr_array_add(changes, change);
    g_autofree char *subject = g_strconcat("groups.", name, NULL);
    HaNote *note = ha_note_new(HA_NOTE_GROUP);
    note->text = g_strdup_printf("group %s deleted", name);
    ha_note_changed(note, subject, g_strdup("deleted"));
    write_it(task, changes, g_strdup(note->text), note);
}

/* Is @vm there, and where it is to be taken from? Else the request is answered. */
static HaRulesMember *member_to_move(const Task *task, const char *vm)
{
    const HaRequest *request = task->request;
    HaRulesMember *member = ha_sorted_find(task->members, vm);
    if (!ha_config_find_vm(task->core->view->config, vm))
        ha_answer(
            task->core, task->effects, request->id, HA_ANSWER_UNKNOWN, "no VM named %s; run 'hactl vm list' to see the VMs", vm);
    else if (!member)
        ha_answer(task->core, task->effects, request->id, HA_ANSWER_REFUSED,
            "VM %s is not in any hactl group, so its group cannot be changed; remove the VM and add it again with 'hactl vm add'",
            vm);
    else if (request->from_group && strcmp(member->group, request->from_group) != 0)
        ha_answer(task->core, task->effects, request->id, HA_ANSWER_REFUSED,
            "VM %s is in group %s, not in %s; run 'hactl group show %s' to list that group's VMs", vm, member->group,
            request->from_group, request->from_group);
    else if (at_rest(task, vm))
        return member;
    return NULL;
}

static void do_vms(const Task *task)
{
    const HaRequest *request = task->request;
    const char *name = request->group_name;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GPtrArray) moved = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(HaNote) note = ha_note_new(HA_NOTE_GROUP);
    if (!ha_sorted_find(task->groups, name)) {
        ha_answer(task->core, task->effects, request->id, HA_ANSWER_UNKNOWN,
            "no group named %s; run 'hactl group list' to see the groups", name);
        return;
    }
    for (guint i = 0; i < request->vms->len; i++) {
        HaRulesMember *member = member_to_move(task, request->vms->pdata[i]);
        if (!member)
            return;
        if (strcmp(member->group, name) == 0)
            continue;
        HaChange *change = ha_change_new(HA_CHANGE_VM_GROUP_SET, member->vm, NULL, NULL);
        change->group = g_strdup(name);
        g_ptr_array_add(changes, change);
        g_autofree char *subject = g_strconcat("vms.", member->vm, NULL);
        g_ptr_array_add(moved, g_strdup(member->vm));
        ha_note_changed(note, subject, g_strdup_printf("group %s -> %s", member->group, name));
        g_free(member->group);
        member->group = g_strdup(name);
    }
    if (!changes->len)
        ha_answer(task->core, task->effects, request->id, HA_ANSWER_OK, "the VMs are already in group %s", name);
    else if (sound(task, name) && group_at_rest(task, name) && spares(task)) {
        g_autofree char *names = ha_note_join(moved);
        char *text = g_strdup_printf("%s assigned to group %s", names, name);
        note->text = g_strdup(text);
        write_it(task, g_steal_pointer(&changes), text, g_steal_pointer(&note));
    }
}

static char *names_of(const GPtrArray *groups)
{
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < groups->len; i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", ((const HaGroup *)groups->pdata[i])->name);
    return g_string_free(names, FALSE);
}

static Task task_new(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    Task task = {
        .core = core,
        .request = request,
        .effects = effects,
        .groups = g_ptr_array_new_with_free_func((GDestroyNotify)ha_group_free),
        .members = ha_group_members(core->view),
    };
    for (guint i = 0; i < core->view->config->groups->len; i++)
        g_ptr_array_add(task.groups, ha_group_copy(core->view->config->groups->pdata[i]));
    return task;
}

static void task_clear(Task *task)
{
    g_ptr_array_unref(task->groups);
    g_ptr_array_unref(task->members);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Task, task_clear)

/* A new VM cannot change the target of a marked move. */
static gboolean pacemaker_moves(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!ha_move_is_marked(vm) && ha_move_state(view, vm) != HA_MOVE_NONE)
            return TRUE;
    }
    return FALSE;
}

gboolean ha_group_admits(HaCore *core, const HaRequest *request, const char *vm, const char *group, GPtrArray *effects)
{
    g_auto(Task) task = task_new(core, request, effects);
    if (!ha_sorted_find(task.groups, group)) {
        g_autofree char *names = names_of(task.groups);
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no group named %s (existing groups: %s); run 'hactl group create %s' to create it", group, names, group);
        return FALSE;
    }
    if (pacemaker_moves(core->view) && !group_at_rest(&task, group))
        return FALSE;
    ha_sorted_put(task.members, ha_group_member(core->view, vm, group));
    return sound(&task, group);
}

void ha_group_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_auto(Task) task = task_new(core, request, effects);
    if (request->kind == HA_REQUEST_GROUP_SET)
        do_set(&task);
    else if (request->kind == HA_REQUEST_GROUP_DELETE)
        do_delete(&task);
    else
        do_vms(&task);
}
