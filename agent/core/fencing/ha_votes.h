/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_votes - corosync's quorum votes. Each host reports its own votes, those of its quorum device, and how many are
 * needed for quorum (agent/io/corosync/io_votes.h).
 */
#ifndef HA_VOTES_H
#define HA_VOTES_H

#include "agent/core/model/ha_view.h"

/* A host reports this fact while a configured quorum server does not vote for it. Its text is the server's address, and
 * its value is 1 if corosync-qdevice is running. */
#define HA_VOTES_SERVER "quorum-server"

typedef struct {
    guint own;
    guint device; /* of the quorum device, while it gives them to this host; 0 */
    guint needed; /* for the quorum */
} HaVotes;

/** ha_votes_fill - @facts: HaFact*, is added to. */
void ha_votes_fill(const HaVotes *votes, GPtrArray *facts);

/** ha_votes_of - what @node last reported. Returns: FALSE, and zeros, if it does not tell. */
gboolean ha_votes_of(const HaView *view, const char *node, HaVotes *ret_votes);

/** ha_votes_spare - would the cluster keep its quorum without @node? Hosts that are online count. Where none of them
 * tells its votes each has one, and half of them are not enough, but for one of two. @view: with a config. */
gboolean ha_votes_spare(const HaView *view, const char *node);

#endif
