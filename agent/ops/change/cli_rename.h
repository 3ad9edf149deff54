/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_rename - a VM's definition under another name. Pure. */
#ifndef CLI_RENAME_H
#define CLI_RENAME_H

#include <glib.h>

/**
 * cli_rename_definition - @xml with the name @name.
 * @qcow2_variables: libvirt has kept the VM's UEFI variables in that format.
 * @ret_nvram: (transfer full) the file of its UEFI variables; NULL if it has none.
 *
 * libvirt names that file after the VM unless the definition says otherwise, so the result says so: every host's copy
 * stays where it is. Returns: (transfer full).
 */
GBytes *cli_rename_definition(const char *xml, const char *name, gboolean qcow2_variables, char **ret_nvram);

#endif
