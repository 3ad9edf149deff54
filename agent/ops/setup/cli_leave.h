/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_leave - remove this host's cluster setup, so that it can join the same cluster again, or another one. */
#ifndef CLI_LEAVE_H
#define CLI_LEAVE_H

#include <glib.h>

/** cli_leave - stop and disable the cluster services, delete the cluster's secrets, and close libvirt's TLS socket.
 * Once Pacemaker has stopped, a step that fails does not prevent the others. Returns: FALSE with the first error. */
gboolean cli_leave(GError **error);

#endif
