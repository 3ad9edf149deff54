/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_startable - could any host start a VM the next time? Its definition may require something that no host has. */
#ifndef HA_STARTABLE_H
#define HA_STARTABLE_H

#include "agent/core/model/ha_view.h"

/**
 * ha_startable_nowhere - why no host could start @vm, which exists, with the definition that waits for it.
 * Memory and the rules of groups don't count, nor what failed before: they change. Of storage that no host has looked
 * at yet nobody knows.
 * Returns: (transfer full) "node1: no bridge br9; node2: ..."; NULL: some host could, or nobody can tell.
 */
char *ha_startable_nowhere(const HaView *view, const char *vm);

/** ha_startable_with - the same, had @vm the definition @needs (borrowed). */
char *ha_startable_with(const HaView *view, const char *vm, const HaNeeds *needs);

#endif
