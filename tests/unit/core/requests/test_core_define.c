/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM gets another definition: what is refused, what Pacemaker reckons with until the next start, who of two wins. */
#include <string.h>

#include "agent/core/entry/ha_held.h"
#include "agent/core/requests/ha_define.h"
#include "agent/core/requests/ha_snapshots.h"
#include "tests/unit/support/core_bench.h"

#define UUID "11111111-2222-3333-4444-555555555555"
#define NEW_HASH "4444444444444444444444444444444444444444444444444444444444444444"

static HaNeeds *new_needs(const char *name, const char *uuid, guint64 mem_mib, guint32 vcpus)
{
    HaNeeds *needs = ha_needs_new();
    needs->hash = g_strdup(NEW_HASH);
    needs->name = g_strdup(name);
    needs->uuid = g_strdup(uuid);
    needs->mem_mib = mem_mib;
    needs->vcpus = vcpus;
    return needs;
}

/* ---- may it? ---- */

/* vm1 (512 MiB, uuid UUID) on a host of 16 GiB gets this definition: what does the refusal say? @part: NULL: none. */
static void check_refusal(const char *name, const char *uuid, guint64 mem_mib, const char *local_disk,
    const char *old_local_disk, gboolean allow_local, const char *part)
{
    g_autoptr(HaNeeds) needs = new_needs(name, uuid, mem_mib, 1);
    HaView *view = fixture_new(2);
    HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
    fixture_needs(view, "vm1")->uuid = g_strdup(UUID);
    fixture_needs(view, "vm1")->local_disk = g_strdup(old_local_disk);
    needs->local_disk = g_strdup(local_disk);
    g_autofree char *refusal = ha_define_refusal(view, vm, needs, allow_local);
    if (!part != !refusal || (part && !strstr(refusal, part)))
        fail_msg("expected \"%s\", got \"%s\"", part ? part : "nothing", refusal ? refusal : "nothing");
    ha_view_free(view);
}

static void what_may_change_and_what_may_not(void **state)
{
    check_refusal("vm1", UUID, 1024, NULL, NULL, FALSE, NULL);
    check_refusal("vm2", UUID, 512, NULL, NULL, FALSE, "cannot be renamed");
    check_refusal("vm1", "99999999-2222-3333-4444-555555555555", 512, NULL, NULL, FALSE, "UUID cannot be changed");
    check_refusal("vm1", UUID, 16384, NULL, NULL, FALSE, NULL);
    check_refusal("vm1", UUID, 16385, NULL, NULL, FALSE, "no host has that much");
    check_refusal("vm1", UUID, 512, "/a.img", NULL, FALSE, "--allow-local-disk");
    check_refusal("vm1", UUID, 512, "/a.img", NULL, TRUE, NULL);
    check_refusal("vm1", UUID, 512, "/b.img", "/a.img", FALSE, NULL);
}

/* The old definition is lost, yet the host where the VM runs knows who it is. */
static void a_running_vm_vouches_for_its_uuid(void **state)
{
    HaView *view = fixture_new(2);
    HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
    g_free(vm->definition);
    vm->definition = g_strnfill(64, 'a');
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "vm1"))->uuid = g_strdup(UUID);
    g_autoptr(HaNeeds) other = new_needs("vm1", "99999999-2222-3333-4444-555555555555", 512, 1);
    g_autoptr(HaNeeds) same = new_needs("vm1", UUID, 512, 1);
    g_autofree char *refusal = ha_define_refusal(view, vm, other, FALSE);
    assert_non_null(refusal);
    assert_null(ha_define_refusal(view, vm, same, FALSE));
    ha_view_free(view);
}

/* While hosts are upgraded one after another. */
static void a_name_that_is_no_id_waits_for_every_host(void **state)
{
    HaView *view = fixture_new(2);
    HaReport *report = fixture_report(view, "node2");
    g_free(report->version);
    report->version = g_strdup("0.1.0");
    g_autoptr(HaNeeds) windows = new_needs("Windows 10", UUID, 512, 1);
    g_autoptr(HaNeeds) web = new_needs("web1", UUID, 512, 1);
    g_autofree char *refusal = ha_define_name_refusal(view, windows);
    assert_non_null(strstr(refusal, "hactl 0.1.0 on node2"));
    assert_null(ha_define_name_refusal(view, web));
    g_free(report->version);
    report->version = g_strdup("0.2.0");
    assert_null(ha_define_name_refusal(view, windows));
    ha_view_free(view);
}

