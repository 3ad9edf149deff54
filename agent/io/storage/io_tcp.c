/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_tcp.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <netdb.h>
#include <string.h>
#include <unistd.h>

#define BUFFER_BYTES 32768u
#define STATE_ESTABLISHED 1 /* the kernel's include/net/tcp_states.h */
#define STATE_LISTEN 10
#define SHARED_MS 200 /* a host's VMs are looked at together: one list of its sockets serves them all */

/* ---- all sockets of the host: sock_diag(7) ---- */

static void read_info(const struct rtattr *attribute, IoTcp *connection)
{
    struct tcp_info info = {0};

    memcpy(&info, RTA_DATA(attribute), MIN(RTA_PAYLOAD(attribute), sizeof info));
    connection->received_bytes = info.tcpi_bytes_received;
    connection->acked_bytes = info.tcpi_bytes_acked;
    connection->unacked_ms = info.tcpi_retransmits ? info.tcpi_last_ack_recv : 0;
    connection->silent_ms = info.tcpi_last_data_recv;
    connection->awaits_answer = connection->awaits_answer || info.tcpi_last_data_sent < info.tcpi_last_data_recv;
}

static void add_socket(const struct nlmsghdr *header, GArray *all)
{
    const struct inet_diag_msg *message = NLMSG_DATA(header);
    int left = (int)NLMSG_PAYLOAD(header, sizeof *message);
    char address[INET6_ADDRSTRLEN] = "";
    IoTcp one = {
        .inode = message->idiag_inode,
        .local_port = ntohs(message->id.idiag_sport),
        .listens = message->idiag_state == STATE_LISTEN,
        .awaits_answer = message->idiag_wqueue > 0,
    };

    inet_ntop(message->idiag_family, message->id.idiag_dst, address, sizeof address);
    g_snprintf(one.peer, sizeof one.peer, "%s:%u", address, (guint)ntohs(message->id.idiag_dport));
    for (struct rtattr *attribute = (struct rtattr *)(message + 1); RTA_OK(attribute, left);
         attribute = RTA_NEXT(attribute, left))
        if (attribute->rta_type == INET_DIAG_INFO)
            read_info(attribute, &one);
    g_array_append_val(all, one);
}

/* Returns: 0, or an errno. */
static int receive(int fd, GArray *all)
{
    g_autofree struct nlmsghdr *buffer = g_malloc(BUFFER_BYTES);

    for (;;) {
        gssize left = recv(fd, buffer, BUFFER_BYTES, 0);

        if (left < 0 && errno != EINTR)
            return errno;
        for (struct nlmsghdr *header = buffer; NLMSG_OK(header, left); header = NLMSG_NEXT(header, left)) {
            if (header->nlmsg_type == NLMSG_DONE || header->nlmsg_type == NLMSG_ERROR)
                return -*(const int *)NLMSG_DATA(header);
            add_socket(header, all);
        }
    }
}

/* Returns: 0, or an errno. */
static int dump(guint8 family, GArray *all)
{
    struct {
        struct nlmsghdr header;
        struct inet_diag_req_v2 body;
    } request = {
        {.nlmsg_len = sizeof request, .nlmsg_type = SOCK_DIAG_BY_FAMILY, .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP},
        {.sdiag_family = family,
            .sdiag_protocol = IPPROTO_TCP,
            .idiag_ext = 1u << (INET_DIAG_INFO - 1),
            .idiag_states = 1u << STATE_ESTABLISHED | 1u << STATE_LISTEN},
    };
    int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);

    if (fd < 0)
        return errno;
    int failure = send(fd, &request, sizeof request, 0) < 0 ? errno : receive(fd, all);
    close(fd);
    return failure;
}

static GArray *all_sockets(GError **error)
{
    static GMutex lock;
    static GArray *shared;
    static gint64 shared_until_us;
    g_autoptr(GMutexLocker) locked = g_mutex_locker_new(&lock);

    if (shared && g_get_monotonic_time() < shared_until_us)
        return g_array_ref(shared);
    g_clear_pointer(&shared, g_array_unref);
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(IoTcp));
    int failure = dump(AF_INET, all);
    if (failure == 0)
        failure = dump(AF_INET6, all);
    if (failure != 0) {
        g_set_error(error, G_FILE_ERROR, g_file_error_from_errno(failure),
            "cannot list TCP connections: %s; the kernel needs the module tcp_diag", g_strerror(failure));
        return NULL;
    }
    shared = g_array_ref(all);
    shared_until_us = g_get_monotonic_time() + SHARED_MS * (gint64)1000;
    return g_steal_pointer(&all);
}

