/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What admins ask of an update of the hosts, and what the leader makes of it in each state
 * (agent/core/rules/ha_update_run.h). */
#include <string.h>

#include "agent/core/history/ha_update_said.h"
#include "agent/core/rules/ha_all_off.h"
#include "agent/core/rules/ha_update_run.h"
#include "tests/unit/support/core_bench.h"

/* What node@i's report says beside what the bench gives. */
static void say(const Bench *bench, const char *node, const HaUpdateSaid *said, gint64 booted_s)
{
    HaReport *report = (HaReport *)ha_view_report(bench->core->view, node);
    assert_non_null(report);
    g_ptr_array_set_size(report->facts, 0);
    ha_update_said_fill(said, report);
    g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, booted_s));
    ha_report_sort(report);
}

static Bench bench_able(void)
{
    Bench bench = bench_leading();
    bench.fences = TRUE;
    give_config(&bench);
    say(&bench, "node1", NULL, 100);
    say(&bench, "node2", NULL, 100);
    say(&bench, "node3", NULL, 100);
    return bench;
}

/* @options: as the property has them. */
static void ask_update(Bench *bench, const char *options)
{
    HaRequest *request = ha_request_new(HA_REQUEST_UPDATE, 7);
    request->update = ha_update_parse(options);
    request->by = g_strdup("root@node1");
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void expect_answer(const Bench *bench, HaAnswer answer, const char *says)
{
    const HaEffect *given = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(given);
    assert_int_equal(given->answer, answer);
    if (!strstr(given->text, says))
        fail_msg("\"%s\" does not say \"%s\"", given->text, says);
}

/* Returns: (transfer full) what the one change has made of the run; NULL: it is over. */
static HaUpdate *written(const Bench *bench)
{
    const HaEffect *change = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(change);
    for (guint i = 0; i < change->changes->len; i++) {
        const HaChange *one = change->changes->pdata[i];
        if (g_strcmp0(one->name, HA_UPDATE_PROPERTY) == 0)
            return one->kind == HA_CHANGE_PROPERTY_SET ? ha_update_parse(one->value) : NULL;
    }
    fail_msg("the run is not written");
    return NULL;
}

static void set_run(Bench *bench, const char *text)
{
    g_ptr_array_set_size(bench->world->config->properties, 0);
    ha_config_add_setting(bench->world->config->properties, HA_UPDATE_PROPERTY, text);
    give_config(bench);
}

static void a_new_one(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_able();
    ask_update(&bench, "run left=node2,node9");
    expect_answer(&bench, HA_ANSWER_UNKNOWN, "node9");
    ask_update(&bench, "run window=1");
    expect_answer(&bench, HA_ANSWER_REFUSED, "hactl-update-window");
    ask_update(&bench, "run left=node2 reboot=always");
    g_autoptr(HaUpdate) update = written(&bench);
    assert_int_equal(update->left->len, 1);
    assert_int_equal(update->reboot, HA_UPDATE_REBOOT_ALWAYS);
    assert_string_equal(update->by, "root@node1");
    bench_free(&bench);
}

static void one_that_nobody_can_begin_is_refused_at_once(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading(); /* hactlds that take no orders */
    bench.fences = TRUE;
    give_config(&bench);
    ask_update(&bench, "run");
    expect_answer(&bench, HA_ANSWER_REFUSED, "version of hactl is too old");
    bench_free(&bench);
}

static void one_that_is_there(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_able();
    ask(&bench, HA_REQUEST_UPDATE_STOP, NULL, NULL);
    expect_answer(&bench, HA_ANSWER_OK, "no update is in progress");
    set_run(&bench, "run id=5 by=root@node3 left=node3 node=node2 step=drain since=6 halted=it%20is%20ill");
    ask_update(&bench, "run reboot=always");
    expect_answer(&bench, HA_ANSWER_REFUSED, "it is ill");
    ask_update(&bench, "run"); /* node2 is not drained any more: it begins anew */
    g_autoptr(HaUpdate) again = written(&bench);
    assert_null(again->halted);
    assert_null(again->node);
    assert_int_equal(again->left->len, 2);
    bench_free(&bench);
}

static void stopping(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_able();
    set_run(&bench, "run id=5 left=node3 node=node2 step=install since=6 halted=ill");
    ask(&bench, HA_REQUEST_UPDATE_STOP, NULL, NULL);
    assert_null(written(&bench));
    bench_free(&bench);
}

static Bench bench_with_window(const char *window)
{
    Bench bench = bench_able();
    ha_config_add_setting(bench.world->config->properties, HA_UPDATE_PROPERTY, "run id=5 window=1 left=node2,node3");
    ha_config_add_setting(bench.world->config->properties, "hactl-update-window", window);
    give_config(&bench);
    return bench;
}

/* The bench's clock begins some minutes after 1970, which was a Thursday. */
static void a_closed_window_is_waited_for(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_with_window("sat 01:00-05:00");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    const GPtrArray *notes = ha_core_notes(bench.core);
    assert_non_null(strstr(((const HaNote *)notes->pdata[notes->len - 1])->text, "sat 01:00 UTC"));
    bench_free(&bench);
    bench = bench_with_window("thu 00:00-00:20"); /* open, and too short */
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
    bench = bench_with_window("thu");
    g_autoptr(HaUpdate) update = written(&bench);
    assert_non_null(update->node);
    assert_int_equal(update->step, HA_UPDATE_DRAIN);
    bench_free(&bench);
}

/* A host is told to install, and to reboot, only while it is drained. */
static void nothing_is_ordered_of_a_host_in_service(void **state G_GNUC_UNUSED)
{
    static const char *const steps[] = {"install", "reboot"};
    for (guint i = 0; i < G_N_ELEMENTS(steps); i++) {
        Bench bench = bench_able();
        g_autofree char *text = g_strdup_printf("run id=5 node=node2 step=%s since=6 booted=100 left=node3", steps[i]);
        set_run(&bench, text);
        assert_null(effect(&bench, HA_EFFECT_UPDATE));
        g_autoptr(HaUpdate) update = written(&bench);
        assert_non_null(update->halted);
        bench_free(&bench);
    }
}

/* One that says that it has looked at everything is given back at once, any other after a while. */
static void a_sound_host_is_given_back(void **state G_GNUC_UNUSED)
{
    for (guint looked = 0; looked <= 1; looked++) {
        Bench bench = bench_able();
        HaReport *report = (HaReport *)ha_view_report(bench.core->view, "node2");
        if (looked)
            ha_update_said_looked_fill(report);
        ha_report_sort(report);
        set_run(&bench, "run id=5 node=node2 step=back since=6 left=node3");
        assert_int_equal(effect(&bench, HA_EFFECT_CHANGE) != NULL, looked);
        if (looked) {
            g_autoptr(HaUpdate) update = written(&bench);
            assert_int_equal(update->step, HA_UPDATE_RETURN);
        }
        bench_free(&bench);
    }
}

/* Here the next host is held up by hactlds that take no orders. */
static void time_spent_on_a_migration_does_not_halt_it(void **state G_GNUC_UNUSED)
{
    for (guint migrates = 0; migrates <= 1; migrates++) {
        Bench bench = bench_leading();
        bench.fences = TRUE;
        if (migrates) {
            fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
            fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
        }
        set_run(&bench, "run id=5 left=node3");
        for (guint s = 0; s < 1200 && !effect(&bench, HA_EFFECT_CHANGE); s += 5) {
            bench.now_ms += 5000;
            give_config(&bench);
        }
        g_autoptr(HaUpdate) update = effect(&bench, HA_EFFECT_CHANGE) ? written(&bench) : NULL;
        assert_int_equal(update && update->halted, !migrates);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_one),
        cmocka_unit_test(one_that_nobody_can_begin_is_refused_at_once),
        cmocka_unit_test(one_that_is_there),
        cmocka_unit_test(stopping),
        cmocka_unit_test(time_spent_on_a_migration_does_not_halt_it),
        cmocka_unit_test(a_closed_window_is_waited_for),
        cmocka_unit_test(a_sound_host_is_given_back),
        cmocka_unit_test(nothing_is_ordered_of_a_host_in_service),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