/* An XML that lost its uuid, or never had one, gets a new one: libvirt would start it beside the first. */
static void a_machine_that_runs_past_the_cluster_is_taken_over_or_left(void **state)
{
    HaView *view = fixture_new(2);
    fixture_says(view, "node2", "web1", HA_VM_RUNNING, 512);
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, "node2"), "web1"))->uuid = g_strdup(UUID);
    g_autoptr(HaNeeds) same = new_needs("web1", UUID, 512, 1);
    g_autoptr(HaNeeds) other = new_needs("web1", "99999999-2222-3333-4444-555555555555", 512, 1);
    g_autofree char *refusal = ha_define_name_refusal(view, other);
    assert_non_null(strstr(refusal, "on node2, run 'hactl vm add --from-libvirt web1'"));
    assert_null(ha_define_name_refusal(view, same));
    ha_view_free(view);
}

static void snapshots_are_not_lost(void **state)
{
    static const struct {
        const char *old, *record, *tops;
        gboolean follows;
        const char *part; /* NULL: it is accepted */
    } table[] = {{"r", "r", "t", FALSE, NULL}, {"r", NULL, NULL, FALSE, "does not list"},
        {"r", "older", "t", TRUE, "does not list"}, {NULL, "older", "t", FALSE, "does not list"},
        {"r", "r", "other", FALSE, "replaces a disk"}, {"r", "r", "other", TRUE, NULL}};
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        HaView *view = fixture_new(2);
        const HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
        g_autoptr(HaNeeds) needs = new_needs("vm1", UUID, 512, 1);
        fixture_needs(view, "vm1")->snapshots = g_strdup(table[i].old);
        fixture_needs(view, "vm1")->snapshot_tops = g_strdup(table[i].old ? "t" : NULL);
        needs->snapshots = g_strdup(table[i].record);
        needs->snapshot_tops = g_strdup(table[i].tops);
        g_autofree char *refusal = ha_snapshots_define_refusal(view, vm, needs, table[i].follows);
        g_autofree char *kept = ha_snapshots_remove_refusal(view, vm);
        assert_true(table[i].part ? refusal && strstr(refusal, table[i].part) : !refusal);
        assert_int_equal(kept != NULL, table[i].old != NULL);
        ha_view_free(view);
    }
}

/* ---- its size until the next start ---- */

static void pacemaker_reckons_with_the_larger(void **state)
{
    static const struct {
        HaVmState state; /* on node1; ABSENT: its host says nothing of it */
        gboolean asked;  /* node1 reports at all */
        guint64 runs_with, in_cib, asked_for, expected;
    } table[] = {
        {HA_VM_RUNNING, TRUE, 512, 512, 1024, 1024}, {HA_VM_RUNNING, TRUE, 1024, 1024, 512, 1024},
        {HA_VM_RUNNING, TRUE, 512, 1024, 256, 512}, /* what the CIB said before does not matter */
        {HA_VM_ABSENT, TRUE, 0, 1024, 512, 512},
        {HA_VM_ABSENT, FALSE, 0, 1024, 512, 1024}, /* nobody knows: what the CIB says holds on */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        HaView *view = fixture_new(2);
        HaConfigVm *vm = fixture_add(view, "vm1", "node1", table[i].in_cib);
        g_autoptr(HaNeeds) needs = new_needs("vm1", UUID, table[i].asked_for, 3);
        fixture_says(view, "node1", "vm1", table[i].state, table[i].runs_with);
        if (table[i].state == HA_VM_ABSENT)
            fixture_silent(view, "node1", "vm1");
        if (!table[i].asked)
            fixture_age(view, "node1", HA_REPORT_STALE_MS + 1);
        HaChange *change = ha_define_change(view, vm, needs);
        assert_int_equal(change->kind, HA_CHANGE_VM_DEFINE);
        assert_string_equal(change->vm, "vm1");
        assert_string_equal(change->value, NEW_HASH);
        if (change->mem_mib != table[i].expected)
            fail_msg("line %zu: %" G_GUINT64_FORMAT " MiB", i, change->mem_mib);
        assert_int_equal(change->vcpus, 3);
        ha_change_free(change);
        ha_view_free(view);
    }
}

