/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_off - which hosts could be powered off for the next hours, and which VMs would have to migrate for that. This
 * is only a suggestion, and is never carried out (hactl balance --plan-off; docs/internals/decisions.md, "Nodes that
 * could be off").
 *
 * Each VM counts with its peak load in that period (HA_CLUSTER_AHEAD), and no remaining host may then exceed
 * HA_PLAN_OFF_FULL_PERMILLE of its CPU. All hard limits, all group rules and each group's balance setting are
 * respected. The cluster must still tolerate the loss of any hactl-spare-hosts hosts: there is memory for their VMs,
 * and the rest are a majority of all hosts, so that quorum is kept.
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
