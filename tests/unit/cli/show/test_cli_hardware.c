/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactl prints of hosts' hardware: one entry a fault, and JSON that obeys its schemas. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_track.h"
#include "agent/cli/show/cli_hardware.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/show/cli_show.h"
#include "tests/unit/support/cli_fixture.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

static const CliStyle plain = {0};

/* node3's memory is told by two sources, its fan was repaired. */
typedef struct {
    CliFixture *cluster;
    Hactl__Alert alerts[3];
    Hactl__Alert *pointers[3];
    Hactl__ReportSensor sensor, *sensors;
} Ailing;

static void alert(Ailing *f, guint i, const char *component, const char *source, HaHealthGrade grade, guint fault)
{
    hactl__alert__init(&f->alerts[i]);
    f->alerts[i].component = (char *)component;
    f->alerts[i].source = (char *)source;
    f->alerts[i].severity = HA_SEVERITY_CRITICAL;
    f->alerts[i].grade = grade;
    f->alerts[i].text = (char *)"1 uncorrected error";
    f->alerts[i].since_s = f->cluster->view.time_s - 60;
    f->alerts[i].times = 1;
    f->alerts[i].counts = TRUE;
    f->alerts[i].fault = fault;
    f->pointers[i] = &f->alerts[i];
}

static Ailing *ailing_new(void)
{
    Ailing *f = g_new0(Ailing, 1);
    f->cluster = cli_fixture_cluster();
    Hactl__ViewNode *node = f->cluster->view.nodes[2];
    alert(f, 0, "memory DIMM 8", "ipmi-sel", HA_GRADE_FAILING, 1);
    alert(f, 1, "memory CPU0_A1", "edac", HA_GRADE_DEGRADED, 1);
    alert(f, 2, "fan 2", "ipmi-sensors", HA_GRADE_DEGRADED, 2);
    f->alerts[2].gone_s = f->cluster->view.time_s - 3600;
    f->alerts[2].counts = FALSE;
    node->alerts = f->pointers;
    node->n_alerts = 3;
    node->grade = HA_GRADE_FAILING;
    hactl__report_sensor__init(&f->sensor);
    f->sensor.name = (char *)"ipmi-sel";
    f->sensor.reason = (char *)"the BMC does not answer";
    f->sensors = &f->sensor;
    node->report->sensors = &f->sensors;
    node->report->n_sensors = 1;
    return f;
}

static void ailing_free(Ailing *f)
{
    cli_fixture_free(f->cluster);
    g_free(f);
}

static void a_fault_is_one_line(void **state)
{
    Ailing *f = ailing_new();
    g_autoptr(GString) out = g_string_new(NULL);
    (void)state;
    cli_hardware_table(&plain, &f->cluster->view, NULL, out);
    g_auto(GStrv) lines = g_strsplit(out->str, "\n", -1);
    assert_int_equal(g_strv_length(lines), 4); /* a heading, two faults, the end */
    assert_non_null(strstr(lines[1], "memory DIMM 8"));
    assert_non_null(strstr(lines[1], "(ipmi-sel, edac)"));
    assert_non_null(strstr(lines[2], "ended 1 h 00 min ago"));
    ailing_free(f);
}

static void a_ticket_has_every_source(void **state)
{
    Ailing *f = ailing_new();
    g_autoptr(GString) out = g_string_new(NULL);
    CliFault fault;
    gsize at = 0;
    (void)state;
    assert_true(cli_hardware_next(f->cluster->view.nodes[2], &at, &fault));
    assert_int_equal(fault.n, 2);
    cli_hardware_fault(&plain, f->cluster->view.nodes[2], &fault, f->cluster->view.time_s, out);
    assert_non_null(strstr(out->str, "node3, memory DIMM 8"));
    assert_non_null(strstr(out->str, "memory CPU0_A1"));
    ailing_free(f);
}

static void status_names_the_worst(void **state)
{
    Ailing *f = ailing_new();
    (void)state;
    f->cluster->view.nodes[2]->held = (char *)"others first";
    g_autoptr(GPtrArray) problems = cli_problem_list(&f->cluster->view);
    const HaFinding *first = problems->pdata[0];
    assert_string_equal(first->subject, "node3");
    assert_int_equal(first->severity, HA_FINDING_ERROR);
    assert_non_null(strstr(first->text, "failing: memory DIMM 8"));
    assert_non_null(strstr(first->text, "its VMs are not evacuated: others first"));
    ailing_free(f);
}