/* ---- the request ---- */

static void ask_define(Bench *bench, const char *expected, guint64 mem_mib)
{
    HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 7);
    request->vm = g_strdup("vm1");
    request->by = g_strdup("root@node1");
    request->expected = g_strdup(expected);
    request->needs = new_needs("vm1", NULL, mem_mib, 1);
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void assert_answer(const Bench *bench, HaAnswer answer, const char *part)
{
    const HaEffect *said = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(said);
    assert_int_equal(said->answer, answer);
    if (!strstr(said->text, part))
        fail_msg("\"%s\" is not in \"%s\"", part, said->text);
}

static void a_new_definition_is_simulated_written_and_told(void **state)
{
    Bench bench = bench_leading();
    ask_define(&bench, fixture_vm(bench.world, "vm1")->definition, 1024);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_true(write->check_pins);
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, HA_CHANGE_VM_DEFINE);
    assert_int_equal(change->mem_mib, 1024);
    give_done(&bench, write->id, HA_DONE_OK);
    assert_answer(&bench, HA_ANSWER_OK, "next start");
    assert_int_equal(notes_of(&bench, HA_NOTE_VM_DEFINED), 1);
    bench_free(&bench);
}

/* It runs on, and would stay down from its next start on: whoever changed it hears of that at once. */
static void what_no_host_has_is_told(void **state)
{
    Bench bench = bench_leading();
    HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 7);
    request->vm = g_strdup("vm1");
    request->expected = g_strdup(fixture_vm(bench.world, "vm1")->definition);
    request->needs = new_needs("vm1", NULL, 512, 1);
    g_ptr_array_add(request->needs->bridges, g_strdup("br-nowhere"));
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    const char *warning = effect(&bench, HA_EFFECT_ANSWER)->warning;
    assert_non_null(warning);
    assert_non_null(strstr(warning, "node3: no bridge br-nowhere"));
    assert_non_null(strstr(warning, "hactl vm edit vm1"));
    bench_free(&bench);
}

/* Two admins edit at once: both changes were made from the same definition, and the second is told. */
static void the_second_of_two_is_told(void **state)
{
    Bench bench = bench_leading();
    g_autofree char *old = g_strdup(fixture_vm(bench.world, "vm1")->definition);
    ask_define(&bench, old, 1024);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    ask_define(&bench, old, 2048); /* waits for the write before it */
    assert_null(effect(&bench, HA_EFFECT_ANSWER));
    g_free(fixture_vm(bench.world, "vm1")->definition);
    fixture_vm(bench.world, "vm1")->definition = g_strdup(NEW_HASH);
    give_config(&bench);
    step(&bench, (HaEvent){.kind = HA_EVENT_DONE, .effect_id = id, .outcome = HA_DONE_OK});
    gboolean told = FALSE;
    for (guint i = 0; i < bench.effects->len; i++) {
        const HaEffect *one = bench.effects->pdata[i];
        told |= one->kind == HA_EFFECT_ANSWER && one->answer == HA_ANSWER_REFUSED &&
                strstr(one->text, "has changed since your change was prepared") != NULL;
        assert_int_not_equal(one->kind, HA_EFFECT_CHANGE);
    }
    assert_true(told);
    bench_free(&bench);
}

static void a_vm_that_moves_keeps_its_definition(void **state)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    give_config(&bench);
    ask_define(&bench, fixture_vm(bench.world, "vm1")->definition, 1024);
    assert_answer(&bench, HA_ANSWER_REFUSED, "is being migrated");
    bench_free(&bench);
}

