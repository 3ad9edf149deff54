/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_rule - decide the next step in copying a running VM's disk. Pure and stateless: the answer depends only on the
 * observed state, so any process can resume the work.
 *
 * At any moment, the cluster's configuration alone determines which image the VM's next start uses. It is changed while
 * the guest is paused, between the last write to the source and the first write to the copy, when both are complete.
 * Source: the table in docs/internals/storage.md, "The steps of a storage move".
 */
#ifndef DK_RULE_H
#define DK_RULE_H

#include <glib.h>

/* Where a disk lies. */
typedef enum {
    DK_AT_FROM,
    DK_AT_TO,
    DK_AT_OTHER,  /* somebody else has changed it */
    DK_AT_UNKNOWN /* not to be found out for the moment */
} DkAt;

typedef enum {
    DK_MIRROR_NONE,
    DK_MIRROR_COPYING,
    DK_MIRROR_READY,
    DK_MIRROR_ENDING /* one way or the other: libvirt is at it */
} DkMirror;

typedef struct {
    gboolean present; /* the VM runs, or stands still, on this host */
    DkAt live;        /* where it is present */
    DkMirror mirror;
    DkAt next; /* by the cluster's definition: where the next start looks */
    gboolean cancelled;
    gboolean lags;                    /* dk_rule_lags */
    gboolean begun, in_step, stopped; /* DkCopy's */
} DkLook;

typedef enum {
    DK_ACT_WAIT,
    DK_ACT_COPY,   /* begin it */
    DK_ACT_ABORT,  /* end it; the disk stays */
    DK_ACT_AGAIN,  /* it is to be begun anew, in step with the guest's writes: libvirt can't change that on the way */
    DK_ACT_SWITCH, /* stop the guest, go over to the copy */
    DK_ACT_DEFINE, /* the next start has to take the copy */
    DK_ACT_RESUME, /* let the guest go on */
    DK_ACT_MOVED,  /* it lies there: give the source up */
    DK_ACT_BACK,   /* it stayed: remove what was made for the copy */
    DK_ACT_LEAVE   /* somebody else has changed it meanwhile: touch neither */
} DkAct;

DkAct dk_rule_next(const DkLook *look);

/**
 * dk_rule_lags - does the guest write too fast for the copy to end? So it is when twice as much has been copied as
 * there was to be, which takes a guest that writes at half the copy's speed or more.
 * @first_bytes: what was to be copied at first; 0: not known yet.
 */
gboolean dk_rule_lags(guint64 first_bytes, guint64 done_bytes);

#endif
