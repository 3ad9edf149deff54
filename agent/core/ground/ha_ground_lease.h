/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_lease - the conditions for ending a host's NFS lease after the host has been fenced. They must be verified
 * while the host is still running. Pure.
 *
 * - No other host has its client name.
 * - Its NFS address answers the pings of the host that would end the lease. Otherwise a firewall could make it look
 *   dead, and its silence after a fencing proves nothing.
 *
 * Nothing is learned from the server. Some servers, such as FreeBSD's, take any request under a client's name for that
 * client's reboot, and discard its locks.
 */
#ifndef HA_GROUND_LEASE_H
#define HA_GROUND_LEASE_H

#include "agent/core/model/ha_view.h"
#include "agent/core/storage/ha_nfs_client.h"

#define HA_LEASE_PING_MS 4000 /* the period */

/** ha_ground_lease_client - of @host's mount at @point. Returns: (transfer full); NULL if the host reports none. */
HaNfsClient *ha_ground_lease_client(const HaReport *host, const char *point);

/** ha_ground_lease_name_doubt - could another host have the name of @client, which is @node's at @point?
 * Returns: (transfer full) the reason, as a clause; NULL if none can. */
char *ha_ground_lease_name_doubt(const HaView *view, const char *node, const char *point, const HaNfsClient *client);

/** ha_ground_lease_is_answered - does @observer report that @client's address answers its pings? */
gboolean ha_ground_lease_is_answered(const HaReport *observer, const HaNfsClient *client);

/* ---- this host's pings ---- */

/** ha_ground_lease_targets - Returns: (transfer full) char *, the NFS addresses of the other hosts that report. None
 * without a configuration, or if hactl-nfs-release is false. */
GPtrArray *ha_ground_lease_targets(const HaView *view);

/** ha_ground_lease_answers_new - Returns: (transfer full) the record of when each address last answered. */
GPtrArray *ha_ground_lease_answers_new(void);

/** ha_ground_lease_note - @addresses (char *) have just answered. Forgets those that no host has any more. */
void ha_ground_lease_note(GPtrArray *answers, const HaView *view, const GPtrArray *addresses);

/** ha_ground_lease_fill - add HA_NFS_ANSWERS_FACT for each address that answered for as long as its host was heard and
 * reached the server. So the fact outlasts the loss of that host. */
void ha_ground_lease_fill(const GPtrArray *answers, const HaView *view, GPtrArray *facts);

#endif
