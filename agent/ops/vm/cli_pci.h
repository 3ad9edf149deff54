/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_pci - record which PCI devices a definition means (io_definition_pci.h), before it is sent to the cluster.
 *
 * The command may be typed on any host, and that host may have something else at the address. So all hosts are asked.
 */
#ifndef CLI_PCI_H
#define CLI_PCI_H

#include "agent/core/model/ha_group.h"

/* What a host has at one address. */
typedef struct {
    const char *node;
    gboolean answered;
    char *id;          /* NULL: nothing, or it has not answered */
    gboolean is_hosts; /* io_device_pci_is_hosts */
} CliPciSeen;

/**
 * cli_pci_choose - which device is meant? Pure.
 * @home: the host where the VM runs, or else where the command is typed. Its device is meant if the hosts differ,
 * unless the host itself uses it.
 * @ret_id: borrowed from @seen; NULL if no host has a device there.
 * Returns: FALSE with CLI_EXIT_REFUSED and "WHY; REMEDY" if that cannot be told.
 */
gboolean cli_pci_choose(
    const CliPciSeen *seen, guint n, const char *address, const char *home, const char **ret_id, GError **error);

/**
 * cli_pci_record - complete the record of @xml. An address that the cluster's VM of that name has already keeps its
 * record, or stays without one. Nobody is asked if nothing is missing.
 * @group_name: nullable: the group that the VM is to have, if not its present one. Hosts that its hard only_on excludes
 * do not count. @new_groups: nullable; HaGroup*, sorted: those that are about to replace the cluster's.
 * Returns: (transfer full); NULL with a CLI_ERROR that has no title.
 */
GBytes *cli_pci_record(GBytes *xml, const char *group_name, const GPtrArray *new_groups, GError **error);

/**
 * cli_pci_accept - add this host's devices to the record of @xml.
 * @ret_text: (transfer full) what the VM accepts now: "10de:2204 at 0000:65:00.0".
 * Returns: (transfer full); NULL with CLI_EXIT_REFUSED if this host has none of the VM's devices.
 */
GBytes *cli_pci_accept(GBytes *xml, char **ret_text, GError **error);

#endif
