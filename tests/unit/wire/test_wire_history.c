/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hosts tell each other of the events of before. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_pack.h"
#include "tests/unit/support/wire_samples.h"

static gboolean decode(GBytes *frame, WireCast *cast)
{
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    return wire_cast_decode(data, len, cast, NULL);
}

static void an_ask_arrives_whole(void **state)
{
    (void)state;
    g_autoptr(GArray) runs = g_array_new(FALSE, FALSE, sizeof(HaHistoryRun));
    const HaHistoryRun run = {.id = (7ull << 32) + 1, .n = 300, .from_s = 100, .to_s = 900};
    g_auto(WireCast) cast = {0};
    g_array_append_val(runs, run);
    g_autoptr(GBytes) frame = wire_history_ask(runs, 55);
    assert_true(decode(frame, &cast));
    assert_int_equal(cast.kind, WIRE_CAST_HISTORY);
    assert_int_equal(cast.history->since_s, 55);
    assert_int_equal(cast.history->notes->len, 0);
    assert_int_equal(cast.history->runs->len, 1);
    const HaHistoryRun *got = &g_array_index(cast.history->runs, HaHistoryRun, 0);
    assert_true(got->id == run.id && got->n == run.n && got->from_s == run.from_s && got->to_s == run.to_s);
}

/* The longest events that there can be fit in one message. */
static void events_arrive_with_all_they_tell(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_autofree char *text = g_strnfill(WIRE_TEXT_MAX, 'x');
    g_auto(WireCast) cast = {0};
    for (guint i = 0; i < WIRE_HISTORY_NOTES_MAX; i++) {
        HaNote *note = ha_note_new(HA_NOTE_APPLIED);
        note->id = i + 1;
        note->time_s = 1700000000 + i;
        note->text = g_strdup(text);
        note->others = g_strdup(text);
        note->revision = g_strdup("7.12");
        for (guint j = 0; j < 3 * HA_NOTE_CHANGES_MAX; j++)
            ha_note_changed(note, "groups.web", g_strdup("tier 3 -> 2, evacuation live -> never"));
        note->kept = g_ptr_array_ref(note->changes);
        g_ptr_array_add(notes, note);
    }
    g_autoptr(GBytes) frame = wire_history_tell(notes);
    assert_true(decode(frame, &cast));
    assert_int_equal(cast.history->notes->len, WIRE_HISTORY_NOTES_MAX);
    const HaNote *last = cast.history->notes->pdata[WIRE_HISTORY_NOTES_MAX - 1];
    assert_int_equal(last->time_s, 1700000000 + WIRE_HISTORY_NOTES_MAX - 1);
    assert_string_equal(last->revision, "7.12");
    assert_string_equal(last->changes->pdata[0], "groups.web: tier 3 -> 2, evacuation live -> never");
    g_autofree char *more = g_strdup_printf("and %u more", 3 * HA_NOTE_CHANGES_MAX + 1 - last->changes->len);
    assert_string_equal(last->changes->pdata[last->changes->len - 1], more);
    assert_non_null(last->kept);
}

/* A newer hactl may say what this one does not know; the rest is wanted all the same. */
static void an_unknown_kind_costs_itself_alone(void **state)
{
    (void)state;
    Hactl__Note known = HACTL__NOTE__INIT, strange = HACTL__NOTE__INIT;
    Hactl__Note *notes[] = {&strange, &known};
    Hactl__History history = HACTL__HISTORY__INIT;
    Hactl__Cast cast = HACTL__CAST__INIT;
    g_auto(WireCast) got = {0};
    strange.kind = HA_NOTES + 5;
    known.id = 3;
    history.notes = notes;
    history.n_notes = G_N_ELEMENTS(notes);
    cast.body_case = HACTL__CAST__BODY_HISTORY;
    cast.history = &history;
    g_autoptr(GBytes) frame = wire_pack(&cast.base, WIRE_FRAME_MAX, NULL);
    assert_true(decode(frame, &got));
    assert_int_equal(got.history->notes->len, 1);
    assert_int_equal(((const HaNote *)got.history->notes->pdata[0])->id, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_ask_arrives_whole),
        cmocka_unit_test(events_arrive_with_all_they_tell),
        cmocka_unit_test(an_unknown_kind_costs_itself_alone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
