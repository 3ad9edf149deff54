/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_beat - write this host's storage heartbeat, and read those of hosts that are unreachable over the network
 * (ha_beat.h).
 *
 * Once a second, one file of 4 KiB is written in each directory: DIRECTORY/.hactl-heartbeat/NODE. The files of other
 * hosts are read only while those hosts are unreachable. A quorum disk is only read: hactl-qdiskd writes to it. Storage
 * that hangs is not waited for, and is polled again once it responds.
 */
#ifndef IO_BEAT_H
#define IO_BEAT_H

#include "agent/core/model/ha_report.h"

#define IO_BEAT_QUORUM "quorum:" /* how a quorum disk's place begins */
#define IO_BEAT_TIMEOUT_MS 2000u
#define IO_BEAT_FORGET_MS 3000 /* what could not be read for so long is not told any more */

typedef struct IoBeats IoBeats;

/* Of a lost host something was read that nobody knew: it changes, or changes no more. Main context. */
typedef void (*IoBeatNews)(gpointer data);

/** io_beats_new - @self, @self_id: this host. @period_ms: HA_BEAT_PERIOD_MS but in tests. */
IoBeats *io_beats_new(const char *self, guint32 self_id, guint period_ms, IoBeatNews news, gpointer data);
/** io_beats_free - @beats: nullable. */
void io_beats_free(IoBeats *beats);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoBeats, io_beats_free)

/** io_beats_set_places - @places: borrowed, char *: "file:/dir", "quorum:/path". What stays keeps what was read. */
void io_beats_set_places(IoBeats *beats, const GPtrArray *places);

/** io_beats_set_hosts - @lost: borrowed, HaMember * (name and id) of hosts that are not heard. @heard: how many are,
 * this one among them. */
void io_beats_set_hosts(IoBeats *beats, const GPtrArray *lost, guint heard);

/** io_beats_fill - append to report->beats. */
void io_beats_fill(const IoBeats *beats, HaReport *report);

#endif
