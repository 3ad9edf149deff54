/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/corosync/io_links.h"

#include <corosync/cmap.h>
#include <corosync/corotypes.h>

#include "agent/core/fencing/ha_links.h"
#include "agent/core/model/ha_fact.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_layout.h"

/* A link that corosync says nothing about is not in use yet, or corosync is busy: that is no evidence of a fault. */
static guint connected_links(cmap_handle_t stats, guint32 node_id, guint all)
{
    guint connected = all;
    for (guint link = 0; link < HA_LINKS_MAX; link++) {
        g_autofree char *key = g_strdup_printf("stats.knet.node%u.link%u.connected", node_id, link);
        guint8 up = 0;
        if (all & (1u << link) && cmap_get_uint8(stats, key, &up) == CS_OK && !up)
            connected &= ~(1u << link);
    }
    return connected;
}

/* @hosts: HaLinks* by name. Returns: (transfer full) the same after this look, of the present members only. */
static GHashTable *look(GHashTable *hosts, guint all)
{
    cmap_handle_t stats;
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    if (!cmap || cmap_initialize_map(&stats, CMAP_MAP_STATS) != CS_OK)
        return NULL;
    GHashTable *now = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (!node->member || node->node_id == cmap->self_id)
            continue;
        const HaLinks *before = hosts ? g_hash_table_lookup(hosts, node->name) : NULL;
        HaLinks *links = before ? g_memdup2(before, sizeof *before) : g_new0(HaLinks, 1);
        ha_links_look(links, all, connected_links(stats, node->node_id, all));
        g_hash_table_insert(now, g_strdup(node->name), links);
    }
    cmap_finalize(stats);
    return now;
}

static void add_fact(gpointer host, gpointer value, gpointer facts)
{
    const HaLinks *links = value;
    if (links->down)
        g_ptr_array_add(facts, ha_fact_new(HA_LINKS, host, NULL, links->down));
}

void io_links_look(GPtrArray *facts)
{
    static GHashTable *hosts; /* one look at a time */
    g_autofree char *conf = su_host_read(SU_CONF_PATH, NULL);
    guint all = conf ? su_layout_links(conf) : 0;
    if (!(all & (all - 1))) /* one link: corosync need not be asked */
        return;
    GHashTable *now = look(hosts, all);
    if (now) { /* else corosync is forming a membership, and what is known stays */
        g_clear_pointer(&hosts, g_hash_table_unref);
        hosts = now;
    }
    if (!hosts)
        return;
    g_ptr_array_add(facts, ha_fact_new(HA_LINKS, "", NULL, all));
    g_hash_table_foreach(hosts, add_fact, facts);
}
