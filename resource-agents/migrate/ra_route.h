/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_route - which way a move takes, and how much of it.
 *
 * hactld writes the other hosts' addresses on the migration network to a file (hk_routes.h). The moves of a host share
 * what they may take together (ra_rate.h).
 * Where corosync has the same link, a tenth of it stays free: a cluster that does not hear
 * itself fences hosts.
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
