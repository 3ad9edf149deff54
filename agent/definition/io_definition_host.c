/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_definition_pci.h"

#include <arpa/inet.h>
#include <string.h>

static void add(HaNeeds *needs, const char *prefix, const char *value)
{
    if (value && *value)
        g_ptr_array_add(needs->storage, g_strconcat(prefix, value, NULL));
}

/* ---- passed-through devices ---- */

/* "0x046d" or "046d" */
static gboolean read_hex(const xmlNode *node, guint *ret_id)
{
    g_autofree char *text = io_xml_copy_attr(node, "id");
    guint64 id = 0;
    const char *digits = text && g_str_has_prefix(text, "0x") ? text + 2 : text;

    if (digits == NULL || !g_ascii_string_to_unsigned(digits, 16, 0, 0xffff, &id, NULL))
        return FALSE;
    *ret_id = (guint)id;
    return TRUE;
}

char *io_definition_usb_key(const xmlNode *hostdev)
{
    const xmlNode *source = io_xml_child(hostdev, "source");
    guint vendor = 0, product = 0;

    if (io_xml_child(source, "address") || !read_hex(io_xml_child(source, "vendor"), &vendor) ||
        !read_hex(io_xml_child(source, "product"), &product))
        return NULL;
    return g_strdup_printf(HA_NEEDS_USB "%04x:%04x", vendor, product);
}

/* "requisite" is needed at a start and dropped by a migration. */
static gboolean is_optional(const xmlNode *hostdev)
{
    g_autofree char *policy = io_xml_copy_attr(io_xml_child(hostdev, "source"), "startupPolicy");

    return g_strcmp0(policy, "optional") == 0 || g_strcmp0(policy, "requisite") == 0;
}

gboolean io_definition_stays(const xmlNode *device)
{
    g_autofree char *type = io_xml_copy_attr(device, "type");
    g_autofree char *teaming = io_xml_copy_attr(io_xml_child(device, "teaming"), "type");

    if (g_strcmp0(teaming, "transient") == 0)
        return FALSE;
    if (g_strcmp0(type, "usb") != 0)
        return TRUE;
    g_autofree char *key = io_definition_usb_key(device);
    return key == NULL && !is_optional(device);
}

char *io_definition_pci_address(const xmlNode *source)
{
    static const char *const parts[] = {"domain", "bus", "slot", "function"};
    const xmlNode *address = io_xml_child(source, "address");
    guint64 values[G_N_ELEMENTS(parts)] = {0};

    if (address == NULL)
        return NULL;
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++) {
        g_autofree char *text = io_xml_copy_attr(address, parts[i]);
        values[i] = text ? g_ascii_strtoull(text, NULL, 0) : 0;
    }
    return g_strdup_printf(
        "%04x:%02x:%02x.%x", (guint)values[0], (guint)values[1], (guint)values[2], (guint)values[3] & 7u);
}

/* Older releases know only the first key. The second, ADDRESS/IDS, is a file to them as well. */
static void read_pci(HaNeeds *needs, const xmlNode *root)
{
    g_autoptr(GPtrArray) devices = io_definition_pci_list(root);

    for (guint i = 0; i < devices->len; i++) {
        const IoDefinitionPci *device = devices->pdata[i];
        g_ptr_array_add(needs->storage, g_strconcat(HA_NEEDS_PCI, device->address, "/config", NULL));
        if (device->ids)
            g_ptr_array_add(needs->storage, g_strconcat(HA_NEEDS_PCI, device->address, "/", device->ids, NULL));
    }
}

static void read_hostdev(HaNeeds *needs, const xmlNode *hostdev)
{
    g_autofree char *type = io_xml_copy_attr(hostdev, "type");
    g_autofree char *key = g_strcmp0(type, "usb") == 0 ? io_definition_usb_key(hostdev) : NULL;

    if (key && !is_optional(hostdev))
        g_ptr_array_add(needs->storage, g_steal_pointer(&key));
}

/* ---- networks and addresses ---- */

