/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM whose image is locked waits for as long as the hosts see the lock, and no longer. */
#include <string.h>

#include "agent/core/rules/ha_unmet.h"
#include "agent/core/storage/ha_lock.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/plan/ha_bar.h"
#include "tests/unit/support/core_bench.h"

#define IMAGE "/srv/vms/a/very/long/path/vm1.qcow2"
#define REFUSAL HA_ROOM_LOCKED ".../vm1.qcow2 is locked"

static const char *const NODES[] = {"node1", "node2", "node3"};

static void refuse(Bench *bench, const char *vm)
{
    fixture_silent(bench->world, "node1", vm);
    for (guint i = 0; i < G_N_ELEMENTS(NODES); i++) {
        HaConfigPlace *place = fixture_place(bench->world, vm, NODES[i]);
        place->active = FALSE;
        place->start_refusal = g_strdup(REFUSAL);
    }
}

/* @node: NULL for all. */
static void finds(Bench *bench, const char *node, HaLockState lock)
{
    for (guint i = 0; i < G_N_ELEMENTS(NODES); i++) {
        GPtrArray *facts = fixture_report(bench->world, NODES[i])->facts;
        if (node && !g_str_equal(node, NODES[i]))
            continue;
        g_ptr_array_set_size(facts, 0);
        g_ptr_array_add(facts, ha_fact_new(HA_LOCK_FACT, "vm1", lock == HA_LOCK_FREE ? NULL : IMAGE, lock));
        g_ptr_array_add(facts, ha_fact_new(HA_LOCK_FACT, "vm2", lock == HA_LOCK_FREE ? NULL : IMAGE, lock));
    }
}

/* Returns: the clean-ups of the last step, which are done at once. */
static guint finish_cleanups(Bench *bench)
{
    guint n = 0;
    for (guint i = 0; i < bench->effects->len; i++)
        n += ((const HaEffect *)bench->effects->pdata[i])->kind == HA_EFFECT_CLEANUP;
    if (n)
        give_done(bench, bench->core->tool_effect, HA_DONE_OK);
    return n;
}

static guint live(Bench *bench, guint seconds)
{
    guint n = 0;
    for (guint s = 0; s < seconds; s++) {
        bench->now_ms += 1000;
        for (guint i = 0; i < G_N_ELEMENTS(NODES); i++) {
            give_report(bench, NODES[i]);
            n += finish_cleanups(bench);
        }
        give_config(bench);
        n += finish_cleanups(bench);
    }
    return n;
}

static void it_starts_when_one_host_finds_the_lock_free(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    finds(&bench, NULL, HA_LOCK_HELD);
    assert_int_equal(live(&bench, 700), 0);
    finds(&bench, NULL, HA_LOCK_BLOCKED);
    assert_int_equal(live(&bench, 60), 0);
    finds(&bench, "node3", HA_LOCK_FREE);
    assert_int_equal(live(&bench, 1), 1);
    bench_free(&bench);
}

static void all_vms_of_a_host_start_together(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    refuse(&bench, "vm2");
    finds(&bench, NULL, HA_LOCK_HELD);
    assert_int_equal(live(&bench, 30), 0);
    finds(&bench, "node2", HA_LOCK_FREE);
    give_report(&bench, "node2");
    assert_int_equal(finish_cleanups(&bench), 2);
    bench_free(&bench);
}

/* sanlock's, for example; or the hosts report nothing. The interval does not grow. */
static void an_invisible_lock_is_tried_every_few_seconds(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    assert_int_equal(live(&bench, 4), 0);
    assert_in_range(live(&bench, 50), 9, 11);
    finds(&bench, NULL, HA_LOCK_FREE);
    assert_in_range(live(&bench, 200), 39, 41);
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    assert_int_equal(live(&bench, 60), 0);
    bench_free(&bench);
}

/* The lock ended while Pacemaker went from host to host. */
static void no_host_stays_barred_once_it_runs(void **state)
{
    Bench bench = bench_leading();
    fixture_place(bench.world, "vm1", "node2")->start_refusal = g_strdup(REFUSAL);
    assert_int_equal(live(&bench, 1), 1);
    bench_free(&bench);
}

