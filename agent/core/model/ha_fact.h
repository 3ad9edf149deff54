/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_fact - one observation that a host reports about something it depends on, in a generic form that fits every kind
 * of observation.
 *
 * A fact only describes; the health checks in agent/core/ground evaluate it, in the same way on every host. An older
 * version passes a newer version's facts on without interpreting them. A fact must not change unless the thing that it
 * describes does, because each change is reported at once and causes capacity to be recomputed.
 */
#ifndef HA_FACT_H
#define HA_FACT_H

#include "agent/core/util/ha_field.h"

typedef struct {
    char *id;      /* whose fact it is: the id of a row in ha_ground.c; never renamed */
    char *subject; /* what there, e.g. a bridge or a file; "" where there is but one */
    char *text;    /* nullable: in words, or a value to compare; the row says which */
    gint64 value;  /* the row says of what: a second in time, a number; 0 */
    guint32 cause; /* of a failure, as a code that the row defines; 0: none */
} HaFact;

extern const HaRecord ha_fact_record;

HaFact *ha_fact_new(const char *id, const char *subject, const char *text, gint64 value);
void ha_fact_free(HaFact *fact);

/** ha_facts_new - Returns: (transfer full) an empty array that owns its elements. */
GPtrArray *ha_facts_new(void);
/** ha_facts_sort - ascending by id, then subject; of doubles the first stays. */
void ha_facts_sort(GPtrArray *facts);
/** ha_facts_find - @facts: sorted. Returns: borrowed; NULL: the host has said nothing of it. O(log n). */
const HaFact *ha_facts_find(const GPtrArray *facts, const char *id, const char *subject);
/** ha_facts_of - those of one row: facts[*ret_first .. *ret_first + n). Returns: n. */
guint ha_facts_of(const GPtrArray *facts, const char *id, guint *ret_first);

#endif
