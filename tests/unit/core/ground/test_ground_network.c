/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a VM would find of its network on a host: rows "uplink" and "tap". */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/plan/ha_capacity.h"
#include "agent/core/plan/ha_plan.h"
#include "tests/unit/support/core_fixture.h"

static void says_of(HaView *view, const char *node, const char *bridge, const char *why)
{
    GPtrArray *facts = fixture_report(view, node)->facts;
    for (guint i = facts->len; i-- > 0;)
        if (strcmp(((HaFact *)facts->pdata[i])->subject, bridge) == 0)
            g_ptr_array_remove_index(facts, i);
    g_ptr_array_add(facts, ha_fact_new("uplink", bridge, why, !why));
    ha_facts_sort(facts);
}

static const HaFinding *only(const GPtrArray *concerns)
{
    assert_int_equal(concerns->len, 1);
    return concerns->pdata[0];
}

static void a_bridge_that_leads_nowhere_is_no_bridge(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    says_of(view, "node1", "br0", NULL);
    says_of(view, "node2", "br0", "eth0 has no carrier");
    const HaReport *host = fixture_report(view, "node2");
    g_autofree char *why = ha_ground_forbids(view, host, fixture_needs(view, "web1"));
    assert_string_equal(why, "br0 has no uplink on the host: eth0 has no carrier");
    assert_false(ha_place_allows(view, "web1", "node2"));

    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(only(concerns)->severity, HA_FINDING_WARNING);
    assert_string_equal(only(concerns)->subject, "node2");

    /* as soon as its card is back it is one again */
    says_of(view, "node2", "br0", NULL);
    assert_true(ha_place_allows(view, "web1", "node2"));
}

static void who_runs_there_has_no_network(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    fixture_add(view, "web2", "node1", 1024);
    says_of(view, "node1", "br0", "no network card is in it");
    says_of(view, "node2", "br0", NULL);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(only(concerns)->severity, HA_FINDING_ERROR);
    assert_non_null(strstr(only(concerns)->text, "web1 web2"));
    assert_non_null(strstr(only(concerns)->remedy, "hactl drain node1"));
}

/* A network among the VMs of a host is meant so, and a switch that is off makes no host better than another. */
static void what_leads_nowhere_on_any_host_is_left_alone(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    says_of(view, "node1", "br0", "no network card is in it");
    says_of(view, "node2", "br0", "eth0 has no carrier");
    says_of(view, "node1", "docker0", "no network card is in it"); /* no VM needs it */
    says_of(view, "node2", "docker0", NULL);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 0);
    assert_true(ha_place_allows(view, "web1", "node2"));
}

/* The standing check of capacity is only made anew when something has changed. */
static void capacity_is_counted_without_it(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    says_of(view, "node1", "br0", NULL);
    says_of(view, "node2", "br0", NULL);
    guint64 before = ha_capacity_fingerprint(view, 1);
    says_of(view, "node2", "br0", "eth0 has no carrier");
    assert_int_not_equal(ha_capacity_fingerprint(view, 1), before);
    assert_int_equal(ha_place_check_fixed(view, "web1", "node2", NULL), HA_BLOCK_NODE_GROUND);
}

static void an_interface_that_a_vm_sits_on_counts_too(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    g_ptr_array_add(fixture_needs(view, "web1")->storage, g_strdup(HA_NEEDS_LINK "eth1"));
    says_of(view, "node1", "eth1", NULL);
    says_of(view, "node2", "eth1", "it is down");
    assert_false(ha_place_allows(view, "web1", "node2"));
}

static void a_card_outside_its_bridge_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web 1", "node1", 1024);
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new("tap", "vnet3 web 1", "br0", 0));
    g_ptr_array_add(
        fixture_report(view, "node2")->facts, ha_fact_new("tap", "vnet0 web 1", "br0", 0)); /* it has left */
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_string_equal(only(concerns)->subject, "web 1");
    assert_int_equal(only(concerns)->severity, HA_FINDING_ERROR);
    assert_string_equal(only(concerns)->remedy,
        "on node1, run 'ip link set vnet3 master br0', or migrate the VM with 'hactl migrate \"web 1\"'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bridge_that_leads_nowhere_is_no_bridge),
        cmocka_unit_test(who_runs_there_has_no_network),
        cmocka_unit_test(what_leads_nowhere_on_any_host_is_left_alone),
        cmocka_unit_test(capacity_is_counted_without_it),
        cmocka_unit_test(an_interface_that_a_vm_sits_on_counts_too),
        cmocka_unit_test(a_card_outside_its_bridge_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
