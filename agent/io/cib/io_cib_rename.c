/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_rename.h"

#include <string.h>

#include "agent/core/util/ha_vm_name.h"
#include "agent/io/cib/io_cib_change_status.h"
#include "agent/io/cib/io_cib_foreign.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/local/io_cib_xml.h"

typedef struct {
    const IoCibBuild *build;
    GHashTable *ids; /* old ID -> new ID: of the primitive, and of whatever is named after it */
    const char *old_id, *new_id;
} Rename;

static const char *const references[] = {"id", "id-ref", "rsc", "with-rsc", "first", "then", "reference"};

static gboolean G_GNUC_PRINTF(2, 3) refuse(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE, format, args));
    va_end(args);
    return FALSE;
}

/* The next element in document order. Returns: NULL after the last one below @top. */
static xmlNode *walk(const xmlNode *node, const xmlNode *top)
{
    xmlNode *next = io_xml_child(node, NULL);
    for (; !next && node != top; node = node->parent)
        next = io_xml_next(node, NULL);
    return next;
}

/* ---- the IDs ---- */

/* hactl and 'crm_resource --clear' find their objects by IDs that contain the VM's. An admin's own IDs stay.
 * Returns: (transfer full), nullable. */
static char *derived_id(const Rename *rename, const char *id)
{
    g_autofree char *dashed = g_strconcat("-", rename->old_id, NULL), *dotted = g_strconcat(".", rename->old_id, NULL);
    g_autofree char *ban = g_strconcat("cli-ban-", rename->old_id, "-on-", NULL);
    gboolean generated =
        g_str_has_prefix(id, "cli-prefer-") || (g_str_has_prefix(id, "hactl-") && !g_str_has_prefix(id, "hactl-rule-"));
    if (g_str_has_prefix(id, ban))
        return g_strconcat("cli-ban-", rename->new_id, "-on-", id + strlen(ban), NULL);
    if (!generated || (!g_str_has_suffix(id, dashed) && !g_str_has_suffix(id, dotted)))
        return NULL;
    return g_strdup_printf("%.*s%s", (int)(strlen(id) - strlen(rename->old_id)), id, rename->new_id);
}

static void add_derived_ids(const Rename *rename, const xmlNode *top)
{
    for (const xmlNode *node = top; node; node = walk(node, top)) {
        const char *id = io_xml_attr(node, "id");
        char *derived = id && !g_hash_table_contains(rename->ids, id) ? derived_id(rename, id) : NULL;
        if (derived)
            g_hash_table_insert(rename->ids, g_strdup(id), derived);
    }
}

static gboolean is_value(gpointer key G_GNUC_UNUSED, gpointer value, gpointer id)
{
    return g_str_equal(value, id);
}

static gboolean check_ids(const Rename *rename, const xmlNode *configuration, GError **error)
{
    for (const xmlNode *node = configuration; node; node = walk(node, configuration)) {
        const char *id = io_xml_attr(node, "id");
        if (id && !g_str_has_suffix((const char *)node->name, "_ref") && strstr(id, rename->new_id) &&
            g_hash_table_find(rename->ids, is_value, (gpointer)id))
            return refuse(
                error, "the CIB already has a <%s> with the ID %s; choose another name", (const char *)node->name, id);
    }
    return TRUE;
}

static gboolean check_pattern(const Rename *rename, const xmlNode *location, GError **error)
{
    const char *pattern = io_xml_attr(location, "rsc-pattern");
    if (!pattern)
        return TRUE;
    pattern += *pattern == '!';
    return g_regex_match_simple(pattern, rename->old_id, 0, 0) == g_regex_match_simple(pattern, rename->new_id, 0, 0) ||
           refuse(error,
               "the rsc-pattern of the constraint %s matches only one of %s and %s, so the rename would change where "
               "the VM may run; change the pattern to match both names or neither",
               io_xml_attr(location, "id"), rename->old_id, rename->new_id);
}

/* ---- the objects ---- */

static const char *replacement(const Rename *rename, const xmlNode *node, const char *attribute)
{
    const char *value = io_xml_attr(node, attribute);
    return value ? g_hash_table_lookup(rename->ids, value) : NULL;
}

static gboolean is_concerned(const Rename *rename, const xmlNode *top)
{
    for (const xmlNode *node = top; node; node = walk(node, top))
        for (gsize i = 0; i < G_N_ELEMENTS(references); i++)
            if (replacement(rename, node, references[i]))
                return TRUE;
    return FALSE;
}

/* As a whole, because the order within a resource set matters. Returns: the copy, in the modification. */
static xmlNode *replace(const Rename *rename, const xmlNode *object)
{
    const char *section = (const char *)object->parent->name;
    g_autofree char *id = io_xml_quote(io_xml_attr(object, "id"));
    xmlNode *copy = xmlDocCopyNode((xmlNode *)object, rename->build->write->doc, 1);
    for (xmlNode *node = copy; node; node = walk(node, copy))
        for (gsize i = 0; i < G_N_ELEMENTS(references); i++) {
            const char *value = replacement(rename, node, references[i]);
            if (value)
                io_cib_build_prop(node, references[i], value);
        }
    io_cib_build_remove(rename->build, "%s/%s[@id=%s]", section, (const char *)object->name, id);
    return xmlAddChild(io_cib_build_section(rename->build, section), copy);
}

