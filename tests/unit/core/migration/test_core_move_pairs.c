/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "agent/core/migration/ha_move_pairs.h"

static void add(GPtrArray *notes, HaNoteKind kind, const char *from, const char *to, guint64 ms, guint pause_ms)
{
    HaNote *note = ha_note_new(kind);
    note->from = g_strdup(from);
    note->to = g_strdup(to);
    note->value = ms;
    if (pause_ms) {
        note->transfer = ha_transfer_new(NULL, NULL);
        note->transfer->pause_ms = pause_ms;
        note->transfer->took_ms = (guint32)ms / 2;
        note->transfer->bandwidth_bytes_per_s = 100;
        note->transfer->forecast_ms = 3000;
    }
    g_ptr_array_add(notes, note);
}

static void each_way_has_its_medians(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    add(notes, HA_NOTE_MOVE_LANDED, "node2", "node1", 9000, 0); /* of an earlier hactld */
    add(notes, HA_NOTE_MOVE_LANDED, "node1", "node2", 8000, 100);
    add(notes, HA_NOTE_MOVE_LANDED, "node1", "node2", 2000, 900);
    add(notes, HA_NOTE_MOVE_LANDED, "node1", "node2", 4000, 300);
    add(notes, HA_NOTE_MOVE_FAILED, "node1", "node2", 0, 0);
    add(notes, HA_NOTE_MOVE_CANCELLED, "node1", "node2", 0, 0);
    add(notes, HA_NOTE_MOVE_BEGUN, "node1", "node3", 0, 0);
    add(notes, HA_NOTE_MOVE_LANDED, NULL, "node3", 10, 0); /* nobody saw where it came from */
    g_autoptr(GPtrArray) pairs = ha_move_pairs(notes);
    assert_int_equal(pairs->len, 2);
    const HaMovePair *there = pairs->pdata[0], *back = pairs->pdata[1];
    assert_string_equal(there->from, "node1");
    assert_int_equal(there->landed, 3);
    assert_int_equal(there->failed, 1);
    assert_int_equal(there->move_ms, 4000);
    assert_int_equal(there->transfer_ms, 2000);
    assert_int_equal(there->pause_ms, 300);
    assert_int_equal(there->bandwidth_bytes_per_s, 100);
    assert_int_equal(there->forecast_off_permille, 500); /* 625, 500 and 250 */
    assert_string_equal(back->from, "node2");
    assert_int_equal(back->move_ms, 9000);
    assert_int_equal(back->pause_ms, 0);
}

static void the_time_that_is_left(void **state G_GNUC_UNUSED)
{
    assert_int_equal(ha_transfer_left_ms(1000, 100, 0), 10000);
    assert_int_equal(ha_transfer_left_ms(1000, 100, 50), 20000);
    assert_int_equal(ha_transfer_left_ms(1000, 100, 100), -1); /* it would never end */
    assert_int_equal(ha_transfer_left_ms(1000, 0, 0), -1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_way_has_its_medians),
        cmocka_unit_test(the_time_that_is_left),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
