/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_group.h"

#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_nearest.h"
#include "agent/core/util/ha_field_typed.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/wire/wire_manifest.h"
#include "agent/io/io_record_json.h"

#define REFUSE(error, ...) (g_set_error((error), CLI_ERROR, CLI_EXIT_USAGE, __VA_ARGS__), FALSE)

/* ---- key=value ---- */

static const HaField *field_of(const char *key, GError **error)
{
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    for (const HaField *field = ha_group_fields; field->key; field++) {
        if (g_ascii_strcasecmp(field->key, key) == 0)
            return field;
        g_ptr_array_add(keys, (gpointer)field->key);
    }
    g_ptr_array_add(keys, NULL);
    const char *near = ha_nearest(key, (const char *const *)keys->pdata);
    g_autofree char *all = g_strjoinv(", ", (char **)keys->pdata);
    if (near)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "\"%s\": no such setting; did you mean %s?", key, near);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "\"%s\": no such setting; valid settings are %s", key, all);
    return NULL;
}

static gboolean set_typed(HaGroup *group, const HaField *field, const char *value, GError **error)
{
    g_autofree char *form = ha_field_typed_form(field);
    return ha_field_typed_set(field, group, value) ||
           REFUSE(error, "%s=%s: invalid value; use %s", field->key, value, form);
}

static gboolean set_name(HaGroup *group, const HaField *field, const char *value, GError **error)
{
    char **member = HA_FIELD_AT(char *, group, field);
    if (!ha_name_check(value))
        return REFUSE(error,
            "%s=%s: invalid name; a name must start with a letter and contain only letters, digits, \"_\", \".\" and \"-\"",
            field->key, value);
    g_free(*member);
    *member = g_strdup(value);
    return TRUE;
}

static gboolean set_list(HaGroup *group, const HaField *field, const char *value, GError **error)
{
    GPtrArray *list = *HA_FIELD_AT(GPtrArray *, group, field);
    g_auto(GStrv) words = g_strsplit(value, ",", -1);
    g_ptr_array_set_size(list, 0);
    for (char **word = words; *value && *word; word++) {
        ha_field_typed_fold(ha_field_check(field), *word);
        gboolean good = ha_field_check(field)(*word);
        if (!good && field->type == HA_FIELD_PROBE)
            return REFUSE(error,
                "%s: \"%s\" is not a valid probe; use agent, panic, tcp:PORT or http:PORT/PATH, separated by commas",
                field->key, *word);
        if (!good && field->type == HA_FIELD_SITE)
            return REFUSE(error, "%s: \"%s\" is not a valid site name; use " HA_SITE_NAME_FORM, field->key, *word);
        if (!good)
            return REFUSE(
                error, "%s: \"%s\" is not a valid name; separate names with commas, without spaces", field->key, *word);
        if (list->len >= field->list)
            return REFUSE(error, "%s: too many entries; the maximum is %u", field->key, field->list);
        for (guint i = 0; i < list->len; i++)
            if (strcmp(list->pdata[i], *word) == 0)
                return REFUSE(error, "%s: \"%s\" is listed twice; remove the duplicate", field->key, *word);
        g_ptr_array_add(list, g_strdup(*word));
    }
    return TRUE;
}

static gboolean set_field(HaGroup *group, const HaField *field, const char *value, GError **error)
{
    if (field->list)
        return set_list(group, field, value, error);
    return ha_field_is_number(field) ? set_typed(group, field, value, error) : set_name(group, field, value, error);
}

static gboolean apply_word(HaGroup *group, const char *word, GHashTable *seen, GError **error)
{
    const char *equals = strchr(word, '=');
    if (!equals)
        return REFUSE(error, "\"%s\": not a setting; use KEY=VALUE", word);
    g_autofree char *key = g_strndup(word, (gsize)(equals - word));
    const HaField *field = field_of(key, error);
    if (!field)
        return FALSE;
    if (!g_hash_table_add(seen, (gpointer)field->key))
        return REFUSE(error, "%s: specified twice; remove the duplicate", key);
    return set_field(group, field, equals + 1, error);
}

gboolean cli_group_settings(HaGroup *group, char *const *words, GError **error)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (; *words; words++)
        if (!apply_word(group, *words, seen, error))
            return FALSE;
    if (group->ready == HA_READY_TCP && !group->ready_port)
        return REFUSE(error, "ready=tcp requires a port; add ready_port=PORT");
    if (group->ready != HA_READY_TCP && group->ready_port && g_hash_table_contains(seen, "ready_port"))
        return REFUSE(error, "ready_port=%u requires ready=tcp; add ready=tcp", group->ready_port);
    if (group->ready != HA_READY_TCP)
        group->ready_port = 0;
    if (group->affinity != HA_AFFINITY_APART && !g_hash_table_contains(seen, "apart_by"))
        group->apart_by = HA_APART_BY_HOST;
    ha_group_sort(group);
    return TRUE;
}

void cli_group_keys(GString *out)
{
    for (const HaField *field = ha_group_fields; field->key; field++)
        g_string_append_printf(out, "%s=\n", field->key);
}

