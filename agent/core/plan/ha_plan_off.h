/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_off - which nodes could be off for the next hours, and which VMs would have to move for that. A suggestion:
 * nothing carries it out (hactl balance --plan-off; docs/internals/decisions.md, "Nodes that could be off").
 *
 * The VMs' load is the most that each will take in that time (HA_CLUSTER_AHEAD); no other node is then above
 * HA_PLAN_OFF_FULL_PERMILLE of its CPU. Every hard limit and every rule of the groups holds, and what a VM's group says
 * about balance. The loss of any hactl-spare-hosts nodes is still made up for: there is memory for their VMs, and the
 * rest is a majority of all nodes, so that the quorum is kept.
 */
#ifndef HA_PLAN_OFF_H
#define HA_PLAN_OFF_H

#include "agent/core/plan/ha_plan.h"

#define HA_PLAN_OFF_FULL_PERMILLE 800u

/**
 * ha_plan_off - @view: has a config.
 * Returns: (transfer full) the moves; `off` names the nodes, `why` is a sentence with the numbers, or says why there is
 * none. Nodes with less to move come first.
 */
HaPlan *ha_plan_off(const HaView *view, const HaLimits *limits);

/** ha_plan_off_suggested - is an event wanted that names such nodes: the property hactl-balance-consolidate, "suggest"
 * or "never", which is also what anything else means? */
gboolean ha_plan_off_suggested(const HaConfig *config);

#endif
