/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_rekey - support for `hactl pki replace`: its preconditions, helpers for other commands, and its steps on each
 * host. */
#ifndef CLI_REKEY_H
#define CLI_REKEY_H

#include "agent/local/io_cmap.h"
#include "proto/hactl.pb-c.h"

#include <glib.h>

#define CLI_REKEY_RETRY_S 20 /* after the task "pki-retry", a host reloads corosync by itself */

/** cli_rekey_check - may the keys be replaced now? Pure. @conf: this host's corosync.conf. @force: also while hosts
 * are offline. Returns: FALSE with a CLI_ERROR. */
gboolean cli_rekey_check(const Hactl__View *view, const char *conf, gboolean force, GError **error);

/** cli_rekey_reloads_key - does this corosync read its key at a reload? Pure. @version: what `corosync -v` prints. */
gboolean cli_rekey_reloads_key(const char *version);

/** cli_rekey_predecessor - the member from which this host gets corosync's token. Pure. Returns: borrowed. */
const char *cli_rekey_predecessor(const IoCmap *cmap);

/** cli_rekey_say_removed - tell the admin to replace the keys that the removed host @node had.
 * @ran: it was running, and so could delete its copies. @successor: nullable; the host that has yet to join in its
 * place. */
void cli_rekey_say_removed(const char *node, gboolean ran, const char *successor);

#endif
