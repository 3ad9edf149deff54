/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_park - VMs that a drain shuts down and the end of the drain starts again: those of groups with evacuation=stop
 * (docs/internals/states.md, rule R22).
 *
 * Such a VM is parked: target-role Stopped, and the meta attribute hactl-parked that names the drained node. The mark
 * is what starts it again, whoever leads by then; an admin's own `vm start` or `vm stop` removes it, and counts.
 */
#ifndef HA_PARK_H
#define HA_PARK_H

#include "agent/core/model/ha_view.h"

/**
 * ha_park_stops - does a drain of @node shut @vm down, where it runs?
 * @vm: borrowed, of the view's config; it is on @node.
 *
 * Also while it is being shut down. Not where Pacemaker can't stop it, or is in the middle of starting or moving it.
 */
gboolean ha_park_stops(const HaView *view, const HaConfigVm *vm, const char *node);

/** ha_park_due - is it yet to be parked by @node's drain? @vm: one that ha_park_stops names. */
gboolean ha_park_due(const HaConfigVm *vm, const char *node);

/* In place of a node's name: it is not parked with a drain but restarted (ha_restart.h). No node can have that name. */
#define HA_PARK_RESTART ":restart"

/** ha_park_restarts - is @vm off, or on its way there, only to be started again? */
gboolean ha_park_restarts(const HaConfigVm *vm);

/** ha_park_stop_requested - has an admin stopped @vm, while Pacemaker has yet to be told (ha_guest_off.h)? */
gboolean ha_park_stop_requested(const HaConfigVm *vm);

/** ha_park_off_requested - the same for a stop or a restart. Either cancels the VM's migration. */
gboolean ha_park_off_requested(const HaConfigVm *vm);

/** ha_park_wanted - is it to run, now or when it is parked no longer? What a manifest calls running. */
gboolean ha_park_wanted(const HaConfigVm *vm);

#endif