/* What libvirt has named itself it names anew on each host. */
static void read_card(HaNeeds *needs, const char *name)
{
    static const char *const own[] = {"vnet", "vif", "macvtap", "macvlan"};

    for (gsize i = 0; name && i < G_N_ELEMENTS(own); i++)
        if (g_str_has_prefix(name, own[i]))
            return;
    if (name && *name)
        g_ptr_array_add(needs->ports, g_strconcat("network card ", name, NULL));
}

static void read_interface(HaNeeds *needs, const xmlNode *interface)
{
    g_autofree char *card = io_xml_copy_attr(io_xml_child(interface, "target"), "dev");
    g_autofree char *type = io_xml_copy_attr(interface, "type");
    g_autofree char *network = io_xml_copy_attr(io_xml_child(interface, "source"), "network");
    g_autofree char *device = io_xml_copy_attr(io_xml_child(interface, "source"), "dev");

    read_card(needs, card);
    if (g_strcmp0(type, "network") == 0)
        add(needs, HA_NEEDS_NETWORK, network);
    else if (g_strcmp0(type, "direct") == 0)
        add(needs, HA_NEEDS_LINK, device);
}

gboolean io_definition_is_hosts_address(const char *text)
{
    struct in_addr v4;
    struct in6_addr v6;

    if (text && inet_pton(AF_INET, text, &v4) == 1)
        return v4.s_addr != htonl(INADDR_ANY) && ntohl(v4.s_addr) >> 24 != IN_LOOPBACKNET;
    return text && inet_pton(AF_INET6, text, &v6) == 1 && !IN6_IS_ADDR_UNSPECIFIED(&v6) && !IN6_IS_ADDR_LOOPBACK(&v6);
}

char *io_definition_port(const xmlNode *graphics, const char *name)
{
    g_autofree char *port = io_xml_copy_attr(graphics, name);
    g_autofree char *chosen = io_xml_copy_attr(graphics, "autoport");
    guint64 number = 0;

    if (port == NULL || g_strcmp0(chosen, "yes") == 0 ||
        !g_ascii_string_to_unsigned(port, 10, 1, G_MAXUINT16, &number, NULL))
        return NULL;
    return g_steal_pointer(&port);
}

static void read_port(HaNeeds *needs, const xmlNode *graphics, const char *name)
{
    char *port = io_definition_port(graphics, name);

    if (port)
        g_ptr_array_add(needs->ports, port);
}

static void read_graphics(HaNeeds *needs, const xmlNode *graphics)
{
    read_port(needs, graphics, "port");
    read_port(needs, graphics, "tlsPort");
    const xmlNode *listen = io_xml_child(graphics, "listen");
    g_autofree char *attribute = io_xml_copy_attr(graphics, "listen");
    g_autofree char *type = io_xml_copy_attr(listen, "type");
    g_autofree char *address = io_xml_copy_attr(listen, "address");
    g_autofree char *network = io_xml_copy_attr(listen, "network");

    if (g_strcmp0(type, "network") == 0)
        add(needs, HA_NEEDS_NETWORK, network);
    else if (io_definition_is_hosts_address(address ? address : attribute))
        add(needs, HA_NEEDS_ADDRESS, address ? address : attribute);
}

const xmlNode *io_definition_bound(const xmlNode *device)
{
    g_autofree char *type = io_xml_copy_attr(device, "type");

    if (g_strcmp0(type, "tcp") != 0 && g_strcmp0(type, "udp") != 0)
        return NULL;
    for (const xmlNode *source = device->children; source; source = source->next) {
        g_autofree char *mode = io_xml_is(source, "source") ? io_xml_copy_attr(source, "mode") : NULL;
        if (g_strcmp0(mode, "bind") == 0)
            return source;
    }
    return NULL;
}

char *io_definition_bound_port(const xmlNode *device)
{
    g_autofree char *type = io_xml_copy_attr(device, "type");
    g_autofree char *service = io_xml_copy_attr(io_definition_bound(device), "service");

    if (service == NULL || *service == '\0' || strcmp(service, "0") == 0)
        return NULL;
    return g_strconcat(service, strcmp(type, "udp") == 0 ? "/udp" : NULL, NULL);
}

