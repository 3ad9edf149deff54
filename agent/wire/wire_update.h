/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_update - the protobuf form of an admin's request to update the hosts, and of the plan for it. */
#ifndef WIRE_UPDATE_H
#define WIRE_UPDATE_H

#include "agent/core/ha_core.h"
#include "agent/wire/wire_error.h"

/** wire_update_wanted - of a request. @text: nullable: none. @ret_update: (transfer full). */
gboolean wire_update_wanted(const char *text, HaUpdate **ret_update, GError **error);

/** wire_update_build - a Result, the last one. @turns: HaUpdateTurn*. */
GBytes *wire_update_build(const GPtrArray *turns);

#endif
