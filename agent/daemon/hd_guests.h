/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_guests - how the guests of this host are, where their groups want to know it (agent/core/model/ha_guest.h).
 *
 * A process of its own asks them (agent/guest): one at a time, for all guests whose turn it is, and killed when it
 * takes too long. When a guest falls ill another one keeps what can be had of the reason, and only then it is reported.
 */
#ifndef HD_GUESTS_H
#define HD_GUESTS_H

#include "agent/daemon/hd_daemon.h"

#define HD_GUESTS_PROGRAM "/usr/lib/hactl/hactl-guest"

typedef struct HdGuests HdGuests;

HdGuests *hd_guests_new(HdDaemon *daemon);
void hd_guests_free(HdGuests *guests);

/** hd_guests_look - every 2 s: ask those whose turn it is. */
void hd_guests_look(HdGuests *guests);
/** hd_guests_reset - the guest of @vm boots anew. */
void hd_guests_reset(HdGuests *guests, const char *vm);
/** hd_guests_fill - how they are, into this host's report, which has its VMs. */
void hd_guests_fill(HdGuests *guests, HaReport *report);

#endif
