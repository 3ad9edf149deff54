/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_networks.h"

#include "agent/definition/io_definition_device.h"

#include <libxml/parser.h>
#include <string.h>

/* Where an interface's <source> has a name that is a host's own. Returns: static; NULL: it has none. */
static const char *attribute_of(const xmlNode *interface)
{
    static const char *const kinds[][2] = {{"bridge", "bridge"}, {"network", "network"}, {"direct", "dev"}};
    g_autofree char *type = io_xml_copy_attr(interface, "type");

    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (g_strcmp0(type, kinds[i][0]) == 0)
            return kinds[i][1];
    return NULL;
}

static char *mac_of(const xmlNode *interface)
{
    g_autofree char *mac = io_xml_copy_attr(io_xml_child(interface, "mac"), "address");

    return mac ? g_ascii_strdown(mac, -1) : NULL;
}

/* Returns: (transfer full) what the definition calls the network of the interface with that MAC; nullable. */
static char *name_in(const xmlNode *definition, const char *mac, const char *attribute)
{
    const xmlNode *devices = io_xml_child(definition, "devices");

    for (const xmlNode *node = devices && mac ? devices->children : NULL; node; node = node->next) {
        g_autofree char *other = io_xml_is(node, "interface") ? mac_of(node) : NULL;
        if (g_strcmp0(other, mac) == 0 && g_strcmp0(attribute_of(node), attribute) == 0)
            return io_xml_copy_attr(io_xml_child(node, "source"), attribute);
    }
    return NULL;
}

typedef struct {
    const xmlNode *definition; /* nullable */
    const HaNetworks *here, *there;
} Names;

/* libvirt notes beside a network which bridge it was on the host that the VM ran on: the next one finds its own. */
static gboolean rename_source(const Names *names, xmlNode *interface)
{
    const char *attribute = attribute_of(interface);
    xmlNode *source = io_xml_child(interface, "source");
    g_autofree char *now = attribute ? io_xml_copy_attr(source, attribute) : NULL, *mac = mac_of(interface);
    g_autofree char *defined = now ? name_in(names->definition, mac, attribute) : NULL;

    if (now == NULL)
        return FALSE;
    const char *wanted = ha_networks_there(names->there, defined ? defined : ha_networks_usual(names->here, now));
    if (strcmp(wanted, now) == 0)
        return FALSE;
    xmlSetProp(source, BAD_CAST attribute, BAD_CAST wanted);
    if (strcmp(attribute, "network") == 0) {
        xmlUnsetProp(source, BAD_CAST "bridge");
        xmlUnsetProp(source, BAD_CAST "portid");
    }
    return TRUE;
}

static char *text_of(xmlDoc *doc)
{
    g_autofree char *dump = io_xml_dump(io_xml_root(doc));

    return g_strconcat(dump, "\n", NULL);
}

char *io_definition_networks_moved(
    const char *xml, const char *definition, const HaNetworks *here, const HaNetworks *there)
{
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), NULL);
    g_autoptr(xmlDoc) defined = definition ? io_definition_document(definition, strlen(definition), NULL) : NULL;
    Names names = {defined ? xmlDocGetRootElement(defined) : NULL, here, there};
    const xmlNode *devices = doc ? io_xml_child(xmlDocGetRootElement(doc), "devices") : NULL;
    gboolean changed = FALSE;

    for (xmlNode *node = devices ? devices->children : NULL; node; node = node->next)
        changed |= io_xml_is(node, "interface") && rename_source(&names, node);
    return changed ? text_of(doc) : NULL;
}

char *io_definition_networks(const char *xml, const HaNetworks *there)
{
    return there ? io_definition_networks_moved(xml, NULL, NULL, there) : NULL;
}
