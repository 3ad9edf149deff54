/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_mark.h"

#include "agent/core/model/ha_anchor.h"
#include "agent/local/io_cib_xml.h"

static xmlNode *add_comparison(
    xmlNode *rule, const char *vm, const char *attribute, const char *operation, const char *value)
{
    g_autofree char *id = g_strdup_printf("hactl-anchor.%s.%s", operation, vm);
    xmlNode *expression = io_cib_build_child(rule, "expression", id);

    io_cib_build_prop(expression, "attribute", attribute);
    io_cib_build_prop(expression, "operation", operation);
    io_cib_build_prop(expression, "type", "string");
    io_cib_build_prop(expression, "value", value);
    return expression;
}

/* For a missing attribute, "ne" is true. */
static void add_anchor(const IoCibBuild *build, xmlNode *set, const HaChange *change)
{
    g_auto(HaMark) mark = ha_mark_parse(change->name);
    g_autofree char *source_id = g_strconcat("hactl-moving.anchor.", change->vm, NULL);
    g_autofree char *location_id = g_strconcat(HA_ANCHOR_LOCATION, change->vm, NULL);
    g_autofree char *rule_id = g_strconcat("hactl-anchor.rule.", change->vm, NULL);
    g_autofree char *release = g_strconcat(HA_ANCHOR_RELEASE, change->vm, NULL);
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, mark.id);
    xmlNode *location = io_cib_build_child(io_cib_build_section(build, "constraints"), "rsc_location", location_id);
    xmlNode *rule = io_cib_build_child(location, "rule", rule_id);

    io_cib_build_nvpair(set, source_id, HA_ANCHOR_META, mark.from);
    io_cib_build_prop(location, "rsc", change->vm);
    io_cib_build_prop(rule, "score", G_STRINGIFY(HA_ANCHOR_SCORE));
    io_cib_build_prop(add_comparison(rule, change->vm, "#uname", "eq", HA_ANCHOR_META), "value-source", "meta");
    add_comparison(rule, change->vm, release, "ne", id);
}

/* The set's score outranks the stickiness of the VM's group. */
void io_cib_mark_set(const IoCibBuild *build, xmlNode *primitive, const HaChange *change)
{
    g_autofree char *set_id = g_strconcat(HA_MARK_SET, change->vm, NULL);
    g_autofree char *mark_id = g_strconcat("hactl-moving.mark.", change->vm, NULL);
    g_autofree char *stay_id = g_strconcat("hactl-moving.stay.", change->vm, NULL);
    g_autofree char *location_id = g_strconcat(HA_MARK_LOCATION, change->vm, NULL);
    xmlNode *set = io_cib_build_child(primitive, "meta_attributes", set_id);
    xmlNode *location = io_cib_build_child(io_cib_build_section(build, "constraints"), "rsc_location", location_id);

    io_cib_build_prop(set, "score", "INFINITY");
    io_cib_build_nvpair(set, mark_id, HA_MARK_META, change->name);
    io_cib_build_nvpair(set, stay_id, "resource-stickiness", "INFINITY");
    io_cib_build_prop(location, "rsc", change->vm);
    io_cib_build_prop(location, "node", change->node);
    io_cib_build_prop(location, "score", G_STRINGIFY(HA_MARK_SCORE));
    if (ha_anchor_is_in(change->name))
        add_anchor(build, set, change);
}

gboolean io_cib_mark_clear(const IoCibBuild *build, const char *vm)
{
    g_autofree char *set_id = g_strconcat(HA_MARK_SET, vm, NULL),
                    *location_id = g_strconcat(HA_MARK_LOCATION, vm, NULL);
    const xmlNode *constraints = io_xml_path(build->cib, "configuration", "constraints", NULL);

    if (!io_xml_find(io_cib_build_vm(build, vm), "meta_attributes", "id", set_id) &&
        !io_xml_find(constraints, "rsc_location", "id", location_id))
        return FALSE;
    g_autofree char *id = io_xml_quote(vm), *set = io_xml_quote(set_id), *location = io_xml_quote(location_id);
    io_cib_build_remove(
        build, "constraints/rsc_location[@id=%s or @id=concat('" HA_ANCHOR_LOCATION "', %s)]", location, id);
    io_cib_build_remove(build, "resources/primitive[@id=%s]/meta_attributes[@id=%s]", id, set);
    return TRUE;
}
