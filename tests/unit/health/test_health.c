/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recorded outputs of hardware tools get the grade of tests/unit/health/labels.txt, however they were saved. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/health/hr_read.h"

#define FOLDER HA_SOURCE_DIR "/tests/unit/health/"

/* Returns: 0, or 1 after the difference was told. */
static guint check(const char *path, char *const *label)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) readings = hr_read(label[1], path, &error);
    if (!readings)
        print_error("%s: %s\n", label[0], error->message);
    if (!readings)
        return 1;
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    const HaHealthAlert *worst = verdict->alerts->len ? verdict->alerts->pdata[0] : NULL;
    const char *severity = ha_health_severity_name(worst ? worst->severity : HA_SEVERITY_INFO);
    const char *grade = ha_health_grade_name(verdict->grade), *component = worst ? worst->component : "-";
    if (g_str_equal(grade, label[2]) && g_str_equal(severity, label[3]) && g_str_equal(component, label[4]))
        return 0;
    print_error("%s: %s %s %s\n", label[0], grade, severity, component);
    return 1;
}

/* The same text with a byte-order mark and CR LF. */
static guint check_resaved(const char *path, char *const *label, const char *dir)
{
    g_autofree char *text = NULL;
    g_autofree char *again = g_build_filename(dir, label[0], NULL);
    if (!g_file_get_contents(path, &text, NULL, NULL))
        return 0;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_autofree char *joined = g_strjoinv("\r\n", lines);
    g_autofree char *marked = g_strconcat("\xef\xbb\xbf", joined, NULL);
    assert_true(g_file_set_contents(again, marked, -1, NULL));
    guint wrong = check(again, label);
    assert_int_equal(g_unlink(again), 0);
    return wrong;
}

static void every_fixture_gets_its_label(void **state)
{
    g_autofree char *text = NULL;
    g_autofree char *dir = g_dir_make_tmp("health-XXXXXX", NULL);
    guint n = 0, wrong = 0;
    assert_true(g_file_get_contents(FOLDER "labels.txt", &text, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) label = g_strsplit(*line, " ", 5);
        if (!**line || **line == '#')
            continue;
        assert_int_equal(g_strv_length(label), 5);
        g_autofree char *path = g_strconcat(FOLDER, label[0], NULL);
        wrong += check(path, label);
        if (!g_file_test(path, G_FILE_TEST_IS_DIR))
            wrong += check_resaved(path, label, dir);
        n++;
    }
    assert_int_equal(wrong, 0);
    assert_true(n >= 30);
    assert_int_equal(g_rmdir(dir), 0);
}

static void other_files_are_refused(void **state)
{
    static const char *const sources[] = {"smartctl", "ipmi-sensors", "ipmi-sel", "redfish", "edac", "rasdaemon",
        "kmsg", "sensors", "network", "alertmanager"};
    static const char *const texts[] = {"", "\xef\xbb\xbf\r\n", "{\"smartctl\": {\"exit", "hello\n",
        "DBI connect('dbname=ras.db','',...) failed: unable to open database file at ras-mc-ctl line 1152.\n",
        "mc_event table missing from ras.db. Run 'rasdaemon --record'.\n"};
    g_autofree char *path = NULL;
    int fd = g_file_open_tmp("health-XXXXXX", &path, NULL);
    close(fd);
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        assert_true(g_file_set_contents(path, texts[i], -1, NULL));
        for (gsize k = 0; k < G_N_ELEMENTS(sources); k++) {
            g_autoptr(GError) error = NULL;
            g_autoptr(GPtrArray) readings = hr_read(sources[k], path, &error);
            if (readings)
                fail_msg("%s takes text %u", sources[k], (guint)i);
            assert_non_null(strstr(error->message, "; provide "));
        }
    }
    g_unlink(path);
}

/* Every kind of reading has a rule, and a larger number is never judged milder. */
static void the_policy_is_whole(void **state)
{
    guint n = 0;
    const HaHealthRule *rules = ha_health_policy(&n);
    for (guint kind = 0; kind < HA_HEALTH_KINDS; kind++) {
        const HaHealthRule *before = NULL;
        for (guint i = 0; i < n; i++) {
            if (rules[i].kind != kind)
                continue;
            assert_true(before ? rules[i].from > before->from && rules[i].grade >= before->grade : rules[i].from == 0);
            before = &rules[i];
        }
        assert_non_null(before);
    }
}

static void one_fault_told_twice_is_one_alert(void **state)
{
    g_autoptr(GPtrArray) readings = ha_health_readings_new();
    ha_health_add(readings, HA_HEALTH_MEMORY_STORM, 1, NULL, g_strdup("storm"));
    ha_health_add(readings, HA_HEALTH_MEMORY_CORRECTED, 50, "DIMM 7", g_strdup("50 errors"));
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    assert_int_equal(verdict->alerts->len, 1);
    const HaHealthAlert *alert = verdict->alerts->pdata[0];
    assert_string_equal(alert->component, "memory DIMM 7");
    assert_string_equal(alert->value, "storm; 50 errors");
    assert_int_equal(alert->grade, HA_GRADE_FAILING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_fixture_gets_its_label),
        cmocka_unit_test(other_files_are_refused),
        cmocka_unit_test(the_policy_is_whole),
        cmocka_unit_test(one_fault_told_twice_is_one_alert),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
