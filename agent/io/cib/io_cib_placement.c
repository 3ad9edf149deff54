/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_placement.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/io/cib/io_cib_tag.h"
#include "agent/local/io_cib_xml.h"

/* @value: NULL if the property is removed. */
static void take_property(const IoCibBuild *build, GPtrArray *rules, const char *property, const char *value)
{
    guint index = 0;

    if (!property || !g_str_has_prefix(property, HA_PLACEMENT_PROPERTY))
        return;
    if (ha_sorted_index(rules, property + strlen(HA_PLACEMENT_PROPERTY), &index))
        g_ptr_array_remove_index(rules, index);
    HaPlacement *rule = ha_placement_parse(property, value);
    if (!rule)
        return;
    for (guint i = 0; i < rule->vms->len; i++) {
        g_autofree char *name = rule->vms->pdata[i];
        rule->vms->pdata[i] = io_cib_name_id(build->cib, name);
    }
    ha_sorted_put(rules, rule);
}

static GPtrArray *rules_after(const IoCibBuild *build, const GPtrArray *changes)
{
    const xmlNode *properties = io_xml_path(build->cib, "configuration", "crm_config", NULL);
    const xmlNode *set = io_xml_child(properties, "cluster_property_set");
    GPtrArray *rules = ha_placement_list_new();

    for (; set; set = io_xml_next(set, "cluster_property_set"))
        for (const xmlNode *one = io_xml_child(set, "nvpair"); one; one = io_xml_next(one, "nvpair"))
            take_property(build, rules, io_xml_attr(one, "name"), io_xml_attr(one, "value"));
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_PROPERTY_SET || change->kind == HA_CHANGE_PROPERTY_DROP)
            take_property(build, rules, change->name, change->value);
    }
    return rules;
}

HaPlacements *io_cib_placement_after(
    const IoCibBuild *build, const GPtrArray *changes, const GPtrArray *members, const GPtrArray *groups)
{
    g_autoptr(GPtrArray) rules = rules_after(build, changes);

    if (!rules->len)
        return NULL;
    HaPlacements *placements = ha_placements_new(g_steal_pointer(&rules));
    for (guint i = 0; i < members->len; i++) {
        const IoCibMember *member = members->pdata[i];
        ha_placements_add_vm(placements, member->vm, member->group);
    }
    ha_placements_link(placements, groups);
    return placements;
}

/* The set's score outranks the stickiness of the VM's group, but not that of a mark. */
void io_cib_placement_stick(const IoCibBuild *build, const HaPlacements *placements, const GPtrArray *members)
{
    for (guint i = 0; i < members->len; i++) {
        const char *vm = ((const IoCibMember *)members->pdata[i])->vm;
        g_autofree char *set_id = g_strconcat("hactl-sticky-", vm, NULL);
        const xmlNode *now = io_xml_find(io_cib_build_vm(build, vm), "meta_attributes", "id", set_id);
        gboolean sticky = ha_placements_is_sticky(placements, vm);
        if (now && !sticky) {
            g_autoptr(GPtrArray) parts = g_ptr_array_new();
            g_ptr_array_add(parts, (gpointer)now);
            io_cib_build_remove_parts(build, vm, parts);
        } else if (!now && sticky) {
            g_autofree char *id = g_strconcat("hactl-sticky.value.", vm, NULL);
            xmlNode *set = io_cib_build_child(io_cib_build_resource(build, "primitive", vm), "meta_attributes", set_id);
            io_cib_build_prop(set, "score", "1");
            io_cib_build_nvpair(set, id, "resource-stickiness", G_STRINGIFY(HA_SCORE_STICKINESS_RULE));
        }
    }
}
