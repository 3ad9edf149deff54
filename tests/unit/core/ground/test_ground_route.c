/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The network that hactl.conf names for moves: a host without an address there is named. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_route.h"
#include "tests/unit/support/core_fixture.h"

static void say(HaView *view, const char *node, const char *address)
{
    HaReport *report = fixture_report(view, node);
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_ROUTE, "10.0.5.0/24", address, 0));
    ha_facts_sort(report->facts);
}

static void all_have_an_address(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    say(view, "node1", "10.0.5.1");
    say(view, "node2", "10.0.5.2");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 0);
    assert_string_equal(ha_ground_route_of(view, "node2"), "10.0.5.2");
    assert_null(ha_ground_route_of(view, "node3"));
}

static void who_has_none_is_named(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    say(view, "node1", "10.0.5.1");
    say(view, "node2", NULL);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 2);
    const HaFinding *without = concerns->pdata[0], *silent = concerns->pdata[1];
    assert_string_equal(without->subject, "node2");
    assert_non_null(strstr(without->text, "no address in the migration network 10.0.5.0/24"));
    assert_string_equal(silent->subject, "node3");
    assert_non_null(strstr(silent->text, "the host has none configured"));
    assert_null(ha_ground_route_of(view, "node2"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_have_an_address),
        cmocka_unit_test(who_has_none_is_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
