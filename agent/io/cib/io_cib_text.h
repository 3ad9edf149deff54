/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_text - parts of the CIB as text, in the form from which Pacemaker computes its digests.
 *
 * Most of a large status section consists of idle histories: an <lrm_resource> of a VM whose only record is a probe
 * that found nothing, or a successful stop. There is one for every VM on every host where it does not run. hactld's
 * copy of the CIB (io_cib_tree.h) holds each of them as a text node, so XPath and io_xml_child() do not find them
 * there. A dump of that document, or of a copy of it, has them as elements again.
 */
#ifndef IO_CIB_TEXT_H
#define IO_CIB_TEXT_H

#include <glib.h>
#include <libxml/tree.h>

#define IO_CIB_TEXT_ID_BYTES 256

/** io_cib_text_pack - Returns: (transfer full) the text of @element if it is an idle history, else NULL. */
char *io_cib_text_pack(const xmlNode *element);

/** io_cib_text_idle_id - is @node the text of an idle history? @ret_id: then set to the VM's resource id. */
gboolean io_cib_text_idle_id(const xmlNode *node, char ret_id[IO_CIB_TEXT_ID_BYTES]);

/** io_cib_text_has_digest - is @digest what Pacemaker 2.1 or 3.0 computes for @cib? Linear in the size of @cib. */
gboolean io_cib_text_has_digest(const xmlNode *cib, const char *digest);

#endif
