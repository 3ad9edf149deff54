/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_pairs.h"

#include "agent/local/io_cib_xml.h"

typedef struct {
    const xmlNode *configuration, *constraint;
    GHashTable *vms;
    GArray *pairs;
} Reader;

/* ---- members ---- */

const xmlNode *io_cib_pairs_set(const xmlNode *set)
{
    const char *id = io_xml_attr(set, "id-ref");
    const xmlNode *constraint = id ? io_xml_child(set->parent->parent, NULL) : NULL;

    for (; constraint; constraint = io_xml_next(constraint, NULL)) {
        const xmlNode *found = io_xml_find(constraint, "resource_set", "id", id);
        if (found)
            return found;
    }
    return set;
}

static void add_id(GPtrArray *ids, const xmlNode *element)
{
    if (io_xml_attr(element, "id"))
        g_ptr_array_add(ids, (char *)io_xml_attr(element, "id"));
}

static void add_derived(GPtrArray *ids, const xmlNode *parent, const char *template)
{
    for (const xmlNode *child = io_xml_child(parent, NULL); child; child = io_xml_next(child, NULL))
        if (io_xml_is(child, "group"))
            add_derived(ids, child, template);
        else if (io_xml_attr_is(child, "template", template))
            add_id(ids, child);
}

/* @id: nullable. Returns: whether it names a tag or a template, which stands for its resources. */
static gboolean add_named(const Reader *reader, GPtrArray *ids, const char *id)
{
    const xmlNode *resources = io_xml_child(reader->configuration, "resources");

    if (!id)
        return FALSE;
    gboolean is_vm = g_hash_table_contains(reader->vms, id);
    const xmlNode *tag = is_vm ? NULL : io_xml_find(io_xml_child(reader->configuration, "tags"), "tag", "id", id);
    gboolean is_template = !is_vm && io_xml_find(resources, "template", "id", id);
    for (const xmlNode *ref = io_xml_child(tag, "obj_ref"); ref; ref = io_xml_next(ref, "obj_ref"))
        add_id(ids, ref);
    if (is_template)
        add_derived(ids, resources, id);
    else if (!tag)
        g_ptr_array_add(ids, (char *)id);
    return tag || is_template;
}

/* Returns: (transfer container) char*. */
static GPtrArray *members_of(const Reader *reader, const xmlNode *set)
{
    GPtrArray *ids = g_ptr_array_new();

    for (const xmlNode *ref = io_xml_child(set, "resource_ref"); ref; ref = io_xml_next(ref, "resource_ref"))
        add_named(reader, ids, io_xml_attr(ref, "id"));
    return ids;
}

typedef enum { ALL, FIRST, LAST } Part;

/* Returns: (transfer container) char*. */
static GPtrArray *part_of(const Reader *reader, const xmlNode *set, Part part)
{
    GPtrArray *ids = members_of(reader, set);

    if (part != ALL && ids->len > 1)
        g_ptr_array_remove_range(ids, part == FIRST ? 1 : 0, ids->len - 1);
    return ids;
}

static void add_pair(const Reader *reader, IoCibPairKind kind, const char *dependent, const char *primary)
{
    IoCibPair pair = {kind, reader->constraint, dependent, primary};

    if (!g_str_equal(dependent, primary))
        g_array_append_val(reader->pairs, pair);
}

static void add_pairs(const Reader *reader, IoCibPairKind kind, const GPtrArray *dependents, const GPtrArray *primaries)
{
    for (guint i = 0; i < dependents->len; i++)
        for (guint j = 0; j < primaries->len; j++)
            add_pair(reader, kind, dependents->pdata[i], primaries->pdata[j]);
}

static gboolean is_default(const xmlNode *element, const char *name, const char *value)
{
    return !io_xml_attr(element, name) || io_xml_attr_is(element, name, value);
}

static gboolean is_true_by_default(const xmlNode *element, const char *name)
{
    return !io_xml_attr(element, name) || io_xml_true(io_xml_attr(element, name));
}

/* ---- colocations ---- */

/* Returns: FALSE if the score is finite. */
static gboolean kind_of(const xmlNode *scored, IoCibPairKind *ret_kind)
{
    gint score = io_xml_score(io_xml_attr(scored, "score"));

    if (ABS(score) < IO_CIB_INFINITY)
        return FALSE;
    *ret_kind = score > 0 ? IO_CIB_PAIR_WITH : IO_CIB_PAIR_APART;
    return TRUE;
}

/* Each member runs with the one before it, or apart from all before it. */
static void colocate_within(const Reader *reader, const xmlNode *set)
{
    IoCibPairKind kind;

    if (!is_true_by_default(set, "sequential") || !kind_of(io_xml_attr(set, "score") ? set : reader->constraint, &kind))
        return;
    g_autoptr(GPtrArray) ids = members_of(reader, set);
    gboolean reversed = kind == IO_CIB_PAIR_WITH && !is_default(set, "ordering", "group");
    for (guint i = 1; i < ids->len; i++)
        for (guint j = kind == IO_CIB_PAIR_WITH ? i - 1 : 0; j < i; j++)
            add_pair(reader, kind, ids->pdata[reversed ? j : i], ids->pdata[reversed ? i : j]);
}

