/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_move_sight - read the cluster state that the mover (the migration process of ha_mark.h) needs from corosync and
 * the CIB. Needs no hactld. */
#ifndef RA_MOVE_SIGHT_H
#define RA_MOVE_SIGHT_H

#include "resource-agents/common/ra_env.h"
#include "resource-agents/migrate/ra_aim.h"
#include "agent/core/ha_mover_rule.h"

#include <libxml/tree.h>

/** ra_move_sight_read - @id: of the mark. @before: nullable; only the bans that have come since then count, for an
 * expired one stays in the CIB. @ret_cib: nullable; (transfer full) the excerpt, or NULL. */
HaMoverSight ra_move_sight_read(const RaEnv *env, gint64 id, const RaAim *before, xmlDoc **ret_cib);

/** ra_move_sight_parse - the part of it that the excerpt @cib has. */
HaMoverSight ra_move_sight_parse(const RaEnv *env, gint64 id, const RaAim *before, xmlDoc *cib);

/** ra_move_sight_export - set the environment variables that Pacemaker would give to the VM's migrate_to. */
void ra_move_sight_export(const RaEnv *env, xmlDoc *cib);

#endif
