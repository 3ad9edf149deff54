/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_excerpt.h"

#include "agent/io/cib/io_cib_copy.h"
#include "agent/io/cib/io_cib_text.h"
#include "agent/local/io_cib_xml.h"

/* A "resource" is a child of <resources>: a group or a clone stays or goes as a whole. Strings are the CIB's own. */
typedef struct {
    GHashTable *meanings; /* an id that a constraint can name -> GPtrArray of the resources that it stands for */
    GHashTable *stay;     /* resources and constraints, as xmlNode* */
} Cut;

/* ---- what the names stand for ---- */

static void add_meaning(const Cut *cut, const char *id, const xmlNode *resource)
{
    if (!id)
        return;
    if (!g_hash_table_contains(cut->meanings, id))
        g_hash_table_insert(cut->meanings, (char *)id, g_ptr_array_new());
    g_ptr_array_add(g_hash_table_lookup(cut->meanings, id), (xmlNode *)resource);
}

static void learn_resource(const Cut *cut, const xmlNode *part, const xmlNode *resource)
{
    add_meaning(cut, io_xml_attr(part, "id"), resource);
    add_meaning(cut, io_xml_attr(part, "template"), resource);
    if (io_xml_is(part, "primitive"))
        return;
    for (const xmlNode *child = io_xml_child(part, NULL); child; child = io_xml_next(child, NULL))
        learn_resource(cut, child, resource);
}

static void add_named(const Cut *cut, const char *id, GPtrArray *resources)
{
    GPtrArray *meaning = id ? g_hash_table_lookup(cut->meanings, id) : NULL;
    if (meaning)
        g_ptr_array_extend(resources, meaning, NULL, NULL);
}

static void learn_tag(const Cut *cut, const xmlNode *tag)
{
    g_autoptr(GPtrArray) resources = g_ptr_array_new();
    for (const xmlNode *ref = io_xml_child(tag, "obj_ref"); ref; ref = io_xml_next(ref, "obj_ref"))
        add_named(cut, io_xml_attr(ref, "id"), resources);
    for (guint i = 0; i < resources->len; i++)
        add_meaning(cut, io_xml_attr(tag, "id"), resources->pdata[i]);
}

static void learn(const Cut *cut, const xmlNode *configuration)
{
    const xmlNode *resource = io_xml_path(configuration, "resources", NULL);
    for (resource = io_xml_child(resource, NULL); resource; resource = io_xml_next(resource, NULL))
        if (!io_xml_is(resource, "template"))
            learn_resource(cut, resource, resource);
    const xmlNode *tag = io_xml_path(configuration, "tags", "tag", NULL);
    for (; tag; tag = io_xml_next(tag, "tag"))
        learn_tag(cut, tag);
}

/* Returns: (transfer container) xmlNode*. */
static GPtrArray *resources_of(const Cut *cut, const xmlNode *constraint)
{
    static const char *const attributes[] = {"rsc", "with-rsc", "first", "then"};
    GPtrArray *resources = g_ptr_array_new();
    for (gsize i = 0; i < G_N_ELEMENTS(attributes); i++)
        add_named(cut, io_xml_attr(constraint, attributes[i]), resources);
    for (const xmlNode *set = io_xml_child(constraint, "resource_set"); set; set = io_xml_next(set, "resource_set"))
        for (const xmlNode *ref = io_xml_child(set, "resource_ref"); ref; ref = io_xml_next(ref, "resource_ref"))
            add_named(cut, io_xml_attr(ref, "id"), resources);
    return resources;
}

/* ---- what stays ---- */

static gboolean any_stays(const Cut *cut, const GPtrArray *resources)
{
    for (guint i = 0; resources && i < resources->len; i++)
        if (g_hash_table_contains(cut->stay, resources->pdata[i]))
            return TRUE;
    return FALSE;
}

static void keep_all(const Cut *cut, const GPtrArray *resources)
{
    for (guint i = 0; resources && i < resources->len; i++)
        g_hash_table_add(cut->stay, resources->pdata[i]);
}

/* A location or a ticket applies to each resource by itself. One with a set is kept whole all the same. */
static gboolean links(const xmlNode *constraint)
{
    return io_xml_child(constraint, "resource_set") ||
           !(io_xml_is(constraint, "rsc_location") || io_xml_is(constraint, "rsc_ticket"));
}

/* Returns: whether a constraint was added. */
static gboolean keep_constraints(const Cut *cut, const xmlNode *constraints, gboolean linking)
{
    gboolean more = FALSE;
    for (xmlNode *one = io_xml_child(constraints, NULL); one; one = io_xml_next(one, NULL)) {
        if (links(one) != linking || g_hash_table_contains(cut->stay, one))
            continue;
        g_autoptr(GPtrArray) resources = resources_of(cut, one);
        if (!any_stays(cut, resources) && !io_xml_attr(one, "rsc-pattern"))
            continue;
        more = g_hash_table_add(cut->stay, one);
        if (linking)
            keep_all(cut, resources);
    }
    return more;
}

