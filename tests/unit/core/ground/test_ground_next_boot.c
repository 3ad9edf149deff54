/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What was begun by hand, and a reboot would end. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "tests/unit/support/core_fixture.h"

static void what_vms_need_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    g_ptr_array_add(fixture_needs(view, "web1")->storage, g_strdup("network:lan"));
    GPtrArray *facts = fixture_report(view, "node2")->facts;
    g_ptr_array_add(
        facts, ha_fact_new(HA_NEXT_BOOT, "network:lan", "the network lan is not active; virsh net-autostart lan", 1));
    g_ptr_array_add(facts, ha_fact_new(HA_NEXT_BOOT, "network:test", "the network test is not active; virsh", 1));
    g_ptr_array_add(
        facts, ha_fact_new(HA_NEXT_BOOT, "pacemaker.service", "it stays away; systemctl enable pacemaker", 0));
    ha_facts_sort(facts);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 2);
    const HaFinding *network = concerns->pdata[0], *pacemaker = concerns->pdata[1];
    assert_string_equal(network->subject, "node2");
    assert_string_equal(network->text, "after the host's next boot, the network lan is not active");
    assert_string_equal(network->remedy, "on node2: virsh net-autostart lan");
    assert_int_equal(network->severity, HA_FINDING_WARNING);
    assert_int_equal(pacemaker->severity, HA_FINDING_NOTE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_vms_need_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
