/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hard affinity and anti-affinity when a host is emptied or lost, and the soft only_on. */
#include "agent/core/entry/ha_explain_rules.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/plan/ha_capacity.h"
#include "agent/core/plan/ha_compat.h"
#include "agent/core/plan/ha_plan_override.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/plan_fixture.h"

#define SUSPEND "run 'hactl drain node3 --suspend-rules' to suspend the rule during the drain"

static const HaPermit suspension = {.suspends_rules = TRUE};

static HaGroup *group_of(const HaView *view)
{
    return ha_sorted_find(view->config->groups, "kin");
}

/* g1 to g3 of group kin: apart on node1 to node3, or together on node3. */
static HaView *view_of(guint n_nodes, HaAffinity affinity)
{
    HaView *view = fixture_new(n_nodes);
    HaGroup *group = ha_group_new("kin");

    group->affinity = affinity;
    group->affinity_strength = HA_RULE_HARD;
    ha_sorted_put(view->config->groups, group);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("g%u", i);
        g_autofree char *node = g_strdup_printf("node%u", affinity == HA_AFFINITY_APART ? i : 3);
        fixture_add(view, name, node, 1024)->group = g_strdup("kin");
    }
    return view;
}

static void fail_hardware(HaView *view, const char *node)
{
    fixture_node(view, node)->imposed = (HaWish){.kind = HA_WISH_DRAIN, .hardware = TRUE};
    fixture_node(view, node)->grade = HA_GRADE_FAILING;
}

static HaPlan *empty(const HaView *view, const HaPermit *permit)
{
    return ha_plan_drain(view, &limits, "node3", permit, NULL);
}

static void assert_says(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("\"%s\" lacks \"%s\"", text ? text : "", part);
}

static void assert_overrides(const HaView *view, const HaPermit *permit, const char *cause)
{
    g_autoptr(HaPlan) plan = empty(view, permit);

    assert_int_equal(plan->n_blocked, 0);
    assert_int_equal(move_of(plan, "g3")->mode, HA_MOVE_LIVE);
    assert_says(move_of(plan, "g3")->detail, "overrides the hard anti-affinity of group kin");
    assert_says(move_of(plan, "g3")->detail, cause);
}

static void each_cause_overrides(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_APART);
    HaConfigNode *node = fixture_node(view, "node3");

    assert_overrides(view, &suspension, "node3 is drained with --suspend-rules");
    node->imposed = (HaWish){.kind = HA_WISH_DRAIN, .leaving = TRUE};
    assert_overrides(view, &(HaPermit){.restart = TRUE}, "node3 is shutting down");
    fail_hardware(view, "node3");
    assert_overrides(view, NULL, "the hardware of node3 is failing");
    node->imposed = (HaWish){0};
    node->wish.kind = HA_WISH_DRAIN; /* an admin drains the failing host */
    assert_overrides(view, NULL, "the hardware of node3 is failing");
    node->grade = HA_GRADE_HEALTHY;
    ha_config_add_setting(view->config->properties, HA_UPDATE_PROPERTY, "run id=1 suspend=1 node=node3 step=drain");
    assert_overrides(view, NULL, "node3 is updated with --suspend-rules");
    ha_view_free(view);
}

static void a_drain_keeps_the_rule_and_names_the_option(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_APART);
    g_autoptr(HaPlan) plan = empty(view, NULL);
    g_autoptr(HaPlan) restarting = empty(view, &(HaPermit){.restart = TRUE, .copies = TRUE});
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);

    assert_int_equal(move_of(plan, "g3")->block, HA_BLOCK_NO_TARGET);
    assert_true(move_of(plan, "g3")->suspendable);
    assert_string_equal(move_of(plan, "g3")->remedy, SUSPEND);
    assert_says(move_of(restarting, "g3")->remedy, "'hactl drain node3 --restart --copy-storage --suspend-rules'");

    fixture_node(view, "node3")->wish.kind = HA_WISH_DRAIN;
    assert_int_equal(ha_plan_override_block(view, "g3", "node3"), HA_BLOCK_NO_TARGET);
    ha_explain_rules_vm(view, fixture_vm(view, "g3"), lines);
    ha_explain_rules_node(view, fixture_node(view, "node3"), lines);
    assert_int_equal(lines->len, 2);
    assert_says(lines->pdata[0], SUSPEND);
    assert_says(lines->pdata[1], SUSPEND);

    ha_config_add_setting(view->config->properties, HA_UPDATE_PROPERTY, "run id=1 node=node3 step=drain");
    g_autofree char *updating = ha_plan_override_way_out(view, "g3");
    assert_string_equal(updating, HA_OVERRIDE_UPDATE_REMEDY);
    fixture_node(view, "node3")->wish.suspends_rules = TRUE;
    assert_int_equal(ha_plan_override_block(view, "g3", "node3"), HA_BLOCK_NONE);
    assert_null(ha_plan_override_way_out(view, "g3"));
    ha_view_free(view);
}

