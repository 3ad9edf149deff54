/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_fact - what hosts find out about what they stand on (a report's `facts`), and what is made of it (a view's
 * `concerns`). */
#ifndef WIRE_FACT_H
#define WIRE_FACT_H

#include "agent/core/ground/ha_ground.h"
#include "agent/wire/wire_error.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

#define WIRE_FACTS_MAX 1024u /* a report; of more the first are told */
#define WIRE_CONCERNS_MAX 1024u

/** wire_fact_put - @facts: sorted. @ret_n: so many. Returns: borrowed from the arena. */
Hactl__Fact **wire_fact_put(WireArena *arena, const GPtrArray *facts, gsize *ret_n);
/** wire_fact_take - add to @to, which the caller sorts. */
gboolean wire_fact_take(Hactl__Fact *const *facts, gsize n, GPtrArray *to, GError **error);

/** wire_concern_put - @concerns: HaFinding*, outlives the message. */
Hactl__Concern **wire_concern_put(WireArena *arena, const GPtrArray *concerns, gsize *ret_n);
/** wire_concern_check - the client's side: are the enumerations in range? */
gboolean wire_concern_check(Hactl__Concern *const *concerns, gsize n, GError **error);

#endif
