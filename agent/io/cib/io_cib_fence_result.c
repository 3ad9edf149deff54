/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_fence_result.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/local/io_cib_xml.h"

/* Pacemaker's op-status. */
enum { OP_PENDING = -1, OP_DONE = 0, OP_CANCELLED = 1 };

/* A probe asks the host's own fencer whether it knows the device, and nobody's BMC. */
static gboolean is_answer(const xmlNode *op)
{
    gboolean monitor = io_xml_attr_is(op, "operation", "monitor");
    return (monitor && io_xml_attr_int(op, "interval", 0) != 0) || io_xml_attr_is(op, "operation", "start");
}

static void take_op(const char *device, const char *node, const xmlNode *op, HaConfig *config)
{
    const char *key = io_xml_attr(op, "transition-key");
    gint64 status = io_xml_attr_int(op, "op-status", OP_CANCELLED);
    if (!key || !is_answer(op) || status == OP_CANCELLED)
        return;
    gboolean good = status == OP_DONE && io_xml_attr_int(op, "rc-code", -1) == 0;
    HaFenceOutcome outcome = status == OP_PENDING ? HA_FENCE_ASKED : good ? HA_FENCE_ANSWERED : HA_FENCE_SILENT;
    g_ptr_array_add(config->fence_results,
        ha_fence_result_new(device, node, key, outcome, good ? NULL : io_xml_attr(op, "exit-reason")));
}

static void take_node(const xmlNode *state, const char *node, HaConfig *config)
{
    const xmlNode *resource = io_xml_child(io_xml_path(state, "lrm", "lrm_resources", NULL), "lrm_resource");
    for (; resource; resource = io_xml_next(resource, "lrm_resource")) {
        const char *id = io_xml_attr(resource, "id");
        const xmlNode *op = io_xml_child(resource, "lrm_rsc_op");
        for (; id && io_xml_attr_is(resource, "class", "stonith") && op; op = io_xml_next(op, "lrm_rsc_op"))
            take_op(id, node, op, config);
    }
}

void io_cib_fence_result_decode(const xmlNode *cib, HaConfig *config)
{
    const xmlNode *state = io_xml_child(io_xml_child(cib, "status"), "node_state");
    for (; state; state = io_xml_next(state, "node_state")) {
        const HaConfigNode *node = ha_sorted_find(config->nodes, io_xml_attr(state, "uname"));
        if (node && node->state == HA_NODE_ONLINE)
            take_node(state, node->node, config);
    }
}
