/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_history - the messages with which hosts synchronize past events: which events a host has, and those that it is
 * missing.
 */
#ifndef WIRE_HISTORY_H
#define WIRE_HISTORY_H

#include "agent/core/history/ha_history.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

#define WIRE_HISTORY_NOTES_MAX 16u /* in one message: the longest fit */

typedef struct {
    gint64 since_s;   /* the sender wants no older ones */
    GArray *runs;     /* HaHistoryRun: what it has */
    GPtrArray *notes; /* HaNote*; none: the sender asks */
} WireHistory;

void wire_history_free(WireHistory *history);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(WireHistory, wire_history_free)

/** wire_history_ask - @runs: HaHistoryRun, at most HA_HISTORY_RUNS_MAX. Returns: (transfer full) a whole Cast. */
GBytes *wire_history_ask(const GArray *runs, gint64 since_s);
/** wire_history_tell - @notes: HaNote*, 1..WIRE_HISTORY_NOTES_MAX. Returns: as above. */
GBytes *wire_history_tell(const GPtrArray *notes);

/** wire_history_take - Returns: (transfer full), NULL with WIRE_ERROR. Events of kinds that are not known here are left
 * out. */
WireHistory *wire_history_take(const Hactl__History *message, GError **error);

#endif
