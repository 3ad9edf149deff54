/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_history - this host's persistent event history, which survives restarts and power loss (io_history_file.h).
 *
 * All disk access happens in a separate thread, so a full or hanging disk delays nothing else. Up to
 * IO_HISTORY_UNSAVED_MAX events that cannot be written yet are kept in memory and retried. Callbacks run on the default
 * main context.
 */
#ifndef IO_HISTORY_H
#define IO_HISTORY_H

#include "agent/core/history/ha_history.h"

#define IO_HISTORY_BYTES_MAX (16u * 1024u * 1024u)
#define IO_HISTORY_AGE_S (366 * 86400)
#define IO_HISTORY_UNSAVED_MAX 8192u

typedef struct IoHistory IoHistory;

typedef struct {
    /* The files were read, once, first of all. @known: (transfer full) the events in them. @newest: (transfer full)
     * HaNote*, the newest HA_EVENTS_KEPT of them, in ha_history_compare's order. */
    void (*loaded)(HaHistory *known, GPtrArray *newest, gpointer data);
    /* Events can't be kept, a file is damaged, or all is well again: a sentence, once. */
    void (*told)(const char *text, gpointer data);
} IoHistoryHandler;

/* Which events are read. Both are asked in the thread; nullable. */
typedef struct {
    gboolean (*head)(guint64 id, gint64 time_s, gconstpointer ask); /* before the event is looked at any further */
    gboolean (*note)(const HaNote *note, gconstpointer ask);
} IoHistoryFilter;

/** IoHistoryDone - @notes: (transfer full) HaNote*, in ha_history_compare's order. */
typedef void (*IoHistoryDone)(GPtrArray *notes, gpointer data);

/** io_history_new - @dir: copied. @handler: borrowed, static. */
IoHistory *io_history_new(const char *dir, guint64 bytes_max, const IoHistoryHandler *handler, gpointer data);
/** io_history_free - what was added is written, unless the disk hangs; no callback any more. @history: nullable. */
void io_history_free(IoHistory *history);

/** io_history_add - keep an event. @note: borrowed. */
void io_history_add(IoHistory *history, const HaNote *note);

/**
 * io_history_read - the events that pass @filter.
 * @ask: (transfer full) for the filter, freed with @ask_free in the thread.
 * @max: at most so many: the oldest, or else the newest of them.
 */
void io_history_read(IoHistory *history, const IoHistoryFilter *filter, gpointer ask, GDestroyNotify ask_free,
    guint max, gboolean oldest, IoHistoryDone done, gpointer data);

#endif
