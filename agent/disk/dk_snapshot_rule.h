/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_snapshot_rule - the decisions about snapshots. Pure, except that dk_snapshot_user asks for the identity of files.
 * A `char *` result is (transfer full) a refusal with its remedy, or NULL if nothing is in the way. */
#ifndef DK_SNAPSHOT_RULE_H
#define DK_SNAPSHOT_RULE_H

#include "agent/definition/io_snapshots.h"
#include "agent/disk/dk_chain.h"
#include "agent/disk/dk_domain.h"
#include "agent/state/hk_places.h"

#define DK_SNAPSHOT_CHAIN_MAX 16U /* hactld follows headers no further when it compares VMs' images (io_images.c) */

/** dk_snapshot_check_text - @description: nullable. */
char *dk_snapshot_check_text(const char *name, const char *description);

/** dk_snapshot_check_unfinished - is a snapshot half created, deleted or reverted to? @except: nullable: a name. */
char *dk_snapshot_check_unfinished(const char *vm, const IoSnapshots *snapshots, const char *except);

/** dk_snapshot_check_sorts - Ceph's snapshots and overlays do not mix. @disks: DkDisk*.
 * @ret_rbd: the VM's own disks are in RBD pools. */
char *dk_snapshot_check_sorts(const char *vm, const GPtrArray *disks, gboolean *ret_rbd);

/** dk_snapshot_check_disk - can this writable disk have an overlay? @shared: all hosts can access its file. */
char *dk_snapshot_check_disk(const char *vm, const DkDisk *disk, gboolean shared);

/** dk_snapshot_check_defined - do the running VM and its definition have the same image? @live, @next: nullable. */
char *dk_snapshot_check_defined(const char *vm, const char *target, const DkDisk *live, const DkDisk *next);

/** dk_snapshot_check_chain - will libvirt find the same chain from the headers alone, below one more overlay?
 * @used: the chain that the VM has. @headers: by dk_chain_read. */
char *dk_snapshot_check_chain(const char *target, const GPtrArray *used, const GPtrArray *headers);

/** dk_snapshot_user - Returns: borrowed: a VM other than @uuid that uses the file @path, or is based on it; NULL. */
const char *dk_snapshot_user(const HkPlaces *places, const char *uuid, const char *path);

/** dk_snapshot_merge_bytes - by how much a commit of @overlay can grow @image at most. */
guint64 dk_snapshot_merge_bytes(const DkLink *overlay, const DkLink *image);

/* Where a snapshot's overlay is in the chain of its disk. */
typedef enum {
    DK_OVERLAY_TOP,    /* the VM writes to it */
    DK_OVERLAY_INNER,  /* there are further overlays above it */
    DK_OVERLAY_ABSENT, /* the chain has the image without it: it was merged, or the VM never used it */
    DK_OVERLAY_LOST    /* the chain was changed in another way */
} DkOverlay;

DkOverlay dk_snapshot_overlay(const GPtrArray *chain, const IoSnapshotDisk *disk);

/** dk_snapshot_same_otherwise - do the definitions differ only in snapshots: in the record, and in the images of the
 * disks that @next has snapshots of? Then a VM that was started with @started needs no restart. */
gboolean dk_snapshot_same_otherwise(const char *started, const char *next);

/** dk_snapshot_discarded - the overlays that a revert to the snapshot at @index discards. Returns: (transfer full)
 * char*. */
GPtrArray *dk_snapshot_discarded(const IoSnapshots *snapshots, guint index);

#endif
