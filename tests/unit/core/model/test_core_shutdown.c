/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl shutdown`: its record, order and times, its requests, and what a host does. tests/scenarios has whole runs. */
#include <string.h>

#include "agent/core/plan/ha_power_off.h"
#include "agent/core/plan/ha_power_on.h"
#include "tests/unit/support/core_bench.h"

static void the_record_is_read_back(void **state G_GNUC_UNUSED)
{
    const char *text = "waiting since=100 until=400 by=anna@node1 why=a%20b%3Dc maintenance impatient host=node1:ab "
                       "host=node10:cd";
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(text);
    g_autofree char *again = ha_shutdown_format(shutdown);
    assert_string_equal(again, text);
    assert_string_equal(shutdown->why, "a b=c");
    assert_string_equal(ha_shutdown_boot(shutdown, "node10"), "cd");
    assert_null(ha_shutdown_boot(shutdown, "node"));
    assert_null(ha_shutdown_parse(""));
    assert_null(ha_shutdown_parse("yes since=1"));
}

static void add_group(GPtrArray *groups, const char *name, guint32 tier, guint32 shutdown_s, const char *after)
{
    HaGroup *group = ha_group_new(name);
    group->tier = tier;
    group->shutdown_s = shutdown_s;
    if (after)
        g_ptr_array_add(group->after, g_strdup(after));
    g_ptr_array_add(groups, group);
}

static void dependencies_outrank_tiers_and_time_is_shared_by_need(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) groups = g_ptr_array_new_with_free_func((GDestroyNotify)ha_group_free);
    add_group(groups, "api", 1, 100, "cache");
    add_group(groups, "batch", 5, 100, NULL);
    add_group(groups, "cache", 1, 100, "db");
    add_group(groups, "db", 2, 600, NULL);
    g_autoptr(HaShutdownPlan) plan = ha_shutdown_plan_new(groups);
    ha_shutdown_plan_add(plan, "stray", NULL);
    for (guint i = 0; i < groups->len; i++)
        ha_shutdown_plan_add(plan, ((HaGroup *)groups->pdata[i])->name, ((HaGroup *)groups->pdata[i])->name);
    const GPtrArray *steps = ha_shutdown_plan_steps(plan, 300);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < steps->len; i++) {
        const HaShutdownStep *step = steps->pdata[i];
        for (guint j = 0; j < step->vms->len; j++)
            g_string_append_printf(text, "%s ", (const char *)step->vms->pdata[j]);
        g_string_append_printf(text, "%d; ", (int)step->end_s);
    }
    assert_string_equal(text->str, "batch 25; api 50; cache 75; db stray 225; ");
    assert_int_equal(ha_shutdown_guests_s(60), 30);
    assert_int_equal(ha_shutdown_guests_s(3600), 3480);
}

/* @hosts: so many of the three have this version. */
static Bench bench_of(guint hosts)
{
    Bench bench = bench_leading();
    for (guint i = 1; i <= hosts; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(fixture_report(bench.world, node)->facts, ha_fact_new(HA_SHUTDOWN_FACT, "", "one", 0));
        give_report(&bench, node);
    }
    return bench;
}

static const HaEffect *shut_down(Bench *bench, gint64 within_s)
{
    HaRequest *request = ha_request_new(HA_REQUEST_SHUTDOWN, 7);
    request->deadline_s = within_s;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    return effect(bench, HA_EFFECT_CHANGE);
}

static void put_record(Bench *bench, const char *phase, gint64 within_s)
{
    gint64 now_s = bench->now_ms / 1000;
    g_autofree char *text = g_strdup_printf("%s since=%" G_GINT64_FORMAT " until=%" G_GINT64_FORMAT
                                            " maintenance host=node1:one host=node2:one host=node3:one",
        phase, now_s, now_s + within_s);
    g_ptr_array_set_size(bench->world->config->properties, 0);
    ha_config_add_setting(bench->world->config->properties, HA_SHUTDOWN_PROPERTY, text);
    bench->world->config->maintenance = TRUE;
    give_config(bench);
}

static void an_older_host_is_named(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(2);
    assert_null(shut_down(&bench, 300));
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "upgrade hactl on node3"));
    bench_free(&bench);
}

static void maintenance_mode_of_the_admin_stays_the_admins(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    bench.world->config->maintenance = TRUE;
    give_config(&bench);
    const HaEffect *write = shut_down(&bench, 300);
    assert_int_equal(write->changes->len, 3); /* the record, and two VMs */
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(((const HaChange *)write->changes->pdata[0])->value);
    assert_false(shutdown->maintenance);
    bench_free(&bench);
}

static void a_second_request_can_only_hurry(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    put_record(&bench, "stopping", 300);
    assert_null(shut_down(&bench, 600));
    assert_null(shut_down(&bench, 295));
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    const HaChange *change = shut_down(&bench, 100)->changes->pdata[0];
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(change->value);
    assert_int_equal(shutdown->until_s, bench.now_ms / 1000 + 100);
    assert_true(shutdown->maintenance);
    bench_free(&bench);
}

static void it_cannot_be_canceled_once_hosts_power_off(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    put_record(&bench, "powering-off", 300);
    ask(&bench, HA_REQUEST_SHUTDOWN_CANCEL, NULL, NULL);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
    bench_free(&bench);
}

static void a_host_that_has_booted_since_does_not_power_off_again(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    HaPowerOff host = {0};
    put_record(&bench, "powering-off", 300);
    ha_power_off_follow(&host, ha_core_view(bench.core), "two");
    assert_int_equal(host.end_ms, 0);
    ha_power_off_follow(&host, ha_core_view(bench.core), "one");
    assert_int_equal(host.end_ms, bench.now_ms / 1000 * 1000 + 300000 + bench.now_ms % 1000);
    bench_free(&bench);
}

static void a_host_alone_keeps_its_deadline(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    const HaView *view = ha_core_view(bench.core);
    g_autoptr(GHashTable) asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    HaPowerOff host = {0};
    ha_power_off_alone(&host, bench.now_ms, 120);
    ha_power_off_alone(&host, bench.now_ms, 600);
    ha_power_off_follow(&host, view, "one"); /* the CIB has no record, and that cancels nothing */
    g_autofree char *text = ha_power_off_format(&host);
    host = ha_power_off_parse(text);
    g_autoptr(GArray) first = ha_power_off_guests(&host, view, asked);
    assert_int_equal(first->len, 2);
    assert_int_equal(g_array_index(first, HaPowerOffOrder, 0).left_ms, 90000);
    assert_false(ha_power_off_due(&host, view));

    bench.now_ms += 100000; /* Pacemaker and corosync are gone, and the guests are not */
    step(&bench, (HaEvent){.kind = HA_EVENT_CONFIG});
    give_members(&bench, 0, FALSE);
    g_autoptr(GArray) last = ha_power_off_guests(&host, view, asked);
    assert_int_equal(last->len, 2);
    assert_int_equal(g_array_index(last, HaPowerOffOrder, 0).left_ms, 0);
    assert_true(ha_power_off_due(&host, view));
    bench_free(&bench);
}

static void a_restarted_hactld_distrusts_its_file(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_new();
    const HaView *view = ha_core_view(bench.core);
    const HaPowerOff found = {.end_ms = 5000, .within_s = 300, .until_s = 400}, alone = {.end_ms = 5000};
    assert_true(ha_power_off_awaits_cib(&found, view, 0));
    assert_false(ha_power_off_awaits_cib(&found, view, HA_POWER_OFF_CIB_MS));
    assert_false(ha_power_off_awaits_cib(&alone, view, 0));
    give_config(&bench);
    assert_false(ha_power_off_awaits_cib(&found, view, 0));

    HaPowerOff host = found;
    ha_power_off_expire(&host, 4999);
    assert_int_equal(host.end_ms, 5000);
    ha_power_off_expire(&host, 5000);
    assert_int_equal(host.end_ms, 0);
    host = found;
    host.going = TRUE;
    ha_power_off_expire(&host, 5000);
    assert_true(host.going);
    bench_free(&bench);
}

static void two_hosts_with_different_clocks_get_the_whole_time(void **state G_GNUC_UNUSED)
{
    const gint64 apart_s[] = {-240, 240};
    for (guint i = 0; i < G_N_ELEMENTS(apart_s); i++) {
        Bench bench = bench_of(3);
        bench.now_ms += 1000000;
        gint64 now_s = bench.now_ms / 1000;
        give_members(&bench, 2, TRUE);
        fixture_report(bench.world, "node2")->time_s = now_s + apart_s[i];
        give_report(&bench, "node2");
        const HaShutdown theirs = {.since_s = now_s + apart_s[i], .until_s = now_s + apart_s[i] + 300};
        const HaShutdown ours = {.since_s = now_s, .until_s = now_s + 300};
        assert_int_equal(ha_power_off_end_ms(ha_core_view(bench.core), &theirs), bench.now_ms + 300000);
        assert_int_equal(ha_power_off_end_ms(ha_core_view(bench.core), &ours), bench.now_ms + 300000);
        bench_free(&bench);
    }
}

static void a_stop_that_is_never_recorded_does_not_block_the_start(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_of(3);
    HaConfigVm *vm = bench.world->config->vms->pdata[0];
    vm->parked = g_strdup(HA_SHUTDOWN_PARKED);
    vm->wanted_running = FALSE;
    bench.world->config->stonith_enabled = bench.world->config->fence_watchdog = TRUE;
    g_autoptr(HaPowerOn) idle = ha_power_on_next(bench.world, FALSE);
    assert_int_equal(idle->wait, HA_POWER_ON_IDLE);
    ((HaConfigPlace *)vm->places->pdata[0])->pending = HA_OP_STOP;
    g_autoptr(HaPowerOn) busy = ha_power_on_next(bench.world, FALSE);
    assert_int_equal(busy->wait, HA_POWER_ON_BUSY);
    bench_free(&bench);
}

/* The leader has read the definition while the mount was missing, and one host reports its empty mount point. */
static void an_unmounted_export_is_not_taken_for_a_local_disk(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    HaConfigVm *vm = fixture_add(view, "web", NULL, 512);
    vm->parked = g_strdup(HA_SHUTDOWN_PARKED);
    vm->wanted_running = FALSE;
    view->config->stonith_enabled = view->config->fence_watchdog = TRUE;
    fixture_needs(view, "web")->local_disk = g_strdup("/srv/vms/web.img");
    g_ptr_array_add(fixture_needs(view, "web")->storage, g_strdup("file:/srv/vms"));
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(fixture_report(view, node)->storage,
            ha_report_storage_new("file:/srv/vms", i == 3, i == 3 ? NULL : "/srv/vms is not mounted yet"));
    }
    g_autoptr(HaPowerOn) shared = ha_power_on_next(view, FALSE);
    assert_int_equal(shared->wait, HA_POWER_ON_UNEVEN);
    vm->disk_host = g_strdup("node3");
    g_autoptr(HaPowerOn) local = ha_power_on_next(view, FALSE);
    assert_int_equal(local->wait, HA_POWER_ON_READY);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_record_is_read_back),
        cmocka_unit_test(an_unmounted_export_is_not_taken_for_a_local_disk),
        cmocka_unit_test(dependencies_outrank_tiers_and_time_is_shared_by_need),
        cmocka_unit_test(an_older_host_is_named),
        cmocka_unit_test(maintenance_mode_of_the_admin_stays_the_admins),
        cmocka_unit_test(a_second_request_can_only_hurry),
        cmocka_unit_test(it_cannot_be_canceled_once_hosts_power_off),
        cmocka_unit_test(a_host_that_has_booted_since_does_not_power_off_again),
        cmocka_unit_test(a_host_alone_keeps_its_deadline),
        cmocka_unit_test(a_restarted_hactld_distrusts_its_file),
        cmocka_unit_test(two_hosts_with_different_clocks_get_the_whole_time),
        cmocka_unit_test(a_stop_that_is_never_recorded_does_not_block_the_start),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
