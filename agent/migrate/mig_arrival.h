/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_arrival - after a successful migration, read its statistics and verify that the VM is running on the target.
 *
 * libvirt keeps the statistics of a finished migration on the target; the source has none once the domain is gone. They
 * contain the actual downtime, whereas the value reported during a migration is QEMU's estimate.
 */
#pragma once

#include <glib.h>

typedef struct {
    guint pause_ms; /* the guest stood still */
    guint took_ms;
    guint setup_ms; /* of it: before the guest's memory flowed */
    guint passes;
    guint64 sent_bytes;
    guint64 memory_bytes; /* the guest's */
    guint64 used_bytes;   /* of it: other than empty pages */
    guint64 bandwidth_bytes_per_s;
} MigFigures;

typedef struct {
    MigFigures figures; /* all 0: the target has none */
    char *amiss;        /* what is not as it should be, or could not be seen; NULL: nothing */
    gboolean seen;      /* it runs there under its uuid, and the source no longer has it */
} MigArrival;

/**
 * mig_arrival_look - ask both hosts. Blocks for some seconds at most.
 * @uuid: nullable.
 * @ret_arrival: always set; clear with mig_arrival_clear.
 */
void mig_arrival_look(
    const char *vm, const char *uuid, const char *local_uri, const char *target_uri, MigArrival *ret_arrival);
void mig_arrival_clear(MigArrival *arrival);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(MigArrival, mig_arrival_clear)
