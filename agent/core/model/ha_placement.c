/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_placement.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

static const HaField placement_fields[] = {
    {HA_AT(HaPlacement, name), HA_FIELD_NAME, .doc = "the rule's name, or that of the group whose setting it is"},
    {HA_AT(HaPlacement, kind), HA_FIELD_WORD, .end = HA_PLACEMENT_KINDS, .word = ha_placement_kind_word,
        .doc = "what the rule asks for"},
    {HA_AT(HaPlacement, strength), HA_FIELD_WORD, .end = HA_RULE_STRENGTHS, .word = ha_rule_strength_word,
        .doc = "how strictly it applies"},
    {HA_AT(HaPlacement, apart_by), HA_FIELD_WORD, .end = HA_APART_BYS, .word = ha_apart_by_word,
        .doc = "whether apart means different hosts or different sites"},
    {HA_AT(HaPlacement, vms), HA_FIELD_VM, HA_FIELD_EXACT, .list = HA_PLACEMENT_VMS_MAX,
        .doc = "the VMs that it names"},
    {HA_AT(HaPlacement, groups), HA_FIELD_NAME, HA_FIELD_EXACT, .list = HA_PLACEMENT_GROUPS_MAX,
        .doc = "the groups to whose VMs it applies"},
    {HA_AT(HaPlacement, hosts), HA_FIELD_NODE, HA_FIELD_EXACT, .list = HA_NODES_MAX,
        .doc = "the hosts of only-on, not-on and prefer"},
    {HA_AT(HaPlacement, sites), HA_FIELD_SITE, HA_FIELD_EXACT, .list = HA_NODES_MAX,
        .doc = "sites whose hosts count as well"},
    {HA_AT(HaPlacement, enabled), HA_FIELD_YES_NO, .doc = "a disabled rule has no effect"},
    {NULL},
};
const HaRecord ha_placement_record = {placement_fields, sizeof(HaPlacement), (GDestroyNotify)ha_placement_free};
const HaField *const ha_placement_fields = placement_fields + 1;

static const struct {
    const char *word, *demand, *noun, *group_noun;
} kinds[HA_PLACEMENT_KINDS] = {
    [HA_PLACEMENT_APART] = {"apart", "apart", "anti-affinity", "anti-affinity"},
    [HA_PLACEMENT_TOGETHER] = {"together", "together", "affinity", "affinity"},
    [HA_PLACEMENT_ONLY_ON] = {"only-on", "only on", "only-on", "only_on rule"},
    [HA_PLACEMENT_NOT_ON] = {"not-on", "not on", "not-on", NULL},
    [HA_PLACEMENT_PREFER] = {"prefer", "prefer", "prefer", "prefer rule"},
};

const char *ha_placement_kind_word(HaPlacementKind kind)
{
    g_assert(kind < HA_PLACEMENT_KINDS);
    return kinds[kind].word;
}

HaPlacement *ha_placement_new(const char *name, HaPlacementKind kind)
{
    HaPlacement *rule = ha_record_new(&ha_placement_record);

    rule->name = g_strdup(name);
    rule->kind = kind;
    rule->enabled = TRUE;
    return rule;
}

HaPlacement *ha_placement_copy(const HaPlacement *rule)
{
    return ha_record_copy(&ha_placement_record, rule);
}

void ha_placement_free(HaPlacement *rule)
{
    ha_record_free(&ha_placement_record, rule);
}

GPtrArray *ha_placement_list_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_placement_free);
}

void ha_placement_sort(HaPlacement *rule)
{
    for (const HaField *field = ha_placement_fields; field->key; field++)
        if (field->list)
            ha_strings_unique(*HA_FIELD_AT(GPtrArray *, rule, field));
}

gboolean ha_placement_equal(const HaPlacement *a, const HaPlacement *b)
{
    return ha_record_equal(&ha_placement_record, a, b);
}

char *ha_placement_flaw(const HaPlacement *rule)
{
    gboolean places = rule->hosts->len || rule->sites->len;

    if (rule->kind >= HA_PLACEMENT_KINDS)
        return g_strdup("it has no kind; choose one of apart, together, only-on, not-on and prefer");
    const char *word = kinds[rule->kind].word;
    if (!rule->vms->len && !rule->groups->len)
        return g_strdup("it applies to no VM; name VMs or groups");
    if (ha_placement_relates(rule) && places)
        return g_strdup_printf("'%s' takes no hosts or sites; use a second rule for them", word);
    if (!ha_placement_relates(rule) && !places)
        return g_strdup_printf("'%s' needs hosts or sites; name at least one", word);
    if (rule->apart_by == HA_APART_BY_SITE && rule->kind != HA_PLACEMENT_APART)
        return g_strdup_printf("'%s' cannot go by site; only 'apart' can, and rules about hosts can name sites", word);
    return NULL;
}

