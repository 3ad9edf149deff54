/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_autostart - keeps libvirt from starting the cluster's VMs by itself, or from their outdated saved memory. */
#ifndef HD_AUTOSTART_H
#define HD_AUTOSTART_H

#include "agent/daemon/hd_pending.h"

/** hd_take_over - an HdIntercept. If the leader agreed, the domain `taken` is now the cluster's: it is marked
 * with `hash` and its autostart is disabled before the client gets the answer. */
gboolean hd_take_over(HdDaemon *daemon, const HdPending *pending, const WireAnswer *answer);

#endif
