/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What sources say of a host's hardware: kept as text, ended, come again, put together. */
#include <string.h>

#include "agent/core/settings/ha_grading.h"
#include "tests/unit/support/core_fixture.h"

#define DECAY_S 600

static HaReport *report_with(const char *sensor, gboolean ok)
{
    HaReport *report = ha_report_new("node1", 1);
    g_ptr_array_add(report->sensors, ha_report_sensor_new(sensor, ok, ok ? NULL : "no answer"));
    return report;
}

static void says(HaReport *report, const char *source, const char *component, HaHealthGrade grade)
{
    g_ptr_array_add(report->alerts, ha_alert_new(component, source, HA_SEVERITY_WARNING, grade, "what it reads"));
}

static GPtrArray *fold(GPtrArray *known, const HaReport *report, gint64 now_s)
{
    GPtrArray *next = ha_alerts_fold(known, report, now_s, DECAY_S);
    g_ptr_array_unref(known);
    return next;
}

static const HaAlert *only(const GPtrArray *alerts)
{
    assert_int_equal(alerts->len, 1);
    return alerts->pdata[0];
}

static void text_and_back(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) alerts = ha_alerts_new();
    HaAlert *alert =
        ha_alert_new("memory DIMM A | 1", "ipmi-sel", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "50 % = \xc3\xa4");
    alert->since_s = 7, alert->heavier_s = 8, alert->gone_s = 9, alert->times = 3,
    alert->lasting = alert->acked = alert->muted = TRUE;
    alert->clock = g_strdup("node 2");
    g_ptr_array_add(alerts, alert);
    g_ptr_array_add(alerts, ha_alert_new("fan", "admin", HA_SEVERITY_INFO, HA_GRADE_WATCH, NULL));
    g_autofree char *text = ha_alerts_format(alerts);
    g_autoptr(GPtrArray) back = ha_alerts_parse(text);
    assert_int_equal(back->len, 2);
    const HaAlert *got = back->pdata[0];
    assert_string_equal(got->component, alert->component);
    assert_string_equal(got->text, alert->text);
    assert_int_equal(got->grade, HA_GRADE_FAILING);
    assert_int_equal(got->severity, HA_SEVERITY_CRITICAL);
    assert_true(got->since_s == 7 && got->heavier_s == 8 && got->gone_s == 9 && got->times == 3);
    assert_true(got->lasting && got->acked && got->muted);
    assert_string_equal(got->clock, "node 2");
    assert_null(((const HaAlert *)back->pdata[1])->clock);
    g_autofree char *again = ha_alerts_format(back);
    assert_string_equal(again, text);
}

static void what_is_malformed_is_passed_over(void **state)
{
    (void)state;
    static const char *const texts[] = {
        NULL, "", "|", " | ", "component= source=x", "nonsense", "component=%zz% source"};
    for (guint i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(GPtrArray) alerts = ha_alerts_parse(texts[i]);
        assert_int_equal(alerts->len, 0);
    }
    g_autoptr(GPtrArray) newer = ha_alerts_parse("component=fan source=x grade=doomed colour=red times=-4");
    assert_int_equal(only(newer)->grade, HA_GRADE_WATCH); /* what this release does not know moves nothing */
    assert_int_equal(only(newer)->times, 1);
}

static void long_texts_are_cut_between_characters(void **state)
{
    (void)state;
    GString *text = g_string_new("x");
    while (text->len < 2 * HA_ALERT_TEXT_MAX)
        g_string_append(text, "\xc3\xa4");
    HaAlert *alert = ha_alert_new(text->str, "s", HA_SEVERITY_INFO, HA_GRADE_WATCH, text->str);
    assert_true(strlen(alert->text) <= HA_ALERT_TEXT_MAX && g_utf8_validate(alert->text, -1, NULL));
    assert_true(strlen(alert->component) <= HA_ALERT_WORD_MAX && g_utf8_validate(alert->component, -1, NULL));
    ha_alert_free(alert);
    g_string_free(text, TRUE);
}

static void a_fault_counts_on_after_its_end_and_longer_each_time(void **state)
{
    (void)state;
    g_autoptr(HaReport) bad = report_with("fan-sensor", TRUE);
    g_autoptr(HaReport) good = report_with("fan-sensor", TRUE);
    says(bad, "fan-sensor", "fan 1", HA_GRADE_DEGRADED);
    GPtrArray *alerts = fold(ha_alerts_new(), bad, 1000);
    assert_int_equal(only(alerts)->since_s, 1000);
    alerts = fold(alerts, good, 1100);
    assert_int_equal(only(alerts)->gone_s, 1100);
    assert_int_equal(ha_grading_worst(NULL, alerts, 1100 + DECAY_S - 1, DECAY_S), HA_GRADE_DEGRADED);
    assert_int_equal(ha_grading_worst(NULL, alerts, 1100 + DECAY_S, DECAY_S), HA_GRADE_HEALTHY);

    alerts = fold(alerts, bad, 2000);
    assert_int_equal(only(alerts)->times, 2);
    alerts = fold(alerts, good, 2100);
    assert_int_equal(ha_grading_worst(NULL, alerts, 2100 + 2 * DECAY_S - 1, DECAY_S), HA_GRADE_DEGRADED);
    assert_int_equal(ha_grading_worst(NULL, alerts, 2100 + 2 * DECAY_S, DECAY_S), HA_GRADE_HEALTHY);

    alerts = fold(alerts, good, 2100 + 2 * DECAY_S + HA_ALERT_KEPT_S);
    assert_int_equal(alerts->len, 0);
    g_ptr_array_unref(alerts);
}

