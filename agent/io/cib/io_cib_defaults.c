/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_defaults.h"

#include "agent/io/cib/io_cib_discovery.h"
#include "agent/local/io_cib_xml.h"

#define ID "hactl-shared"
#define COPY_PREFIX "hactl-vm-"
#define MARK "reload-agent" /* every complete copy has this operation, with Pacemaker's own default timeout */
#define BATCH_VMS 250u

typedef struct {
    const char *name, *value;
} Default;

/* Those of a new group. Stored VMs rely on them, so a later version may add rows, and must not change any. */
static const Default metas[] = {
    {"allow-migrate", "true"},
    {"multiple-active", "stop_unexpected"},
    {"resource-stickiness", "1000"},
    {"priority", "30"},
    {"migration-threshold", "3"},
    {"failure-timeout", "600"},
};
static const Default timeouts[] = {{"start", "120s"}, {"stop", "300s"}, {"migrate_from", "120s"}, {MARK, "20s"}};
static const Default ready = {"hactl-ready", "started"}; /* what the resource agent assumes without it */

/* ---- the defaults themselves ---- */

/* The score outranks an admin's own defaults, as a VM's copy does. @operation: nullable. */
static xmlNode *put_set(xmlNode *section, const char *id, const char *operation)
{
    g_autofree char *rule_id = g_strconcat(id, ".rule", NULL), *vm_id = g_strconcat(id, ".vm", NULL);
    g_autofree char *operation_id = g_strconcat(id, ".op", NULL);
    xmlNode *set = io_cib_build_child(section, "meta_attributes", id);
    io_cib_build_prop(set, "score", "INFINITY");
    xmlNode *rule = io_cib_build_child(set, "rule", rule_id);
    io_cib_build_prop(rule, "score", "0");
    xmlNode *vm = io_cib_build_child(rule, "rsc_expression", vm_id);
    io_cib_build_prop(vm, "class", "ocf");
    io_cib_build_prop(vm, "provider", "hactl");
    io_cib_build_prop(vm, "type", "vm");
    if (operation)
        io_cib_build_prop(io_cib_build_child(rule, "op_expression", operation_id), "name", operation);
    return set;
}

static void put_value(xmlNode *set, const char *name, const char *value)
{
    g_autofree char *id = g_strconcat(io_xml_attr(set, "id"), ".", name, NULL);
    io_cib_build_nvpair(set, id, name, value);
}

void io_cib_defaults_put(const IoCibBuild *build)
{
    xmlNode *set = put_set(io_cib_build_section(build, "rsc_defaults"), ID, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(metas); i++)
        put_value(set, metas[i].name, metas[i].value);
    for (gsize i = 0; i < G_N_ELEMENTS(timeouts); i++) {
        g_autofree char *id = g_strconcat(ID "-", timeouts[i].name, NULL);
        put_value(
            put_set(io_cib_build_section(build, "op_defaults"), id, timeouts[i].name), "timeout", timeouts[i].value);
    }
}

static const char *value_in(const xmlNode *configuration, const char *section, const char *id, const char *name)
{
    const xmlNode *set = io_xml_find(io_xml_child(configuration, section), "meta_attributes", "id", id);
    return io_xml_attr(io_xml_find(set, "nvpair", "name", name), "value");
}

const char *io_cib_defaults_meta(const xmlNode *cib, const char *name)
{
    return value_in(io_xml_child(cib, "configuration"), "rsc_defaults", ID, name);
}

static gboolean are_whole(const xmlNode *configuration)
{
    for (gsize i = 0; i < G_N_ELEMENTS(metas); i++)
        if (g_strcmp0(value_in(configuration, "rsc_defaults", ID, metas[i].name), metas[i].value) != 0)
            return FALSE;
    for (gsize i = 0; i < G_N_ELEMENTS(timeouts); i++) {
        g_autofree char *id = g_strconcat(ID "-", timeouts[i].name, NULL);
        if (g_strcmp0(value_in(configuration, "op_defaults", id, "timeout"), timeouts[i].value) != 0)
            return FALSE;
    }
    return TRUE;
}

gboolean io_cib_defaults_damaged(const xmlNode *cib)
{
    return io_cib_discovery_is_limited(cib) && !are_whole(io_xml_child(cib, "configuration"));
}

gboolean io_cib_defaults_possible(const xmlNode *cib)
{
    const char *schema = io_xml_attr(cib, "validate-with");
    return !schema || !g_regex_match_simple("^pacemaker-([012]\\.|3\\.[0-3]$)", schema, 0, 0);
}

/* ---- what a copy need not have ---- */

static gboolean says(const xmlNode *nvpair, const Default *it)
{
    return io_xml_attr_is(nvpair, "name", it->name) && io_xml_attr_is(nvpair, "value", it->value);
}

static gboolean is_copied(const xmlNode *element)
{
    const char *id = io_xml_attr(element, "id");
    return id && g_str_has_prefix(id, COPY_PREFIX);
}

