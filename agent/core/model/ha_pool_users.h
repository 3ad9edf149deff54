/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_pool_users - which VMs use a named pool? Pure. */
#ifndef HA_POOL_USERS_H
#define HA_POOL_USERS_H

#include "agent/core/model/ha_pool_spec.h"
#include "agent/core/model/ha_view.h"

/** ha_pool_users_has - does a definition have a disk, a backing image or another file in @pool? @needs: nullable. */
gboolean ha_pool_users_has(const HaPoolSpec *pool, const HaNeeds *needs);

/** ha_pool_users - the VMs that do, running or not. @view: has a config.
 * Returns: (transfer container) char*, ascending. */
GPtrArray *ha_pool_users(const HaView *view, const HaPoolSpec *pool);

/** ha_pool_users_needs_clone - is the storage with this key (HaReportStorage) in one of @pools (HaPoolSpec*) that a
 * clone mounts? A host in standby then rightly lacks it. */
gboolean ha_pool_users_needs_clone(const GPtrArray *pools, const char *key);

/** ha_pool_users_refusal - why a pool with @n (> 0) users cannot be removed. Returns: (transfer full) "WHAT; REMEDY".
 */
char *ha_pool_users_refusal(char *const *vms, guint n);

#endif
