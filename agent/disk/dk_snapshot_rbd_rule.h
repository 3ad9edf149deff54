/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_snapshot_rbd_rule - hactl's names for Ceph's snapshots, and which of those belong in a VM's record. Pure. */
#ifndef DK_SNAPSHOT_RBD_RULE_H
#define DK_SNAPSHOT_RBD_RULE_H

#include "agent/definition/io_snapshots.h"
#include "agent/disk/dk_domain.h"

/* A snapshot as Ceph lists it. */
typedef struct {
    char *name;
    gint64 id;        /* grows with each snapshot */
    gint64 created_s; /* Unix time; 0: unknown */
} DkRbdListed;

/** dk_rbd_list_new - Returns: (transfer full) an empty array of DkRbdListed that owns the names. */
GArray *dk_rbd_list_new(void);
/** dk_rbd_list_find - Returns: borrowed; NULL if @listed has none of that name. */
const DkRbdListed *dk_rbd_list_find(const GArray *listed, const char *ceph_name);

/** dk_rbd_name - Returns: borrowed: Ceph's name of the snapshot. */
const char *dk_rbd_name(const IoSnapshotDisk *disk);

/** dk_rbd_add - give the new @snapshot the VM's own @disks (DkDisk*). @number: random; it sets Ceph's name apart from
 * that of an earlier snapshot. */
void dk_rbd_add(IoSnapshot *snapshot, const GPtrArray *disks, guint32 number);

/* One of the VM's own disks, and its snapshots in Ceph. */
typedef struct {
    const DkDisk *disk;
    GArray *listed; /* DkRbdListed */
} DkRbdDisk;

/**
 * dk_rbd_add_missing - add the snapshots that hactl has taken of @disks (DkRbdDisk), and that @record lacks. One that
 * is not on all disks may be half created or half deleted, and a revert to it would leave disks of different ages, so
 * it only gets a line in @remarks.
 */
void dk_rbd_add_missing(IoSnapshots *record, const GArray *disks, GString *remarks);

#endif
