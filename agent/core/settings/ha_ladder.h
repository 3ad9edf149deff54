/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ladder - the convergence steps of a migration policy: what is done when a guest dirties its memory faster than the
 * link can transfer it.
 *
 * Each built-in migration policy is such a list. A step is taken when the previous one has not helped: at the end of a
 * pass over the memory that left little to send, and never while the downtime would be longer than the step permits.
 * The last step is always the same: the migration is aborted, and the VM keeps running on its source.
 */
#ifndef HA_LADDER_H
#define HA_LADDER_H

#include <glib.h>

typedef enum {
    HA_LADDER_DEFAULT, /* what a policy of one's own does */
    HA_LADDER_GENTLE,
    HA_LADDER_FAST,
    HA_LADDER_MUST_FINISH,
    HA_LADDER_NEVER_THROTTLE,
    HA_LADDERS
} HaLadderName;

typedef enum {
    HA_STEP_GIVE_UP, /* the end of each list */
    HA_STEP_SLOW,    /* QEMU takes CPU time away from the guest; only as the first step */
    HA_STEP_PAUSE,   /* it may stand still for so long at the switch-over; the first is reached by doubling */
    HA_STEP_POSTCOPY /* it goes on at the target, and fetches what is missing from the source */
} HaStepKind;

typedef struct {
    HaStepKind kind;
    guint32 ms; /* PAUSE */
} HaStep;

#define HA_LADDER_STEPS_MAX 5

typedef struct {
    const char *name;
    const char *use; /* which VMs it is for */
    HaStep steps[HA_LADDER_STEPS_MAX];
    guint32 passes; /* its time: what so many passes over the whole memory take; 0: the operation's alone */
} HaLadder;

/** ha_ladder_of - Returns: static. */
const HaLadder *ha_ladder_of(HaLadderName name);

/** ha_ladder_slows, ha_ladder_has_postcopy - does the list have that step? */
gboolean ha_ladder_slows(const HaLadder *ladder);
gboolean ha_ladder_has_postcopy(const HaLadder *ladder);

/** ha_ladder_pause_ms - the pause that is reached by doubling; ha_ladder_last_pause_ms - the one after it, 0: none. */
guint32 ha_ladder_pause_ms(const HaLadder *ladder);
guint32 ha_ladder_last_pause_ms(const HaLadder *ladder);

/** ha_ladder_text - "throttle the guest, allow up to 2 s of downtime, post-copy, abort". Returns: (transfer full). */
char *ha_ladder_text(const HaLadder *ladder);

/** ha_ladder_word - "must-finish"; static. */
const char *ha_ladder_word(HaLadderName name);

/** ha_ladder_parse - Returns: FALSE, @ret_name untouched, when @word names none. */
gboolean ha_ladder_parse(const char *word, HaLadderName *ret_name);

#endif
