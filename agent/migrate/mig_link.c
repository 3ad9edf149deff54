/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_link.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define LOWER "lower_"

static gboolean text_of(const struct sockaddr *address, char text[NI_MAXHOST])
{
    socklen_t len = address->sa_family == AF_INET6 ? sizeof(struct sockaddr_in6) : sizeof(struct sockaddr_in);

    return getnameinfo(address, len, text, NI_MAXHOST, NULL, 0, NI_NUMERICHOST) == 0;
}

static char *card_of(const char *address)
{
    struct ifaddrs *all = NULL;
    char text[NI_MAXHOST], *card = NULL;

    if (getifaddrs(&all) != 0)
        return NULL;
    for (const struct ifaddrs *one = all; one && card == NULL; one = one->ifa_next)
        if (one->ifa_addr && (one->ifa_addr->sa_family == AF_INET || one->ifa_addr->sa_family == AF_INET6) &&
            text_of(one->ifa_addr, text) && strcmp(text, address) == 0)
            card = g_strdup(one->ifa_name);
    freeifaddrs(all);
    return card;
}

/* The address of ours that the kernel would send from: connecting a datagram socket sends nothing. */
static gboolean own_address(const struct addrinfo *target, char text[NI_MAXHOST])
{
    struct sockaddr_storage own = {0};
    socklen_t len = sizeof own;
    int fd = socket(target->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    gboolean known = fd >= 0 && connect(fd, target->ai_addr, target->ai_addrlen) == 0 &&
                     getsockname(fd, (struct sockaddr *)&own, &len) == 0;

    if (fd >= 0)
        close(fd);
    return known && text_of((const struct sockaddr *)&own, text);
}

char *mig_link_own(const char *host)
{
    static const struct addrinfo hints = {.ai_socktype = SOCK_DGRAM};
    struct addrinfo *found = NULL;
    char own[NI_MAXHOST];

    if (getaddrinfo(host, "9", &hints, &found) != 0)
        return NULL;
    char *address = own_address(found, own) ? g_strdup(own) : NULL;
    freeaddrinfo(found);
    return address;
}

char *mig_link_to(const char *host)
{
    g_autofree char *own = mig_link_own(host);

    return own ? card_of(own) : NULL;
}

/* Returns: (transfer full) without the newline; NULL: the kernel has no answer. */
static char *read_value(const char *net, const char *card, const char *file)
{
    g_autofree char *path = g_build_filename(net, card, file, NULL);
    char *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) ? g_strchomp(text) : NULL;
}

static gboolean has(const char *net, const char *card, const char *file)
{
    g_autofree char *path = g_build_filename(net, card, file, NULL);

    return g_file_test(path, G_FILE_TEST_EXISTS);
}

/* Adds the interfaces directly under @card that may carry its traffic to @found. Returns: it has any under it. */
static gboolean add_lower(const char *net, const char *card, GPtrArray *found)
{
    g_autofree char *path = g_build_filename(net, card, NULL), *active = read_value(net, card, "bonding/active_slave");
    g_autoptr(GDir) entries = g_dir_open(path, 0, NULL);
    gboolean any = FALSE;

    for (const char *entry; entries && (entry = g_dir_read_name(entries));) {
        if (!g_str_has_prefix(entry, LOWER))
            continue;
        const char *lower = entry + strlen(LOWER);
        g_autofree char *carrier = read_value(net, lower, "carrier");

        any = TRUE;
        if (g_strcmp0(carrier, "1") == 0 && (active == NULL || *active == '\0' || strcmp(active, lower) == 0))
            g_ptr_array_add(found, g_strdup(lower));
    }
    return any;
}

guint mig_link_mbps(const char *net, const char *card)
{
    g_autoptr(GPtrArray) found = g_ptr_array_new_with_free_func(g_free);
    guint slowest[2] = {0}; /* of virtual ends such as a veth, and of physical cards */
    gboolean any_physical = FALSE;

    g_ptr_array_add(found, g_strndup(card, strcspn(card, ":"))); /* eth0:1 is a label of an address */
    for (guint i = 0; i < found->len; i++) {                     /* the kernel permits no cycles */
        const char *name = found->pdata[i];
        gboolean physical = has(net, name, "device");

        if (!physical && (has(net, name, "tun_flags") || add_lower(net, name, found)))
            continue;
        g_autofree char *text = read_value(net, name, "speed");
        guint mbps = text ? (guint)CLAMP(g_ascii_strtoll(text, NULL, 10), 0, G_MAXINT) : 0; /* -1: it does not know */

        any_physical |= physical;
        if (mbps && (slowest[physical] == 0 || mbps < slowest[physical]))
            slowest[physical] = mbps;
    }
    return slowest[any_physical];
}

gboolean mig_link_has_rdma(void)
{
    g_autoptr(GDir) cards = g_dir_open("/sys/class/infiniband", 0, NULL);

    return cards && g_dir_read_name(cards);
}
