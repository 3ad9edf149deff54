/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_refusal - the list of live migrations from this host that would fail, which hactld passes to the resource agent.
 * Pacemaker also starts migrations by itself, and the agent uses this list to refuse them before libvirt starts
 * anything. Pure.
 *
 * Format: "at MS", then one line per migration: VM, tab, host, tab, reason. Readers ignore a list that is too old.
 */
#ifndef HA_REFUSAL_H
#define HA_REFUSAL_H

#include <glib.h>

#define HA_REFUSAL_EVERY_MS 10000 /* it is written anew */
#define HA_REFUSAL_OLD_MS 30000   /* and believed for so long */

/** ha_refusal_new - @now_ms: of this boot's monotonic clock, which both sides have. Returns: (transfer full). */
GString *ha_refusal_new(gint64 now_ms);
/** ha_refusal_add - one more. @why: any text. */
void ha_refusal_add(GString *text, const char *vm, const char *node, const char *why);
/** ha_refusal_is_fresh - is @text still to be believed? */
gboolean ha_refusal_is_fresh(const char *text, gint64 now_ms);
/** ha_refusal_find - @text: nullable. Returns: (transfer full) why @vm can't go live to @node; NULL: nothing is known
 * to stand in the way, or @text is old. */
char *ha_refusal_find(const char *text, gint64 now_ms, const char *vm, const char *node);

#endif
