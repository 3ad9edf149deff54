/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_coupling.h"

#include "agent/core/model/ha_config.h"
#include "agent/io/cib/io_cib_location.h"
#include "agent/io/cib/io_cib_pairs.h"
#include "agent/local/io_cib_history.h"
#include "agent/local/io_cib_xml.h"

/* A resource that a constraint names, or that shares a Pacemaker group with one. */
typedef struct {
    const char *id;
    HaConfigVm *vm;           /* nullable */
    const xmlNode *xml;       /* nullable: of a resource that is not a VM */
    const xmlNode *primitive; /* nullable: that resource, or the last of its group; a clone has none */
    const char *node;         /* nullable: where that primitive is active */
    GArray *with, *after;     /* Link: the resources that have to move with it, and those that it starts after */
    GArray *followers;        /* Link: dependents that move with it, but have no say in where it runs */
    GArray *restarts;         /* Link: the running VMs that Pacemaker restarts when it moves */
} Resource;

typedef struct {
    Resource *to;
    const char *constraint; /* NULL within a group */
} Link;

typedef struct {
    const xmlNode *cib;
    GHashTable *vms;
    GHashTable *resources; /* id -> Resource, owned */
    GPtrArray *named;      /* Resource*: the VMs among them */
    GHashTable *located;   /* id -> HaConfigVm, owned: holds the location constraints of each of the others */
} Graph;

/* ---- resources ---- */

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

/* Returns: borrowed, nullable: a resource at the top level, or in a group. */
static const xmlNode *find_resource(const xmlNode *parent, const char *id)
{
    for (const xmlNode *child = io_xml_child(parent, NULL); child; child = io_xml_next(child, NULL)) {
        if (io_xml_attr_is(child, "id", id))
            return child;
        const xmlNode *member = io_xml_is(child, "group") ? io_xml_find(child, "primitive", "id", id) : NULL;
        if (member)
            return member;
    }
    return NULL;
}

/* Its own meta attribute, or that of its template, of its group or of the defaults. Returns: borrowed, nullable. */
static const char *meta_of(const Graph *graph, const Resource *resource, const char *name)
{
    const xmlNode *configuration = io_xml_child(graph->cib, "configuration"), *xml = resource->xml;
    const char *template = io_xml_attr(xml, "template");
    const xmlNode *owners[] = {
        xml,
        template ? io_xml_find(io_xml_child(configuration, "resources"), "template", "id", template) : NULL,
        xml ? xml->parent : NULL,
        io_xml_child(configuration, "rsc_defaults"),
    };
    const char *value = NULL;

    for (gsize i = 0; !value && i < G_N_ELEMENTS(owners); i++)
        value = io_xml_value(owners[i], "meta_attributes", name);
    return value;
}

static void resource_free(Resource *resource)
{
    g_array_unref(resource->with);
    g_array_unref(resource->after);
    g_array_unref(resource->followers);
    g_array_unref(resource->restarts);
    g_free(resource);
}

static void add_link(GArray *links, Resource *to, const char *constraint)
{
    Link link = {to, constraint};

    g_array_append_val(links, link);
}

static Resource *add_resource(const Graph *graph, const char *id, const xmlNode *xml)
{
    Resource *resource = g_new(Resource, 1);

    *resource = (Resource){id, g_hash_table_lookup(graph->vms, id), xml, io_xml_is(xml, "primitive") ? xml : NULL,
        .with = g_array_new(FALSE, FALSE, sizeof(Link)), .after = g_array_new(FALSE, FALSE, sizeof(Link)),
        .followers = g_array_new(FALSE, FALSE, sizeof(Link)), .restarts = g_array_new(FALSE, FALSE, sizeof(Link))};
    resource->node = resource->primitive ? host_of(graph->cib, id) : NULL;
    g_hash_table_insert(graph->resources, (char *)id, resource);
    if (resource->vm)
        g_ptr_array_add(graph->named, resource);
    else
        g_hash_table_insert(graph->located, (char *)id, ha_config_vm_new(id));
    return resource;
}

static void add_group(const Graph *graph, const xmlNode *xml)
{
    Resource *group = add_resource(graph, io_xml_attr(xml, "id"), xml);

    for (const xmlNode *child = io_xml_child(xml, "primitive"); child; child = io_xml_next(child, "primitive")) {
        const char *id = io_xml_attr(child, "id");
        if (!id || g_hash_table_contains(graph->vms, id) || g_hash_table_contains(graph->resources, id))
            continue;
        Resource *member = add_resource(graph, id, child);
        add_link(group->with, member, NULL);
        add_link(member->with, group, NULL);
        group->primitive = child;
        group->node = member->node ? member->node : group->node;
    }
}

