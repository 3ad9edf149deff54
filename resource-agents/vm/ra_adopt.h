/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_adopt - the target's side of a migration: migrate_from, and the start that follows a mover (ha_mark.h). */
#ifndef RA_ADOPT_H
#define RA_ADOPT_H

#include "resource-agents/common/ra_env.h"

#include <libxml/tree.h>

/**
 * ra_adopt - take over a VM that already has a QEMU process on this host. What is left of a marked migration whose
 * source no longer has the VM is destroyed.
 * Returns: TRUE if the start has succeeded; FALSE if it has to go on as usual.
 */
gboolean ra_adopt(const RaEnv *env);

/**
 * ra_adopt_stays_off - for a start that has found no domain to adopt: is the VM to stay off?
 * @cib: nullable; of ra_cib_read_primitive().
 *
 * The guest may have shut down just after its arrival, and the leader is then about to tell Pacemaker (rule R27). So on
 * the target of a mark this waits up to 2 s for the target-role Stopped, and up to 8 s once hactld has announced it.
 * Returns: TRUE if the start has to succeed without a boot. Pacemaker's stop follows.
 */
gboolean ra_adopt_stays_off(const RaEnv *env, xmlDoc *cib);

#endif
