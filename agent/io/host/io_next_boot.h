/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_next_boot - find the daemons, mounts and iSCSI sessions that VMs need, but that were started by hand and would be
 * missing after this host's next boot. Produces the facts of ha_ground_facts.h. */
#ifndef IO_NEXT_BOOT_H
#define IO_NEXT_BOOT_H

#include <glib.h>

/** io_next_boot_units - the daemons. @shown: `systemctl show` of io_next_boot.c's units: Id, LoadState, UnitFileState.
 */
void io_next_boot_units(const char *shown, GPtrArray *facts);

/** io_next_boot_mounts - what VMs' disks lie on. @shown: `systemctl show` of all mounts. @cib: nullable: Pacemaker's
 * own mounts, as XML. @paths: char*: files, or their folders. */
void io_next_boot_mounts(const char *shown, const char *cib, const GPtrArray *paths, GPtrArray *facts);

/** io_next_boot_iscsi - @root: "", or where a copy of /sys and /etc is. @kernels: char*: devices with VMs' disks. */
void io_next_boot_iscsi(const char *root, const GPtrArray *kernels, GPtrArray *facts);

/** io_next_boot_look - an IoFactsLook. */
void io_next_boot_look(GPtrArray *facts);

#endif
