/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_guest_ill - VMs whose guest answers no longer (docs/internals/states.md, rule R31).
 *
 * Their host says so (ha_guest.h). The leader tells it, and where the group has on_unhealthy=restart it restarts the VM
 * as `hactl vm restart` does, one at a time. When it did is noted on the VM in the CIB: a next leader counts on.
 */
#ifndef HA_GUEST_ILL_H
#define HA_GUEST_ILL_H

#include "agent/core/ha_core.h"

#define HA_GUEST_ILL_BY "hactl"

/** ha_guest_ill_excuse - what else explains that the guest of @vm on @node does not answer: its host, its storage, its
 * network, a backup. Returns: (transfer full), NULL: it is the guest's own. */
char *ha_guest_ill_excuse(const HaView *view, const HaConfigVm *vm, const char *node);

/** ha_guest_ill_count - how often @vm was restarted for its guest in the @window_s before @now_s. */
guint ha_guest_ill_count(const HaConfigVm *vm, gint64 now_s, guint32 window_s);

#endif
