/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_crowding - can other VMs take so much memory that one VM finds no host, although all of them would fit? Pure.
 *
 * After a host failure Pacemaker starts the VMs in parallel, and each host accepts a VM while it has the memory. A VM
 * stays down only if every host that may run it has been filled so far that it no longer fits.
 */
#pragma once

#include <glib.h>

/**
 * ha_crowding_is_possible - can some of @rivals fill each host until it has less than @mem_mib free?
 * @free_mib: of the @n_hosts hosts that may run the VM; each at least @mem_mib.
 * @rivals: guint64, the memory of each other VM that starts; is sorted.
 * @effort: the steps that the search may take; is counted down. Without any left, the sums decide, so the answer may be
 * a wrong TRUE, but never a wrong FALSE.
 */
gboolean ha_crowding_is_possible(guint64 mem_mib, guint64 *free_mib, guint n_hosts, GArray *rivals, guint *effort);