/* QEMU takes the place of whatever is there: the first VM's agent is then asked by nobody, or the second's in its
 * stead. Sockets below libvirt's own folders have the VM's number in their path. */
static void read_socket(HaNeeds *needs, const xmlNode *device)
{
    const xmlNode *source = io_xml_child(device, "source");
    g_autofree char *type = io_xml_copy_attr(device, "type"), *mode = io_xml_copy_attr(source, "mode");
    g_autofree char *path = io_xml_copy_attr(source, "path");

    if (g_strcmp0(type, "unix") == 0 && g_strcmp0(mode, "bind") == 0 && path && g_path_is_absolute(path) &&
        !strstr(path, "/qemu/channel/") && !strstr(path, "/domain-"))
        g_ptr_array_add(needs->ports, g_strconcat("socket ", path, NULL));
}

static void read_vsock(HaNeeds *needs, const xmlNode *vsock)
{
    const xmlNode *cid = io_xml_child(vsock, "cid");
    g_autofree char *chosen = io_xml_copy_attr(cid, "auto"), *address = io_xml_copy_attr(cid, "address");

    if (address && g_strcmp0(chosen, "yes") != 0)
        g_ptr_array_add(needs->ports, g_strconcat("vsock address ", address, NULL));
}

static void read_chardev(HaNeeds *needs, const xmlNode *device)
{
    g_autofree char *address = io_xml_copy_attr(io_definition_bound(device), "host");
    char *port = io_definition_bound_port(device);

    if (port)
        g_ptr_array_add(needs->ports, port);
    read_socket(needs, device);
    if (io_definition_is_hosts_address(address))
        add(needs, HA_NEEDS_ADDRESS, address);
}

/* ---- secrets ---- */

/* For a login, as <auth> names it, or for what is encrypted. */
static void read_secret(HaNeeds *needs, const xmlNode *secret)
{
    g_autofree char *uuid = io_xml_copy_attr(secret, "uuid"), *usage = io_xml_copy_attr(secret, "usage");
    g_autofree char *type = io_xml_copy_attr(secret, "type");
    gboolean encrypts = g_strcmp0(type, "passphrase") == 0;

    if (uuid)
        add(needs, HA_NEEDS_SECRET, uuid);
    else if (usage && type)
        g_ptr_array_add(needs->storage, g_strdup_printf(HA_NEEDS_SECRET "%s/%s", encrypts ? "volume" : type, usage));
}

/* <auth> and <encryption> stand in a disk or in its source, by libvirt's version. */
static void read_secrets(HaNeeds *needs, const xmlNode *disk)
{
    for (const xmlNode *node = disk->children; node; node = node->next) {
        if (io_xml_is(node, "secret"))
            read_secret(needs, node);
        else if (io_xml_is(node, "source") || io_xml_is(node, "auth") || io_xml_is(node, "encryption"))
            read_secrets(needs, node);
    }
}

/* ---- programs and memory ---- */

static void read_tpm(HaNeeds *needs, const xmlNode *tpm)
{
    g_autofree char *type = io_xml_copy_attr(io_xml_child(tpm, "backend"), "type");

    if (g_strcmp0(type, "emulator") == 0)
        add(needs, HA_NEEDS_PROGRAM, "swtpm");
}

static void read_emulator(HaNeeds *needs, const xmlNode *emulator)
{
    g_autofree char *path = io_xml_copy_content(emulator);

    if (path && g_path_is_absolute(path))
        add(needs, HA_NEEDS_FILE, path);
}

/* libvirt is asked for the types of the distribution's QEMU. One of the admin's own has others. */
static gboolean is_distributions(const char *emulator)
{
    return emulator == NULL || g_str_has_prefix(emulator, "/usr/bin/") || g_str_has_prefix(emulator, "/usr/libexec/");
}

