/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_coupling.h"

#include "agent/core/model/ha_config.h"
#include "agent/local/io_cib_history.h"
#include "agent/local/io_cib_xml.h"

static HaConfigVm *vm_of(GHashTable *vms, const xmlNode *constraint, const char *end)
{
    const char *id = io_xml_attr(constraint, end);

    return id ? g_hash_table_lookup(vms, id) : NULL;
}

static gboolean is_default(const xmlNode *constraint, const char *name, const char *value)
{
    return !io_xml_attr(constraint, name) || io_xml_attr_is(constraint, name, value);
}

/* Returns: the score of a mandatory colocation by host, else 0. */
static gint mandatory_score(const xmlNode *colocation)
{
    const char *text = io_xml_attr(colocation, "score");
    gint score = text ? io_xml_score(text) : 0;

    return ABS(score) >= IO_CIB_INFINITY && is_default(colocation, "node-attribute", "#uname") ? score : 0;
}

static void read_colocation(const xmlNode *colocation, GHashTable *vms)
{
    HaConfigVm *one = vm_of(vms, colocation, "rsc"), *other = vm_of(vms, colocation, "with-rsc");
    gint score = mandatory_score(colocation);

    if (!one || !other || one == other || !score)
        return;
    HaCouplingKind kind = score > 0 ? HA_COUPLING_WITH : HA_COUPLING_APART;
    ha_config_vm_couple(one, kind, io_xml_attr(colocation, "id"), other->name);
    ha_config_vm_couple(other, kind, io_xml_attr(colocation, "id"), one->name);
}

/* Returns: borrowed, nullable: the primitive that @id names, or that starts last in the group @id. */
static const xmlNode *primitive_of(const xmlNode *resources, const char *id)
{
    const xmlNode *found = io_xml_find(resources, "primitive", "id", id);

    for (const xmlNode *group = io_xml_child(resources, "group"); group && !found; group = io_xml_next(group, "group"))
        for (const xmlNode *member = io_xml_child(group, "primitive"); member;
             member = io_xml_next(member, "primitive"))
            if (io_xml_attr_is(group, "id", id) || io_xml_attr_is(member, "id", id))
                found = member;
    return found;
}

/* Returns: borrowed, nullable. */
static const char *host_of(const xmlNode *cib, const char *id)
{
    const xmlNode *state = io_xml_child(io_xml_child(cib, "status"), "node_state");

    for (; state; state = io_xml_next(state, "node_state")) {
        const char *node = io_xml_attr(state, "uname");
        const xmlNode *resource =
            io_xml_find(io_xml_path(state, "lrm", "lrm_resources", NULL), "lrm_resource", "id", id);
        IoCibHistory history;
        if (!node || !resource || !io_cib_history_read(resource, node, &history))
            continue;
        gboolean active = history.place->active;
        ha_config_place_free(history.place);
        if (active)
            return node;
    }
    return NULL;
}

static gboolean are_colocated(const xmlNode *constraints, const char *one, const char *other)
{
    const xmlNode *it = io_xml_child(constraints, "rsc_colocation");

    for (; it; it = io_xml_next(it, "rsc_colocation"))
        if (mandatory_score(it) > 0 && ((io_xml_attr_is(it, "rsc", one) && io_xml_attr_is(it, "with-rsc", other)) ||
                                           (io_xml_attr_is(it, "rsc", other) && io_xml_attr_is(it, "with-rsc", one))))
            return TRUE;
    return FALSE;
}

/* Without symmetry, the stop of the first resource leaves the second running. */
static gboolean restarts_follower(const xmlNode *order)
{
    const char *score = io_xml_attr(order, "score"), *symmetrical = io_xml_attr(order, "symmetrical");

    return is_default(order, "kind", "Mandatory") && (!score || io_xml_score(score)) &&
           (!symmetrical || io_xml_true(symmetrical)) && is_default(order, "first-action", "start") &&
           is_default(order, "then-action", "start");
}

/* The live migration of a first resource, such as another VM, restarts nothing. */
static void read_order(const xmlNode *cib, const xmlNode *order, GHashTable *vms)
{
    HaConfigVm *vm = vm_of(vms, order, "then");
    const char *first = io_xml_attr(order, "first");

    if (!vm || !first || vm_of(vms, order, "first") || !restarts_follower(order))
        return;
    const xmlNode *primitive = primitive_of(io_xml_path(cib, "configuration", "resources", NULL), first);
    const char *id = primitive ? io_xml_attr(primitive, "id") : NULL;
    if (!id || io_xml_true(io_xml_value(primitive, "meta_attributes", "allow-migrate")))
        return;
    gboolean on_top = are_colocated(order->parent, first, io_xml_attr(order, "then"));
    ha_config_vm_couple(vm, on_top ? HA_COUPLING_ON_TOP : HA_COUPLING_AFTER, io_xml_attr(order, "id"), first)->node =
        g_strdup(host_of(cib, id));
}

void io_cib_coupling_decode(const xmlNode *cib, GHashTable *vms)
{
    const xmlNode *constraint = io_xml_child(io_xml_path(cib, "configuration", "constraints", NULL), NULL);

    for (; constraint; constraint = io_xml_next(constraint, NULL)) {
        const char *id = io_xml_attr(constraint, "id");
        if (!id || g_str_has_prefix(id, "hactl-"))
            continue;
        if (io_xml_is(constraint, "rsc_colocation"))
            read_colocation(constraint, vms);
        else if (io_xml_is(constraint, "rsc_order"))
            read_order(cib, constraint, vms);
    }
}
