/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Networks that a host calls otherwise: their text, and that plans take the host's own names. */
#include "agent/core/plan/ha_plan.h"
#include "agent/core/settings/ha_networks.h"
#include "tests/unit/support/core_fixture.h"

static void a_text_is_read_and_written(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaNetworks) networks = ha_networks_parse("node3", "default=lan br-guest=br-lan br-guest=br9 a/b=c =x y=");
    g_autofree char *text = ha_networks_format(networks);
    assert_string_equal(text, "br-guest=br9 default=lan");
    assert_string_equal(ha_networks_there(networks, "br-guest"), "br9");
    assert_string_equal(ha_networks_there(networks, "br1"), "br1");
    assert_string_equal(ha_networks_there(NULL, "br1"), "br1");
    assert_string_equal(ha_networks_usual(networks, "lan"), "default");
    assert_string_equal(ha_networks_usual(networks, "br1"), "br1");
    g_autofree char *bad = ha_networks_unread("a=b nonsense");
    assert_string_equal(bad, "a=b nonsense");
    assert_null(ha_networks_unread("a=b c=d"));
}

static void the_agent_finds_its_host(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func((GDestroyNotify)ha_networks_free);
    g_ptr_array_add(all, ha_networks_parse("node2", "a=b"));
    g_ptr_array_add(all, ha_networks_parse("node3", "a=c d=e"));
    g_autofree char *list = ha_networks_list(all);
    g_autoptr(HaNetworks) found = ha_networks_find(list, "node3");
    assert_true(ha_networks_equal(found, all->pdata[1]));
    assert_null(ha_networks_find(list, "node"));
    assert_null(ha_networks_find(NULL, "node3"));
}

static void says(HaView *view, const char *node, const char *id, const char *subject, const char *text, gint64 value)
{
    GPtrArray *facts = fixture_report(view, node)->facts;
    g_ptr_array_add(facts, ha_fact_new(id, subject, text, value));
    ha_facts_sort(facts);
}

/* The bridge, the libvirt network, and what else is said of them there. */
static void plans_take_the_hosts_names(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    HaReport *there = fixture_report(view, "node2");
    g_ptr_array_add(fixture_needs(view, "web1")->storage, g_strdup(HA_NEEDS_NETWORK "default"));
    g_ptr_array_add(there->storage, ha_report_storage_new(HA_NEEDS_NETWORK "lan", TRUE, NULL));
    g_ptr_array_add(there->storage, ha_report_storage_new(HA_NEEDS_NETWORK "default", FALSE, "not active"));
    ha_report_sort(there);
    g_ptr_array_set_size(there->bridges, 0);
    g_ptr_array_add(there->bridges, g_strdup("br-lan"));
    assert_false(ha_place_allows(view, "web1", "node2"));
    ha_config_add_setting(view->config->properties, "hactl-networks-node2", "br0=br-lan default=lan");
    assert_true(ha_place_allows(view, "web1", "node2"));
    assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), HA_BLOCK_NONE);
    assert_int_equal(ha_place_check_fixed(view, "web1", "node2", NULL), HA_BLOCK_NONE);

    says(view, "node2", "mtu", "br-lan", "eth3", 1500);
    g_ptr_array_add(fixture_needs(view, "web1")->mtus, g_strdup("br0 9000"));
    g_autofree char *why = NULL;
    assert_int_equal(ha_place_check_live(view, "web1", "node2", &why), HA_BLOCK_NODE_MOVE);
    assert_true(g_str_has_prefix(why, "br-lan has MTU 1500 on node2"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_text_is_read_and_written),
        cmocka_unit_test(the_agent_finds_its_host),
        cmocka_unit_test(plans_take_the_hosts_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
