/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_storage - can this host reach the storage that the cluster's VMs need?
 *
 * Every key is probed every 10 s (each with its own jitter), a new one at once: a TCP connect for network disks, system
 * calls in a child process for directories and devices; the timeout is 2 s (see IO_CHILD_CPU_MAX_MS). Beyond 1,000 keys
 * the period grows, so that the cost does not. The key that has waited longest goes first.
 *
 * A probe that hangs (a dead NFS server) is left behind and not repeated until it returns. The other pools on the same
 * backend (io_backend.h) are then probed at once. If three more hang and none answers, all of them count as hanging,
 * and only one probe at a time goes there until one is answered. So a hang is known for all its pools two timeouts after
 * it was met, and leaves at most IO_STORAGE_HUNG_MAX processes behind for each backend.
 *
 * Storage that is saturated is not lost: the first probes that are left behind on a backend still count if they succeed
 * within 30 s, and a backend's timeout is three times what its last probe took, up to 15 s.
 */
#ifndef IO_STORAGE_H
#define IO_STORAGE_H

#include "agent/core/model/ha_report.h"

#define IO_STORAGE_KEYS_MAX 4096u
#define IO_STORAGE_HUNG_MAX 16u
#define IO_STORAGE_PROBE_MS 2000u
#define IO_STORAGE_PERIOD_MS 10000u

typedef struct IoStorage IoStorage;

typedef struct {
    void (*changed)(const char *key, gboolean ok, gpointer data); /* a verdict is new or has turned; main context */
} IoStorageHandler;

/** io_storage_new - @period_ms: IO_STORAGE_PERIOD_MS but in tests. @handler: copied. */
IoStorage *io_storage_new(guint period_ms, const IoStorageHandler *handler, gpointer data);
/** io_storage_free - @storage: nullable. */
void io_storage_free(IoStorage *storage);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoStorage, io_storage_free)

/**
 * io_storage_set_keys - what to probe from now on.
 * @keys: borrowed, char*, as in HaNeeds.storage; doubles allowed. Beyond IO_STORAGE_KEYS_MAX the last directories and
 * devices (in order of name) are not probed. Keys that stay keep their verdicts.
 */
void io_storage_set_keys(IoStorage *storage, const GPtrArray *keys);

/** io_storage_left_out - how many keys are beyond IO_STORAGE_KEYS_MAX. */
guint io_storage_left_out(const IoStorage *storage);

/** io_storage_looked - has every key a verdict? */
gboolean io_storage_looked(const IoStorage *storage);

/** io_storage_fill - append every key with a verdict to report->storage (sorted by the caller's ha_report_sort). */
void io_storage_fill(const IoStorage *storage, HaReport *report);

typedef struct {
    gint64 good_ms;       /* monotonic: the last probe that succeeded, or else the first one */
    gboolean probe_hangs; /* the last probe that has ended or timed out got no answer */
} IoStorageLoss;

gboolean io_storage_any_lost(const IoStorage *storage);
/** io_storage_lost - Returns: FALSE when @key is reachable, or has no verdict. */
gboolean io_storage_lost(const IoStorage *storage, const char *key, IoStorageLoss *ret_loss);
/** io_storage_probe_soon - probe a reachable key again when its last answer is 2 s old. @key: nullable. */
void io_storage_probe_soon(IoStorage *storage, const char *key);

/** io_storage_keys - what is probed, ascending. Returns: (transfer container) char*, borrowed. */
GPtrArray *io_storage_keys(const IoStorage *storage);
/** io_storage_device - which disk a "block:" key is here, by the last look. Returns: borrowed; NULL: it is not known. */
const HaDevice *io_storage_device(const IoStorage *storage, const char *key);

#endif
