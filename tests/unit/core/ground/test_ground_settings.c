/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings that can't be read, and hosts that disagree: hactl.conf of each host, and properties of the cluster. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void say(HaView *view, const char *node, const char *id, const char *subject, const char *text)
{
    HaReport *report = fixture_report(view, node);
    g_ptr_array_add(report->facts, ha_fact_new(id, subject, text, 0));
    ha_facts_sort(report->facts);
}

static const HaFinding *only(const GPtrArray *concerns, const char *id, const char *subject)
{
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_string_equal(concern->id, id);
    assert_string_equal(concern->subject, subject);
    return concern;
}

static void a_line_that_can_not_be_read(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    say(view, "node2", "hactl-conf", "00",
        "/etc/hactl/hactl.conf, line 3: encrypt is \"maybe\"\nafter encrypt= write yes or no");
    say(view, "node2", "hactl-conf", "01", "half of it");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *concern = only(concerns, "hactl-conf", "node2");
    assert_string_equal(concern->text, "/etc/hactl/hactl.conf, line 3: encrypt is \"maybe\"");
    assert_string_equal(concern->remedy, "after encrypt= write yes or no");
}

/* Who says nothing, as an earlier version, agrees with all. */
static void hosts_that_disagree(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(4);
    say(view, "node1", "hactl-conf-differs", NULL, "[drain] moves_per_node=4");
    say(view, "node2", "hactl-conf-differs", NULL, "");
    say(view, "node3", "hactl-conf-differs", NULL, NULL);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *concern = only(concerns, "hactl-conf-differs", "node1");
    assert_non_null(strstr(concern->text, "[drain] moves_per_node=4, but other hosts have the defaults"));
}

static void a_property_that_can_not_be_read(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    ha_config_add_setting(view->config->properties, "hactl-balance-quiet", "at night");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *concern = only(concerns, "property-unread", "cluster");
    assert_non_null(strstr(concern->text, "hactl-balance-quiet=\"at night\""));
    assert_non_null(strstr(concern->remedy, "hactl config set hactl-balance-quiet 22:00-06:30"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_line_that_can_not_be_read),
        cmocka_unit_test(hosts_that_disagree),
        cmocka_unit_test(a_property_that_can_not_be_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
