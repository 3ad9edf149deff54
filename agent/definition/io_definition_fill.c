/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_fill.h"

#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_trim.h"

#include <string.h>

gboolean io_definition_is_alias(const char *machine)
{
    static const char *const aliases[] = {"pc", "q35", "virt", "s390-ccw-virtio", "pseries", NULL};

    return machine == NULL || g_strv_contains(aliases, machine);
}

/* 52:54:00 is QEMU's own range, where libvirt makes its random ones too. */
static char *mac_for(const char *uuid, guint place)
{
    g_autofree char *seed = g_strdup_printf("%s %u", uuid, place);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, seed, -1);

    return g_strdup_printf("52:54:00:%.2s:%.2s:%.2s", digest, digest + 2, digest + 4);
}

static gboolean fill_mac(xmlNode *interface, const char *uuid, guint place)
{
    if (io_xml_child(interface, "mac"))
        return FALSE;
    g_autofree char *address = mac_for(uuid, place);
    xmlNode *mac = xmlNewDocNode(interface->doc, NULL, BAD_CAST "mac", NULL);
    xmlSetProp(mac, BAD_CAST "address", BAD_CAST address);
    if (interface->children)
        xmlAddPrevSibling(interface->children, mac);
    else
        xmlAddChild(interface, mac);
    return TRUE;
}

/* A Windows domain controller takes another ID for a restored snapshot, and throws away what it shares with others. */
static gboolean fill_genid(const xmlNode *root, const char *uuid)
{
    xmlNode *genid = io_xml_child(root, "genid");
    g_autofree char *old = io_xml_copy_content(genid);

    if (genid == NULL || *old)
        return FALSE;
    g_autofree char *seed = g_strconcat(uuid, " genid", NULL);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, seed, -1);
    g_autofree char *id =
        g_strdup_printf("%.8s-%.4s-4%.3s-8%.3s-%.12s", digest, digest + 8, digest + 12, digest + 15, digest + 18);
    xmlNodeSetContent(genid, BAD_CAST id);
    return TRUE;
}

static gboolean fill_tpm(const xmlNode *tpm)
{
    xmlNode *backend = io_xml_child(tpm, "backend");
    g_autofree char *type = io_xml_copy_attr(backend, "type");

    if (g_strcmp0(type, "emulator") != 0 || xmlHasProp(backend, BAD_CAST "persistent_state"))
        return FALSE;
    xmlSetProp(backend, BAD_CAST "persistent_state", BAD_CAST "yes");
    return TRUE;
}

static gboolean fill_own(const xmlNode *root)
{
    const xmlNode *devices = io_xml_child(root, "devices");
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(root, "uuid"));
    gboolean identified = uuid && *uuid; /* otherwise all such VMs would get the same values */
    gboolean changed = identified && fill_genid(root, uuid);
    guint interfaces = 0;

    for (xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        if (identified && io_xml_is(node, "interface"))
            changed |= fill_mac(node, uuid, interfaces++);
        else if (io_xml_is(node, "tpm"))
            changed |= fill_tpm(node);
    }
    return changed;
}

static gboolean fill_machine(const xmlNode *root, const char *machine)
{
    xmlNode *type = io_xml_path(root, "os", "type", NULL);
    g_autofree char *old = io_xml_copy_attr(type, "machine");

    if (type == NULL || machine == NULL || !io_definition_is_alias(old))
        return FALSE;
    xmlSetProp(type, BAD_CAST "machine", BAD_CAST machine);
    return TRUE;
}

GBytes *io_definition_fill(GBytes *xml, const char *machine, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, error);

    if (doc == NULL)
        return NULL;
    xmlNode *root = xmlDocGetRootElement(doc);
    gboolean changed = io_definition_trim(root);
    changed |= fill_own(root);
    changed |= fill_machine(root, machine);
    if (!changed)
        return g_bytes_ref(xml);
    char *filled = io_xml_dump(root);
    return g_bytes_new_take(filled, strlen(filled));
}

gboolean io_definition_machine(const char *xml, char **ret_arch, char **ret_virt, char **ret_machine, GError **error)
{
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), error);

    if (doc == NULL)
        return FALSE;
    const xmlNode *root = xmlDocGetRootElement(doc), *type = io_xml_path(root, "os", "type", NULL);
    *ret_arch = io_xml_copy_attr(type, "arch");
    *ret_machine = io_xml_copy_attr(type, "machine");
    *ret_virt = io_xml_copy_attr(root, "type");
    return TRUE;
}

/* No type at all is libvirt's default: pc where there is one. */
static gboolean covers(const char *alias, const char *full)
{
    gboolean q35 = g_str_has_prefix(full, "pc-q35-");

    if (alias == NULL)
        return !q35;
    if (strcmp(alias, "pc") == 0)
        return !q35 && g_str_has_prefix(full, "pc-");
    g_autofree char *prefix = g_strconcat(strcmp(alias, "q35") == 0 ? "pc-" : "", alias, "-", NULL);
    return g_str_has_prefix(full, prefix);
}

/* Returns: FALSE: it has no <type> that could have one. */
static gboolean machine_of(GBytes *xml, char **ret_machine)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, NULL);
    const xmlNode *type = doc ? io_xml_path(xmlDocGetRootElement(doc), "os", "type", NULL) : NULL;

    *ret_machine = io_xml_copy_attr(type, "machine");
    return type != NULL;
}

gboolean io_definition_has_alias(GBytes *xml)
{
    g_autofree char *machine = NULL;

    return machine_of(xml, &machine) && io_definition_is_alias(machine);
}

char *io_definition_machine_kept(GBytes *old, GBytes *new)
{
    g_autofree char *full = NULL, *alias = NULL;

    if (!machine_of(old, &full) || !machine_of(new, &alias) || io_definition_is_alias(full) ||
        !io_definition_is_alias(alias) || !covers(alias, full))
        return NULL;
    return g_steal_pointer(&full);
}

char *io_definition_machine_read(const char *capabilities)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(capabilities, -1, NULL);
    g_autofree char *machine = io_xml_copy_content(io_xml_child(io_xml_root(doc), "machine"));

    return io_definition_is_alias(machine) ? NULL : g_steal_pointer(&machine);
}
