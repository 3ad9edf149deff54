/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two hosts that libvirt takes for one. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void say(HaView *view, const char *node, const char *uuid)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new("host-uuid", "", uuid, 0));
}

static void no_vm_is_moved_between_them(void **state)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", NULL, 512);
    g_free(fixture_needs(view, "vm1")->name);
    fixture_needs(view, "vm1")->name = g_strdup("vm1");
    say(view, "node1", "a");
    say(view, "node2", "a");
    say(view, "node3", "b");

    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    assert_string_equal(((const HaFinding *)concerns->pdata[0])->subject, "node2");
    g_autofree char *why = ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "vm1"));
    assert_non_null(strstr(why, "the same system UUID as node1"));
    assert_null(ha_ground_forbids(view, fixture_report(view, "node3"), fixture_needs(view, "vm1")));
    assert_null(ha_ground_forbids(view, fixture_report(view, "node1"), fixture_needs(view, "vm1"))); /* it runs there */
    assert_null(ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "vm2"))); /* a start */
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_vm_is_moved_between_them)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
