/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_refusal - which live moves away from this host would fail, as hactld tells the resource agent: Pacemaker begins
 * moves by itself too, and the agent is to refuse them by the same list before libvirt starts anything. Pure.
 *
 * Text: "at MS", then a line for each: VM, tab, node, tab, why. Who finds it old goes without.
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
