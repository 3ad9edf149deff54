/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_incoming - Pacemaker knows nothing of a VM that a mover is bringing to this host (ha_mark.h). If it stopped before
 * the adoption, the VM would stay here unmanaged, and end with the host.
 *
 * A host that has shut down is never fenced, and cannot tell the start guard that it does not have a marked VM. It
 * therefore says so beforehand, by declaring the marks toward it void (RA_CIB_VOID). No mover begins with such a mark.
 */
#ifndef RA_INCOMING_H
#define RA_INCOMING_H

#include <glib.h>

/** ra_incoming_await - have those movers abort, and wait until each VM is gone or adopted. Gives up after ten minutes,
 * and without quorum; the marks then stay valid. */
gboolean ra_incoming_await(GError **error);

#endif
