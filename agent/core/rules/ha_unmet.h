/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_unmet - explain why a VM is not in its requested state, and why Pacemaker does nothing about it. `vm start`, `vm
 * show`, `status`, `explain` and the events share this explanation, so that each of them gives a reason.
 */
#ifndef HA_UNMET_H
#define HA_UNMET_H

#include "agent/core/model/ha_view.h"

/* Beginnings of HaUnmet.why that say only that the cluster is slow. Commands that wait for a start keep waiting. */
#define HA_UNMET_PROBING "the VM's storage is still being probed"
#define HA_UNMET_NOT_STARTED "Pacemaker has not started the VM"

typedef struct {
    char *why;       /* one sentence; NULL: it is as wanted, or Pacemaker is at it */
    char *remedy;    /* what to do; NULL with @why */
    gboolean halted; /* it holds whatever Pacemaker tries: nobody needs to wait and see */
} HaUnmet;

/** ha_unmet_of - @vm: of the view's config. Release with ha_unmet_clear. O(nodes), and the planner's account of each
 * node when nothing else explains it. */
HaUnmet ha_unmet_of(const HaView *view, const HaConfigVm *vm);
/** ha_unmet_halted - what keeps Pacemaker from starting or stopping @vm, as long as it stands. Nothing: no @why. */
HaUnmet ha_unmet_halted(const HaView *view, const HaConfigVm *vm);
/** ha_unmet_by_place - the planner's account of a VM that is known to be down: why no node can take it, or which could.
 */
HaUnmet ha_unmet_by_place(const HaView *view, const HaConfigVm *vm);
void ha_unmet_clear(HaUnmet *unmet);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaUnmet, ha_unmet_clear)

#endif
