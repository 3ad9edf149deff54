/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hardware warnings from a whole site. vm1 and vm2 run on node1; one host in three may be evacuated at a time. */
#include <string.h>

#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_site_leave.h"
#include "tests/unit/support/core_bench.h"

#define MEMORY "memory DIMM 8"
#define POWER "power supply PS1"

static Bench bench_in(const char *sites)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    fixture_sites(bench.world, sites);
    give_config(&bench);
    return bench;
}

/* An uncorrected memory error makes a host failing; a lost power supply only degrades it. @part: nullable. */
static void warn(Bench *bench, const char *node, const char *part)
{
    if (!part)
        return;
    HaHealthGrade grade = g_str_equal(part, MEMORY) ? HA_GRADE_FAILING : HA_GRADE_DEGRADED;
    HaAlert *alert = ha_alert_new(part, "admin", HA_SEVERITY_WARNING, grade, "it warns");
    HaConfigNode *known = fixture_node(bench->world, node);
    alert->since_s = bench->now_ms / 1000;
    g_ptr_array_add(known->alerts, alert);
    known->health = HA_SCORE_REPEL;
}

/* Returns: how many VMs are pinned, all of them to node3. */
static guint n_leaving(const Bench *bench)
{
    guint n = 0;
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        assert_string_equal(change->node, "node3");
        n++;
    }
    return n;
}

static HaHold hold_of(const Bench *bench, const char *node)
{
    return ha_node_wish(ha_config_find_node(ha_core_view(bench->core)->config, node))->hold;
}

static void only_a_whole_site_is_left(void **state)
{
    static const struct {
        const char *what, *sites, *node1, *node2, *node3;
        guint leave;
    } rows[] = {
        {"both hosts of the site fail", "aab", MEMORY, MEMORY, NULL, 2},
        {"the site has lost a power feed", "aab", POWER, POWER, NULL, 2},
        {"the site is hot", "aab", "temperature Inlet", "temperature Inlet", NULL, 2},
        {"the other hosts have no site", "aa-", POWER, POWER, NULL, 2},
        {"one power supply", "aab", POWER, NULL, NULL, 0},
        {"a site of one host", "abb", POWER, NULL, NULL, 0},
        {"fans are each host's own", "aab", "fan 1", "fan 1", NULL, 0},
        {"no sites", "---", MEMORY, MEMORY, NULL, 0},
        {"the unnamed site", "--b", MEMORY, MEMORY, NULL, 0},
        {"hosts of two sites", "abb", MEMORY, MEMORY, NULL, 0},
        {"a sound host is left in the site", "aaa", MEMORY, MEMORY, NULL, 0},
        {"every site warns", "aab", POWER, POWER, POWER, 0},
        {"the other site is degraded", "aab", MEMORY, MEMORY, "fan 1", 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_in(rows[i].sites);
        warn(&bench, "node1", rows[i].node1);
        warn(&bench, "node2", rows[i].node2);
        warn(&bench, "node3", rows[i].node3);
        give_config(&bench);
        if (n_leaving(&bench) != rows[i].leave)
            fail_msg("%s: %u VMs leave", rows[i].what, n_leaving(&bench));
        bench_free(&bench);
    }
}

static Bench failing_site(guint64 vm3_mib)
{
    Bench bench = bench_in("aab");
    fixture_add(bench.world, "vm3", "node2", vm3_mib);
    tell_needs(&bench);
    give_report(&bench, "node2");
    warn(&bench, "node1", MEMORY);
    warn(&bench, "node2", MEMORY);
    give_config(&bench);
    return bench;
}

static void its_hosts_still_take_turns(void **state)
{
    Bench bench = failing_site(512);
    assert_int_equal(n_leaving(&bench), 2);
    assert_int_equal(hold_of(&bench, "node1"), HA_HOLD_NONE);
    assert_int_equal(hold_of(&bench, "node2"), HA_HOLD_TURN);
    bench_free(&bench);
}

static void without_room_an_admin_decides(void **state)
{
    Bench bench = failing_site(16000);
    assert_int_equal(n_leaving(&bench), 0);
    assert_int_equal(hold_of(&bench, "node1"), HA_HOLD_COMMON);
    g_autofree char *text = ha_evacuate_hold_text(bench.core, "node1", HA_HOLD_COMMON);
    assert_non_null(strstr(text, "all hosts of site a raised hardware alerts"));
    ((HaAlert *)fixture_node(bench.world, "node1")->alerts->pdata[0])->acked = TRUE;
    give_config(&bench);
    assert_int_not_equal(n_leaving(&bench), 0);
    bench_free(&bench);
}

static void lose_a_feed(Bench *bench, const char *node)
{
    warn(bench, node, POWER);
    fixture_node(bench->world, node)->grade = HA_GRADE_DEGRADED;
}

/* node5 has the memory for either VM. */
static void two_sites_are_not_promised_the_same_memory(void **state)
{
    Bench leader = bench_leading(), bench = {.world = fixture_new(5), .now_ms = FIXTURE_NOW_MS};
    HaLimits limits = ha_core_limits(leader.core);
    fixture_sites(bench.world, "aabbc");
    fixture_add(bench.world, "vm1", "node1", 10000);
    fixture_add(bench.world, "vm2", "node3", 10000);
    lose_a_feed(&bench, "node1");
    lose_a_feed(&bench, "node2");
    lose_a_feed(&bench, "node3");
    fixture_node(bench.world, "node4")->grade = HA_GRADE_DEGRADED;
    assert_true(ha_site_leave_has_room(bench.world, &limits));
    lose_a_feed(&bench, "node4");
    assert_true(ha_site_leave_warns(bench.world, "b"));
    assert_false(ha_site_leave_has_room(bench.world, &limits));
    ha_view_free(bench.world);
    bench_free(&leader);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_whole_site_is_left),
        cmocka_unit_test(its_hosts_still_take_turns),
        cmocka_unit_test(without_room_an_admin_decides),
        cmocka_unit_test(two_sites_are_not_promised_the_same_memory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
