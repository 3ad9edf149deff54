/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_rule_words.h"

#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/core/util/ha_field_typed.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/core/util/ha_vm_name.h"

#define SITE_PREFIX "site:"
#define REFUSE(error, ...) (g_set_error((error), CLI_ERROR, CLI_EXIT_USAGE, __VA_ARGS__), FALSE)

static gboolean take_places(HaPlacement *rule, const char *text, GError **error)
{
    g_auto(GStrv) words = g_strsplit(text, ",", -1);

    for (char **word = words; *word; word++) {
        gboolean is_site = g_str_has_prefix(g_strstrip(*word), SITE_PREFIX);
        char *name = is_site ? *word + strlen(SITE_PREFIX) : *word;
        HaFieldCheck check = is_site ? ha_site_name_valid : ha_node_name_check;
        ha_field_typed_fold(check, name);
        if (!check(name))
            return REFUSE(
                error, "\"%s\" is not a host or site; separate hosts with commas, and write site:NAME", *word);
        g_ptr_array_add(is_site ? rule->sites : rule->hosts, g_strdup(name));
    }
    return TRUE;
}

static gboolean take_kind(HaPlacement *rule, const CliOptions *options, GError **error)
{
    const char *const given[HA_PLACEMENT_KINDS] = {
        [HA_PLACEMENT_APART] = options->apart ? "" : NULL,
        [HA_PLACEMENT_TOGETHER] = options->together ? "" : NULL,
        [HA_PLACEMENT_ONLY_ON] = options->only_on,
        [HA_PLACEMENT_NOT_ON] = options->not_on,
        [HA_PLACEMENT_PREFER] = options->prefer,
    };
    const char *places = NULL;

    for (HaPlacementKind kind = 0; kind < HA_PLACEMENT_KINDS; kind++) {
        if (given[kind] && places)
            return REFUSE(error, "--%s and --%s exclude each other; add a second rule",
                ha_placement_kind_word(rule->kind), ha_placement_kind_word(kind));
        rule->kind = given[kind] ? kind : rule->kind;
        places = given[kind] ? given[kind] : places;
    }
    if (rule->kind == HA_PLACEMENT_KINDS)
        return REFUSE(error, "the rule has no kind; add --apart, --together, --only-on, --not-on or --prefer");
    if (!places)
        return TRUE;
    g_ptr_array_set_size(rule->hosts, 0);
    g_ptr_array_set_size(rule->sites, 0);
    rule->apart_by = options->apart ? rule->apart_by : HA_APART_BY_HOST;
    return take_places(rule, places, error);
}

static gboolean take_subjects(HaPlacement *rule, char *const *words, GError **error)
{
    if (*words) {
        g_ptr_array_set_size(rule->vms, 0);
        g_ptr_array_set_size(rule->groups, 0);
    }
    for (; *words; words++) {
        gboolean is_group = **words == '@';
        if (!(is_group ? ha_name_check(*words + 1) : ha_vm_name_check(*words)))
            return REFUSE(error, "\"%s\" is not a valid name; write VM, or @GROUP for a group's VMs", *words);
        g_ptr_array_add(is_group ? rule->groups : rule->vms, g_strdup(*words + is_group));
    }
    return TRUE;
}

static gboolean take_manner(HaPlacement *rule, const CliOptions *options, GError **error)
{
    if (options->hard && options->soft)
        return REFUSE(error, "--hard and --soft exclude each other; omit one");
    if (options->hard || options->soft)
        rule->strength = options->hard ? HA_RULE_HARD : HA_RULE_SOFT;
    if (!options->apart_by)
        return TRUE;
    if (!g_str_equal(options->apart_by, "host") && !g_str_equal(options->apart_by, "site"))
        return REFUSE(error, "--by \"%s\": invalid value; use host or site", options->apart_by);
    rule->apart_by = g_str_equal(options->apart_by, "site") ? HA_APART_BY_SITE : HA_APART_BY_HOST;
    return TRUE;
}

gboolean cli_rule_words_apply(HaPlacement *rule, const CliOptions *options, GError **error)
{
    if (!take_kind(rule, options, error) || !take_subjects(rule, options->args + 1, error) ||
        !take_manner(rule, options, error))
        return FALSE;
    ha_placement_sort(rule);
    for (const HaField *field = ha_placement_fields; field->key; field++)
        if (field->list && (*HA_FIELD_AT(GPtrArray *, rule, field))->len > field->list)
            return REFUSE(error, "a rule can name at most %u %s; name fewer, or use a group", field->list, field->key);
    if (options->args[1] && ha_placement_relates(rule) && rule->vms->len == 1 && !rule->groups->len)
        return REFUSE(error, "--%s needs at least two VMs, or a group; name more", ha_placement_kind_word(rule->kind));
    g_autofree char *flaw = ha_placement_flaw(rule);
    return !flaw || REFUSE(error, "%s", flaw);
}