static Resource *resource_of(const Graph *graph, const char *id)
{
    if (g_hash_table_contains(graph->resources, id))
        return g_hash_table_lookup(graph->resources, id);
    const xmlNode *resources = io_xml_path(graph->cib, "configuration", "resources", NULL);
    const xmlNode *xml = g_hash_table_contains(graph->vms, id) ? NULL : find_resource(resources, id);
    const xmlNode *group = xml && io_xml_is(xml->parent, "group") ? xml->parent : xml;
    const char *group_id = io_xml_is(group, "group") ? io_xml_attr(group, "id") : NULL;
    if (group_id && !g_hash_table_contains(graph->resources, group_id))
        add_group(graph, group);
    Resource *resource = g_hash_table_lookup(graph->resources, id);
    return resource ? resource : add_resource(graph, id, xml);
}

/* ---- links ---- */

/* Pacemaker stops a dependent without influence, rather than keep the primary where both can run. */
static gboolean has_influence(const Graph *graph, const IoCibPair *pair, const Resource *dependent)
{
    const char *influence = io_xml_attr(pair->constraint, "influence");

    if (dependent->vm)
        return TRUE;
    influence = influence ? influence : meta_of(graph, dependent, "critical");
    return !influence || io_xml_true(influence);
}

static void link_pair(const Graph *graph, const IoCibPair *pair)
{
    Resource *dependent = resource_of(graph, pair->dependent), *primary = resource_of(graph, pair->primary);
    const char *constraint = io_xml_attr(pair->constraint, "id");

    if (pair->kind != IO_CIB_PAIR_APART)
        add_link(pair->kind == IO_CIB_PAIR_WITH ? dependent->with : dependent->after, primary, constraint);
    if (pair->kind == IO_CIB_PAIR_WITH)
        add_link(has_influence(graph, pair, dependent) ? primary->with : primary->followers, dependent, constraint);
}

/* A resource that is stopped passes nothing on, and neither does a clone. */
static gboolean passes_on(const Resource *resource)
{
    return resource->vm ? resource->vm->wanted_running : resource->node != NULL;
}

typedef enum {
    BY_ORDER,
    BY_COLOCATION,
    BY_MOVE, /* by colocations, also those without influence */
} Path;

/* Returns: (transfer full) Link: all that @start reaches, each with the constraint by which that path leaves @start. */
static GArray *reach(const Resource *start, Path path)
{
    GArray *reached = g_array_new(FALSE, FALSE, sizeof(Link));
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);

    g_hash_table_add(seen, (Resource *)start);
    for (guint i = 0; i <= reached->len; i++) {
        Link from = i ? g_array_index(reached, Link, i - 1) : (Link){(Resource *)start, NULL};
        const GArray *links = path == BY_ORDER ? from.to->after : from.to->with;
        guint n = links->len + (path == BY_MOVE ? from.to->followers->len : 0);
        for (guint j = 0; (!i || passes_on(from.to)) && j < n; j++) {
            const Link *link = j < links->len ? &g_array_index(links, Link, j)
                                              : &g_array_index(from.to->followers, Link, j - links->len);
            if (g_hash_table_add(seen, link->to))
                add_link(reached, link->to, i ? from.constraint : link->constraint);
        }
    }
    return reached;
}

static gboolean has_link(const GArray *links, const Resource *to)
{
    for (guint i = 0; i < links->len; i++)
        if (g_array_index(links, Link, i).to == to)
            return TRUE;
    return FALSE;
}

/* The live migration of a first resource, such as another VM, restarts nothing. */
static gboolean moves_by_restart(const Resource *resource)
{
    return resource->primitive && !io_xml_true(io_xml_value(resource->primitive, "meta_attributes", "allow-migrate"));
}

static void link_restarts(Resource *vm)
{
    g_autoptr(GArray) after = reach(vm, BY_ORDER);

    for (guint i = 0; vm->vm->wanted_running && i < after->len; i++) {
        Resource *first = g_array_index(after, Link, i).to;
        if (first->node && moves_by_restart(first))
            add_link(first->restarts, vm, NULL);
    }
}

/* Returns: borrowed, nullable: a VM that a move of @resource restarts. The VMs that move with it do not count if
 * @planned is one of them, since a plan treats their restarts like its own. */
static const char *restarted_by(const Resource *resource, const Resource *planned)
{
    g_autoptr(GArray) moving = reach(resource, BY_MOVE);

    add_link(moving, (Resource *)resource, NULL);
    for (guint i = 0; i < moving->len; i++) {
        const GArray *restarts = g_array_index(moving, Link, i).to->restarts;
        for (guint j = 0; j < restarts->len; j++) {
            const Resource *vm = g_array_index(restarts, Link, j).to;
            if (!planned || (vm != planned && !has_link(moving, vm)))
                return vm->vm->name;
        }
    }
    return NULL;
}