static void the_option_is_not_offered_in_vain(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_APART);

    fixture_node(view, "node1")->mem_mib = fixture_node(view, "node2")->mem_mib = 1024;
    g_autoptr(HaPlan) plan = empty(view, NULL);
    g_autoptr(HaPlan) suspended = empty(view, &suspension);
    assert_false(move_of(plan, "g3")->suspendable);
    assert_says(move_of(suspended, "g3")->detail, "not enough free memory");
    ha_view_free(view);
}

static void a_placement_that_keeps_the_rule_comes_first(void **state)
{
    HaView *view = view_of(4, HA_AFFINITY_APART);

    fail_hardware(view, "node3");
    fixture_node(view, "node4")->mem_mib = 2048;
    fixture_add(view, "other", "node4", 2048); /* it has to make room */
    g_autoptr(HaPlan) plan = empty(view, NULL);
    assert_string_equal(move_of(plan, "g3")->to, "node4");
    assert_false(move_of(plan, "g3")->exempt);
    ha_view_free(view);
}

static void only_as_many_vms_as_necessary_override(void **state)
{
    HaView *view = view_of(4, HA_AFFINITY_APART);

    fixture_add(view, "g4", "node3", 512)->group = g_strdup("kin");
    fail_hardware(view, "node3");
    g_autoptr(HaPlan) plan = empty(view, NULL);
    assert_string_equal(move_of(plan, "g3")->to, "node4");
    assert_false(move_of(plan, "g3")->exempt);
    assert_says(move_of(plan, "g4")->detail, "overrides");
    ha_view_free(view);
}

static void a_hard_only_on_always_holds(void **state)
{
    HaView *view = view_of(4, HA_AFFINITY_APART);
    HaGroup *group = group_of(view);

    group->only_on_strength = HA_RULE_HARD;
    g_ptr_array_add(group->only_on, g_strdup("node2"));
    g_ptr_array_add(group->only_on, g_strdup("node3"));
    fail_hardware(view, "node3");
    g_autoptr(HaPlan) plan = empty(view, NULL);
    assert_string_equal(move_of(plan, "g3")->to, "node2");
    fixture_node(view, "node2")->standby = TRUE;
    g_autoptr(HaPlan) stuck = empty(view, &suspension);
    assert_int_equal(move_of(stuck, "g3")->block, HA_BLOCK_NO_TARGET);
    assert_false(move_of(stuck, "g3")->suspendable);
    ha_view_free(view);
}

static void a_group_is_split_only_if_no_host_takes_it(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_TOGETHER);

    fixture_node(view, "node3")->wish.kind = HA_WISH_DRAIN;
    assert_int_equal(ha_plan_override_block(view, "g1", "node3"), HA_BLOCK_NONE);
    g_autoptr(HaPlan) whole = empty(view, &suspension);
    assert_false(move_of(whole, "g1")->exempt);

    fixture_node(view, "node1")->mem_mib = fixture_node(view, "node2")->mem_mib = 2048;
    assert_int_equal(ha_plan_override_block(view, "g1", "node3"), HA_BLOCK_NO_TARGET);
    g_autoptr(HaPlan) kept = empty(view, NULL);
    g_autoptr(HaPlan) split = empty(view, &suspension);
    assert_int_equal(kept->n_blocked, 3);
    assert_string_equal(move_of(kept, "g1")->remedy, SUSPEND);
    assert_int_equal(split->n_blocked, 0);
    assert_string_equal(move_of(split, "g1")->to, move_of(split, "g2")->to);
    assert_says(move_of(split, "g3")->detail, "overrides the hard affinity of group kin");
    ha_view_free(view);
}

/* Returns: (transfer full) the text and the remedy of the finding @id; NULL if there is none. */
static char *finding(const HaView *view, const char *id)
{
    g_autoptr(GPtrArray) findings = ha_ground_judge(view);

    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *one = findings->pdata[i];
        if (g_str_equal(one->id, id))
            return g_strdup_printf("%s; %s", one->text, one->remedy);
    }
    return NULL;
}

static void the_vm_that_left_repairs_the_rule(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_APART);
    HaConfigNode *node = fixture_node(view, "node3");
    g_autoptr(HaPlan) plan = empty(view, &suspension);

    ha_wish_parse("drain since=1 suspend=1", &node->wish);
    carry_out(view, move_of(plan, "g3"));
    fixture_vm(view, "g3")->home = g_strdup("node3");
    g_autofree char *problem = finding(view, "rule-violated");
    assert_says(problem, "while node3 is drained with --suspend-rules");
    assert_says(problem, "'hactl undrain node3 --return'");
    HaPlacement rule;
    assert_true(ha_placement_of_group(group_of(view), 0, &rule));
    assert_null(ha_plan_repair(view, &limits, &rule, NULL));
    node->wish.kind = HA_WISH_NONE;
    g_autoptr(HaPlan) repair = ha_plan_repair(view, &limits, &rule, NULL);
    assert_string_equal(move_of(repair, "g3")->to, "node3");
    ha_view_free(view);
}

