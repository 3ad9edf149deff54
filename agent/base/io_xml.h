/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_xml - helpers to parse and query XML, shared by the code for libvirt and for Pacemaker.
 *
 * The caller frees the results of io_xml_copy_*; everything else is borrowed from the document.
 */
#ifndef IO_XML_H
#define IO_XML_H

#include <glib.h>
#include <libxml/tree.h>

G_DEFINE_AUTOPTR_CLEANUP_FUNC(xmlDoc, xmlFreeDoc)

/* Why a text is no XML. */
typedef struct {
    int line;   /* 0: not known */
    char *text; /* libxml2's words */
} IoXmlFault;

/**
 * io_xml_parse - nothing is fetched, and nothing is printed. Within libxml2's limits for texts of unknown origin.
 * @text: nullable. @len: -1: it ends with a NUL.
 * @ret_fault: nullable; set when NULL is returned, its text to be freed.
 * Returns: (transfer full), xmlFreeDoc; NULL when it is not well-formed.
 */
xmlDoc *io_xml_parse(const char *text, gssize len, IoXmlFault *ret_fault);

/** io_xml_parse_whole - the same for what Pacemaker's tools print, of any size. @text: nullable. */
xmlDoc *io_xml_parse_whole(const char *text);

/** io_xml_root - Returns: the root element; NULL without a document. @doc: nullable. */
xmlNode *io_xml_root(const xmlDoc *doc);

/** io_xml_is - is it an element of that name? @node: nullable. */
gboolean io_xml_is(const xmlNode *node, const char *name);
/** io_xml_attr - Returns: the attribute's value; NULL when it is missing or empty. @node: nullable. */
const char *io_xml_attr(const xmlNode *node, const char *name);
/** io_xml_attr_is - has the attribute exactly this value? @node: nullable. */
gboolean io_xml_attr_is(const xmlNode *node, const char *name, const char *value);
/** io_xml_attr_int - the attribute as a number. Returns: @fallback when missing or not a number. */
gint64 io_xml_attr_int(const xmlNode *node, const char *name, gint64 fallback);

/** io_xml_copy_attr, io_xml_copy_content - @node: nullable. Returns: (transfer full), without outer blanks; NULL when
 * absent. */
char *io_xml_copy_attr(const xmlNode *node, const char *name);
char *io_xml_copy_content(const xmlNode *node);

/** io_xml_dump - @node with all below it, as text. Returns: (transfer full). */
char *io_xml_dump(xmlNode *node);

/** io_xml_child - first child element named @tag (any when NULL). @node: nullable. Returns: NULL when none. */
xmlNode *io_xml_child(const xmlNode *node, const char *tag);
/** io_xml_next - the next sibling element named @tag (any when NULL). Returns: NULL when none. */
xmlNode *io_xml_next(const xmlNode *node, const char *tag);
/** io_xml_path - descend from @node by first children, names ended by NULL. Returns: NULL when one is missing. */
xmlNode *io_xml_path(const xmlNode *node, ...) G_GNUC_NULL_TERMINATED;
/** io_xml_find - the child named @tag with this value of @attr. Returns: NULL when none. */
xmlNode *io_xml_find(const xmlNode *node, const char *tag, const char *attr, const char *value);

#endif
