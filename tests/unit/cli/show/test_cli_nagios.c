/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl check --format=nagios: the text by itself, and the program against a hactld that the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/show/cli_findings.h"
#include "agent/cli/show/cli_nagios.h"
#include "tests/unit/support/cli_film.h"

#include <string.h>

static void assert_conforms(const char *text, const char *start)
{
    const char *end = strchr(text, '\n'), *bar = strchr(text, '|');
    if (!g_str_has_prefix(text, start))
        fail_msg("does not begin with \"%s\": %s", start, text);
    assert_true(g_utf8_validate(text, -1, NULL) && g_str_has_suffix(text, "\n"));
    assert_true(strlen(text) <= CLI_NAGIOS_BYTES_MAX && (gsize)(end - text) <= CLI_NAGIOS_LINE_BYTES_MAX);
    assert_true(!bar || (bar < end && !strchr(bar + 1, '|')));
}

static void a_healthy_cluster_is_one_line(void **state)
{
    g_autoptr(CliFixture) cluster = cli_fixture_cluster();
    g_autoptr(CliNagios) result = cli_nagios_of_view(&cluster->view, NULL, NULL);
    assert_int_equal(result->state, 0);
    assert_string_equal(result->text,
        "HACTL OK - 3 of 3 hosts online, 6 of 6 VMs running | critical=0;;0;0 warnings=0;0;;0 hosts_online=3;;;0;3 "
        "vms_running=6;;;0;6 vms_migrating=0;;;0\n");
}

static void the_worst_problem_decides(void **state)
{
    g_autoptr(CliFixture) cluster = cli_fixture_cluster();
    g_autoptr(GPtrArray) findings = ha_findings_new();
    ha_finding_add(findings, "clock", HA_FINDING_NOTE, "node1", ha_remedy("none"), "a note");
    g_autoptr(CliNagios) unknown = cli_nagios_of_view(&cluster->view, findings, "timed out");
    assert_int_equal(unknown->state, 3);
    assert_conforms(unknown->text, "HACTL UNKNOWN - timed out |");

    cli_fixture_vm(cluster, "vm7", HA_VM_PAUSED, "node1");
    ha_finding_add(findings, "vm-paused", HA_FINDING_WARNING, "vm7", ha_remedy("none"), "the same again");
    g_autoptr(CliNagios) warning = cli_nagios_of_view(&cluster->view, findings, "timed out");
    assert_int_equal(warning->state, 1);
    assert_conforms(warning->text, "HACTL WARNING - 0 critical, 1 warning: vm7: paused on node1 |");
    assert_non_null(strstr(warning->text, "\nUNKNOWN timed out\nWARNING vm7: paused on node1 [vm-paused] -> run "));

    ha_finding_add(findings, "clock", HA_FINDING_ERROR, "node2", ha_remedy("set it"), "is wrong");
    g_autoptr(CliNagios) critical = cli_nagios_of_view(&cluster->view, findings, NULL);
    assert_int_equal(critical->state, 2);
    assert_conforms(critical->text, "HACTL CRITICAL - 1 critical, 1 warning: node2: is wrong | critical=1;");
}

static void any_text_stays_within_the_format(void **state)
{
    g_autoptr(CliFixture) cluster = cli_fixture_cluster();
    g_autoptr(GPtrArray) findings = ha_findings_new();
    g_autoptr(GString) text = g_string_new("a|b\nc\xff");
    for (guint i = 0; i < 500; i++) {
        ha_finding_add(findings, "clock", HA_FINDING_ERROR, "x|y", ha_remedy("a | b"), "%s", text->str);
        g_string_append(text, "\xe2\x82\xac|");
        g_autoptr(CliNagios) error = cli_nagios_of_error(CLI_NAGIOS_UNKNOWN, text->str);
        assert_conforms(error->text, "HACTL UNKNOWN - a(pipe)b c");
    }
    g_autoptr(CliNagios) result = cli_nagios_of_view(&cluster->view, findings, text->str);
    assert_conforms(result->text, "HACTL CRITICAL - 500 critical");
    assert_non_null(strstr(result->text, " more; run 'hactl status'"));
}

static void the_findings_of_check_are_read_back(void **state)
{
    g_autoptr(GPtrArray) findings = ha_findings_new();
    for (HaFindingSeverity severity = 0; severity < HA_FINDING_SEVERITIES; severity++)
        ha_finding_add(findings, "clock", severity, "node2", ha_remedy("set it"), "is wrong");
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_set_member_name(json_builder_begin_object(json), "findings");
    cli_findings_json(json, findings);
    g_autoptr(JsonNode) root = json_builder_get_root(json_builder_end_object(json));
    g_autofree char *text = json_to_string(root, FALSE);
    g_autoptr(GPtrArray) read = cli_nagios_read_findings(text);
    g_autoptr(CliFixture) cluster = cli_fixture_cluster();
    g_autoptr(CliNagios) result = cli_nagios_of_view(&cluster->view, read, NULL);
    assert_string_equal(strchr(result->text, '\n'),
        "\nCRITICAL node2: is wrong [clock] -> set it\nWARNING node2: is wrong [clock] -> set it\n");
    assert_null(cli_nagios_read_findings(""));
    assert_null(cli_nagios_read_findings("{\"findings\": ["));
}

static void assert_run(const Run *run, int exit, const char *start)
{
    assert_conforms(run->out, start);
    assert_int_equal(run->exit, exit);
    assert_string_equal(run->err, "");
}

static void usage_errors_are_unknown(void **state)
{
    static const char *const lines[][3] = {{"--format"}, {"--format=nagois"}, {"--format=nagios", "--bogus"},
        {"--format", "nagios", "surplus"}, {"--timeout=soon", "--format=nagios"}, {"--format=nagios", "--json"},
        {"--format=nagios", "--help"}};
    for (gsize i = 0; i < G_N_ELEMENTS(lines); i++) {
        const char *const arguments[] = {"check", lines[i][0], lines[i][1], lines[i][2], NULL};
        g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", arguments);
        assert_run(&run, 3, "HACTL UNKNOWN - check: ");
    }
    g_auto(Run) plain = run_hactl("/nonexistent/hactld.sock", (const char *const[]){"check", "--brief", NULL});
    run_assert_error(&plain, 2, "--format=nagios");
}

static void the_program_asks_hactld(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) up = HACTL(server, "check", "--format=nagios", "--brief", "--timeout=5m");
    assert_run(&up, 0, "HACTL OK - ");
    cli_server_away(server);
    g_auto(Run) down = HACTL(server, "check", "--format=nagios", "--timeout=5m");
    assert_run(&down, 2, "HACTL CRITICAL - check: cannot connect to hactld");
    cli_server_back(server);
}

static void stay_silent(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    cli_server_wait_gone(fd);
}

static void a_silent_hactld_is_critical(void **state)
{
    g_autoptr(CliServer) server = cli_server_new(stay_silent, NULL);
    g_auto(Run) run = HACTL(server, "check", "--format=nagios", "--timeout=1s");
    assert_run(&run, 2, "HACTL CRITICAL - hactld did not respond within 1 s");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_healthy_cluster_is_one_line),
        cmocka_unit_test(the_worst_problem_decides),
        cmocka_unit_test(any_text_stays_within_the_format),
        cmocka_unit_test(the_findings_of_check_are_read_back),
        cmocka_unit_test(usage_errors_are_unknown),
        cmocka_unit_test(the_program_asks_hactld),
        cmocka_unit_test(a_silent_hactld_is_critical),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
