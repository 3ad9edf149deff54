/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plans in a cluster with sites: who stays in its site, what the groups ask for, and how long a crossing takes. */
#include "agent/core/model/ha_note.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_cluster.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/plan_fixture.h"

/* A node for each letter of @sites; web1, of group web, on node1. node2 is half full, so load alone avoids it. */
static HaView *view_of(const char *sites, HaGroup **ret_web)
{
    HaView *view = fixture_new((guint)strlen(sites));
    *ret_web = ha_group_new("web");
    ha_sorted_put(view->config->groups, *ret_web);
    fixture_sites(view, sites);
    fixture_add(view, "web1", "node1", 1024)->group = g_strdup("web");
    fixture_add(view, "big", "node2", 8192);
    return view;
}

static void apart_by_site(HaView *view, HaGroup *web, HaRuleStrength strength, const char *web2_on)
{
    web->affinity = HA_AFFINITY_APART;
    web->affinity_strength = strength;
    web->apart_by = HA_APART_BY_SITE;
    fixture_add(view, "web2", web2_on, 1024)->group = g_strdup("web");
}

static void assert_says(const char *text, const char *part)
{
    if (!strstr(text, part))
        fail_msg("\"%s\" lacks \"%s\"", text, part);
}

/* @to: NULL if web1 has no target. */
static void expect_drain(const HaView *view, const char *to, const char *reason)
{
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
    const HaPlanMove *move = move_of(plan, "web1");
    assert_string_equal(move->to ? move->to : "nowhere", to ? to : "nowhere");
    assert_says(move->detail, reason);
}

static void sites_are_listed_and_compared(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("ba-b-", &web);
    g_autoptr(GPtrArray) sites = ha_sites(view->config), nodes = ha_site_nodes(view->config, "b");
    assert_int_equal(sites->len, 2);
    assert_string_equal(sites->pdata[0], "a");
    assert_int_equal(nodes->len, 2);
    assert_true(ha_site_same(view->config, "node1", "node4") && ha_site_same(view->config, "node3", "node5"));
    assert_false(ha_site_same(view->config, "node1", "node2") || ha_site_same(view->config, "node1", "node3"));
    assert_true(ha_site_name_valid("3rd-floor.a_1"));
    assert_false(ha_site_name_valid("") || ha_site_name_valid("-a") || ha_site_name_valid("a b"));
    assert_null(ha_site_read(""));
    ha_view_free(view);
}

static void a_vm_stays_in_its_site_while_it_can(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("----", &web);
    expect_drain(view, "node3", "the least full suitable host");
    fixture_sites(view, "aabb");
    expect_drain(view, "node2", "the best host in the same site");
    g_autoptr(HaPlan) migration = ha_plan_migrate(view, &limits, "web1", NULL, NULL);
    assert_string_equal(at(migration, 0)->to, "node2");
    fixture_sites(view, "--bb");
    expect_drain(view, "node2", "the best host in the same site");
    fixture_sites(view, "aabb");
    fixture_node(view, "node2")->grade = HA_GRADE_DEGRADED;
    expect_drain(view, "node3", "more suitable than the hosts in the same site");
    fixture_node(view, "node2")->standby = TRUE;
    expect_drain(view, "node3", "no host in the same site can take the VM");
    expect_drain(view, "node3", "from site a to site b at a bandwidth that has not been measured yet");
    ha_view_free(view);
}

static void a_preferred_site_outranks_the_own_one(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aabc", &web);
    g_ptr_array_add(web->prefer_site, g_strdup("c"));
    expect_drain(view, "node4", "from site a to site c");
    fixture_node(view, "node4")->standby = TRUE;
    expect_drain(view, "node2", "violates a soft placement rule");
    ha_view_free(view);
}

static void soft_apart_spreads_and_yields(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aaab", &web);
    apart_by_site(view, web, HA_RULE_SOFT, "node3");
    expect_drain(view, "node4", "from site a to site b");
    fixture_sites(view, "abbb");
    expect_drain(view, "node4", "violates a soft placement rule");
    ha_view_free(view);
}

