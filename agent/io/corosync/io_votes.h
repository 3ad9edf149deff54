/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_votes - this host's votes for the quorum, by corosync's own count, as facts (ha_votes.h). */
#ifndef IO_VOTES_H
#define IO_VOTES_H

#include <glib.h>

/** io_votes_look - @facts: HaFact*, is added to; nothing while corosync is away. Blocks. */
void io_votes_look(GPtrArray *facts);

/** io_votes_look_server - likewise, the fact HA_VOTES_SERVER. */
void io_votes_look_server(GPtrArray *facts);

#endif