/* An alias is another type on each host, and there on all. */
static void read_machine(HaNeeds *needs, const xmlNode *root)
{
    const xmlNode *type = io_xml_path(root, "os", "type", NULL);
    g_autofree char *emulator = io_xml_copy_content(io_xml_path(root, "devices", "emulator", NULL));
    g_autofree char *arch = io_xml_copy_attr(type, "arch");
    g_autofree char *machine = io_xml_copy_attr(type, "machine");

    if (!io_definition_is_alias(machine) && *machine && is_distributions(emulator))
        g_ptr_array_add(needs->storage, g_strdup_printf(HA_NEEDS_MACHINE "%s/%s", arch ? arch : "", machine));
}

static guint64 page_kib(const xmlNode *page)
{
    g_autofree char *size = io_xml_copy_attr(page, "size");
    g_autofree char *unit = io_xml_copy_attr(page, "unit");
    guint64 value = 0, factor = io_definition_unit(unit ? unit : "KiB");

    if (size == NULL || !g_ascii_string_to_unsigned(size, 10, 1, G_MAXUINT32, &value, NULL))
        return 0;
    return value * factor / 1024;
}

static void read_pages(HaNeeds *needs, const xmlNode *root)
{
    const xmlNode *pages = io_xml_child(io_xml_child(root, "memoryBacking"), "hugepages");

    if (pages == NULL)
        return;
    needs->huge_pages = TRUE;
    g_ptr_array_add(needs->storage, g_strdup_printf(HA_NEEDS_HUGE_PAGES "%" G_GUINT64_FORMAT ":%" G_GUINT64_FORMAT,
                                        page_kib(io_xml_child(pages, "page")), needs->mem_mib));
}

/* ---- processors ---- */

static void add_set(HaNeeds *needs, const char *prefix, const xmlNode *node, const char *attribute)
{
    g_autofree char *set = io_xml_copy_attr(node, attribute);

    if (set && *set)
        add(needs, prefix, set);
}

/* A host that lacks one of them can't start the VM. */
static void read_pins(HaNeeds *needs, const xmlNode *root)
{
    static const char *const pins[] = {"vcpupin", "emulatorpin", "iothreadpin", NULL};
    const xmlNode *tune = io_xml_child(root, "cputune"), *memory = io_xml_path(root, "numatune", "memory", NULL);
    g_autofree char *mode = io_xml_copy_attr(memory, "mode");

    add_set(needs, HA_NEEDS_PROCESSORS, io_xml_child(root, "vcpu"), "cpuset");
    for (const xmlNode *pin = tune ? tune->children : NULL; pin; pin = pin->next)
        if (pin->type == XML_ELEMENT_NODE && g_strv_contains(pins, (const char *)pin->name))
            add_set(needs, HA_NEEDS_PROCESSORS, pin, "cpuset");
    if (g_strcmp0(mode, "preferred") != 0)
        add_set(needs, HA_NEEDS_NUMA, memory, "nodeset");
}

void io_definition_host(const xmlNode *root, HaNeeds *needs)
{
    static const struct {
        const char *element;
        void (*read)(HaNeeds *needs, const xmlNode *node);
    } table[] = {{"disk", read_secrets}, {"interface", read_interface}, {"hostdev", read_hostdev},
        {"graphics", read_graphics}, {"tpm", read_tpm}, {"emulator", read_emulator}, {"serial", read_chardev},
        {"parallel", read_chardev}, {"console", read_chardev}, {"channel", read_chardev}, {"redirdev", read_chardev},
        {"smartcard", read_chardev}, {"vsock", read_vsock}};
    const xmlNode *devices = io_xml_child(root, "devices");

    read_pages(needs, root);
    needs->frees_pages = io_xml_attr_is(io_xml_child(devices, "memballoon"), "freePageReporting", "on");
    read_pins(needs, root);
    read_machine(needs, root);
    read_pci(needs, root);
    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
            if (io_xml_is(node, table[i].element))
                table[i].read(needs, node);
        }
    }
}
