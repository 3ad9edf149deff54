/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Storage that a host has lost (agent/core/rules/ha_storage_lost.h). vm1 lies on pool a, vm2 on pool b; both run on
 * node1. */
#include <string.h>

#include "agent/core/rules/ha_storage_lost.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

#define DELAY_MS (HA_STORAGE_DELAY_DEFAULT_S * (gint64)1000)
#define POOL_A "nbd://a:10809"
#define POOL_B "nbd://b:10809"

static void say_storage(Bench *bench, const char *node, const char *key, gboolean ok)
{
    GPtrArray *storage = fixture_report(bench->world, node)->storage;
    HaReportStorage *said = ha_sorted_find(storage, key);
    if (said)
        said->ok = ok;
    else
        ha_sorted_put(storage, ha_report_storage_new(key, ok, "no connection"));
}

static void give_reports(Bench *bench)
{
    give_report(bench, "node2");
    give_report(bench, "node3");
    give_report(bench, "node1"); /* last: its effects are looked at */
}

static Bench bench_with(HaOnStorageLoss policy)
{
    Bench bench = bench_leading();
    HaGroup *group = ha_group_new("web");
    group->on_storage_loss = policy;
    ha_sorted_put(bench.world->config->groups, group);
    g_ptr_array_add(fixture_needs(bench.world, "vm1")->storage, g_strdup(POOL_A));
    g_ptr_array_add(fixture_needs(bench.world, "vm2")->storage, g_strdup(POOL_B));
    tell_needs(&bench);
    g_free(fixture_vm(bench.world, "vm1")->group);
    fixture_vm(bench.world, "vm1")->group = g_strdup("web");
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        say_storage(&bench, node, POOL_A, TRUE);
        say_storage(&bench, node, POOL_B, TRUE);
    }
    give_config(&bench);
    give_reports(&bench);
    return bench;
}

static void vm1_is(Bench *bench, HaVmState state)
{
    fixture_says(bench->world, "node1", "vm1", state, 512);
}

static void wait_ms(Bench *bench, gint64 ms)
{
    for (gint64 end_ms = bench->now_ms + ms; bench->now_ms < end_ms;) {
        give_report(bench, "node2");
        give_report(bench, "node3");
        bench->now_ms += MIN(2000, end_ms - bench->now_ms);
        give_report(bench, "node1"); /* time passes with it: what follows is among its effects */
        if (effect(bench, HA_EFFECT_CHANGE) || effect(bench, HA_EFFECT_FENCE))
            return;
    }
}

static const char *said(const Bench *bench)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->kind == HA_NOTE_VM_STATE && strstr(one->note->text, "storage"))
            return one->note->text;
    }
    return "";
}

static const char *said_of(const Bench *bench, HaNoteKind kind)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->kind == kind)
            return one->note->text;
    }
    return "";
}

static void lose(Bench *bench)
{
    say_storage(bench, "node1", POOL_A, FALSE);
    vm1_is(bench, HA_VM_IO_ERROR);
    give_reports(bench);
}

static void failed_migrations_exclude_no_host_from_the_recovery(void **state)
{
    Bench bench = bench_with(HA_STORAGE_RESTART);
    for (guint i = 2; i <= 3; i++) {
        HaNote *failed = ha_note_new(HA_NOTE_MOVE_FAILED);
        failed->vm = g_strdup("vm1");
        failed->to = g_strdup_printf("node%u", i);
        ha_speak(bench.core, bench.effects, failed);
    }
    lose(&bench);
    wait_ms(&bench, DELAY_MS * 2);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void who_lost_it_is_restarted_elsewhere(void **state)
{
    Bench bench = bench_with(HA_STORAGE_RESTART);
    gint64 begun_ms = bench.now_ms;
    lose(&bench);
    wait_ms(&bench, DELAY_MS * 2);
    assert_int_equal(bench.now_ms - begun_ms, DELAY_MS);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1); /* vm2's storage is there */
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, HA_CHANGE_PIN_SET);
    assert_string_equal(change->vm, "vm1");
    assert_string_not_equal(change->node, "node1");
    assert_int_equal(change->mode, HA_MOVE_RESTART);
    assert_non_null(strstr(change->value, "restart storage "));
    bench_free(&bench);
}

