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

/** hd_guests_reset - the guest of @vm boots anew. */
void hd_guests_reset(HdDaemon *daemon, const char *vm);

#endif
