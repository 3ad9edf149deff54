/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_snapshots - the record of a VM's snapshots, in the <metadata> of its definition. Pure.
 *
 * A snapshot freezes the image of each disk and puts an overlay on top of it. Snapshots form a line:
 *
 *     web.qcow2 <- web.snap-1f0c22aa.qcow2 <- web.snap-77b01e3d.qcow2 (the VM writes here)
 *     image of A   overlay of A, image of B   overlay of B
 *
 * The volumes of RBD pools have Ceph's own snapshots instead. A VM's snapshots are all of one sort.
 *
 * The record names the VM's UUID, so a copy of the definition that is used for another VM has no snapshots.
 */
#ifndef IO_SNAPSHOTS_H
#define IO_SNAPSHOTS_H

#include "agent/base/io_xml.h"
#include "agent/core/model/ha_needs.h"

#define IO_SNAPSHOTS_URI "urn:hactl:snapshots:1"

/* HaFirmware.node after a revert. No host takes that copy for its own, so each replaces its files before a start. */
#define IO_SNAPSHOTS_FIRMWARE_NODE "hactl.snapshot"

typedef enum {
    IO_SNAPSHOT_COMPLETE,
    IO_SNAPSHOT_CREATING,  /* the definition names the overlays; the running VM may not use them yet */
    IO_SNAPSHOT_DELETING,  /* the images may hold a part of their overlays */
    IO_SNAPSHOT_REVERTING, /* of RBD: the disks may be of different ages, so the VM must not start */
    IO_SNAPSHOT_STATES
} IoSnapshotState;

typedef struct {
    char *target;  /* vda */
    char *image;   /* holds the snapshot's content */
    char *overlay; /* created by hactl; of RBD: IMAGE@SNAPSHOT */
} IoSnapshotDisk;

typedef struct {
    char *name;
    char *description; /* nullable */
    gint64 created_s;  /* Unix time; 0: unknown */
    IoSnapshotState state;
    gboolean running, frozen;
    gboolean guest_unknown; /* a rescan has found it in Ceph; it counts as running, which promises the least */
    GPtrArray *disks;       /* IoSnapshotDisk* */
    char *firmware_hash;    /* nullable: as io_firmware_pack has it */
    GBytes *firmware;       /* nullable, also with a hash: the content */
} IoSnapshot;

typedef struct {
    GPtrArray *list;      /* IoSnapshot*, oldest first */
    GPtrArray *leftovers; /* char*: overlays that a revert has discarded, and that are still to be deleted */
} IoSnapshots;

/** io_snapshots_read - @xml: a definition. Returns: (transfer full) never NULL; empty if it has no record. */
IoSnapshots *io_snapshots_read(const char *xml);
void io_snapshots_free(IoSnapshots *snapshots);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoSnapshots, io_snapshots_free)

/** io_snapshots_write - the definition @xml with this record. Returns: (transfer full). */
char *io_snapshots_write(const char *xml, const IoSnapshots *snapshots);

/** io_snapshots_summary - what a viewer may know, for io_snapshots_read: nothing else of the definition, and no
 * firmware content. Returns: (transfer full). */
char *io_snapshots_summary(const char *xml);
/** io_snapshot_summary - the same of one snapshot. */
char *io_snapshot_summary(const IoSnapshot *snapshot);

/** io_snapshots_set_genid - the definition @xml with this VM generation ID, if it has one. Returns: (transfer full). */
char *io_snapshots_set_genid(const char *xml, const char *id);

/** io_snapshots_are_rbd - are there any, and are they Ceph's? */
gboolean io_snapshots_are_rbd(const IoSnapshots *snapshots);

/** io_snapshots_add - append a snapshot without disks. Returns: borrowed. */
IoSnapshot *io_snapshots_add(IoSnapshots *snapshots, const char *name);
/** io_snapshots_find - @ret_index: nullable. Returns: borrowed; NULL if there is none of that name. */
IoSnapshot *io_snapshots_find(const IoSnapshots *snapshots, const char *name, guint *ret_index);

void io_snapshot_add_disk(IoSnapshot *snapshot, const char *target, const char *image, const char *overlay);
/** io_snapshot_disk - Returns: borrowed; NULL if the snapshot does not include that disk. */
IoSnapshotDisk *io_snapshot_disk(const IoSnapshot *snapshot, const char *target);
const char *io_snapshot_state_word(IoSnapshotState state);

/**
 * io_snapshots_set_chain - the definition @xml with other images for the disk @target.
 * @paths: qcow2 files, NULL-terminated; the VM writes to the first. Any others become <backingStore> elements, which
 * libvirt prefers to the images' headers.
 * Returns: (transfer full).
 * @format: of the top; NULL: it stays as it is.
 */
char *io_snapshots_set_chain(const char *xml, const char *target, const char *const *paths, const char *format);

/** io_snapshots_needs - set the members of @needs that are about snapshots. @root: <domain>. */
void io_snapshots_needs(const xmlNode *root, HaNeeds *needs);

#endif