/* Unlike the members of a set, a set depends on the one after it. */
static void colocate_sets(const Reader *reader, const xmlNode *set, const xmlNode *next)
{
    IoCibPairKind kind;

    if (!kind_of(reader->constraint, &kind))
        return;
    g_autoptr(GPtrArray) dependents = part_of(reader, set, is_true_by_default(set, "sequential") ? FIRST : ALL);
    g_autoptr(GPtrArray) primaries = part_of(reader, next, is_true_by_default(next, "sequential") ? LAST : ALL);
    add_pairs(reader, kind, dependents, primaries);
}

/* Pacemaker ignores a colocation of two tags, and the node-attribute of one with a tag. */
static void colocate_ends(const Reader *reader)
{
    g_autoptr(GPtrArray) dependents = g_ptr_array_new(), primaries = g_ptr_array_new();
    gboolean many_dependents = add_named(reader, dependents, io_xml_attr(reader->constraint, "rsc"));
    gboolean many_primaries = add_named(reader, primaries, io_xml_attr(reader->constraint, "with-rsc"));
    gboolean by_host = many_dependents || many_primaries || is_default(reader->constraint, "node-attribute", "#uname");
    IoCibPairKind kind;

    if (by_host && !(many_dependents && many_primaries) && kind_of(reader->constraint, &kind))
        add_pairs(reader, kind, dependents, primaries);
}

/* ---- orders ---- */

/* Without symmetry, the stop of the first resource leaves the second running. @set: nullable; it may have a kind. */
static gboolean restarts_follower(const xmlNode *order, const xmlNode *set)
{
    const char *kind = io_xml_attr(io_xml_attr(set, "kind") ? set : order, "kind");
    const char *score = io_xml_attr(order, "score");

    return (kind ? g_str_equal(kind, "Mandatory") : !score || io_xml_score(score)) &&
           is_true_by_default(order, "symmetrical");
}

static void order_within(const Reader *reader, const xmlNode *set)
{
    if (!restarts_follower(reader->constraint, set) || !is_true_by_default(set, "sequential") ||
        !is_default(set, "action", "start"))
        return;
    g_autoptr(GPtrArray) ids = members_of(reader, set);
    for (guint i = 1; i < ids->len; i++)
        add_pair(reader, IO_CIB_PAIR_AFTER, ids->pdata[i], ids->pdata[i - 1]);
}

/* Here Pacemaker takes a set as sequential only if it says so. With require-all=false, no single member is needed. */
static void order_sets(const Reader *reader, const xmlNode *set, const xmlNode *next)
{
    if (!restarts_follower(reader->constraint, NULL) || !is_true_by_default(set, "require-all") ||
        !is_default(set, "action", "start") || !is_default(next, "action", "start"))
        return;
    g_autoptr(GPtrArray) primaries = part_of(reader, set, io_xml_true(io_xml_attr(set, "sequential")) ? LAST : ALL);
    g_autoptr(GPtrArray) dependents = part_of(reader, next, io_xml_true(io_xml_attr(next, "sequential")) ? FIRST : ALL);
    add_pairs(reader, IO_CIB_PAIR_AFTER, dependents, primaries);
}

static void order_ends(const Reader *reader)
{
    const xmlNode *order = reader->constraint;
    g_autoptr(GPtrArray) dependents = g_ptr_array_new(), primaries = g_ptr_array_new();

    if (!restarts_follower(order, NULL) || !is_default(order, "first-action", "start") ||
        !is_default(order, "then-action", "start"))
        return;
    add_named(reader, dependents, io_xml_attr(order, "then"));
    add_named(reader, primaries, io_xml_attr(order, "first"));
    add_pairs(reader, IO_CIB_PAIR_AFTER, dependents, primaries);
}

/* ---- the whole ---- */

static void read_constraint(const Reader *reader)
{
    gboolean orders = io_xml_is(reader->constraint, "rsc_order");
    const xmlNode *child = io_xml_child(reader->constraint, "resource_set"), *previous = NULL;

    if (!child)
        (orders ? order_ends : colocate_ends)(reader);
    for (; child; child = io_xml_next(child, "resource_set")) {
        const xmlNode *set = io_cib_pairs_set(child);
        (orders ? order_within : colocate_within)(reader, set);
        if (previous)
            (orders ? order_sets : colocate_sets)(reader, previous, set);
        previous = set;
    }
}

GArray *io_cib_pairs_read(const xmlNode *cib, GHashTable *vms)
{
    Reader reader = {io_xml_child(cib, "configuration"), NULL, vms, g_array_new(FALSE, FALSE, sizeof(IoCibPair))};

    reader.constraint = io_xml_child(io_xml_child(reader.configuration, "constraints"), NULL);
    for (; reader.constraint; reader.constraint = io_xml_next(reader.constraint, NULL)) {
        const char *id = io_xml_attr(reader.constraint, "id");
        if (id && !g_str_has_prefix(id, "hactl-") &&
            (io_xml_is(reader.constraint, "rsc_colocation") || io_xml_is(reader.constraint, "rsc_order")))
            read_constraint(&reader);
    }
    return reader.pairs;
}
