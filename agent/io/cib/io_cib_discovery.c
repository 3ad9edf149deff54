/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_discovery.h"

#include "agent/local/io_cib_history.h"
#include "agent/local/io_cib_xml.h"

#define ID "hactl-probes"

gboolean io_cib_discovery_is_limited(const xmlNode *cib)
{
    return io_xml_find(io_xml_path(cib, "configuration", "constraints", NULL), "rsc_location", "id", ID) != NULL;
}

static xmlNode *add_rule(xmlNode *parent, const char *id, const char *joined_by)
{
    xmlNode *rule = io_cib_build_child(parent, "rule", id);
    io_cib_build_prop(rule, "score", "0");
    io_cib_build_prop(rule, "boolean-op", joined_by);
    return rule;
}

static void add_comparison(xmlNode *rule, const char *operation, const char *meta)
{
    g_autofree char *id = g_strconcat(ID ".", operation, NULL);
    xmlNode *expression = io_cib_build_child(rule, "expression", id);
    io_cib_build_prop(expression, "attribute", "#uname");
    io_cib_build_prop(expression, "operation", operation);
    io_cib_build_prop(expression, "type", "string");
    io_cib_build_prop(expression, "value", meta);
    io_cib_build_prop(expression, "value-source", "meta");
}

/* For a missing attribute "ne" is true, whereas "lt" and "gt" are both false. */
void io_cib_discovery_limit(const IoCibBuild *build)
{
    xmlNode *location = io_cib_build_child(io_cib_build_section(build, "constraints"), "rsc_location", ID);
    io_cib_build_prop(location, "rsc-pattern", ".");
    io_cib_build_prop(location, "resource-discovery", "never");
    xmlNode *neither = add_rule(location, ID ".neither", "and");
    xmlNode *other = add_rule(neither, ID ".other", "or");
    add_comparison(other, "lt", IO_CIB_DISCOVERY_ON);
    add_comparison(other, "gt", IO_CIB_DISCOVERY_ON);
    add_comparison(neither, "ne", IO_CIB_DISCOVERY_ALSO);
}

void io_cib_discovery_free(const IoCibBuild *build)
{
    io_cib_build_remove(build, "constraints/rsc_location[@id='" ID "']");
}

static gboolean is_active(const xmlNode *state, const char *id)
{
    const xmlNode *resource = io_xml_find(io_xml_path(state, "lrm", "lrm_resources", NULL), "lrm_resource", "id", id);
    IoCibHistory history;
    if (!resource || !io_cib_history_read(resource, "", &history))
        return FALSE;
    gboolean active = history.place->active;
    ha_config_place_free(history.place);
    return active;
}

static gboolean is_active_elsewhere(const xmlNode *cib, const char *id, const char *on, const char *also)
{
    const xmlNode *state = io_xml_child(io_xml_child(cib, "status"), "node_state");
    for (; state; state = io_xml_next(state, "node_state")) {
        const char *node = io_xml_attr(state, "uname");
        if (g_strcmp0(node, on) != 0 && g_strcmp0(node, also) != 0 && is_active(state, id))
            return TRUE;
    }
    return FALSE;
}

void io_cib_discovery_widen(const xmlNode *cib, const char *id, gboolean always, IoCibWrite *write)
{
    const xmlNode *vm = io_xml_find(io_xml_path(cib, "configuration", "resources", NULL), "primitive", "id", id);
    const char *on = io_xml_value(vm, "meta_attributes", IO_CIB_DISCOVERY_ON);
    if (!on || !io_cib_discovery_is_limited(cib))
        return;
    if (!always && !is_active_elsewhere(cib, id, on, io_xml_value(vm, "meta_attributes", IO_CIB_DISCOVERY_ALSO)))
        return;
    g_autofree char *quoted = io_xml_quote(id), *before = write->remove_path;
    write->remove_path =
        g_strdup_printf("%s%s/cib/configuration/resources/primitive[@id=%s]/meta_attributes/nvpair[@name='%s']",
            before ? before : "", before ? " | " : "", quoted, IO_CIB_DISCOVERY_ON);
}
