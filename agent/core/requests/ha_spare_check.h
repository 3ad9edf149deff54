/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_spare_check - warn about requests that would use up the spare capacity (ha_spare.h), or refuse them if they are
 * strict.
 */
#ifndef HA_SPARE_CHECK_H
#define HA_SPARE_CHECK_H

#include "agent/core/ha_core.h"
#include "agent/core/plan/ha_suppose.h"

/**
 * ha_spare_check_permits - may the change be written? A breach refuses a strict request, which is answered then, and is
 * a warning with the answer of another. To be followed by ha_write. @would_be, @place_lacking: as ha_spare_breach.
 */
gboolean ha_spare_check_permits(
    HaCore *core, const HaRequest *request, const HaSuppose *would_be, const char *place_lacking, GPtrArray *effects);

/** ha_spare_check_start - the same for the start of @vm. @group: of a VM that is new, with request->needs; else NULL.
 */
gboolean ha_spare_check_start(
    HaCore *core, const HaRequest *request, const char *vm, const char *group, GPtrArray *effects);

#endif
