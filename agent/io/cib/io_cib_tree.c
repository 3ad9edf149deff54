/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_tree.h"

#include <libxml/parserInternals.h>
#include <string.h>

#include "agent/base/io_xml.h"
#include "agent/io/cib/io_cib_text.h"

#define HISTORY "lrm_resource"

struct IoCibTree {
    xmlDoc *doc;
    GHashTable *values;  /* a set of Text.content: the attributes' values */
    GHashTable *changed; /* a set of xmlNode*: the histories that io_cib_tree_pack() has to look at */
};

/* An attribute's value, an idle history or a comment. */
typedef struct {
    xmlNode node;
    guint users; /* of a value */
    char content[];
} Text;

static Text *text_new(const IoCibTree *tree, xmlElementType type, const xmlChar *name, const char *content)
{
    gsize size = strlen(content) + 1;
    Text *text = g_malloc(sizeof *text + size);
    text->node = (xmlNode){.type = type, .name = name, .doc = tree->doc, .content = BAD_CAST text->content};
    text->users = 0;
    memcpy(text->content, content, size);
    return text;
}

/* ---- attributes ---- */

static xmlNode *value_take(const IoCibTree *tree, const char *content)
{
    char *known = g_hash_table_lookup(tree->values, content);
    Text *value = known ? (Text *)(void *)(known - offsetof(Text, content))
                        : text_new(tree, XML_TEXT_NODE, xmlStringText, content);
    if (value->users++ == 0)
        g_hash_table_add(tree->values, value->content);
    return &value->node;
}

static void value_release(const IoCibTree *tree, xmlNode *node)
{
    Text *value = (Text *)node;
    if (--value->users > 0)
        return;
    g_hash_table_remove(tree->values, value->content);
    g_free(value);
}

/* The CIB's schema bounds the number of names. */
static const xmlChar *name_of(const xmlChar *name)
{
    return BAD_CAST g_intern_string((const char *)name);
}

/* Returns: a list that is a single allocation; NULL if @source has no attributes. */
static xmlAttr *attributes_new(const IoCibTree *tree, xmlNode *owner, const xmlNode *source)
{
    guint n = 0, i = 0;
    for (const xmlAttr *from = source->properties; from; from = from->next)
        n++;
    xmlAttr *all = g_new(xmlAttr, n);
    for (const xmlAttr *from = source->properties; from; from = from->next, i++) {
        const xmlChar *content = from->children ? from->children->content : NULL;
        xmlNode *value = value_take(tree, content ? (const char *)content : "");
        all[i] = (xmlAttr){.type = XML_ATTRIBUTE_NODE,
            .name = name_of(from->name),
            .children = value,
            .last = value,
            .parent = owner,
            .next = i + 1 < n ? &all[i + 1] : NULL,
            .prev = i > 0 ? &all[i - 1] : NULL,
            .doc = tree->doc};
    }
    return all;
}

static void attributes_free(const IoCibTree *tree, xmlAttr *all)
{
    for (const xmlAttr *one = all; one; one = one->next)
        value_release(tree, one->children);
    g_free(all);
}

/* ---- nodes ---- */

/* libxml2's own functions would join neighboring texts. @next: nullable; @node becomes the last child. */
static void link_before(xmlNode *parent, xmlNode *next, xmlNode *node)
{
    node->parent = parent;
    node->next = next;
    node->prev = next ? next->prev : parent->last;
    *(node->prev ? &node->prev->next : &parent->children) = node;
    *(next ? &next->prev : &parent->last) = node;
}

static void unlink_node(const xmlNode *node)
{
    *(node->prev ? &node->prev->next : &node->parent->children) = node->next;
    *(node->next ? &node->next->prev : &node->parent->last) = node->prev;
}

static xmlNode *node_new(const IoCibTree *tree, const xmlNode *source);

static xmlNode *element_new(const IoCibTree *tree, const xmlNode *source)
{
    xmlNode *node = g_new(xmlNode, 1);
    *node = (xmlNode){.type = XML_ELEMENT_NODE, .name = name_of(source->name), .doc = tree->doc};
    node->properties = attributes_new(tree, node, source);
    for (const xmlNode *child = source->children; child; child = child->next)
        if (child->type == XML_ELEMENT_NODE || child->type == XML_COMMENT_NODE)
            link_before(node, NULL, node_new(tree, child));
    return node;
}

