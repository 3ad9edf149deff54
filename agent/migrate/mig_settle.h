/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_settle - resolve the outcome of a migration: find out where the VM is, and make sure that only one instance is
 * left.
 *
 * If libvirt on the target dies in the final phase, libvirt on the source gets no answer and resumes the VM, although
 * it may be running on the target. Such a source is frozen ("held"): its process is stopped (mig_qemu.h), so that it
 * writes nothing. It is continued when the other host reports that it has no such VM. If that host has the VM, or is
 * off and may have had it, the source is killed, because the disks are newer than its memory.
 */
#pragma once

#include "agent/migrate/mig_outcome.h"

typedef struct {
    const char *vm;
    const char *uuid;                     /* nullable */
    const char *local_uri;                /* libvirt here */
    const char *qemu_dir;                 /* NULL: MIG_QEMU_DIR */
    MigSide (*ask_others)(gpointer data); /* where it may have gone; blocks for some seconds at most */
    gpointer data;
    gboolean call_succeeded; /* the migrate call's word */
    gboolean gentle;         /* nobody knows where it may have gone: it runs on while that is being found out */
    gint64 end_us;           /* monotonic: give up then */
    gboolean *switched;      /* nullable: set when the source had stopped for the switch-over */
} MigSettle;

/**
 * mig_settle - ask both sides until it is clear, and act. Blocks until end_us, and some seconds more at most.
 * Returns: MIG_OUTCOME_UNCLEAR when time is up. A VM that had stopped for the switch-over stays held then: call it
 * again.
 */
MigOutcome mig_settle(const MigSettle *settle);