/* ---- in the CIB ---- */

char *ha_placement_format(const HaPlacement *rule)
{
    GString *text = g_string_new(NULL);

    g_string_append_printf(text, "%s %s%s%s%s", ha_placement_kind_word(rule->kind),
        ha_rule_strength_word(rule->strength), rule->apart_by == HA_APART_BY_SITE ? " by=site" : "",
        rule->enabled ? "" : " disabled", rule->pending ? " pending" : "");
    for (const HaField *field = ha_placement_fields; field->key; field++) {
        const GPtrArray *names = field->list ? *HA_FIELD_AT(GPtrArray *, rule, field) : NULL;
        for (guint i = 0; names && i < names->len; i++) {
            if (i == 0)
                g_string_append_printf(text, " %s", field->key);
            g_string_append_c(text, i ? ',' : '=');
            g_string_append_uri_escaped(text, names->pdata[i], NULL, FALSE);
        }
    }
    return g_string_free(text, FALSE);
}

static void parse_list(HaPlacement *rule, const HaField *field, const char *text)
{
    g_auto(GStrv) names = g_strsplit(text, ",", -1);

    for (guint i = 0; names[i] && (*HA_FIELD_AT(GPtrArray *, rule, field))->len < field->list; i++) {
        g_autofree char *name = g_uri_unescape_string(names[i], NULL);
        if (name && ha_field_check(field)(name))
            ha_field_add(field, rule, g_steal_pointer(&name));
    }
}

static void parse_word(HaPlacement *rule, const char *word)
{
    ha_rule_strength_parse(word, &rule->strength);
    if (g_str_equal(word, "by=site"))
        rule->apart_by = HA_APART_BY_SITE;
    rule->enabled &= !g_str_equal(word, "disabled");
    rule->pending |= g_str_equal(word, "pending");
    for (const HaField *field = ha_placement_fields; field->key; field++)
        if (field->list && g_str_has_prefix(word, field->key) && word[strlen(field->key)] == '=')
            parse_list(rule, field, word + strlen(field->key) + 1);
}

HaPlacement *ha_placement_parse(const char *property, const char *value)
{
    if (!g_str_has_prefix(property, HA_PLACEMENT_PROPERTY) || !ha_name_check(property + strlen(HA_PLACEMENT_PROPERTY)))
        return NULL;
    g_auto(GStrv) words = g_strsplit(value ? value : "", " ", -1);
    g_autoptr(HaPlacement) rule = ha_placement_new(property + strlen(HA_PLACEMENT_PROPERTY), HA_PLACEMENT_KINDS);
    if (!ha_field_set_word(ha_placement_fields, rule, words[0]))
        return NULL;
    for (guint i = 1; words[i]; i++)
        parse_word(rule, words[i]);
    ha_placement_sort(rule);
    g_autofree char *flaw = ha_placement_flaw(rule);
    return flaw ? NULL : g_steal_pointer(&rule);
}

gboolean ha_placement_rename_vm(HaPlacement *rule, const char *old_name, const char *new_name)
{
    guint index = 0;

    if (!g_ptr_array_find_with_equal_func(rule->vms, old_name, g_str_equal, &index))
        return FALSE;
    g_ptr_array_remove_index(rule->vms, index);
    if (new_name)
        g_ptr_array_add(rule->vms, g_strdup(new_name));
    ha_placement_sort(rule);
    return TRUE;
}

/* ---- a group's settings ---- */

gboolean ha_placement_of_group(const HaGroup *group, guint which, HaPlacement *ret_rule)
{
    static const GPtrArray empty = {0};
    GPtrArray *none = (GPtrArray *)&empty;
    gboolean has[HA_PLACEMENTS_OF_GROUP] = {
        group->affinity != HA_AFFINITY_NONE, group->only_on->len > 0, ha_group_has_preference(group)};

    if (!has[which])
        return FALSE;
    *ret_rule = (HaPlacement){
        group->name, .vms = none, .groups = none, .hosts = none, .sites = none, .enabled = TRUE, .of_group = TRUE};
    if (which == 0) {
        ret_rule->kind = group->affinity == HA_AFFINITY_APART ? HA_PLACEMENT_APART : HA_PLACEMENT_TOGETHER;
        ret_rule->strength = group->affinity_strength;
        ret_rule->apart_by = ha_group_apart_by_site(group) ? HA_APART_BY_SITE : HA_APART_BY_HOST;
    } else if (which == 1) {
        ret_rule->kind = HA_PLACEMENT_ONLY_ON;
        ret_rule->strength = group->only_on_strength;
        ret_rule->hosts = group->only_on;
    } else {
        ret_rule->kind = HA_PLACEMENT_PREFER;
        ret_rule->strength = group->prefer_strength;
        ret_rule->hosts = group->prefer;
        ret_rule->sites = group->prefer_site;
    }
    return TRUE;
}

