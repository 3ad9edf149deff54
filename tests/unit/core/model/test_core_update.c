/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/support/core_fixture.h"

#include <string.h>

#include "agent/core/history/ha_update_record.h"
#include "agent/core/history/ha_update_said.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/util/ha_window.h"

static void the_property_keeps_everything(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaUpdate) update = ha_update_new();
    update->id = 1798000000;
    update->by = g_strdup("root@node1");
    g_ptr_array_add(update->left, g_strdup("node3"));
    g_ptr_array_add(update->left, g_strdup("4th"));
    update->reboot = HA_UPDATE_REBOOT_ALWAYS;
    update->fencing = update->in_window = update->drained = TRUE;
    update->command = g_strdup("sh -c 'a=1; echo \"100 %\" <x'\nid=7");
    update->halted = g_strdup("node=node9 is off");
    update->took_s = 90;
    update->done = 2;
    update->node = g_strdup("node2");
    update->step = HA_UPDATE_BACK;
    update->since_s = 50;
    update->host_s = 40;
    update->booted_s = 30;
    update->before = g_strdup("nbd://a:1/x y\thost-full");
    g_autofree char *text = ha_update_format(update);
    g_autoptr(HaUpdate) again = ha_update_parse(text);
    g_autofree char *second = ha_update_format(again);
    assert_string_equal(text, second);
    assert_null(strpbrk(text, "<>&\n\t\""));
    assert_string_equal(again->command, update->command);
    assert_string_equal(again->node, "node2");
    assert_string_equal(again->before, update->before);
    assert_int_equal(again->left->len, 2);
    assert_int_equal(again->step, HA_UPDATE_BACK);
    assert_true(again->drained && again->fencing && again->in_window);
}

static void odd_texts_are_none_or_read_as_far_as_they_go(void **state G_GNUC_UNUSED)
{
    assert_null(ha_update_parse(NULL));
    assert_null(ha_update_parse(""));
    assert_null(ha_update_parse("drain since=5"));
    g_autoptr(HaUpdate) update = ha_update_parse("run id=x left=,node1, step=dance reboot=maybe colour=red node=%zz");
    assert_int_equal(update->id, 0);
    assert_int_equal(update->left->len, 1);
    assert_int_equal(update->reboot, HA_UPDATE_REBOOT_IF_NEEDED);
    assert_null(update->node);
}

/* 2026-12-26 is a Saturday. */
#define SATURDAY G_GINT64_CONSTANT(1798243200)
#define HOUR 3600

static void windows(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *text;
        gint64 at_s, left_s;
    } rows[] = {
        {"sat,sun 01:00-05:00", SATURDAY + HOUR, 4 * HOUR},
        {"sat,sun 01:00-05:00", SATURDAY + 5 * HOUR, 0},
        {"sat,sun 01:00-05:00", SATURDAY - 23 * HOUR, 0}, /* Friday */
        {"Saturday 1-5", SATURDAY + 90 * 60 + 30, 3 * HOUR + 30 * 60 - 30},
        {"mon-fri 22:00-02:00", SATURDAY + HOUR, HOUR}, /* Friday's */
        {"mon-fri 22:00-02:00", SATURDAY + 23 * HOUR, 0},
        {"fri-mon 03:00-04:00", SATURDAY + 3 * HOUR, HOUR},
        {"01:00-02:00; sat 02:00-04:00", SATURDAY + HOUR, 3 * HOUR},
        {"sat", SATURDAY + HOUR, 23 * HOUR},
        {"none", SATURDAY, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaWindow window;
        if (!ha_window_parse(rows[i].text, &window))
            fail_msg("\"%s\" is not read", rows[i].text);
        if (ha_window_left_s(&window, rows[i].at_s) != rows[i].left_s)
            fail_msg("\"%s\" at %" G_GINT64_FORMAT ": %" G_GINT64_FORMAT, rows[i].text, rows[i].at_s,
                ha_window_left_s(&window, rows[i].at_s));
    }
    static const char *const wrong[] = {"sa 1-5", "someday 1-5", "sat 1", "sat 25:00-26:00", "sat-", "sat 1-5 7"};
    for (gsize i = 0; i < G_N_ELEMENTS(wrong); i++) {
        HaWindow window;
        if (ha_window_parse(wrong[i], &window))
            fail_msg("\"%s\" is read", wrong[i]);
    }
}

static void the_next_window_is_long_enough(void **state G_GNUC_UNUSED)
{
    HaWindow window;
    assert_true(ha_window_parse("sat 01:00-05:00; wed 01:00-02:00", &window));
    assert_int_equal(ha_window_next_s(&window, SATURDAY, HOUR), SATURDAY + HOUR);
    assert_int_equal(ha_window_next_s(&window, SATURDAY + 2 * HOUR, HOUR), SATURDAY + 2 * HOUR);
    assert_int_equal(ha_window_next_s(&window, SATURDAY + 4 * HOUR + 1800, HOUR), SATURDAY + (4 * 24 + 1) * HOUR);
    assert_int_equal(ha_window_next_s(&window, SATURDAY + 4 * HOUR, 2 * HOUR), SATURDAY + (7 * 24 + 1) * HOUR);
    assert_int_equal(ha_window_next_s(&window, SATURDAY, 5 * HOUR), 0);
    g_autofree char *text = ha_window_text(&window, SATURDAY + HOUR + 120);
    assert_string_equal(text, "sat 01:02 UTC");
}

