/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_device - the devices' half of io_definition: disks, bridges and what ties a VM to its host. Internal to
 * io_definition.
 */
#ifndef IO_DEFINITION_DEVICE_H
#define IO_DEFINITION_DEVICE_H

#include "agent/definition/io_definition.h"
#include "agent/base/io_xml.h"

/** io_definition_document - parse; a <domain> without document type. Returns: (transfer full), NULL with
 * IO_DEFINITION_ERROR_XML. */
xmlDoc *io_definition_document(const char *xml, gsize len, GError **error);

/** io_definition_unit - the bytes of a unit of libvirt's (formatdomain, "Memory Allocation"). 0: no such unit. */
guint64 io_definition_unit(const char *unit);

/** io_definition_refuse - set IO_DEFINITION_ERROR_CONTENT with the node's line. Returns: FALSE. */
gboolean io_definition_refuse(const xmlNode *node, GError **error, const char *format, ...) G_GNUC_PRINTF(3, 4);

/**
 * io_definition_devices - read <os> and <devices>.
 * @needs: bridges and storage are appended to, unsorted; local_disk and host_device are set by the first that fits.
 */
gboolean io_definition_devices(const xmlNode *root, IoDefinitionShared is_shared, HaNeeds *needs, GError **error);

/** io_definition_host - read what the VM asks of each host itself (ha_needs_is_hosts): networks, huge pages, programs,
 * addresses, USB devices. Appends to needs->storage, unsorted. */
void io_definition_host(const xmlNode *root, HaNeeds *needs);

/** io_definition_files - read which files it names outside its disks: for the guest's firmware, ACPI tables, ROMs, and by
 * QEMU's own options. Appends to needs->storage, unsorted. */
void io_definition_files(const xmlNode *root, HaNeeds *needs);

#define IO_DEFINITION_NVRAM_DIR "/var/lib/libvirt/qemu/nvram"
#define IO_DEFINITION_TPM_DIR "/var/lib/libvirt/swtpm"

/** io_definition_nvram_path - where libvirt keeps the VM's UEFI variables as a file. Returns: (transfer full); NULL when
 * it has none, or they are no file. */
char *io_definition_nvram_path(const xmlNode *root);

/** io_definition_firmware - what hactl carries from host to host for the VM: needs->nvram, needs->tpm. The name and the
 * uuid are read already. */
void io_definition_firmware(const xmlNode *root, IoDefinitionShared is_shared, HaNeeds *needs);

/** io_definition_port - a console's port, if it is always the same. @name: "port", "tlsPort". Returns: (transfer full)
 * nullable. */
char *io_definition_port(const xmlNode *graphics, const char *name);

/** io_definition_bound - where a serial port, channel and their like wait for connections by TCP or UDP. @device: any.
 * Returns: borrowed <source> with `host` and `service`; NULL when it does not. */
const xmlNode *io_definition_bound(const xmlNode *device);
/** io_definition_bound_port - @device's port there: "4555", "4555/udp". Returns: (transfer full) nullable. */
char *io_definition_bound_port(const xmlNode *device);

/** io_definition_is_hosts_address - an address that one host has: neither "any" nor the loopback's, and no name, which
 * may mean another on each. @text: nullable. */
gboolean io_definition_is_hosts_address(const char *text);

/** io_definition_pci_address - of a device's <source>. Returns: (transfer full) "0000:65:00.0"; NULL: it has none. */
char *io_definition_pci_address(const xmlNode *source);

/** io_definition_usb_key - @hostdev: of type usb. Returns: (transfer full) its key; NULL when it names a port of this
 * host rather than a kind of device. */
char *io_definition_usb_key(const xmlNode *hostdev);
/** io_definition_stays - does the device tie the VM to its host? Not what libvirt takes off and puts back (<teaming>),
 * and no USB device that other hosts may have too, or that the VM does without. @device: a hostdev or an interface. */
gboolean io_definition_stays(const xmlNode *device);

#endif
