/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_evacuate - move VMs off hosts with failing hardware before those hosts go down (docs/internals/states.md, rule
 * R25).
 *
 * Only the alerts themselves are written to the CIB. Every host's core derives the same drain request (wish) for such a
 * host in its own view, as for a host that is being shut down (ha_host_leaves.h), and the leader carries it out. An
 * admin's drain takes precedence.
 */
#ifndef HA_EVACUATE_H
#define HA_EVACUATE_H

#include "agent/core/ha_core.h"
#include "agent/core/settings/ha_hardware.h"

#define HA_EVACUATE_URGENT "urgent=1" /* in a move's note: an admin's drain moves it, and the hardware is failing */
#define HA_EVACUATE_COMMON_S 600      /* hosts that warn within this time have a common cause */

/** ha_evacuate_decay_s - how long a fault counts after its first end: property hactl-alert-decay, in seconds. */
gint64 ha_evacuate_decay_s(const HaConfig *config);

/** ha_evacuate_may_retry - is a turn free for the late retries of @node? They only use turns that no other host needs.
 */
gboolean ha_evacuate_may_retry(const HaCore *core, const HaConfigNode *node);
/** ha_evacuate_has_work - can a VM still leave @node, or is one under way? @node: its hardware is failing. */
gboolean ha_evacuate_has_work(const HaCore *core, const HaConfigNode *node);

/** ha_evacuate_holds_back - did several hosts warn since @vm was pinned for its host's hardware? Then it stays, if
 * Pacemaker has not begun to move it. */
gboolean ha_evacuate_holds_back(const HaView *view, const HaConfigVm *vm);

/** ha_evacuate_end - nothing of @node moves any more. @stays: which VMs stay and why, empty: none. Said once. */
void ha_evacuate_end(HaCore *core, const char *node, const char *stays, GPtrArray *effects);

/** ha_evacuate_hold_text - why nothing is moved, and what an admin can do. @hold: not NONE. Returns: (transfer full).
 */
char *ha_evacuate_hold_text(const HaCore *core, const char *node, HaHold hold);

#endif
