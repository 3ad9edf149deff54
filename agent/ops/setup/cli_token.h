/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_token - change corosync's token timeout in a running cluster. */
#ifndef CLI_TOKEN_H
#define CLI_TOKEN_H

#include <glib.h>

/** cli_token_set - on every online host. Refused with a quorum device or watchdog fencing, whose daemons keep the
 * timeouts that they have started with. */
gboolean cli_token_set(guint token_ms, gboolean dry_run, GError **error);

#endif
