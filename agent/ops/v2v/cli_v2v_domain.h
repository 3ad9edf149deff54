/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_v2v_domain - turn the domain XML that virt-v2v writes into the definition of a VM in the cluster. Pure. */
#ifndef CLI_V2V_DOMAIN_H
#define CLI_V2V_DOMAIN_H

#include "agent/base/io_xml.h"
#include "agent/ops/v2v/cli_v2v_guest.h"

/**
 * cli_v2v_domain_new - read it, give it @name and @uuid and the guest's MAC addresses, and remove what would tie it to
 * a host: a console window, a vsock device.
 * @resized: the admin sets the number of vCPUs, so the source's topology is dropped.
 * Returns: (transfer full); NULL if it is not a domain with all of the guest's disks and network cards.
 */
xmlDoc *cli_v2v_domain_new(
    GBytes *xml, const CliV2vGuest *guest, const char *name, const char *uuid, gboolean resized, GError **error);

/** cli_v2v_domain_disks - Returns: (transfer container) xmlNode*, the hard disks. Each has a source file and a target.
 */
GPtrArray *cli_v2v_domain_disks(const xmlDoc *doc);

/** cli_v2v_domain_put_disk - replace @disk with the element @disk_xml, which keeps its virtio model. */
void cli_v2v_domain_put_disk(xmlNode *disk, const char *disk_xml);

/** cli_v2v_domain_text - Returns: (transfer full). */
GBytes *cli_v2v_domain_text(const xmlDoc *doc);

#endif
