/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Named placement rules by request: what is refused, with which chain of rules, and what is written. */
#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/requests/ha_group_preview.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

static HaPlacement *parse(const char *name, const char *text)
{
    g_autofree char *property = g_strconcat(HA_PLACEMENT_PROPERTY, name, NULL);
    HaPlacement *rule = ha_placement_parse(property, text);

    assert_non_null(rule);
    return rule;
}

static void set_versions(Bench *bench, gboolean knows_rules)
{
    for (guint i = 0; i < bench->world->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)bench->world->config->nodes->pdata[i])->node;
        fixture_report(bench->world, node)->knows_rules = knows_rules;
        give_report(bench, node);
    }
}

/* vm1 and vm2 run on node1, and vm3 of group db on node2. */
static Bench bench_rules(void)
{
    Bench bench = bench_leading();

    ha_sorted_put(bench.world->config->groups, ha_group_new(HA_GROUP_DEFAULT));
    ha_sorted_put(bench.world->config->groups, ha_group_new("db"));
    fixture_add(bench.world, "vm3", "node2", 512)->group = g_strdup("db");
    fixture_vm(bench.world, "vm1")->group = g_strdup(HA_GROUP_DEFAULT);
    fixture_vm(bench.world, "vm2")->group = g_strdup(HA_GROUP_DEFAULT);
    tell_needs(&bench);
    set_versions(&bench, TRUE);
    give_config(&bench);
    return bench;
}

static void have(Bench *bench, const char *name, const char *text)
{
    g_autofree char *property = g_strconcat(HA_PLACEMENT_PROPERTY, name, NULL);

    ha_config_add_setting(bench->world->config->properties, property, text);
    give_config(bench);
}

/* @request: (transfer full). */
static void expect_answer(const Bench *bench, HaRequest *request, HaAnswer answer, const char *says)
{
    g_auto(HaGroupPreview) preview = ha_group_preview(bench->core, request);

    ha_request_free(request);
    if (preview.answer != answer || !strstr(preview.text, says))
        fail_msg("answer %d, \"%s\" does not say \"%s\"", preview.answer, preview.text, says);
}

static HaRequest *adding(const char *text, gboolean migrates)
{
    HaRequest *request = ha_request_new(HA_REQUEST_RULE_SET, 7);

    request->placement = parse("new", text);
    request->creating = TRUE;
    request->migrates = migrates;
    return request;
}

static void refused(const Bench *bench, const char *text, const char *says)
{
    expect_answer(bench, adding(text, FALSE), HA_ANSWER_REFUSED, says);
}

static void a_rule_survives_the_cib(void **state)
{
    g_autoptr(HaPlacement) rule = ha_placement_new("odd", HA_PLACEMENT_NOT_ON);
    g_ptr_array_add(rule->vms, g_strdup("a b,c=d%20 \xc3\xbc"));
    g_ptr_array_add(rule->sites, g_strdup("east"));
    rule->enabled = FALSE;
    g_autofree char *text = ha_placement_format(rule);
    g_autoptr(HaPlacement) read = parse("odd", text);

    assert_true(ha_placement_equal(rule, read));
    assert_null(ha_placement_parse(HA_PLACEMENT_PROPERTY "x", "sideways hard vms=a"));
    assert_null(ha_placement_parse(HA_PLACEMENT_PROPERTY "x", "only-on hard vms=a"));
}

static void unknown_names_are_refused(void **state)
{
    Bench bench = bench_rules();

    refused(&bench, "apart soft vms=vm1,db", "unknown VM db; run 'hactl vm list' to see the VMs, or write @db");
    refused(&bench, "apart soft groups=web", "unknown group web");
    refused(&bench, "not-on soft vms=vm1 hosts=node9", "unknown host node9");
    refused(&bench, "prefer soft vms=vm1 sites=east", "site east, which would have no hosts");
    bench_free(&bench);
}

static void an_older_host_prevents_rules(void **state)
{
    Bench bench = bench_rules();

    set_versions(&bench, FALSE);
    refused(&bench, "apart soft vms=vm1,vm3", "runs an older hactl");
    bench_free(&bench);
}

static void contradictions_name_their_chain(void **state)
{
    Bench bench = bench_rules();

    have(&bench, "ab", "together soft vms=vm1,vm2");
    have(&bench, "bc", "together soft vms=vm2 groups=db");
    have(&bench, "off", "apart soft disabled vms=vm1,vm2");
    refused(&bench, "apart soft vms=vm1,vm3",
        "vm1 together with vm2 (rule ab), vm2 together with vm3 (rule bc), but vm1 apart from vm3 (rule new)");
    have(&bench, "here", "only-on soft vms=vm1 hosts=node1");
    refused(&bench, "not-on soft groups=db hosts=node1", "vm3 not on node1 (rule new), which leaves no host");
    bench_free(&bench);
}

static void hard_rules_need_hosts_and_one_way_to_leave(void **state)
{
    Bench bench = bench_rules();

    have(&bench, "two", "only-on hard vms=vm1,vm2,vm3 hosts=node1,node2");
    refused(&bench, "apart hard vms=vm1,vm2,vm3", "needs 3 hosts, but its VMs may run on only 2");
    ((HaGroup *)ha_sorted_find(bench.world->config->groups, "db"))->evacuation = HA_EVACUATE_STOP;
    give_config(&bench);
    refused(&bench, "together hard vms=vm1,vm3", "has evacuation=stop");
    bench_free(&bench);
}

