/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_incoming - Pacemaker knows nothing of a VM that a mover is bringing to this host (ha_mark.h). If it stopped before
 * the adoption, the VM would stay here unmanaged, and end with the host. */
#ifndef RA_INCOMING_H
#define RA_INCOMING_H

#include <glib.h>

/** ra_incoming_await - have those movers abort, and wait until each VM is gone or adopted. Gives up after ten minutes,
 * and without quorum. */
gboolean ra_incoming_await(GError **error);

#endif
