/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_snapshots - refuse requests that would lose a VM's snapshots. `hactl snapshot` writes to the CIB itself, not
 * through the leader. Each function returns (transfer full) a refusal with its remedy, or NULL.
 */
#ifndef HA_SNAPSHOTS_H
#define HA_SNAPSHOTS_H

#include "agent/core/model/ha_view.h"

/**
 * ha_snapshots_define_refusal - may @needs become the definition of @vm?
 * @follows: the request records images that the running VM already writes to.
 */
char *ha_snapshots_define_refusal(const HaView *view, const HaConfigVm *vm, const HaNeeds *needs, gboolean follows);

/** ha_snapshots_remove_refusal - may @vm be removed? The text begins with "has snapshots", without a subject. */
char *ha_snapshots_remove_refusal(const HaView *view, const HaConfigVm *vm);

#endif
