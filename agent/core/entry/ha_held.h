/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_held - retry, for a limited time, an edit of VMs or groups whose CIB write Pacemaker was not ready for.
 *
 * Such a write is refused while it could restart a VM (agent/io/cib/io_cib_reload.h). Its request is then evaluated
 * again, after a pause in which the rules and other requests can write. If the leader is lost meanwhile, each host
 * answers in its place.
 */
#ifndef HA_HELD_H
#define HA_HELD_H

#include "agent/core/ha_core.h"

#define HA_HELD_MS 25000 /* from the first attempt; the hosts must still be waiting for the answer to the last */
#define HA_HELD_PAUSE_MS 1000

/** ha_held_keep - @request: (transfer full), has just been handled. It is kept if it is an edit and began a write. */
void ha_held_keep(HaCore *core, HaRequest *request);

/** ha_held_write_done - the write has ended. @said: its result, for the admin. Returns: TRUE if its request is not to
 * be answered yet. */
gboolean ha_held_write_done(HaCore *core, HaOutcome outcome, const char *said);

/** ha_held_release - the leader's step: put an edit back among the waiting requests, and refuse those whose time is
 * over. */
void ha_held_release(HaCore *core, GPtrArray *effects);

#endif
