/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_lease.h"

#include "agent/core/ha_leases.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/image/io_rbd.h"
#include "agent/local/io_nfs_lease.h"
#include "agent/local/io_ping.h"
#include "resource-agents/common/ra_lock.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_reach.h"
#include "resource-agents/start/ra_guard.h"

#define SERVER_MS 3000U
#define CEPH_MS 30000      /* for one command; by then the lock has expired anyway */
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

/* @what: "NFS lease", for the log. */
static gboolean is_silent(const RaEnv *env, const char *node, const char *address, const char *what)
{
    g_autoptr(GError) error = NULL;

    if (!answers(env, node, address) && io_ping_is_silent(address, &error))
        return TRUE;
    g_printerr("%s: %s may be running, so its %s is left alone: %s\n", env->vm, node, what,
        error ? error->message : "it answers at libvirt's port");
    return FALSE;
}

/* Returns: (transfer full) hactld's latest list; NULL if there is none, or @node goes on writing its heartbeat. */
static char *await_last_heartbeat(const RaEnv *env, const char *node, const char *what)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)MIN(HEARTBEAT_MS, ra_env_left_ms(env->end_us) / 4) * 1000;

    do {
        g_autofree char *text = ra_env_text(env, ST_LEASES);
        if (text == NULL || !ha_leases_writes(text, node))
            return g_steal_pointer(&text);
    } while (ra_env_wait(until_us));
    g_printerr("%s: %s still writes its heartbeat to storage, so its %s is left alone\n", env->vm, node, what);
    return NULL;
}

/* ---- RBD ---- */

static guint ceph_ms(const RaEnv *env)
{
    return (guint)CLAMP(ra_env_left_ms(env->end_us) / 4, 1, CEPH_MS);
}

/* Returns: FALSE if that host may be running. */
static gboolean break_lock(const RaEnv *env, const char *node, const IoRbd *rbd, JsonObject *lock)
{
    const char *id = json_object_get_string_member_with_default(lock, "id", "");
    const char *locker = json_object_get_string_member_with_default(lock, "locker", "");
    const char *client = json_object_get_string_member_with_default(lock, "address", "");
    g_autofree char *address = ha_leases_ceph_address(client), *text = await_last_heartbeat(env, node, "RBD lock");
    g_autoptr(GError) error = NULL;

    if (text == NULL)
        return FALSE;
    if (!address || !g_str_has_prefix(id, "auto ") || !ha_leases_has_address(text, node, address)) {
        g_printerr(
            "%s: the lock of %s on %s is not QEMU's on %s, and is left alone\n", env->vm, client, rbd->image, node);
        return TRUE;
    }
    if (!is_silent(env, node, address, "RBD lock"))
        return FALSE;
    const char *const words[] = {
        "lock", "rm", "--rbd-blocklist-on-break-lock=true", "--", rbd->image, id, locker, NULL};
    g_autofree char *out = io_rbd_run(rbd, words, ceph_ms(env), &error);
    if (out)
        g_printerr("%s: broke the RBD lock of the fenced host %s on %s\n", env->vm, node, rbd->image);
    else
        g_printerr("%s: cannot break the RBD lock of %s on %s: %s\n", env->vm, node, rbd->image, error->message);
    return TRUE;
}

static void break_rbd_locks(const RaEnv *env, const char *xml, const char *node)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    for (const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk")) {
        if (!io_xml_attr_is(io_xml_child(disk, "source"), "protocol", "rbd") || !io_definition_disk_is_own(disk))
            continue;
        g_autoptr(GError) error = NULL;
        g_autoptr(IoRbd) rbd = io_rbd_of_disk(disk, &error);
        const char *const words[] = {"lock", "ls", "--", rbd ? rbd->image : NULL, NULL};
        g_autoptr(GPtrArray) locks = rbd ? io_rbd_list(rbd, words, ceph_ms(env), &error) : NULL;
        if (locks == NULL)
            g_printerr("%s: cannot list the RBD locks, so the first write may wait: %s\n", env->vm, error->message);
        if (locks == NULL || (locks->len == 1 && !break_lock(env, node, rbd, locks->pdata[0])))
            return;
    }
}

/* ---- NFS ---- */

/* Returns: (transfer full) the client of @node that may hold the lock on @path, by hactld's latest list; NULL. */
static HaNfsClient *find_client(const RaEnv *env, const char *node, const char *path)
{
    g_autofree char *first = ra_env_text(env, ST_LEASES);
    g_autoptr(HaNfsClient) listed = first ? ha_leases_client(first, node, path) : NULL;
    g_autofree char *text = listed ? await_last_heartbeat(env, node, "NFS lease") : NULL;

    return text ? ha_leases_client(text, node, path) : NULL;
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
    break_rbd_locks(env, xml, node);
    g_autofree char *locked = ra_lock_find(xml);
    for (guint i = 0; locked && i < SERVERS_MAX; i++) {
        g_autofree char *path = g_steal_pointer(&locked);
        g_autoptr(HaNfsClient) client = find_client(env, node, path);
        if (client == NULL || !is_silent(env, node, client->address, "NFS lease"))
            break;
        locked = end_lease(env, xml, node, client, path);
        if (g_strcmp0(locked, path) == 0)
            break;
        freed = TRUE;
    }
    return freed;
}
