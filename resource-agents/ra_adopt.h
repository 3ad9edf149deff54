/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_adopt - the target's side of a migration: migrate_from, and the start that follows a mover (ha_mark.h). */
#ifndef RA_ADOPT_H
#define RA_ADOPT_H

#include "resource-agents/ra_env.h"

/**
 * ra_adopt - take over a VM that already has a QEMU process on this host. What is left of a marked migration whose
 * source no longer has the VM is destroyed.
 * Returns: TRUE if the start has succeeded; FALSE if it has to go on as usual.
 */
gboolean ra_adopt(const RaEnv *env);

#endif
