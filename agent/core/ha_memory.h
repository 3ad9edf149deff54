/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_memory - what a core remembers of failed moves, learnt from notes alone, so that every member knows the same and
 * the next leader goes on counting. Failures count only in the situation in which they happened
 * (docs/internals/states.md, rule R7).
 */
#ifndef HA_MEMORY_H
#define HA_MEMORY_H

#include "agent/core/ha_core.h"

#define HA_ATTEMPTS_KEPT_S 3600 /* after the last retry delay */

/* After the last of the quick attempts, the delay is a quarter of the time for which the VM's moves have been failing,
 * within these limits. A longer retry_delay_ms raises them. */
#define HA_RETRY_LATE_MIN_MS 40000
#define HA_RETRY_LATE_MAX_MS 300000
/* The delay after a move that was canceled or lost. It doubles while that repeats. */
#define HA_PAUSE_MIN_MS 5000
#define HA_PAUSE_MAX_MS 20000

typedef struct {
    guint attempts;     /* failed since the wish began */
    gint64 retry_at_ms; /* monotonic; before it the VM is not tried again */
    char *last_error;   /* nullable */
    GPtrArray *tried;   /* char*: targets that failed */
    HaReason reason;    /* of the last move that failed */
    HaMoveMode mode;    /* likewise */
    gboolean restarted; /* one of the moves that failed was a stop and start */
    gboolean fatal;     /* the last one was a live migration that the VM did not survive */
    gboolean failback;  /* the last one was a failback */
} HaAttempts;

/** ha_attempts_text - "migration failed 3 times, last error: ...". Returns: (transfer full). */
char *ha_attempts_text(const HaAttempts *attempts);

typedef struct HaMemory HaMemory;

HaMemory *ha_memory_new(const HaSettings *settings);
/** ha_memory_set - other settings from now on. */
void ha_memory_set(HaMemory *memory, const HaSettings *settings);
void ha_memory_free(HaMemory *memory);

/** ha_memory_learn - take a note in. Ids at or below the last one seen are passed over. @note: copied. Returns: TRUE
 * when it was new. */
gboolean ha_memory_learn(HaMemory *memory, const HaNote *note, gint64 now_ms);

/** ha_memory_notes - HaNote*, ascending id, at most HA_EVENTS_KEPT. Borrowed. */
const GPtrArray *ha_memory_notes(const HaMemory *memory);
/** ha_memory_newest - Returns: the id of the newest of them; 0 none. */
guint64 ha_memory_newest(const HaMemory *memory);

/** ha_memory_attempts - Returns: borrowed, NULL when the VM's last move did not fail. */
const HaAttempts *ha_memory_attempts(const HaMemory *memory, const char *vm);

/** ha_memory_due_ms - the monotonic time before which hactl begins no move of @vm by itself, because its last one
 * failed, was canceled or was lost. Returns: 0 if there is none. */
gint64 ha_memory_due_ms(const HaMemory *memory, const char *vm);

/** ha_memory_paused_ms - the same, without the failures. */
gint64 ha_memory_paused_ms(const HaMemory *memory, const char *vm);
/** ha_memory_may_retry - has ha_memory_due_ms come? Never after the last quick attempt, if the VM did not survive it. */
gboolean ha_memory_may_retry(const HaMemory *memory, const char *vm, gint64 now_ms);

/** ha_memory_ended - the event that reported the VM's arrival, for as long as the pin of that move exists. Returns:
 * borrowed, nullable. */
const HaNote *ha_memory_ended(const HaMemory *memory, const char *vm);

/** ha_memory_is_lasting - is the note at @index of ha_memory_notes() the last word on a host's drain or evacuation?
 * Such a note outlives newer ones, since a leader that lacks it would say it again. */
gboolean ha_memory_is_lasting(const HaMemory *memory, guint index);

/** ha_memory_begun - the MOVE_BEGUN of the VM's move that was not said to have ended. Returns: borrowed, nullable. */
const HaNote *ha_memory_begun(const HaMemory *memory, const char *vm);

/** ha_memory_tried - vm -> GPtrArray of nodes, for the planner. Borrowed. */
GHashTable *ha_memory_tried(const HaMemory *memory);

/** ha_memory_forget - an admin asks anew: the VM may be tried again at once. */
void ha_memory_forget(HaMemory *memory, const char *vm);

/**
 * ha_memory_forget_before - the VMs of @node have had a new reason to leave it since @since_s (Unix): forget the
 * attempts that began earlier. May be called at every step; a time that lies ahead of @view's is ignored.
 */
void ha_memory_forget_before(HaMemory *memory, const HaView *view, const char *node, gint64 since_s);

/**
 * ha_memory_expire - forget the attempts that are too old, that began before the drain or return which now wants the
 * VM, or whose VM has since been stopped or runs on another host. At every step, on every core.
 * @view: has a config, with the wishes that the rules impose.
 */
void ha_memory_expire(HaMemory *memory, const HaView *view);

/** ha_memory_next_retry - the earliest retry after @now_ms. G_MAXINT64 when none waits. */
gint64 ha_memory_next_retry(const HaMemory *memory, gint64 now_ms);

/** ha_memory_last_of_node - the newest note about @node whose kind lies in [first, last]. Returns: borrowed, nullable.
 */
const HaNote *ha_memory_last_of_node(const HaMemory *memory, const char *node, HaNoteKind first, HaNoteKind last);

#endif
