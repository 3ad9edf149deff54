/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_server - the addresses at which a network storage server may be reachable. Pure. */
#ifndef HA_SERVER_H
#define HA_SERVER_H

#include <glib.h>

/* ms_bind_port_min and _max: where Ceph's OSDs and metadata servers listen by default. */
#define HA_SERVER_OSD_FIRST_PORT 6800
#define HA_SERVER_OSD_LAST_PORT 7568

/** ha_server_is_ceph_monitor - does @address, "HOST:PORT", have a default port of Ceph's monitors? */
gboolean ha_server_is_ceph_monitor(const char *address);
/** ha_server_is_ceph_osd - the same for an OSD. */
gboolean ha_server_is_ceph_osd(const char *address);

/**
 * ha_server_addresses - what to connect to; one that answers is enough.
 * @key: as in HaReportStorage, "PROTOCOL://HOST:PORT[,HOST:PORT...]".
 *
 * Ceph's monitors: one that a definition names without a port stands in the key with 6789, the only port that they once
 * had. librados asks it on 3300 first, where a Ceph without the old protocol listens alone; so that port is among them.
 * Returns: (transfer full) "HOST:PORT" each; NULL when the key has no port: "rbd://POOL", or no server.
 */
char **ha_server_addresses(const char *key);

#endif
