/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_transfer - the statistics of a live migration, and any problems found after it. They are part of a host's report
 * for some minutes, and then of the event for the migration's end (ha_note.h). The event for its start has only the
 * forecast.
 *
 * Numbers are 0, and texts NULL, if they were not measured: the target did not answer, or runs an older version.
 */
#ifndef HA_TRANSFER_H
#define HA_TRANSFER_H

#include "agent/core/util/ha_field.h"

typedef struct {
    char *vm;             /* first: reports are sorted by it; NULL in an event, which names it itself */
    char *to;             /* nullable likewise: the target's node */
    guint32 pause_ms;     /* for so long the guest stood still, as QEMU on the target measured it */
    guint32 took_ms;      /* from libvirt's beginning to the guest's first step on the target */
    guint32 setup_ms;     /* of that: until its memory began to flow */
    guint32 passes;       /* over the guest's memory */
    guint64 sent_bytes;   /* all of it, with what was sent again */
    guint64 memory_bytes; /* the guest's */
    guint64 used_bytes;   /* of it: what was not empty */
    guint64 bandwidth_bytes_per_s;
    guint32 forecast_ms, forecast_low_ms, forecast_high_ms; /* what was expected of the whole move, from the wish to
                                                               its end, when it began; 0: nothing was */
    char *path;                                             /* nullable: where the memory went: "10.71.0.2" */
    char *transport;                                        /* nullable: "tcp", "tcp, encrypted" */
    char *amiss;                                            /* nullable: what is not as it should be since, in words */
    char *old_images; /* nullable: the new names of the local disks that it left */
    gboolean seen;    /* it was seen to run on the target, under its uuid, and to be gone from the source */
} HaTransfer;

extern const HaRecord ha_transfer_record;

HaTransfer *ha_transfer_new(const char *vm, const char *to);
void ha_transfer_free(HaTransfer *transfer);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaTransfer, ha_transfer_free)
/** ha_transfer_copy - @transfer: nullable. Returns: (transfer full), nullable. */
HaTransfer *ha_transfer_copy(const HaTransfer *transfer);

/**
 * ha_transfer_left_ms - how long a migration that runs goes on, if its guest goes on as it does.
 * Returns: -1 when that can't be told, or it would never end: the guest changes its memory faster than it is sent.
 */
gint64 ha_transfer_left_ms(guint64 remaining_bytes, guint64 bandwidth_bytes_per_s, guint64 dirty_bytes_per_s);

#endif