/* libxml2 dumps a text node of this name without escaping it. Returns: NULL if @source is no idle history. */
static xmlNode *idle_new(const IoCibTree *tree, const xmlNode *source)
{
    g_autofree char *content = io_cib_text_pack(source);
    return content ? &text_new(tree, XML_TEXT_NODE, xmlStringTextNoenc, content)->node : NULL;
}

static xmlNode *node_new(const IoCibTree *tree, const xmlNode *source)
{
    if (source->type == XML_COMMENT_NODE) {
        const char *content = source->content ? (const char *)source->content : "";
        return &text_new(tree, XML_COMMENT_NODE, xmlStringComment, content)->node;
    }
    xmlNode *idle = idle_new(tree, source);
    return idle ? idle : element_new(tree, source);
}

static void node_free(const IoCibTree *tree, xmlNode *node)
{
    xmlNode *next = NULL;
    for (xmlNode *child = node->children; child; child = next) {
        next = child->next;
        node_free(tree, child);
    }
    g_hash_table_remove(tree->changed, node);
    attributes_free(tree, node->properties);
    g_free(node);
}

static xmlNode *replace(const IoCibTree *tree, xmlNode *old, xmlNode *node)
{
    link_before(old->parent, old, node);
    unlink_node(old);
    node_free(tree, old);
    return node;
}

static xmlNode *child_at(const xmlNode *parent, guint position)
{
    xmlNode *child = parent->children;
    for (; child && position > 0; position--)
        child = child->next;
    return child;
}

/* ---- the tree ---- */

IoCibTree *io_cib_tree_new(const xmlNode *cib)
{
    IoCibTree *tree = g_new(IoCibTree, 1);
    *tree = (IoCibTree){.doc = xmlNewDoc(BAD_CAST "1.0"),
        .values = g_hash_table_new(g_str_hash, g_str_equal),
        .changed = g_hash_table_new(NULL, NULL)};
    link_before((xmlNode *)tree->doc, NULL, element_new(tree, cib));
    return tree;
}

void io_cib_tree_free(IoCibTree *tree)
{
    if (!tree)
        return;
    while (tree->doc->children)
        io_cib_tree_remove(tree, tree->doc->children);
    xmlFreeDoc(tree->doc);
    g_hash_table_unref(tree->values);
    g_hash_table_unref(tree->changed);
    g_free(tree);
}

xmlDoc *io_cib_tree_doc(const IoCibTree *tree)
{
    return tree->doc;
}

static xmlNode *unpack(const IoCibTree *tree, xmlNode *idle)
{
    g_autoptr(xmlDoc) doc = io_xml_parse_whole((const char *)idle->content);
    g_assert(doc);
    return replace(tree, idle, element_new(tree, io_xml_root(doc)));
}

static gboolean is_wanted(const xmlNode *node, const char *tag, const char *id)
{
    char idle[IO_CIB_TEXT_ID_BYTES];
    if (io_cib_text_idle_id(node, idle))
        return g_str_equal(tag, HISTORY) && (!id || g_str_equal(id, idle));
    return io_xml_is(node, tag) && (!id || io_xml_attr_is(node, "id", id));
}

xmlNode *io_cib_tree_child(IoCibTree *tree, xmlNode *parent, const char *tag, const char *id)
{
    xmlNode *child = parent->children;
    while (child && !is_wanted(child, tag, id))
        child = child->next;
    if (child && child->type == XML_TEXT_NODE)
        child = unpack(tree, child);
    if (io_xml_is(child, HISTORY))
        g_hash_table_add(tree->changed, child);
    return child;
}

void io_cib_tree_insert(IoCibTree *tree, xmlNode *parent, guint position, const xmlNode *source)
{
    link_before(parent, child_at(parent, position), node_new(tree, source));
}

void io_cib_tree_move(xmlNode *node, guint position)
{
    unlink_node(node);
    link_before(node->parent, child_at(node->parent, position), node);
}

void io_cib_tree_remove(IoCibTree *tree, xmlNode *node)
{
    unlink_node(node);
    node_free(tree, node);
}

void io_cib_tree_set_attributes(IoCibTree *tree, xmlNode *node, const xmlNode *source)
{
    xmlAttr *old = node->properties;
    node->properties = attributes_new(tree, node, source);
    attributes_free(tree, old);
}

void io_cib_tree_pack(IoCibTree *tree)
{
    g_autofree gpointer *changed = g_hash_table_get_keys_as_array(tree->changed, NULL);
    g_hash_table_remove_all(tree->changed);
    for (gpointer *one = changed; *one; one++) {
        xmlNode *idle = idle_new(tree, *one);
        if (idle)
            replace(tree, *one, idle);
    }
}
