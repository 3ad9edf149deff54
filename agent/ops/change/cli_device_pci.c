/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/change/cli_device_pci.h"

#define FIRST_SLOT 3U /* the chipset and the video card have those below */
#define LAST_SLOT 31U

static xmlNode *first_device(const xmlNode *domain)
{
    return io_xml_child(io_xml_child(domain, "devices"), NULL);
}

static gboolean is_pci_controller(const xmlNode *device)
{
    return io_xml_is(device, "controller") && io_xml_attr_is(device, "type", "pci");
}

static const xmlNode *pci_address(const xmlNode *device)
{
    return io_xml_find(device, "address", "type", "pci");
}

static guint64 number(const xmlNode *node, const char *name)
{
    const char *text = io_xml_attr(node, name);
    return text ? g_ascii_strtoull(text, NULL, 0) : 0;
}

/* @function: -1 for any. */
static gboolean is_used(const xmlNode *domain, guint64 bus, guint64 slot, gint64 function)
{
    for (const xmlNode *device = first_device(domain); device; device = io_xml_next(device, NULL)) {
        const xmlNode *address = pci_address(device);
        if (address && number(address, "bus") == bus && number(address, "slot") == slot &&
            (function < 0 || number(address, "function") == (guint64)function))
            return TRUE;
    }
    return FALSE;
}