/* Europe/Berlin: clocks go from 2 to 3 on Sunday, 28 March 2027, and from 3 back to 2 on Sunday, 31 October. */
#define SPRING G_GINT64_CONSTANT(1806195600)
#define AUTUMN G_GINT64_CONSTANT(1824944400)
static const HaZone berlin = {
    .name = "Europe/Berlin", .n = 3, .spans = {{0, HOUR}, {SPRING, 2 * HOUR}, {AUTUMN, HOUR}}};

static void a_window_has_its_own_clock(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *text;
        gint64 at_s, left_s;
    } rows[] = {
        {"sat 01:00-05:00 Europe/Berlin", SATURDAY, 4 * HOUR},
        {"sat 00:30-01:30; Europe/Berlin", SATURDAY - HOUR / 2, HOUR}, /* still Friday in UTC */
        {"mon-sun Europe/Berlin", SATURDAY, 7 * 24 * HOUR},
        {"sun 01:00-04:00 Europe/Berlin", SPRING - HOUR, 2 * HOUR}, /* the hour from 2 to 3 is left out */
        {"sun 02:00-03:00 Europe/Berlin", SPRING, 0},
        {"sun 02:30-04:00 Europe/Berlin", SPRING, HOUR},
        {"sun 01:00-04:00 Europe/Berlin", AUTUMN - 2 * HOUR, 4 * HOUR}, /* and comes twice */
        {"sun 02:00-02:30 Europe/Berlin", AUTUMN - HOUR, HOUR / 2},
        {"sun 02:00-02:30 Europe/Berlin", AUTUMN, HOUR / 2},
        {"sun 02:00-02:30 Europe/Berlin", AUTUMN - HOUR / 2, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaWindow window;
        if (!ha_window_parse(rows[i].text, &window))
            fail_msg("\"%s\" is not read", rows[i].text);
        assert_string_equal(window.zone_name, "Europe/Berlin");
        assert_int_equal(ha_window_left_s(&window, rows[i].at_s), 0); /* without the zone */
        window.zone = &berlin;
        if (ha_window_left_s(&window, rows[i].at_s) != rows[i].left_s)
            fail_msg("\"%s\" at %" G_GINT64_FORMAT ": %" G_GINT64_FORMAT, rows[i].text, rows[i].at_s,
                ha_window_left_s(&window, rows[i].at_s));
    }
}

static void the_next_window_is_found_across_a_change_of_the_clocks(void **state G_GNUC_UNUSED)
{
    HaWindow window;
    assert_true(ha_window_parse("mon 01:00-05:00 Europe/Berlin", &window));
    g_autofree char *lacks = ha_window_lacks_zone(&window);
    assert_non_null(strstr(lacks, "Europe/Berlin"));
    assert_int_equal(ha_window_next_s(&window, SPRING - 24 * HOUR, HOUR), 0);
    window.zone = &berlin;
    assert_null(ha_window_lacks_zone(&window));
    gint64 next_s = ha_window_next_s(&window, SPRING - 24 * HOUR, HOUR);
    assert_int_equal(next_s, SPRING + 22 * HOUR);
    g_autofree char *text = ha_window_text(&window, next_s);
    assert_string_equal(text, "mon 01:00 Europe/Berlin, which is sun 23:00 UTC");
}

static void what_is_no_zone_is_no_window(void **state G_GNUC_UNUSED)
{
    static const char *const wrong[] = {
        "sat 1-5 Berlin", "sat 1-5 /etc/passwd", "sat 1-5 ../UTC", "sat 1-5 Europe/Ber lin"};
    for (gsize i = 0; i < G_N_ELEMENTS(wrong); i++) {
        HaWindow window;
        if (ha_window_parse(wrong[i], &window))
            fail_msg("\"%s\" is read", wrong[i]);
    }
}

