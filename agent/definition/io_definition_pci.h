/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_pci - the PCI devices that a VM takes from its host, and the record of which devices those are.
 *
 * libvirt knows only the address, at which another host may have its disk controller. So the definition has, in
 * <metadata>, the IDs (io_device_pci.h) that the VM accepts at each address:
 *
 *   <pci:devices xmlns:pci="urn:hactl:pci:1"><device address="0000:65:00.0" id="10de:2204,10de:2206"/></pci:devices>
 *
 * An address without a record, as releases up to 1.0.0 stored them, accepts any device. Those releases ignore the
 * record.
 */
#ifndef IO_DEFINITION_PCI_H
#define IO_DEFINITION_PCI_H

#include <glib.h>
#include <libxml/tree.h>

typedef struct {
    char *address;
    char *ids; /* separated by commas; NULL: there is no record */
} IoDefinitionPci;

/** io_definition_pci_list - of each <hostdev>, <interface type='hostdev'> and <disk type='nvme'>.
 * @root: a <domain>; nullable. Returns: (transfer full) IoDefinitionPci*. */
GPtrArray *io_definition_pci_list(const xmlNode *root);
/** io_definition_pci_read - the same of a text. Returns: empty if it is no definition. */
GPtrArray *io_definition_pci_read(GBytes *xml);
/** io_definition_pci_find - Returns: borrowed; NULL if @address is not among @devices. */
IoDefinitionPci *io_definition_pci_find(const GPtrArray *devices, const char *address);

/** io_definition_pci_write - @devices: read from @xml, with other IDs.
 * Returns: (transfer full) the definition with that record; byte for byte @xml if it has it already. */
GBytes *io_definition_pci_write(GBytes *xml, const GPtrArray *devices);

/** io_definition_pci_accept - add the IDs of this host's devices to the record. @root: as in io_device_pci.h.
 * Returns: (transfer full) as io_definition_pci_write. */
GBytes *io_definition_pci_accept(GBytes *xml, const char *root);

/** io_definition_pci_refusal - Returns: (transfer full) the first io_device_pci_objection of this host; NULL: none. */
char *io_definition_pci_refusal(const char *xml, const char *root);

#endif
