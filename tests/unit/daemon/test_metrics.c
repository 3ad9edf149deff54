/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster in numbers: the leader's file has all of it, the others' only what is theirs. */
#include <string.h>
#include <unistd.h>

#include "agent/daemon/hd_daemon.h"
#include "agent/daemon/hd_metrics.h"
#include "tests/unit/support/core_bench.h"

static void assert_has(const char *text, const char *line)
{
    if (!strstr(text, line))
        fail_msg("\"%s\" is missing in:\n%s", line, text);
}

static void the_leader_tells_of_the_cluster(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    HdCounts counts = {0};
    HaNote *landed = ha_note_new(HA_NOTE_MOVE_LANDED);
    landed->value = 1234;
    hd_metrics_count(&counts, landed);
    hd_metrics_count(&counts, landed);
    ha_note_free(landed);
    HaConfigNode *node = fixture_node(bench.world, "node2");
    HaAlert *alert = ha_alert_new("fan 1", "ipmi-sensors", HA_SEVERITY_WARNING, HA_GRADE_DEGRADED, "0 RPM");
    alert->since_s = 1;
    g_ptr_array_add(node->alerts, alert);
    node->health = HA_SCORE_REPEL;
    give_config(&bench);
    fixture_report((HaView *)ha_core_view(bench.core), "node2")->full = g_strdup("/var/lib has 3 MiB left");
    g_autofree char *text = hd_metrics_text(bench.core, &counts);
    assert_has(text, "\nhactl_leader 1\n");
    assert_has(text, "\nhactl_node_hardware_grade{node=\"node2\"} 3\n");
    assert_has(text, "\nhactl_node_alerts{node=\"node2\"} 1\n");
    assert_has(
        text, "\nhactl_node_alert_info{node=\"node2\",component=\"fan\",severity=\"warning\",muted=\"false\"} 1\n");
    assert_has(text, "\nhactl_node_evacuating{node=\"node2\"} 0\n");
    assert_has(text, "\nhactl_vms{state=\"running\"} 2\n");
    assert_has(text, "\nhactl_concerns{severity=\"error\"} 1\n");
    assert_has(text, "\nhactl_concerns{severity=\"warning\"} 0\n");
    assert_has(text, "\nhactl_backups_overdue 0\n");
    assert_has(text, "\nhactl_events_total{kind=\"move-landed\"} 2\n");
    assert_has(text, "\nhactl_moves_seconds_total 2.468\n");
    bench_free(&bench);
}

static void an_evacuation_and_a_mute_are_counted(void **state)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    for (guint i = 0; i < 2; i++) {
        HaAlert *alert = ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "1 error");
        alert->since_s = 1;
        alert->muted = i == 1;
        g_ptr_array_add(fixture_node(bench.world, i ? "node2" : "node1")->alerts, alert);
    }
    give_config(&bench);
    g_autofree char *text = hd_metrics_text(bench.core, &(HdCounts){0});
    assert_has(text, "\nhactl_node_evacuating{node=\"node1\"} 1\n");
    assert_has(text, "\nhactl_node_critical_alerts_muted{node=\"node1\"} 0\n");
    assert_has(text, "\nhactl_node_critical_alerts_muted{node=\"node2\"} 1\n");
    assert_null(strstr(text, "DIMM"));
    bench_free(&bench);
}

static void resources_appear_once_they_are_measured(void **state)
{
    Bench bench = bench_leading();
    HaReport *report = fixture_report(bench.world, "node2");
    report->mem_available_bytes = report->mem_total_bytes - HA_MIB;
    for (guint s = 0; s < 30; s++) {
        bench.now_ms += 1000;
        give_report(&bench, "node1");
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = ha_record_copy(&ha_report_record, report)});
    }
    g_autofree char *text = hd_metrics_text(bench.core, &(HdCounts){0});
    assert_has(text, "\nhactl_node_resource_used{node=\"node2\",resource=\"memory\"} 1048576\n");
    assert_has(text, "\nhactl_node_resource_saturated{node=\"node2\",resource=\"memory\"} 0\n");
    assert_null(strstr(text, "resource=\"disk\""));
    bench_free(&bench);
}

static void who_does_not_lead_tells_of_itself(void **state)
{
    (void)state;
    Bench bench = bench_new();
    HdCounts counts = {0};
    g_autofree char *text = hd_metrics_text(bench.core, &counts);
    assert_has(text, "\nhactl_leader 0\n");
    assert_null(strstr(text, "hactl_vms"));
    bench_free(&bench);
}

/* Every metric and label value that @path names is one that hactld writes. */
static void check_names(const char *path, const char *written, const char *pattern)
{
    g_autofree char *full = g_build_filename(HA_SOURCE_DIR, "packaging", path, NULL), *text = NULL;
    g_autoptr(GRegex) regex = g_regex_new(pattern, 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    guint n = 0;
    assert_true(g_file_get_contents(full, &text, NULL, NULL));
    g_auto(GStrv) parts = g_strsplit(text, "\\\"", -1); /* as JSON quotes it */
    g_autofree char *plain = g_strjoinv("\"", parts);
    for (g_regex_match(regex, plain, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL), n++) {
        g_autofree char *name = g_match_info_fetch(match, 0), *line = g_strconcat("\n", name, NULL);
        gsize len = strlen(line);
        const char *at = written;
        while ((at = strstr(at, line)) && (g_ascii_isalnum(at[len]) || at[len] == '_'))
            at += len;
        if (!at)
            fail_msg("%s names %s, which hactld does not write", path, name);
    }
    assert_true(n > 0);
}

static void rules_and_dashboard_name_what_is_written(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    HdCounts counts = {0};
    g_autofree char *text = hd_metrics_text(bench.core, &counts);
    static const char *const paths[] = {"prometheus/hactl.rules.yml", "grafana/hactl.json"};
    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++) {
        check_names(paths[i], text, "\\bhactl_[a-z_]+");
        check_names(paths[i], text, "\\bhactl_[a-z_]+\\{[a-z]+=\"[a-z-]+\"\\}");
    }
    bench_free(&bench);
}

/* node_exporter would go on telling what the file says. */
static void the_file_ends_with_hactld(void **state)
{
    (void)state;
    g_autofree char *path = NULL;
    int fd = g_file_open_tmp("metrics-XXXXXX", &path, NULL);
    assert_true(fd >= 0);
    close(fd);
    HdDaemon *daemon = g_new0(HdDaemon, 1);
    hd_part_metrics.stop(daemon); /* none is written */
    g_strlcpy(daemon->settings.metrics_path, path, sizeof daemon->settings.metrics_path);
    hd_part_metrics.stop(daemon);
    assert_false(g_file_test(path, G_FILE_TEST_EXISTS));
    hd_part_metrics.stop(daemon);
    g_free(daemon);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_evacuation_and_a_mute_are_counted),
        cmocka_unit_test(resources_appear_once_they_are_measured),
        cmocka_unit_test(the_leader_tells_of_the_cluster),
        cmocka_unit_test(who_does_not_lead_tells_of_itself),
        cmocka_unit_test(rules_and_dashboard_name_what_is_written),
        cmocka_unit_test(the_file_ends_with_hactld),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
