/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_lvm_lun - may a block device of this host become an LVM pool? It is only read. */
#ifndef CLI_LVM_LUN_H
#define CLI_LVM_LUN_H

#include <glib.h>

#define CLI_LVM_LUN_BYTES_MIN (64u << 20)

/** cli_lvm_lun_name - the name of @path that means the same LUN on every host and after every boot.
 * @root: "", or where a copy of /sys is. Returns: (transfer full); NULL if it has none. */
char *cli_lvm_lun_name(const char *root, const char *path);

/* Each of these returns (transfer full) "WHAT; REMEDY" about "the device", or NULL if nothing speaks against it. */

/** cli_lvm_lun_layout - by /sys: partitions, other devices on top of it, further paths to the same LUN.
 * @kernel: "sdb". The volumes of @pool may be active on it. */
char *cli_lvm_lun_layout(const char *root, const char *kernel, const char *pool);

/** cli_lvm_lun_content - is it in use, or does it hold anything? A LUN counts as blank if it has no signature that
 * wipefs knows, and its first 16 MiB and its last MiB are zeros. */
char *cli_lvm_lun_content(const char *path);

#endif
