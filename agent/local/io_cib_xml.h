/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_xml - reading what only the CIB has: scores, name-value sets, modifications. Plain libxml2, no Pacemaker.
 *
 * Everything returned is borrowed from the document.
 */
#ifndef IO_CIB_XML_H
#define IO_CIB_XML_H

#include "agent/base/io_xml.h"

#define IO_CIB_INFINITY 1000000

/** io_xml_index - @node's child elements by their id, both borrowed; to look up only. @node: nullable. Returns:
 * (transfer full). */
GHashTable *io_xml_index(const xmlNode *node);

/** io_xml_true - Pacemaker's truth: true, on, yes, y, 1 in any case. @text: nullable. */
gboolean io_xml_true(const char *text);
/** io_xml_score - a score: a number or [+-]INFINITY, bounded to it. @text: nullable, 0. */
gint io_xml_score(const char *text);

/* The best value of one name so far: of the set with the highest score; the later one at equal score. */
typedef struct {
    const char *value;     /* NULL: none yet */
    const xmlNode *nvpair; /* that holds it; its parent is the set */
    gint score;
} IoXmlValue;

/**
 * io_xml_value_from - look for @name in @owner's name-value sets, as Pacemaker unpacks them.
 * @owner: nullable; its children named @set_tag are the sets. Sets with a rule are passed over: hactl does not evaluate
 * rules.
 * @best: in and out; start with { 0 }.
 */
void io_xml_value_from(const xmlNode *owner, const char *set_tag, const char *name, IoXmlValue *best);
/** io_xml_value - the same for a single owner. Returns: NULL when not set. */
const char *io_xml_value(const xmlNode *owner, const char *set_tag, const char *name);

/** io_xml_seconds - one of Pacemaker's times, such as "20", "20s", "2min" or "1500ms". @text: nullable, 0. */
gint64 io_xml_seconds(const char *text);

/** io_xml_dc_is_at_least - does the DC run this version of Pacemaker, or a later one? */
gboolean io_xml_dc_is_at_least(const xmlNode *crm_config, guint major, guint minor, guint patch);

/** io_xml_property_name - the name by which a property counts: Pacemaker 3.0.2 has new names for those that begin with
 * "stonith-", which outrank the old ones. Returns: @name, or the new name if that is set and known to the DC. */
const char *io_xml_property_name(const xmlNode *crm_config, const char *name);
/** io_xml_property - a cluster property, by that name. @crm_config: nullable. Returns: NULL when not set. */
const char *io_xml_property(const xmlNode *crm_config, const char *name);

/**
 * io_xml_merge - do to @into what Pacemaker's modification does: an element is the one of the same name and id, and
 * gets the attributes that are given; what is not there yet is made.
 */
void io_xml_merge(xmlNode *into, const xmlNode *from);

/** io_xml_quote - @text as an XPath string. Returns: (transfer full), with its quotes. */
char *io_xml_quote(const char *text);

#endif
