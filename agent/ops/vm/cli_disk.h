/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_disk - send requests about disk copies through hactld to the host that is to carry them out (agent/disk). */
#ifndef CLI_DISK_H
#define CLI_DISK_H

#include "agent/cli/cli_client.h"
#include "agent/disk/dk_copy.h"
#include "agent/disk/dk_state.h"

/** cli_disk_order - @node: NULL: every host, and nobody answers. @words: the act, then its words; ended by NULL.
 * @what: for errors. Returns: (transfer full) a result with an answer. */
WireResult *cli_disk_order(const char *node, const char *const *words, const char *what, GError **error);

/** cli_disk_record_former - have all hosts record @entries of io_former.h for the VM @uuid. */
gboolean cli_disk_record_former(const char *uuid, const char *const *entries, GError **error);

/** cli_disk_accept - an admin who enters one of a VM's former disks has chosen it. A failure is a warning.
 * @before, @after: its definitions. */
void cli_disk_accept(const char *title, const char *before, GBytes *after);

/** cli_disk_restore_firmware - give all hosts the UEFI variables and TPM state of the snapshot @name in the stored
 * definition @hash. */
gboolean cli_disk_restore_firmware(const char *hash, const char *name, GError **error);

/** cli_disk_copies - the copies under way, as dk_copy_summary has them, by VM. Returns: (transfer full) DkCopy*. */
GPtrArray *cli_disk_copies(const char *what, GError **error);

/** cli_disk_state - how far the copy of a VM's disk is. Returns: FALSE with @error when its host does not say;
 * ret_state->id is NULL when it knows of none. */
gboolean cli_disk_state(const char *node, const char *vm, DkState *ret_state, GError **error);

#endif
