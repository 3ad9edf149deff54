/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_device_pci - the PCI addresses in a domain's XML (cli_device.h). Pure. Each node is a <domain>, unless noted. */
#ifndef CLI_DEVICE_PCI_H
#define CLI_DEVICE_PCI_H

#include "agent/base/io_xml.h"

/** cli_device_pci_same - do both have the same machine type and PCI controllers? */
gboolean cli_device_pci_same(const xmlNode *a, const xmlNode *b);

/**
 * cli_device_pci_pin - give @definition the PCI controllers of @live, and its devices the addresses that they have
 * there. Devices that libvirt has added by itself, which are those that @started lacks, are written out.
 */
void cli_device_pci_pin(xmlNode *definition, const xmlNode *started, const xmlNode *live);

/** cli_device_pci_place - give @device, an element, an address that accepts a hotplug in @live, and is free both there
 * and in @definition. Returns: FALSE if there is none. */
gboolean cli_device_pci_place(xmlNode *device, const xmlNode *definition, const xmlNode *live);

/** cli_device_pci_append - append a copy of @device, an element, to the <devices> of @domain. Returns: the copy. */
xmlNode *cli_device_pci_append(xmlNode *domain, const xmlNode *device);

#endif