/* The agent has it try again now and then: that is no recovery. */
static void a_blip_restarts_nothing(void **state)
{
    Bench bench = bench_with(HA_STORAGE_RESTART);
    lose(&bench);
    wait_ms(&bench, DELAY_MS - 4000);
    say_storage(&bench, "node1", POOL_A, TRUE);
    vm1_is(&bench, HA_VM_RUNNING);
    give_reports(&bench);
    lose(&bench);
    vm1_is(&bench, HA_VM_RUNNING); /* for a moment */
    wait_ms(&bench, 2000);
    vm1_is(&bench, HA_VM_IO_ERROR);
    wait_ms(&bench, DELAY_MS - 4000);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    wait_ms(&bench, 2000);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void who_runs_on_is_left_alone(void **state)
{
    Bench bench = bench_with(HA_STORAGE_RESTART);
    lose(&bench);
    vm1_is(&bench, HA_VM_RUNNING);
    wait_ms(&bench, DELAY_MS * 3);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);

    bench = bench_with(HA_STORAGE_RESTART);
    vm1_is(&bench, HA_VM_IO_ERROR); /* a full disk, say: its storage is there */
    wait_ms(&bench, DELAY_MS * 3);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void what_all_have_lost_moves_nothing_and_is_said(void **state)
{
    Bench bench = bench_with(HA_STORAGE_FENCE);
    say_storage(&bench, "node2", POOL_A, FALSE);
    say_storage(&bench, "node3", POOL_A, FALSE);
    lose(&bench);
    guint times = 0;
    for (guint i = 0; i < 60; i++) {
        wait_ms(&bench, 2000);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        assert_null(effect(&bench, HA_EFFECT_FENCE));
        times += strstr(said(&bench), "no host can access storage " POOL_A) != NULL;
    }
    assert_int_equal(times, 1);
    bench_free(&bench);
}

static void a_group_may_wait(void **state)
{
    Bench bench = bench_with(HA_STORAGE_WAIT);
    lose(&bench);
    guint times = 0;
    for (guint i = 0; i < 60; i++) {
        wait_ms(&bench, 2000);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        times += strstr(said(&bench), "the VM is waiting for it (its group has on_storage_loss=wait)") != NULL;
    }
    assert_int_equal(times, 1);
    bench_free(&bench);
}

static void a_group_may_have_its_host_fenced(void **state)
{
    Bench bench = bench_with(HA_STORAGE_FENCE);
    bench.fences = TRUE;
    give_config(&bench);
    lose(&bench);
    wait_ms(&bench, DELAY_MS);
    const HaEffect *fence = effect(&bench, HA_EFFECT_FENCE);
    assert_non_null(fence);
    assert_string_equal(fence->node, "node1");
    bench_free(&bench);

    bench = bench_with(HA_STORAGE_FENCE); /* those that are left would lose their quorum */
    bench.fences = TRUE;
    fixture_node(bench.world, "node3")->state = HA_NODE_OFFLINE;
    give_config(&bench);
    lose(&bench);
    wait_ms(&bench, DELAY_MS * 2);
    assert_null(effect(&bench, HA_EFFECT_FENCE));
    bench_free(&bench);
}

/* ---- storage that hangs: vm1 also has a disk on NFS ---- */

#define NFS "file:/srv/vms"
#define FOUND_MS 15000 /* from the pool's last good answer to the report that vm1 hangs */

static HaReportStorage *nfs_on(Bench *bench, const char *node)
{
    return ha_sorted_find(fixture_report(bench->world, node)->storage, NFS);
}

static Bench bench_on_nfs(HaOnStorageLoss policy, guint32 delay_s)
{
    Bench bench = bench_with(policy);
    bench.fences = TRUE;
    ((HaGroup *)ha_config_find_group(bench.world->config, "web"))->storage_loss_delay_s = delay_s;
    bench.now_ms += 1000;
    g_ptr_array_insert(fixture_needs(bench.world, "vm1")->storage, 0, g_strdup(NFS));
    tell_needs(&bench);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        say_storage(&bench, node, NFS, TRUE);
        nfs_on(&bench, node)->good_age_ms = 1;
    }
    give_config(&bench);
    give_reports(&bench);
    return bench;
}

