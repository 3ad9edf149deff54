/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/guest/gu_network.h"

#include <gio/gio.h>
#include <string.h>

#include "agent/guest/gu_ask.h"
#include "agent/migrate/mig_quiet.h"

#define ADDRESSES_MAX 4u

/* ---- where ---- */

static gboolean is_guests(const char *text)
{
    g_autoptr(GInetAddress) address = g_inet_address_new_from_string(text);
    return address && !g_inet_address_get_is_loopback(address) && !g_inet_address_get_is_link_local(address) &&
           !g_inet_address_get_is_any(address) && !g_inet_address_get_is_multicast(address);
}

static void add_from(virDomainPtr domain, unsigned int source, GPtrArray *addresses)
{
    virDomainInterfacePtr *cards = NULL;
    int n = virDomainInterfaceAddresses(domain, &cards, source, 0);
    for (int i = 0; i < n; i++) {
        for (unsigned int j = 0; j < cards[i]->naddrs && addresses->len < ADDRESSES_MAX; j++)
            if (is_guests(cards[i]->addrs[j].addr))
                g_ptr_array_add(addresses, g_strdup(cards[i]->addrs[j].addr));
        virDomainInterfaceFree(cards[i]);
    }
    free(cards);
}

static GPtrArray *addresses_of(virDomainPtr domain, const HaProbe *probe)
{
    static const unsigned int sources[] = {VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_LEASE,
        VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_ARP, VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_AGENT};
    GPtrArray *addresses = g_ptr_array_new_with_free_func(g_free);
    if (probe->address) {
        g_ptr_array_add(addresses, g_strdup(probe->address));
        return addresses;
    }
    virDomainAgentSetResponseTimeout(domain, GU_PATIENCE_S, 0);
    for (gsize i = 0; i < G_N_ELEMENTS(sources) && !addresses->len; i++)
        if (sources[i] != VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_AGENT || !mig_quiet_has_no_agent(domain))
            add_from(domain, sources[i], addresses);
    return addresses;
}

/* ---- what it says ---- */

/* "HTTP/1.1 200 OK" */
static gboolean status_is_good(const char *line, char **ret_why)
{
    const char *blank = g_str_has_prefix(line, "HTTP/") ? strchr(line, ' ') : NULL;
    gint64 status = blank ? g_ascii_strtoll(blank, NULL, 10) : 0;
    if (status >= 200 && status < 400)
        return TRUE;
    *ret_why = status ? g_strdup_printf("HTTP status %" G_GINT64_FORMAT, status) : g_strdup("it does not speak HTTP");
    return FALSE;
}

static gboolean get(GSocketConnection *connection, const char *address, const HaProbe *probe, char **ret_why)
{
    gboolean v6 = strchr(address, ':') != NULL;
    g_autofree char *request = g_strdup_printf("GET %s HTTP/1.0\r\nHost: %s%s%s:%u\r\nUser-Agent: hactl\r\n"
                                               "Connection: close\r\n\r\n",
        probe->path, v6 ? "[" : "", address, v6 ? "]" : "", probe->port);
    GIOStream *stream = G_IO_STREAM(connection);
    g_autoptr(GError) error = NULL;
    char reply[64] = "";
    gsize len = 0;
    if (!g_output_stream_write_all(
            g_io_stream_get_output_stream(stream), request, strlen(request), NULL, NULL, &error) ||
        !g_input_stream_read_all(g_io_stream_get_input_stream(stream), reply, sizeof reply - 1, &len, NULL, &error)) {
        *ret_why = g_strdup(error->message);
        return FALSE;
    }
    reply[len] = '\0';
    return status_is_good(reply, ret_why);
}

static gboolean answers_at(const char *address, const HaProbe *probe, char **ret_why)
{
    g_autoptr(GSocketClient) client = g_socket_client_new();
    g_autoptr(GError) error = NULL;
    g_socket_client_set_timeout(client, GU_PATIENCE_S);
    g_socket_client_set_enable_proxy(client, FALSE);
    g_autoptr(GSocketConnection) connection =
        g_socket_client_connect_to_host(client, address, probe->port, NULL, &error);
    g_clear_pointer(ret_why, g_free);
    if (!connection) {
        *ret_why = g_strdup_printf("%s: %s", address, error->message);
        return FALSE;
    }
    return probe->kind == HA_PROBE_TCP || get(connection, address, probe, ret_why);
}

gboolean gu_network_answers(virDomainPtr domain, const HaProbe *probe, char **ret_why)
{
    g_autoptr(GPtrArray) addresses = addresses_of(domain, probe);
    *ret_why = addresses->len ? NULL : g_strdup("nobody knows the guest's address; write it: tcp:ADDRESS:PORT");
    for (guint i = 0; i < addresses->len; i++)
        if (answers_at(addresses->pdata[i], probe, ret_why))
            return TRUE;
    return FALSE;
}
