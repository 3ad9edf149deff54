/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_mend - bring a post-copy migration to its end that has broken half-way.
 *
 * The guest then runs on the target, and stands still as soon as it needs memory that only the source has. Neither half
 * is ended here as long as the other may be there. A target's QEMU that has ended, as one does that loses the stream in
 * the first moment, or a host that was fenced, takes its half along: the other one is no guest any more, and is ended,
 * so that the VM can be started anew. Where QEMU's own stream survived, libvirt says that the migration is still
 * running: that is waited for. Else the transfer is begun again; where nothing moves for long, it is broken off and
 * begun again. Neither is tried with a target whose libvirt cannot resume. The source's half is also ended when the
 * target runs and QEMU reports the migration as completed.
 */
#pragma once

#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_outcome.h"

typedef struct {
    const char *vm;
    const char *uuid; /* nullable */
    const char *local_uri;
    const char *target_uri;
    const MigWish *wish; /* as it was begun with, post-copy armed */
    gint64 end_us;       /* monotonic: give up then */
    /* nullable: where the other half is; MIG_SIDE_ABSENT and MIG_SIDE_LOST are certain, and it has ended */
    MigSide (*ask_target)(gpointer data);
    gpointer data;
    guint still_ms; /* also give up when no data has moved for so long; 0: never for that */
} MigMend;

/** mig_mend - Blocks. Returns: FALSE when it still stands open when it gives up: call it again. */
gboolean mig_mend(const MigMend *mend);
