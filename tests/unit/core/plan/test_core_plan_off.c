/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which nodes could be off: what yesterday's load, the rules, memory and the quorum say to it. */
#include "agent/core/plan/ha_plan_off.h"

#include "agent/core/plan/ha_spare.h"
#include "tests/unit/support/plan_fixture.h"

#define DAY_S 86400

/* A day of load: @night_permille in the hours that now begin, as they were yesterday, @day_permille in the others. */
static void a_day(HaView *view, const char *vm, guint32 night_permille, guint32 day_permille)
{
    for (gint64 s = DAY_S + 600; s >= 0; s -= 60)
        ha_load_put(view->load, vm, view->now_ms - s * 1000, s > DAY_S - 6 * 3600 ? night_permille : day_permille);
}

/* Nodes of 8 cores and 16 GiB; on node N a VM of N GiB that takes a tenth of a core. */
static HaView *nodes(guint n)
{
    HaView *view = fixture_new(n);
    view->now_ms += 2 * DAY_S * 1000ll;
    for (guint i = 1; i <= n; i++) {
        g_autofree char *vm = g_strdup_printf("vm%u", i), *node = g_strdup_printf("node%u", i);
        ((HaViewReport *)ha_view_last_report(view, node))->at_ms = view->now_ms;
        fixture_add(view, vm, node, i * 1024);
        a_day(view, vm, 100, 100);
    }
    return view;
}

static void spare(HaView *view, const char *hosts)
{
    ha_config_add_setting(view->config->properties, HA_SPARE_PROPERTY, hosts);
}

static void assert_off(const HaView *view, const char *names)
{
    g_autoptr(HaPlan) plan = ha_plan_off(view, &limits);
    g_ptr_array_add(plan->off, NULL);
    g_autofree char *off = g_strjoinv(" ", (char **)plan->off->pdata);
    assert_string_equal(off, names);
}

static void those_with_least_to_move_and_a_majority_stays(void **state)
{
    HaView *view = nodes(5);
    g_autoptr(HaPlan) plan = ha_plan_off(view, &limits);
    assert_int_equal(plan->off->len, 1); /* of 5, 3 are the quorum, and one more may be lost */
    assert_string_equal(plan->off->pdata[0], "node1");
    assert_int_equal(plan->moves->len, 1);
    assert_string_equal(at(plan, 0)->vm, "vm1");
    assert_int_equal(at(plan, 0)->wave, 1);
    assert_non_null(strstr(plan->why, "node1 could be powered off for the next 8 hours"));
    assert_non_null(strstr(plan->why, "any 1 host could still fail"));
    spare(view, "0");
    assert_off(view, "node1 node2");
    ha_view_free(view);
}

static void of_three_none_while_one_may_be_lost(void **state)
{
    HaView *view = nodes(3);
    g_autoptr(HaPlan) plan = ha_plan_off(view, &limits);
    assert_int_equal(plan->off->len + plan->moves->len, 0);
    assert_non_null(strstr(plan->why, "needs 2 for quorum plus 1 spare"));
    spare(view, "0");
    assert_off(view, "node1");
    ha_view_free(view);
}

/* Idle now; what the VMs did last night counts. */
static void the_night_is_as_the_last_one(void **state)
{
    HaView *view = nodes(5);
    for (guint i = 1; i <= 5; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i), *vm = g_strdup_printf("busy%u", i);
        fixture_add(view, vm, node, 512);
        a_day(view, vm, 5500, 100);
    }
    assert_off(view, ""); /* 5 x 5.6 cores on four nodes are 88 % */
    ha_view_free(view);
    view = nodes(5);
    for (guint i = 1; i <= 5; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i), *vm = g_strdup_printf("busy%u", i);
        fixture_add(view, vm, node, 512);
        a_day(view, vm, i == 1 ? 900 : 100, 5500); /* busy by day alone */
    }
    g_autoptr(HaPlan) plan = ha_plan_off(view, &limits);
    assert_int_equal(plan->off->len, 0); /* it is day still: they take it now */
    ha_view_free(view);
}

static void what_may_not_be_moved_keeps_its_node_on(void **state)
{
    HaView *view = nodes(5);
    fixture_needs(view, "vm1")->local_disk = g_strdup("/srv/a.img");
    assert_off(view, "node2");
    fixture_says(view, "node2", "guest", HA_VM_RUNNING, 256); /* outside hactl */
    assert_off(view, "node3");
    HaGroup *stays = ha_group_new("stays");
    stays->balance = HA_BALANCE_NEVER;
    g_ptr_array_add(view->config->groups, stays);
    ha_config_sort(view->config);
    fixture_vm(view, "vm3")->group = g_strdup("stays");
    assert_off(view, "node4");
    ha_view_free(view);
}

static void rules_hold(void **state)
{
    HaView *view = nodes(5);
    HaGroup *apart = ha_group_new("apart"), *only = ha_group_new("only");
    apart->affinity = HA_AFFINITY_APART;
    g_ptr_array_add(only->only_on, g_strdup("node1"));
    g_ptr_array_add(view->config->groups, apart);
    g_ptr_array_add(view->config->groups, only);
    ha_config_sort(view->config);
    fixture_vm(view, "vm1")->group = g_strdup("only");
    assert_off(view, "node2");
    for (guint i = 1; i <= 5; i++) { /* one on each node: none has a second place */
        g_autofree char *node = g_strdup_printf("node%u", i), *vm = g_strdup_printf("apart%u", i);
        fixture_add(view, vm, node, 512)->group = g_strdup("apart");
        a_day(view, vm, 100, 100);
    }
    assert_off(view, "");
    ha_view_free(view);
}

static void memory_for_a_lost_nodes_vms_is_kept(void **state)
{
    HaView *view = nodes(5); /* 15 of 80 GiB */
    for (guint i = 1; i <= 5; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i), *vm = g_strdup_printf("large%u", i);
        fixture_add(view, vm, node, 7 * 1024);
        a_day(view, vm, 100, 100);
    }
    assert_off(view, ""); /* 50 GiB: four nodes hold them, three do not */
    spare(view, "0");
    assert_off(view, "node1");
    ha_view_free(view);
}

static void who_is_not_known_yet_stays(void **state)
{
    HaView *view = nodes(5);
    fixture_add(view, "fresh", "node1", 64);
    assert_off(view, "node2");
    for (gint64 s = 700; s >= 0; s -= 30)
        ha_load_put(view->load, "fresh", view->now_ms - s * 1000, 100);
    g_autoptr(HaPlan) plan = ha_plan_off(view, &limits);
    assert_string_equal(plan->off->pdata[0], "node1");
    assert_non_null(strstr(plan->why, "1 VM with less than a day of load history"));
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(those_with_least_to_move_and_a_majority_stays),
        cmocka_unit_test(of_three_none_while_one_may_be_lost),
        cmocka_unit_test(the_night_is_as_the_last_one),
        cmocka_unit_test(what_may_not_be_moved_keeps_its_node_on),
        cmocka_unit_test(rules_hold),
        cmocka_unit_test(memory_for_a_lost_nodes_vms_is_kept),
        cmocka_unit_test(who_is_not_known_yet_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
