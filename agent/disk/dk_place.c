/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_place.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_copy.h"
#include "agent/base/io_xml.h"
#include "agent/image/io_rbd.h"

#include <gio/gio.h>
#include <string.h>

#define FORMS                                                                                                          \
    "specify a directory that all hosts have, a device in /dev, nbd://HOST/NAME, iscsi://HOST/IQN/LUN or "             \
    "rbd://HOST/POOL/IMAGE"
#define LOGIN "specify an iscsi or rbd login as USER@HOST/...?secret=UUID, with a UUID from 'virsh secret-list'"
#define SERVER "^([a-z]+)://(?:([^/]*)@)?([^/]*)/([^?]+)(?:\\?(.*))?$"

typedef struct {
    const char *word;
    guint16 port;       /* 0: it has several servers, or none */
    const char *secret; /* libvirt's type of it; NULL: it has no login */
    const char *name;   /* the pattern of an image's */
} Protocol;

static const Protocol protocols[] = {
    {"nbd", 10809, NULL, "."},
    {"iscsi", 3260, "iscsi", "^[^/]+(/[0-9]+)?$"},
    {"rbd", 0, "ceph", "^[^/]+/[^/@]+$"},
};

void dk_place_free(DkPlace *place)
{
    if (place == NULL)
        return;
    g_free(place->path);
    g_free(place->source);
    g_free(place);
}

static DkPlace *path_new(const char *path)
{
    DkPlace *place = g_new0(DkPlace, 1);

    place->path = g_canonicalize_filename(path, "/");
    place->kind = g_str_has_prefix(place->path, "/dev/") ? DK_PLACE_DEVICE : DK_PLACE_DIRECTORY;
    return place;
}

/* ---- on a server ---- */

/* @piece: (transfer full). */
static void append(GString *xml, char *piece)
{
    g_string_append(xml, piece);
    g_free(piece);
}

static gboolean add_hosts(GString *xml, const Protocol *protocol, const char *list)
{
    g_auto(GStrv) hosts = g_strsplit(list, ",", -1);

    for (char **host = hosts; *host; host++) {
        g_autoptr(GNetworkAddress) at = G_NETWORK_ADDRESS(g_network_address_parse(*host, protocol->port, NULL));
        if (at == NULL || !*g_network_address_get_hostname(at))
            return FALSE;
        append(xml, g_markup_printf_escaped("<host name='%s'", g_network_address_get_hostname(at)));
        if (g_network_address_get_port(at))
            g_string_append_printf(xml, " port='%u'", g_network_address_get_port(at));
        g_string_append(xml, "/>");
    }
    return protocol->port == 0 || g_strv_length(hosts) == 1;
}

static gboolean add_login(GString *xml, const Protocol *protocol, const char *user, const char *query)
{
    g_autoptr(GHashTable) keys = g_uri_parse_params(query, -1, "&", G_URI_PARAMS_NONE, NULL);
    const char *secret = keys && protocol->secret ? g_hash_table_lookup(keys, "secret") : NULL;
    const char *initiator =
        keys && g_str_equal(protocol->word, "iscsi") ? g_hash_table_lookup(keys, "initiator") : NULL;

    if (keys == NULL || g_hash_table_size(keys) != (secret ? 1U : 0U) + (initiator ? 1U : 0U))
        return FALSE;
    if (initiator)
        append(xml, g_markup_printf_escaped("<initiator><iqn name='%s'/></initiator>", initiator));
    if (secret == NULL)
        return *user == '\0';
    append(xml, g_markup_printf_escaped("<auth username='%s'><secret type='%s' %s='%s'/></auth>", user,
                    protocol->secret, g_uuid_string_is_valid(secret) ? "uuid" : "usage", secret));
    return *user && *secret;
}

static const Protocol *protocol_of(const char *word)
{
    for (gsize i = 0; i < G_N_ELEMENTS(protocols); i++)
        if (g_ascii_strcasecmp(protocols[i].word, word) == 0)
            return &protocols[i];
    return NULL;
}