static void a_violated_hard_rule_needs_migrations(void **state)
{
    Bench bench = bench_rules();

    refused(&bench, "apart hard vms=vm1,vm2", "violate the hard anti-affinity rule new; add --migrate");
    expect_answer(&bench, adding("apart soft vms=vm1,vm2", FALSE), HA_ANSWER_OK, "rule new added");
    expect_answer(&bench, adding("apart hard vms=vm1,vm2", TRUE), HA_ANSWER_OK, " from node1 to node");
    expect_answer(&bench, adding("only-on hard groups=default hosts=node3", TRUE), HA_ANSWER_OK,
        "\n  migrate vm1 from node1 to node3\n  migrate vm2 from node1 to node3");
    bench_free(&bench);
}

/* Pacemaker would stop a VM that it cannot migrate off a banned host. */
static void a_ban_is_pending_while_vms_violate_it(void **state)
{
    Bench bench = bench_rules();

    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = adding("not-on hard vms=vm3 hosts=node2", TRUE)});
    const HaChange *change = effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0];
    assert_string_equal(change->name, "hactl-placement-new");
    assert_string_equal(change->value, "not-on hard pending vms=vm3 hosts=node2");
    bench_free(&bench);
}

static void a_group_change_respects_the_rules(void **state)
{
    Bench bench = bench_rules();
    HaRequest *join = ha_request_new(HA_REQUEST_GROUP_VMS, 7), *delete = ha_request_new(HA_REQUEST_GROUP_DELETE, 7);

    ha_sorted_put(bench.world->config->groups, ha_group_new("web"));
    have(&bench, "away", "not-on hard groups=web hosts=node1");
    join->group_name = g_strdup("web");
    join->vms = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(join->vms, g_strdup("vm1"));
    expect_answer(&bench, join, HA_ANSWER_REFUSED, "vm1 runs on node1, against the hard not-on rule away");
    delete->group_name = g_strdup("web");
    expect_answer(&bench, delete, HA_ANSWER_REFUSED, "rule away names group web");
    bench_free(&bench);
}

static const char *value_at(const GPtrArray *changes, guint index)
{
    return ((const HaChange *)changes->pdata[index])->value;
}

static void rules_follow_removed_and_renamed_vms(void **state)
{
    Bench bench = bench_rules();
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    HaChange *rename = ha_change_new(HA_CHANGE_VM_RENAME, "vm2", NULL, NULL);

    have(&bench, "a", "apart soft vms=vm1,vm2,vm3");
    have(&bench, "b", "apart soft vms=vm1 groups=db");
    have(&bench, "c", "prefer soft vms=vm1 hosts=node1");
    have(&bench, "d", "prefer soft vms=vm3 hosts=node1");
    rename->new_name = g_strdup("web");
    g_ptr_array_add(changes, rename);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_VM_REMOVE, "vm1", NULL, NULL));
    ha_rules_follow(ha_core_view(bench.core)->config, changes);
    assert_int_equal(changes->len, 5);
    assert_string_equal(value_at(changes, 2), "apart soft vms=vm3,web");
    assert_null(value_at(changes, 3)); /* it must not come to separate the VMs of db from each other */
    assert_null(value_at(changes, 4));
    bench_free(&bench);
}

static void what_pacemaker_cannot_compute_is_refused(void **state)
{
    Bench bench = bench_rules();
    g_autoptr(GString) all = g_string_new("apart hard groups=db vms=vm1");

    for (guint i = 0; i < 100; i++) {
        g_autofree char *name = g_strdup_printf("many%u", i);
        fixture_add(bench.world, name, "node3", 1)->group = g_strdup(i % 2 ? "db" : HA_GROUP_DEFAULT);
        if (i < 40 && i % 2 == 0)
            g_string_append_printf(all, ",%s", name);
    }
    give_config(&bench);
    refused(&bench, "apart soft groups=db,default", "more than 2000 pairs");
    for (guint i = 4; i <= 24; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        g_ptr_array_add(bench.world->config->nodes, ha_config_node_new(name));
    }
    give_config(&bench);
    refused(&bench, all->str, "doubles with each VM");
    expect_answer(&bench, adding("apart soft groups=db", FALSE), HA_ANSWER_OK, "added");
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_rule_survives_the_cib),
        cmocka_unit_test(unknown_names_are_refused),
        cmocka_unit_test(an_older_host_prevents_rules),
        cmocka_unit_test(contradictions_name_their_chain),
        cmocka_unit_test(hard_rules_need_hosts_and_one_way_to_leave),
        cmocka_unit_test(a_violated_hard_rule_needs_migrations),
        cmocka_unit_test(a_ban_is_pending_while_vms_violate_it),
        cmocka_unit_test(a_group_change_respects_the_rules),
        cmocka_unit_test(rules_follow_removed_and_renamed_vms),
        cmocka_unit_test(what_pacemaker_cannot_compute_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
