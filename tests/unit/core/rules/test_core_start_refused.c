/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that hosts refused for lack of memory is tried again when there is room. */
#include <string.h>

#include "agent/core/rules/ha_start_refused.h"
#include "tests/unit/support/core_bench.h"

/* vm1 is to run and runs nowhere: node1 to node3 refused it. Strangers take @mem_mib of each. */
static Bench bench_refused(guint64 mem_mib, const char *reason)
{
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        HaConfigPlace *place = fixture_place(bench.world, "vm1", node);
        place->active = FALSE;
        place->start_refusal = g_strdup(reason);
        fixture_says(bench.world, node, "stranger", HA_VM_RUNNING, mem_mib);
    }
    return bench;
}

/* Everybody reports, the CIB is read. Returns: clean-ups of vm1, each of which is done at once. */
static guint live(Bench *bench, guint seconds)
{
    guint n = 0;
    for (guint s = 0; s < seconds; s++) {
        bench->now_ms += 1000;
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *node = g_strdup_printf("node%u", i);
            give_report(bench, node);
            const HaEffect *cleanup = effect(bench, HA_EFFECT_CLEANUP);
            if (!cleanup)
                continue;
            assert_string_equal(cleanup->vm, "vm1");
            n++;
            give_done(bench, cleanup->id, HA_DONE_OK);
        }
        give_config(bench);
        assert_null(effect(bench, HA_EFFECT_CLEANUP));
    }
    return n;
}

static void it_waits_for_room(void **state)
{
    Bench bench = bench_refused(16000, HA_ROOM_REFUSAL "needs 512 MiB");
    assert_int_equal(live(&bench, 120), 0);
    fixture_says(bench.world, "node2", "stranger", HA_VM_RUNNING, 15000);
    assert_int_equal(live(&bench, 8), 1);
    bench_free(&bench);
}

/* After a power cut the hosts' network is up later than Pacemaker. */
static void it_waits_for_its_network(void **state)
{
    Bench bench = bench_refused(1000, HA_ROOM_MISSING "network 'lan' is not active");
    g_ptr_array_add(fixture_needs(bench.world, "vm1")->storage, g_strdup(HA_NEEDS_NETWORK "lan"));
    tell_needs(&bench);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(fixture_report(bench.world, node)->storage,
            ha_report_storage_new(HA_NEEDS_NETWORK "lan", FALSE, "it is not active"));
    }
    assert_int_equal(live(&bench, 120), 0);
    ((HaReportStorage *)fixture_report(bench.world, "node2")->storage->pdata[0])->ok = TRUE;
    assert_int_equal(live(&bench, 8), 1);
    bench_free(&bench);
}

/* Its storage is lost everywhere, then one host reaches it again. */
static void it_waits_for_its_storage(void **state)
{
    Bench bench = bench_refused(1000, HA_ROOM_NO_STORAGE "nbd://a:10809: no connection");
    g_ptr_array_add(fixture_needs(bench.world, "vm1")->storage, g_strdup("nbd://a:10809"));
    tell_needs(&bench);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(
            fixture_report(bench.world, node)->storage, ha_report_storage_new("nbd://a:10809", FALSE, "no connection"));
    }
    assert_int_equal(live(&bench, 120), 0);
    ((HaReportStorage *)fixture_report(bench.world, "node2")->storage->pdata[0])->ok = TRUE;
    assert_int_equal(live(&bench, 8), 1);
    bench_free(&bench);
}

/* The planner sees room, the hosts do not: 10 s, 20 s, 40 s, ... between tries. */
static void the_delay_grows(void **state)
{
    Bench bench = bench_refused(1000, HA_ROOM_REFUSAL "needs 512 MiB");
    assert_int_equal(live(&bench, 8), 0);
    assert_int_equal(live(&bench, 4), 1);
    assert_int_equal(live(&bench, 16), 0);
    assert_int_equal(live(&bench, 6), 1);
    assert_int_equal(live(&bench, 34), 0);
    assert_int_equal(live(&bench, 8), 1);
    assert_true(live(&bench, 3600) <= 14);
    bench_free(&bench);
}

