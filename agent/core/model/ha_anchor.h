/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_anchor - the location constraint that makes Pacemaker prefer the source host until a migrating VM has left it. It
 * is part of the migration's mark in the CIB (ha_mark.h). Pure.
 *
 * A probe that fails makes the VM count as active on that host too. Pacemaker then ignores the stickiness, and stops
 * the VM everywhere except on the host with the best score. The anchor is a location constraint that gives the source
 * that score. The source releases it with a transient node attribute, which is cheaper than a configuration change.
 *
 * The constraint takes the source's name from the mark, so it has no effect if an older hactl leaves it behind.
 */
#ifndef HA_ANCHOR_H
#define HA_ANCHOR_H

#include <glib.h>

#define HA_ANCHOR_LOCATION "hactl-anchor-"  /* with the resource's id: the constraint */
#define HA_ANCHOR_META "hactl-anchor"       /* in the mark's set: the source's name */
#define HA_ANCHOR_RELEASE "hactl-released-" /* with the resource's id: the node attribute, set to the mark's id */
#define HA_ANCHOR_SCORE 750000              /* above HA_MARK_SCORE */
#define HA_ANCHOR_SUPPORT 1                 /* the value of HA_MOVER_FACT from hosts that can release an anchor */

/** ha_anchor_add - Returns: (transfer full) the text of the mark @mark with an anchor. Older hosts ignore the addition.
 */
char *ha_anchor_add(const char *mark);

/** ha_anchor_is_in - @mark: nullable; the text of a mark. */
gboolean ha_anchor_is_in(const char *mark);

#endif
