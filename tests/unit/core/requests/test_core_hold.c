/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command holds a VM while it changes it: who gets the hold, what has to wait, and what ends it. */
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/core/requests/ha_apply.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/manifest/mf_read.h"
#include "agent/state/st_file.h"
#include "agent/state/st_hold.h"
#include "tests/unit/support/core_bench.h"

static void report_hold(Bench *bench, const char *node, gboolean held)
{
    GPtrArray *facts = fixture_report(bench->world, node)->facts;
    g_ptr_array_set_size(facts, 0);
    if (held)
        g_ptr_array_add(facts, ha_fact_new(HA_VM_HOLD_FACT, "vm1", "vm disk add vm1 (anna)", 0));
    give_report(bench, node);
}

static void assert_answer(const Bench *bench, HaAnswer answer, const char *part)
{
    const HaEffect *said = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(said);
    if (said->answer != answer || !strstr(said->text, part))
        fail_msg("expected \"%s\", got \"%s\"", part, said->text);
}

static void only_one_command_gets_the_hold(void **state)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_VM_HOLD, "node2", "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "hactld on node2 has not reported");
    report_hold(&bench, "node2", TRUE);
    ask(&bench, HA_REQUEST_VM_HOLD, "node2", "vm1");
    assert_answer(&bench, HA_ANSWER_OK, "held");
    report_hold(&bench, "node3", TRUE);
    ask(&bench, HA_REQUEST_VM_HOLD, "node3", "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "a command on node2 is changing the VM: vm disk add vm1 (anna)");

    HaRequest *again = ha_request_new(HA_REQUEST_VM_HOLD, 8);
    again->vm = g_strdup("vm1");
    again->node = g_strdup("node2");
    again->force = TRUE;
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = again});
    assert_answer(&bench, HA_ANSWER_OK, "held");
    bench_free(&bench);
}

static void a_held_vm_does_not_migrate_until_the_hold_ends(void **state)
{
    Bench bench = bench_leading();
    report_hold(&bench, "node2", TRUE);
    assert_int_equal(ha_plan_movable(ha_core_view(bench.core), "vm1", NULL), HA_BLOCK_BUSY);
    ask(&bench, HA_REQUEST_MIGRATE, "node3", "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "vm disk add vm1 (anna)");
    report_hold(&bench, "node2", FALSE);
    ask(&bench, HA_REQUEST_MIGRATE, "node3", "vm1");
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void a_vm_that_pacemaker_is_stopping_is_not_held(void **state)
{
    Bench bench = bench_leading();
    report_hold(&bench, "node2", TRUE);
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_STOP;
    give_config(&bench);
    ask(&bench, HA_REQUEST_VM_HOLD, "node2", "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "is being started, stopped or migrated");
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_OTHER;
    give_config(&bench);
    ask(&bench, HA_REQUEST_VM_HOLD, "node2", "vm1");
    assert_answer(&bench, HA_ANSWER_OK, "held");
    bench_free(&bench);
}

static void a_held_vm_is_not_resumed(void **state)
{
    Bench bench = bench_leading();
    fixture_says(bench.world, "node1", "vm1", HA_VM_PAUSED, 512);
    give_report(&bench, "node1");
    report_hold(&bench, "node2", TRUE);
    ask(&bench, HA_REQUEST_VM_RESUME, NULL, "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "try again when that command has finished");
    bench_free(&bench);
}

static void a_held_vm_is_not_started(void **state)
{
    Bench bench = bench_leading();
    report_hold(&bench, "node2", TRUE);
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_answer(&bench, HA_ANSWER_REFUSED, "try again when that command has finished");
    bench_free(&bench);
}

static void a_hold_outlasts_hactld_but_not_its_host(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_VM_HOLD_FACT, "vm1", "snapshot delete", 0));
    view->now_ms += 2L * HA_REPORT_STALE_MS;
    g_autofree char *held = ha_vm_hold_text(view, "vm1", NULL);
    assert_non_null(strstr(held, "start hactld there"));
    ((HaConfigNode *)view->config->nodes->pdata[1])->state = HA_NODE_OFFLINE;
    assert_null(ha_vm_hold_text(view, "vm1", NULL));
}

static void a_manifest_neither_starts_nor_removes_a_held_vm(void **state)
{
    static const struct {
        const char *yaml;
        HaApplyKind kind;
    } rows[] = {
        {"version: 1\nvms: {vm1: {running: yes}}", HA_APPLY_REFUSE}, {"version: 1\nvms: {vm2: {}}", HA_APPLY_LEAVE}};
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", NULL, 512)->wanted_running = FALSE;
    fixture_add(view, "vm2", "node1", 512);
    g_ptr_array_add(view->config->groups, ha_group_new("default"));
    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_VM_HOLD_FACT, "vm1", "snapshot delete", 0));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(MfProblems) problems = mf_problems_new();
        g_autoptr(MfText) text = mf_read(rows[i].yaml, strlen(rows[i].yaml), problems);
        assert_non_null(text);
        g_autoptr(HaApply) apply = ha_apply_plan(view, text->manifest, (HaApplyFlags){.prune = TRUE});
        guint n_held = 0;
        for (guint k = 0; k < apply->lines->len; k++) {
            const HaApplyLine *line = apply->lines->pdata[k];
            n_held += line->kind == rows[i].kind && strstr(line->text, "a command on node2");
        }
        assert_int_equal(n_held, 1);
    }
}

static void the_hold_lasts_as_long_as_its_descriptor(void **state)
{
    g_autofree char *directory = g_dir_make_tmp("hactl-holds-XXXXXX", NULL), *path = st_file_of(directory, "web 1");
    g_autoptr(GPtrArray) facts = ha_facts_new();
    g_autoptr(GError) error = NULL;
    int fd = st_hold_take(directory, "web 1", "first", NULL);
    assert_true(fd >= 0);
    assert_int_equal(st_hold_take(directory, "web 1", "second", &error), -1);
    assert_true(g_error_matches(error, G_FILE_ERROR, G_FILE_ERROR_AGAIN));
    assert_string_equal(error->message, "first");
    st_hold_add_facts(directory, facts);
    assert_string_equal(ha_facts_find(facts, HA_VM_HOLD_FACT, "web 1")->text, "first");

    close(fd);
    g_ptr_array_set_size(facts, 0);
    st_hold_add_facts(directory, facts);
    assert_int_equal(facts->len, 0);
    g_unlink(path);
    g_rmdir(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_one_command_gets_the_hold),
        cmocka_unit_test(a_held_vm_does_not_migrate_until_the_hold_ends),
        cmocka_unit_test(a_vm_that_pacemaker_is_stopping_is_not_held),
        cmocka_unit_test(a_held_vm_is_not_started),
        cmocka_unit_test(a_hold_outlasts_hactld_but_not_its_host),
        cmocka_unit_test(a_manifest_neither_starts_nor_removes_a_held_vm),
        cmocka_unit_test(a_held_vm_is_not_resumed),
        cmocka_unit_test(the_hold_lasts_as_long_as_its_descriptor),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
