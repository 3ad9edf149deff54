/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Alerts on their way into the CIB: from sensors, and by hand. */
#include <string.h>

#include "agent/core/rules/ha_alerts_kept.h"
#include "tests/unit/support/core_bench.h"

static void sensor_says(Bench *bench, const char *node, HaHealthGrade grade)
{
    HaReport *report = fixture_report(bench->world, node);
    if (!report->sensors->len)
        g_ptr_array_add(report->sensors, ha_report_sensor_new("ipmi-sel", TRUE, NULL));
    g_ptr_array_set_size(report->alerts, 0);
    if (grade > HA_GRADE_HEALTHY)
        g_ptr_array_add(report->alerts, ha_alert_new("fan 1", "ipmi-sel", HA_SEVERITY_WARNING, grade, "0 RPM"));
    give_report(bench, node);
}

static void ask_alert(Bench *bench, HaRequestKind kind, const char *component, HaHealthGrade grade)
{
    HaRequest *request = ha_request_new(kind, 7);
    request->node = g_strdup("node2");
    request->by = g_strdup("root@node1");
    if (component)
        request->alert = ha_alert_new(component, "admin", HA_SEVERITY_CRITICAL, grade, "smoke");
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static HaAnswer answer_of(Bench *bench)
{
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(answer);
    return answer->answer;
}

static void a_sensors_word_is_written_once(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    sensor_says(&bench, "node2", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_ALERT), 1);
    assert_int_equal(fixture_node(bench.world, "node2")->health, HA_SCORE_REPEL);
    const HaAlert *written = fixture_node(bench.world, "node2")->alerts->pdata[0];
    assert_string_equal(written->clock, "node1"); /* the leader's: since then counts by that */
    for (guint i = 0; i < 10; i++) {
        bench.now_ms += 2000;
        give_report(&bench, "node2");
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
    }
    bench_free(&bench);
}

/* Time passes, with every host's reports, until the leader writes; at most so long and some seconds. */
static void until_written(Bench *bench, gint64 ms)
{
    for (gint64 end_ms = bench->now_ms + ms + 10000; bench->now_ms < end_ms;) {
        bench->now_ms += 5000;
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            give_report(bench, name);
            if (effect(bench, HA_EFFECT_CHANGE))
                return;
        }
    }
}

/* A fault that comes and goes with each look costs no write with each look. */
static void an_end_is_not_urgent(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    sensor_says(&bench, "node2", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    bench.now_ms += 2000;
    sensor_says(&bench, "node2", HA_GRADE_HEALTHY);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_true(ha_core_next_deadline(bench.core) <= bench.now_ms + HA_ALERTS_KEPT_PAUSE_MS);
    until_written(&bench, HA_ALERTS_KEPT_PAUSE_MS);
    write_alerts(&bench);
    const HaConfigNode *node = fixture_node(bench.world, "node2");
    assert_int_equal(((const HaAlert *)node->alerts->pdata[0])->gone_s, bench.now_ms / 1000);
    assert_int_equal(node->health, HA_SCORE_REPEL); /* it still counts */
    until_written(&bench, HA_ALERT_DECAY_S * 1000 + HA_ALERTS_KEPT_PAUSE_MS);
    write_alerts(&bench);
    assert_int_equal(fixture_node(bench.world, "node2")->health, 0);
    bench_free(&bench);
}

static void raised_known_muted_and_cleared_by_hand(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    ask_alert(&bench, HA_REQUEST_ALERT_ACK, "rack", HA_GRADE_WATCH);
    assert_int_equal(answer_of(&bench), HA_ANSWER_UNKNOWN);
    ask_alert(&bench, HA_REQUEST_ALERT_RAISE, "rack", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    assert_int_equal(answer_of(&bench), HA_ANSWER_OK);
    ask_alert(&bench, HA_REQUEST_ALERT_RAISE, "rack", HA_GRADE_DEGRADED);
    assert_int_equal(answer_of(&bench), HA_ANSWER_OK); /* the same again: nothing to write */
    assert_null(effect(&bench, HA_EFFECT_CHANGE));

    const HaConfigNode *node = fixture_node(bench.world, "node2");
    ask_alert(&bench, HA_REQUEST_ALERT_ACK, NULL, HA_GRADE_WATCH);
    write_alerts(&bench);
    assert_true(((const HaAlert *)node->alerts->pdata[0])->acked);
    ask_alert(&bench, HA_REQUEST_ALERT_MUTE, "rack", HA_GRADE_WATCH);
    write_alerts(&bench);
    ask_alert(&bench, HA_REQUEST_ALERT_RAISE, "rack", HA_GRADE_DEGRADED);
    assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "counts as healthy because the alert is muted"));
    assert_int_equal(node->health, 0);
    ask_alert(&bench, HA_REQUEST_ALERT_CLEAR, "rack", HA_GRADE_WATCH);
    write_alerts(&bench);
    assert_int_equal(node->alerts->len, 0);
    bench_free(&bench);
}

