/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactl says about failing hardware, mutes that end, and the way home after an evacuation. */
#include <string.h>

#include "agent/core/entry/ha_dry_run.h"
#include "agent/core/entry/ha_explain.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/settings/ha_hardware.h"
#include "tests/unit/support/core_bench.h"

#define LABEL "memory DIMM 8: 1 error"

static Bench bench_fenced(void)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    give_config(&bench);
    return bench;
}

static HaAlert *warn(Bench *bench, const char *node, HaHealthGrade grade)
{
    HaAlert *alert = ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, grade, "1 error");
    alert->since_s = bench->now_ms / 1000;
    g_ptr_array_add(fixture_node(bench->world, node)->alerts, alert);
    fixture_node(bench->world, node)->health = HA_SCORE_REPEL;
    return alert;
}

static void repair(Bench *bench, const char *node)
{
    g_ptr_array_set_size(fixture_node(bench->world, node)->alerts, 0);
    fixture_node(bench->world, node)->health = 0;
    give_config(bench);
}

/* @vm has left node1, and runs on node3. */
static void send_away(Bench *bench, const char *vm, const char *home)
{
    fixture_place(bench->world, vm, "node1")->active = FALSE;
    fixture_place(bench->world, vm, "node3")->active = TRUE;
    fixture_silent(bench->world, "node1", vm);
    fixture_says(bench->world, "node3", vm, HA_VM_RUNNING, 512);
    fixture_vm(bench->world, vm)->home = g_strdup(home);
    give_report(bench, "node1");
    give_report(bench, "node3");
    give_config(bench);
}

static void assert_has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("\"%s\" lacks \"%s\"", text ? text : "", part);
}

static char *explained(Bench *bench, const char *vm, const char *node)
{
    g_autoptr(GPtrArray) lines = ha_explain(bench->core, vm, node);
    g_ptr_array_add(lines, NULL);
    return g_strjoinv("\n", (char **)lines->pdata);
}

static char *events(const Bench *bench)
{
    const GPtrArray *notes = ha_core_notes(bench->core);
    GString *all = g_string_new(NULL);
    for (guint i = 0; i < notes->len; i++) {
        g_autofree char *sentence = ha_note_sentence(notes->pdata[i]);
        g_string_append_printf(all, "%s\n", sentence);
    }
    return g_string_free(all, FALSE);
}

static gboolean writes(const Bench *bench, HaChangeKind kind, const char *vm)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind == kind && g_strcmp0(change->vm, vm) == 0)
            return TRUE;
    }
    return FALSE;
}

static HaRequest *request_for(HaRequestKind kind, const char *node)
{
    HaRequest *request = ha_request_new(kind, 7);
    request->node = g_strdup(node);
    return request;
}

/* ---- what is said ---- */

static void explain_names_the_alert(void **state)
{
    Bench bench = bench_fenced();
    send_away(&bench, "vm1", "node2");
    warn(&bench, "node2", HA_GRADE_FAILING);
    give_config(&bench);
    g_autofree char *vm = explained(&bench, "vm1", NULL), *node = explained(&bench, NULL, "node2");
    g_autofree char *pair = explained(&bench, "vm1", "node2");
    assert_has(vm, "whose hardware is failing (" LABEL "); after the repair, run 'hactl alert clear node2'");
    assert_has(node, "the host's hardware is failing (" LABEL ")");
    assert_has(pair, "the host's hardware is failing: " LABEL);
    assert_null(strstr(vm, "being drained"));
    assert_null(strstr(pair, "undrain"));
    bench_free(&bench);
}

static void a_dry_run_is_refused_like_the_undrain(void **state)
{
    static const struct {
        gboolean drained, returning, refused;
    } rows[] = {{FALSE, FALSE, TRUE}, {FALSE, TRUE, TRUE}, {TRUE, TRUE, TRUE}, {TRUE, FALSE, FALSE}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_fenced();
        send_away(&bench, "vm1", "node2");
        warn(&bench, "node2", HA_GRADE_FAILING);
        fixture_node(bench.world, "node2")->standby = rows[i].drained;
        give_config(&bench);
        HaRequest *request = request_for(HA_REQUEST_UNDRAIN, "node2");
        request->returning = rows[i].returning;
        g_autofree char *refusal = ha_dry_run_refusal(bench.core, request);
        step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
        assert_int_equal(refusal != NULL, rows[i].refused);
        if (refusal) {
            assert_string_equal(effect(&bench, HA_EFFECT_ANSWER)->text, refusal);
            assert_has(refusal, LABEL);
        } else { /* the admin could not have asked for the return, so the VMs are not told to stay away */
            assert_true(writes(&bench, HA_CHANGE_STANDBY_CLEAR, NULL));
            assert_false(writes(&bench, HA_CHANGE_WISH_SET, NULL));
        }
        bench_free(&bench);
    }
}

