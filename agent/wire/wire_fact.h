/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_fact - what is made of the hosts' facts: a view's `concerns`. */
#ifndef WIRE_FACT_H
#define WIRE_FACT_H

#include "agent/core/ground/ha_ground.h"
#include "agent/wire/wire_error.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

#define WIRE_CONCERNS_MAX 1024u

/** wire_concern_put - @concerns: HaFinding*, outlives the message. */
Hactl__Concern **wire_concern_put(WireArena *arena, const GPtrArray *concerns, gsize *ret_n);
/** wire_concern_check - the client's side: are the enumerations in range? */
gboolean wire_concern_check(Hactl__Concern *const *concerns, gsize n, GError **error);

#endif
