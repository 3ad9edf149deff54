/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Terms: who leads from when, and what a new leader makes of what the last one left. */
#include <string.h>

#include "agent/core/ha_leader.h"
#include "tests/unit/support/core_bench.h"

/* ---- terms ---- */

static void writes_bear_the_term_that_was_taken(void **state)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(change);
    assert_int_equal(change->term, 1);
    bench_free(&bench);
}

static void a_lost_term_is_taken_anew(void **state)
{
    Bench bench = bench_leading();
    bench.now_ms += 10000;
    bench.world->config->term = 5; /* somebody led in between */
    give_config(&bench);
    const HaEffect *term = effect(&bench, HA_EFFECT_TERM);
    assert_non_null(term);
    assert_int_equal(term->term, 5);
    bench_free(&bench);
}

static void a_cib_from_before_the_term_does_not_stall_the_leader(void **state)
{
    Bench bench = bench_leading();
    bench.world->config->term = 0;
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_TERM));
    assert_true(ha_core_next_deadline(bench.core) <= bench.now_ms + 5000);
    bench.now_ms += 5000;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    take_term(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_LEADER), 0); /* the group has notes of term 1 */
    bench.now_ms += 2000;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    take_term(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_LEADER), 2); /* that of term 1 repeated, and the new one */
    hear_leader(&bench);
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_int_equal(effect(&bench, HA_EFFECT_CHANGE)->term, 2);
    bench_free(&bench);
}

static void a_term_that_was_refused_is_not_hammered(void **state)
{
    Bench bench = bench_new();
    give_members(&bench, 3, TRUE);
    give_config(&bench);
    give_done(&bench, effect(&bench, HA_EFFECT_TERM)->id, HA_DONE_REFUSED);
    assert_null(effect(&bench, HA_EFFECT_TERM));
    gint64 at_ms = ha_core_next_deadline(bench.core);
    assert_true(at_ms > bench.now_ms && at_ms <= bench.now_ms + 5000);
    bench.now_ms = at_ms;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    assert_non_null(effect(&bench, HA_EFFECT_TERM));
    bench_free(&bench);
}

static void a_term_whose_answer_is_lost_is_found_in_the_cib(void **state)
{
    for (guint own = 0; own < 2; own++) {
        Bench bench = bench_new();
        give_members(&bench, 3, TRUE);
        give_config(&bench);
        guint64 id = effect(&bench, HA_EFFECT_TERM)->id;
        bench.world->config->term++;
        g_free(bench.world->config->term_owner);
        bench.world->config->term_owner = g_strdup(own ? "node1" : "node2");
        give_config(&bench);
        assert_true(!own || ha_core_next_deadline(bench.core) <= bench.now_ms + 2000);
        bench.now_ms += 2000;
        step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
        assert_int_equal(notes_of(&bench, HA_NOTE_LEADER), own);
        if (own) {
            hear_leader(&bench);
            give_done(&bench, id, HA_DONE_TIMED_OUT);
            assert_null(effect(&bench, HA_EFFECT_TERM));
            ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
            assert_int_equal(effect(&bench, HA_EFFECT_CHANGE)->term, 1);
        }
        bench_free(&bench);
    }
}

/* Until its word has come round, what the former leader said last may still be on its way. */
static void a_term_begins_when_the_group_has_heard_of_it(void **state)
{
    Bench bench = bench_new();
    HaNote *begun = ha_note_new(HA_NOTE_MOVE_BEGUN), *landed = ha_note_new(HA_NOTE_MOVE_LANDED);
    begun->id = 3;
    landed->id = 4;
    begun->vm = g_strdup("vm1");
    landed->vm = g_strdup("vm1");
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = begun});
    give_members(&bench, 3, TRUE);
    give_config(&bench);
    take_term(&bench);
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_int_equal(bench.effects->len, 0);
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = landed});
    assert_int_equal(bench.effects->len, 0);
    hear_leader(&bench);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE)); /* the request that waited */
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED) + notes_of(&bench, HA_NOTE_MOVE_FAILED), 0);
    bench_free(&bench);
}

