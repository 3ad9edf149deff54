/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_clone.h"

#include "agent/io/cib/io_cib_name.h"
#include "agent/io/cib/io_cib_tag.h"
#include "agent/local/io_cib_xml.h"

/* ---- reading ---- */

typedef struct {
    HaConfig *config;
    GHashTable *resources; /* ID -> element of <resources> */
    GHashTable *tags;      /* likewise */
    GHashTable *tagged;    /* of io_cib_tag_read */
    const xmlNode *constraint;
} Reader;

/* One side of a constraint. */
typedef struct {
    const char *id, *action;
} End;

static void find_mounts(const xmlNode *node, const char **directory, guint *n_mounts)
{
    for (const xmlNode *child = io_xml_child(node, NULL); child; child = io_xml_next(child, NULL)) {
        if (io_xml_is(child, "group")) {
            find_mounts(child, directory, n_mounts);
        } else if (io_xml_is(child, "primitive") && io_xml_attr_is(child, "type", "Filesystem")) {
            *directory = *directory ? *directory : io_xml_value(child, "instance_attributes", "directory");
            (*n_mounts)++;
        }
    }
}

static gboolean is_optional(const xmlNode *constraint)
{
    const char *kind = io_xml_attr(constraint, "kind"), *score = io_xml_attr(constraint, "score");
    return kind ? !g_str_equal(kind, "Mandatory") : score && io_xml_score(score) == 0;
}

static gboolean is_symmetrical(const xmlNode *constraint)
{
    const char *said = io_xml_attr(constraint, "symmetrical");
    return !io_xml_attr_is(constraint, "kind", "Serialize") && (!said || io_xml_true(said));
}

static void add_vm(const Reader *reader, const char *id, const char *clone, guint forms)
{
    const xmlNode *vm = id ? g_hash_table_lookup(reader->resources, id) : NULL;
    if (io_xml_is(vm, "primitive") && io_cib_tag_group_of(vm, reader->tagged))
        g_ptr_array_add(reader->config->clone_orders,
            ha_clone_order_new(io_cib_name_of(vm), clone, io_xml_attr(reader->constraint, "id"), forms));
}

static void add_pair(const Reader *reader, End first, End then)
{
    if (!first.id || !then.id || !g_str_equal(first.action, then.action))
        return;
    gboolean starts = g_str_equal(first.action, "start"), optional = is_optional(reader->constraint);
    const char *clone = starts ? first.id : then.id, *vms = starts ? then.id : first.id;
    if ((!starts && !g_str_equal(first.action, "stop")) ||
        !io_xml_is(g_hash_table_lookup(reader->resources, clone), "clone"))
        return;
    guint start = optional ? HA_CLONE_START_OPTIONAL : HA_CLONE_START_MANDATORY;
    guint stop = optional ? HA_CLONE_STOP_OPTIONAL : HA_CLONE_STOP_MANDATORY;
    guint one = starts ? start : stop, forms = is_symmetrical(reader->constraint) ? start | stop : one;
    add_vm(reader, vms, clone, forms);
    const xmlNode *member = io_xml_child(g_hash_table_lookup(reader->tags, vms), "obj_ref");
    for (; member; member = io_xml_next(member, "obj_ref"))
        add_vm(reader, io_xml_attr(member, "id"), clone, forms);
}

static End end_of(const xmlNode *ref)
{
    const char *action = io_xml_attr(ref->parent, "action");
    return (End){io_xml_attr(ref, "id"), action ? action : "start"};
}

static void add_followers(const Reader *reader, const xmlNode *ref, const xmlNode *follower)
{
    for (; follower; follower = io_xml_next(follower, "resource_ref"))
        add_pair(reader, end_of(ref), end_of(follower));
}

static void read_set(const Reader *reader, const xmlNode *set)
{
    const char *sequential = io_xml_attr(set, "sequential");
    for (const xmlNode *ref = io_xml_child(set, "resource_ref"); ref; ref = io_xml_next(ref, "resource_ref")) {
        if (!sequential || io_xml_true(sequential))
            add_followers(reader, ref, io_xml_next(ref, "resource_ref"));
        add_followers(reader, ref, io_xml_child(io_xml_next(set, "resource_set"), "resource_ref"));
    }
}

static void read_constraint(const Reader *reader)
{
    const xmlNode *constraint = reader->constraint;
    const char *first = io_xml_attr(constraint, "first-action"), *then = io_xml_attr(constraint, "then-action");
    first = first ? first : "start";
    add_pair(reader, (End){io_xml_attr(constraint, "first"), first},
        (End){io_xml_attr(constraint, "then"), then ? then : first});
    for (const xmlNode *set = io_xml_child(constraint, "resource_set"); set; set = io_xml_next(set, "resource_set"))
        read_set(reader, set);
}

void io_cib_clone_decode(const xmlNode *cib, GHashTable *tagged, HaConfig *config)
{
    const xmlNode *configuration = io_xml_child(cib, "configuration");
    const xmlNode *resources = io_xml_child(configuration, "resources");
    for (const xmlNode *clone = io_xml_child(resources, "clone"); clone; clone = io_xml_next(clone, "clone")) {
        const char *directory = NULL;
        guint n_mounts = 0;
        find_mounts(clone, &directory, &n_mounts);
        if (io_xml_attr(clone, "id"))
            g_ptr_array_add(config->clones, ha_clone_new(io_xml_attr(clone, "id"), directory, n_mounts));
    }
    const xmlNode *order = io_xml_child(io_xml_child(configuration, "constraints"), "rsc_order");
    if (config->clones->len == 0 || !order)
        return;
    g_autoptr(GHashTable) by_id = io_xml_index(resources), tags = io_xml_index(io_xml_child(configuration, "tags"));
    for (; order; order = io_xml_next(order, "rsc_order"))
        if (io_xml_attr(order, "id"))
            read_constraint(&(Reader){config, by_id, tags, tagged, order});
}

/* ---- writing ---- */

/* Both IDs may contain every character that could separate them, so the clone's is hashed. */
void io_cib_clone_order(const IoCibBuild *build, const char *vm, const char *clone)
{
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, clone, -1);
    g_autofree char *id = g_strdup_printf("hactl-clone-%.8s-%s", hash, vm);
    xmlNode *order = io_cib_build_child(io_cib_build_section(build, "constraints"), "rsc_order", id);
    io_cib_build_prop(order, "first", vm);
    io_cib_build_prop(order, "first-action", "stop");
    io_cib_build_prop(order, "then", clone);
    io_cib_build_prop(order, "then-action", "stop");
    io_cib_build_prop(order, "kind", "Mandatory");
    io_cib_build_prop(order, "symmetrical", "false");
}

void io_cib_clone_unorder(const IoCibBuild *build, const char *vm, const char *clone)
{
    g_autofree char *first = io_xml_quote(vm), *then = io_xml_quote(clone);
    io_cib_build_remove(
        build, "constraints/rsc_order[starts-with(@id, 'hactl-clone-') and @first=%s and @then=%s]", first, then);
}