/* The lock of vm2 has just ended, and that of vm1, which starts before it, has not. */
static Bench with_start_order(void)
{
    Bench bench = bench_leading();
    static const char *const vms[] = {"vm1", "vm2"}, *const groups[] = {"db", "web"};
    for (guint i = 0; i < G_N_ELEMENTS(vms); i++) {
        HaGroup *group = ha_group_new(groups[i]);
        HaConfigVm *vm = fixture_vm(bench.world, vms[i]);
        if (i > 0)
            g_ptr_array_add(group->after, g_strdup(groups[0]));
        ha_sorted_put(bench.world->config->groups, group);
        g_free(vm->group);
        vm->group = g_strdup(groups[i]);
        refuse(&bench, vms[i]);
    }
    finds(&bench, NULL, HA_LOCK_HELD);
    assert_int_equal(live(&bench, 30), 0);
    GPtrArray *facts = fixture_report(bench.world, "node2")->facts;
    g_ptr_array_remove_index(facts, 1);
    g_ptr_array_add(facts, ha_fact_new(HA_LOCK_FACT, "vm2", NULL, HA_LOCK_FREE));
    return bench;
}

static void the_start_order_holds_when_the_locks_end_one_by_one(void **state)
{
    Bench bench = with_start_order();
    assert_int_equal(live(&bench, 20), 0);
    finds(&bench, "node2", HA_LOCK_FREE);
    give_report(&bench, "node2");
    assert_string_equal(bench.core->tool_vm, "vm1");
    assert_int_equal(finish_cleanups(&bench), 1);
    for (guint i = 0; i < G_N_ELEMENTS(NODES); i++)
        g_clear_pointer(&fixture_place(bench.world, "vm1", NODES[i])->start_refusal, g_free);
    give_config(&bench);
    assert_string_equal(bench.core->tool_vm, "vm2");
    bench_free(&bench);
}

static void a_lock_that_stays_delays_later_groups_by_a_minute(void **state)
{
    Bench bench = with_start_order();
    assert_int_equal(live(&bench, 59), 0);
    assert_int_equal(live(&bench, 3), 1);
    bench_free(&bench);
}

static void a_cleanup_that_waits_for_a_lost_host_holds_up_no_retry(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    finds(&bench, NULL, HA_LOCK_HELD);
    assert_int_equal(live(&bench, 30), 0);
    ha_tool_run(bench.core, bench.effects, HA_EFFECT_CLEANUP, "vm2", NULL);
    finds(&bench, "node2", HA_LOCK_FREE);
    assert_int_equal(live(&bench, 10), 0);
    give_members(&bench, 2, TRUE);
    assert_int_equal(live(&bench, HA_STABLE_MS / 1000 - 1), 0);
    assert_int_equal(live(&bench, 2), 1);
    bench_free(&bench);
}

static void the_admin_is_told_the_whole_path(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    HaConfigPlace *first = fixture_place(bench.world, "vm1", "node1");
    g_free(first->start_refusal);
    first->start_refusal = g_strdup(HA_ROOM_REFUSAL "needs 512 MiB");
    finds(&bench, NULL, HA_LOCK_HELD);
    g_auto(HaUnmet) unmet = ha_unmet_of(bench.world, fixture_vm(bench.world, "vm1"));
    assert_non_null(strstr(unmet.why, IMAGE " is locked"));
    assert_non_null(strstr(unmet.remedy, "starts automatically"));
    bench_free(&bench);
}

static void the_lock_stays_the_reason_between_two_attempts(void **state)
{
    Bench bench = bench_leading();
    refuse(&bench, "vm1");
    finds(&bench, "node2", HA_LOCK_FREE);
    for (guint i = 0; i < G_N_ELEMENTS(NODES); i++)
        g_clear_pointer(&fixture_place(bench.world, "vm1", NODES[i])->start_refusal, g_free);
    g_auto(HaUnmet) unmet = ha_unmet_of(bench.world, fixture_vm(bench.world, "vm1"));
    assert_non_null(strstr(unmet.why, "an image was locked"));
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_lock_stays_the_reason_between_two_attempts),
        cmocka_unit_test(it_starts_when_one_host_finds_the_lock_free),
        cmocka_unit_test(all_vms_of_a_host_start_together),
        cmocka_unit_test(an_invisible_lock_is_tried_every_few_seconds),
        cmocka_unit_test(no_host_stays_barred_once_it_runs),
        cmocka_unit_test(the_start_order_holds_when_the_locks_end_one_by_one),
        cmocka_unit_test(a_lock_that_stays_delays_later_groups_by_a_minute),
        cmocka_unit_test(a_cleanup_that_waits_for_a_lost_host_holds_up_no_retry),
        cmocka_unit_test(the_admin_is_told_the_whole_path),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
