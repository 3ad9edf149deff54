/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_clone_kept - maintain an order constraint between each VM that uses a pool of the kind `clone` and that Pacemaker
 * clone, and for no other VM (ha_clone.h).
 */
#ifndef HA_CLONE_KEPT_H
#define HA_CLONE_KEPT_H

#include "agent/core/model/ha_view.h"

/** ha_clone_kept_changes - what is missing or superfluous, up to a limit. @changes: HaChange*, appended to. */
void ha_clone_kept_changes(const HaView *view, GPtrArray *changes);

#endif