static void a_word_that_was_lost_is_said_again(void **state)
{
    Bench bench = bench_new();
    give_members(&bench, 3, TRUE);
    give_config(&bench);
    take_term(&bench);
    gint64 at_ms = ha_core_next_deadline(bench.core);
    assert_true(at_ms > bench.now_ms && at_ms <= bench.now_ms + HA_REPEAT_MS);
    bench.now_ms += HA_REPEAT_MS;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    assert_int_equal(notes_of(&bench, HA_NOTE_LEADER), 1);
    bench_free(&bench);
}

/* It was cut off, and is the oldest: node2 has led meanwhile, and repeats what it said. */
static void who_comes_back_leads_when_it_knows_what_was_said(void **state)
{
    for (guint heard = 0; heard < 2; heard++) {
        Bench bench = bench_new();
        fixture_report(bench.world, "node2")->newest_note = (4ull << 32) + 2;
        give_members(&bench, 3, TRUE);
        give_report(&bench, "node2");
        give_config(&bench);
        assert_true(ha_core_is_leader(bench.core));
        assert_null(effect(&bench, HA_EFFECT_TERM));
        for (guint i = 1; heard && i <= 2; i++) {
            assert_null(effect(&bench, HA_EFFECT_TERM));
            HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
            note->id = (4ull << 32) + i;
            step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
        }
        if (!heard) { /* nobody is left who repeats it */
            assert_true(ha_core_next_deadline(bench.core) <= bench.now_ms + HA_LEADER_PATIENCE_MS);
            bench.now_ms += HA_LEADER_PATIENCE_MS;
            step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
        }
        assert_non_null(effect(&bench, HA_EFFECT_TERM));
        bench_free(&bench);
    }
}

/* ---- a leader that stood still ---- */

static void hear_other_leader(Bench *bench, guint64 term, const char *node)
{
    HaNote *note = ha_note_new(HA_NOTE_LEADER);
    note->id = (term << 32) + 1;
    note->value = term;
    note->node = g_strdup(node);
    step(bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

/* What was asked before the group heard of it again is the other leader's to do. */
static void who_was_passed_over_follows_until_it_is_heard(void **state)
{
    Bench bench = bench_leading();
    bench.now_ms += 60000;
    hear_other_leader(&bench, 2, "node2");
    assert_string_equal(ha_core_leader(bench.core), "node2");
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_int_equal(bench.effects->len, 0);
    give_report(&bench, "node1");
    assert_string_equal(ha_core_leader(bench.core), "node1");
    give_done(&bench, effect(&bench, HA_EFFECT_TERM)->id, HA_DONE_REFUSED); /* the CIB's picture was old */
    bench.world->config->term = 2;
    g_free(bench.world->config->term_owner);
    bench.world->config->term_owner = g_strdup("node2");
    bench.now_ms += 10000;
    give_config(&bench);
    assert_int_equal(effect(&bench, HA_EFFECT_TERM)->term, 2);
    take_term(&bench);
    hear_leader(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* What lies in its queue was asked of others. Its own last report may lie there, too: that is no sign of life. */
static void who_stood_still_leads_nothing_until_it_is_heard(void **state)
{
    Bench bench = bench_leading();
    bench.now_ms += HA_LEADER_SILENCE_MS;
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_null(ha_core_leader(bench.core));
    assert_int_equal(bench.effects->len, 0);
    HaReport *old = ha_report_new("node1", 1), *new = ha_report_new("node1", 1);
    old->time_s = (bench.now_ms - HA_LEADER_SILENCE_MS) / 1000;
    new->time_s = bench.now_ms / 1000;
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = old});
    assert_false(ha_core_is_leader(bench.core));
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = new});
    assert_true(ha_core_is_leader(bench.core));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* The CIB's picture may lag behind the group: under its old term nobody takes its notes in, and each would be said
 * again at every step. */
static void nothing_is_said_under_a_term_that_is_over(void **state)
{
    Bench bench = bench_leading();
    HaNote *begun = ha_note_new(HA_NOTE_MOVE_BEGUN);
    begun->id = (2ull << 32) + 5;
    begun->vm = g_strdup("vm1");
    begun->from = g_strdup("node3");
    begun->to = g_strdup("node1"); /* where it runs: its end is to be said, by somebody */
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = begun});
    for (guint i = 0; i < 5; i++) {
        assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED), 0);
        bench.now_ms += 100;
        step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    }
    bench_free(&bench);
}

