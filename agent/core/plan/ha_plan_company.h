/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_company - what the record of a move says about the next move, if it had company.
 *
 * The moves of a wave wait for each other and share their hosts' links, so each of them takes longer and measures less
 * bandwidth than it would alone. Their ends are reported together, when the last one has landed.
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