HaGroup *cli_group_find(const Hactl__View *view, const char *name, GError **error)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (strcmp(view->groups[i]->name, name) == 0)
            return wire_record_take(&wire_group, view->groups[i], error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "no group %s; run 'hactl group list' to see the groups", name);
    return NULL;
}

/* ---- tables ---- */

static char *join(const GPtrArray *words)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < words->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)words->pdata[i]);
    return g_string_free(text, FALSE);
}

static GPtrArray *vms_of(const Hactl__View *view, const char *group)
{
    GPtrArray *vms = g_ptr_array_new();
    for (gsize i = 0; i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->group, group) == 0)
            g_ptr_array_add(vms, view->vms[i]->name);
    return vms;
}

static void add_rule(GString *text, HaRuleStrength strength, const char *rule, const GPtrArray *words)
{
    g_autofree char *names = words ? join(words) : NULL;
    g_string_append_printf(text, "%s%s%s%s%s", text->len ? "; " : "", strength == HA_RULE_HARD ? "hard " : "", rule,
        names ? " " : "", names ? names : "");
}

/* "hard apart; only-on node1, node2; after db" */
static char *rules_text(const HaGroup *group)
{
    GString *text = g_string_new(NULL);
    if (group->affinity != HA_AFFINITY_NONE)
        add_rule(text, group->affinity_strength, ha_group_apart_by_site(group) ? "apart by site" : ha_affinity_word(group->affinity), NULL);
    if (group->only_on->len)
        add_rule(text, group->only_on_strength, "only-on", group->only_on);
    if (group->prefer->len)
        add_rule(text, group->prefer_strength, "prefer", group->prefer);
    if (group->prefer_site->len)
        add_rule(text, group->prefer_strength, "prefer site", group->prefer_site);
    if (group->failback == HA_FAILBACK_YES)
        add_rule(text, HA_RULE_SOFT, "failback", NULL);
    if (group->after->len)
        add_rule(text, HA_RULE_SOFT, "after", group->after);
    return g_string_free(text, FALSE);
}

void cli_group_show_list(const CliStyle *style, const Hactl__View *view, GString *out)
{
    static const char *const headings[] = {"GROUP", "TIER", "VMS", "EVACUATION", "BALANCE"};
    g_autoptr(CliTable) table = cli_table_new(style);
    for (gsize i = 0; i < G_N_ELEMENTS(headings); i++)
        cli_table_column(table, headings[i], i == 1 || i == 2 ? CLI_COLUMN_RIGHT : CLI_COLUMN_LEFT);
    cli_table_column(table, "RULES", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < view->n_groups; i++) {
        g_autoptr(HaGroup) group = wire_record_take(&wire_group, view->groups[i], NULL); /* wire_result_decode has checked it */
        g_autoptr(GPtrArray) vms = vms_of(view, group->name);
        g_autofree char *rules = rules_text(group);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, group->name);
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", group->tier));
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", vms->len));
        cli_table_cell(table, CLI_PLAIN, ha_evacuation_word(group->evacuation));
        cli_table_cell(table, CLI_PLAIN, ha_balance_word(group->balance));
        cli_table_cell(table, CLI_PLAIN, *rules ? rules : NULL);
    }
    cli_table_append(table, out, 0);
}

static char *value_text(const HaGroup *group, const HaField *field)
{
    return field->list ? join(*HA_FIELD_AT(GPtrArray *, group, field)) : ha_field_text(field, group);
}

void cli_group_show(const CliStyle *style, const Hactl__View *view, const HaGroup *group, GString *out)
{
    g_autoptr(GPtrArray) vms = vms_of(view, group->name);
    g_autofree char *names = join(vms);
    guint column = 0;
    for (const HaField *field = ha_group_fields; field->key; field++)
        column = MAX(column, (guint)strlen(field->key) + 1);
    cli_show_field_at(style, out, column, "group", group->name);
    for (const HaField *field = ha_group_fields; field->key; field++) {
        g_autofree char *value = value_text(group, field);
        cli_show_field_at(style, out, column, field->key, *value ? value : "-");
    }
    cli_show_field_at(style, out, column, "vms", *names ? names : "-");
}

/* ---- JSON ---- */

static void json_list(JsonBuilder *json, const char *name, const GPtrArray *words)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (guint i = 0; i < words->len; i++)
        json_builder_add_string_value(json, words->pdata[i]);
    json_builder_end_array(json);
}

void cli_group_json(JsonBuilder *json, const Hactl__View *view, const HaGroup *group)
{
    g_autoptr(GPtrArray) vms = vms_of(view, group->name);
    json_builder_begin_object(json);
    io_record_json_members(json, &ha_group_record, group, TRUE);
    json_list(json, "vms", vms);
    json_builder_end_object(json);
}

void cli_group_json_all(JsonBuilder *json, const Hactl__View *view)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_groups; i++) {
        g_autoptr(HaGroup) group = wire_record_take(&wire_group, view->groups[i], NULL); /* wire_result_decode has checked it */
        if (group)
            cli_group_json(json, view, group);
    }
    json_builder_end_array(json);
}
