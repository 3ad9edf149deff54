/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_lease.h"

#include "agent/core/ha_leases.h"
#include "agent/io/storage/io_nfs_lease.h"
#include "resource-agents/ra_guard.h"
#include "resource-agents/ra_lock.h"
#include "resource-agents/ra_peers.h"
#include "resource-agents/ra_reach.h"

#define SERVER_MS 3000U
#define SERVERS_MAX 4U /* of one VM */

static gboolean answers(const RaEnv *env, const char *node, const char *address)
{
    g_autofree char *uri = ra_env_target_uri(env, node), *host = NULL;
    guint16 port = 0;

    if (!ra_reach_address(uri, &host, &port))
        return TRUE; /* nobody can tell */
    g_autofree char *other = g_uri_join(G_URI_FLAGS_NONE, "qemu+tcp", NULL, address, port, "/", NULL, NULL);
    return ra_reach(uri, RA_GUARD_LOST_MS) != RA_REACH_NOBODY || ra_reach(other, RA_GUARD_LOST_MS) != RA_REACH_NOBODY;
}

static gboolean end_lease(const RaEnv *env, const char *node, const HaNfsClient *client)
{
    g_autoptr(GError) error = NULL;

    if (answers(env, node, client->address)) {
        g_printerr("%s: %s answers on the network, so its NFS lease is left alone\n", env->vm, node);
        return FALSE;
    }
    if (!io_nfs_lease_end(client, SERVER_MS, &error)) {
        g_printerr("%s: cannot end the NFS lease of %s on %s: %s\n", env->vm, node, client->server, error->message);
        return FALSE;
    }
    g_printerr("%s: ended the NFS lease of the fenced host %s on %s\n", env->vm, node, client->server);
    return TRUE;
}

gboolean ra_lease_end(const RaEnv *env, const char *xml)
{
    g_autofree char *text = ra_lock_is_watched(env) ? ra_env_text(env, ST_LEASES) : NULL;
    g_autofree char *node = text ? ha_leases_host(text, env->vm) : NULL;
    g_autofree char *last = NULL;

    if (node == NULL || !ra_peers_await_fenced(env, node))
        return FALSE;
    for (guint i = 0; i < SERVERS_MAX; i++) {
        g_autofree char *path = ra_lock_find(xml);
        g_autoptr(HaNfsClient) client = path && g_strcmp0(path, last) != 0 ? ha_leases_client(text, node, path) : NULL;
        if (client == NULL || !end_lease(env, node, client))
            break;
        g_free(last);
        last = g_steal_pointer(&path);
    }
    return last != NULL;
}
