/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_fence_round - schedule this host's login tests of fence devices: which are due now, and in which order. Pure.
 *
 * Every host tests the devices of all others, and a BMC has only a few sessions. So a host repeats one successful login
 * at a time, however many devices there are, and the hosts begin at different devices.
 */
#ifndef IO_FENCE_ROUND_H
#define IO_FENCE_ROUND_H

#include <glib.h>

#define IO_FENCE_AGAIN_S 900 /* a device that works is not tried sooner */
#define IO_FENCE_APART_S 300 /* between two such logins of a host */

typedef enum {
    IO_FENCE_UNTRIED, /* new, or changed since it was tried */
    IO_FENCE_FAILED,
    IO_FENCE_WORKS,
} IoFenceState;

typedef struct {
    IoFenceState state;
    gint64 age_s; /* since it was tried; ignored if untried */
} IoFenceTry;

/**
 * io_fence_round - the devices that are due.
 * @devices: @n of them. @offset: any number that differs between hosts.
 *
 * Untried devices come first, then the others by age, so that a device that hangs cannot use up every round.
 * Returns: (transfer full) guint, indexes into @devices.
 */
GArray *io_fence_round(const IoFenceTry *devices, guint n, guint offset);

#endif
