/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_address.h"

#include <json-glib/json-glib.h>
#include <string.h>

static const xmlNode *auth_of(const xmlNode *disk)
{
    const xmlNode *inner = io_xml_path(disk, "source", "auth", NULL);

    return inner ? inner : io_xml_child(disk, "auth");
}

const char *dk_address_user(const xmlNode *disk)
{
    return io_xml_attr(auth_of(disk), "username");
}

char *dk_address_secret(const xmlNode *disk)
{
    const xmlNode *secret = io_xml_child(auth_of(disk), "secret");
    const char *type = io_xml_attr(secret, "type"), *usage = io_xml_attr(secret, "usage");

    return type && usage ? g_strconcat(type, "/", usage, NULL) : g_strdup(io_xml_attr(secret, "uuid"));
}

/* A usage is any text, and QEMU's ids have few signs. */
char *dk_address_secret_id(const char *secret)
{
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, secret, -1);

    return g_strdup_printf("secret-%.16s", digest);
}

/* @value: nullable. */
static void set(JsonObject *object, const char *key, const char *value)
{
    if (value)
        json_object_set_string_member(object, key, value);
}

static void set_login(JsonObject *file, const xmlNode *disk, const char *key)
{
    g_autofree char *secret = dk_address_secret(disk), *id = secret ? dk_address_secret_id(secret) : NULL;

    set(file, "user", dk_address_user(disk));
    set(file, key, id);
}

static const char *port_of(const xmlNode *host, const char *usual)
{
    return io_xml_attr(host, "port") ? io_xml_attr(host, "port") : usual;
}

static JsonObject *server_new(const xmlNode *host, const char *usual_port)
{
    JsonObject *server = json_object_new();

    set(server, "host", io_xml_attr(host, "name"));
    set(server, "port", port_of(host, usual_port));
    return server;
}

static gboolean fill_nbd(JsonObject *file, const xmlNode *source)
{
    const xmlNode *host = io_xml_child(source, "host");
    JsonObject *server = server_new(host, "10809");

    set(server, "type", "inet");
    json_object_set_object_member(file, "server", server);
    set(file, "export", io_xml_attr(source, "name"));
    return io_xml_attr(host, "name") != NULL;
}

static gboolean fill_iscsi(JsonObject *file, const xmlNode *source)
{
    const xmlNode *host = io_xml_child(source, "host");
    const char *server = io_xml_attr(host, "name"), *name = io_xml_attr(source, "name");

    if (server == NULL || name == NULL)
        return FALSE;
    g_auto(GStrv) parts = g_strsplit(name, "/", 2);
    g_autofree char *portal = g_strdup_printf(strchr(server, ':') ? "[%s]:%s" : "%s:%s", server, port_of(host, "3260"));
    set(file, "transport", "tcp");
    set(file, "portal", portal);
    set(file, "target", parts[0]);
    set(file, "lun", parts[1]);
    set(file, "initiator-name", io_xml_attr(io_xml_path(source, "initiator", "iqn", NULL), "name"));
    set_login(file, source->parent, "password-secret");
    return TRUE;
}

/* With port 0 Ceph tries both of its own. */
static gboolean fill_rbd(JsonObject *file, const xmlNode *source)
{
    const char *name = io_xml_attr(source, "name");

    if (name == NULL || !strchr(name, '/'))
        return FALSE;
    g_auto(GStrv) parts = g_strsplit(name, "/", 2);
    g_autoptr(JsonArray) servers = json_array_new();
    for (const xmlNode *host = io_xml_child(source, "host"); host; host = io_xml_next(host, "host"))
        json_array_add_object_element(servers, server_new(host, "0"));
    if (json_array_get_length(servers))
        json_object_set_array_member(file, "server", g_steal_pointer(&servers));
    set(file, "pool", parts[0]);
    set(file, "image", parts[1]);
    set(file, "conf", io_xml_attr(io_xml_child(source, "config"), "file"));
    set_login(file, source->parent, "key-secret");
    return TRUE;
}

static gboolean fill(JsonObject *file, const xmlNode *source)
{
    set(file, "driver", io_xml_attr(source, "protocol"));
    if (io_xml_attr_is(source, "protocol", "nbd"))
        return fill_nbd(file, source);
    if (io_xml_attr_is(source, "protocol", "iscsi"))
        return fill_iscsi(file, source);
    return io_xml_attr_is(source, "protocol", "rbd") && fill_rbd(file, source);
}

char *dk_address_of(const xmlNode *disk)
{
    g_autoptr(JsonObject) file = json_object_new();
    g_autoptr(JsonNode) node = json_node_init_object(json_node_alloc(), file);

    if (!fill(file, io_xml_child(disk, "source")))
        return NULL;
    g_autofree char *text = json_to_string(node, FALSE);
    return g_strdup_printf("json:{\"file\":%s}", text);
}
