/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_adopt - complete a definition from virt-install or virt-v2v (io_definition_adopt.h) with information from this
 * host's libvirt and from the cluster. A complete definition stays the same byte for byte, and neither is queried for
 * it.
 */
#ifndef CLI_ADOPT_H
#define CLI_ADOPT_H

#include <glib.h>

/* Where a missing UUID comes from. Each falls back on the one before it. */
typedef enum {
    CLI_ADOPT_RANDOM,
    CLI_ADOPT_LIBVIRT, /* this host's inactive domain of that name, next to which libvirt would start no other */
    CLI_ADOPT_CLUSTER, /* the cluster's VM of that name, so that applying a manifest again changes nothing */
} CliAdoptUuid;

/** cli_adopt - Returns: (transfer full); NULL with CLI_EXIT_REFUSED and "WHY; REMEDY". */
GBytes *cli_adopt(GBytes *xml, CliAdoptUuid uuid, GError **error);

#endif
