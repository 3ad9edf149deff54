/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_guest_ill - handle VMs whose guest no longer answers its health probes (docs/internals/states.md, rule R31).
 *
 * The VM's host reports this (ha_guest.h), and the leader raises an event. If the group has on_unhealthy=restart, the
 * leader restarts the VM as `hactl vm restart` does, one VM at a time. The restart times are recorded on the VM in the
 * CIB, so that a new leader continues the count.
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
