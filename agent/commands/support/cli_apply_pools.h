/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_apply_pools - add and remove the named pools that the plan of a manifest lists (ha_apply_pools.c). */
#ifndef CLI_APPLY_POOLS_H
#define CLI_APPLY_POOLS_H

#include "agent/cli/line/cli_verb.h"
#include "agent/core/settings/ha_manifest.h"

/** cli_apply_pools_add - before anything else is written. Pools that were added before a failure stay. */
gboolean cli_apply_pools_add(const CliRun *run, const HaManifest *manifest, const Hactl__Apply *apply, GError **error);

/** cli_apply_pools_remove - after everything else is written. */
gboolean cli_apply_pools_remove(const CliRun *run, const Hactl__Apply *apply, GError **error);

#endif
