/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_begin - run the checks and prepare the target before a disk is copied, on the VM's host. A refusal leaves nothing
 * behind. */
#ifndef DK_BEGIN_H
#define DK_BEGIN_H

#include "agent/disk/dk_copy.h"

typedef struct {
    const char *vm, *disk, *to;
    const char *node; /* this host */
    const char *by;
    guint64 bandwidth_mibps;
    DkSource source;
    gboolean overwrite; /* a device or export may hold something */
} DkWish;

/**
 * dk_begin - check, make the target and note the copy (ST_DISK_COPIES).
 * @remarks: sentences that the admin should know are appended, a line each.
 * Returns: (transfer full); NULL with DK_COPY_ERROR.
 */
DkCopy *dk_begin(const DkWish *wish, GString *remarks, GError **error);

/** dk_begin_reach - on any host: could a VM here open that image of a server? @to: as in DkWish. */
gboolean dk_begin_reach(const char *to, GError **error);

/** dk_begin_undo - nobody will do it: nothing is left. */
void dk_begin_undo(const DkCopy *copy);

#endif