static void what_would_push_others_off_is_refused(void **state)
{
    Bench bench = bench_leading();
    ask_define(&bench, fixture_vm(bench.world, "vm1")->definition, 1024);
    step(&bench, (HaEvent){.kind = HA_EVENT_DONE,
                     .effect_id = effect(&bench, HA_EFFECT_CHANGE)->id,
                     .outcome = HA_DONE_WOULD_MOVE,
                     .text = "vm2"});
    assert_answer(&bench, HA_ANSWER_REFUSED, "restart vm2");
    assert_int_equal(notes_of(&bench, HA_NOTE_VM_DEFINED), 0);
    bench_free(&bench);
}

/* It was made smaller, and still takes what it took; after its restart the rest is given back, once. */
static void what_is_no_longer_taken_is_given_back(void **state)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->mem_mib = 1024;
    fixture_says(bench.world, "node1", "vm1", HA_VM_RUNNING, 1024);
    give_report(&bench, "node1");
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    fixture_says(bench.world, "node1", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    assert_int_equal(((const HaChange *)write->changes->pdata[0])->mem_mib, 512);
    guint64 id = write->id;
    fixture_vm(bench.world, "vm1")->mem_mib = 512;
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* ---- while Pacemaker is not ready ---- */

static void refuse_and_pause(Bench *bench)
{
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    step(bench, (HaEvent){.kind = HA_EVENT_DONE, .effect_id = id, .outcome = HA_DONE_REFUSED, .text = "electing"});
    assert_null(effect(bench, HA_EFFECT_ANSWER));
    assert_null(effect(bench, HA_EFFECT_CHANGE));
    assert_true(ha_core_next_deadline(bench->core) <= bench->now_ms + HA_HELD_PAUSE_MS);
    for (guint i = 0; i < bench->world->config->nodes->len; i++)
        give_report(bench, ((const HaConfigNode *)bench->world->config->nodes->pdata[i])->node);
    bench->now_ms += HA_HELD_PAUSE_MS;
    step(bench, (HaEvent){.kind = HA_EVENT_TICK});
}

static void an_edit_is_held_and_then_written(void **state)
{
    Bench bench = bench_leading();
    ask_define(&bench, fixture_vm(bench.world, "vm1")->definition, 1024);
    refuse_and_pause(&bench);
    refuse_and_pause(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_string_equal(((const HaChange *)write->changes->pdata[0])->value, NEW_HASH);
    give_done(&bench, write->id, HA_DONE_OK);
    assert_answer(&bench, HA_ANSWER_OK, "has a new definition");
    assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->warning, "held for 2 s"));
    bench_free(&bench);
}

static void an_edit_is_not_held_for_ever(void **state)
{
    Bench bench = bench_leading();
    gint64 began_ms = bench.now_ms;
    ask_define(&bench, fixture_vm(bench.world, "vm1")->definition, 1024);
    while (bench.now_ms < began_ms + HA_HELD_MS)
        refuse_and_pause(&bench);
    assert_answer(&bench, HA_ANSWER_REFUSED, "electing");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_may_change_and_what_may_not),
        cmocka_unit_test(a_running_vm_vouches_for_its_uuid),
        cmocka_unit_test(a_name_that_is_no_id_waits_for_every_host),
        cmocka_unit_test(a_machine_that_runs_past_the_cluster_is_taken_over_or_left),
        cmocka_unit_test(snapshots_are_not_lost),
        cmocka_unit_test(pacemaker_reckons_with_the_larger),
        cmocka_unit_test(a_new_definition_is_simulated_written_and_told),
        cmocka_unit_test(what_no_host_has_is_told),
        cmocka_unit_test(the_second_of_two_is_told),
        cmocka_unit_test(a_vm_that_moves_keeps_its_definition),
        cmocka_unit_test(what_would_push_others_off_is_refused),
        cmocka_unit_test(what_is_no_longer_taken_is_given_back),
        cmocka_unit_test(an_edit_is_held_and_then_written),
        cmocka_unit_test(an_edit_is_not_held_for_ever),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