static void the_dry_run_of_an_alert_has_its_effect(void **state)
{
    static const struct {
        HaHealthSeverity severity;
        gboolean other_fails;
        guint moves;
        const char *why;
    } rows[] = {{HA_SEVERITY_CRITICAL, FALSE, 2, NULL}, {HA_SEVERITY_WARNING, FALSE, 0, "graded degraded"},
        {HA_SEVERITY_CRITICAL, TRUE, 2, "common cause"}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_fenced();
        if (rows[i].other_fails)
            warn(&bench, "node2", HA_GRADE_FAILING);
        give_config(&bench);
        HaRequest *request = request_for(HA_REQUEST_ALERT_RAISE, "node1");
        request->alert = ha_alert_new("hardware", "admin", rows[i].severity, ha_alert_grade_of(rows[i].severity), "");
        g_autoptr(HaPlan) plan = ha_dry_run_plan(bench.core, request);
        assert_int_equal(plan->moves->len, rows[i].moves);
        if (rows[i].why)
            assert_has(plan->why, rows[i].why);
        else
            assert_null(plan->why);
        ha_request_free(request);
        bench_free(&bench);
    }
}

/* ---- mutes ---- */

static void sensor_says(Bench *bench, const char *text)
{
    HaReport *report = fixture_report(bench->world, "node2");
    g_ptr_array_set_size(report->alerts, 0);
    g_ptr_array_add(
        report->alerts, ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, text));
    give_report(bench, "node2");
}

static void mute(Bench *bench, gint64 for_s)
{
    HaRequest *request = request_for(HA_REQUEST_ALERT_MUTE, "node2");
    request->for_s = for_s;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    write_alerts(bench);
}

static HaHealthGrade grade_of(const Bench *bench, const char *node)
{
    return ha_config_find_node(ha_core_view(bench->core)->config, node)->grade;
}

static char *muted_problem(const Bench *bench)
{
    g_autoptr(GPtrArray) findings = ha_ground_judge(ha_core_view(bench->core));
    for (guint i = 0; i < findings->len; i++)
        if (g_str_equal(((const HaFinding *)findings->pdata[i])->id, "alert-muted"))
            return g_strdup(((const HaFinding *)findings->pdata[i])->text);
    return NULL;
}

static void a_mute_ends_by_itself(void **state)
{
    Bench bench = bench_fenced();
    warn(&bench, "node2", HA_GRADE_FAILING);
    give_config(&bench);
    mute(&bench, 5);
    assert_int_equal(grade_of(&bench, "node2"), HA_GRADE_HEALTHY);
    g_autofree char *problem = muted_problem(&bench);
    assert_has(problem, "muted for another 5 s: " LABEL);
    g_autofree char *stored = ha_alerts_format(fixture_node(bench.world, "node2")->alerts);
    assert_null(strstr(stored, "muted=")); /* an older version would never end it */
    bench.now_ms += 4000;
    give_config(&bench);
    assert_int_equal(grade_of(&bench, "node2"), HA_GRADE_HEALTHY);
    assert_true(ha_core_next_deadline(bench.core) <= bench.now_ms + 1000);
    bench.now_ms += 1000;
    give_config(&bench);
    assert_int_equal(grade_of(&bench, "node2"), HA_GRADE_FAILING);
    write_alerts(&bench);
    assert_int_equal(fixture_node(bench.world, "node2")->health, HA_SCORE_REPEL);
    g_autofree char *said = events(&bench);
    assert_has(said, "memory DIMM 8: the mute has expired");
    assert_null(muted_problem(&bench));
    bench_free(&bench);
}

