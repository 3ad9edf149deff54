/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_snapshot_guest - the libvirt calls that create and merge snapshots of a running VM. */
#ifndef DK_SNAPSHOT_GUEST_H
#define DK_SNAPSHOT_GUEST_H

#include "agent/disk/dk_snapshot_work.h"

#include <gio/gio.h>

/** dk_guest_check_idle - is libvirt free for it, and would Pacemaker leave the VM alone? */
gboolean dk_guest_check_idle(DkWork *work, GError **error);

/** dk_guest_switch - put the VM on the overlays of @snapshot, all at once. Sets snapshot->frozen. */
gboolean dk_guest_switch(DkWork *work, IoSnapshot *snapshot, gboolean freeze, GError **error);

/** dk_guest_is_on - does the VM write to @path, by the last look? */
gboolean dk_guest_is_on(const DkWork *work, const char *target, const char *path);

/**
 * dk_guest_merge - commit the overlay of @disk, or wait for a commit that is under way.
 *
 * If the VM was writing to that overlay, it is paused on return, and has not yet written to the image: change the
 * definition, then call dk_guest_resume.
 */
gboolean dk_guest_merge(DkWork *work, const IoSnapshotDisk *disk, GError **error);

/**
 * dk_guest_guard - start a process that resumes and thaws the guest if this one dies. Not for a merge, during whose
 * pause the definition may name the wrong image.
 * Returns: (transfer full) the process, which ends with its input.
 */
GSubprocess *dk_guest_guard(const DkWork *work, GError **error);

/** dk_guest_freeze - have the guest's agent freeze its filesystems. Returns: FALSE with a remark if it has not. */
gboolean dk_guest_freeze(DkWork *work);
/** dk_guest_thaw - undo that, even in a later process. A failure becomes a remark. */
void dk_guest_thaw(DkWork *work);

/** dk_guest_pause - pause the VM, unless somebody else has. */
gboolean dk_guest_pause(DkWork *work, GError **error);

/** dk_guest_resume - resume the VM if dk_guest_pause or dk_guest_merge paused it, even in an earlier process. */
gboolean dk_guest_resume(DkWork *work, GError **error);

#endif
