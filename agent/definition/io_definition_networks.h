/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_networks - map the bridges and libvirt networks in a VM's XML to the names that a host uses for them.
 * Pure.
 *
 * A mapped name stays in the XML of the running VM, and the next host may know neither that name nor the original one.
 * So each migration maps the names from the cluster's definition again.
 */
#ifndef IO_DEFINITION_NETWORKS_H
#define IO_DEFINITION_NETWORKS_H

#include "agent/core/settings/ha_networks.h"

/** io_definition_networks - a definition as it starts on a host. @there: nullable. Returns: (transfer full); NULL: as
 * @xml is. */
char *io_definition_networks(const char *xml, const HaNetworks *there);

/**
 * io_definition_networks_moved - a domain as it is to arrive on another host.
 * @xml: the domain's. @definition: nullable; the cluster's, with the usual names. @here: nullable; the names of the
 * host where it runs, for interfaces that the definition does not have. @there: nullable. Returns: (transfer full);
 * NULL: it can go as it is.
 */
char *io_definition_networks_moved(
    const char *xml, const char *definition, const HaNetworks *here, const HaNetworks *there);

#endif
