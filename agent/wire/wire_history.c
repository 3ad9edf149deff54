/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_history.h"

#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_note.h"

void wire_history_free(WireHistory *history)
{
    g_clear_pointer(&history->runs, g_array_unref);
    g_clear_pointer(&history->notes, g_ptr_array_unref);
    g_free(history);
}

/* Of parts that are all bounded. */
static GBytes *pack(Hactl__History *message)
{
    Hactl__Cast cast = HACTL__CAST__INIT;
    cast.body_case = HACTL__CAST__BODY_HISTORY;
    cast.history = message;
    GBytes *frame = wire_pack(&cast.base, WIRE_FRAME_MAX, NULL);
    g_assert(frame != NULL);
    return frame;
}

GBytes *wire_history_ask(const GArray *runs, gint64 since_s)
{
    g_assert(runs->len <= HA_HISTORY_RUNS_MAX);
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__History message = HACTL__HISTORY__INIT;
    Hactl__HistoryRun *structs = wire_arena_array(arena, runs->len, sizeof *structs);
    message.runs = wire_arena_pointers(arena, runs->len);
    message.n_runs = runs->len;
    WIRE_SET(&message, since_s, since_s);
    for (guint i = 0; i < runs->len; i++) {
        const HaHistoryRun *run = &g_array_index(runs, HaHistoryRun, i);
        hactl__history_run__init(&structs[i]);
        structs[i].id = run->id;
        structs[i].n = run->n;
        structs[i].from_s = run->from_s;
        structs[i].to_s = run->to_s;
        message.runs[i] = &structs[i];
    }
    return pack(&message);
}

GBytes *wire_history_tell(const GPtrArray *notes)
{
    g_assert(notes->len > 0 && notes->len <= WIRE_HISTORY_NOTES_MAX);
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__History message = HACTL__HISTORY__INIT;
    message.notes = wire_record_put_all(arena, &wire_note, notes->pdata, notes->len);
    message.n_notes = notes->len;
    return pack(&message);
}

static void take_runs(const Hactl__History *message, WireHistory *history)
{
    for (gsize i = 0; i < message->n_runs; i++) {
        const HaHistoryRun run = {
            message->runs[i]->id, message->runs[i]->n, message->runs[i]->from_s, message->runs[i]->to_s};
        g_array_append_val(history->runs, run);
    }
}

static gboolean take_notes(const Hactl__History *message, WireHistory *history, GError **error)
{
    for (gsize i = 0; i < message->n_notes; i++) {
        if (message->notes[i]->kind >= HA_NOTES)
            continue; /* a newer hactl's; the others are wanted all the same */
        HaNote *note = wire_record_take(&wire_note, message->notes[i], error);
        if (!note)
            return FALSE;
        g_ptr_array_add(history->notes, note);
    }
    return TRUE;
}

WireHistory *wire_history_take(const Hactl__History *message, GError **error)
{
    if (!wire_text_count("history.runs", message->n_runs, HA_HISTORY_RUNS_MAX, error) ||
        !wire_text_count("history.notes", message->n_notes, WIRE_HISTORY_NOTES_MAX, error))
        return NULL;
    g_autoptr(WireHistory) history = g_new0(WireHistory, 1);
    history->since_s = message->since_s;
    history->runs = g_array_new(FALSE, FALSE, sizeof(HaHistoryRun));
    history->notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    take_runs(message, history);
    return take_notes(message, history, error) ? g_steal_pointer(&history) : NULL;
}
