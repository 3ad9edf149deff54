/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_device_pci - which PCI device this host has at an address, by /sys alone.
 *
 * @root: "", or where a copy of /sys is. @address: "0000:65:00.0". An ID is the vendor's and the device's, as
 * `lspci -n` prints them: "10de:2204".
 */
#ifndef IO_DEVICE_PCI_H
#define IO_DEVICE_PCI_H

#include <glib.h>

/** io_device_pci_id - Returns: (transfer full); NULL if there is no device, or its ID cannot be read. */
char *io_device_pci_id(const char *root, const char *address);

/** io_device_pci_is_hosts - is it a disk controller, a network card or a bridge that a driver of the host has? */
gboolean io_device_pci_is_hosts(const char *root, const char *address);

/**
 * io_device_pci_objection - is the device another than one of @ids, which are separated by commas?
 * Returns: (transfer full) what is wrong, without a remedy. NULL also for an empty slot, which libvirt refuses.
 */
char *io_device_pci_objection(const char *root, const char *address, const char *ids);

#endif
