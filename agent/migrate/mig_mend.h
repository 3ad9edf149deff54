/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_mend - recover a post-copy migration that was interrupted halfway, and bring it to its end.
 *
 * The guest then runs on the target, and stalls as soon as it needs memory that only the source has. Neither QEMU is
 * destroyed as long as the other may still exist. If the target's QEMU has exited, as it does when it loses the stream
 * at the very beginning, or if a host was fenced, that part of the guest is lost. The remaining QEMU is then useless,
 * and is destroyed so that the VM can be restarted.
 * If QEMU's own stream survived, libvirt reports that the migration is still running, and this module waits for it.
 * Otherwise the transfer is resumed; if no data moves for a long time, it is interrupted and resumed. Neither is tried
 * with a target whose libvirt cannot resume.
 * The source's QEMU is also destroyed when the target runs and QEMU reports the migration as completed.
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
