/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_unit - the systemd mount unit of an NFS pool. Pure. Every pool must have passed ha_pool_spec_fault. */
#ifndef CLI_POOL_UNIT_H
#define CLI_POOL_UNIT_H

#include "agent/core/settings/ha_pool_spec.h"

#define CLI_POOL_UNIT_TIMEOUT_S                                                                                        \
    30U /* for a mount or an unmount, and so the longest that a dead server delays a boot                              \
         */

/** cli_pool_unit_name - "srv-hactl-nas.mount", as systemd derives it from the mount point. Returns: (transfer full). */
char *cli_pool_unit_name(const HaPoolSpec *pool);

/** cli_pool_unit_text - the unit file. Returns: (transfer full). */
char *cli_pool_unit_text(const HaPoolSpec *pool);

/** cli_pool_unit_is_own - did hactl write @text (nullable) for a pool of this name? */
gboolean cli_pool_unit_is_own(const HaPoolSpec *pool, const char *text);

/**
 * cli_pool_unit_failure - why the unit did not start.
 * @result: its Result property. @journal: its messages since the attempt began. Both are nullable.
 * Returns: (transfer full) "WHAT; REMEDY".
 */
char *cli_pool_unit_failure(const HaPoolSpec *pool, const char *result, const char *journal);

#endif
