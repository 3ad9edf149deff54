/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_snapshot_rbd - the steps of dk_snapshot.h for a VM whose disks are in RBD pools, with Ceph's own snapshots.
 *
 * The record names each snapshot before Ceph has it, and until Ceph has lost it, so every step can be repeated. A
 * rollback overwrites the image. The record therefore says "reverting" from before the first until after the last, and
 * no host starts the VM meanwhile.
 */
#ifndef DK_SNAPSHOT_RBD_H
#define DK_SNAPSHOT_RBD_H

#include "agent/disk/dk_snapshot_rbd_rule.h"
#include "agent/disk/dk_snapshot_work.h"

/** dk_rbd_take - have Ceph take it, of all disks at one moment of the guest. Sets snapshot->frozen. */
gboolean dk_rbd_take(DkWork *work, IoSnapshot *snapshot, gboolean freeze, GError **error);

/** dk_rbd_check - can the VM be reverted to @snapshot? */
gboolean dk_rbd_check(const DkWork *work, const IoSnapshot *snapshot, GError **error);
/** dk_rbd_revert - revert the stopped VM to the snapshot at @index, and delete the later ones. */
gboolean dk_rbd_revert(DkWork *work, guint index, GError **error);

/** dk_rbd_may_forget - of a snapshot in the state "reverting": only if Ceph has lost it, so that no revert can finish.
 */
gboolean dk_rbd_may_forget(const DkWork *work, const IoSnapshot *snapshot, GError **error);

/** dk_rbd_delete - delete the snapshot at @index, also one whose creation was interrupted. */
gboolean dk_rbd_delete(DkWork *work, guint index, GError **error);

/** dk_rbd_drop_lost - remove the snapshots that Ceph has on none of their disks from @record, which is of RBD. An
 * unfinished one stays, because its state may be what keeps a half-reverted VM from starting. */
gboolean dk_rbd_drop_lost(IoSnapshots *record, GError **error);

/** dk_rbd_recover - dk_rbd_add_missing for the VM's @disks (DkDisk*). Changes nothing in Ceph. */
gboolean dk_rbd_recover(IoSnapshots *record, const GPtrArray *disks, GString *remarks, GError **error);

#endif
