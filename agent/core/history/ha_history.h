/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_history - an index of the events that a host has stored, used to find those that another host is missing.
 *
 * An event is identified by its id and its time together, because ids start again when a cluster is recreated on hosts
 * that still have the previous cluster's events.
 */
#ifndef HA_HISTORY_H
#define HA_HISTORY_H

#include "agent/core/model/ha_note.h"

#define HA_HISTORY_RUNS_MAX 4096u

/* Events with ids that follow each other, said within this time. */
typedef struct {
    guint64 id; /* the first */
    guint32 n;  /* at least 1 */
    gint64 from_s, to_s;
} HaHistoryRun;

typedef struct HaHistory HaHistory;

HaHistory *ha_history_new(void);
/** ha_history_free - @history: nullable. */
void ha_history_free(HaHistory *history);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaHistory, ha_history_free)

/** ha_history_add - Returns: FALSE when it was known, or is older than what is kept. */
gboolean ha_history_add(HaHistory *history, guint64 id, gint64 time_s);
guint ha_history_len(const HaHistory *history);
/** ha_history_join - add all that @other knows. */
void ha_history_join(HaHistory *history, const HaHistory *other);

/** ha_history_forget - events before @since_s are kept no longer, and are not new when they are heard again. */
void ha_history_forget(HaHistory *history, gint64 since_s);
/** ha_history_since - Returns: since when events are kept; 0: whatever there is. */
gint64 ha_history_since(const HaHistory *history);

/** ha_history_runs - what is known, for another host. Returns: (transfer full) HaHistoryRun, oldest first, at most the
 * newest HA_HISTORY_RUNS_MAX of them. */
GArray *ha_history_runs(const HaHistory *history);

/** ha_history_lacks - does a host that has @runs, and keeps events since @since_s, lack this one? */
gboolean ha_history_lacks(const GArray *runs, gint64 since_s, guint64 id, gint64 time_s);

/** ha_history_compare - the order in which events are told: by time, then by id. */
gint ha_history_compare(gint64 time_a_s, guint64 id_a, gint64 time_b_s, guint64 id_b);

#endif
