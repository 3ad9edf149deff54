/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_group_plan.h"

#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_json.h"
#include "agent/core/util/ha_field.h"

typedef struct {
    const char *name; /* of a setting, or of a VM */
    char *from, *to;
} Change;

static void change_clear(gpointer data)
{
    Change *change = data;
    g_free(change->from);
    g_free(change->to);
}

static GArray *changes_new(void)
{
    GArray *changes = g_array_new(FALSE, FALSE, sizeof(Change));
    g_array_set_clear_func(changes, change_clear);
    return changes;
}

/* As it is typed after "KEY=". */
static char *typed_value(const HaField *field, const HaGroup *group)
{
    if (!field->list)
        return ha_field_text(field, group);
    const GPtrArray *list = *HA_FIELD_AT(GPtrArray *, group, field);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < list->len; i++)
        g_string_append_printf(text, "%s%s", i ? "," : "", (const char *)list->pdata[i]);
    return g_string_free(text, FALSE);
}

static GArray *changed_settings(const CliGroupPlan *plan)
{
    GArray *changes = changes_new();
    g_autoptr(HaGroup) now = cli_group_find(plan->view, plan->group, NULL);
    if (!now)
        now = ha_group_new(plan->group);
    for (const HaField *field = ha_group_fields; plan->wanted && field->key; field++) {
        if (ha_field_equal(field, now, plan->wanted))
            continue;
        Change change = {field->key, typed_value(field, now), typed_value(field, plan->wanted)};
        g_array_append_val(changes, change);
    }
    return changes;
}

static GArray *changed_vms(const CliGroupPlan *plan)
{
    GArray *changes = changes_new();
    for (gsize i = 0; plan->vms && i < plan->view->n_vms; i++) {
        const Hactl__ViewVm *vm = plan->view->vms[i];
        if (!vm->group || g_str_equal(vm->group, plan->to) ||
            !g_strv_contains((const char *const *)plan->vms, vm->name))
            continue;
        Change change = {vm->name, g_strdup(vm->group), g_strdup(plan->to)};
        g_array_append_val(changes, change);
    }
    return changes;
}

static gboolean creates(const CliGroupPlan *plan)
{
    g_autoptr(HaGroup) now = cli_group_find(plan->view, plan->group, NULL);
    return plan->wanted && !now;
}

static gboolean changes_anything(const CliGroupPlan *plan, const GArray *settings, const GArray *vms)
{
    return creates(plan) || plan->deletes || settings->len > 0 || vms->len > 0;
}

static void show_changes(const char *prefix, const GArray *changes, const char *infix, GString *out)
{
    for (guint i = 0; i < changes->len; i++) {
        const Change *change = &g_array_index(changes, Change, i);
        g_string_append_printf(out, "  %s%s: %s%s -> %s\n", prefix, change->name, infix,
            *change->from ? change->from : "none", *change->to ? change->to : "none");
    }
}

void cli_group_plan_show(const CliGroupPlan *plan, GString *out)
{
    g_autoptr(GArray) settings = changed_settings(plan);
    g_autoptr(GArray) vms = changed_vms(plan);
    if (!changes_anything(plan, settings, vms)) {
        g_string_append_printf(out, "group %s: nothing to change\n", plan->group);
        return;
    }
    const char *done = plan->deletes ? "deleted" : "changed";
    g_string_append_printf(out, "group %s would be %s\n", plan->group, creates(plan) ? "created" : done);
    show_changes("", settings, "", out);
    show_changes("VM ", vms, "group ", out);
    g_string_append(out, "nothing was written\n");
}

static void json_changes(JsonBuilder *json, const char *member, const char *key, const GArray *changes)
{
    json_builder_set_member_name(json, member);
    json_builder_begin_array(json);
    for (guint i = 0; i < changes->len; i++) {
        const Change *change = &g_array_index(changes, Change, i);
        json_builder_begin_object(json);
        cli_json_text(json, key, change->name);
        cli_json_text(json, "from", change->from);
        cli_json_text(json, "to", change->to);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

void cli_group_plan_json(const CliGroupPlan *plan, JsonBuilder *json)
{
    g_autoptr(GArray) settings = changed_settings(plan);
    g_autoptr(GArray) vms = changed_vms(plan);
    json_builder_begin_object(json);
    cli_json_text(json, "verb", plan->verb);
    cli_json_text(json, "group", plan->group);
    cli_json_bool(json, "changes", changes_anything(plan, settings, vms));
    json_changes(json, "settings", "key", settings);
    json_changes(json, "vms", "vm", vms);
    cli_json_text(json, "warning", plan->warning);
    json_builder_end_object(json);
}
