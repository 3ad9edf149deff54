/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_change - add a named pool to the cluster or remove one, in the steps of cli_pool_kind.h. */
#ifndef CLI_POOL_CHANGE_H
#define CLI_POOL_CHANGE_H

#include "agent/ops/pool/cli_pool_step.h"

/**
 * cli_pool_change_add - set @pool up on all hosts, test it, and write its property; after a failure, roll back.
 * @pool: of ha_pool_spec_typed; gets its path and its ID.
 * @ret_existed: the cluster had this very pool already. It was then set up and tested again.
 */
gboolean cli_pool_change_add(HaPoolSpec *pool, const CliPoolStep *step, gboolean *ret_existed, GError **error);

/** CliPoolBases - the images that a VM's disks are based on, as cli_disk_users_bases reads them. */
typedef GPtrArray *(*CliPoolBases)(const char *vm, const char *title, GError **error);

/** cli_pool_change_remove - drop the property, and tear the pool down on the hosts that are online.
 * Returns: FALSE with CLI_EXIT_PARTIAL if the pool was removed, but something is left on a host. */
gboolean cli_pool_change_remove(const HaPoolSpec *pool, const CliPoolStep *step, CliPoolBases bases_of, GError **error);

/** cli_pool_change_check - can pools be changed now? Pure. @all_hosts: every host must be online. */
gboolean cli_pool_change_check(const CliPoolStep *step, gboolean all_hosts, GError **error);

#endif
