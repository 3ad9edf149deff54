/* SPDX-License-Identifier: GPL-2.0-or-later */
/* xpath_count - how many nodes of a document an XPath selects. */
#ifndef XPATH_COUNT_H
#define XPATH_COUNT_H

#include <glib.h>
#include <libxml/xpath.h>

static inline guint count(xmlDoc *doc, const char *path)
{
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST path, context);
    guint n = found->nodesetval ? (guint)found->nodesetval->nodeNr : 0;
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    return n;
}

#endif