static void set_parameters(const Rename *rename, xmlNode *primitive, const HaChange *change)
{
    IoXmlValue definition = {0}, name = {0};
    io_xml_value_from(primitive, "instance_attributes", "definition", &definition);
    io_xml_value_from(primitive, "instance_attributes", "name", &name);
    io_cib_build_prop((xmlNode *)definition.nvpair, "value", change->value);
    if (name.nvpair) {
        xmlUnlinkNode((xmlNode *)name.nvpair);
        xmlFreeNode((xmlNode *)name.nvpair);
    }
    g_autofree char *name_id = g_strconcat("hactl-name-", rename->new_id, NULL);
    if (!g_str_equal(rename->new_id, change->new_name))
        io_cib_build_nvpair(definition.nvpair->parent, name_id, "name", change->new_name);
}

/* 'hactl drain --restart=VM' lasts as long as the drain. */
static void follow_in_drain(const IoCibBuild *build, const xmlNode *node, const char *old_name, const char *new_name)
{
    HaWish wish = {0};
    guint at = 0;
    const char *text = io_xml_value(node, "instance_attributes", "hactl-drain");
    if (!text)
        return;
    ha_wish_parse(text, &wish);
    if (wish.restarts && g_ptr_array_find_with_equal_func(wish.restarts, old_name, g_str_equal, &at)) {
        g_free(wish.restarts->pdata[at]);
        wish.restarts->pdata[at] = g_strdup(new_name);
        g_autofree char *value = ha_wish_format(&wish);
        xmlNode *changed = io_cib_build_child(io_cib_build_section(build, "nodes"), "node", io_xml_attr(node, "id"));
        io_cib_build_attribute(node, changed, "instance_attributes", NULL, NULL, "hactl-drain", value);
    }
    ha_wish_clear(&wish);
}

/* ---- the change ---- */

static gboolean check_vm(const IoCibBuild *build, const xmlNode *primitive, const HaChange *change, GError **error)
{
    const char *foreign = io_cib_foreign_domain(build->cib, change->new_name);
    const char *role = io_xml_value(primitive, "meta_attributes", "target-role");
    if (!io_xml_value(primitive, "instance_attributes", "definition") || !role || g_ascii_strcasecmp(role, "Stopped"))
        return refuse(error, "%s was started or removed in the meantime; check it with 'hactl vm list'", change->vm);
    return !foreign || refuse(error, "the resource %s already runs a domain named %s; choose another name", foreign,
                           change->new_name);
}

/* The copies would undo whatever somebody else changes in the originals. */
static void require_this_configuration(const IoCibBuild *build)
{
    g_free(build->write->modify_path);
    build->write->modify_path =
        g_strdup_printf("%s[@admin_epoch='%" G_GINT64_FORMAT "' and @epoch='%" G_GINT64_FORMAT "']/configuration",
            build->condition, io_xml_attr_int(build->cib, "admin_epoch", 0), io_xml_attr_int(build->cib, "epoch", 0));
    build->write->whole = TRUE;
}

gboolean io_cib_rename(const IoCibBuild *build, const HaChange *change, GError **error)
{
    static const char *const sections[] = {"resources", "constraints", "tags", "acls"};
    const xmlNode *configuration = io_xml_child(build->cib, "configuration");
    const xmlNode *primitive = io_cib_build_vm(build, change->vm);
    g_autofree char *new_id = ha_vm_name_id(change->new_name);
    g_autoptr(GHashTable) ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    const Rename rename = {build, ids, change->vm, new_id};
    if (!check_vm(build, primitive, change, error))
        return FALSE;

    g_hash_table_insert(ids, g_strdup(change->vm), g_strdup(new_id));
    add_derived_ids(&rename, primitive);
    const xmlNode *location = io_xml_child(io_xml_child(configuration, "constraints"), "rsc_location");
    for (; location; location = io_xml_next(location, "rsc_location")) {
        if (!check_pattern(&rename, location, error))
            return FALSE;
        if (io_xml_attr_is(location, "rsc", change->vm))
            add_derived_ids(&rename, location);
    }
    const xmlNode *order = io_xml_child(io_xml_child(configuration, "constraints"), "rsc_order");
    for (; order; order = io_xml_next(order, "rsc_order"))
        if (io_xml_attr_is(order, "first", change->vm))
            add_derived_ids(&rename, order);
    if (!check_ids(&rename, configuration, error))
        return FALSE;

    set_parameters(&rename, replace(&rename, primitive), change);
    for (gsize i = 0; i < G_N_ELEMENTS(sections); i++) {
        const xmlNode *object = io_xml_child(io_xml_child(configuration, sections[i]), NULL);
        for (; object; object = io_xml_next(object, NULL))
            if (object != primitive && is_concerned(&rename, object))
                replace(&rename, object);
    }
    const xmlNode *node = io_xml_child(io_xml_child(configuration, "nodes"), "node");
    for (; node; node = io_xml_next(node, "node"))
        follow_in_drain(build, node, io_cib_name_of(primitive), change->new_name);
    io_cib_change_status_drop_failures(build, change->vm);
    require_this_configuration(build);
    return TRUE;
}
