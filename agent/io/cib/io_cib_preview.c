/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_change.h"

#include <libxml/xpath.h>

#include "agent/io/cib/io_cib_excerpt.h"
#include "agent/io/cib/io_cib_forget.h"
#include "agent/local/io_cib_xml.h"

static void remove_all(const char *path, xmlDoc *doc)
{
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST path, context);
    g_assert(found);
    for (int i = found->nodesetval ? found->nodesetval->nodeNr - 1 : -1; i >= 0; i--) {
        xmlNode *node = found->nodesetval->nodeTab[i];
        found->nodesetval->nodeTab[i] = NULL;
        xmlUnlinkNode(node);
        xmlFreeNode(node);
    }
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
}

static void replace(xmlNode *old, const xmlNode *with)
{
    xmlReplaceNode(old, xmlDocCopyNode((xmlNode *)with, old->doc, 1));
    xmlFreeNode(old);
}

void io_cib_write_preview(const IoCibWrite *write, xmlDoc *doc)
{
    xmlNode *configuration = io_xml_child(xmlDocGetRootElement(doc), "configuration");
    if (write->reloads)
        remove_all("/cib/" IO_CIB_FORGET_PROBES, doc);
    if (write->remove_path)
        remove_all(write->remove_path, doc);
    if (write->replaces && configuration)
        replace(io_xml_child(configuration, "resources"), xmlDocGetRootElement(write->doc));
    else if (write->modify_path && configuration)
        io_xml_merge(configuration, xmlDocGetRootElement(write->doc));
}

xmlDoc *io_cib_write_rehearsal(const IoCibWrite *write, const xmlNode *cib)
{
    xmlDoc *doc = write->unpins ? io_cib_excerpt(cib, write->undisturbed) : xmlCopyDoc(cib->doc, 1);
    if (write->unpins)
        remove_all(write->remove_path, doc);
    else
        io_cib_write_preview(write, doc);
    return doc;
}
