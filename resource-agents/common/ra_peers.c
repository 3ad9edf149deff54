/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_peers.h"

#include "agent/local/io_cmap.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_departure.h"

#include <corosync/quorum.h>
#include <string.h>

#define QUORUM_TRIES 50 /* a tenth of a second apart: corosync is busy while its members change */
#define RECORD_MS 3000 /* for the record of a fencing to arrive */

static void peer_free(gpointer data)
{
    RaGuardPeer *peer = data;

    g_free(peer->node);
    g_free(peer);
}

static RaGuardPeer *add(GPtrArray *peers, const char *node, gsize len, gboolean member)
{
    RaGuardPeer *peer = g_new0(RaGuardPeer, 1);

    peer->node = g_strndup(node, len);
    peer->member = member;
    peer->answer = RA_GUARD_SILENT;
    g_ptr_array_add(peers, peer);
    return peer;
}

/* "node2 node3-": a minus marks a fenced host. */
static void add_given(GPtrArray *peers, const char *given)
{
    g_auto(GStrv) words = g_strsplit(given, " ", -1);

    for (char **word = words; *word; word++) {
        gboolean lost = g_str_has_suffix(*word, "-");

        if (**word)
            add(peers, *word, strlen(*word) - lost, !lost)->fenced = lost;
    }
}

/* A corosync that does not tell counts as without. */
gboolean ra_peers_quorate(void)
{
    quorum_callbacks_t callbacks = {0};
    quorum_handle_t handle = 0;
    uint32_t type = 0;
    int quorate = 0;
    cs_error_t code = CS_ERR_TRY_AGAIN;

    for (guint i = 0; i < QUORUM_TRIES && code == CS_ERR_TRY_AGAIN; i++) {
        code = quorum_initialize(&handle, &callbacks, &type);
        if (code == CS_OK) {
            code = quorum_getquorate(handle, &quorate);
            quorum_finalize(handle);
        }
        if (code == CS_ERR_TRY_AGAIN)
            g_usleep(G_USEC_PER_SEC / 10);
    }
    return code == CS_OK && quorate;
}

static void add_nodes(const RaEnv *env, GPtrArray *peers, const IoCmap *cmap)
{
    g_autofree char *departures = ra_env_path(env, ST_DEPARTURES);
    gboolean quorate = ra_peers_quorate(), asked = FALSE;
    xmlDoc *cib = NULL;

    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = g_ptr_array_index(cmap->nodes, i);
        if (node->node_id == cmap->self_id)
            continue;
        RaGuardPeer *peer = add(peers, node->name, strlen(node->name), node->member);
        RaDeparture departure = ra_departure_read(departures, node->node_id);
        if (peer->member && !ra_departure_may_run(departure, RA_DEPARTURE_RECENT_S, g_get_monotonic_time()))
            continue;
        cib = asked ? cib : ra_cib_read_fenced(ra_env_patience_ms(env));
        asked = TRUE;
        gboolean fenced = cib && ra_cib_is_fenced(cib, peer->node);
        peer->resetting = fenced && ra_departure_may_run(departure, ra_cib_watchdog_wait_s(cib), g_get_monotonic_time());
        peer->fenced = !peer->member && fenced;
        peer->unfenced = !peer->member && !quorate && ra_cib_may_live(cib, peer->node);
        peer->unclean = !peer->member && !peer->unfenced && ra_cib_is_unclean(cib, peer->node);
    }
    if (cib)
        xmlFreeDoc(cib);
}

GPtrArray *ra_peers_read(const RaEnv *env, GError **error)
{
    g_autoptr(GPtrArray) peers = g_ptr_array_new_with_free_func(peer_free);

    if (env->peers) {
        add_given(peers, env->peers);
        return g_steal_pointer(&peers);
    }
    g_autoptr(IoCmap) cmap = io_cmap_read(error);
    if (cmap == NULL)
        return NULL;
    add_nodes(env, peers, cmap);
    return g_steal_pointer(&peers);
}

const RaGuardPeer *ra_peers_find(const GPtrArray *peers, const char *node)
{
    for (guint i = 0; peers && i < peers->len; i++)
        if (g_str_equal(((const RaGuardPeer *)peers->pdata[i])->node, node))
            return peers->pdata[i];
    return NULL;
}

void ra_peers_refresh(const RaEnv *env, GPtrArray *peers)
{
    g_autoptr(GPtrArray) current = ra_peers_read(env, NULL);

    for (guint i = 0; i < peers->len; i++) {
        RaGuardPeer *peer = peers->pdata[i];
        const RaGuardPeer *now = ra_peers_find(current, peer->node);
        if (now == NULL)
            continue;
        peer->member = now->member;
        peer->unfenced = now->unfenced;
        peer->unclean = now->unclean;
        peer->fenced = now->fenced;
        peer->resetting = now->resetting;
        peer->has_process &= !now->fenced;
    }
}

gboolean ra_peers_await_fenced(const RaEnv *env, const char *node)
{
    gint64 begin_us = g_get_monotonic_time();

    for (;;) {
        g_autoptr(GPtrArray) peers = ra_peers_read(env, NULL);
        const RaGuardPeer *peer = ra_peers_find(peers, node);
        if (peer == NULL || !(peer->unclean || (peer->resetting && peer->fenced)))
            return peer && peer->fenced;
        if (!ra_env_wait(begin_us + (peer->resetting ? (env->end_us - begin_us) / 2 : (gint64)RECORD_MS * 1000)))
            return FALSE;
    }
}

GPtrArray *ra_peers_read_lost(const RaEnv *env)
{
    g_autoptr(IoCmap) cmap = env->peers ? NULL : io_cmap_read(NULL);
    GPtrArray *peers = g_ptr_array_new_with_free_func(peer_free);

    if (env->peers)
        add_given(peers, env->peers);
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = g_ptr_array_index(cmap->nodes, i);
        add(peers, node->name, strlen(node->name), node->member);
    }
    for (guint i = peers->len; i-- > 0;)
        if (((const RaGuardPeer *)peers->pdata[i])->member)
            g_ptr_array_remove_index(peers, i);
    return peers;
}

guint ra_peers_lost(const RaEnv *env)
{
    g_autoptr(GPtrArray) lost = ra_peers_read_lost(env);

    return lost->len;
}