static void choose(const Cut *cut, const xmlNode *configuration, const GPtrArray *vms)
{
    const xmlNode *constraints = io_xml_child(configuration, "constraints");
    for (guint i = 0; i < vms->len; i++)
        keep_all(cut, g_hash_table_lookup(cut->meanings, vms->pdata[i]));
    for (gboolean more = TRUE; more;)
        more = keep_constraints(cut, constraints, TRUE);
    xmlNode *resource = io_xml_child(io_xml_child(configuration, "resources"), NULL);
    for (; resource; resource = io_xml_next(resource, NULL))
        if (!io_xml_is(resource, "primitive") || !io_cib_copy_is_vm(resource))
            g_hash_table_add(cut->stay, resource);
    keep_constraints(cut, constraints, FALSE);
}

/* ---- the copy ---- */

static gboolean history_stays(const Cut *cut, const char *id)
{
    const GPtrArray *meaning = id ? g_hash_table_lookup(cut->meanings, id) : NULL;
    return !meaning || any_stays(cut, meaning);
}

static gboolean stays(const Cut *cut, const xmlNode *node)
{
    char idle[IO_CIB_TEXT_ID_BYTES];
    if (node->type != XML_ELEMENT_NODE)
        return io_cib_text_idle_id(node, idle) && history_stays(cut, idle);
    const char *id = io_xml_attr(node, "id");
    if (io_xml_is(node->parent, "resources") || io_xml_is(node->parent, "constraints"))
        return g_hash_table_contains(cut->stay, node);
    if (io_xml_is(node, "tag") || io_xml_is(node, "obj_ref"))
        return id && any_stays(cut, g_hash_table_lookup(cut->meanings, id));
    if (io_xml_is(node, "lrm_resource"))
        return history_stays(cut, id);
    return !io_xml_is(node, "acls"); /* they can name what is left out, and the scheduler does not read them */
}

static xmlNode *copy_of(const Cut *cut, const xmlNode *node, xmlDoc *doc)
{
    xmlNode *copy = xmlDocCopyNode((xmlNode *)node, doc, 2);
    for (const xmlNode *child = node->children; child; child = child->next)
        if (stays(cut, child))
            xmlAddChild(copy, copy_of(cut, child, doc));
    return copy;
}

/* ---- does it say the same? ---- */

typedef struct {
    GHashTable *ids;
    GPtrArray *references; /* char*: id-ref */
    gboolean sticks, others_count;
} Survey;

/* Between hosts of equal score, the scheduler takes the one with fewer resources. */
static void survey_below(const xmlNode *parent, Survey *survey)
{
    for (const xmlNode *one = io_xml_child(parent, NULL); one; one = io_xml_next(one, NULL)) {
        if (io_xml_attr(one, "id"))
            g_hash_table_add(survey->ids, (char *)io_xml_attr(one, "id"));
        if (io_xml_attr(one, "id-ref"))
            g_ptr_array_add(survey->references, (char *)io_xml_attr(one, "id-ref"));
        if (io_xml_attr_is(one, "name", "placement-strategy"))
            survey->others_count |= !io_xml_attr_is(one, "value", "default");
        if (io_xml_attr_is(one, "name", "resource-stickiness")) {
            survey->sticks = TRUE;
            survey->others_count |= io_xml_score(io_xml_attr(one, "value")) <= 0;
        }
        survey_below(one, survey);
    }
}

static gboolean suffices(const xmlNode *configuration)
{
    g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) references = g_ptr_array_new();
    Survey survey = {.ids = ids, .references = references};
    survey_below(configuration, &survey);
    for (guint i = 0; i < references->len; i++)
        if (!g_hash_table_contains(ids, references->pdata[i]))
            return FALSE;
    return survey.sticks && !survey.others_count;
}

xmlDoc *io_cib_excerpt(const xmlNode *cib, const GPtrArray *vms)
{
    g_autoptr(GHashTable) meanings =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GHashTable) stay = g_hash_table_new(NULL, NULL);
    const Cut cut = {meanings, stay};
    g_autoptr(xmlDoc) doc = xmlNewDoc(BAD_CAST "1.0");

    learn(&cut, io_xml_child(cib, "configuration"));
    choose(&cut, io_xml_child(cib, "configuration"), vms);
    xmlDocSetRootElement(doc, copy_of(&cut, cib, doc));
    return suffices(io_xml_child(io_xml_root(doc), "configuration")) ? g_steal_pointer(&doc) : xmlCopyDoc(cib->doc, 1);
}
