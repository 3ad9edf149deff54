/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_patience - libvirt connections with a longer timeout, for the preparation of a migration, which can wait for slow
 * answers. */
#pragma once

#include "agent/migrate/mig_host.h"
#include "resource-agents/common/ra_env.h"

/**
 * ra_patience_open - connect to @uri. Slow calls are waited for (MigPatience) during the first quarter of the time that
 * the operation has left, unless the migration is cancelled.
 *
 * Returns: a new host; NULL with a MIG_ERROR.
 */
MigHost *ra_patience_open(const RaEnv *env, const char *uri, GError **error);
