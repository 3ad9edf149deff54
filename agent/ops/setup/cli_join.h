/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_join - create an invitation (`hactl invite`) and join a cluster with it (`hactl join`). `backup` and `restore
 * host` use the same steps. */
#ifndef CLI_JOIN_H
#define CLI_JOIN_H

#include "agent/setup/su_invitation.h"

#define CLI_JOIN_WAIT_S 120 /* for the cluster to form */

/** cli_join_invitation - of this host's cluster. Returns: (transfer full); NULL with SU_ERROR. */
char *cli_join_invitation(GError **error);

typedef gboolean (*CliJoinStep)(gconstpointer data, GError **error);

/**
 * cli_join_take - check that this host is invited, write its configuration and certificates, and start the cluster
 * here.
 * @before: nullable: called with @data after the checks, before anything is started.
 * @ret_started: as cli_takeover_start.
 */
gboolean cli_join_take(
    const SuInvitation *invitation, CliJoinStep before, gconstpointer data, gboolean *ret_started, GError **error);

#endif
