/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_disk_host - start a VM with local disks only on the host that has them (ha_disk_host.h), never from another host's
 * file of the same name. If that host is not on record, as after `apply`, the VM starts only if no other host has such
 * a file.
 *
 * After a migration with disks, the leader updates the record within seconds. Until then the target proves that it has
 * the disks with a file that the source created there, and that is valid for only one value of the record.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

/** ra_disk_host_read - ask Pacemaker for the record. @ret_record: (transfer full) NULL: there is none. */
gboolean ra_disk_host_read(const RaEnv *env, char **ret_record, GError **error);

/** ra_disk_host_check - @record: nullable. @paths: char*: the local disks of the definition, which all exist. Returns:
 * (transfer full) why the VM may not start from them; NULL: it may. */
char *ra_disk_host_check(const RaEnv *env, const char *record, const GPtrArray *paths);

/** ra_disk_host_proof - the path of that file. Returns: (transfer full); NULL: there is no record, and none is needed.
 */
char *ra_disk_host_proof(const RaEnv *env, const char *record);

/** ra_disk_host_forget - the VM leaves this host with its disks: remove the proofs of its arrivals. */
void ra_disk_host_forget(const RaEnv *env);
