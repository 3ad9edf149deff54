/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_vm_defaults.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/vm/cli_balloon.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/definition/io_definition_device.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <libxml/parser.h>
#include <stdlib.h>
#include <string.h>

#define AGENT_CHANNEL "org.qemu.guest_agent.0"

/* ---- the definition ---- */

static xmlNode *add_child(xmlNode *parent, const char *tag, const char *attribute, const char *value)
{
    xmlNode *node = xmlNewChild(parent, NULL, BAD_CAST tag, NULL);
    if (attribute)
        xmlSetProp(node, BAD_CAST attribute, BAD_CAST value);
    return node;
}

static xmlNode *ensure_child(xmlNode *parent, const char *tag)
{
    xmlNode *node = io_xml_child(parent, tag);
    return node ? node : add_child(parent, tag, NULL, NULL);
}

static void remove_child(xmlNode *parent, const char *tag)
{
    xmlNode *node = io_xml_child(parent, tag);
    if (!node)
        return;
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

static void add_agent_channel(xmlNode *devices)
{
    for (const xmlNode *node = io_xml_child(devices, "channel"); node; node = io_xml_next(node, "channel"))
        if (io_xml_attr_is(io_xml_child(node, "target"), "name", AGENT_CHANNEL))
            return;
    xmlNode *target = add_child(add_child(devices, "channel", "type", "unix"), "target", "type", "virtio");
    xmlSetProp(target, BAD_CAST "name", BAD_CAST AGENT_CHANNEL);
}

/* libvirt makes a serial port of a <console> that names no other target. */
static void add_serial_console(xmlNode *devices)
{
    const xmlNode *console = io_xml_child(devices, "console");
    const char *target = io_xml_attr(io_xml_child(console, "target"), "type");
    if (!io_xml_child(devices, "serial") && !(console && (!target || g_str_equal(target, "serial"))))
        add_child(devices, "serial", "type", "pty");
}

static void add_pci_controller(xmlNode *devices, const char *model)
{
    xmlSetProp(add_child(devices, "controller", "type", "pci"), BAD_CAST "model", BAD_CAST model);
}

static void add_pcie_ports(const xmlNode *root, xmlNode *devices)
{
    const char *machine = io_xml_attr(io_xml_path(root, "os", "type", NULL), "machine");
    guint n_ports = 0;
    if (!machine || !strstr(machine, "q35"))
        return;
    for (const xmlNode *node = io_xml_child(devices, "controller"); node; node = io_xml_next(node, "controller"))
        n_ports += io_xml_attr_is(node, "model", "pcie-root-port");
    if (n_ports == 0 && !io_xml_find(devices, "controller", "model", "pcie-root")) /* it has to get index 0 */
        add_pci_controller(devices, "pcie-root");
    for (; n_ports < CLI_VM_PCIE_PORTS; n_ports++)
        add_pci_controller(devices, "pcie-root-port");
}

static void add_vcpu_headroom(xmlNode *root)
{
    xmlNode *vcpu = io_xml_child(root, "vcpu");
    g_autofree char *count = io_xml_copy_content(vcpu);
    if (!count || io_xml_attr(vcpu, "current") || io_xml_child(root, "vcpus") ||
        io_xml_path(root, "cpu", "topology", NULL) || io_xml_path(root, "cpu", "numa", NULL) ||
        !g_ascii_string_to_unsigned(count, 10, 1, CLI_VM_VCPUS_SPARE - 1, NULL, NULL))
        return;
    g_autofree char *maximum = g_strdup_printf("%u", CLI_VM_VCPUS_SPARE);
    xmlSetProp(vcpu, BAD_CAST "current", BAD_CAST count);
    xmlNodeSetContent(vcpu, BAD_CAST maximum);
}

static void bypass_host_cache(xmlNode *devices)
{
    for (xmlNode *disk = io_xml_child(devices, "disk"); disk; disk = io_xml_next(disk, "disk"))
        if (!io_xml_attr(disk, "device") || io_xml_attr_is(disk, "device", "disk"))
            xmlSetProp(ensure_child(disk, "driver"), BAD_CAST "cache", BAD_CAST "none");
}

/* libvirt would name the file after the VM, and a renamed or removed VM may have left its variables there. */
static void name_uefi_variables(xmlNode *root)
{
    xmlNode *os = io_xml_child(root, "os"), *nvram = io_xml_child(os, "nvram");
    g_autofree char *usual = io_definition_nvram_path(root), *named = io_xml_copy_content(nvram);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(root, "uuid"));
    if (!usual || !uuid || (named && *named) || io_xml_child(nvram, "source"))
        return;
    g_autofree char *path = g_strconcat(IO_DEFINITION_NVRAM_DIR "/", uuid, "_VARS", strrchr(usual, '.'), NULL);
    xmlNodeAddContent(ensure_child(os, "nvram"), BAD_CAST path);
}