static void nfs_hangs(Bench *bench, guint32 good_age_ms)
{
    HaReportStorage *pool = nfs_on(bench, "node1");
    pool->ok = FALSE;
    pool->good_age_ms = good_age_ms;
    g_free(pool->reason);
    pool->reason = g_strdup("no answer");
    pool->hangs = TRUE;
}

static void vm1_hangs(Bench *bench, guint32 good_age_ms)
{
    GPtrArray *facts = fixture_report(bench->world, "node1")->facts;
    nfs_hangs(bench, good_age_ms);
    g_ptr_array_add(facts, ha_fact_new(HA_HANG, "vm1", NFS, 0));
    ha_facts_sort(facts);
    give_reports(bench);
}

/* Returns: after how long the leader pinned a VM or fenced a host; -1: not within @ms. */
static gint64 acts_after_ms(Bench *bench, gint64 ms)
{
    for (gint64 passed_ms = 1000; passed_ms <= ms; passed_ms += 1000) {
        nfs_on(bench, "node1")->good_age_ms += 1000;
        bench->now_ms += 1000;
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *node = g_strdup_printf("node%u", i);
            give_report(bench, node);
            if (effect(bench, HA_EFFECT_CHANGE) || effect(bench, HA_EFFECT_FENCE))
                return passed_ms;
        }
    }
    return -1;
}

static void a_hang_counts_from_the_last_good_answer(void **state)
{
    static const struct {
        guint32 delay_s, good_age_ms;
        HaLibvirtState libvirt;
        gint64 after_ms;
    } rows[] = {
        {30, FOUND_MS, HA_LIBVIRT_OK, 30000 - FOUND_MS}, {30, FOUND_MS, HA_LIBVIRT_AWAY, 30000 - FOUND_MS},
        {120, FOUND_MS, HA_LIBVIRT_OK, 120000 - FOUND_MS},
        {30, 3600000, HA_LIBVIRT_OK, 10000}, /* the probe has failed for an hour, and the VM has worked until now */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_on_nfs(HA_STORAGE_RESTART, rows[i].delay_s);
        HaReport *report = fixture_report(bench.world, "node1");
        report->libvirt = rows[i].libvirt;
        if (rows[i].libvirt == HA_LIBVIRT_AWAY)
            g_ptr_array_set_size(report->vms, 0);
        vm1_hangs(&bench, rows[i].good_age_ms);
        assert_non_null(strstr(said_of(&bench, HA_NOTE_VM_STATE), "disk I/O is hanging"));
        assert_int_equal(acts_after_ms(&bench, 400000), rows[i].after_ms);
        const HaChange *change = effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0];
        assert_string_equal(change->vm, "vm1");
        assert_int_equal(change->mode, HA_MOVE_RESTART);
        bench_free(&bench);
    }
}

/* node1 reports progress every second, and the leader does nothing. */
static void stays_saturated_for(Bench *bench, gint64 ms)
{
    for (gint64 passed_ms = 0; passed_ms < ms; passed_ms += 1000) {
        nfs_on(bench, "node1")->good_age_ms = 0;
        assert_int_equal(acts_after_ms(bench, 1000), -1);
    }
}

static void the_delay_begins_when_saturated_storage_stops_making_progress(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 30);
    vm1_hangs(&bench, FOUND_MS);
    stays_saturated_for(&bench, 10 * DELAY_MS);
    assert_int_equal(acts_after_ms(&bench, 400000), DELAY_MS - 1000);
    bench_free(&bench);
}

