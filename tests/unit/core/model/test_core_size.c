/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A cluster does not grow beyond the supported sizes, and one that is larger already takes every other change. */
#include "tests/unit/support/core_bench.h"

#include <string.h>

#include "agent/core/model/ha_size.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/requests/ha_define.h"
#include "agent/manifest/mf_read.h"

#define NEW_HASH "1111111111111111111111111111111111111111111111111111111111111111"
#define NEW_VM "  new: {running: no, sha256: " NEW_HASH "}\n"
#define OVERRIDE "'hactl config set hactl-allow-oversize true'"

static void add_stopped(HaView *view, guint total)
{
    while (view->config->vms->len < total) {
        g_autofree char *name = g_strdup_printf("stopped%05u", view->config->vms->len);
        HaConfigVm *vm = ha_config_vm_new(name);
        vm->managed = TRUE;
        g_ptr_array_add(view->config->vms, vm);
    }
    ha_config_sort(view->config);
}

static void add_pools(HaNeeds *needs, guint first, guint n)
{
    for (guint i = first; i < first + n; i++)
        g_ptr_array_add(needs->storage, g_strdup_printf("file:/srv/pool%05u", i));
}

static HaNeeds *needs_of(const char *name)
{
    HaNeeds *needs = ha_needs_new();
    needs->name = g_strdup(name);
    needs->hash = g_strdup(NEW_HASH);
    needs->mem_mib = 512;
    needs->vcpus = 1;
    return needs;
}

static void allow(HaView *view)
{
    ha_config_add_setting(view->config->properties, "hactl-allow-oversize", "true");
    ha_config_sort(view->config);
}

/* @says: NULL: there is no refusal. */
static void assert_says(const char *refusal, const char *says)
{
    if (says ? !refusal || !strstr(refusal, says) : refusal != NULL)
        fail_msg("expected \"%s\", got \"%s\"", says ? says : "no refusal", refusal ? refusal : "no refusal");
}

