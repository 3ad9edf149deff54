/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_run - run the copy of a VM's disk from its current state to its end.
 *
 * It runs in a process of its own, which may be killed at any moment, as may hactld and libvirtd. QEMU keeps copying,
 * and the next process reads the current state (dk_rule.h) and continues.
 */
#ifndef DK_RUN_H
#define DK_RUN_H

#include "agent/disk/dk_state.h"

typedef struct {
    /* Give every host this definition. Returns: FALSE when that can't be done now: it is tried again. */
    gboolean (*publish)(const char *xml, GError **error);
    /* No host has to remember the copy any more, and the cluster's events tell its @end. Returns: FALSE when nobody can
     * be told now. */
    gboolean (*forget)(const DkCopy *copy, const DkState *end);
    /* Rename the source, a volume of an LVM pool. @ret_where: (transfer full) nullable. Returns: as publish. */
    gboolean (*set_aside)(const DkCopy *copy, char **ret_where, GError **error);
    /* Have all hosts record @entries of io_former.h. Returns: as publish. */
    gboolean (*record_former)(const char *uuid, const char *const *entries, GError **error);
    const gint *stop; /* the process is to end: no copy goes on without it */
} DkRunOutside;

/** dk_run - Returns: TRUE when there is nothing to do any more, or somebody else does it; FALSE with @error. */
gboolean dk_run(const char *vm, const DkRunOutside *outside, GError **error);

#endif
