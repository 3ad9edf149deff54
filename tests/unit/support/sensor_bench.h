/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sensor_bench - run the sensors on a test's own directory, one kind at a time, with shortened polling intervals. */
#ifndef SENSOR_BENCH_H
#define SENSOR_BENCH_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <glib/gstdio.h>
#include <string.h>

#include "agent/core/model/ha_alert.h"
#include "agent/sensor/sn_sensors.h"
#include "tests/unit/support/tree.h"

#define PATIENCE_S 30

typedef struct {
    char *root;
    SnSensors *sensors;
} SensorBench;

static inline void ignore_change(gpointer data)
{
    (void)data;
}

static inline void put(const SensorBench *bench, const char *path, const char *text)
{
    g_autofree char *full = g_strconcat(bench->root, path, NULL), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

static inline SensorBench sensor_bench_new(void)
{
    SensorBench bench = {.root = g_dir_make_tmp("hactl-sensor-XXXXXX", NULL)};
    assert_non_null(bench.root);
    return bench;
}

static inline void watch(SensorBench *bench, SnKind kind)
{
    SnOptions options = {.root = bench->root, .state_dir = bench->root, .rejected_dir = bench->root, .quicker = 50};
    for (SnKind other = 0; other < SN_KINDS; other++)
        options.off[other] = other != kind;
    bench->sensors = sn_sensors_new(&options, ignore_change, NULL);
}

static inline HaReport *report_of(const SensorBench *bench)
{
    HaReport *report = ha_report_new("node1", 1);
    sn_sensors_fill(bench->sensors, report);
    return report;
}

/* "edac ok; memory DIMM_A failing" */
static inline char *words_of(const SensorBench *bench)
{
    g_autoptr(HaReport) report = report_of(bench);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < report->sensors->len; i++) {
        const HaReportSensor *sensor = report->sensors->pdata[i];
        g_string_append_printf(text, "%s%s %s", i ? " " : "", sensor->name, sensor->ok ? "ok" : "broken");
    }
    for (guint i = 0; i < report->alerts->len; i++) {
        const HaAlert *alert = report->alerts->pdata[i];
        g_string_append_printf(
            text, "; %s %s%s", alert->component, ha_health_grade_name(alert->grade), alert->lasting ? " lasting" : "");
    }
    return g_string_free(text, FALSE);
}

static inline gboolean on_tick(gpointer data)
{
    (void)data;
    return G_SOURCE_CONTINUE;
}

static inline void await(const SensorBench *bench, const char *wanted)
{
    gint64 until_us = g_get_monotonic_time() + PATIENCE_S * G_USEC_PER_SEC;
    guint tick = g_timeout_add(20, on_tick, NULL);
    g_autofree char *words = words_of(bench);
    while (strcmp(words, wanted) != 0) {
        if (g_get_monotonic_time() > until_us)
            fail_msg("waited for \"%s\", it is \"%s\"", wanted, words);
        g_main_context_iteration(NULL, TRUE);
        g_free(words);
        words = words_of(bench);
    }
    g_source_remove(tick);
}

/* The test's tool writes a byte to "logins" for each failed login. */
static inline gsize failed_logins(const SensorBench *bench)
{
    g_autofree char *path = g_strconcat(bench->root, "/logins", NULL), *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? strlen(text) : 0;
}

static inline void sensor_bench_free(SensorBench *bench)
{
    sn_sensors_free(bench->sensors);
    remove_tree(bench->root);
    g_free(bench->root);
}

#endif
