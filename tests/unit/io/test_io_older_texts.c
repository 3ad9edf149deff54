/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decoders fill in the fields that older hosts have only in their texts, and pass on those of newer ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/io/io_note_json.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_note.h"
#include "agent/wire/wire_pool.h"
#include "agent/wire/wire_report.h"

#include <string.h>

static gpointer sent(WireType *type, gconstpointer object)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    return wire_record_read(type, wire_record_put(arena, type, object));
}

static void assert_decoded(const HaNote *note, gboolean stop_requested, gboolean vm_down, const char *stays)
{
    g_autofree char *line = io_note_json_short(note);
    HaNote *decoded[] = {sent(&wire_note, note), io_note_json_read(line, strlen(line))};
    for (gsize i = 0; i < G_N_ELEMENTS(decoded); i++) {
        g_autoptr(HaNote) one = decoded[i];
        assert_int_equal(one->stop_requested, stop_requested);
        assert_int_equal(one->vm_down, vm_down);
        assert_int_equal(one->staying ? one->staying->len : 0, stays ? 1 : 0);
        if (stays)
            assert_string_equal(one->staying->pdata[0], stays);
    }
}

static void older_events_get_their_fields(void **state)
{
    assert_decoded(&(HaNote){.kind = HA_NOTE_VM_STATE, .text = (char *)"stop asked by root"}, TRUE, FALSE, NULL);
    assert_decoded(&(HaNote){.kind = HA_NOTE_MOVE_FAILED, .text = (char *)HA_NOTE_NOWHERE}, FALSE, TRUE, NULL);
    assert_decoded(&(HaNote){.kind = HA_NOTE_DRAIN_PARTIAL, .text = (char *)"db1: no room"}, FALSE, FALSE, "db1");
    assert_decoded(&(HaNote){.kind = HA_NOTE_ALARM, .text = (char *)"db1: " HA_NOTE_NOWHERE}, FALSE, FALSE, NULL);
}

static void newer_events_need_no_text(void **state)
{
    g_autoptr(GPtrArray) vms = g_ptr_array_new();
    g_ptr_array_add(vms, (char *)"a: b");
    assert_decoded(&(HaNote){.kind = HA_NOTE_VM_STATE, .stop_requested = TRUE}, TRUE, FALSE, NULL);
    assert_decoded(&(HaNote){.kind = HA_NOTE_MOVE_FAILED, .vm_down = TRUE}, FALSE, TRUE, NULL);
    assert_decoded(
        &(HaNote){.kind = HA_NOTE_DRAIN_PARTIAL, .text = (char *)"a: b: c", .staying = vms}, FALSE, FALSE, "a: b");
}

static void older_reports_get_their_fields(void **state)
{
    HaReportStorage *pool =
        sent(&wire_pool, &(HaReportStorage){.key = (char *)"dir:/a", .reason = (char *)HA_HANG_REASON});
    assert_true(pool->hangs);
    ha_record_free(wire_pool.record, pool);

    HaFact fact = {.id = (char *)"fence-login", .subject = (char *)"n1", .text = (char *)"x is not installed"};
    HaFact *older = sent(&wire_fact, &fact);
    fact.cause = HA_LOGIN_OTHER;
    HaFact *newer = sent(&wire_fact, &fact);
    assert_int_equal(older->cause, HA_LOGIN_NO_AGENT);
    assert_int_equal(newer->cause, HA_LOGIN_OTHER);
    ha_fact_free(older);
    ha_fact_free(newer);
}

static void an_older_plan_gets_its_fields(void **state)
{
    static const struct {
        const char *subject, *text;
        HaApplyKind kind;
        gboolean starts, defines, migrating;
    } rows[] = {
        {"vms.a", "to group default, is started", HA_APPLY_ADD, TRUE, TRUE, FALSE},
        {"vms.a", "new definition at its next start (memory)", HA_APPLY_CHANGE, FALSE, TRUE, FALSE},
        {"vms.a", "is being moved (queued)", HA_APPLY_REFUSE, FALSE, FALSE, TRUE},
        {"groups.a", "", HA_APPLY_ADD, FALSE, FALSE, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Hactl__ApplyLine line = {
            .kind = rows[i].kind, .subject = (char *)rows[i].subject, .text = (char *)rows[i].text};
        wire_apply_upgrade(&(Hactl__Apply){.n_lines = 1, .lines = (Hactl__ApplyLine *[]){&line}});
        assert_int_equal(line.starts, rows[i].starts);
        assert_int_equal(line.defines, rows[i].defines);
        assert_int_equal(line.migrating, rows[i].migrating);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(older_events_get_their_fields),
        cmocka_unit_test(newer_events_need_no_text),
        cmocka_unit_test(older_reports_get_their_fields),
        cmocka_unit_test(an_older_plan_gets_its_fields),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
