/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_ports.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/state/hk_routes.h"
#include "agent/local/io_cmap.h"
#include "agent/local/io_conf.h"
#include "agent/migrate/mig_address.h"
#include "agent/setup/su_setting.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* libvirt's own (src/qemu/qemu.conf.in) */
#define FIRST 49152u
#define LAST 49215u
#define KNOCKED_MIN 32u /* so many ports, and the last one is never that of a VM which is arriving */
#define TCP_TIME_WAIT_STATE 6u

/* ---- here ---- */

static guint16 port_of(const char *text, const char *key, guint usual)
{
    g_autofree char *value = su_setting(text, key);
    guint64 port = 0;
    return value && g_ascii_string_to_unsigned(value, 10, 1, G_MAXUINT16, &port, NULL) ? (guint16)port : (guint16)usual;
}

IoPortRange io_ports_range(const char *root)
{
    g_autofree char *path = g_strconcat(root, SU_SETTING_QEMU_CONF, NULL), *text = NULL;
    g_file_get_contents(path, &text, NULL, NULL);
    IoPortRange range = {port_of(text, "migration_port_min", FIRST), port_of(text, "migration_port_max", LAST)};
    return range.first <= range.last ? range : (IoPortRange){FIRST, LAST};
}

/* "   0: 0100007F:C000 00000000:0000 0A ..." */
static void mark(const char *root, const char *file, IoPortRange range, gboolean *taken)
{
    g_autofree char *path = g_strconcat(root, file, NULL), *text = NULL;
    g_auto(GStrv) lines = g_file_get_contents(path, &text, NULL, NULL) ? g_strsplit(text, "\n", -1) : NULL;
    for (guint i = 1; lines && lines[0] && lines[i]; i++) {
        char address[33] = "";
        unsigned port = 0, state = 0;
        if (sscanf(lines[i], " %*u: %32[0-9A-Fa-f]:%4x %*[0-9A-Fa-f]:%*4x %2x", address, &port, &state) == 3 &&
            state != TCP_TIME_WAIT_STATE && port >= range.first && port <= range.last)
            taken[port - range.first] = TRUE;
    }
}

/* "TCP: inuse 7 orphan 0 ...". Returns: G_MAXUINT16 if the kernel does not say. */
static guint64 sockets_in(const char *root, const char *file, const char *key)
{
    g_autofree char *path = g_strconcat(root, file, NULL), *text = NULL;
    const char *at = g_file_get_contents(path, &text, NULL, NULL) ? strstr(text, key) : NULL;
    return at ? g_ascii_strtoull(at + strlen(key), NULL, 10) : G_MAXUINT16;
}

/* The kernel lists the sockets by walking a table that grows with the host's memory, so their number comes first. */
gboolean io_ports_are_free(const char *root, IoPortRange range)
{
    guint n = (guint)range.last - range.first + 1;
    if (sockets_in(root, "/proc/net/sockstat", "TCP: inuse ") +
            sockets_in(root, "/proc/net/sockstat6", "TCP6: inuse ") <
        n)
        return TRUE;
    g_autofree gboolean *taken = g_new0(gboolean, n);
    mark(root, "/proc/net/tcp", range, taken);
    mark(root, "/proc/net/tcp6", range, taken);
    for (guint i = 0; i < n; i++)
        if (!taken[i])
            return TRUE;
    return FALSE;
}

/* ---- there ---- */

/* Returns: a socket on its way; -1 when it is decided, and @knock says how. */
static int begin(IoPortKnock *knock, guint16 port)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
    g_autofree char *service = g_strdup_printf("%u", port);
    struct addrinfo *found = NULL;
    int failed = getaddrinfo(knock->host, service, &hints, &found);
    if (failed) {
        knock->why = g_strdup_printf("%s: %s", knock->host, gai_strerror(failed));
        return -1;
    }
    int fd = socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    gboolean pending = fd >= 0 && connect(fd, found->ai_addr, found->ai_addrlen) < 0 && errno == EINPROGRESS;
    freeaddrinfo(found);
    if (!pending && fd >= 0) { /* answered, one way or the other, before anybody waited */
        close(fd);
        return -1;
    }
    return fd;
}

