/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_disarm.h"

#include "agent/core/model/ha_option.h"
#include "agent/local/io_cib_xml.h"

#define SET "hactl-disarm"
#define PAUSED "paused by hactl disarm"

void io_cib_disarm_decode(const xmlNode *properties, HaDisarm *ret_disarm)
{
    const xmlNode *set = io_xml_find(properties, "cluster_property_set", "id", SET);
    gboolean on = io_xml_true(io_xml_attr(io_xml_find(set, "nvpair", "name", "maintenance-mode"), "value"));
    ha_disarm_parse(on ? io_xml_attr(io_xml_find(set, "nvpair", "name", SET), "value") : NULL, ret_disarm);
    if (set && !ret_disarm->until_s)
        ret_disarm->until_s = 1; /* long over: the leader takes away what is left of it */
}

/* Pacemaker takes the set "cib-bootstrap-options" first, whatever the scores: an explicit "false" there, which is the
 * default, would outweigh ours. */
static void remove_default(const IoCibBuild *build)
{
    const xmlNode *properties = io_xml_path(build->cib, "configuration", "crm_config", NULL);
    const char *by_hand = io_xml_property(properties, "maintenance-mode");
    if (by_hand && !ha_option_read(HA_OPTION_MAINTENANCE_MODE, by_hand))
        io_cib_build_remove(build, "crm_config/cluster_property_set[@id!='" SET "']/nvpair[@name='maintenance-mode']");
}

static void put_set(xmlNode *properties, const char *text)
{
    HaDisarm disarm;
    ha_disarm_parse(text, &disarm);
    g_autoptr(GDateTime) until = g_date_time_new_from_unix_utc(disarm.until_s);
    g_autofree char *end = g_date_time_format(until, "%Y-%m-%d %H:%M:%SZ");
    xmlNode *set = io_cib_build_child(properties, "cluster_property_set", SET);
    io_cib_build_prop(set, "score", "INFINITY");
    xmlNode *rule = io_cib_build_child(set, "rule", SET "-rule");
    io_cib_build_prop(rule, "score", "0");
    xmlNode *date = io_cib_build_child(rule, "date_expression", SET "-end");
    io_cib_build_prop(date, "operation", "lt");
    io_cib_build_prop(date, "end", end);
    io_cib_build_nvpair(set, SET "-maintenance", "maintenance-mode", "true");
    io_cib_build_nvpair(set, SET "-note", SET, text);
    ha_disarm_clear(&disarm);
}

void io_cib_disarm_set(const IoCibBuild *build, const char *text)
{
    put_set(io_cib_build_section(build, "crm_config"), text);
    remove_default(build);
}

gboolean io_cib_disarm_extend(xmlNode *cib, const char *text)
{
    xmlNode *properties = io_xml_path(cib, "configuration", "crm_config", NULL);
    if (!io_xml_find(properties, "cluster_property_set", "id", SET))
        return FALSE;
    put_set(properties, text);
    return TRUE;
}

void io_cib_disarm_clear(const IoCibBuild *build)
{
    io_cib_build_remove(build, "crm_config/cluster_property_set[@id='" SET "']");
}

static const xmlNode *monitor_of(const xmlNode *primitive)
{
    return io_xml_find(io_xml_child(primitive, "operations"), "op", "name", "monitor");
}

HaMonitor io_cib_disarm_monitor(const xmlNode *primitive)
{
    const xmlNode *op = monitor_of(primitive);
    const char *id = io_xml_attr(op, "id"), *enabled = io_xml_attr(op, "enabled");
    if (!id || !g_str_has_prefix(id, "hactl-"))
        return HA_MONITOR_FOREIGN;
    if (!enabled || io_xml_true(enabled))
        return HA_MONITOR_ON;
    return io_xml_attr_is(op, "description", PAUSED) ? HA_MONITOR_PAUSED : HA_MONITOR_FOREIGN;
}

/* A meta attribute could expire by a rule, but the fencer's time grows with the square of their number. */
void io_cib_disarm_monitor_set(const IoCibBuild *build, const char *vm, gboolean on)
{
    const xmlNode *primitive = io_cib_build_vm(build, vm);
    if (io_cib_disarm_monitor(primitive) == HA_MONITOR_FOREIGN)
        return;
    xmlNode *operations = io_cib_build_child(io_cib_build_resource(build, "primitive", vm), "operations", NULL);
    xmlNode *op = io_cib_build_child(operations, "op", io_xml_attr(monitor_of(primitive), "id"));
    io_cib_build_prop(op, "enabled", on ? "true" : "false");
    io_cib_build_prop(op, "description", on ? "" : PAUSED);
}