static void hard_apart_keeps_a_vm_out_of_the_others_site(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aabb", &web);
    apart_by_site(view, web, HA_RULE_HARD, "node3");
    expect_drain(view, "node2", "the only suitable host");
    fixture_node(view, "node2")->standby = TRUE;
    expect_drain(view, NULL, "group web: apart from web2, which is in site b");
    ha_view_free(view);
}

/* The other site is lost. A host can still be drained, but not onto the other VM's host. */
static void vms_that_share_a_site_may_change_hosts_there(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aaab", &web);
    apart_by_site(view, web, HA_RULE_HARD, "node3");
    fixture_node(view, "node4")->state = HA_NODE_OFFLINE;
    expect_drain(view, "node2", "the only suitable host");
    ha_view_free(view);
}

static void add_landed(GPtrArray *notes, const char *from, const char *to, guint64 mibps)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_LANDED);
    note->vm = g_strdup("big");
    note->from = g_strdup(from);
    note->to = g_strdup(to);
    note->value = 11000;
    note->transfer = g_new0(HaTransfer, 1);
    note->transfer->took_ms = 10000;
    note->transfer->bandwidth_bytes_per_s = mibps << 20;
    g_ptr_array_add(notes, note);
}

/* Other hosts of the two sites measured the link, in the other direction. */
static void a_crossing_takes_the_time_measured_between_the_sites(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aabb", &web);
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits measured = limits;
    measured.notes = notes;
    add_landed(notes, "node4", "node2", 16);
    g_autoptr(HaPlan) inside = ha_plan_migrate(view, &measured, "web1", "node2", NULL);
    assert_in_range(at(inside, 0)->estimate_ms, 10000, 13000); /* at the default of 100 MiB/s */
    assert_string_equal(at(inside, 0)->detail, "requested target");

    add_landed(notes, "node1", "node2", 1024);
    add_landed(notes, "node3", "node4", 1024);
    g_autoptr(HaPlan) across = ha_plan_migrate(view, &measured, "web1", "node3", NULL);
    assert_in_range(at(across, 0)->estimate_ms, 64000, 70000);
    assert_string_equal(at(across, 0)->detail, "requested target, from site a to site b at the measured 16.0 MiB/s");
    ha_view_free(view);
}

static gboolean may_balance_to(const HaView *view, guint32 node, gboolean confined)
{
    g_autoptr(HaCluster) cluster = ha_cluster_new(view, &limits, HA_CLUSTER_STATIC);
    assert_true(ha_cluster_confine(cluster, confined));
    return ha_problem_allows(cluster->problem, ha_cluster_find_vm(cluster, "web1"), node);
}

static void balancing_breaks_no_rule_about_sites(void **state)
{
    HaGroup *web = NULL;
    HaView *view = view_of("aabb", &web);
    assert_true(may_balance_to(view, 1, TRUE) && may_balance_to(view, 3, FALSE));
    assert_false(may_balance_to(view, 3, TRUE));
    g_ptr_array_add(web->prefer_site, g_strdup("a"));
    assert_false(may_balance_to(view, 3, FALSE));
    g_ptr_array_set_size(web->prefer_site, 0);
    apart_by_site(view, web, HA_RULE_SOFT, "node3");
    assert_true(may_balance_to(view, 1, FALSE));
    assert_false(may_balance_to(view, 3, FALSE));
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sites_are_listed_and_compared),
        cmocka_unit_test(a_vm_stays_in_its_site_while_it_can),
        cmocka_unit_test(a_preferred_site_outranks_the_own_one),
        cmocka_unit_test(soft_apart_spreads_and_yields),
        cmocka_unit_test(hard_apart_keeps_a_vm_out_of_the_others_site),
        cmocka_unit_test(vms_that_share_a_site_may_change_hosts_there),
        cmocka_unit_test(a_crossing_takes_the_time_measured_between_the_sites),
        cmocka_unit_test(balancing_breaks_no_rule_about_sites),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
