/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_tap.h"

#include <libvirt/libvirt.h>
#include <stdlib.h>
#include <string.h>

#include "agent/core/model/ha_fact.h"
#include "agent/base/io_xml.h"

/* Returns: (transfer full); NULL: in none. */
static char *bridge_of(const char *root, const char *device)
{
    g_autofree char *path = g_strdup_printf("%s/sys/class/net/%s/master", root, device);
    g_autofree char *target = g_file_read_link(path, NULL);
    return target ? g_path_get_basename(target) : NULL;
}

/* libvirt writes the bridge and the device of a running domain's cards, also where a network of its own gave them. An
 * Open vSwitch port has another master. */
static void read_interface(const char *root, const char *vm, const xmlNode *interface, GPtrArray *facts)
{
    const char *device = io_xml_attr(io_xml_child(interface, "target"), "dev");
    const char *bridge = io_xml_attr(io_xml_child(interface, "source"), "bridge");
    if (!device || !bridge || io_xml_child(interface, "virtualport"))
        return;
    g_autofree char *in = bridge_of(root, device);
    g_autofree char *subject = g_strdup_printf("%s %s", device, vm);
    if (g_strcmp0(in, bridge) != 0)
        g_ptr_array_add(facts, ha_fact_new("tap", subject, bridge, 0));
}

void io_tap_read(const char *root, const char *vm, const char *xml, GPtrArray *facts)
{
    xmlDoc *doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *devices = io_xml_child(io_xml_root(doc), "devices");
    for (const xmlNode *interface = io_xml_child(devices, "interface"); interface;
         interface = io_xml_next(interface, "interface"))
        read_interface(root, vm, interface, facts);
    xmlFreeDoc(doc);
}

/* One that arrives or leaves has its card on its way in or out. */
static gboolean is_at_rest(virDomainPtr domain)
{
    int state = VIR_DOMAIN_NOSTATE, reason = 0;
    return virDomainGetState(domain, &state, &reason, 0) == 0 && state == VIR_DOMAIN_RUNNING;
}

void io_tap_look(GPtrArray *facts)
{
    virConnectPtr conn = virConnectOpenReadOnly("qemu:///system");
    virDomainPtr *domains = NULL;
    int n = conn ? virConnectListAllDomains(conn, &domains, VIR_CONNECT_LIST_DOMAINS_RUNNING) : 0;
    for (int i = 0; i < n; i++) {
        char *xml = is_at_rest(domains[i]) ? virDomainGetXMLDesc(domains[i], 0) : NULL;
        if (xml)
            io_tap_read("", virDomainGetName(domains[i]), xml, facts);
        free(xml);
        virDomainFree(domains[i]);
    }
    free(domains);
    if (conn)
        virConnectClose(conn);
}
