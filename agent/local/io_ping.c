/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_ping.h"

#include <errno.h>
#include <gio/gio.h>
#include <linux/rtnetlink.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#define ROUNDS 4U
#define NETLINK_BYTES 32768U /* the most that the kernel puts into one datagram */
#define LEARNED (NUD_REACHABLE | NUD_STALE | NUD_DELAY | NUD_PROBE)

/* ---- echo requests ---- */

typedef struct {
    int fd; /* -1: there is no socket */
    gboolean v6;
    guint16 id;
    gboolean replied;
    gboolean heard; /* any ICMP message came from that address */
    int problem;    /* errno */
} Ping;

/* A connected raw socket receives only from its peer. It also gets the errors by which any firewall on the way rejects
 * a request, but not the "host unreachable" that a router sends for a host that is off. */
static Ping ping_open(const char *address)
{
    g_autoptr(GSocketAddress) to = g_inet_socket_address_new_from_string(address, 0);
    struct sockaddr_storage native;
    guint8 byte;

    if (to == NULL || !g_socket_address_to_native(to, &native, sizeof native, NULL))
        return (Ping){.fd = -1, .problem = EINVAL};
    Ping ping = {.v6 = native.ss_family == AF_INET6, .id = (guint16)g_random_int()};
    ping.fd =
        socket(native.ss_family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, ping.v6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP);
    if (ping.fd < 0 || connect(ping.fd, (struct sockaddr *)&native, (socklen_t)g_socket_address_get_native_size(to)))
        ping.problem = errno;
    while (!ping.problem && recv(ping.fd, &byte, sizeof byte, 0) >= 0)
        continue; /* what arrived before connect() may be from anybody */
    return ping;
}

static void ping_send(Ping *ping, guint16 round)
{
    guint16 type = (guint16)((ping->v6 ? ICMP6_ECHO_REQUEST : ICMP_ECHO) << 8);
    guint32 sum = (guint32)type + ping->id + round; /* for IPv6 the kernel replaces it */
    const guint16 request[] = {
        g_htons(type), g_htons((guint16) ~(sum + (sum >> 16))), g_htons(ping->id), g_htons(round)};

    if (send(ping->fd, request, sizeof request, 0) < 0)
        ping->problem = errno;
}

static void ping_receive(Ping *ping)
{
    guint8 packet[128] = {0};

    if (recv(ping->fd, packet, sizeof packet, 0) < 0) {
        ping->problem = errno == EAGAIN ? 0 : errno;
        return;
    }
    gsize header = ping->v6 ? 0 : (gsize)(packet[0] & 0xf) * 4;
    ping->heard = TRUE;
    ping->replied = packet[header] == (ping->v6 ? ICMP6_ECHO_REPLY : ICMP_ECHOREPLY);
}

static gboolean is_waiting(const Ping *ping)
{
    return !ping->replied && !ping->problem;
}

static void receive_until(Ping *pings, guint n, gint64 until_us)
{
    g_autofree struct pollfd *fds = g_new0(struct pollfd, n + 1);

    for (gint64 left_us = until_us - g_get_monotonic_time(); left_us > 0; left_us = until_us - g_get_monotonic_time()) {
        guint waiting = 0;
        for (guint i = 0; i < n; i++) {
            fds[i] = (struct pollfd){.fd = is_waiting(&pings[i]) ? pings[i].fd : -1, .events = POLLIN};
            waiting += fds[i].fd >= 0;
        }
        if (waiting == 0)
            return;
        int ready = poll(fds, n, (int)(left_us / 1000) + 1);
        for (guint i = 0; ready > 0 && i < n; i++)
            if (fds[i].revents)
                ping_receive(&pings[i]);
    }
}

/* Closes the sockets. */
static void ping_all(Ping *pings, guint n)
{
    for (guint round = 0; round < ROUNDS; round++) {
        for (guint i = 0; i < n; i++)
            if (is_waiting(&pings[i]))
                ping_send(&pings[i], (guint16)round);
        receive_until(pings, n, g_get_monotonic_time() + (gint64)(IO_PING_MS / ROUNDS) * 1000);
    }
    for (guint i = 0; i < n; i++)
        if (pings[i].fd >= 0)
            close(pings[i].fd);
}

