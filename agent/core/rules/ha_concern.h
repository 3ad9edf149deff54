/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_concern - raise an event when a health check (ground/ha_ground.h) finds a problem that endangers a host's VMs, so
 * that admins who do not run `hactl status` learn of it too.
 */
#ifndef HA_CONCERN_H
#define HA_CONCERN_H

#include "agent/core/ha_core.h"

#define HA_CONCERN_LASTING_MS 120000 /* what mends itself is no news */
#define HA_CONCERN_LOOK_MS 10000

#endif
