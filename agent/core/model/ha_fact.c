/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_fact.h"

#include <string.h>

static const HaField fact_fields[] = {
    {HA_AT(HaFact, id), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaFact, subject), HA_FIELD_KEY},
    {HA_AT(HaFact, text), HA_FIELD_TEXT},
    {HA_AT(HaFact, value), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaFact, cause), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {NULL},
};
const HaRecord ha_fact_record = {fact_fields, sizeof(HaFact), (GDestroyNotify)ha_fact_free};

HaFact *ha_fact_new(const char *id, const char *subject, const char *text, gint64 value)
{
    HaFact *fact = g_new0(HaFact, 1);
    fact->id = g_strdup(id);
    fact->subject = g_strdup(subject ? subject : "");
    fact->text = g_strdup(text);
    fact->value = value;
    return fact;
}

void ha_fact_free(HaFact *fact)
{
    ha_record_free(&ha_fact_record, fact);
}

GPtrArray *ha_facts_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_fact_free);
}

static int compare(const HaFact *fact, const char *id, const char *subject)
{
    int ids = strcmp(fact->id, id);
    return ids ? ids : strcmp(fact->subject, subject);
}

static int compare_facts(gconstpointer a, gconstpointer b)
{
    const HaFact *other = *(HaFact *const *)b;
    return compare(*(HaFact *const *)a, other->id, other->subject);
}

void ha_facts_sort(GPtrArray *facts)
{
    g_ptr_array_sort(facts, compare_facts); /* stable */
    for (guint i = facts->len; i > 1; i--)
        if (compare_facts(&facts->pdata[i - 2], &facts->pdata[i - 1]) == 0)
            g_ptr_array_remove_index(facts, i - 1);
}

/* The first that is not before them. */
static guint place_of(const GPtrArray *facts, const char *id, const char *subject)
{
    guint from = 0, to = facts->len;
    while (from < to) {
        guint middle = from + (to - from) / 2;
        if (compare(facts->pdata[middle], id, subject) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

const HaFact *ha_facts_find(const GPtrArray *facts, const char *id, const char *subject)
{
    guint at = place_of(facts, id, subject);
    return at < facts->len && compare(facts->pdata[at], id, subject) == 0 ? facts->pdata[at] : NULL;
}

guint ha_facts_of(const GPtrArray *facts, const char *id, guint *ret_first)
{
    guint first = place_of(facts, id, ""), n = 0;
    while (first + n < facts->len && strcmp(((const HaFact *)facts->pdata[first + n])->id, id) == 0)
        n++;
    *ret_first = first;
    return n;
}
