/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_mark.h"

#include "agent/io/cib/io_cib_xml.h"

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
    io_cib_build_remove(build, "constraints/rsc_location[@id=%s]", location);
    io_cib_build_remove(build, "resources/primitive[@id=%s]/meta_attributes[@id=%s]", id, set);
    return TRUE;
}