/* libxml2 indents only a tree that has no whitespace of its own. */
static GBytes *indented(xmlNode *root)
{
    g_autofree char *dump = io_xml_dump(root);
    g_autoptr(xmlDoc) doc = xmlReadMemory(dump, (int)strlen(dump), NULL, "UTF-8", XML_PARSE_NOBLANKS | XML_PARSE_NONET);
    xmlBuffer *buffer = xmlBufferCreate();
    xmlNodeDump(buffer, doc ? doc : root->doc, doc ? io_xml_root(doc) : root, 0, 1);
    g_autoptr(GBytes) text = g_bytes_new(xmlBufferContent(buffer), (gsize)xmlBufferLength(buffer));
    xmlBufferFree(buffer);
    return cli_domain_plain(text);
}

/* @virt: nullable: the domain type. */
static GBytes *complete(GBytes *xml, const char *virt, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, error);
    xmlNode *root = io_xml_root(doc);
    if (!root)
        return NULL;
    if (virt)
        xmlSetProp(root, BAD_CAST "type", BAD_CAST virt);
    xmlNode *devices = ensure_child(root, "devices");
    remove_child(root, "on_reboot"); /* libvirt's default is restart */
    remove_child(devices, "emulator");
    add_vcpu_headroom(root);
    add_agent_channel(devices);
    add_serial_console(devices);
    add_pcie_ports(root, devices);
    bypass_host_cache(devices);
    cli_balloon_default(root);
    name_uefi_variables(root);
    return indented(root);
}

GBytes *cli_vm_defaults_complete(GBytes *xml, GError **error)
{
    return complete(xml, NULL, error);
}

GBytes *cli_vm_defaults_apply(GBytes *xml, const char *title, GError **error)
{
    g_autoptr(CliCpu) cpu = cli_cpu_common(title, error);
    if (!cpu)
        return NULL;
    g_autoptr(GBytes) typed = complete(xml, cpu->virt, error);
    g_autoptr(GBytes) with_cpu = typed ? cli_domain_set_cpu(typed, cpu->xml, cpu->virt, error) : NULL;
    GBytes *result = with_cpu ? complete(with_cpu, NULL, error) : NULL; /* indents the new element */
    if (result)
        cli_cpu_warn(cpu, title);
    else
        g_prefix_error(error, "%s: ", title);
    return result;
}

/* ---- networks ---- */

void cli_vm_network_free(CliVmNetwork *network)
{
    g_free(network->name);
    g_free(network->warning);
    g_free(network);
}

static CliVmNetwork *network_new(gboolean bridge, const char *name)
{
    CliVmNetwork *network = g_new0(CliVmNetwork, 1);
    network->bridge = bridge;
    network->name = g_strdup(name);
    return network;
}

static char *joined(const GPtrArray *names)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    return g_string_free(text, FALSE);
}

static gboolean has(GPtrArray *names, const char *name)
{
    return g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL);
}

/* Returns: (transfer container) the names of all bridges that any host reports. */
static GPtrArray *all_bridges(const Hactl__View *view)
{
    GPtrArray *bridges = g_ptr_array_new();
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__Report *report = view->nodes[i]->report;
        for (gsize k = 0; report && k < report->n_bridges; k++)
            if (!has(bridges, report->bridges[k]))
                g_ptr_array_add(bridges, report->bridges[k]);
    }
    return bridges;
}

/* Returns: (transfer container) the names of the hosts that report their bridges, and not this one. */
static GPtrArray *hosts_without(const Hactl__View *view, const char *bridge)
{
    GPtrArray *hosts = g_ptr_array_new();
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__Report *report = view->nodes[i]->report;
        gboolean found = !report;
        for (gsize k = 0; !found && k < report->n_bridges; k++)
            found = g_str_equal(report->bridges[k], bridge);
        if (!found)
            g_ptr_array_add(hosts, view->nodes[i]->node);
    }
    return hosts;
}

/* These have the same name on every host, but are separate networks. */
static gboolean is_host_only(const char *bridge)
{
    return g_regex_match_simple("^((virbr|docker|podman|cni-podman|lxcbr|lxdbr|incusbr)[0-9]+|br-[0-9a-f]{12})$",
        bridge, G_REGEX_DEFAULT, G_REGEX_MATCH_DEFAULT);
}

