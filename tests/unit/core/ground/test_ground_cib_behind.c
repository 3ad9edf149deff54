/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host whose Pacemaker has not accepted the cluster's CIB. */
#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static HaReport *reports(HaView *view, const char *node, const char *id, gint64 value)
{
    HaReport *report = fixture_report(view, node);
    g_ptr_array_add(report->facts, ha_fact_new(id, "", NULL, value));
    ha_facts_sort(report->facts);
    return report;
}

static void a_lower_epoch_alone_is_no_problem(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    reports(view, "node1", HA_CIB_EPOCH, 40);
    const HaReport *late = reports(view, "node2", HA_CIB_EPOCH, 39);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 0);
    assert_null(ha_ground_forbids(view, late, fixture_needs(view, "vm1")));
}

static void a_host_that_stays_behind_gets_no_vm(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    const HaReport *behind = reports(view, "node2", HA_CIB_BEHIND, 0);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *finding = concerns->pdata[0];
    assert_string_equal(finding->subject, "node2");
    assert_int_equal(finding->severity, HA_FINDING_ERROR);
    g_autofree char *why = ha_ground_forbids(view, behind, fixture_needs(view, "vm1"));
    assert_non_null(why);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lower_epoch_alone_is_no_problem), cmocka_unit_test(a_host_that_stays_behind_gets_no_vm)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