/* ---- what it means ---- */

gboolean ha_placement_relates(const HaPlacement *rule)
{
    return rule->kind == HA_PLACEMENT_APART || rule->kind == HA_PLACEMENT_TOGETHER;
}

gboolean ha_placement_binds(const HaPlacement *rule)
{
    return rule->kind == HA_PLACEMENT_TOGETHER && rule->strength == HA_RULE_HARD;
}

gboolean ha_placement_by_site(const HaPlacement *rule)
{
    return rule->apart_by == HA_APART_BY_SITE;
}

gint ha_placement_side(const HaPlacement *rule, const char *vm, const char *group)
{
    guint index = 0;

    group = group ? group : HA_GROUP_DEFAULT;
    if (rule->of_group)
        return g_str_equal(rule->name, group) ? 0 : -1;
    if (g_ptr_array_find_with_equal_func(rule->vms, vm, g_str_equal, &index))
        return (gint)index;
    if (g_ptr_array_find_with_equal_func(rule->groups, group, g_str_equal, &index))
        return (gint)(rule->vms->len + index);
    return -1;
}

gboolean ha_placement_pairs(const HaPlacement *rule, gint side_a, gint side_b)
{
    return rule->kind != HA_PLACEMENT_APART || side_a != side_b || (!rule->vms->len && rule->groups->len <= 1);
}

gboolean ha_placement_accepts(const HaPlacement *rule, const char *node, const char *site)
{
    gboolean named = ha_strings_find(rule->hosts, node) || (site && ha_strings_find(rule->sites, site));

    return named != (rule->kind == HA_PLACEMENT_NOT_ON);
}

gboolean ha_placement_bans(const HaPlacement *rule)
{
    return (rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON) &&
           rule->strength == HA_RULE_HARD && !rule->pending;
}

gint ha_placement_score(const HaPlacement *rule)
{
    if (rule->kind == HA_PLACEMENT_PREFER)
        return rule->strength == HA_RULE_HARD ? HA_SCORE_PREFER_HARD : HA_SCORE_PREFER;
    return rule->pending ? HA_SCORE_APART_HARD : HA_SCORE_ONLY_ON;
}

/* ---- words ---- */

char *ha_placement_owner(const HaPlacement *rule)
{
    return g_strconcat(rule->of_group ? "group " : "rule ", rule->name, NULL);
}

char *ha_placement_title(const HaPlacement *rule)
{
    return g_strdup_printf("the %s %s%s %s %s", ha_rule_strength_word(rule->strength),
        rule->of_group ? kinds[rule->kind].group_noun : kinds[rule->kind].noun,
        ha_placement_by_site(rule) ? " by site" : "", rule->of_group ? "of group" : "rule", rule->name);
}

static void add_names(GString *text, const char *prefix, const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s%s", text->len ? ", " : "", prefix, (const char *)names->pdata[i]);
}

char *ha_placement_demand(const HaPlacement *rule)
{
    g_autoptr(GString) places = g_string_new(ha_placement_by_site(rule) ? "by site" : NULL);

    add_names(places, "", rule->hosts);
    add_names(places, "site ", rule->sites);
    return g_strconcat(kinds[rule->kind].demand, places->len ? " " : "", places->str, NULL);
}

char *ha_placement_subjects(const HaPlacement *rule)
{
    if (rule->of_group)
        return g_strconcat("@", rule->name, NULL);
    GString *text = g_string_new(NULL);
    add_names(text, "", rule->vms);
    add_names(text, "@", rule->groups);
    return g_string_free(text, FALSE);
}

char *ha_placement_text(const HaPlacement *rule)
{
    g_autofree char *subjects = ha_placement_subjects(rule), *demand = ha_placement_demand(rule);

    return g_strdup_printf(
        "%s: %s, %s%s", subjects, ha_rule_strength_word(rule->strength), demand, rule->enabled ? "" : ", disabled");
}