static void a_guest_is_not_powered_off_while_its_storage_is_saturated(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 30);
    const HaView *view = ha_core_view(bench.core);
    vm1_hangs(&bench, 1000);
    assert_true(ha_guest_off_possible(view, ha_config_find_vm(view->config, "vm1")));
    fixture_vm(bench.world, "vm1")->off = (HaOff){view->now_s, view->now_s + 5, .by = g_strdup("admin")};
    give_config(&bench);
    assert_non_null(strstr(said_of(&bench, HA_NOTE_VM_STATE), "more time to shut down"));
    stays_saturated_for(&bench, 10 * DELAY_MS);
    assert_in_range(acts_after_ms(&bench, 400000), 1000, DELAY_MS);
    const HaChange *change = effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0];
    assert_int_equal(change->kind, HA_CHANGE_ROLE_SET);
    assert_false(ha_guest_off_possible(view, ha_config_find_vm(view->config, "vm1")));
    bench_free(&bench);
}

static void ask_off(Bench *bench, HaRequestKind kind, gboolean force)
{
    HaRequest *request = ha_request_new(kind, 7);
    request->vm = g_strdup("vm1");
    request->force = force;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void a_forced_power_off_is_refused_on_saturated_storage(void **state)
{
    static const HaRequestKind kinds[] = {HA_REQUEST_VM_STOP, HA_REQUEST_VM_RESTART};
    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++) {
        Bench bench = bench_on_nfs(HA_STORAGE_WAIT, 30);
        vm1_hangs(&bench, 1000);
        ask_off(&bench, kinds[i], TRUE);
        assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
        assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "without --force"));
        assert_null(effect(&bench, HA_EFFECT_OFF));
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        ask_off(&bench, kinds[i], FALSE); /* the remedy */
        assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
        bench_free(&bench);
    }
    Bench hung = bench_on_nfs(HA_STORAGE_WAIT, 30);
    vm1_hangs(&hung, 2 * DELAY_MS);
    ask_off(&hung, HA_REQUEST_VM_STOP, TRUE);
    assert_non_null(effect(&hung, HA_EFFECT_CHANGE));
    bench_free(&hung);
}

static void a_hung_vm_is_a_problem_and_does_not_migrate(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_WAIT, 30);
    g_autofree char *idle = NULL, *hung = NULL;
    const HaView *view = ha_core_view(bench.core);
    nfs_hangs(&bench, FOUND_MS);
    bench.now_ms += 1000;
    give_reports(&bench);
    assert_string_equal(said_of(&bench, HA_NOTE_NODE_STATE), "pool lost: " NFS);
    assert_int_equal(ha_plan_movable(view, "vm1", &idle), HA_BLOCK_UNKNOWN);
    assert_non_null(strstr(idle, NFS " is not responding on node1"));
    assert_int_equal(ha_plan_movable(view, "vm2", NULL), HA_BLOCK_NONE);

    vm1_hangs(&bench, FOUND_MS);
    assert_int_equal(ha_plan_movable(view, "vm1", &hung), HA_BLOCK_NOT_RUNNING);
    assert_non_null(strstr(hung, "its disk I/O is hanging"));
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *worst = concerns->pdata[0];
    assert_string_equal(worst->id, "storage-hangs");
    assert_string_equal(worst->subject, "vm1");
    assert_int_equal(worst->severity, HA_FINDING_ERROR);
    assert_int_equal(acts_after_ms(&bench, 400000), -1);

    nfs_on(&bench, "node1")->ok = TRUE;
    bench.now_ms += 1000;
    give_reports(&bench);
    assert_string_equal(said_of(&bench, HA_NOTE_NODE_STATE), "pool reachable again: " NFS);
    assert_string_equal(said_of(&bench, HA_NOTE_VM_STATE), "disk I/O is no longer hanging");
    bench_free(&bench);
}

static void a_pool_that_hung_at_the_last_report_still_prevents_a_migration(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_WAIT, 30);
    g_autofree char *why = NULL;
    nfs_hangs(&bench, FOUND_MS);
    give_reports(&bench);
    bench.now_ms += HA_REPORT_STALE_MS + 1;
    give_report(&bench, "node2");
    assert_int_equal(ha_plan_movable(ha_core_view(bench.core), "vm1", &why), HA_BLOCK_UNKNOWN);
    assert_non_null(strstr(why, NFS " was not responding when node1 last reported"));
    bench_free(&bench);
}

static void a_failing_probe_alone_stops_nothing(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_FENCE, 30);
    nfs_hangs(&bench, FOUND_MS);
    assert_int_equal(acts_after_ms(&bench, 400000), -1);
    bench_free(&bench);
}

