/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that an admin moved past the cluster: Pacemaker missed it where it was, and has not found it where it is. */
#include "tests/unit/support/core_bench.h"

/* vm1 runs on node3. Pacemaker's starts elsewhere were refused. */
static Bench bench_astray(void)
{
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        HaConfigPlace *place = fixture_place(bench.world, "vm1", node);
        place->active = FALSE;
        if (i < 3)
            place->start_refusal = g_strdup("node3 has it already; it is not started a second time");
    }
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    return bench;
}

/* Returns: how often within @seconds Pacemaker is told to look for it on all hosts; each look is over at once. */
static guint looks(Bench *bench, guint seconds)
{
    guint n = 0;
    for (guint s = 0; s < seconds * 3; s++) {
        bench->now_ms += 333;
        g_autofree char *node = g_strdup_printf("node%u", s % 3 + 1);
        give_report(bench, node);
        const HaEffect *probe = effect(bench, HA_EFFECT_PROBE);
        assert_null(effect(bench, HA_EFFECT_CLEANUP)); /* Pacemaker would start it once more, and be refused again */
        if (!probe)
            continue;
        assert_string_equal(probe->vm, "vm1");
        assert_null(probe->node);
        n++;
        give_done(bench, probe->id, HA_DONE_OK);
    }
    return n;
}

static void assert_left_alone(Bench *bench)
{
    give_config(bench);
    assert_int_equal(looks(bench, 60), 0);
    bench_free(bench);
}

static void pacemaker_is_told_to_look_for_it(void **state)
{
    Bench bench = bench_astray();
    give_config(&bench);
    assert_int_equal(looks(&bench, 2), 0);
    assert_int_equal(looks(&bench, 4), 1);
    assert_true(looks(&bench, 60) <= 12); /* it has not found it: again, at leisure */
    bench_free(&bench);
}

static void once_it_is_known_nothing_more_is_done(void **state)
{
    Bench bench = bench_astray();
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_clear_pointer(&fixture_place(bench.world, "vm1", node)->start_refusal, g_free);
    }
    fixture_place(bench.world, "vm1", "node3")->active = TRUE;
    assert_left_alone(&bench);
}

/* Found on its new host while it is still on record as running on the old one, it would be stopped there. */
static void pacemaker_first_has_to_miss_it(void **state)
{
    Bench bench = bench_astray();
    fixture_place(bench.world, "vm1", "node1")->active = TRUE;
    assert_left_alone(&bench);
}

static void what_pacemaker_is_starting_is_left_alone(void **state)
{
    Bench bench = bench_astray();
    fixture_place(bench.world, "vm1", "node2")->pending = HA_OP_START;
    assert_left_alone(&bench);
}

/* It was started by hand: Pacemaker would stop it as soon as it knew. */
static void what_is_to_be_stopped_is_left_alone(void **state)
{
    Bench bench = bench_astray();
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    assert_left_alone(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pacemaker_is_told_to_look_for_it),
        cmocka_unit_test(once_it_is_known_nothing_more_is_done),
        cmocka_unit_test(pacemaker_first_has_to_miss_it),
        cmocka_unit_test(what_pacemaker_is_starting_is_left_alone),
        cmocka_unit_test(what_is_to_be_stopped_is_left_alone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