static void end(IoPortKnock *knock, int fd, gboolean answered, guint16 port)
{
    int code = 0;
    socklen_t len = sizeof code;
    getsockopt(fd, SOL_SOCKET, SO_ERROR, &code, &len);
    close(fd);
    if (answered && (code == 0 || code == ECONNREFUSED || code == ECONNRESET))
        return;
    knock->why = g_strdup_printf("%s port %u: %s", knock->host, port, answered ? g_strerror(code) : "timed out");
}

void io_ports_knock(IoPortKnock *knocks, guint n, guint16 port, guint timeout_ms)
{
    g_autofree struct pollfd *fds = g_new0(struct pollfd, n + 1);
    for (guint i = 0; i < n; i++)
        fds[i] = (struct pollfd){.fd = begin(&knocks[i], port), .events = POLLOUT};
    gint64 until_ms = g_get_monotonic_time() / 1000 + timeout_ms;
    for (guint waiting = n; waiting;) {
        gint64 left_ms = until_ms - g_get_monotonic_time() / 1000;
        int ready = left_ms > 0 ? poll(fds, n, (int)left_ms) : 0;
        if (ready < 0 && errno == EINTR)
            continue;
        waiting = 0;
        for (guint i = 0; i < n; i++) {
            gboolean answered = fds[i].fd >= 0 && fds[i].revents;
            if (fds[i].fd >= 0 && (answered || ready <= 0)) {
                end(&knocks[i], fds[i].fd, answered, port);
                fds[i].fd = -1;
            }
            waiting += fds[i].fd >= 0;
        }
    }
}

/* As the resource agent finds it (ra_env_target_uri). Returns: (transfer full), nullable. */
static char *host_of(const HaConf *conf, const IoCmapNode *node)
{
    const char *uri = ha_conf_text(conf, HA_CONF_MIGRATION_URI);
    g_autofree char *routes = st_file_read(ST_ROUTES);
    char *route = hk_routes_find(routes, node->name);
    if (route)
        return route;
    if (!uri)
        return g_strdup(mig_address_certified() && node->address ? node->address : node->name);
    g_autofree char *whole = mig_address_uri(uri, node->name);
    char *host = NULL;
    return g_uri_split_network(whole, G_URI_FLAGS_PARSE_RELAXED, NULL, &host, NULL, NULL) ? host : NULL;
}

static gboolean is_member(const IoCmap *cmap, const char *name)
{
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (strcmp(node->name, name) == 0)
            return node->member;
    }
    return FALSE;
}

/* Who has left meanwhile did not answer for that. */
static void knock_at_members(GPtrArray *facts, guint16 port)
{
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);
    g_autoptr(IoCmap) before = io_cmap_read(NULL);
    guint n_nodes = before ? before->nodes->len : 0, n = 0;
    g_autofree IoPortKnock *knocks = g_new0(IoPortKnock, n_nodes + 1);
    g_autofree const char **names = g_new0(const char *, n_nodes + 1);
    for (guint i = 0; i < n_nodes; i++) {
        const IoCmapNode *node = before->nodes->pdata[i];
        char *host = node->member && node->node_id != before->self_id ? host_of(conf, node) : NULL;
        if (!host)
            continue;
        names[n] = node->name;
        knocks[n++].host = host;
    }
    io_ports_knock(knocks, n, port, IO_PORTS_KNOCK_MS);
    g_autoptr(IoCmap) after = NULL;
    for (guint i = 0; i < n; i++) {
        if (knocks[i].why && !after)
            after = io_cmap_read(NULL);
        if (knocks[i].why && is_member(after, names[i]))
            g_ptr_array_add(facts, ha_fact_new(HA_GROUND_PORTS, names[i], knocks[i].why, 0));
        g_free(knocks[i].why);
        g_free((char *)knocks[i].host);
    }
}

void io_ports_look(GPtrArray *facts)
{
    IoPortRange range = io_ports_range("");
    g_autofree char *text = g_strdup_printf("%u-%u", range.first, range.last);
    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_PORTS, "", text, io_ports_are_free("", range)));
    if ((guint)range.last - range.first + 1 >= KNOCKED_MIN)
        knock_at_members(facts, range.last);
}
