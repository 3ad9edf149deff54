/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What admins ask about sites: manifests, groups, and the drain and undrain of a site. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/manifest/mf_read.h"
#include "agent/manifest/mf_write.h"
#include "tests/unit/support/core_bench.h"

#define HARD "{affinity: apart, affinity_strength: hard, apart_by: site"

static HaGroup *hard_apart(const char *name)
{
    HaGroup *group = ha_group_new(name);
    group->affinity = HA_AFFINITY_APART;
    group->affinity_strength = HA_RULE_HARD;
    group->apart_by = HA_APART_BY_SITE;
    return group;
}

/* node1 and node2 are in site a, node3 in b. db1 on node1 and db2 on node3 are hard apart by site; web prefers b. */
static HaView *cluster(void)
{
    HaView *view = fixture_new(3);
    HaGroup *web = ha_group_new("web");
    g_ptr_array_add(web->prefer_site, g_strdup("b"));
    ha_sorted_put(view->config->groups, web);
    ha_sorted_put(view->config->groups, hard_apart("db"));
    fixture_sites(view, "aab");
    fixture_add(view, "db1", "node1", 512)->group = g_strdup("db");
    fixture_add(view, "db2", "node3", 512)->group = g_strdup("db");
    fixture_add(view, "web1", "node2", 512)->group = g_strdup("web");
    return view;
}

/* Returns: (transfer full) the problems of the file, or else the lines of the plan without what is left alone. */
static char *plan_text(const HaView *view, const char *yaml, gboolean prune)
{
    g_autofree char *file =
        g_str_has_prefix(yaml, "version") ? g_strdup(yaml) : g_strconcat("version: 1\n", yaml, NULL);
    g_autoptr(MfProblems) problems = mf_problems_new();
    g_autoptr(MfText) read = mf_read(file, strlen(file), problems);
    if (!read)
        return mf_problems_text(problems, "test");
    g_autoptr(HaApply) apply = ha_apply_plan(view, read->manifest, (HaApplyFlags){.prune = prune});
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < apply->lines->len; i++) {
        const HaApplyLine *line = apply->lines->pdata[i];
        if (line->kind != HA_APPLY_LEAVE)
            g_string_append_printf(text, "%s %s: %s\n", ha_apply_word(line->kind), line->subject, line->text);
    }
    g_string_append_printf(text, "%u changes", apply->changes->len);
    return g_string_free(text, FALSE);
}

static void expect(const HaView *view, const char *yaml, gboolean prune, const char *part)
{
    g_autofree char *text = plan_text(view, yaml, prune);
    if (!strstr(text, part))
        fail_msg("%s:\n%s", yaml, text);
}

static void manifests_are_checked_as_a_whole(void **state)
{
    static const char *const rows[][2] = {
        {"hosts: {node1: {site: A}}", "0 changes"},
        {"hosts: {node2: {site: Rack-7}}", "change hosts.node2: site from a to rack-7\n1 changes"},
        {"hosts: {node2: {}}", "change hosts.node2: site from a to none\n1 changes"},
        {"hosts: {node2: {site: ''}}", "site from a to none\n1 changes"},
        {"hosts: {node2: {site: }}", "site from a to none\n1 changes"},
        {"hosts: {node2: {site: rack 7}}", "not a valid site name"},
        {"hosts: {node2: {site: [a]}}", "expected a name"},
        {"hosts: {node2: {sit: a}}", "did you mean site?"},
        {"hosts: {node9: {site: a}}", "refuse hosts.node9: there is no such host"},
        {"hosts: {node1: {site: b}}", "db1 on node1 and db2 on node3 would share site b"},
        {"hosts: {node1: {site: b}}\ngroups: {db: {affinity: apart, apart_by: site}}", "2 changes"},
        {"hosts: {node3: {site: c}}", "prefer_site names site b, which would have no hosts"},
        {"hosts: {node3: {site: c}}\ngroups: {web: {prefer_site: C}}", "2 changes"},
        {"vms: {web1: {group: db}}", "cannot be met for its 3 VMs in 2 sites"},
        {"groups: {db: " HARD ", prefer_site: a}}", "prefer_site=a contradicts apart_by=site"},
        {"groups: {web: {apart_by: site}}", "apart_by=site has no effect with affinity=none"},
        {"groups: {x: {prefer_site: b, only_on: node1, only_on_strength: hard}}", "excludes all its hosts"},
    };
    HaView *view = cluster();
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        expect(view, rows[i][0], FALSE, rows[i][1]);
    expect(view, "hosts: {node1: {site: a}, node3: {site: b}}", TRUE, "node2: site from a to none\n1 changes");
    ha_view_free(view);
}

