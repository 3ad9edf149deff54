/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_lease.h"

#include "agent/core/ha_leases.h"
#include "agent/local/io_nfs_lease.h"
#include "agent/local/io_ping.h"
#include "resource-agents/common/ra_lock.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_reach.h"
#include "resource-agents/start/ra_guard.h"

#define SERVER_MS 3000U
#define SERVERS_MAX 4U     /* of one VM */
#define HEARTBEAT_MS 10000 /* for hactld to notice that the heartbeat of a host that was switched off has stopped */
#define UNLOCK_MS 2000     /* for a server that frees the locks after it has replied */

static gboolean answers(const RaEnv *env, const char *node, const char *address)
{
    g_autofree char *uri = ra_env_target_uri(env, node), *host = NULL;
    guint16 port = 0;

    if (!ra_reach_address(uri, &host, &port))
        return TRUE; /* nobody can tell */
    g_autofree char *other = g_uri_join(G_URI_FLAGS_NONE, "qemu+tcp", NULL, address, port, "/", NULL, NULL);
    return ra_reach(uri, RA_GUARD_LOST_MS) != RA_REACH_NOBODY || ra_reach(other, RA_GUARD_LOST_MS) != RA_REACH_NOBODY;
}

static gboolean is_silent(const RaEnv *env, const char *node, const HaNfsClient *client)
{
    g_autoptr(GError) error = NULL;

    if (!answers(env, node, client->address) && io_ping_is_silent(client->address, &error))
        return TRUE;
    g_printerr("%s: %s may be running, so its NFS lease is left alone: %s\n", env->vm, node,
        error ? error->message : "it answers at libvirt's port");
    return FALSE;
}

/* Returns: (transfer full) the client of @node that may hold the lock on @path, by hactld's latest list; NULL. */
static HaNfsClient *find_client(const RaEnv *env, const char *node, const char *path)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)MIN(HEARTBEAT_MS, ra_env_left_ms(env->end_us) / 4) * 1000;

    do {
        g_autofree char *text = ra_env_text(env, ST_LEASES);
        g_autoptr(HaNfsClient) client = text ? ha_leases_client(text, node, path) : NULL;
        if (client == NULL || !ha_leases_writes(text, node))
            return g_steal_pointer(&client);
    } while (ra_env_wait(until_us));
    g_printerr("%s: %s still writes its heartbeat to storage, so its NFS lease is left alone\n", env->vm, node);
    return NULL;
}

/* Returns: (transfer full) the first image that is locked in the end, which may still be @path; NULL. */
static char *await_unlock(const char *xml, const char *path)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)UNLOCK_MS * 1000;

    for (;;) {
        g_autofree char *locked = ra_lock_find(xml);
        if (g_strcmp0(locked, path) != 0 || !ra_env_wait(until_us))
            return g_steal_pointer(&locked);
    }
}

/* The server's reply proves nothing either way, so the lock decides. Returns: as await_unlock(). */
static char *end_lease(const RaEnv *env, const char *xml, const char *node, const HaNfsClient *client, const char *path)
{
    g_autoptr(GError) error = NULL;
    gboolean accepted = io_nfs_lease_end(client, SERVER_MS, &error);
    char *locked = accepted ? await_unlock(xml, path) : ra_lock_find(xml);

    if (!accepted)
        g_printerr("%s: the request to end the NFS lease of %s on %s failed: %s\n", env->vm, node, client->server,
            error->message);
    else if (g_strcmp0(locked, path) == 0)
        g_printerr("%s: %s accepted the request to end the NFS lease of %s, but %s is still locked\n", env->vm,
            client->server, node, path);
    else
        g_printerr("%s: ended the NFS lease of the fenced host %s on %s; %s is no longer locked\n", env->vm, node,
            client->server, path);
    return locked;
}

gboolean ra_lease_end(const RaEnv *env, const char *xml)
{
    g_autofree char *text = ra_lock_is_watched(env) ? ra_env_text(env, ST_LEASES) : NULL;
    g_autofree char *node = text ? ha_leases_host(text, env->vm) : NULL;
    gboolean freed = FALSE;

    if (node == NULL || !ra_peers_await_fenced(env, node))
        return FALSE;
    g_autofree char *locked = ra_lock_find(xml);
    for (guint i = 0; locked && i < SERVERS_MAX; i++) {
        g_autofree char *path = g_steal_pointer(&locked);
        g_autoptr(HaNfsClient) client = find_client(env, node, path);
        if (client == NULL || !is_silent(env, node, client))
            break;
        locked = end_lease(env, xml, node, client, path);
        if (g_strcmp0(locked, path) == 0)
            break;
        freed = TRUE;
    }
    return freed;
}
