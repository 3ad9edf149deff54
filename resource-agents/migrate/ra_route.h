/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_route - choose a migration's network address, and the host's bandwidth limit on that network.
 *
 * hactld writes the other hosts' addresses on the migration network to a file (hk_routes.h). The migrations of a host
 * share one limit (ra_rate.h). If corosync uses the same link, a tenth of its bandwidth stays free, because hosts are
 * fenced when corosync's messages do not get through.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

typedef struct {
    char *address;      /* of the target; NULL: the one that libvirt is reached at */
    char *host;         /* the one that libvirt is reached at, which is what the target's certificate names */
    guint64 host_mibps; /* of all moves together; 0: none */
} RaRoute;

/** ra_route_find - @target_uri: libvirt of @env's migrate_target. @ret_route: clear with ra_route_clear. */
void ra_route_find(const RaEnv *env, const char *target_uri, RaRoute *ret_route);
void ra_route_clear(RaRoute *route);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaRoute, ra_route_clear)
