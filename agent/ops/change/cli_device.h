/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_device - add a disk or network interface to a VM's definition. Pure.
 *
 * libvirt numbers the PCI devices that have no address anew at each start, so one more device would shift others. For a
 * running VM the definition therefore gets the addresses that the guest sees now, and the new device a free one.
 */
#ifndef CLI_DEVICE_H
#define CLI_DEVICE_H

#include <glib.h>

/* A VM's XML documents; all borrowed. */
typedef struct {
    const char *next;    /* the definition for its next start */
    const char *started; /* nullable: the definition that it runs with; NULL if it is stopped, or that is unknown */
    const char *live;    /* nullable: the running domain */
} CliDeviceVm;

typedef struct {
    GBytes *next;
    GBytes *started; /* nullable: the definition that the VM runs with once @attach is done */
    char **attach;   /* nullable: the XML of the devices to attach, in this order */
    char *waits;     /* nullable: why the running VM cannot get the device now; then @attach is NULL */
} CliDevicePlan;

void cli_device_plan_free(CliDevicePlan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliDevicePlan, cli_device_plan_free)

/** cli_device_bus - Returns: static: the bus of the VM's first disk if that is scsi or sata, otherwise virtio. */
const char *cli_device_bus(const CliDeviceVm *vm);

/** cli_device_target - a name for a new disk on @bus, after all that are in use. Returns: (transfer full); NULL with
 * CLI_EXIT_REFUSED. */
char *cli_device_target(const CliDeviceVm *vm, const char *bus, GError **error);

/** cli_device_mac - check a MAC address for a new interface. @wish: NULL for a random one.
 * Returns: (transfer full) in lower case with colons; NULL with a CLI_ERROR. */
char *cli_device_mac(const CliDeviceVm *vm, const char *wish, GError **error);

/** cli_device_plan - add @device, a <disk> or an <interface> without an address, and a SCSI controller if it needs one.
 * Returns: (transfer full). */
CliDevicePlan *cli_device_plan(const CliDeviceVm *vm, const char *device);

#endif
