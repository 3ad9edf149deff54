/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_mark - the CIB entries (the mark) for a live migration that runs outside Pacemaker's transitions
 * (docs/internals/states.md, "The mover"). Pure.
 *
 * The leader marks the VM in the CIB. The mark keeps the VM where it is active, and makes the target Pacemaker's choice
 * once it is not. A process on the source, the mover, migrates the VM and then has Pacemaker adopt it on the target.
 */
#ifndef HA_MARK_H
#define HA_MARK_H

#include <glib.h>

#define HA_MARK_META "hactl-moving"       /* the meta attribute: "ID SOURCE TARGET" */
#define HA_MARK_SET "hactl-moving-"       /* with the resource's id: the set that has it, and the stickiness */
#define HA_MARK_LOCATION "hactl-toward-"  /* likewise: the constraint */
#define HA_MARK_SCORE 500000              /* of the target: above all finite scores, below the mark's stickiness */
#define HA_MARK_STOPPING "hactl-stopping" /* a transient node attribute: Pacemaker is about to stop there */

typedef struct {
    gint64 id; /* ascends in the order of the queue; 0: there is no mark */
    char *from, *to;
} HaMark;

/** ha_mark_parse - @text: nullable. Returns: all 0 unless it is a mark; clear with ha_mark_clear. */
HaMark ha_mark_parse(const char *text);
/** ha_mark_format - Returns: (transfer full). */
char *ha_mark_format(gint64 id, const char *from, const char *to);
void ha_mark_clear(HaMark *mark);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaMark, ha_mark_clear)

/* How far the source is with a mark. */
typedef enum {
    HA_MARK_UNKNOWN, /* it has not begun, or says nothing */
    HA_MARK_ORDERED, /* the mover is being started */
    HA_MARK_COPYING, /* until the outcome is known */
    HA_MARK_LEFT,    /* the VM is gone from the source; the mover sees to the adoption */
    HA_MARK_DONE,    /* the mover has ended after that */
    HA_MARK_FAILED,  /* it has ended without an arrival, or has died */
    HA_MARK_PHASES
} HaMarkPhase;

/** ha_mark_phase_format - "PHASE [REASON]". @reason: nullable. Returns: (transfer full). */
char *ha_mark_phase_format(HaMarkPhase phase, const char *reason);
/** ha_mark_phase_parse - @text: nullable. @ret_reason: nullable; points into @text, or is NULL. */
HaMarkPhase ha_mark_phase_parse(const char *text, const char **ret_reason);
/** ha_mark_has_mover - is a mover at work in this phase? */
gboolean ha_mark_has_mover(HaMarkPhase phase);

#endif
