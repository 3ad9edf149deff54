/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_trim.h"

#include <string.h>

static gboolean is_own_words(const xmlNode *element)
{
    static const char *const elements[] = {"title", "description", "metadata", "cmdline", "initargs", "initenv",
        "sysinfo", "commandline" /* qemu: */, NULL};

    return g_strv_contains(elements, (const char *)element->name);
}

static gboolean is_secret(const xmlAttr *attribute)
{
    static const char *const names[] = {"passwd", "password", NULL};

    return g_strv_contains(names, (const char *)attribute->name);
}

/* @text: a text node, whose content is raw. */
static gboolean trim_text(xmlNode *text)
{
    g_autofree char *trimmed = text->content ? g_strstrip(g_strdup((const char *)text->content)) : NULL;

    if (trimmed == NULL || strcmp(trimmed, (const char *)text->content) == 0)
        return FALSE;
    xmlNodeSetContent(text, BAD_CAST trimmed);
    return TRUE;
}

static gboolean trim_attributes(const xmlNode *element)
{
    gboolean changed = FALSE;

    for (const xmlAttr *attribute = element->properties; attribute; attribute = attribute->next)
        if (!is_secret(attribute) && attribute->children && !attribute->children->next &&
            attribute->children->type == XML_TEXT_NODE)
            changed |= trim_text(attribute->children);
    return changed;
}

gboolean io_definition_trim(xmlNode *root)
{
    gboolean changed = trim_attributes(root);
    xmlNode *only = root->children;

    if (only && !only->next && only->type == XML_TEXT_NODE)
        return trim_text(only) || changed;
    for (xmlNode *node = only; node; node = node->next)
        if (node->type == XML_ELEMENT_NODE && !is_own_words(node))
            changed |= io_definition_trim(node);
    return changed;
}