/* The server has failed for all: the others have not found out yet, and later they are the first to reconnect. */
static void an_outage_for_all_stops_nothing(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 20);
    HaReportStorage *others[] = {nfs_on(&bench, "node2"), nfs_on(&bench, "node3")};
    others[0]->good_age_ms = others[1]->good_age_ms = 19000;
    vm1_hangs(&bench, 19000);
    assert_int_equal(acts_after_ms(&bench, 8000), -1);
    others[0]->ok = others[1]->ok = FALSE;
    assert_int_equal(acts_after_ms(&bench, 400000), -1);
    others[0]->ok = TRUE;
    others[0]->good_age_ms = 1;
    assert_in_range(acts_after_ms(&bench, 400000), 300000, 302000);
    bench_free(&bench);
}

static void a_vm_that_was_idle_during_the_outage_has_the_same_time(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 20);
    nfs_hangs(&bench, FOUND_MS);
    nfs_on(&bench, "node2")->ok = nfs_on(&bench, "node3")->ok = FALSE;
    assert_int_equal(acts_after_ms(&bench, 400000), -1);
    nfs_on(&bench, "node2")->ok = TRUE;
    nfs_on(&bench, "node2")->good_age_ms = 1;
    assert_int_equal(acts_after_ms(&bench, 5000), -1);
    vm1_hangs(&bench, 205000);
    assert_in_range(acts_after_ms(&bench, 400000), HA_STORAGE_RECONNECT_MS - 7000, HA_STORAGE_RECONNECT_MS);
    bench_free(&bench);
}

static void an_empty_mount_point_is_not_the_pool(void **state)
{
    Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 30);
    nfs_on(&bench, "node3")->ok = FALSE;
    nfs_on(&bench, "node2")->total_bytes = 1u << 30;
    vm1_hangs(&bench, FOUND_MS);
    assert_int_equal(acts_after_ms(&bench, 400000), -1);
    nfs_on(&bench, "node2")->shared = TRUE;
    assert_true(acts_after_ms(&bench, 400000) > 0);
    bench_free(&bench);
}

static void a_stop_that_ends_in_fencing_needs_a_device_and_quorum(void **state)
{
    for (guint i = 0; i < 2; i++) {
        Bench bench = bench_on_nfs(HA_STORAGE_RESTART, 30);
        bench.fences = i == 1;
        if (i == 1)
            fixture_node(bench.world, "node3")->state = HA_NODE_OFFLINE;
        give_config(&bench);
        vm1_hangs(&bench, FOUND_MS);
        assert_int_equal(acts_after_ms(&bench, 400000), -1);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_lost_it_is_restarted_elsewhere),
        cmocka_unit_test(failed_migrations_exclude_no_host_from_the_recovery),
        cmocka_unit_test(a_blip_restarts_nothing),
        cmocka_unit_test(who_runs_on_is_left_alone),
        cmocka_unit_test(what_all_have_lost_moves_nothing_and_is_said),
        cmocka_unit_test(a_group_may_wait),
        cmocka_unit_test(a_group_may_have_its_host_fenced),
        cmocka_unit_test(a_hang_counts_from_the_last_good_answer),
        cmocka_unit_test(the_delay_begins_when_saturated_storage_stops_making_progress),
        cmocka_unit_test(a_forced_power_off_is_refused_on_saturated_storage),
        cmocka_unit_test(a_guest_is_not_powered_off_while_its_storage_is_saturated),
        cmocka_unit_test(a_hung_vm_is_a_problem_and_does_not_migrate),
        cmocka_unit_test(a_pool_that_hung_at_the_last_report_still_prevents_a_migration),
        cmocka_unit_test(a_failing_probe_alone_stops_nothing),
        cmocka_unit_test(an_outage_for_all_stops_nothing),
        cmocka_unit_test(a_vm_that_was_idle_during_the_outage_has_the_same_time),
        cmocka_unit_test(an_empty_mount_point_is_not_the_pool),
        cmocka_unit_test(a_stop_that_ends_in_fencing_needs_a_device_and_quorum),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
