/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_colocations - the colocation constraints through which Pacemaker obeys named affinity and anti-affinity rules, and
 * the affinity of the groups that those overlap with (HaPlacedVm.sticky). Pure.
 *
 * Pacemaker places the first VM of a pair first. The second then gets the pair's score on that host. The first learns
 * where the second runs only by "influence": it gets the second's own scores, times the pair's score / INFINITY, and
 * likewise those of every VM further along every chain of pairs. From that follows:
 *
 * - All pairs point the same way, by group and name, so there are no cycles.
 * - All scores are finite and far below the stickiness of these VMs. No rule stops or moves a running VM.
 * - The stickiness is so large that its share tells a lost VM where the others run.
 * - A hard anti-affinity also outweighs what arrives over longer chains, where two negative scores make a positive one.
 * - A running VM with too many chains ignores them (influence=false), which bounds their sum and the scheduler's time.
 *   If it is lost, it may restart against a rule, and the leader repairs that.
 * - A stopped VM follows all its chains regardless, so their number is limited. Soft pairs are left out for that.
 *
 * docs/internals/measurements.md has the costs.
 */
#pragma once

#include "agent/core/model/ha_placements.h"

#define HA_COLOCATIONS_MAX 2000U
#define HA_COLOCATION_CHAINS_MAX 20000U

/* The names are borrowed from the placements and groups. */
typedef struct {
    const char *vm;
    const char *with; /* the one that is placed first */
    gint score;
    gboolean by_site;
    gboolean influence;
    const char *owner; /* the name of the first rule or group that asks for it */
    gboolean of_group;
} HaColocation;

typedef enum { HA_COLOCATIONS_FINE, HA_COLOCATIONS_PAIRS, HA_COLOCATIONS_CHAINS } HaColocationsExcess;

/**
 * ha_colocations_new - @placements: linked with @groups.
 * @ret_excess: nullable; which limit above is exceeded. The result may then be incomplete.
 * Returns: (transfer full) HaColocation.
 */
GArray *ha_colocations_new(const HaPlacements *placements, const GPtrArray *groups, HaColocationsExcess *ret_excess);
