/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts of several generations: who can't move where for the processor that it was given. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_cpu.h"
#include "tests/unit/support/core_fixture.h"

static void given(HaView *view, const char *node, const char *vm, const char *cpu)
{
    fixture_add(view, vm, node, 512);
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, node), vm))->cpu = g_strdup(cpu);
}

static void lacks(HaView *view, const char *node, const char *cpu)
{
    g_ptr_array_add(fixture_report(view, node)->cpu_lacks, ha_report_cpu_new(cpu, "missing features: avx512f"));
}

static void an_old_host_names_whom_it_would_not_take(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    given(view, "node1", "web 1", "new");
    given(view, "node1", "old1", "old");
    lacks(view, "node2", "new");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_string_equal(concern->id, "processor");
    assert_string_equal(concern->subject, "node2");
    assert_int_equal(concern->severity, HA_FINDING_WARNING);
    assert_string_equal(concern->text,
        "web 1 cannot migrate live to the host: its CPU lacks features that the VM uses (missing features: avx512f)");
    assert_string_equal(concern->remedy, "give the VM a CPU model that every host supports: run 'hactl vm set \"web "
                                         "1\" --cpu=cluster', then 'hactl vm restart \"web 1\"'");
}

static void many_are_counted(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    for (guint i = 1; i <= 5; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        given(view, "node1", name, "new");
    }
    lacks(view, "node2", "new");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    assert_true(
        g_str_has_prefix(((const HaFinding *)concerns->pdata[0])->text, "vm1, vm2, vm3 and 2 more cannot migrate"));
}

/* Where a group's rule keeps them from the host anyway, nobody is to do anything. */
static void who_is_not_to_go_there_is_not_named(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    given(view, "node1", "web1", "new");
    lacks(view, "node2", "new");
    HaGroup *group = ha_group_new("web");
    g_ptr_array_add(group->only_on, g_strdup("node1"));
    g_ptr_array_add(view->config->groups, group);
    fixture_vm(view, "web1")->group = g_strdup("web");
    ha_config_sort(view->config);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 0);
    assert_string_equal(ha_ground_cpu_of(view, "web1"), "new");
    lacks(view, "node1", "new"); /* its own host does not know it: nobody can judge it */
    assert_null(ha_ground_cpu_of(view, "web1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_old_host_names_whom_it_would_not_take),
        cmocka_unit_test(many_are_counted),
        cmocka_unit_test(who_is_not_to_go_there_is_not_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
