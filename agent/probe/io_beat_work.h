/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_beat_work - the reads and writes of the storage heartbeat, which run in a child process of io_child. Internal to
 * io_beat.
 */
#ifndef IO_BEAT_WORK_H
#define IO_BEAT_WORK_H

#include "agent/core/storage/ha_beat.h"
#include "quorum/rule/qd_slot.h"

#define IO_BEAT_HOSTS_MAX QD_NODES_MAX /* read at once, this host among them */
#define IO_BEAT_NAME_MAX 256u
#define IO_BEAT_DIR ".hactl-heartbeat"

typedef struct {
    char path[4096]; /* of the directory, or the quorum disk */
    guint n;         /* hosts: this one is the first */
    char names[IO_BEAT_HOSTS_MAX][IO_BEAT_NAME_MAX];
    guint32 ids[IO_BEAT_HOSTS_MAX];
    char own[HA_BEAT_BYTES]; /* what is written */
} IoBeatWork;

/* errors: errno, 0: it was written, or read. The first host's is that of this host. */
typedef struct {
    int errors[IO_BEAT_HOSTS_MAX];
    char texts[IO_BEAT_HOSTS_MAX][HA_BEAT_BYTES]; /* end with 0; [0] is not set */
} IoBeatFiles;

typedef struct {
    int errors[IO_BEAT_HOSTS_MAX];
    guint8 records[IO_BEAT_HOSTS_MAX][QD_RECORD_BYTES];
} IoBeatSlots;

/** io_beat_work_files - write this host's file, read the others'. Of IoBeatWork and IoBeatFiles. Leaves no file open.
 */
void io_beat_work_files(gconstpointer input, gpointer ret_result);
/** io_beat_work_slots - read slots of a quorum disk, which hactl-qdiskd writes. Of IoBeatWork and IoBeatSlots. Leaves
 * no file open. */
void io_beat_work_slots(gconstpointer input, gpointer ret_result);

#endif
