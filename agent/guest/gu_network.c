/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/guest/gu_network.h"

#include <gio/gio.h>
#include <json-glib/json-glib.h>
#include <libvirt/libvirt-qemu.h>
#include <stdlib.h>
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

/* Returns: borrowed; NULL unless @node is an object whose member @name is of the @type. The guest may send anything. */
static JsonNode *member_of(JsonNode *node, const char *name, JsonNodeType type)
{
    JsonNode *member =
        node && JSON_NODE_HOLDS_OBJECT(node) ? json_object_get_member(json_node_get_object(node), name) : NULL;
    return member && json_node_get_node_type(member) == type ? member : NULL;
}

static void add_address(JsonArray *list G_GNUC_UNUSED, guint index G_GNUC_UNUSED, JsonNode *entry, gpointer data)
{
    GPtrArray *addresses = data;
    JsonNode *member = member_of(entry, "ip-address", JSON_NODE_VALUE);
    const char *text = member ? json_node_get_string(member) : NULL;
    if (text && addresses->len < ADDRESSES_MAX && is_guests(text))
        g_ptr_array_add(addresses, g_strdup(text));
}

static void add_card(JsonArray *list G_GNUC_UNUSED, guint index G_GNUC_UNUSED, JsonNode *card, gpointer data)
{
    JsonNode *member = member_of(card, "ip-addresses", JSON_NODE_ARRAY);
    if (member)
        json_array_foreach_element(json_node_get_array(member), add_address, data);
}

/* Not by virDomainInterfaceAddresses: its timeout is the domain's, which also limits a backup's freeze. */
static void add_from_agent(virDomainPtr domain, GPtrArray *addresses)
{
    char *reply = virDomainQemuAgentCommand(domain, "{\"execute\":\"guest-network-get-interfaces\"}", GU_PATIENCE_S, 0);
    g_autoptr(JsonNode) root = reply ? json_from_string(reply, NULL) : NULL;
    JsonNode *cards = member_of(root, "return", JSON_NODE_ARRAY);
    free(reply);
    if (cards)
        json_array_foreach_element(json_node_get_array(cards), add_card, addresses);
}

static GPtrArray *addresses_of(virDomainPtr domain, const HaProbe *probe)
{
    GPtrArray *addresses = g_ptr_array_new_with_free_func(g_free);
    if (probe->address) {
        g_ptr_array_add(addresses, g_strdup(probe->address));
        return addresses;
    }
    add_from(domain, VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_LEASE, addresses);
    if (!addresses->len)
        add_from(domain, VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_ARP, addresses);
    if (!addresses->len && !mig_quiet_has_no_agent(domain))
        add_from_agent(domain, addresses);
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
    *ret_why = status ? g_strdup_printf("HTTP status %" G_GINT64_FORMAT, status) : g_strdup("the response is not HTTP");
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
    *ret_why =
        addresses->len ? NULL : g_strdup("the guest's address is unknown; specify it in the probe as tcp:ADDRESS:PORT");
    for (guint i = 0; i < addresses->len; i++)
        if (answers_at(addresses->pdata[i], probe, ret_why))
            return TRUE;
    return FALSE;
}
