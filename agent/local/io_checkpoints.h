/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_checkpoints - libvirt's checkpoints of a VM, from which incremental backups continue.
 *
 * Their bitmaps are in the disk images, but libvirt forgets the checkpoints of a transient domain when it stops or
 * migrates away. So their XML is replicated like UEFI variables (ha_firmware.h), as a separate copy. The resource agent
 * redefines them in libvirt after each start and incoming migration (ra_checkpoints.h). Only from then on is libvirt's
 * list authoritative for the cluster.
 */
#ifndef IO_CHECKPOINTS_H
#define IO_CHECKPOINTS_H

#include "agent/core/storage/ha_firmware.h"

typedef struct {
    const char *vm;
    const char *run_dir;     /* hactl's */
    const char *libvirt_dir; /* has a directory for each domain with checkpoints */
    const char *qemu_dir;    /* has NAME.pid for each that runs */
} IoCheckpoints;

/** io_checkpoints_of - with libvirt's usual directories. Returns: borrows its arguments. */
IoCheckpoints io_checkpoints_of(const char *vm, const char *run_dir);

/** io_checkpoints_key - the name of the copy, in place of the VM's @uuid. Returns: (transfer full) another uuid. */
char *io_checkpoints_key(const char *uuid);

/** io_checkpoints_are_restored - does the VM run here, and has its QEMU process been given the cluster's checkpoints?
 */
gboolean io_checkpoints_are_restored(const IoCheckpoints *at);
/** io_checkpoints_set_restored - it has. */
gboolean io_checkpoints_set_restored(const IoCheckpoints *at, GError **error);
/** io_checkpoints_unset_restored - what it was given was not the newest copy. The next monitor makes up for that. */
void io_checkpoints_unset_restored(const IoCheckpoints *at);

/** io_checkpoints_stamp - names, sizes and times of libvirt's files. Returns: (transfer full); "" without checkpoints.
 */
char *io_checkpoints_stamp(const IoCheckpoints *at);

/**
 * io_checkpoints_pack - libvirt's list, which may be empty; without the copy of the domain's XML that each has.
 * @ret_hash: (transfer full) set with the result.
 * Returns: (transfer full); NULL without @error: they are not restored, or the VM has ended meanwhile.
 */
GBytes *io_checkpoints_pack(const IoCheckpoints *at, char **ret_hash, GError **error);

typedef struct {
    char *name, *parent; /* parent: nullable */
    char *xml;
    gint64 created_s; /* Unix time */
} IoCheckpoint;

/** io_checkpoints_unpack - Returns: (transfer full) IoCheckpoint*, each after its parent; NULL with @error. */
GPtrArray *io_checkpoints_unpack(const HaFirmware *copy, GError **error);

/**
 * io_checkpoints_drop_superseded - remove from @list each checkpoint whose name libvirt has given to a newer one, with
 * its descendants. A full backup can begin a new chain under the old names before the copy is restored for good.
 * @list: from io_checkpoints_unpack().
 */
void io_checkpoints_drop_superseded(const IoCheckpoints *at, GPtrArray *list);

/** io_checkpoints_put_lost, io_checkpoints_take_lost - the agent tells hactld how many it had to delete. Taking forgets
 * it. */
gboolean io_checkpoints_put_lost(const IoCheckpoints *at, guint n, GError **error);
guint io_checkpoints_take_lost(const IoCheckpoints *at);

#endif
