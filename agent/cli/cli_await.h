/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_await - commands wait while Pacemaker is restarting (agent/core/ha_gap.h), and say so on standard error. */
#ifndef CLI_AWAIT_H
#define CLI_AWAIT_H

#include "agent/core/ha_gap.h"
#include "agent/wire/wire_control.h"

#define CLI_AWAIT_MS (HA_GAP_MS + 5000)
#define CLI_AWAIT_POLL_MS 300

typedef WireResult *(*CliViewFetch)(const char *what, GError **error);

/**
 * cli_await_view - the first view in which Pacemaker is not awaited.
 * @fetch: asks hactld for its view as it is now.
 * @what: the command, for messages.
 * @leader: also wait while the leader awaits it.
 * @until_ms: monotonic.
 * @ret_waited: nullable; set to TRUE if it was awaited at first.
 *
 * Returns: (transfer full); NULL with the error of the call, CLI_EXIT_NO_PACEMAKER or CLI_EXIT_INTERRUPTED.
 */
WireResult *cli_await_view(
    CliViewFetch fetch, const char *what, gboolean leader, gint64 until_ms, gboolean *ret_waited, GError **error);

#endif
