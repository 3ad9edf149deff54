/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "tests/unit/support/core_fixture.h"

static char *remedy_when(HaNodeState state)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "web1", "node1", 1024);
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new(HA_GROUND_HELD, "web1", "node2", 0));
    ((HaConfigNode *)ha_config_find_node(view->config, "node2"))->state = state;
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_int_equal(concern->severity, HA_FINDING_ERROR);
    assert_string_equal(concern->subject, "web1");
    assert_non_null(strstr(concern->text, "paused on node1"));
    assert_non_null(strstr(concern->text, "may be running on node2"));
    return g_strdup(concern->remedy);
}

static void a_vm_that_is_held_names_what_it_waits_for(void **state G_GNUC_UNUSED)
{
    g_autofree char *silent = remedy_when(HA_NODE_ONLINE), *lost = remedy_when(HA_NODE_UNCLEAN);
    assert_non_null(strstr(silent, "systemctl restart libvirtd"));
    assert_non_null(strstr(lost, "hactl fence confirm node2"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_vm_that_is_held_names_what_it_waits_for)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