static void hosts(void **state)
{
    static const struct {
        guint before, after;
        gboolean force;
        const char *says;
    } rows[] = {
        {15, 16, FALSE, NULL},
        {16, 17, FALSE, "17 hosts, but hactl supports 16; "},
        {0, 17, FALSE, "--force"},
        {20, 21, FALSE, "21 hosts"},
        {16, 17, TRUE, NULL},
        {20, 20, FALSE, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *refusal = ha_size_refusal_of_hosts(rows[i].before, rows[i].after, rows[i].force);
        assert_says(refusal, rows[i].says);
    }
}

static void pools(void **state)
{
    static const struct {
        const char *vm; /* gets the new definition */
        guint has;      /* vm1 uses the pools from 0 on */
        guint first, n; /* the new definition's */
        gboolean allowed;
        const char *says;
    } rows[] = {
        {"new", HA_SIZE_POOLS - 1, HA_SIZE_POOLS, 1, FALSE, NULL},
        {"new", HA_SIZE_POOLS, HA_SIZE_POOLS, 1, FALSE, "pools, but hactl supports"},
        {"new", HA_SIZE_POOLS, HA_SIZE_POOLS, 1, TRUE, NULL},
        {"new", HA_SIZE_POOLS + 9, 0, 5, FALSE, NULL},
        {"vm1", HA_SIZE_POOLS + 9, 7, HA_SIZE_POOLS + 9, FALSE, NULL},
        {"vm1", HA_SIZE_POOLS + 9, 0, HA_SIZE_POOLS + 10, FALSE, OVERRIDE},
        {"new", HA_REPORT_STORAGE_MAX, HA_REPORT_STORAGE_MAX, 1, TRUE, "can monitor at most"},
        {"new", HA_REPORT_STORAGE_MAX + 9, 0, 1, FALSE, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaView *view = fixture_new(2);
        g_autoptr(HaNeeds) needs = needs_of(rows[i].vm);
        fixture_add(view, "vm1", "node1", 512);
        g_ptr_array_set_size(fixture_needs(view, "vm1")->storage, 0);
        add_pools(fixture_needs(view, "vm1"), 0, rows[i].has);
        add_pools(needs, rows[i].first, rows[i].n);
        g_ptr_array_add(needs->storage, g_strdup(HA_NEEDS_MACHINE "x86_64/q35")); /* no pool */
        if (rows[i].allowed)
            allow(view);
        g_autofree char *refusal = ha_size_refusal_of_vm(view, needs);
        assert_says(refusal, rows[i].says);
        ha_view_free(view);
    }
}

static void manifests(void **state)
{
    static const struct {
        const char *vms;
        guint has;
        gboolean prune, allowed;
        const char *says;
    } rows[] = {
        {NEW_VM, HA_SIZE_VMS - 1, FALSE, FALSE, NULL},
        {NEW_VM, HA_SIZE_VMS, FALSE, FALSE, OVERRIDE},
        {NEW_VM, HA_SIZE_VMS, FALSE, TRUE, NULL},
        {NEW_VM, HA_SIZE_VMS + 9, TRUE, FALSE, NULL},
        {"  vm1: {running: yes}\n", HA_SIZE_VMS + 9, FALSE, FALSE, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaView *view = fixture_new(2);
        g_autofree char *yaml = g_strconcat("version: 1\nvms:\n", rows[i].vms, NULL);
        g_autoptr(MfProblems) problems = mf_problems_new();
        MfText *text = mf_read(yaml, strlen(yaml), problems);
        const char *refusal = NULL;
        fixture_add(view, "vm1", NULL, 512)->wanted_running = FALSE;
        add_stopped(view, rows[i].has);
        ha_view_put_needs(view, needs_of("new"));
        if (rows[i].allowed)
            allow(view);
        g_autoptr(HaApply) apply = ha_apply_plan(view, text->manifest, (HaApplyFlags){.prune = rows[i].prune});
        for (guint k = 0; k < apply->lines->len; k++) {
            const HaApplyLine *line = apply->lines->pdata[k];
            refusal = line->kind == HA_APPLY_REFUSE ? line->text : refusal;
        }
        assert_says(refusal, rows[i].says);
        assert_int_equal(apply->changes->len == 0, refusal != NULL);
        mf_text_free(text);
        ha_view_free(view);
    }
}

static void assert_outcome(const Bench *bench, const char *says)
{
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_says(answer ? answer->text : NULL, says);
    assert_int_equal(effect(bench, HA_EFFECT_CHANGE) == NULL, says != NULL);
}

static void a_vm_too_many_is_refused_unless_it_is_there_already(void **state)
{
    for (gboolean force = FALSE; force <= TRUE; force++) {
        Bench bench = bench_leading();
        HaRequest *request = ha_request_new(HA_REQUEST_VM_ADD, 7);
        add_stopped(bench.core->view, HA_SIZE_VMS);
        ha_config_add_setting(bench.core->view->config->properties, "batch-limit", "30");
        ha_config_add_setting(bench.core->view->config->properties, "transition-delay", "1s");
        ha_config_add_setting(bench.core->view->config->properties, "hactl-probes", "all"); /* no write of its own */
        ha_config_sort(bench.core->view->config);
        request->needs = needs_of("new");
        request->needs->uuid = g_strdup("uuid-of-new");
        request->force = force;
        step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
        assert_outcome(&bench, force ? NULL : "VMs, but hactl supports");
        bench_free(&bench);
    }
}

static void a_long_history_gets_a_transition_delay(void **state)
{
    static const struct {
        guint vms;
        const char *set;
        gboolean written;
    } rows[] = {{10, NULL, FALSE}, {50, NULL, TRUE}, {50, "0s", TRUE}, {50, "2s", FALSE}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        add_stopped(bench.core->view, rows[i].vms);
        if (rows[i].set)
            ha_config_add_setting(bench.core->view->config->properties, "transition-delay", rows[i].set);
        ha_config_sort(bench.core->view->config);
        step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
        const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
        assert_int_equal(write != NULL, rows[i].written);
        if (write)
            assert_string_equal(((const HaChange *)write->changes->pdata[0])->name, "transition-delay");
        bench_free(&bench);
    }
}

static void an_edit_is_refused_but_the_disks_of_a_running_vm_are_followed(void **state)
{
    for (gboolean follows = FALSE; follows <= TRUE; follows++) {
        Bench bench = bench_leading();
        HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 7);
        request->vm = g_strdup("vm1");
        request->by = g_strdup(follows ? HA_DEFINE_BY_DISKS "vda" : "root@node1");
        request->expected = g_strdup(fixture_vm(bench.world, "vm1")->definition);
        request->needs = needs_of("vm1");
        add_pools(request->needs, 0, HA_SIZE_POOLS + 1);
        step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
        assert_outcome(&bench, follows ? NULL : "pools, but hactl supports");
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hosts),
        cmocka_unit_test(pools),
        cmocka_unit_test(manifests),
        cmocka_unit_test(a_vm_too_many_is_refused_unless_it_is_there_already),
        cmocka_unit_test(a_long_history_gets_a_transition_delay),
        cmocka_unit_test(an_edit_is_refused_but_the_disks_of_a_running_vm_are_followed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