static void silence_ends_nothing(void **state)
{
    (void)state;
    g_autoptr(HaReport) bad = report_with("s", TRUE);
    g_autoptr(HaReport) broken = report_with("s", FALSE);
    g_autoptr(HaReport) off = ha_report_new("node1", 1);
    says(bad, "s", "fan 1", HA_GRADE_DEGRADED);
    GPtrArray *alerts = fold(ha_alerts_new(), bad, 1000);
    alerts = fold(alerts, broken, 1010);
    alerts = fold(alerts, off, 1020);
    alerts = fold(alerts, NULL, 1030);
    assert_int_equal(only(alerts)->gone_s, 0);
    g_ptr_array_unref(alerts);
}

/* A reboot that clears counters repairs nothing. */
static void what_lasts_waits_for_an_admin(void **state)
{
    (void)state;
    g_autoptr(HaReport) bad = report_with("edac", TRUE);
    g_autoptr(HaReport) good = report_with("edac", TRUE);
    says(bad, "edac", "memory DIMM 1", HA_GRADE_FAILING);
    ((HaAlert *)bad->alerts->pdata[0])->lasting = TRUE;
    GPtrArray *alerts = fold(ha_alerts_new(), bad, 1000);
    g_autoptr(HaReport) less = report_with("edac", TRUE);
    says(less, "edac", "memory DIMM 1", HA_GRADE_DEGRADED);
    alerts = fold(alerts, less, 1005);
    alerts = fold(alerts, good, 1000 + 30 * HA_ALERT_KEPT_S);
    assert_int_equal(ha_grading_worst(NULL, alerts, 1000 + 30 * HA_ALERT_KEPT_S, DECAY_S), HA_GRADE_FAILING);
    g_ptr_array_unref(alerts);
}

static void a_number_that_moves_is_no_news(void **state)
{
    (void)state;
    g_autoptr(HaReport) warm = report_with("s", TRUE), hot = report_with("s", TRUE), heavier = report_with("s", TRUE);
    says(warm, "s", "temperature CPU", HA_GRADE_WATCH);
    g_ptr_array_add(hot->alerts, ha_alert_new("temperature CPU", "s", HA_SEVERITY_WARNING, HA_GRADE_WATCH, "94 C"));
    says(heavier, "s", "temperature CPU", HA_GRADE_DEGRADED);
    GPtrArray *alerts = fold(ha_alerts_new(), warm, 1000);
    ((HaAlert *)alerts->pdata[0])->acked = TRUE;
    g_autofree char *before = ha_alerts_format(alerts);
    g_autoptr(GPtrArray) same = ha_alerts_fold(alerts, hot, 1010, DECAY_S);
    g_autofree char *after = ha_alerts_format(same);
    assert_string_equal(before, after);

    g_autoptr(GPtrArray) worse = ha_alerts_fold(alerts, heavier, 1020, DECAY_S);
    g_autoptr(GPtrArray) news = ha_alerts_news(alerts, worse), none = ha_alerts_news(alerts, same);
    assert_int_equal(news->len, 1);
    assert_int_equal(none->len, 0);
    assert_false(only(worse)->acked); /* an admin knew of less */
    assert_int_equal(only(worse)->since_s, 1000);
    assert_int_equal(only(worse)->heavier_s, 1020);
    g_ptr_array_unref(alerts);
}

static void a_storm_stays_bounded_and_keeps_the_heaviest(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) alerts = ha_alerts_new();
    for (guint i = 0; i < 10000; i++) {
        g_autofree char *name = g_strdup_printf("thing %u", i);
        gboolean heavy = i == 5000;
        gboolean taken = ha_alerts_put(
            alerts, ha_alert_new(name, "s", HA_SEVERITY_WARNING, heavy ? HA_GRADE_FAILING : HA_GRADE_WATCH, NULL), i);
        assert_int_equal(taken, i < HA_ALERTS_MAX || heavy);
    }
    assert_int_equal(alerts->len, HA_ALERTS_MAX);
    assert_int_equal(ha_grading_worst(NULL, alerts, 10000, DECAY_S), HA_GRADE_FAILING);
}

