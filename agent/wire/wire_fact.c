/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_fact.h"

#include "agent/wire/wire_text.h"

static char *label(WireArena *arena, const char *text, gsize max)
{
    return wire_arena_keep(arena, wire_text_repair_label(text, max));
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
        structs[i].text = wire_arena_prose(arena, source->text);
        structs[i].remedy = wire_arena_prose(arena, source->remedy);
        structs[i].n_commands = source->commands ? source->commands->len : 0;
        structs[i].commands = wire_arena_pointers(arena, structs[i].n_commands);
        for (gsize j = 0; j < structs[i].n_commands; j++)
            structs[i].commands[j] = wire_arena_prose(arena, source->commands->pdata[j]);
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
