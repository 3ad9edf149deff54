/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_rbd_addresses.h"

#include "agent/core/model/ha_fact.h"
#include "agent/core/settings/ha_rbd.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>

#define ADDRESSES_MAX 16U

void io_rbd_addresses_look(GPtrArray *facts)
{
    g_autofree char *tool = g_find_program_in_path("rbd");
    struct ifaddrs *all = NULL;
    if (!tool || getifaddrs(&all) != 0)
        return;
    for (const struct ifaddrs *one = all; one && facts->len < ADDRESSES_MAX; one = one->ifa_next) {
        int family = one->ifa_addr ? one->ifa_addr->sa_family : AF_UNSPEC;
        socklen_t size = family == AF_INET ? sizeof(struct sockaddr_in) : sizeof(struct sockaddr_in6);
        char text[NI_MAXHOST];
        if ((family != AF_INET && family != AF_INET6) ||
            getnameinfo(one->ifa_addr, size, text, sizeof text, NULL, 0, NI_NUMERICHOST) != 0)
            continue;
        /* A routed storage network has its addresses on the loopback interface. */
        gboolean local = g_str_has_prefix(text, "127.") || g_str_equal(text, "::1") || strchr(text, '%');
        if (!local && !ha_facts_find(facts, HA_RBD_ADDRESS_FACT, text)) {
            g_ptr_array_add(facts, ha_fact_new(HA_RBD_ADDRESS_FACT, text, NULL, 0));
            ha_facts_sort(facts);
        }
    }
    freeifaddrs(all);
}