static void a_report_tells_it(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    assert_null(ha_update_said_of(report));
    g_autoptr(HaUpdateSaid) said = ha_update_said_new();
    said->order = 77;
    said->state = HA_UPDATE_SAID_DONE;
    said->reboot = g_strdup("a new kernel");
    for (guint i = 0; i < HA_UPDATE_CHANGES_TOLD + 5; i++)
        g_ptr_array_add(said->changes, g_strdup_printf("p%03u: 1 -> 2", i));
    g_ptr_array_add(said->kept, g_strdup("lib: 2 -> 3"));
    ha_update_said_fill(said, report);
    ha_report_sort(report);
    g_autoptr(HaUpdateSaid) heard = ha_update_said_of(report);
    assert_int_equal(heard->order, 77);
    assert_int_equal(heard->state, HA_UPDATE_SAID_DONE);
    assert_string_equal(heard->reboot, "a new kernel");
    assert_int_equal(heard->changes->len, HA_UPDATE_CHANGES_TOLD);
    assert_int_equal(heard->n_changes, HA_UPDATE_CHANGES_TOLD + 5);
    assert_string_equal(heard->changes->pdata[0], "p000: 1 -> 2");
    assert_int_equal(heard->n_kept, 1);
    assert_string_equal(heard->kept->pdata[0], "lib: 2 -> 3");
}

/* ---- records ---- */

static HaNote *add(GPtrArray *notes, HaNoteKind kind, gint64 time_s, const char *node, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->time_s = time_s;
    note->node = g_strdup(node);
    note->text = g_strdup(text);
    g_ptr_array_add(notes, note);
    return note;
}

static void add_move(
    GPtrArray *notes, gint64 time_s, const char *vm, const char *from, const char *to, guint32 pause_ms)
{
    HaNote *note = add(notes, HA_NOTE_MOVE_LANDED, time_s, NULL, NULL);
    note->vm = g_strdup(vm);
    note->from = g_strdup(from);
    note->to = g_strdup(to);
    note->reason = HA_REASON_DRAIN;
    note->transfer = ha_transfer_new(vm, to);
    note->transfer->pause_ms = pause_ms;
}

static void events_make_a_record(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    add(notes, HA_NOTE_UPDATE_HOST_DONE, 5, "node9", NULL); /* the rest of one whose beginning is forgotten */
    add(notes, HA_NOTE_UPDATE_BEGUN, 100, NULL, "root@node1: node1, node2")->value = 99;
    add(notes, HA_NOTE_UPDATE_STEP, 101, "node2", "its turn has come");
    add_move(notes, 110, "web1", "node2", "node1", 200);
    add_move(notes, 111, "db1", "node2", "node1", 900);
    add_move(notes, 112, "other", "node1", "node3", 5000); /* by somebody else */
    add(notes, HA_NOTE_DRAIN_DONE, 120, "node2", NULL);
    add(notes, HA_NOTE_UPDATE_HALTED, 130, "node2", "a package is broken");
    HaNote *installed = add(notes, HA_NOTE_UPDATE_INSTALLED, 150, "node2", "1 package changed");
    installed->changes = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(installed->changes, g_strdup("libc6: 1 -> 2"));
    installed->kept = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(installed->kept, g_strdup("lib: 2 -> 3"));
    add(notes, HA_NOTE_DRAIN_DONE, 190, "node2", NULL); /* told again after its boot */
    add(notes, HA_NOTE_RETURN_BEGUN, 220, "node2", NULL);
    add_move(notes, 225, "web1", "node1", "node2", 300);
    add(notes, HA_NOTE_UPDATE_HOST_DONE, 230, "node2", NULL);
    add(notes, HA_NOTE_UPDATE_DONE, 231, NULL, "1 host updated");
    add(notes, HA_NOTE_UPDATE_BEGUN, 300, NULL, "root@node1: node1");
    add(notes, HA_NOTE_UPDATE_HALTED, 310, "node1", "it is off");
    g_autoptr(GPtrArray) records = ha_update_records(notes);
    assert_int_equal(records->len, 2);
    const HaUpdateRecord *first = records->pdata[0], *second = records->pdata[1];
    assert_int_equal(first->id, 99);
    assert_int_equal(first->ended_s, 231);
    assert_int_equal(first->hosts->len, 1);
    const HaUpdatedHost *host = first->hosts->pdata[0];
    assert_int_equal(host->empty_ms, 100000);
    assert_null(host->halted);
    assert_int_equal(host->packages->len, 1);
    assert_int_equal(host->kept->len, 1);
    assert_int_equal(host->pauses->len, 2);
    const HaUpdatePause *worst = host->pauses->pdata[0], *other = host->pauses->pdata[1];
    assert_string_equal(worst->vm, "db1");
    assert_int_equal(worst->pause_ms, 900);
    assert_int_equal(other->pause_ms, 300);
    assert_true(second->halted && !second->ended_s);
    assert_string_equal(((const HaUpdatedHost *)second->hosts->pdata[0])->halted, "it is off");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_property_keeps_everything),
        cmocka_unit_test(odd_texts_are_none_or_read_as_far_as_they_go),
        cmocka_unit_test(windows),
        cmocka_unit_test(the_next_window_is_long_enough),
        cmocka_unit_test(a_window_has_its_own_clock),
        cmocka_unit_test(the_next_window_is_found_across_a_change_of_the_clocks),
        cmocka_unit_test(what_is_no_zone_is_no_window),
        cmocka_unit_test(a_report_tells_it),
        cmocka_unit_test(events_make_a_record),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