static void status_follows_an_evacuation(void **state)
{
    static const struct {
        gboolean evacuating;
        HaDrainState drain;
        guint n_vms;
        const char *words, *text, *remedy;
    } rows[] = {
        {TRUE, HA_DRAIN_MOVING, 2, "failing, evacuating", "DIMM 8; its VMs are being evacuated", "when it is empty"},
        {TRUE, HA_DRAIN_PARTIAL, 1, "failing, partially evacuated", "1 VM is still", "'hactl drain node3 --dry-run'"},
        {TRUE, HA_DRAIN_NONE, 1, "failing", "1 VM is still", "'hactl drain node3' to empty"},
        {TRUE, HA_DRAIN_NONE, 0, "failing", "DIMM 8; the host is empty", "'hactl alert clear node3'"},
        {FALSE, HA_DRAIN_DONE, 0, "failing, drained", "the host is empty", "'hactl alert clear node3'"},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Ailing *f = ailing_new();
        Hactl__ViewNode *node = f->cluster->view.nodes[2];
        f->alerts[0].text = (char *)"";
        node->evacuating = rows[i].evacuating;
        node->drain = rows[i].drain;
        node->n_vms = rows[i].n_vms;
        g_autofree char *words = cli_show_node_words(node);
        assert_string_equal(words, rows[i].words);
        g_autoptr(GPtrArray) problems = cli_problem_list(&f->cluster->view);
        const HaFinding *first = problems->pdata[0];
        if (!strstr(first->text, rows[i].text) || !strstr(first->remedy, rows[i].remedy))
            fail_msg("%s: %s; %s", words, first->text, first->remedy);
        assert_true(node->n_vms || !strstr(first->remedy, "hactl drain"));
        ailing_free(f);
    }
}

static void the_history_names_the_hardware(void **state)
{
    g_autoptr(HaNote) note = ha_note_new(HA_NOTE_MOVE_LANDED);
    g_autoptr(GPtrArray) ended = g_ptr_array_new();
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(JsonBuilder) json = json_builder_new();
    (void)state;
    note->vm = g_strdup("vm1");
    note->reason = HA_REASON_DRAIN;
    note->alert = g_strdup("memory DIMM 8");
    g_ptr_array_add(ended, note);
    cli_moves_history(&plain, ended, 0, out);
    assert_non_null(strstr(out->str, " hardware "));
    assert_non_null(strstr(out->str, "memory DIMM 8"));
    cli_moves_history_json(json, ended);
    g_autofree char *text = cli_json_take(json, FALSE);
    assert_non_null(strstr(text, "\"reason\":\"drain\",\"alert\":\"memory DIMM 8\""));
}

/* The evacuation goes on after an undrain, and must not be taken for the drain. */
static void an_undrain_does_not_wait_for_the_evacuation(void **state)
{
    static const struct {
        CliTrackKind kind;
        CliTrackState end;
    } rows[] = {{CLI_TRACK_UNDRAIN, CLI_TRACK_DONE}, {CLI_TRACK_RETURN, CLI_TRACK_CANCELLED}};
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Ailing *f = ailing_new();
        f->cluster->view.nodes[2]->evacuating = TRUE;
        f->cluster->view.nodes[2]->drain = HA_DRAIN_PARTIAL;
        g_autoptr(CliTrack) track = cli_track_new(rows[i].kind, "node3", NULL, NULL, 1000);
        for (gint64 ms = 1000; ms < 30000 && track->state == CLI_TRACK_RUNNING; ms += 500)
            cli_track_update(track, &f->cluster->view, ms);
        assert_int_equal(track->state, rows[i].end);
        g_autoptr(GString) out = g_string_new(NULL);
        cli_track_show(&plain, track, out);
        assert_non_null(strstr(out->str, "its hardware is failing"));
        ailing_free(f);
    }
}

static void assert_schema(const char *schema, JsonBuilder *json)
{
    g_autofree char *text = cli_json_take(json, TRUE);
    g_autofree char *wrong = cli_schema_check(schema, text);
    if (wrong)
        fail_msg("%s: %s", schema, wrong);
}

static void json_obeys_its_schemas(void **state)
{
    Ailing *f = ailing_new();
    g_autoptr(JsonBuilder) alerts = json_builder_new(), nodes = json_builder_new();
    (void)state;
    json_builder_begin_object(alerts);
    json_builder_set_member_name(alerts, "alerts");
    json_builder_begin_array(alerts);
    cli_hardware_json_alerts(alerts, f->cluster->view.nodes[2]);
    json_builder_end_array(alerts);
    json_builder_end_object(alerts);
    assert_schema("alert-list.json", alerts);
    json_builder_begin_object(nodes);
    json_builder_set_member_name(nodes, "nodes");
    json_builder_begin_array(nodes);
    for (guint i = 0; i < 3; i++)
        cli_hardware_json_node(nodes, f->cluster->view.nodes[i]);
    json_builder_end_array(nodes);
    json_builder_end_object(nodes);
    assert_schema("hardware.json", nodes);
    ailing_free(f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fault_is_one_line),
        cmocka_unit_test(a_ticket_has_every_source),
        cmocka_unit_test(status_names_the_worst),
        cmocka_unit_test(status_follows_an_evacuation),
        cmocka_unit_test(the_history_names_the_hardware),
        cmocka_unit_test(an_undrain_does_not_wait_for_the_evacuation),
        cmocka_unit_test(json_obeys_its_schemas),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
