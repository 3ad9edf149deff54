/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_snapshot_marks - keep the overlays' marker files (io_overlay.h) consistent with the definition. Each call comes
 * after the CIB write that it records, so a marker never prevents a start from the current definition. */
#ifndef DK_SNAPSHOT_MARKS_H
#define DK_SNAPSHOT_MARKS_H

#include "agent/disk/dk_snapshot_work.h"

/** dk_marks_confirm - the VM is on the overlays of its snapshots. A failure becomes a remark: it only makes a rescan
 * ask the admin. */
void dk_marks_confirm(const DkWork *work);

/** dk_marks_merge - the images of @snapshot are about to be written to. */
gboolean dk_marks_merge(const IoSnapshot *snapshot, GError **error);

/** dk_marks_retire - the overlays that the definition still lists, but no longer uses, are outdated. */
gboolean dk_marks_retire(DkWork *work, GError **error);

#endif
