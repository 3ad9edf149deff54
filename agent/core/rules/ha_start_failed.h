/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_start_failed - VMs that failed to start, or that failed while running as often as their group allows. Pacemaker
 * bans the VM from that host until the failure is cleaned up or has expired. A VM that is banned from all hosts stays
 * down, whatever its requested state.
 */
#ifndef HA_START_FAILED_H
#define HA_START_FAILED_H

#include "agent/core/model/ha_view.h"

/** ha_start_failed_is_down - it runs nowhere, for certain, and Pacemaker does nothing about it. */
gboolean ha_start_failed_is_down(const HaView *view, const HaConfigVm *vm);

/**
 * ha_start_failed_reason - why a VM that is to run does not: the words of the agent, or of libvirt.
 * Returns: borrowed; NULL when it runs, is not to run, is being started, or did not fail. Failures while it ran count
 * only when they bar every host that takes VMs: else it is about to be started on another.
 */
const char *ha_start_failed_reason(const HaView *view, const HaConfigVm *vm);

/** ha_start_failed_anywhere - does a failure bar some host for it? */
gboolean ha_start_failed_anywhere(const HaConfigVm *vm);

/**
 * ha_start_failed_after - would another failure of @vm on @node, where it has just ended, leave no host that Pacemaker
 * starts it on?
 */
gboolean ha_start_failed_after(const HaView *view, const HaConfigVm *vm, const char *node);

#endif