/* ---- couplings ---- */

/* @holds: its location constraints and its stickiness count for the VM. */
static void couple_resource(
    const Graph *graph, const Resource *vm, HaCouplingKind kind, const Link *link, gboolean holds)
{
    const Resource *resource = link->to;
    const HaConfigVm *located = g_hash_table_lookup(graph->located, resource->id);
    const char *managed = meta_of(graph, resource, "is-managed");
    HaConfigCoupling *coupling = ha_config_vm_couple(vm->vm, kind, link->constraint, resource->id);

    coupling->restarts = g_strdup(restarted_by(resource, kind == HA_COUPLING_WITH_RESOURCE ? vm : NULL));
    coupling->node = g_strdup(resource->node);
    coupling->unmanaged = (managed && !io_xml_true(managed)) || io_xml_true(meta_of(graph, resource, "maintenance"));
    if (!holds)
        return;
    coupling->sticky = io_xml_score(meta_of(graph, resource, "resource-stickiness")) >= IO_CIB_INFINITY;
    coupling->banned = g_ptr_array_ref(located->banned);
    coupling->tied = g_ptr_array_ref(located->tied);
}

/* A primary is placed first, and so makes way for a VM's pin. A dependent that cannot leave keeps the VM away. */
static void couple_apart(const Graph *graph, const IoCibPair *pair)
{
    Resource *dependent = resource_of(graph, pair->dependent), *primary = resource_of(graph, pair->primary);
    const char *constraint = io_xml_attr(pair->constraint, "id");

    if (dependent->vm && primary->vm) {
        ha_config_vm_couple(dependent->vm, HA_COUPLING_APART, constraint, primary->vm->name);
        ha_config_vm_couple(primary->vm, HA_COUPLING_APART, constraint, dependent->vm->name);
    } else if (dependent->vm) {
        couple_resource(graph, dependent, HA_COUPLING_APART_RESOURCE, &(Link){primary, constraint}, FALSE);
    } else if (primary->vm && has_influence(graph, pair, dependent)) {
        couple_resource(graph, primary, HA_COUPLING_APART_RESOURCE, &(Link){dependent, constraint}, TRUE);
    }
}

static void couple_reached(const Graph *graph, const Resource *start)
{
    g_autoptr(GArray) with = reach(start, BY_COLOCATION), after = reach(start, BY_ORDER);

    for (guint i = 0; i < after->len; i++) {
        const Link *link = &g_array_index(after, Link, i);
        if (!moves_by_restart(link->to))
            continue;
        gboolean on_top = has_link(with, link->to) || has_link(start->followers, link->to);
        HaCouplingKind kind = on_top ? HA_COUPLING_ON_TOP : HA_COUPLING_AFTER;
        ha_config_vm_couple(start->vm, kind, link->constraint, link->to->id)->node = g_strdup(link->to->node);
    }
    for (guint i = 0; i < with->len; i++) {
        const Link *link = &g_array_index(with, Link, i);
        if (link->to->vm)
            ha_config_vm_couple(start->vm, HA_COUPLING_WITH, link->constraint, link->to->vm->name);
        else if (link->to->node || !link->to->primitive)
            couple_resource(graph, start, HA_COUPLING_WITH_RESOURCE, link, TRUE);
    }
    for (guint i = 0; i < start->followers->len; i++) {
        const Link *link = &g_array_index(start->followers, Link, i);
        if (restarted_by(link->to, start))
            couple_resource(graph, start, HA_COUPLING_WITH_RESOURCE, link, FALSE);
    }
}

void io_cib_coupling_decode(const xmlNode *cib, GHashTable *vms)
{
    g_autoptr(GArray) pairs = io_cib_pairs_read(cib, vms);
    g_autoptr(GHashTable) resources =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)resource_free);
    g_autoptr(GHashTable) located =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)ha_config_vm_free);
    g_autoptr(GPtrArray) named = g_ptr_array_new();
    const Graph graph = {cib, vms, resources, named, located};

    for (guint i = 0; i < pairs->len; i++)
        link_pair(&graph, &g_array_index(pairs, IoCibPair, i));
    if (named->len && g_hash_table_size(located))
        io_cib_location_decode(cib, located);
    for (guint i = 0; i < named->len; i++)
        link_restarts(named->pdata[i]);
    for (guint i = 0; i < named->len; i++)
        couple_reached(&graph, named->pdata[i]);
    for (guint i = 0; i < pairs->len; i++)
        if (g_array_index(pairs, IoCibPair, i).kind == IO_CIB_PAIR_APART)
            couple_apart(&graph, &g_array_index(pairs, IoCibPair, i));
}
