/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_settle_rule - combine the other hosts' answers about a VM whose migration has an unknown outcome into one result.
 * Pure. */
#pragma once

#include "agent/migrate/mig_outcome.h"
#include "resource-agents/common/ra_guard_rule.h"

/** Where it may have gone. */
typedef struct {
    char *node;    /* NULL: nobody knows */
    gboolean lost; /* the host was lost since: what ran there is gone, even when it answers again */
} RaSettleTarget;

/**
 * ra_settle_others - one answer out of many.
 * @peers: RaGuardPeer*, asked (ra_guard_ask).
 * @target: borrowed.
 * @fenced: it is lost, and its fencing is on record.
 *
 * Whoever has the VM decides. Else the target's word counts alone; where nobody knows the target, every member's.
 */
MigSide ra_settle_others(const GPtrArray *peers, const RaSettleTarget *target, gboolean fenced);

/** ra_settle_target - the peer that the VM went to. Returns: borrowed; NULL: none of them. */
const RaGuardPeer *ra_settle_target(const GPtrArray *peers, const RaSettleTarget *target);