GPtrArray *io_ping_answering(const GPtrArray *addresses)
{
    g_autofree Ping *pings = g_new0(Ping, addresses->len + 1);
    GPtrArray *answering = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; i < addresses->len; i++)
        pings[i] = ping_open(addresses->pdata[i]);
    ping_all(pings, addresses->len);
    for (guint i = 0; i < addresses->len; i++)
        if (pings[i].replied)
            g_ptr_array_add(answering, g_strdup(addresses->pdata[i]));
    return answering;
}

/* ---- the neighbor table (rtnetlink(7)) ---- */

typedef struct {
    struct nlmsghdr header;
    struct ndmsg entry;
    struct rtattr destination;
    guint8 address[16];
} Neighbor;

/* The kernel puts an entry's address first. */
static gboolean is_learned(const Neighbor *neighbor, GInetAddress *address)
{
    gsize size = g_inet_address_get_native_size(address);

    return neighbor->header.nlmsg_len >= offsetof(Neighbor, address) + size && (neighbor->entry.ndm_state & LEARNED) &&
           neighbor->destination.rta_type == NDA_DST && neighbor->destination.rta_len == RTA_LENGTH(size) &&
           memcmp(neighbor->address, g_inet_address_to_bytes(address), size) == 0;
}

/* Returns: 1 with the entry if the kernel has learned a link-layer address for @address, 0 if not, -1 on failure. */
static int find_neighbor(int netlink, GInetAddress *address, Neighbor *ret_neighbor)
{
    const Neighbor dump = {
        .header = {NLMSG_LENGTH(sizeof dump.entry), RTM_GETNEIGH, NLM_F_REQUEST | NLM_F_DUMP, 0, 0},
        .entry.ndm_family = (guint8)g_inet_address_get_family(address),
    };
    g_autofree guint8 *bytes = g_malloc0(NETLINK_BYTES + sizeof(Neighbor));
    int found = 0;

    if (send(netlink, &dump, dump.header.nlmsg_len, 0) < 0)
        return -1;
    for (gssize len = 0; (len = recv(netlink, bytes, NETLINK_BYTES, 0)) > 0;) {
        Neighbor next;
        for (gsize at = 0; at < (gsize)len; at += NLMSG_ALIGN(next.header.nlmsg_len)) {
            memcpy(&next, bytes + at, sizeof next);
            if (next.header.nlmsg_type != RTM_NEWNEIGH)
                return next.header.nlmsg_type == NLMSG_DONE ? found : -1;
            if (is_learned(&next, address)) {
                *ret_neighbor = next;
                found = 1;
            }
        }
    }
    return -1;
}

/* Returns: as find_neighbor(), before any removal. If that fails, the old entry passes for an answer later. */
static int look_up_neighbor(GInetAddress *address, gboolean remove)
{
    int netlink = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
    Neighbor neighbor = {0};

    if (netlink < 0)
        return -1;
    int found = find_neighbor(netlink, address, &neighbor);
    if (found > 0 && remove) {
        guint32 len = (guint32)offsetof(Neighbor, destination) + neighbor.destination.rta_len;
        neighbor.header = (struct nlmsghdr){len, RTM_DELNEIGH, NLM_F_REQUEST, 0, 0};
        found = send(netlink, &neighbor, len, 0) < 0 ? -1 : found;
    }
    close(netlink);
    return found;
}

#define FAIL(error, ...) (g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, __VA_ARGS__), FALSE)

gboolean io_ping_is_silent(const char *address, GError **error)
{
    g_autoptr(GInetAddress) parsed = g_inet_address_new_from_string(address);

    if (parsed == NULL)
        return FAIL(error, "%s is not an IP address", address);
    int before = look_up_neighbor(parsed, TRUE);
    Ping ping = ping_open(address);
    ping_all(&ping, 1);
    if (ping.heard)
        return FAIL(error, "it answers at %s", address);
    if (ping.problem)
        return FAIL(error, "a ping to %s was rejected or could not be sent (%s)", address, g_strerror(ping.problem));
    int after = look_up_neighbor(parsed, FALSE);
    if (before < 0 || after < 0)
        return FAIL(error, "the kernel's neighbor table cannot be read");
    return after == 0 || FAIL(error, "it answers ARP or neighbor discovery at %s", address);
}
