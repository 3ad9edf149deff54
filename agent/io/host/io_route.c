/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_route.h"

#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/util/ha_subnet.h"
#include "agent/io/corosync/io_recent.h"
#include "agent/local/io_cmap.h"
#include "agent/local/io_conf.h"
#include "agent/migrate/mig_link.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

/* Returns: (transfer full); NULL: no address that another host could reach. */
static char *text_of(const struct ifaddrs *one)
{
    const struct sockaddr *address = one->ifa_addr;
    char text[NI_MAXHOST] = "";

    if (address == NULL || !(one->ifa_flags & IFF_UP) || (one->ifa_flags & IFF_LOOPBACK))
        return NULL;
    if (address->sa_family == AF_INET6 &&
        IN6_IS_ADDR_LINKLOCAL(&((const struct sockaddr_in6 *)(const void *)address)->sin6_addr))
        return NULL;
    if (address->sa_family != AF_INET && address->sa_family != AF_INET6)
        return NULL;
    socklen_t len = address->sa_family == AF_INET ? sizeof(struct sockaddr_in) : sizeof(struct sockaddr_in6);
    return getnameinfo(address, len, text, sizeof text, NULL, 0, NI_NUMERICHOST) == 0 ? g_strdup(text) : NULL;
}

/* @ret_card: nullable; (transfer full) the interface that has the address. */
static char *find_address(const char *subnet, char **ret_card)
{
    struct ifaddrs *all = NULL;
    char *found = NULL;

    if (getifaddrs(&all) != 0)
        return NULL;
    for (const struct ifaddrs *one = all; one && found == NULL; one = one->ifa_next) {
        g_autofree char *text = text_of(one);
        if (text && ha_subnet_has(subnet, one->ifa_name, text))
            found = g_steal_pointer(&text);
        if (found && ret_card)
            *ret_card = g_strdup(one->ifa_name);
    }
    freeifaddrs(all);
    return found;
}

char *io_route_address(const char *subnet)
{
    return find_address(subnet, NULL);
}

/* Returns: (transfer full), nullable. */
static char *first_peer_address(void)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);

    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->node_id != cmap->self_id && node->address)
            return g_strdup(node->address);
    }
    return NULL;
}

/* Returns: (transfer full) the interface through which the first other host is reached; NULL: it can't be told. */
static char *cluster_card(void)
{
    static GMutex lock;
    static IoRecent recent;
    static char *known;

    g_mutex_lock(&lock);
    if (!io_recent_holds(&recent) || known == NULL) {
        g_free(known);
        known = first_peer_address();
    }
    g_autofree char *address = g_strdup(known);
    g_mutex_unlock(&lock);
    return address ? mig_link_to(address) : NULL;
}

GStrv io_route_addressed(void)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    struct ifaddrs *all = NULL;

    if (getifaddrs(&all) != 0)
        return g_strv_builder_end(names);
    for (const struct ifaddrs *one = all; one; one = one->ifa_next) {
        g_autofree char *text = text_of(one), *name = g_strndup(one->ifa_name, strcspn(one->ifa_name, ":"));
        if (text)
            g_strv_builder_add(names, name);
    }
    freeifaddrs(all);
    return g_strv_builder_end(names);
}

char *io_route_migration_card(void)
{
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);
    const char *subnet = ha_conf_text(conf, HA_CONF_MOVES_NETWORK);
    char *card = NULL;

    g_free(subnet ? find_address(subnet, &card) : NULL);
    if (card == NULL && !ha_conf_text(conf, HA_CONF_MIGRATION_URI))
        card = cluster_card();
    return card ? g_strdelimit(card, ":", '\0') : NULL;
}

static guint64 card_mibps(const char *card)
{
    return card ? (guint64)mig_link_mbps(MIG_LINK_NET_DIR, card) * 1000000 / 8 >> 20 : 0;
}

/* A migration takes the cluster's network where the other host lacks the one for migrations. A URI that the admin set
 * may lead through any card. @own_card: nullable. Returns: 0: not known. */
static guint64 link_mibps(const HaConf *conf, const char *own_card)
{
    if (ha_conf_text(conf, HA_CONF_MIGRATION_URI) && own_card == NULL)
        return 0;
    g_autofree char *card = cluster_card();
    guint64 cluster = card_mibps(card), own = card_mibps(own_card);

    return own_card && own == 0 ? 0 : MAX(cluster, own);
}

void io_route_look(GPtrArray *facts)
{
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);
    const char *subnet = ha_conf_text(conf, HA_CONF_MOVES_NETWORK);
    g_autofree char *card = NULL;
    g_autofree char *address = subnet ? find_address(subnet, &card) : NULL;
    guint64 link = link_mibps(conf, card), out = ha_conf_number(conf, HA_CONF_HOST_MIBPS);

    if (subnet)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_ROUTE, subnet, address, 0));
    if (link)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_SPEED, HA_GROUND_SPEED_LINK, NULL, (gint64)link));
    if (out)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_SPEED, HA_GROUND_SPEED_OUT, NULL, (gint64)out));
}
