/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A large manifest is written in steps that Pacemaker can keep up with, in an order that keeps its meaning. */
#include "tests/unit/support/core_bench.h"

#include <string.h>

#include "agent/core/requests/ha_apply_step.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    HaView *view;
    HaManifest *manifest;
    HaApply *apply;
    guint left;
} Step;

static void step_clear(Step *it)
{
    ha_apply_free(it->apply);
    ha_manifest_free(it->manifest);
    ha_view_free(it->view);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Step, step_clear)

static HaGroup *add_group(Step *it, const char *name, guint32 tier)
{
    HaGroup *group = ha_group_new(name);
    group->tier = tier;
    g_ptr_array_add(it->manifest->groups, group);
    return group;
}

static void add_new(Step *it, const char *group, guint n, HaRole role)
{
    for (guint i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("%s%04u", group, i);
        HaManifestVm *vm = ha_manifest_vm_new(name);
        HaNeeds *needs = ha_needs_new();
        needs->name = g_strdup(name);
        needs->hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, name, -1);
        needs->mem_mib = 1;
        needs->vcpus = 1;
        g_free(vm->group);
        vm->group = g_strdup(group);
        vm->hash = g_strdup(needs->hash);
        vm->role = role;
        g_ptr_array_add(it->manifest->vms, vm);
        ha_view_put_needs(it->view, needs);
    }
}

static void take(Step *it, gboolean prune)
{
    ha_manifest_sort(it->manifest);
    it->apply = ha_apply_plan(it->view, it->manifest, (HaApplyFlags){.prune = prune});
    assert_int_equal(it->apply->n_refusals, 0);
    it->left = ha_apply_step(it->view, it->manifest, it->apply);
}

/* @prefix: of the VM's name; NULL for changes that name none. */
static guint count(const Step *it, HaChangeKind kind, const char *prefix)
{
    guint n = 0;
    for (guint i = 0; i < it->apply->changes->len; i++) {
        const HaChange *change = it->apply->changes->pdata[i];
        n += change->kind == kind && (!prefix || g_str_has_prefix(change->vm, prefix));
    }
    return n;
}

static void a_step_causes_a_bounded_number_of_actions(void **state)
{
    static const struct {
        guint n;
        HaRole role;
        const char *probes;
        guint now;
    } rows[] = {
        {40, HA_ROLE_RUNNING, "auto", 40}, /* three probes, a start and a monitor for each */
        {41, HA_ROLE_RUNNING, "auto", 40},
        {1000, HA_ROLE_STOPPED, "all", 66},
        {1000, HA_ROLE_STOPPED, "auto", 200},
        {1000, HA_ROLE_RUNNING, "limited", 100},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Step) it = {fixture_new(3), ha_manifest_new()};
        ha_config_add_setting(it.view->config->properties, "hactl-probes", rows[i].probes);
        add_group(&it, "web", 3);
        add_new(&it, "web", rows[i].n, rows[i].role);
        take(&it, FALSE);
        assert_int_equal(count(&it, HA_CHANGE_GROUP_SET, NULL), 1);
        assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "web"), rows[i].now);
        assert_int_equal(it.left, rows[i].n - rows[i].now);
        guint n_lines = 0;
        for (guint k = 0; k < it.apply->lines->len; k++)
            n_lines += g_str_has_prefix(((const HaApplyLine *)it.apply->lines->pdata[k])->subject, "vms.") ? 1 : 0;
        assert_int_equal(n_lines, rows[i].now);
    }
}

static void among_many_vms_a_step_starts_fewer(void **state)
{
    g_auto(Step) it = {fixture_new(3), ha_manifest_new()};
    for (guint i = 0; i < 800; i++) {
        g_autofree char *name = g_strdup_printf("old%04u", i);
        fixture_add(it.view, name, NULL, 1)->wanted_running = FALSE;
    }
    add_group(&it, "web", 3);
    add_new(&it, "web", 100, HA_ROLE_RUNNING);
    take(&it, FALSE);
    assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "web"), 31);
}

static void a_group_comes_after_those_that_it_waits_for(void **state)
{
    g_auto(Step) it = {fixture_new(3), ha_manifest_new()};
    g_ptr_array_add(add_group(&it, "app", 3)->after, g_strdup("db"));
    add_group(&it, "batch", 5);
    add_group(&it, "db", 3);
    add_new(&it, "app", 20, HA_ROLE_RUNNING);
    add_new(&it, "batch", 20, HA_ROLE_RUNNING);
    add_new(&it, "db", 30, HA_ROLE_RUNNING);
    take(&it, FALSE);
    assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "db"), 30);
    assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "batch"), 10);
    assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "app"), 0);
}

static void vms_are_removed_first_and_their_group_last(void **state)
{
    g_auto(Step) it = {fixture_new(3), ha_manifest_new()};
    ha_sorted_put(it.view->config->groups, ha_group_new("old"));
    for (guint i = 0; i < HA_APPLY_STEP_VMS + 5; i++) {
        g_autofree char *name = g_strdup_printf("old%04u", i);
        HaConfigVm *vm = fixture_add(it.view, name, NULL, 1);
        vm->wanted_running = FALSE;
        g_free(vm->group);
        vm->group = g_strdup("old");
    }
    add_group(&it, "app", 3);
    add_new(&it, "app", 1, HA_ROLE_RUNNING);
    take(&it, TRUE);
    assert_int_equal(count(&it, HA_CHANGE_VM_REMOVE, "old"), HA_APPLY_STEP_VMS);
    assert_int_equal(count(&it, HA_CHANGE_VM_ADD, "app"), 0);
    assert_int_equal(count(&it, HA_CHANGE_GROUP_DELETE, NULL), 0);
    assert_int_equal(it.left, 6);
}

static void the_answer_says_what_is_left(void **state)
{
    g_autofree char *last = ha_apply_step_answer(1, 0), *first = ha_apply_step_answer(240, 800);
    assert_string_equal(last, "1 change written");
    assert_int_equal(ha_wording_vms_left(last), 0);
    assert_int_equal(ha_wording_vms_left(first), 800);
    assert_int_equal(ha_wording_vms_left("nothing to change"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_step_causes_a_bounded_number_of_actions),
        cmocka_unit_test(among_many_vms_a_step_starts_fewer),
        cmocka_unit_test(a_group_comes_after_those_that_it_waits_for),
        cmocka_unit_test(vms_are_removed_first_and_their_group_last),
        cmocka_unit_test(the_answer_says_what_is_left),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