/* An alert of 1000 s, heavier since 1100 s, looked at: what its host is. */
static const struct {
    const char *component;
    HaHealthSeverity severity;
    HaHealthGrade grade;
    gint64 gone_s, now_s;
    const char *part, *grading; /* nullable: what an admin says */
    HaHealthGrade host;
} grades[] = {
    {"temperature CPU 1", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 1159, NULL, NULL, HA_GRADE_DEGRADED},
    {"temperature CPU 1", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 1160, NULL, NULL, HA_GRADE_FAILING},
    {"temperature CPU 1", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 1159, 1200, NULL, NULL, HA_GRADE_DEGRADED},
    {"temperature CPU 1", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 1160, 1200, NULL, NULL, HA_GRADE_FAILING},
    {"temperature CPU 1", HA_SEVERITY_WARNING, HA_GRADE_WATCH, 0, 9000, NULL, NULL, HA_GRADE_WATCH},
    {"temperature", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 9000, "temperature", "failing_after_s=0",
        HA_GRADE_DEGRADED},
    {"temperature", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 9000, "temperature", "critical=watch", HA_GRADE_WATCH},
    {"disk sda", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 9000, NULL, NULL, HA_GRADE_DEGRADED},
    {"disk sda", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 1100, "disk", "critical=failing", HA_GRADE_FAILING},
    {"disk sda", HA_SEVERITY_WARNING, HA_GRADE_DEGRADED, 0, 1100, "disk", "critical=failing", HA_GRADE_DEGRADED},
    {"disk sda", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, 0, 1400, "disk", "failing_after_s=300", HA_GRADE_FAILING},
    {"power supply 1", HA_SEVERITY_WARNING, HA_GRADE_DEGRADED, 0, 1100, "power_supply", "warning=healthy",
        HA_GRADE_HEALTHY},
    {"CPU cooling", HA_SEVERITY_WARNING, HA_GRADE_WATCH, 0, 1100, "cpu", "warning=failing", HA_GRADE_WATCH},
    {"rack door", HA_SEVERITY_INFO, HA_GRADE_WATCH, 0, 1100, "hardware", "info=degraded", HA_GRADE_DEGRADED},
};

static void an_admin_says_what_an_alert_means(void **state)
{
    (void)state;
    for (guint i = 0; i < G_N_ELEMENTS(grades); i++) {
        g_autoptr(HaConfig) config = ha_config_new();
        g_autofree char *name = g_strconcat(HA_GRADING_PROPERTY, grades[i].part, NULL);
        if (grades[i].part)
            ha_config_add_setting(config->properties, name, grades[i].grading);
        g_autoptr(GPtrArray) gradings = ha_gradings_read(config);
        g_autoptr(GPtrArray) alerts = ha_alerts_new();
        HaAlert *alert = ha_alert_new(grades[i].component, "s", grades[i].severity, grades[i].grade, NULL);
        alert->since_s = 1000, alert->heavier_s = 1100, alert->gone_s = grades[i].gone_s;
        g_ptr_array_add(alerts, alert);
        HaHealthGrade host = ha_grading_worst(gradings, alerts, grades[i].now_s, DECAY_S);
        if (host != grades[i].host)
            fail_msg("row %u: %s", i, ha_health_grade_name(host));
    }
}

/* Each line: words of sources, and how many faults they are. */
static const struct {
    const char *what;
    const char *words[4]; /* "source:component" */
    guint faults;
} tellings[] = {
    {"one part, more and less exactly", {"edac:memory", "ipmi-sel:memory DIMM 8"}, 1},
    {"one module with two names", {"edac:memory CPU0_A1", "ipmi-sel:memory DIMM 8"}, 1},
    {"two modules of one source", {"edac:memory A1", "edac:memory B2"}, 2},
    {"two modules, and another source's name for one", {"edac:memory A1", "edac:memory B2", "ipmi-sel:memory 8"}, 3},
    {"parts of different kinds", {"ipmi-sensors:fan 1", "ipmi-sel:power supply 1"}, 2},
    {"cooling of a processor is no processor", {"kmsg:CPU cooling", "ipmi-sel:CPU"}, 1},
    {"a part that no rule knows", {"admin:rack door", "other:rack light"}, 2},
};

static void one_fault_told_by_many_is_one(void **state)
{
    (void)state;
    for (guint i = 0; i < G_N_ELEMENTS(tellings); i++) {
        g_autoptr(GPtrArray) alerts = ha_alerts_new();
        for (const char *const *word = tellings[i].words; word < tellings[i].words + 4 && *word; word++) {
            g_auto(GStrv) parts = g_strsplit(*word, ":", 2);
            g_ptr_array_add(alerts, ha_alert_new(parts[1], parts[0], HA_SEVERITY_WARNING, HA_GRADE_WATCH, NULL));
        }
        g_autoptr(GPtrArray) faults = ha_alerts_groups(alerts);
        if (faults->len != tellings[i].faults)
            fail_msg("%s: %u faults", tellings[i].what, faults->len);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_and_back),
        cmocka_unit_test(what_is_malformed_is_passed_over),
        cmocka_unit_test(long_texts_are_cut_between_characters),
        cmocka_unit_test(a_fault_counts_on_after_its_end_and_longer_each_time),
        cmocka_unit_test(silence_ends_nothing),
        cmocka_unit_test(what_lasts_waits_for_an_admin),
        cmocka_unit_test(a_number_that_moves_is_no_news),
        cmocka_unit_test(a_storm_stays_bounded_and_keeps_the_heaviest),
        cmocka_unit_test(an_admin_says_what_an_alert_means),
        cmocka_unit_test(one_fault_told_by_many_is_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