/* ---- what a dead leader left unsaid ---- */

static void a_move_found_under_way_is_said_to_have_begun(void **state)
{
    Bench bench = bench_new();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_members(&bench, 3, TRUE);
    give_config(&bench);
    take_term(&bench);
    hear_leader(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 1);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 0);
    bench_free(&bench);
}

static void an_end_that_nobody_said_is_said(void **state)
{
    Bench bench = bench_new();
    HaNote *begun = ha_note_new(HA_NOTE_MOVE_BEGUN);
    begun->id = 3;
    begun->vm = g_strdup("vm1");
    begun->from = g_strdup("node3");
    begun->to = g_strdup("node1");
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = begun});
    give_members(&bench, 3, TRUE);
    give_config(&bench);
    take_term(&bench);
    hear_leader(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED), 1); /* it runs where it was to go */
    bench_free(&bench);
}

/* The former leader asked for the end of a move that had not begun, and died: with the pin goes the mark, or the VM's
 * next migration would end before it has begun. */
static void a_pin_that_is_revoked_takes_the_cancel_mark_along(void **state)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    fixture_node(bench.world, "node2")->state = HA_NODE_OFFLINE;
    give_config(&bench);
    const HaChange *clear = effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0];
    assert_int_equal(clear->kind, HA_CHANGE_PIN_CLEAR);
    assert_string_equal(clear->node, "node2"); /* should it be back by then, the pin stays */
    assert_string_equal(effect(&bench, HA_EFFECT_UNCANCEL)->vm, "vm1");
    assert_string_equal(effect(&bench, HA_EFFECT_UNCANCEL)->node, "node1");
    bench_free(&bench);
}

static void a_newcomer_hears_what_was_said_even_before_the_term(void **state)
{
    Bench bench = bench_new();
    HaNote *note = ha_note_new(HA_NOTE_DRAIN_BEGUN);
    note->id = 3;
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
    give_members(&bench, 2, TRUE);
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), 0);
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    g_ptr_array_add(members, ha_member_new(1, "node1", 1));
    g_ptr_array_add(members, ha_member_new(2, "node2", 2));
    g_ptr_array_add(members, ha_member_new(3, NULL, 0));
    step(&bench, (HaEvent){.kind = HA_EVENT_MEMBERS, .members = members, .quorate = TRUE});
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), 1);
    bench_free(&bench);
}

static HaMember *member(guint32 id, gboolean spoken, guint64 joined)
{
    g_autofree char *name = spoken ? g_strdup_printf("node%u", id) : NULL;
    return ha_member_new(id, name, joined);
}

static void give_two(Bench *bench, HaMember *first, HaMember *second, gboolean quorate)
{
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    g_ptr_array_add(members, first);
    g_ptr_array_add(members, second);
    step(bench, (HaEvent){.kind = HA_EVENT_MEMBERS, .members = members, .quorate = quorate});
}

/* node3 comes back as node2 goes, which led: it may be the oldest, and would tell the end of a move once more. */
static void a_newcomer_hears_what_was_said_though_the_leader_is_lost(void **state)
{
    (void)state;
    Bench bench = bench_new();
    HaNote *note = ha_note_new(HA_NOTE_DRAIN_BEGUN);
    note->id = 3;
    give_two(&bench, member(1, TRUE, 2), member(2, TRUE, 1), TRUE);
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
    assert_string_equal(ha_core_leader(bench.core), "node2");
    give_two(&bench, member(1, TRUE, 2), member(3, FALSE, 0), TRUE);
    assert_null(ha_core_leader(bench.core));
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), 1);
    bench_free(&bench);
}