static void ask_clear(Bench *bench, const char *source)
{
    HaRequest *request = ha_request_new(HA_REQUEST_ALERT_CLEAR, 7);
    request->node = g_strdup("node2");
    request->alert = ha_alert_new("", source, HA_SEVERITY_INFO, HA_GRADE_UNKNOWN, NULL);
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void a_program_takes_back_its_own_alerts_alone(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    sensor_says(&bench, "node2", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    ask_alert(&bench, HA_REQUEST_ALERT_RAISE, "fan 1", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    const HaConfigNode *node = fixture_node(bench.world, "node2");
    assert_int_equal(node->alerts->len, 2);
    ask_clear(&bench, "nagios");
    assert_int_equal(answer_of(&bench), HA_ANSWER_UNKNOWN);
    ask_clear(&bench, "admin"); /* though the sensor still warns of the same fan */
    write_alerts(&bench);
    assert_int_equal(answer_of(&bench), HA_ANSWER_OK);
    assert_int_equal(node->alerts->len, 1);
    assert_string_equal(((const HaAlert *)node->alerts->pdata[0])->source, "ipmi-sel");
    bench_free(&bench);
}

static void what_a_sensor_still_says_is_not_cleared(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    sensor_says(&bench, "node2", HA_GRADE_DEGRADED);
    write_alerts(&bench);
    ask_alert(&bench, HA_REQUEST_ALERT_CLEAR, NULL, HA_GRADE_WATCH);
    assert_int_equal(answer_of(&bench), HA_ANSWER_REFUSED);
    bench_free(&bench);
}

static void an_alert_is_shown_before_it_is_written(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node3");
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    sensor_says(&bench, "node2", HA_GRADE_DEGRADED);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    const HaView *view = ha_core_view(bench.core);
    HaHealthGrade grade;
    g_autoptr(GPtrArray) shown = ha_alerts_kept_shown(view, ha_config_find_node(view->config, "node2"), &grade);
    assert_int_equal(grade, HA_GRADE_DEGRADED);
    assert_int_equal(shown->len, 1);
    assert_string_equal(((const HaAlert *)shown->pdata[0])->component, "fan 1");
    ask_alert(&bench, HA_REQUEST_ALERT_ACK, "fan", HA_GRADE_DEGRADED);
    assert_int_equal(answer_of(&bench), HA_ANSWER_REFUSED);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sensors_word_is_written_once),
        cmocka_unit_test(an_end_is_not_urgent),
        cmocka_unit_test(raised_known_muted_and_cleared_by_hand),
        cmocka_unit_test(a_program_takes_back_its_own_alerts_alone),
        cmocka_unit_test(what_a_sensor_still_says_is_not_cleared),
        cmocka_unit_test(an_alert_is_shown_before_it_is_written),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