/* GLib's URIs have one host. @ret_remedy: static; set where the forms are none. */
static DkPlace *server_new(const char *text, const char **ret_remedy)
{
    g_auto(GStrv) parts = g_regex_split_simple(SERVER, text, G_REGEX_CASELESS, 0);
    const Protocol *protocol = g_strv_length(parts) > 5 ? protocol_of(parts[1]) : NULL;
    g_autofree char *name = protocol ? g_uri_unescape_string(parts[4], NULL) : NULL;
    g_autoptr(GString) xml = g_string_new(NULL);

    if (name == NULL || !g_utf8_validate(name, -1, NULL) || !g_regex_match_simple(protocol->name, name, 0, 0))
        return NULL;
    append(xml, g_markup_printf_escaped("<source protocol='%s' name='%s'>", protocol->word, name));
    if (!add_hosts(xml, protocol, parts[3]))
        return NULL;
    if (!add_login(xml, protocol, parts[2], parts[5])) {
        *ret_remedy = LOGIN;
        return NULL;
    }
    DkPlace *place = g_new0(DkPlace, 1);
    place->kind = DK_PLACE_SERVER;
    place->source = g_strconcat(xml->str, "</source>", NULL);
    return place;
}

static DkPlace *pooled_new(const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(path, &why);

    if (rbd == NULL || rbd->image == NULL) {
        g_set_error(error, DK_COPY_ERROR, 0, "'%s' is not a valid target for a disk%s%s", path, why ? ": " : "; ",
            why ? why->message : "specify the pool by its name");
        return NULL;
    }
    DkPlace *place = g_new0(DkPlace, 1);
    place->kind = DK_PLACE_SERVER;
    place->source = io_rbd_source_xml(rbd);
    return place;
}

/* ---- any ---- */

/* XML has no word for some signs. */
static gboolean can_be_defined(const DkPlace *place)
{
    g_autofree char *xml = dk_place_xml(place, place->path, "raw", "vda");
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    return doc != NULL;
}

DkPlace *dk_place_parse(const char *text, GError **error)
{
    const char *path = g_str_has_prefix(text, "file:/") || g_str_has_prefix(text, "block:/") ? strchr(text, '/') : text;
    const char *remedy = FORMS;
    g_autoptr(DkPlace) place = NULL;

    if (g_utf8_validate(text, -1, NULL) && ha_rbd_is_pooled(text))
        return pooled_new(text, error);
    if (g_utf8_validate(text, -1, NULL))
        place = *path == '/' ? path_new(path) : server_new(text, &remedy);
    if (place && can_be_defined(place))
        return g_steal_pointer(&place);
    g_set_error(error, DK_COPY_ERROR, 0, "'%s' is not a valid target for a disk; %s", text, remedy);
    return NULL;
}

char *dk_place_file_name(const char *from_path, const char *vm, const char *disk, const char *format)
{
    g_autofree char *id = ha_vm_name_id(vm);

    if (from_path && !g_str_has_prefix(from_path, "/dev/"))
        return g_path_get_basename(from_path);
    return g_strdup_printf("%s-%s.%s", id, disk, strcmp(format, "raw") == 0 ? "img" : format);
}

static char *source_of(const DkPlace *place, const char *file)
{
    switch (place->kind) {
    case DK_PLACE_DIRECTORY:
        return g_markup_printf_escaped("<source file='%s'/>", file);
    case DK_PLACE_DEVICE:
        return g_markup_printf_escaped("<source dev='%s'/>", place->path);
    case DK_PLACE_SERVER:
        return g_strdup(place->source);
    }
    g_assert_not_reached();
}

char *dk_place_xml(const DkPlace *place, const char *file, const char *format, const char *disk)
{
    static const char *const types[] = {"file", "block", "network"};
    g_autofree char *source = source_of(place, file);
    g_autofree char *head = g_markup_printf_escaped(
        "<disk type='%s' device='disk'><driver name='qemu' type='%s'/>", types[place->kind], format);
    g_autofree char *tail = g_markup_printf_escaped("<target dev='%s'/></disk>", disk);

    return g_strconcat(head, source, tail, NULL);
}
