/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_follow.h"

#include <string.h>

#include "agent/base/io_xml.h"
#include "agent/io/cib/io_cib_text.h"

#define ID_START "[@id='"
#define ID_END "']"

static gboolean is_next(const xmlNode *cib, const xmlNode *patch)
{
    static const char *const parts[] = {"admin_epoch", "epoch", "num_updates"};
    const xmlNode *source = io_xml_path(patch, "version", "source", NULL);
    const xmlNode *target = io_xml_path(patch, "version", "target", NULL);
    gboolean newer = FALSE;
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++) {
        gint64 ours = io_xml_attr_int(cib, parts[i], 0);
        if (io_xml_attr_int(source, parts[i], -1) != ours)
            return FALSE;
        newer |= io_xml_attr_int(target, parts[i], -1) > ours;
    }
    return newer;
}

/* A path consists of steps like /TAG and /TAG[@id='ID']. Returns: NULL if it leads to no element. */
static xmlNode *find(IoCibTree *tree, const xmlNode *change)
{
    const char *path = io_xml_attr(change, "path");
    xmlNode *node = path ? (xmlNode *)io_cib_tree_doc(tree) : NULL;
    while (node && *path == '/') {
        g_autofree char *tag = g_strndup(path + 1, strcspn(path + 1, "/["));
        path += 1 + strlen(tag);
        const char *end = g_str_has_prefix(path, ID_START) ? strstr(path + strlen(ID_START), ID_END) : NULL;
        g_autofree char *id = end ? g_strndup(path + strlen(ID_START), (gsize)(end - path) - strlen(ID_START)) : NULL;
        path = end ? end + strlen(ID_END) : path;
        node = io_cib_tree_child(tree, node, tag, id);
    }
    return node && !*path ? node : NULL;
}

static guint position_of(const xmlNode *change)
{
    gint64 position = io_xml_attr_int(change, "position", 0);
    return (guint)CLAMP(position, 0, G_MAXINT);
}

static gint compare_positions(gconstpointer a, gconstpointer b)
{
    guint left = position_of(*(xmlNode *const *)a), right = position_of(*(xmlNode *const *)b);
    return (left > right) - (left < right);
}

/* An element may have gone with its parent. Only a comment is deleted by position, which is rare enough to read the CIB
 * again. */
static gboolean delete_one(IoCibTree *tree, const xmlNode *change)
{
    xmlNode *node = find(tree, change);
    if (io_xml_attr(change, "position") || (node && node->parent->type != XML_ELEMENT_NODE))
        return FALSE;
    if (node)
        io_cib_tree_remove(tree, node);
    return TRUE;
}

static gboolean modify(IoCibTree *tree, const xmlNode *change)
{
    xmlNode *node = find(tree, change);
    const xmlNode *result = io_xml_child(io_xml_child(change, "change-result"), NULL);
    if (node && result)
        io_cib_tree_set_attributes(tree, node, result);
    return node && result;
}

static gboolean move(IoCibTree *tree, const xmlNode *change, guint position)
{
    xmlNode *node = find(tree, change);
    if (node)
        io_cib_tree_move(node, position);
    return node != NULL;
}

static gboolean create(IoCibTree *tree, const xmlNode *change)
{
    xmlNode *parent = find(tree, change);
    const xmlNode *source = change->children;
    while (source && source->type != XML_ELEMENT_NODE && source->type != XML_COMMENT_NODE)
        source = source->next;
    if (parent && source)
        io_cib_tree_insert(tree, parent, position_of(change), source);
    return parent && source;
}

/* A position is that in the result. So whatever moves is put last at first, and positions are filled in ascending
 * order.
 */
static gboolean apply(IoCibTree *tree, const xmlNode *patch)
{
    g_autoptr(GPtrArray) placed = g_ptr_array_new();
    gboolean fits = TRUE;
    for (xmlNode *change = io_xml_child(patch, "change"); fits && change; change = io_xml_next(change, "change")) {
        if (io_xml_attr_is(change, "operation", "delete")) {
            fits = delete_one(tree, change);
        } else if (io_xml_attr_is(change, "operation", "modify")) {
            fits = modify(tree, change);
        } else {
            fits = io_xml_attr_is(change, "operation", "create") ||
                   (io_xml_attr_is(change, "operation", "move") && move(tree, change, G_MAXUINT));
            g_ptr_array_add(placed, change);
        }
    }
    g_ptr_array_sort(placed, compare_positions);
    for (guint i = 0; fits && i < placed->len; i++) {
        const xmlNode *change = placed->pdata[i];
        fits = io_xml_attr_is(change, "operation", "move") ? move(tree, change, position_of(change))
                                                           : create(tree, change);
    }
    io_cib_tree_pack(tree);
    return fits;
}

const char *io_cib_follow(IoCibTree *tree, const xmlNode *patch)
{
    const xmlNode *cib = io_xml_root(io_cib_tree_doc(tree));
    const char *digest = io_xml_attr(patch, "digest");
    if (!io_xml_attr_is(patch, "format", "2"))
        return "a change has an unknown format";
    if (!is_next(cib, patch))
        return "a change does not follow the last known version";
    if (!apply(tree, patch))
        return "a change does not fit the local copy";
    if (digest && !io_cib_text_has_digest(cib, digest))
        return "the local copy has the wrong digest";
    return NULL;
}
