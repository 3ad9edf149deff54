/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_pool_users - which VMs use a named pool? Pure. */
#ifndef HA_POOL_USERS_H
#define HA_POOL_USERS_H

#include "agent/core/model/ha_view.h"
#include "agent/core/settings/ha_pool_spec.h"

/** ha_pool_users_has - does a definition have a disk, a backing image or another file in @pool? @needs: nullable. */
gboolean ha_pool_users_has(const HaPoolSpec *pool, const HaNeeds *needs);

/** ha_pool_users - the VMs that do, running or not. @view: has a config.
 * Returns: (transfer container) char*, ascending. */
GPtrArray *ha_pool_users(const HaView *view, const HaPoolSpec *pool);

/** ha_pool_users_needs_clone - is the storage with this key (HaReportStorage) in one of @pools (HaPoolSpec*) that a
 * clone mounts? A host in standby then rightly lacks it. */
gboolean ha_pool_users_needs_clone(const GPtrArray *pools, const char *key);

/* What has to change before a VM no longer uses a pool. The numbers are sent. */
typedef enum {
    HA_POOL_USE_DISK,    /* a disk that it writes to, or a backing image of one */
    HA_POOL_USE_FILE,    /* only something that a storage move does not copy, such as a CD-ROM */
    HA_POOL_USE_RUNNING, /* only the definition that it was started with */
} HaPoolUse;

/** ha_pool_users_use - @vm: one of ha_pool_users(). */
HaPoolUse ha_pool_users_use(const HaView *view, const HaPoolSpec *pool, const char *vm);

/** ha_pool_users_refusal - why a pool with @n (> 0) users cannot be removed. @use: of the first of them.
 * Returns: (transfer full) "WHAT; REMEDY". */
char *ha_pool_users_refusal(char *const *vms, guint n, HaPoolUse use);

#endif