static void assert_compromise(const HaView *view, const char *lost, const char *text)
{
    g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, lost);
    const HaCapacityLoss *loss = capacity->losses->pdata[0];

    assert_int_equal(capacity->n_bad, 0);
    assert_int_equal(loss->down->len, 0);
    assert_int_equal(loss->compromised->len, 1);
    assert_says(((const HaCapacityVm *)loss->compromised->pdata[0])->why, text);
}

static void capacity_raises_no_alarm_for_a_rule(void **state)
{
    HaView *apart = view_of(3, HA_AFFINITY_APART), *together = view_of(3, HA_AFFINITY_TOGETHER);
    g_autoptr(HaCapacity) capacity = ha_capacity_check(apart, 1);
    g_autofree char *sentence = ha_capacity_sentence(capacity);

    assert_string_equal(sentence,
        "all VMs can be restarted if any 1 host fails; g1, g2, g3 would share a host despite hard anti-affinity");
    assert_compromise(apart, "node1", "would share a host with another VM of group kin");
    fixture_node(together, "node1")->mem_mib = fixture_node(together, "node2")->mem_mib = 2048;
    assert_compromise(together, "node3", "would run apart from other VMs of group kin");
    ha_view_free(apart);
    ha_view_free(together);
}

static void capacity_uses_a_failing_host_last(void **state)
{
    HaView *view = fixture_new(3);

    fixture_add(view, "db", "node1", 1024);
    fixture_add(view, "web", "node2", 1024);
    fail_hardware(view, "node3");
    g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, "node1");
    const HaCapacityLoss *loss = capacity->losses->pdata[0];
    assert_string_equal(((const HaCapacityPlace *)loss->placed->pdata[0])->node, "node2");
    assert_int_equal(loss->compromised->len, 0);
    fixture_node(view, "node2")->mem_mib = 1024;
    assert_compromise(view, "node1", "would restart on node3, whose hardware is failing");
    fixture_node(view, "node3")->imposed = (HaWish){0};
    fixture_node(view, "node3")->grade = HA_GRADE_HEALTHY;
    fixture_node(view, "node3")->wish.kind = HA_WISH_DRAIN;
    assert_compromise(view, "node1", "would restart on node3, which is being drained");
    fixture_node(view, "node3")->standby = TRUE;
    g_autoptr(HaCapacity) none = ha_capacity_check_node(view, "node1");
    assert_int_equal(none->n_bad, 1);
    ha_view_free(view);
}

static void a_soft_only_on_is_reported(void **state)
{
    HaView *view = view_of(3, HA_AFFINITY_NONE);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);

    g_ptr_array_add(group_of(view)->only_on, g_strdup("node3"));
    assert_null(finding(view, "only-on"));
    g_autoptr(HaPlan) away = ha_plan_migrate(view, &limits, "g1", "node1", NULL);
    assert_string_equal(away->why, "g1 will run on node1, against the soft only_on rule of group kin (only on node3)");
    g_autoptr(HaCompat) outside = ha_compat_new(view, &limits, "g1", "node1");
    assert_int_equal(outside->cases->len, 1);
    const HaCompatCase *warning = outside->cases->pdata[0];
    assert_int_equal(warning->block, HA_BLOCK_NONE);
    assert_says(warning->reason, "g1 would run on node1, against the soft only_on rule");
    carry_out(view, move_of(away, "g1"));
    g_autoptr(HaCompat) inside = ha_compat_new(view, &limits, "g1", "node3");
    assert_int_equal(inside->cases->len, 0);
    g_autofree char *problem = finding(view, "only-on");
    assert_says(problem, "g1 runs on node1, against the soft only_on rule");
    assert_says(problem, "'hactl migrate g1 --to node3'");
    ha_explain_rules_vm(view, fixture_vm(view, "g1"), lines);
    assert_says(lines->pdata[0], "against the soft only_on rule");
    g_autoptr(HaPlan) back = ha_plan_migrate(view, &limits, "g1", "node3", NULL);
    assert_null(back->why);
    fixture_node(view, "node3")->standby = TRUE;
    g_autofree char *waiting = finding(view, "only-on");
    assert_null(strstr(waiting, "hactl migrate"));
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_cause_overrides),
        cmocka_unit_test(a_drain_keeps_the_rule_and_names_the_option),
        cmocka_unit_test(the_option_is_not_offered_in_vain),
        cmocka_unit_test(a_placement_that_keeps_the_rule_comes_first),
        cmocka_unit_test(only_as_many_vms_as_necessary_override),
        cmocka_unit_test(a_hard_only_on_always_holds),
        cmocka_unit_test(a_group_is_split_only_if_no_host_takes_it),
        cmocka_unit_test(the_vm_that_left_repairs_the_rule),
        cmocka_unit_test(capacity_raises_no_alarm_for_a_rule),
        cmocka_unit_test(capacity_uses_a_failing_host_last),
        cmocka_unit_test(a_soft_only_on_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