/* ---- those of one process ---- */

/* Returns: a set of inode numbers, which have 32 bits for sockets. */
static GHashTable *inodes_of(const char *process_dir, GError **error)
{
    g_autofree char *fds = g_build_filename(process_dir, "fd", NULL);
    g_autoptr(GDir) dir = g_dir_open(fds, 0, error);

    if (dir == NULL)
        return NULL;
    GHashTable *inodes = g_hash_table_new(NULL, NULL);
    for (const char *name; (name = g_dir_read_name(dir));) {
        g_autofree char *link = g_build_filename(fds, name, NULL), *target = g_file_read_link(link, NULL);

        if (target && g_str_has_prefix(target, "socket:["))
            g_hash_table_add(inodes, GUINT_TO_POINTER(g_ascii_strtoull(target + strlen("socket:["), NULL, 10)));
    }
    return inodes;
}

GArray *io_tcp_outgoing(const char *process_dir, GError **error)
{
    g_autoptr(GHashTable) inodes = inodes_of(process_dir, error);
    g_autoptr(GArray) all = inodes ? all_sockets(error) : NULL;
    g_autoptr(GHashTable) ports = g_hash_table_new(NULL, NULL);

    if (all == NULL)
        return NULL;
    GArray *own = g_array_new(FALSE, FALSE, sizeof(IoTcp));
    for (guint i = 0; i < all->len; i++) {
        const IoTcp *one = &g_array_index(all, IoTcp, i);

        if (!g_hash_table_contains(inodes, GUINT_TO_POINTER(one->inode)))
            continue;
        if (one->listens)
            g_hash_table_add(ports, GUINT_TO_POINTER(one->local_port));
        g_array_append_vals(own, one, 1);
    }
    for (guint i = own->len; i-- > 0;)
        if (g_hash_table_contains(ports, GUINT_TO_POINTER(g_array_index(own, IoTcp, i).local_port)))
            g_array_remove_index_fast(own, i);
    return own;
}

/* ---- those to one server ---- */

GArray *io_tcp_to(const char *address, GError **error)
{
    g_autoptr(GArray) all = all_sockets(error);
    g_autoptr(GPtrArray) peers = g_ptr_array_new_with_free_func(g_free);

    if (all == NULL)
        return NULL;
    GArray *found = g_array_new(FALSE, FALSE, sizeof(IoTcp));
    io_tcp_resolve(address, peers);
    for (guint i = 0; i < all->len; i++)
        if (g_ptr_array_find_with_equal_func(peers, g_array_index(all, IoTcp, i).peer, g_str_equal, NULL))
            g_array_append_vals(found, &g_array_index(all, IoTcp, i), 1);
    return found;
}

GArray *io_tcp_to_ports(guint16 first, guint16 last, GError **error)
{
    g_autoptr(GArray) all = all_sockets(error);

    if (all == NULL)
        return NULL;
    GArray *found = g_array_new(FALSE, FALSE, sizeof(IoTcp));
    for (guint i = 0; i < all->len; i++) {
        const IoTcp *one = &g_array_index(all, IoTcp, i);
        guint64 port = g_ascii_strtoull(strrchr(one->peer, ':') + 1, NULL, 10);

        if (port >= first && port <= last)
            g_array_append_vals(found, one, 1);
    }
    return found;
}

void io_tcp_resolve(const char *address, GPtrArray *peers)
{
    const char *port = strrchr(address, ':');
    gsize bracket = *address == '[';
    g_autofree char *host = port ? g_strndup(address + bracket, (gsize)(port - address) - 2 * bracket) : NULL;
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM}, *found = NULL;
    char numeric[NI_MAXHOST];

    if (host == NULL || getaddrinfo(host, NULL, &hints, &found) != 0)
        return;
    for (const struct addrinfo *one = found; one; one = one->ai_next)
        if (getnameinfo(one->ai_addr, one->ai_addrlen, numeric, sizeof numeric, NULL, 0, NI_NUMERICHOST) == 0)
            g_ptr_array_add(peers, g_strconcat(numeric, port, NULL));
    freeaddrinfo(found);
}
