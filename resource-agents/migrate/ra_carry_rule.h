/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_carry_rule - decide which host's image is a VM's valid disk when two hosts have one, because a host failed during
 * a storage migration. Pure.
 *
 * Before anything is copied, a marker on the source records that the VM may leave (TO), and one on the target that its
 * image is a copy (FROM). When the VM has arrived, the source records that (LEFT); then the target's marker, the
 * source's image and the source's marker are removed in this order. If the VM stays, the source records that (STAYS)
 * until the target has been cleaned up.
 */
#pragma once

#include <glib.h>

typedef enum {
    RA_CARRY_FROM,  /* the image here is a copy of another host's, perhaps half of it */
    RA_CARRY_TO,    /* the VM may have gone from here with its disks */
    RA_CARRY_LEFT,  /* it has */
    RA_CARRY_STAYS, /* it has not, and the other host may still have a copy */
    RA_CARRY_MARKS
} RaCarryMark;

/** What the other host says, of the same VM. */
typedef struct {
    gboolean answers; /* else nothing of it is known */
    gboolean has_vm;  /* its libvirt has it, in whatever state */
    gboolean arrives; /* and still waits for the rest of it: its image may be half a copy */
    gboolean marks[RA_CARRY_MARKS];
    gboolean rebooted; /* since the move began */
    gboolean image;    /* a file lies there where the disk would */
} RaCarryOther;

typedef enum {
    RA_CARRY_OURS,      /* the image here is the disk; what the other host has of it is a copy that was never used */
    RA_CARRY_ARRIVED,   /* the image here is the disk */
    RA_CARRY_THEIRS,    /* the other host's is; this one is old */
    RA_CARRY_WORTHLESS, /* likewise, and this one never was a disk */
    RA_CARRY_DOUBT,     /* both hosts went down: the guest may have run from the copy, and only an admin can tell */
    RA_CARRY_UNKNOWN    /* nobody can tell now */
} RaCarryVerdict;

/** ra_carry_judge - @mark: what this host noted. The VM doesn't run here. */
RaCarryVerdict ra_carry_judge(RaCarryMark mark, const RaCarryOther *other);
