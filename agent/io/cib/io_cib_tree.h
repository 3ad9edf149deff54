/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_tree - a copy of the CIB that takes little memory, and that libxml2 reads like any other document.
 *
 * libxml2's own trees take over 300 bytes for each attribute: 60 MiB for 1,000 VMs on three hosts, and 7 MiB more for
 * each further host. This tree consists of the same structs, but equal attribute values share one text node, and idle
 * histories are kept as text (io_cib_text.h). Searching, XPath, copying and dumping work as usual. libxml2's functions
 * must never change or free any part of it; only the functions below may.
 */
#ifndef IO_CIB_TREE_H
#define IO_CIB_TREE_H

#include <glib.h>
#include <libxml/tree.h>

typedef struct IoCibTree IoCibTree;

/** io_cib_tree_new - copy the elements and comments of @cib. Returns: (transfer full). */
IoCibTree *io_cib_tree_new(const xmlNode *cib);
/** io_cib_tree_free - @tree: nullable. */
void io_cib_tree_free(IoCibTree *tree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoCibTree, io_cib_tree_free)

/** io_cib_tree_doc - Returns: borrowed, read-only; the same pointer for the life of @tree. */
xmlDoc *io_cib_tree_doc(const IoCibTree *tree);

/**
 * io_cib_tree_child - find a child in order to change it. An idle history is turned back into elements.
 * @id: nullable; any.
 * Returns: borrowed; NULL if there is none.
 */
xmlNode *io_cib_tree_child(IoCibTree *tree, xmlNode *parent, const char *tag, const char *id);

/** io_cib_tree_insert - copy the element or comment @source. @position: among all children; if too large, last. */
void io_cib_tree_insert(IoCibTree *tree, xmlNode *parent, guint position, const xmlNode *source);
/** io_cib_tree_move - give @node another position among its siblings. */
void io_cib_tree_move(xmlNode *node, guint position);
/** io_cib_tree_remove - @node: freed. */
void io_cib_tree_remove(IoCibTree *tree, xmlNode *node);
/** io_cib_tree_set_attributes - replace all attributes of @node by those of @source. */
void io_cib_tree_set_attributes(IoCibTree *tree, xmlNode *node, const xmlNode *source);

/** io_cib_tree_pack - after a series of changes: keep the histories that are now idle as text. */
void io_cib_tree_pack(IoCibTree *tree);

#endif
