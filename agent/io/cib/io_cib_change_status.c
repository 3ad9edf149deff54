/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_change_status.h"

#include <string.h>

#include "agent/local/io_cib_xml.h"

static const xmlNode *transient_set(const xmlNode *state)
{
    return io_xml_path(state, "transient_attributes", "instance_attributes", NULL);
}

static void remove_transient(const IoCibBuild *build, const char *node, const char *name)
{
    const char *argv[] = {"attrd_updater", "--delete", "--name", name, "--node", node, NULL};
    g_ptr_array_add(build->write->tools, g_strdupv((char **)argv));
}

void io_cib_change_status_drop_standby(const IoCibBuild *build, const char *node)
{
    const xmlNode *state = io_xml_find(io_xml_child(build->cib, "status"), "node_state", "uname", node);
    if (io_xml_find(transient_set(state), "nvpair", "name", "standby"))
        remove_transient(build, node, "standby");
}

/* fail-count-VM#start_0, last-failure-VM#start_0 */
static gboolean is_failure_of(const char *attribute, const char *vm)
{
    static const char *const prefixes[] = {"fail-count-", "last-failure-"};
    for (gsize i = 0; attribute && i < G_N_ELEMENTS(prefixes); i++) {
        const char *rest = attribute + strlen(prefixes[i]);
        if (g_str_has_prefix(attribute, prefixes[i]) && g_str_has_prefix(rest, vm) && rest[strlen(vm)] == '#')
            return TRUE;
    }
    return FALSE;
}

void io_cib_change_status_drop_failures(const IoCibBuild *build, const char *vm)
{
    const xmlNode *state = io_xml_child(io_xml_child(build->cib, "status"), "node_state");
    for (; state; state = io_xml_next(state, "node_state")) {
        const xmlNode *nvpair = io_xml_child(transient_set(state), "nvpair");
        for (; nvpair; nvpair = io_xml_next(nvpair, "nvpair")) {
            const char *name = io_xml_attr(nvpair, "name");
            const char *node = io_xml_attr(state, "uname");
            if (node && is_failure_of(name, vm))
                remove_transient(build, node, name);
        }
    }
}