static void a_new_error_of_a_muted_fault_is_an_event(void **state)
{
    Bench bench = bench_fenced();
    warn(&bench, "node2", HA_GRADE_FAILING);
    give_config(&bench);
    sensor_says(&bench, "2 errors");
    mute(&bench, 0);
    sensor_says(&bench, "2 errors");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    sensor_says(&bench, "3 errors");
    write_alerts(&bench);
    g_autofree char *said = events(&bench);
    assert_has(said, "critical: 3 errors (edac); hactl ignores the alert, because it is muted");
    sensor_says(&bench, "4 errors"); /* a storm of errors is no storm of events */
    assert_int_equal(notes_of(&bench, HA_NOTE_ALERT), 0);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void a_timed_mute_needs_every_host(void **state)
{
    HaView *view = fixture_new(2);
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new(HA_HARDWARE_TIMED_MUTE, "", NULL, 1));
    g_autofree char *refusal = ha_hardware_timed_mute_refusal(view);
    assert_has(refusal, "node2");
    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_HARDWARE_TIMED_MUTE, "", NULL, 1));
    assert_null(ha_hardware_timed_mute_refusal(view));
    ha_view_free(view);
}

/* ---- the way home ---- */

static void an_evacuation_overrides_an_earlier_undrain(void **state)
{
    Bench bench = bench_fenced();
    fixture_node(bench.world, "node1")->wish.stays = TRUE;
    send_away(&bench, "vm1", "node1");
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    assert_true(writes(&bench, HA_CHANGE_HOME_SET, "vm2"));
    assert_false(writes(&bench, HA_CHANGE_HOME_CLEAR, "vm2"));
    assert_true(writes(&bench, HA_CHANGE_HOME_CLEAR, "vm1"));
    assert_true(writes(&bench, HA_CHANGE_WISH_CLEAR, NULL));
    bench_free(&bench);
}

/* An undrain removes the drain before it records that the VMs stay away, so the host looks as after an evacuation. */
static void an_old_alert_is_not_announced_after_a_drain(void **state)
{
    Bench bench = bench_fenced();
    warn(&bench, "node2", HA_GRADE_DEGRADED);
    give_config(&bench);
    repair(&bench, "node2");
    send_away(&bench, "vm1", "node2");
    g_autofree char *said = events(&bench);
    assert_null(strstr(said, "healthy again"));
    bench_free(&bench);
}

static void a_muted_host_is_not_healthy_again(void **state)
{
    Bench bench = bench_fenced();
    warn(&bench, "node2", HA_GRADE_FAILING);
    send_away(&bench, "vm1", "node2");
    mute(&bench, 0);
    g_autofree char *muted = events(&bench);
    assert_null(strstr(muted, "healthy again"));
    repair(&bench, "node2");
    g_autofree char *repaired = events(&bench);
    assert_has(repaired, "healthy again");
    bench_free(&bench);
}

static void a_vm_that_never_left_loses_its_home(void **state)
{
    Bench bench = bench_fenced();
    fixture_vm(bench.world, "vm1")->home = g_strdup("node1");
    give_config(&bench);
    assert_true(writes(&bench, HA_CHANGE_HOME_CLEAR, "vm1"));
    bench_free(&bench);
}

static void a_return_names_the_vms_that_it_leaves_out(void **state)
{
    Bench bench = bench_fenced();
    send_away(&bench, "vm1", "node2");
    send_away(&bench, "vm2", "node2");
    HaNote *note = ha_note_new(HA_NOTE_MOVE_LANDED);
    note->id = ha_core_newest_note(bench.core) + 1;
    note->vm = g_strdup("vm1");
    note->from = g_strdup("node1");
    note->to = g_strdup("node3");
    note->reason = HA_REASON_DRAIN;
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
    HaRequest *request = request_for(HA_REQUEST_UNDRAIN, "node1");
    request->returning = TRUE;
    g_autoptr(HaPlan) plan = ha_dry_run_plan(bench.core, request);
    assert_has(plan->why, "vm1 (home node2)");
    assert_null(strstr(plan->why, "vm2"));
    ha_request_free(request);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(explain_names_the_alert),
        cmocka_unit_test(a_dry_run_is_refused_like_the_undrain),
        cmocka_unit_test(the_dry_run_of_an_alert_has_its_effect),
        cmocka_unit_test(a_mute_ends_by_itself),
        cmocka_unit_test(a_new_error_of_a_muted_fault_is_an_event),
        cmocka_unit_test(a_timed_mute_needs_every_host),
        cmocka_unit_test(an_evacuation_overrides_an_earlier_undrain),
        cmocka_unit_test(an_old_alert_is_not_announced_after_a_drain),
        cmocka_unit_test(a_muted_host_is_not_healthy_again),
        cmocka_unit_test(a_vm_that_never_left_loses_its_home),
        cmocka_unit_test(a_return_names_the_vms_that_it_leaves_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
