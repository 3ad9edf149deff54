/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_history_share - synchronize the event history, so that a host gets the events that it missed while it was away.
 *
 * After a join, the joining host and the existing members announce which events they have. A host that has others sends
 * them, a few at a time. If several hosts could, the one with the lowest id does, for as long as it keeps sending.
 * Hosts whose version stores no events are not asked, and nothing is sent unless another host stores events.
 */
#ifndef HD_HISTORY_SHARE_H
#define HD_HISTORY_SHARE_H

#include "agent/daemon/hd_daemon.h"
#include "agent/io/io_history.h"

typedef struct HdHistoryShare HdHistoryShare;

/** hd_history_share_new - @io: borrowed. */
HdHistoryShare *hd_history_share_new(HdDaemon *daemon, IoHistory *io);
void hd_history_share_free(HdHistoryShare *share);

void hd_history_share_hello(HdHistoryShare *share);
/** hd_history_share_look - every few seconds. @known: what this host has. */
void hd_history_share_look(HdHistoryShare *share, const HaHistory *known);
/** hd_history_share_take - @told: (transfer full). @fresh: how many of its events this host did not have. */
void hd_history_share_take(HdHistoryShare *share, guint32 from, WireHistory *told, guint fresh);

#endif
