/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The list of what VMs, hosts and the cluster stand on: its rows in common. Each row has a test of its own besides. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void facts_are_found_by_id_and_subject(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    g_ptr_array_add(facts, ha_fact_new("b", "two", NULL, 2));
    g_ptr_array_add(facts, ha_fact_new("c", NULL, NULL, 3));
    g_ptr_array_add(facts, ha_fact_new("b", "one", "first", 1));
    g_ptr_array_add(facts, ha_fact_new("b", "one", "second", 9));
    g_ptr_array_add(facts, ha_fact_new("a", "x", NULL, 0));
    ha_facts_sort(facts);
    assert_int_equal(facts->len, 4);
    assert_string_equal(ha_facts_find(facts, "b", "one")->text, "first");
    assert_int_equal(ha_facts_find(facts, "c", "")->value, 3);
    assert_null(ha_facts_find(facts, "b", "three"));
    assert_null(ha_facts_find(facts, "bb", "one"));
    guint first = 99;
    assert_int_equal(ha_facts_of(facts, "b", &first), 2);
    assert_int_equal(first, 1);
    assert_int_equal(ha_facts_of(facts, "z", &first), 0);
}

static void a_sound_cluster_has_no_concerns(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "web1", "node1", 1024);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    for (guint i = 0; i < concerns->len; i++)
        print_message("%s\n", ((const HaFinding *)concerns->pdata[i])->text);
    assert_int_equal(concerns->len, 0);
    assert_null(ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "web1")));
}

static void a_full_disk_keeps_vms_away(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    fixture_report(view, "node2")->full = g_strdup("/var/lib has 3 MiB left");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_string_equal(concern->id, "host-full");
    assert_string_equal(concern->subject, "node2");
    assert_int_equal(concern->severity, HA_FINDING_ERROR);
    g_autofree char *why = ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "web1"));
    assert_non_null(strstr(why, "/var/lib has 3 MiB left"));
}

/* Errors come first, whatever the order of the rows. */
static void a_host_that_can_not_be_looked_at_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new("look", "certificates", NULL, 30));
    fixture_report(view, "node2")->full = g_strdup("/var/lib has 3 MiB left");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 2);
    const HaFinding *concern = concerns->pdata[1];
    assert_string_equal(concern->subject, "node1");
    assert_non_null(strstr(concern->text, "certificates"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(facts_are_found_by_id_and_subject),
        cmocka_unit_test(a_sound_cluster_has_no_concerns),
        cmocka_unit_test(a_full_disk_keeps_vms_away),
        cmocka_unit_test(a_host_that_can_not_be_looked_at_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
