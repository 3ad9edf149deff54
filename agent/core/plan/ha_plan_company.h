/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_company - correct the measurements of a migration that ran concurrently with others, so that they can be used
 * to estimate the next one.
 *
 * The migrations of one batch (wave) wait for each other and share their hosts' links, so each takes longer and
 * measures less bandwidth than it would alone. Their ends are reported together, when the last one has completed.
 */
#ifndef HA_PLAN_COMPANY_H
#define HA_PLAN_COMPANY_H

#include "agent/core/plan/ha_plan.h"

typedef struct {
    guint64 rest_max_ms;           /* more time than this beside the transfer was spent waiting for the others */
    guint64 bandwidth_bytes_per_s; /* of the link, as opposed to this move's share; 0: not measured */
} HaPlanAlone;

/** ha_plan_company_alone - @index: of an HA_NOTE_MOVE_LANDED in limits->notes. A move without company is taken as it
 * is. */
HaPlanAlone ha_plan_company_alone(const HaLimits *limits, guint index);

#endif