static void remove_node(xmlNode *node)
{
    xmlNode *margin = node->prev;
    if (margin && xmlIsBlankNode(margin)) {
        xmlUnlinkNode(margin);
        xmlFreeNode(margin);
    }
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

/* On a line of its own, if its siblings have theirs. */
static xmlNode *append_copy(xmlNode *parent, const xmlNode *node)
{
    xmlNode *copy = xmlDocCopyNode((xmlNode *)node, parent->doc, 1), *last = xmlLastElementChild(parent);
    if (!last)
        return xmlAddChild(parent, copy);
    xmlAddNextSibling(last, copy);
    if (last->prev && xmlIsBlankNode(last->prev))
        xmlAddPrevSibling(copy, xmlDocCopyNode(last->prev, parent->doc, 1));
    return copy;
}

/* Lay out the children of @node, and so remove the whitespace that they came with. @margin: what precedes @node. */
static void indent(xmlNode *node, const char *margin)
{
    g_autofree char *inner = g_strconcat(margin, "  ", NULL);
    for (xmlNode *child = node->children, *next = NULL; child; child = next) {
        next = child->next;
        if (xmlIsBlankNode(child))
            remove_node(child);
    }
    for (xmlNode *child = io_xml_child(node, NULL); child; child = io_xml_next(child, NULL))
        xmlAddPrevSibling(child, xmlNewDocText(node->doc, BAD_CAST inner));
    if (io_xml_child(node, NULL))
        xmlAddChild(node, xmlNewDocText(node->doc, BAD_CAST margin));
}

xmlNode *cli_device_pci_append(xmlNode *domain, const xmlNode *device)
{
    xmlNode *devices = io_xml_child(domain, "devices");
    xmlNode *copy = append_copy(devices ? devices : xmlNewChild(domain, NULL, BAD_CAST "devices", NULL), device);
    xmlNode *alias = io_xml_child(copy, "alias");
    if (io_xml_attr(alias, "name") && !g_str_has_prefix(io_xml_attr(alias, "name"), "ua-"))
        remove_node(alias);
    indent(copy, "\n    ");
    return copy;
}

static char *topology(const xmlNode *domain)
{
    GString *text = g_string_new(io_xml_attr(io_xml_path(domain, "os", "type", NULL), "machine"));
    for (const xmlNode *device = first_device(domain); device; device = io_xml_next(device, NULL)) {
        const char *model = io_xml_attr(device, "model");
        if (is_pci_controller(device))
            g_string_append_printf(text, " %" G_GUINT64_FORMAT ":%s", number(device, "index"), model ? model : "");
    }
    return g_string_free(text, FALSE);
}

gboolean cli_device_pci_same(const xmlNode *a, const xmlNode *b)
{
    g_autofree char *one = topology(a), *other = topology(b);
    return g_str_equal(one, other);
}

/* ---- which device of the running domain is which of the definition ---- */

/* Returns: (transfer full) what the guest knows it by; several devices can have the same. */
static char *identity(const xmlNode *device)
{
    const xmlNode *target = io_xml_child(device, "target");
    const char *key = io_xml_is(device, "disk")         ? io_xml_attr(target, "dev")
                      : io_xml_is(device, "interface")  ? io_xml_attr(io_xml_child(device, "mac"), "address")
                      : io_xml_is(device, "controller") ? io_xml_attr(device, "type")
                                                        : NULL;
    g_autofree char *text = g_strconcat((const char *)device->name, " ", key, NULL);
    return g_ascii_strdown(text, -1);
}

static GPtrArray *alike(const xmlNode *domain, const xmlNode *device)
{
    GPtrArray *found = g_ptr_array_new();
    g_autofree char *wanted = identity(device);
    for (xmlNode *other = first_device(domain); other; other = io_xml_next(other, NULL)) {
        g_autofree char *key = identity(other);
        if (g_str_equal(key, wanted))
            g_ptr_array_add(found, other);
    }
    return found;
}

/* Unless the definition leaves it to libvirt. */
static gboolean agrees(const xmlNode *defined, const xmlNode *running, const char *attribute)
{
    const char *value = io_xml_attr(defined, attribute);
    return !value || io_xml_attr_is(running, attribute, value);
}

/* Among several of a kind, libvirt keeps their order. Returns: NULL if an edit leaves any doubt. */
static const xmlNode *counterpart(const xmlNode *definition, const xmlNode *device, const xmlNode *live)
{
    g_autoptr(GPtrArray) defined = alike(definition, device), running = alike(live, device);
    guint at = 0;
    g_ptr_array_find(defined, device, &at);
    const xmlNode *other = defined->len == running->len ? running->pdata[at] : NULL;
    return other && agrees(device, other, "model") && agrees(device, other, "index") && agrees(device, other, "type") &&
                   agrees(io_xml_child(device, "target"), io_xml_child(other, "target"), "bus")
               ? other
               : NULL;
}

static gboolean is_free(const xmlNode *definition, const xmlNode *address)
{
    return address &&
           !is_used(definition, number(address, "bus"), number(address, "slot"), (gint64)number(address, "function"));
}

static gboolean is_implicit(const xmlNode *device, const xmlNode *definition, const xmlNode *started)
{
    g_autoptr(GPtrArray) defined = alike(definition, device), before = alike(started, device);
    return (io_xml_is(device, "controller") || io_xml_is(device, "memballoon") || io_xml_is(device, "video")) &&
           defined->len == 0 && before->len == 0 && is_free(definition, pci_address(device));
}

void cli_device_pci_pin(xmlNode *definition, const xmlNode *started, const xmlNode *live)
{
    g_autoptr(GPtrArray) additions = g_ptr_array_new();
    for (const xmlNode *device = first_device(live); device; device = io_xml_next(device, NULL))
        if (is_pci_controller(device) || is_implicit(device, definition, started))
            g_ptr_array_add(additions, (gpointer)device);
    for (xmlNode *device = first_device(definition), *next = NULL; device; device = next) {
        const xmlNode *address = pci_address(counterpart(definition, device, live));
        next = io_xml_next(device, NULL);
        if (is_pci_controller(device))
            remove_node(device);
        else if (!io_xml_child(device, "address") && is_free(definition, address))
            append_copy(device, address);
    }
    for (guint i = 0; i < additions->len; i++)
        cli_device_pci_append(definition, additions->pdata[i]);
}

/* ---- a free address ---- */

static gboolean try_slot(xmlNode *device, const xmlNode *definition, const xmlNode *live, guint64 bus, guint slot)
{
    if (is_used(live, bus, slot, -1) || is_used(definition, bus, slot, -1))
        return FALSE;
    g_autofree char *text = g_strdup_printf(
        "<address type='pci' domain='0x0000' bus='0x%02x' slot='0x%02x' function='0x0'/>", (guint)bus, slot);
    g_autoptr(xmlDoc) address = io_xml_parse(text, -1, NULL);
    append_copy(device, io_xml_root(address));
    return TRUE;
}

gboolean cli_device_pci_place(xmlNode *device, const xmlNode *definition, const xmlNode *live)
{
    for (const xmlNode *port = first_device(live); port; port = io_xml_next(port, NULL)) {
        if (!is_pci_controller(port) || io_xml_attr_is(io_xml_child(port, "target"), "hotplug", "off"))
            continue;
        guint64 bus = number(port, "index");
        if (io_xml_attr_is(port, "model", "pcie-root-port") && try_slot(device, definition, live, bus, 0))
            return TRUE;
        for (guint slot = FIRST_SLOT; io_xml_attr_is(port, "model", "pci-root") && slot <= LAST_SLOT; slot++)
            if (try_slot(device, definition, live, bus, slot))
                return TRUE;
    }
    return FALSE;
}
