/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_peers.h"

#include "agent/io/corosync/io_cmap.h"
#include "resource-agents/ra_cib.h"

#include <corosync/quorum.h>
#include <string.h>

#define QUORUM_TRIES 50 /* a tenth of a second apart: corosync is busy while its members change */
#define CIB_MS 5000

static void peer_free(gpointer data)
{
    RaGuardPeer *peer = data;

    g_free(peer->node);
    g_free(peer);
}

static void add(GPtrArray *peers, const char *node, gsize len, gboolean member, gboolean unfenced)
{
    RaGuardPeer *peer = g_new0(RaGuardPeer, 1);

    peer->node = g_strndup(node, len);
    peer->member = member;
    peer->unfenced = !member && unfenced;
    peer->answer = RA_GUARD_SILENT;
    g_ptr_array_add(peers, peer);
}

/* "node2 node3-": a minus marks a lost host. */
static void add_given(GPtrArray *peers, const char *given)
{
    g_auto(GStrv) words = g_strsplit(given, " ", -1);

    for (char **word = words; *word; word++) {
        gboolean lost = g_str_has_suffix(*word, "-");

        if (**word)
            add(peers, *word, strlen(*word) - lost, !lost, FALSE);
    }
}

/* A corosync that does not tell counts as without. */
static gboolean is_quorate(void)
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
    gboolean quorate = is_quorate();
    xmlDoc *cib = quorate ? NULL : ra_cib_read_fenced(CIB_MS);
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = g_ptr_array_index(cmap->nodes, i);

        if (node->node_id != cmap->self_id)
            add(peers, node->name, strlen(node->name), node->member, !quorate && ra_cib_may_live(cib, node->name));
    }
    if (cib)
        xmlFreeDoc(cib);
    return g_steal_pointer(&peers);
}

GPtrArray *ra_peers_read_lost(const RaEnv *env)
{
    g_autoptr(IoCmap) cmap = env->peers ? NULL : io_cmap_read(NULL);
    GPtrArray *peers = g_ptr_array_new_with_free_func(peer_free);

    if (env->peers)
        add_given(peers, env->peers);
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = g_ptr_array_index(cmap->nodes, i);
        add(peers, node->name, strlen(node->name), node->member, FALSE);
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
