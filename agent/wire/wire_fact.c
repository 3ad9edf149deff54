/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_fact.h"

#include "agent/wire/wire_item.h"
#include "agent/wire/wire_text.h"

static char *label(WireArena *arena, const char *text, gsize max)
{
    return wire_arena_keep(arena, wire_text_repair_label(text, max));
}

Hactl__Fact **wire_fact_put(WireArena *arena, const GPtrArray *facts, gsize *ret_n)
{
    gsize n = MIN(facts->len, WIRE_FACTS_MAX);
    Hactl__Fact *structs = wire_arena_array(arena, n, sizeof *structs);
    Hactl__Fact **pointers = wire_arena_pointers(arena, n);
    for (gsize i = 0; i < n; i++) {
        const HaFact *source = facts->pdata[i];
        hactl__fact__init(&structs[i]);
        structs[i].id = source->id;
        structs[i].subject = label(arena, source->subject, WIRE_KEY_MAX);
        structs[i].text = wire_item_prose(arena, source->text);
        if (source->value)
            WIRE_SET(&structs[i], value, source->value);
        pointers[i] = &structs[i];
    }
    *ret_n = n;
    return pointers;
}

gboolean wire_fact_take(Hactl__Fact *const *facts, gsize n, GPtrArray *to, GError **error)
{
    if (!wire_text_count("facts", n, WIRE_FACTS_MAX, error))
        return FALSE;
    for (gsize i = 0; i < n; i++) {
        if (!wire_text_label("id", facts[i]->id, WIRE_LABEL_MAX, error) ||
            (facts[i]->subject && !wire_text_label("subject", facts[i]->subject, WIRE_KEY_MAX, error)) ||
            !wire_text_prose("text", facts[i]->text, error)) {
            g_prefix_error(error, "facts[%" G_GSIZE_FORMAT "].", i);
            return FALSE;
        }
        g_ptr_array_add(to, ha_fact_new(facts[i]->id, facts[i]->subject, facts[i]->text, facts[i]->value));
    }
    return TRUE;
}

Hactl__Concern **wire_concern_put(WireArena *arena, const GPtrArray *concerns, gsize *ret_n)
{
    gsize n = MIN(concerns->len, WIRE_CONCERNS_MAX);
    Hactl__Concern *structs = wire_arena_array(arena, n, sizeof *structs);
    Hactl__Concern **pointers = wire_arena_pointers(arena, n);
    for (gsize i = 0; i < n; i++) {
        const HaFinding *source = concerns->pdata[i];
        hactl__concern__init(&structs[i]);
        structs[i].id = (char *)source->id;
        structs[i].severity = source->severity;
        structs[i].title = (char *)source->title;
        structs[i].subject = label(arena, source->subject, WIRE_LABEL_MAX);
        structs[i].text = wire_item_prose(arena, source->text);
        structs[i].remedy = wire_item_prose(arena, source->remedy);
        structs[i].n_commands = source->commands ? source->commands->len : 0;
        structs[i].commands = wire_arena_pointers(arena, structs[i].n_commands);
        for (gsize j = 0; j < structs[i].n_commands; j++)
            structs[i].commands[j] = wire_item_prose(arena, source->commands->pdata[j]);
        pointers[i] = &structs[i];
    }
    *ret_n = n;
    return pointers;
}

gboolean wire_concern_check(Hactl__Concern *const *concerns, gsize n, GError **error)
{
    for (gsize i = 0; i < n; i++)
        if (!wire_text_below("view.concerns.severity", concerns[i]->severity, HA_FINDING_SEVERITIES, error))
            return FALSE;
    return TRUE;
}