static CliVmNetwork *choose_default(const Hactl__View *view, const char *const *networks, GError **error)
{
    g_autoptr(GPtrArray) bridges = all_bridges(view), common = g_ptr_array_new();
    for (guint i = 0; i < bridges->len; i++) {
        g_autoptr(GPtrArray) lacking = hosts_without(view, bridges->pdata[i]);
        if (lacking->len == 0 && !is_host_only(bridges->pdata[i]))
            g_ptr_array_add(common, bridges->pdata[i]);
    }
    if (common->len == 1)
        return network_new(TRUE, common->pdata[0]);
    if (common->len == 0 && g_strv_contains(networks, "default")) {
        CliVmNetwork *network = network_new(FALSE, "default");
        network->warning = g_strdup("the hosts have no bridge in common, so the VM uses the libvirt network default, "
                                    "which is normally separate on each host and loses its connections in a migration; "
                                    "create a bridge with the same name on every host");
        return network;
    }
    g_autofree char *names = joined(common);
    if (common->len)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the hosts have several bridges (%s); choose one with --network", names);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the hosts have no bridge in common; create a bridge with the same name on every host, or name a bridge or "
            "libvirt network with --network");
    return NULL;
}

static CliVmNetwork *choose_bridge(const Hactl__View *view, const char *name)
{
    CliVmNetwork *network = network_new(TRUE, name);
    g_autoptr(GPtrArray) lacking = hosts_without(view, name);
    g_autofree char *hosts = joined(lacking);
    if (lacking->len)
        network->warning = g_strdup_printf("there is no bridge %s on %s; create it there, unless the manifest maps the "
                                           "name to another bridge",
            name, hosts);
    return network;
}

CliVmNetwork *cli_vm_network_choose(
    const Hactl__View *view, const char *const *networks, const char *wish, GError **error)
{
    if (!wish)
        return choose_default(view, networks, error);
    gboolean only_bridge = g_str_has_prefix(wish, "bridge="), only_network = g_str_has_prefix(wish, "network=");
    const char *name = only_bridge || only_network ? strchr(wish, '=') + 1 : wish;
    g_autoptr(GPtrArray) bridges = all_bridges(view);
    if (!only_network && has(bridges, name))
        return choose_bridge(view, name);
    if (!only_bridge && g_strv_contains(networks, name))
        return network_new(FALSE, name);
    g_autofree char *bridge_names = joined(bridges), *network_names = g_strjoinv(", ", (char **)networks);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "network %s not found (bridges: %s, active libvirt networks: %s); use one of these, or create it on every host",
        wish, *bridge_names ? bridge_names : "none", *network_names ? network_names : "none");
    return NULL;
}

const char *cli_vm_libvirt_uri(void)
{
    const char *set = g_getenv(IO_LIBVIRT_URI_ENV);
    return set && *set ? set : IO_LIBVIRT_URI;
}

/* libvirt's network driver is optional: without it there are no networks. */
static char **active_networks(GError **error)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(cli_vm_libvirt_uri(), &reason);
    if (!conn) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s", reason);
        return NULL;
    }
    virNetworkPtr *networks = NULL;
    int n = virConnectListAllNetworks(conn, &networks, VIR_CONNECT_LIST_NETWORKS_ACTIVE);
    char **names = g_new0(char *, (gsize)MAX(n, 0) + 1);
    for (int i = 0; i < n; i++) {
        names[i] = g_strdup(virNetworkGetName(networks[i]));
        virNetworkFree(networks[i]);
    }
    free((void *)networks);
    virConnectClose(conn);
    return names;
}

CliVmNetwork *cli_vm_network_find(const char *wish, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return NULL;
    g_auto(GStrv) networks = active_networks(error);
    CliVmNetwork *network =
        networks ? cli_vm_network_choose(result->view, (const char *const *)networks, wish, error) : NULL;
    if (!network)
        g_prefix_error(error, "%s: ", title);
    else if (network->warning)
        cli_error_warn(title, network->warning);
    return network;
}

void cli_vm_network_connect(const CliVmNetwork *network, xmlNode *interface)
{
    const char *kind = network->bridge ? "bridge" : "network";
    xmlSetProp(interface, BAD_CAST "type", BAD_CAST kind);
    remove_child(interface, "source");
    remove_child(interface, "virtualport");
    add_child(interface, "source", kind, network->name);
}