static void an_export_changes_nothing(void **state)
{
    HaView *view = cluster();
    g_autoptr(HaManifest) manifest = ha_apply_export(view->config);
    g_autofree char *yaml = mf_write(manifest, NULL);
    assert_non_null(strstr(yaml, "hosts:\n  node1:\n    site: a\n"));
    expect(view, yaml, TRUE, "0 changes");
    ha_view_free(view);
}

static void a_rule_that_a_failover_broke_blocks_no_other_change(void **state)
{
    HaView *view = cluster();
    fixture_silent(view, "node3", "db2");
    fixture_says(view, "node2", "db2", HA_VM_RUNNING, 512);
    expect(view, "groups: {other: {tier: 1}}", FALSE, "1 changes");
    ha_view_free(view);
}

static void an_old_host_is_named(void **state)
{
    HaView *view = cluster();
    fixture_report(view, "node1")->version = g_strdup("0.10.0");
    fixture_report(view, "node3")->version = g_strdup("1.0.0");
    expect(view, "hosts: {node2: {site: c}}", FALSE, "1 changes");
    fixture_report(view, "node2")->version = g_strdup("0.9.0");
    expect(view, "hosts: {node2: {site: c}}", FALSE, "node2 runs hactl 0.9.0, which does not support sites");
    expect(view, "groups: {other: {prefer_site: a}}", FALSE, "node2 runs hactl 0.9.0");
    expect(view, "groups: {other: {tier: 1}}", FALSE, "1 changes");
    ha_view_free(view);
}

static guint n_too_old(const HaView *view)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    guint n = 0;
    for (guint i = 0; i < concerns->len; i++)
        n += g_str_equal(((const HaFinding *)concerns->pdata[i])->id, "site-version") ? 1 : 0;
    return n;
}

static void an_old_host_counts_while_it_is_silent_or_off(void **state)
{
    HaView *view = cluster();
    assert_int_equal(n_too_old(view), 0);
    fixture_report(view, "node2")->version = g_strdup("0.9.0");
    assert_int_equal(n_too_old(view), 1);
    view->now_ms += 2 * HA_REPORT_STALE_MS;
    expect(view, "groups: {other: {prefer_site: a}}", FALSE, "node2 runs hactl 0.9.0");
    g_ptr_array_remove_index(view->members, 1);
    ha_view_drop_absent(view);
    expect(view, "groups: {other: {prefer_site: a}}", FALSE, "node2 runs hactl 0.9.0");
    assert_int_equal(n_too_old(view), 1);
    g_ptr_array_set_size(view->config->groups, 0);
    assert_int_equal(n_too_old(view), 0);
    ha_view_free(view);
}

static void only_a_hard_pair_may_have_preferences(void **state)
{
    static const char *const settings[] = {"prefer: node1", "prefer_site: [a, c]", "only_on: node1"};
    HaView *view = cluster();
    fixture_sites(view, "acb");
    for (gsize i = 0; i < G_N_ELEMENTS(settings); i++) {
        g_autofree char *two = g_strdup_printf("groups: {db: " HARD ", %s}}", settings[i]);
        g_autofree char *three = g_strconcat(two, "\nvms: {web1: {group: db}}", NULL);
        expect(view, two, FALSE, "1 changes");
        expect(view, three, FALSE, "for more than two VMs cannot be combined with prefer");
    }
    ha_view_free(view);
}

static void assert_refused(const Bench *bench, const char *part)
{
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    if (!strstr(answer->text, part))
        fail_msg("%s", answer->text);
    assert_null(effect(bench, HA_EFFECT_CHANGE));
}

static void a_group_gets_no_site_rule_while_an_old_host_is_off(void **state)
{
    Bench bench = bench_leading();
    fixture_sites(bench.world, "aab");
    ha_sorted_put(bench.world->config->groups, ha_group_new("db"));
    give_config(&bench);
    fixture_report(bench.core->view, "node3")->version = g_strdup("0.9.0");
    give_members(&bench, 2, TRUE);
    HaRequest *request = ha_request_new(HA_REQUEST_GROUP_SET, 7);
    request->group = hard_apart("db");
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_refused(&bench, "node3 runs hactl 0.9.0");
    bench_free(&bench);
}

