/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_outlook - the protobuf form of migration time estimates, in plans and in the answer to `hactl compat`. */
#ifndef WIRE_OUTLOOK_H
#define WIRE_OUTLOOK_H

#include "agent/core/migration/ha_outlook.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

/** wire_outlook_put - Returns: borrowed from @arena; NULL where nothing was foreseen. */
Hactl__Outlook *wire_outlook_put(WireArena *arena, const HaOutlook *outlook);

#endif
