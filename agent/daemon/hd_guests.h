/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_guests - run health probes on this host's guests, if their groups ask for that (agent/core/model/ha_guest.h).
 *
 * A separate process runs the probes (agent/guest). Only one runs at a time, for all guests that are due, and it is
 * killed if it takes too long. When a guest becomes unhealthy, another process saves the available evidence of the
 * cause, and only then is the guest reported.
 */
#ifndef HD_GUESTS_H
#define HD_GUESTS_H

#include "agent/daemon/hd_daemon.h"

/** hd_guests_reset - the guest of @vm boots anew. */
void hd_guests_reset(HdDaemon *daemon, const char *vm);

#endif
