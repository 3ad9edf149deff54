/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_rules_named.h"

#include "agent/core/model/ha_colocations.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_tag.h"

static xmlNode *G_GNUC_PRINTF(3, 4) add(xmlNode *parent, const char *tag, const char *id_format, ...)
{
    va_list args;
    va_start(args, id_format);
    g_autofree char *id = g_strdup_vprintf(id_format, args);
    va_end(args);
    xmlNode *child = xmlNewChild(parent, NULL, BAD_CAST tag, NULL);

    io_cib_build_prop(child, "id", id);
    return child;
}

static void set_score(xmlNode *element, gint score)
{
    g_autofree char *text = g_strdup_printf("%d", score);

    io_cib_build_prop(element, "score", text);
}

/* The ids of the parts are KIND.NUMBER and @suffix. @ids: char*; sorted here. Returns: its rule. */
static xmlNode *add_location(xmlNode *constraints, const char *kind, const char *suffix, GPtrArray *ids)
{
    xmlNode *location = add(constraints, "rsc_location", "hactl-rule-%s%s", kind, suffix);
    xmlNode *set = add(location, "resource_set", "hactl-rule-%s.set%s", kind, suffix);

    ha_strings_unique(ids);
    for (guint i = 0; i < ids->len; i++)
        add(set, "resource_ref", "%s", (const char *)ids->pdata[i]);
    return add(location, "rule", "hactl-rule-%s.0%s", kind, suffix);
}

/* ---- rules about hosts ---- */

static void add_places(
    xmlNode *rule, const char *suffix, const char *attribute, gboolean named, const GPtrArray *values)
{
    for (guint i = 0; i < values->len; i++) {
        xmlNode *expression = add(rule, "expression", "hactl-rule-hosts.%lu%s", xmlChildElementCount(rule) + 1, suffix);
        io_cib_build_prop(expression, "attribute", attribute);
        io_cib_build_prop(expression, "operation", named ? "eq" : "ne");
        io_cib_build_prop(expression, "value", values->pdata[i]);
        io_cib_build_prop(expression, "type", "string"); /* sites "1" and "01" differ */
    }
}

/* A ban applies to the hosts that the rule rejects, and a finite score to those that it accepts. */
static void put_hosts(xmlNode *constraints, const HaPlacements *placements, const HaPlacement *placement)
{
    g_autoptr(GPtrArray) members = ha_placements_members(placements, placement);
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *suffix = g_strconcat("-", placement->name, NULL);
    gboolean bans = ha_placement_bans(placement), named = bans == (placement->kind == HA_PLACEMENT_NOT_ON);

    for (guint i = 0; i < members->len; i++) {
        const HaPlacedVm *vm = members->pdata[i];
        g_ptr_array_add(
            ids, ha_strings_find(placement->groups, vm->group) ? io_cib_tag_id(vm->group) : g_strdup(vm->vm));
    }
    if (!ids->len)
        return;
    xmlNode *rule = add_location(constraints, "hosts", suffix, ids);
    if (bans)
        io_cib_build_prop(rule, "score", "-INFINITY");
    else
        set_score(rule, ha_placement_score(placement));
    io_cib_build_prop(rule, "boolean-op", named ? "or" : "and");
    add_places(rule, suffix, "#uname", named, placement->hosts);
    add_places(rule, suffix, HA_SITE_ATTRIBUTE, named, placement->sites);
}

/* ---- affinity and anti-affinity ---- */

static void put_floor(xmlNode *constraints, const GArray *pairs)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new();

    for (guint i = 0; i < pairs->len; i++) {
        const HaColocation *pair = &g_array_index(pairs, HaColocation, i);
        if (pair->score >= 0)
            continue;
        g_ptr_array_add(ids, (gpointer)pair->vm);
        g_ptr_array_add(ids, (gpointer)pair->with);
    }
    if (!ids->len)
        return;
    xmlNode *rule = add_location(constraints, "floor", "", ids);
    xmlNode *everywhere = add(rule, "expression", "hactl-rule-floor.1");
    set_score(rule, HA_SCORE_RULE_FLOOR);
    io_cib_build_prop(everywhere, "attribute", "#uname");
    io_cib_build_prop(everywhere, "operation", "defined");
}

/* Pairs are numbered by their owner, so that a change of one rule leaves the ids of the others alone. */
static void put_pairs(xmlNode *constraints, const GArray *pairs)
{
    g_autoptr(GHashTable) counts = g_hash_table_new(NULL, NULL);

    for (guint i = 0; i < pairs->len; i++) {
        const HaColocation *pair = &g_array_index(pairs, HaColocation, i);
        guint number = GPOINTER_TO_UINT(g_hash_table_lookup(counts, pair->owner)) + 1;
        xmlNode *colocation = add(constraints, "rsc_colocation", "hactl-rule-%s.%u-%s",
            pair->of_group ? "link" : "pair", number, pair->owner);
        g_hash_table_insert(counts, (gpointer)pair->owner, GUINT_TO_POINTER(number));
        set_score(colocation, pair->score);
        io_cib_build_prop(colocation, "rsc", pair->vm);
        io_cib_build_prop(colocation, "with-rsc", pair->with);
        if (pair->by_site)
            io_cib_build_prop(colocation, "node-attribute", HA_SITE_ATTRIBUTE);
        if (!pair->influence)
            io_cib_build_prop(colocation, "influence", "false");
    }
}

void io_cib_rules_named_put(xmlNode *constraints, const HaPlacements *placements, const GPtrArray *groups)
{
    g_autoptr(GArray) pairs = ha_colocations_new(placements, groups, NULL);
    HaPlacementIter iter = ha_placements_all(placements, NULL);

    HA_EACH_PLACEMENT (rule, iter)
        if (!ha_placement_relates(rule))
            put_hosts(constraints, placements, rule);
    put_pairs(constraints, pairs);
    put_floor(constraints, pairs);
}
