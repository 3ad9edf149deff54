/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_cib - the CIB, read by an action. An action never writes it, and never reads all of it: with a thousand VMs that
 * takes Pacemaker's CIB manager most of a second. */
#pragma once

#include <glib.h>
#include "agent/core/model/ha_mark.h"
#include <libxml/tree.h>

/**
 * ra_cib_read - an excerpt of the local CIB (`cibadmin --query --local`), asked for at most @timeout_ms.
 * @path: an XPath of node, primitive, rsc_location, tag, node_state, transient_attributes or lrm_resource elements.
 * Returns: a <cib> with them in their sections, and with the cluster properties; the last two kinds are below a
 * node_state without attributes. Free with xmlFreeDoc; NULL when it can't be had.
 */
xmlDoc *ra_cib_read(const char *path, gint64 timeout_ms);

/** ra_cib_read_history, _fenced, _nodes - as above: what ra_cib_has_migration needs for @vm; what ra_cib_may_live and
 * ra_cib_is_fenced need; what ra_cib_node_memory needs. */
xmlDoc *ra_cib_read_history(const char *vm, gint64 timeout_ms);
xmlDoc *ra_cib_read_fenced(gint64 timeout_ms);
xmlDoc *ra_cib_read_nodes(gint64 timeout_ms);

/** ra_cib_history_path - Returns: (transfer full) the XPath of that resource's history on all hosts. */
char *ra_cib_history_path(const char *resource);

/** ra_cib_mark - @cib: nullable; of ra_cib_read_history, for example. Returns: as ha_mark_parse. */
HaMark ra_cib_mark(xmlDoc *cib, const char *resource);

#define RA_CIB_VOID "hactl-void-marks" /* a permanent node attribute: ids of marks, with spaces (ra_incoming.h) */

/** ra_cib_is_void - has @node declared the mark @id void? An excerpt of ra_cib_read_history says so only while Pacemaker
 * expects that host to be down. */
gboolean ra_cib_is_void(xmlDoc *cib, const char *node, gint64 id);

/** ra_cib_primitive_path - Returns: (transfer full) the XPath of that resource, in parentheses. */
char *ra_cib_primitive_path(const char *resource);

/**
 * ra_cib_has_migration - does Pacemaker's history hold a migration of @vm, begun or ended, from or to @node?
 * @cib: borrowed, any document. @vm, @node: names without quotes, as XML ids have none; others count as TRUE.
 */
gboolean ra_cib_has_migration(xmlDoc *cib, const char *vm, const char *node);

#define RA_CIB_PROPERTIES "/cib/configuration/crm_config/*/nvpair"
#define RA_CIB_TRUE "contains(' true on yes y 1 ', concat(' ', translate(@value, 'ENORSTUY', 'enorstuy'), ' '))"
#define RA_CIB_MAINTENANCE RA_CIB_PROPERTIES "[@name='maintenance-mode'][" RA_CIB_TRUE "]"

/* Below an lrm_resource: its last operation, if that has left it stopped. */
#define RA_CIB_STOPPED                                                                                                 \
    "lrm_rsc_op[@id=concat(../@id, '_last_0')]"                                                                        \
    "[@operation='stop' and @rc-code='0' or @operation='monitor' and @rc-code='7']"

/** ra_cib_is_unprobed - is there neither a probe nor a stop by which @vm is known not to run on @node? As above. */
gboolean ra_cib_is_unprobed(xmlDoc *cib, const char *vm, const char *node);

/**
 * ra_cib_may_live - on a side without quorum: may the lost @node still run its VMs? Not where no-quorum-policy=ignore
 * has Pacemaker fence there too, nor where its fencing is on record: Pacemaker then expects it down, and has deleted
 * its history. That of a host which shut down, or of one that another DC lost, is still there.
 * @cib: NULL, when it can't be had, is no proof. @node: as above; others count as TRUE.
 */
gboolean ra_cib_may_live(xmlDoc *cib, const char *node);

/** ra_cib_is_fenced - is the fencing of @node, which is lost, on record? @cib, @node: as above. */
gboolean ra_cib_is_fenced(xmlDoc *cib, const char *node);

/** ra_cib_is_unclean - has Pacemaker yet to fence @node, which is lost? @cib: of ra_cib_read_fenced; NULL counts as TRUE. */
gboolean ra_cib_is_unclean(xmlDoc *cib, const char *node);

/** ra_cib_watchdog_wait_s - stonith-watchdog-timeout; 0 if it is not set. */
gint64 ra_cib_watchdog_wait_s(xmlDoc *cib);

/** ra_cib_meta - a meta attribute of the resource; Pacemaker passes only the operation's to an action. @ret_late: nullable;
 * there was no answer within @timeout_ms. Returns: (transfer full); NULL: it has none, or the CIB can't be had. */
char *ra_cib_meta(const char *resource, const char *name, gint64 timeout_ms, gboolean *ret_late);

/** ra_cib_group_meta - a setting of the VM's group. @ret_value: (transfer full) NULL if there is none.
 * Returns: FALSE when the CIB can't be had. */
gboolean ra_cib_group_meta(const char *resource, const char *name, gint64 timeout_ms, char **ret_value);

/** ra_cib_read_primitive - as ra_cib_read: the resource's configuration, for ra_cib_mark and ra_cib_meta_in. */
xmlDoc *ra_cib_read_primitive(const char *resource, gint64 timeout_ms);

/** ra_cib_meta_in - a meta attribute of the resource. @cib: nullable. Returns: borrowed from @cib; NULL: it has none. */
const char *ra_cib_meta_in(xmlDoc *cib, const char *resource, const char *name);

#define RA_CIB_AWAY "hactl-away" /* a meta attribute: where `hactl migrate --to-uri` sent it, out of the cluster */

/** ra_cib_node_memory - the utilization `memory` that an admin gave @node, in MiB; 0 for none. @nodes: that section.
 */
guint64 ra_cib_node_memory(xmlDoc *nodes, const char *node);