static void other_failures_are_left_alone(void **state)
{
    Bench bench = bench_refused(1000, "its QEMU process 17 is alive");
    assert_int_equal(live(&bench, 60), 0);
    bench_free(&bench);
}

/* It runs on node3; node1 and node2 refused it. */
static void a_bar_goes_when_the_host_could_take_it(void **state)
{
    Bench bench = bench_refused(16000, HA_ROOM_REFUSAL "needs 512 MiB");
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node3");
    fixture_says(bench.world, "node3", "stranger", HA_VM_RUNNING, 100);
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    place->active = TRUE;
    place->failed = FALSE;
    assert_int_equal(live(&bench, 60), 0); /* node1 and node2 are as full as they were */
    fixture_says(bench.world, "node2", "stranger", HA_VM_RUNNING, 1000);
    assert_int_equal(live(&bench, 8), 1);
    bench_free(&bench);
}

/* Its disk is one host's own, and the planner sees no place: here for want of room. */
static void hosts_that_missed_its_disk_are_opened(void **state)
{
    Bench bench = bench_refused(16000, HA_ROOM_NO_DISK "its disk is on node3");
    assert_int_equal(live(&bench, 12), 1);
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node3");
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    place->active = TRUE;
    place->failed = FALSE;
    give_report(&bench, "node3");
    give_config(&bench);
    const HaEffect *cleanup = effect(&bench, HA_EFFECT_CLEANUP);
    assert_non_null(cleanup); /* at once, so that it can migrate with its disk */
    give_done(&bench, cleanup->id, HA_DONE_OK);
    assert_int_equal(live(&bench, 10), 0);
    bench_free(&bench);
}

/* virsh migrate past the cluster: the start that found it elsewhere bars no host. */
static void one_that_ran_elsewhere_may_go_back(void **state)
{
    Bench bench = bench_refused(1000, "node3 has it already; it is not started a second time");
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node3");
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    place->active = TRUE;
    place->failed = FALSE;
    give_report(&bench, "node1");
    give_report(&bench, "node3");
    give_config(&bench);
    assert_string_equal(
        effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1"); /* at once: it has nowhere else to go until then */
    bench_free(&bench);
}

/* Pacemaker recovers a VM on a host that is being drained when it has no other. */
static void a_host_of_last_resort_is_tried_too(void **state)
{
    Bench bench = bench_refused(16000, HA_ROOM_REFUSAL "needs 512 MiB");
    fixture_node(bench.world, "node2")->wish.kind = HA_WISH_DRAIN;
    assert_int_equal(live(&bench, 120), 0);
    fixture_says(bench.world, "node2", "stranger", HA_VM_RUNNING, 15000);
    assert_int_equal(live(&bench, 8), 1);
    bench_free(&bench);
}

static void what_is_being_started_is_left_alone(void **state)
{
    Bench bench = bench_refused(1000, HA_ROOM_REFUSAL "needs 512 MiB");
    fixture_place(bench.world, "vm1", "node2")->pending = HA_OP_START;
    assert_int_equal(live(&bench, 60), 0);
    bench_free(&bench);
}

static void what_is_stopped_is_left_alone(void **state)
{
    Bench bench = bench_refused(1000, HA_ROOM_REFUSAL "needs 512 MiB");
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    assert_int_equal(live(&bench, 60), 0);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_waits_for_room),
        cmocka_unit_test(it_waits_for_its_network),
        cmocka_unit_test(it_waits_for_its_storage),
        cmocka_unit_test(the_delay_grows),
        cmocka_unit_test(other_failures_are_left_alone),
        cmocka_unit_test(a_bar_goes_when_the_host_could_take_it),
        cmocka_unit_test(hosts_that_missed_its_disk_are_opened),
        cmocka_unit_test(one_that_ran_elsewhere_may_go_back),
        cmocka_unit_test(a_host_of_last_resort_is_tried_too),
        cmocka_unit_test(what_is_being_started_is_left_alone),
        cmocka_unit_test(what_is_stopped_is_left_alone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
