/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_weight - the CPU weight that a VM gets from its group's tier (docs/groups.md). Pure.
 *
 * Weights are those of cgroup v2 and of systemd's CPUWeight. 0 stands for none, which the kernel treats like
 * HA_WEIGHT_NORMAL.
 */
#ifndef HA_WEIGHT_H
#define HA_WEIGHT_H

#include "agent/core/model/ha_config.h"

#define HA_WEIGHT_NORMAL 100U

/** ha_weight_of_tier - HA_WEIGHT_NORMAL for the default tier, and twice as much for each tier above it. */
guint32 ha_weight_of_tier(guint32 tier);

/** ha_weight_of_vm - the same for the tier of @vm's group. */
guint32 ha_weight_of_vm(const HaConfig *config, const HaConfigVm *vm);

/** ha_weight_is_used - are the VMs in more than one tier? Otherwise weights would only change their share in relation
 * to domains that have a weight of their own or are not in the cluster, so no VM gets one. */
gboolean ha_weight_is_used(const HaConfig *config);

/** ha_weight_next - the weight for a VM that has @current and should have @wanted. If it should have none, only a
 * tier's weight is removed: any other was set by an admin. */
guint32 ha_weight_next(guint32 current, guint32 wanted);

/** ha_weight_state_word - @state: an HaWeightState. Returns: static. */
const char *ha_weight_state_word(guint state);

#endif
