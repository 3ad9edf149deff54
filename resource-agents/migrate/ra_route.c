/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_route.h"

#include "agent/state/hk_routes.h"
#include "agent/migrate/mig_link.h"
#include "agent/migrate/mig_run.h"

#include <string.h>

static char *read_address(const RaEnv *env)
{
    g_autofree char *text = env->network ? ra_env_text(env, ST_ROUTES) : NULL;

    return hk_routes_find(text, env->migrate_target);
}

/* Nine tenths of the link, where it is corosync's too; 0 where it is not, or its speed is not known. */
static guint64 room_beside_corosync(const RaRoute *route)
{
    g_autofree char *stream = route->address ? mig_link_to(route->address) : NULL;
    g_autofree char *cluster = mig_link_to(route->host);

    if (cluster == NULL || (stream && strcmp(stream, cluster) != 0))
        return 0;
    return (guint64)mig_link_mbps(MIG_LINK_NET_DIR, cluster) * 1000000 / 8 / 10 * 9 >> 20;
}

void ra_route_find(const RaEnv *env, const char *target_uri, RaRoute *ret_route)
{
    RaRoute route = {.host_mibps = env->host_mibps};

    route.address = read_address(env);
    route.host = mig_run_host_of(target_uri);
    if (route.host_mibps == 0 && route.host)
        route.host_mibps = room_beside_corosync(&route);
    *ret_route = route;
}

void ra_route_clear(RaRoute *route)
{
    g_clear_pointer(&route->address, g_free);
    g_clear_pointer(&route->host, g_free);
}