/* node3 has joined, and node2 is lost before it has told it anything. node3 is the oldest, so it leads. */
static void a_new_leader_hears_what_it_has_missed(void **state)
{
    (void)state;
    for (guint64 known = 2; known <= 3; known++) {
        Bench bench = bench_new();
        HaNote *note = ha_note_new(HA_NOTE_DRAIN_BEGUN);
        note->id = 3;
        give_two(&bench, member(1, TRUE, 3), member(2, TRUE, 1), TRUE);
        step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
        fixture_report(bench.world, "node3")->newest_note = known;
        give_two(&bench, member(1, TRUE, 3), member(3, TRUE, 2), TRUE);
        assert_string_equal(ha_core_leader(bench.core), "node3");
        give_report(&bench, "node3");
        assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), known < 3 ? 1 : 0);
        bench.now_ms += HA_LEADER_PATIENCE_MS; /* it waits no longer */
        give_report(&bench, "node3");
        assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), 0);
        bench_free(&bench);
    }
}

/* It comes from a side without quorum, and is the oldest. The others' leader does what is asked until they have heard
 * it: a request between their reports and its own has one answer. */
static void who_joins_others_leads_when_they_have_heard_it(void **state)
{
    (void)state;
    Bench bench = bench_new();
    give_two(&bench, member(1, TRUE, 1), member(3, TRUE, 2), FALSE);
    give_two(&bench, member(1, TRUE, 1), member(2, FALSE, 0), TRUE);
    give_two(&bench, member(1, TRUE, 1), member(2, TRUE, 3), TRUE);
    assert_false(ha_core_is_leader(bench.core));
    give_report(&bench, "node1");
    assert_true(ha_core_is_leader(bench.core));
    bench_free(&bench);
}

/* The answer to the write that began it was lost. */
static void a_guest_that_is_asked_to_go_off_for_a_move_tells_of_it(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1, .restart = TRUE};
    fixture_vm(bench.world, "vm1")->off = (HaOff){.since_s = bench.now_ms / 1000,
        .until_s = bench.now_ms / 1000 + 280,
        .by = g_strdup("admin"),
        .with = g_strdup("node1"),
        .to = g_strdup("node2")};
    give_config(&bench);
    guint found = 0;
    for (guint i = 0; i < bench.effects->len; i++) {
        const HaNote *note = ((const HaEffect *)bench.effects->pdata[i])->note;
        found += note && note->kind == HA_NOTE_MOVE_BEGUN && strcmp(note->vm, "vm1") == 0 &&
                 strcmp(note->from, "node1") == 0 && strcmp(note->to, "node2") == 0;
    }
    assert_int_equal(found, 1);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 0);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(writes_bear_the_term_that_was_taken),
        cmocka_unit_test(a_lost_term_is_taken_anew),
        cmocka_unit_test(a_cib_from_before_the_term_does_not_stall_the_leader),
        cmocka_unit_test(a_term_that_was_refused_is_not_hammered),
        cmocka_unit_test(a_term_whose_answer_is_lost_is_found_in_the_cib),
        cmocka_unit_test(a_term_begins_when_the_group_has_heard_of_it),
        cmocka_unit_test(a_word_that_was_lost_is_said_again),
        cmocka_unit_test(who_comes_back_leads_when_it_knows_what_was_said),
        cmocka_unit_test(who_was_passed_over_follows_until_it_is_heard),
        cmocka_unit_test(who_stood_still_leads_nothing_until_it_is_heard),
        cmocka_unit_test(nothing_is_said_under_a_term_that_is_over),
        cmocka_unit_test(a_move_found_under_way_is_said_to_have_begun),
        cmocka_unit_test(an_end_that_nobody_said_is_said),
        cmocka_unit_test(a_pin_that_is_revoked_takes_the_cancel_mark_along),
        cmocka_unit_test(a_newcomer_hears_what_was_said_even_before_the_term),
        cmocka_unit_test(a_newcomer_hears_what_was_said_though_the_leader_is_lost),
        cmocka_unit_test(a_new_leader_hears_what_it_has_missed),
        cmocka_unit_test(who_joins_others_leads_when_they_have_heard_it),
        cmocka_unit_test(a_guest_that_is_asked_to_go_off_for_a_move_tells_of_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