static gboolean is_usual_value(const xmlNode *nvpair)
{
    for (gsize i = 0; i < G_N_ELEMENTS(metas); i++)
        if (says(nvpair, &metas[i]))
            return TRUE;
    return FALSE;
}

static gboolean is_usual_set(const xmlNode *set, gboolean of_operation)
{
    for (const xmlNode *one = io_xml_child(set, NULL); one; one = io_xml_next(one, NULL))
        if (of_operation ? !says(one, &ready) : !is_usual_value(one))
            return FALSE;
    return io_xml_is(set, "meta_attributes");
}

/* It has an id, a name, an interval and a timeout, and no other attribute. */
static gboolean is_usual_operation(const xmlNode *op)
{
    guint n_attributes = 0;
    gboolean usual = FALSE;
    for (const xmlAttr *attr = op->properties; attr; attr = attr->next)
        n_attributes++;
    for (gsize i = 0; i < G_N_ELEMENTS(timeouts); i++)
        usual |= io_xml_attr_is(op, "name", timeouts[i].name) && io_xml_attr_is(op, "timeout", timeouts[i].value);
    for (const xmlNode *set = io_xml_child(op, NULL); set; set = io_xml_next(set, NULL))
        usual &= is_usual_set(set, TRUE);
    return usual && n_attributes == 4 && io_xml_attr_is(op, "interval", "0s");
}

/* Returns: (transfer container) xmlNode*: the parts of @primitive's copy that say what the defaults say. */
static GPtrArray *needless_in(const xmlNode *primitive)
{
    GPtrArray *parts = g_ptr_array_new();
    for (xmlNode *set = io_xml_child(primitive, "meta_attributes"); set; set = io_xml_next(set, "meta_attributes")) {
        if (!is_copied(set))
            continue;
        if (is_usual_set(set, FALSE)) {
            g_ptr_array_add(parts, set);
            continue;
        }
        for (xmlNode *one = io_xml_child(set, "nvpair"); one; one = io_xml_next(one, "nvpair"))
            if (is_usual_value(one))
                g_ptr_array_add(parts, one);
    }
    for (xmlNode *op = io_xml_child(io_xml_child(primitive, "operations"), "op"); op; op = io_xml_next(op, "op"))
        if (is_copied(op) && is_usual_operation(op))
            g_ptr_array_add(parts, op);
    return parts;
}

void io_cib_defaults_shorten(const IoCibBuild *build, xmlNode *copy, gboolean is_new)
{
    gboolean stand = io_cib_discovery_is_limited(build->cib) && are_whole(io_xml_child(build->cib, "configuration"));
    if (!stand && !(is_new && are_whole(xmlDocGetRootElement(build->write->doc))))
        return;
    g_autoptr(GPtrArray) parts = needless_in(copy);
    for (guint i = 0; i < parts->len; i++) {
        xmlUnlinkNode(parts->pdata[i]);
        xmlFreeNode(parts->pdata[i]);
    }
}

/* ---- from one form to the other ---- */

static const xmlNode *operation_of(const xmlNode *primitive, const char *name)
{
    return io_xml_find(io_xml_child(primitive, "operations"), "op", "name", name);
}

static gboolean is_complete(const xmlNode *primitive)
{
    const xmlNode *mark = operation_of(primitive, MARK);
    return mark && is_copied(mark) && is_usual_operation(mark);
}

static gboolean is_short(const xmlNode *primitive)
{
    gboolean has_copy =
        is_copied(operation_of(primitive, "monitor")) || is_copied(operation_of(primitive, "migrate_to"));
    return has_copy && !operation_of(primitive, MARK);
}

gboolean io_cib_defaults_lacks(const xmlNode *cib, const xmlNode *primitive)
{
    return is_short(primitive) && !io_cib_discovery_is_limited(cib);
}

gboolean io_cib_defaults_due(const xmlNode *cib)
{
    const xmlNode *configuration = io_xml_child(cib, "configuration");
    gboolean large = io_cib_discovery_is_limited(cib);
    const xmlNode *one = io_xml_child(io_xml_child(configuration, "resources"), "primitive");
    for (; one; one = io_xml_next(one, "primitive"))
        if (large ? is_complete(one) : is_short(one))
            return TRUE;
    return FALSE;
}

void io_cib_defaults_settle(const IoCibBuild *build)
{
    const xmlNode *configuration = io_xml_child(build->cib, "configuration");
    if (!io_cib_discovery_is_limited(build->cib) || !are_whole(configuration))
        return;
    const xmlNode *one = io_xml_child(io_xml_child(configuration, "resources"), "primitive");
    for (guint n = 0; one && n < BATCH_VMS; one = io_xml_next(one, "primitive")) {
        if (!is_complete(one))
            continue;
        g_autoptr(GPtrArray) parts = needless_in(one);
        io_cib_build_remove_parts(build, io_xml_attr(one, "id"), parts);
        n++;
    }
}
