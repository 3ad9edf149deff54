/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_pool_host - set named pools up on this host, and remember which.
 *
 * The directory of records (ST_NAMED_POOLS) has a file NAME for each pool that was set up from the cluster's property,
 * so that a host that was off during `pool remove` knows what to tear down. `pool add` sets a pool up before its
 * property exists, and records it as NAME.trial. A trial that the cluster has not accepted after CLI_POOL_TRIAL_S is
 * torn down, which completes the rollback of a command that was killed. A record is written before the work, and
 * removed after it.
 */
#ifndef CLI_POOL_HOST_H
#define CLI_POOL_HOST_H

#include "agent/ops/pool/cli_pool_kind.h"

#define CLI_POOL_TRIAL_S 900

typedef struct {
    const char *records;
    const CliPoolKind *(*kind)(const HaPoolSpec *pool, GError **error); /* cli_pool_kind, except in tests */
} CliPoolHost;

extern const CliPoolHost cli_pool_this_host;

/** cli_pool_host_try - set @pool up on trial. */
gboolean cli_pool_host_try(const CliPoolHost *host, const HaPoolSpec *pool, GError **error);
/** cli_pool_host_record_trial - only the record of that, for a caller that sets the pool up itself. */
gboolean cli_pool_host_record_trial(const CliPoolHost *host, const HaPoolSpec *pool, GError **error);
/** cli_pool_host_undo - end that trial, unless another has replaced it or the cluster has accepted the pool. */
gboolean cli_pool_host_undo(const CliPoolHost *host, const HaPoolSpec *pool, GError **error);
/** cli_pool_host_remove - tear down a pool that the cluster no longer has. */
gboolean cli_pool_host_remove(const CliPoolHost *host, const HaPoolSpec *pool, GError **error);

/**
 * cli_pool_host_sync - set up the cluster's pools, and tear down all others.
 * @wanted: a line for each property (ha_pool_spec_line). A pool whose line is invalid is left as it is.
 * @problems: gets a line "NAME WHAT; REMEDY" for each pool that failed.
 */
void cli_pool_host_sync(const CliPoolHost *host, const char *wanted, GString *problems);

#endif
