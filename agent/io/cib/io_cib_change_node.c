/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_change_node.h"

#include "agent/core/model/ha_site.h"
#include "agent/io/cib/io_cib_change_status.h"
#include "agent/local/io_cib_xml.h"

static gboolean set_node_attribute(const IoCibBuild *build, const char *node, const char *nvpair_id, const char *name,
    const char *value, GError **error)
{
    const xmlNode *nodes = io_xml_path(build->cib, "configuration", "nodes", NULL);
    const xmlNode *existing = io_xml_find(nodes, "node", "uname", node);
    const char *id = io_xml_attr(existing, "id");
    if (!id) {
        g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE,
            "host %s is no longer in the cluster's configuration; check whether it was removed in the meantime", node);
        return FALSE;
    }
    xmlNode *element = io_cib_build_child(io_cib_build_section(build, "nodes"), "node", id);
    io_cib_build_prop(element, "uname", node);
    g_autofree char *set_id = g_strconcat("nodes-", id, NULL);
    g_autofree char *standby_id = g_strdup_printf("nodes-%s-standby", id);
    io_cib_build_attribute(
        existing, element, "instance_attributes", set_id, nvpair_id ? nvpair_id : standby_id, name, value);
    return TRUE;
}

static void remove_node_attribute(const IoCibBuild *build, const char *node, const char *name)
{
    g_autofree char *uname = io_xml_quote(node);
    io_cib_build_remove(build, "nodes/node[@uname=%s]/instance_attributes/nvpair[@name='%s']", uname, name);
}

gboolean io_cib_change_node_wish_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    g_autofree char *drain_id = g_strconcat("hactl-drain-", change->node, NULL);
    g_autofree char *health_id = g_strconcat("hactl-health-", change->node, NULL);
    g_autofree char *score = g_strdup_printf("%d", HA_SCORE_REPEL);
    HaWish wish = {0};
    ha_wish_parse(change->value, &wish);
    gboolean drains = wish.kind == HA_WISH_DRAIN;
    ha_wish_clear(&wish);
    if (!set_node_attribute(build, change->node, drain_id, "hactl-drain", change->value, error))
        return FALSE;
    if (drains)
        return set_node_attribute(build, change->node, health_id, "#health-hactl", score, error);
    remove_node_attribute(build, change->node, "#health-hactl");
    return TRUE;
}

gboolean io_cib_change_node_wish_clear(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_node_attribute(build, change->node, "hactl-drain");
    remove_node_attribute(build, change->node, "#health-hactl");
    return TRUE;
}

gboolean io_cib_change_node_alerts_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    g_autofree char *alerts_id = g_strconcat("hactl-alerts-", change->node, NULL);
    g_autofree char *health_id = g_strconcat("hactl-health-", change->node, NULL);
    g_autofree char *score = g_strdup_printf("%d", HA_SCORE_REPEL);
    if (!change->value)
        remove_node_attribute(build, change->node, "hactl-alerts");
    else if (!set_node_attribute(build, change->node, alerts_id, "hactl-alerts", change->value, error))
        return FALSE;
    if (change->repels)
        return set_node_attribute(build, change->node, health_id, "#health-hactl", score, error);
    remove_node_attribute(build, change->node, "#health-hactl");
    return TRUE;
}

gboolean io_cib_change_node_site_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    g_autofree char *id = g_strconcat("hactl-site-", change->node, NULL);
    if (!change->value)
        remove_node_attribute(build, change->node, HA_SITE_ATTRIBUTE);
    return !change->value || set_node_attribute(build, change->node, id, HA_SITE_ATTRIBUTE, change->value, error);
}

gboolean io_cib_change_node_standby_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    return set_node_attribute(build, change->node, NULL, "standby", "on", error);
}

gboolean io_cib_change_node_standby_clear(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_node_attribute(build, change->node, "standby");
    io_cib_change_status_drop_standby(build, change->node);
    return TRUE;
}
