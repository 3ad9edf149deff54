/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_blocker - settings with which libvirt or QEMU refuses a live migration, other than devices of the host
 * (io_definition_device.h). Pure.
 *
 * Sources: qemuMigrationSrcIsAllowed of libvirt 9.0, and the migration blockers of QEMU 7.2.
 */
#pragma once

#include "agent/base/io_xml.h"

/** io_definition_blocker - the first such setting of the <domain> @root.
 * Returns: (transfer full) HA_BLOCK_UNMIGRATABLE "WHAT; REMEDY"; NULL: it has none. */
char *io_definition_blocker(const xmlNode *root);
