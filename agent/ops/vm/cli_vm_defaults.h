/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_vm_defaults - the defaults for every VM that hactl creates or imports, and the resolution of a --network name.
 */
#ifndef CLI_VM_DEFAULTS_H
#define CLI_VM_DEFAULTS_H

#include "proto/hactl.pb-c.h"

#include <glib.h>
#include <libxml/tree.h>

#define CLI_VM_PCIE_PORTS 14u /* of a q35 machine: each device takes one, also one that is attached later */
#define CLI_VM_VCPUS_SPARE 8u /* a VM with fewer vCPUs can be raised to so many while it runs */

/**
 * cli_vm_defaults_complete - add what a definition lacks. Pure; a second call changes nothing.
 * @xml: a domain.
 *
 * It gets a guest agent channel, a serial console, spare PCIe ports (q35), vCPU headroom (unless it has a <topology> or
 * a current count), and cache='none' for each disk. <on_reboot> is removed, so that the guest can reboot, and
 * <emulator>, so that every host uses its own QEMU. The machine type is left to hactld, which replaces an alias.
 * Returns: (transfer full); NULL if it is not XML.
 */
GBytes *cli_vm_defaults_complete(GBytes *xml, GError **error);

/**
 * cli_vm_defaults_apply - the same, and the domain type (kvm or qemu) and CPU model that the cluster's hosts support.
 * Asks hactld. @title: for messages. Returns: (transfer full); NULL with an error that begins with @title.
 */
GBytes *cli_vm_defaults_apply(GBytes *xml, const char *title, GError **error);

typedef struct {
    gboolean bridge; /* FALSE: a libvirt network */
    char *name;
    char *warning; /* nullable: "WHAT; REMEDY" */
} CliVmNetwork;

void cli_vm_network_free(CliVmNetwork *network);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliVmNetwork, cli_vm_network_free)

/**
 * cli_vm_network_choose - decide what --network @wish means. Pure.
 * @networks: the libvirt networks that are active on this host, NULL-terminated.
 * @wish: NAME, bridge=NAME or network=NAME; a bridge wins over a network of the same name. NULL: the only bridge that
 * all hosts have (not counting those of libvirt and of container engines), or else libvirt's network "default". The
 * caller handles "none".
 * Returns: (transfer full); NULL with CLI_EXIT_REFUSED, listing the names that exist.
 */
CliVmNetwork *cli_vm_network_choose(
    const Hactl__View *view, const char *const *networks, const char *wish, GError **error);

/** cli_vm_network_find - the same after asking hactld and libvirt. Prints the warning. The error begins with @title. */
CliVmNetwork *cli_vm_network_find(const char *wish, const char *title, GError **error);

/** cli_vm_network_connect - replace the type and <source> of an <interface>. */
void cli_vm_network_connect(const CliVmNetwork *network, xmlNode *interface);

/** cli_vm_libvirt_uri - of this host's libvirt; tests set another. */
const char *cli_vm_libvirt_uri(void);

#endif