static void a_hard_rule_that_running_vms_break_is_refused(void **state)
{
    Bench bench = bench_leading();
    fixture_sites(bench.world, "aab");
    ha_sorted_put(bench.world->config->groups, ha_group_new("db"));
    fixture_vm(bench.world, "vm1")->group = g_strdup("db");
    fixture_add(bench.world, "vm3", "node2", 512)->group = g_strdup("db");
    give_report(&bench, "node2");
    give_config(&bench);
    HaRequest *request = ha_request_new(HA_REQUEST_GROUP_SET, 7);
    request->group = hard_apart("db");
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_refused(&bench, "vm1 on node1 and vm3 on node2 would share site a");
    bench_free(&bench);
}

static void ask_for_site_a(Bench *bench, HaRequestKind kind)
{
    HaRequest *request = ha_request_new(kind, 7);
    request->node = g_strdup("node1");
    request->nodes = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(request->nodes, g_strdup("node2"));
    fixture_sites(bench->world, "aab");
    give_config(bench);
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void a_site_is_not_drained_without_room_elsewhere(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node3")->standby = TRUE;
    ask_for_site_a(&bench, HA_REQUEST_DRAIN);
    assert_refused(&bench, "cannot drain site a, because vm1 on node1 would have no target host");
    bench_free(&bench);
}

static void a_site_is_undrained_in_one_write(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->standby = fixture_node(bench.world, "node2")->standby = TRUE;
    fixture_place(bench.world, "vm1", "node1")->active = fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    ask_for_site_a(&bench, HA_REQUEST_UNDRAIN);
    const GPtrArray *changes = effect(&bench, HA_EFFECT_CHANGE)->changes;
    assert_int_equal(changes->len, 4);
    assert_string_equal(((const HaChange *)changes->pdata[0])->node, "node1");
    assert_string_equal(((const HaChange *)changes->pdata[3])->node, "node2");
    bench_free(&bench);
}

static void a_start_timeout_needs_every_host_upgraded(void **state)
{
    HaView *view = cluster();
    fixture_report(view, "node1")->knows_start_s = fixture_report(view, "node3")->knows_start_s = TRUE;
    ((HaGroup *)ha_config_find_group(view->config, "web"))->start_s = 200;
    expect(view, "groups: {web: {start_s: 300}}", FALSE, "node2 runs an older hactl");
    expect(view, "groups: {other: {start_s: 300}}", FALSE, "node2 runs an older hactl");
    expect(view, "groups: {web: {start_s: 200, prefer_site: b, tier: 1}}", FALSE, "tier from 3 to 1\n1 changes");
    expect(view, "groups: {web: {prefer_site: b}}", FALSE, "start_s from 200 to 120\n1 changes");
    fixture_report(view, "node2")->knows_start_s = TRUE;
    expect(view, "groups: {web: {start_s: 300, prefer_site: b}}", FALSE, "start_s from 200 to 300\n1 changes");
    ha_view_free(view);
}

static void failback_needs_a_preference_and_every_host_upgraded(void **state)
{
    HaView *view = cluster();
    fixture_report(view, "node1")->knows_failback = fixture_report(view, "node3")->knows_failback = TRUE;
    expect(view, "groups: {web: {prefer_site: b, failback: yes}}", FALSE, "node2 runs an older hactl");
    expect(view, "groups: {web: {prefer_site: b, failback_delay_s: 1m}}", FALSE, "node2 runs an older hactl");
    fixture_report(view, "node2")->knows_failback = TRUE;
    expect(view, "groups: {web: {failback: yes}}", FALSE, "failback=yes needs preferred hosts");
    expect(view, "groups: {web: {prefer_site: b, failback: on, failback_delay_s: 10m}}", FALSE,
        "failback from no to yes, failback_delay_s from 300 to 600\n1 changes");
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(manifests_are_checked_as_a_whole),
        cmocka_unit_test(an_export_changes_nothing),
        cmocka_unit_test(a_rule_that_a_failover_broke_blocks_no_other_change),
        cmocka_unit_test(an_old_host_is_named),
        cmocka_unit_test(an_old_host_counts_while_it_is_silent_or_off),
        cmocka_unit_test(a_group_gets_no_site_rule_while_an_old_host_is_off),
        cmocka_unit_test(only_a_hard_pair_may_have_preferences),
        cmocka_unit_test(a_hard_rule_that_running_vms_break_is_refused),
        cmocka_unit_test(a_site_is_not_drained_without_room_elsewhere),
        cmocka_unit_test(a_site_is_undrained_in_one_write),
        cmocka_unit_test(a_start_timeout_needs_every_host_upgraded),
        cmocka_unit_test(failback_needs_a_preference_and_every_host_upgraded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
