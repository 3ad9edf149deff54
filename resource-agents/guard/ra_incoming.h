/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_incoming - before Pacemaker stops on this host, resolve the incoming migrations that movers run outside Pacemaker
 * (ha_mark.h). Pacemaker does not know of such a VM. If it stopped before adopting the VM, the VM would stay here
 * unmanaged, and go down with the host.
 *
 * A host that has shut down is never fenced, and cannot tell the start guard that it does not have a VM that is marked
 * for migration. It therefore says so beforehand, by declaring the CIB marks of migrations to it void (RA_CIB_VOID). No
 * mover begins a migration with such a mark.
 */
#ifndef RA_INCOMING_H
#define RA_INCOMING_H

#include <glib.h>

/** ra_incoming_await - have those movers abort, and wait until each VM is gone or adopted. Gives up after ten minutes,
 * and without quorum; the marks then stay valid. */
gboolean ra_incoming_await(GError **error);

#endif
