/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_plan_waves - in which order a plan's moves are handed to Pacemaker, and which of them in one write (rule R5). */
#ifndef HA_PLAN_WAVES_H
#define HA_PLAN_WAVES_H

#include "agent/core/plan/ha_plan.h"

/* The links are idle for about two seconds between waves, which is little beside a wave of this length. */
#define HA_PLAN_WAVE_SHORT_MS 60000u

/**
 * ha_plan_waves - sort @plan's moves, number their waves from 1, and reckon the time they take.
 *
 * Small VMs first, at most limits->moves_per_wave in a wave: of like size, or of any size as long as their transfers take
 * at most HA_PLAN_WAVE_SHORT_MS together or they are queued. Blocked ones come last and are counted.
 * A group that is hard together is in one wave, the one of its largest VM; if it is more than a wave holds, it
 * has one to itself: Pacemaker moves it as one, whatever is asked.
 */
void ha_plan_waves(HaPlan *plan, const HaView *view, const HaLimits *limits);

/** ha_plan_bound - ha_rules_bond of @vm, unless it is exempt: the VMs with the same pointer go to one node, all or none. */
const char *ha_plan_bound(const HaView *view, const char *vm);

/** ha_plan_returns - does @vm take part in a return to @node? It does if that is its home, or the home of a VM that it
 * has to stay together with and that runs elsewhere. */
gboolean ha_plan_returns(const HaView *view, const HaConfigVm *vm, const char *node);

#endif
