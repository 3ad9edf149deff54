/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_remove_disks - `vm remove --remove-disks`.
 *
 * The VM is removed first, and its volumes only when the cluster has confirmed that. A command that is interrupted
 * leaves volumes without a VM, never a VM without its volumes.
 */
#ifndef CLI_REMOVE_DISKS_H
#define CLI_REMOVE_DISKS_H

#include "agent/cli/line/cli_options.h"

typedef struct {
    char *path;
    char *kept; /* why it is not deleted: "hactl did not create it for this VM"; NULL: it is deleted */
} CliRemoval;

/**
 * cli_remove_disks_select - which files and volumes of a definition may be deleted, unless something else uses them?
 * Reads the headers of its qcow2 disks.
 * @pools: HaPoolSpec*.
 * Returns: (transfer full) CliRemoval*: one for each drive's source, and for each recorded volume that no drive has.
 */
GPtrArray *cli_remove_disks_select(GBytes *xml, const GPtrArray *pools);

/** cli_remove_disks - ask unless options->yes, then remove the stopped VM @vm and its volumes.
 * Returns: (transfer full) what was done, in several lines; NULL with a CLI_ERROR. */
char *cli_remove_disks(const char *vm, const CliOptions *options, const char *title, GError **error);

#endif
