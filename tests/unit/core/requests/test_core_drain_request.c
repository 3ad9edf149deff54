/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Drains as admins ask for them: several nodes at once, and with a note (agent/core/requests/ha_drain_request.h). */
#include <string.h>

#include "tests/unit/support/core_bench.h"

static void ask_drain(Bench *bench, const char *why, const char *const *more)
{
    HaRequest *request = ha_request_new(HA_REQUEST_DRAIN, 77);
    request->node = g_strdup("node1");
    request->why = g_strdup(why);
    request->by = g_strdup("root@node3");
    if (more)
        request->nodes = g_ptr_array_new_with_free_func(g_free);
    for (; more && *more; more++)
        g_ptr_array_add(request->nodes, g_strdup(*more));
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static HaWish wish_written(const Bench *bench, guint index)
{
    HaWish wish = {0};
    const HaChange *change = effect(bench, HA_EFFECT_CHANGE)->changes->pdata[index];
    assert_int_equal(change->kind, HA_CHANGE_WISH_SET);
    ha_wish_parse(change->value, &wish);
    return wish;
}

static guint pins_written(const Bench *bench, const char *to)
{
    const GPtrArray *changes = effect(bench, HA_EFFECT_CHANGE)->changes;
    guint n = 0;
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        n += change->kind == HA_CHANGE_PIN_SET && (!to || strcmp(change->node, to) == 0);
    }
    return n;
}

static const char *const two[] = {"node2", "node1", NULL};

/* Written one by one, the first node's VMs would set out for the second. */
static void several_are_one_change(void **state)
{
    Bench bench = bench_leading();
    ask_drain(&bench, NULL, two);
    HaWish first = wish_written(&bench, 0), second = wish_written(&bench, 1);
    assert_int_equal(first.kind, HA_WISH_DRAIN);
    assert_int_equal(second.kind, HA_WISH_DRAIN);
    assert_int_equal(pins_written(&bench, "node3"), 2);
    ha_wish_clear(&first);
    ha_wish_clear(&second);
    bench_free(&bench);
}

static void the_first_wave_shares_the_write(void **state)
{
    Bench bench = bench_leading();
    ask_drain(&bench, NULL, NULL);
    assert_int_equal(pins_written(&bench, NULL), 2);
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    const HaEffect *first = bench.effects->pdata[0];
    assert_int_equal(first->note->kind, HA_NOTE_DRAIN_BEGUN);
    assert_int_equal(((const HaEffect *)bench.effects->pdata[2])->note->kind, HA_NOTE_MOVE_BEGUN);
    bench_free(&bench);
}

static void a_move_in_flight(Bench *bench)
{
    fixture_vm(bench->world, "vm2")->pin = g_strdup("node2");
    give_config(bench);
}

static void a_failed_move(Bench *bench)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_FAILED);
    note->id = (bench->world->config->term << 32) + 9;
    note->vm = g_strdup("vm2");
    note->to = g_strdup("node2");
    step(bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

static void the_first_wave_may_have_to_wait(void **state)
{
    static void (*const reasons[])(Bench * bench) = {a_move_in_flight, a_failed_move};
    for (gsize i = 0; i < G_N_ELEMENTS(reasons); i++) {
        Bench bench = bench_leading();
        reasons[i](&bench);
        ask_drain(&bench, NULL, NULL);
        assert_int_equal(effect(&bench, HA_EFFECT_CHANGE)->changes->len, 1);
        bench_free(&bench);
    }
}

/* The rules have not seen the last write's result yet: what they make of it may be more urgent. */
static void a_request_that_waited_begins_no_wave(void **state)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_DRAIN, "node3", NULL);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    ask_drain(&bench, NULL, NULL);
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_int_equal(effect(&bench, HA_EFFECT_CHANGE)->changes->len, 1);
    bench_free(&bench);
}

static void their_plan_is_one(void **state)
{
    Bench bench = bench_leading();
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, (char *)"node1");
    g_ptr_array_add(nodes, (char *)"node2");
    g_autoptr(HaPlan) plan = ha_core_plan_drains(bench.core, nodes, NULL);
    assert_int_equal(plan->moves->len, 2);
    assert_int_equal(plan->n_blocked, 0);
    for (guint i = 0; i < plan->moves->len; i++)
        assert_string_equal(((const HaPlanMove *)plan->moves->pdata[i])->to, "node3");
    assert_null(plan->node);
    bench_free(&bench);
}

static void without_room_nothing_begins(void **state)
{
    static const char *const all[] = {"node2", "node3", NULL};
    Bench bench = bench_leading();
    ask_drain(&bench, NULL, all);
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "vm1 on node1 would have no target host"));
    assert_non_null(strstr(answer->text, "'hactl drain node1'"));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void an_unknown_one_is_named(void **state)
{
    static const char *const wrong[] = {"node2", "node9", NULL};
    Bench bench = bench_leading();
    ask_drain(&bench, NULL, wrong);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_UNKNOWN);
    assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "node9"));
    bench_free(&bench);
}

/* ---- the note ---- */

#define WHY "RAM, ticket=4711 100 % \"sûr\" restart=1"

static void show_wish(Bench *bench)
{
    HaWish *wish = &fixture_node(bench->world, "node1")->wish;
    ha_wish_clear(wish);
    *wish = wish_written(bench, 0);
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
}

/* Whatever it says: it stays one note, and changes nothing else of the drain. */
static void the_note_stays_text(void **state)
{
    Bench bench = bench_leading();
    ask_drain(&bench, WHY, NULL);
    show_wish(&bench);
    const HaWish *wish = &fixture_node(bench.world, "node1")->wish;
    assert_string_equal(wish->why, WHY);
    assert_string_equal(wish->by, "root@node3");
    assert_false(wish->restart);
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_BEGUN), 1);
    for (guint i = 0; i < bench.effects->len; i++) {
        const HaEffect *one = bench.effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->kind == HA_NOTE_DRAIN_BEGUN)
            assert_string_equal(one->note->text, "root@node3: " WHY);
    }
    bench_free(&bench);
}

/* The drain that was asked for again keeps its note; another one replaces it, and begins nothing anew. */
static void the_note_can_be_changed(void **state)
{
    Bench bench = bench_leading();
    a_failed_move(&bench); /* so the moves have a write of their own */
    ask_drain(&bench, WHY, NULL);
    show_wish(&bench);
    gint64 since_s = fixture_node(bench.world, "node1")->wish.since_s;
    guint64 moves = effect(&bench, HA_EFFECT_CHANGE)->id;
    bench.now_ms += 2000;
    ask_drain(&bench, "fan", NULL);
    give_done(&bench, moves, HA_DONE_REFUSED);
    give_config(&bench); /* the admin's word is next */
    HaWish wish = wish_written(&bench, 0);
    assert_string_equal(wish.why, "fan");
    assert_int_equal(wish.since_s, since_s);
    ha_wish_clear(&wish);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(several_are_one_change),
        cmocka_unit_test(the_first_wave_shares_the_write),
        cmocka_unit_test(the_first_wave_may_have_to_wait),
        cmocka_unit_test(a_request_that_waited_begins_no_wave),
        cmocka_unit_test(their_plan_is_one),
        cmocka_unit_test(without_room_nothing_begins),
        cmocka_unit_test(an_unknown_one_is_named),
        cmocka_unit_test(the_note_stays_text),
        cmocka_unit_test(the_note_can_be_changed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
