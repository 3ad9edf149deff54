/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_site.h"

#include <string.h>

#include "agent/core/model/ha_versions.h"

#define FIRST_MINOR 10u /* sites came with version 0.10 */

char *ha_site_read(const char *text)
{
    return text && *text ? g_ascii_strdown(text, -1) : NULL;
}

const char *ha_site_of(const HaConfig *config, const char *node)
{
    const HaConfigNode *known = config && node ? ha_config_find_node(config, node) : NULL;
    return known ? known->site : NULL;
}

gboolean ha_site_same(const HaConfig *config, const char *node_a, const char *node_b)
{
    return g_strcmp0(ha_site_of(config, node_a), ha_site_of(config, node_b)) == 0;
}

gboolean ha_sites_used(const HaConfig *config)
{
    for (guint i = 0; config && i < config->nodes->len; i++)
        if (((const HaConfigNode *)config->nodes->pdata[i])->site)
            return TRUE;
    return FALSE;
}

GPtrArray *ha_sites(const HaConfig *config)
{
    GPtrArray *sites = g_ptr_array_new();
    for (guint i = 0; i < config->nodes->len; i++) {
        char *site = ((const HaConfigNode *)config->nodes->pdata[i])->site;
        guint at = 0;
        if (!site)
            continue;
        while (at < sites->len && strcmp(sites->pdata[at], site) < 0)
            at++;
        if (at == sites->len || strcmp(sites->pdata[at], site) != 0)
            g_ptr_array_insert(sites, (gint)at, site);
    }
    return sites;
}

GPtrArray *ha_site_nodes(const HaConfig *config, const char *site)
{
    GPtrArray *nodes = g_ptr_array_new();
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (g_strcmp0(node->site, site) == 0)
            g_ptr_array_add(nodes, node->node);
    }
    return nodes;
}

char *ha_site_text(const char *site)
{
    return site ? g_strconcat("site ", site, NULL) : g_strdup("the unnamed site");
}

char *ha_site_too_old(const char *node, const char *version)
{
    if (!ha_versions_hactl_before(version, FIRST_MINOR))
        return NULL;
    return g_strdup_printf("%s runs hactl %s, which does not support sites; upgrade that host first", node, version);
}
