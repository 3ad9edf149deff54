/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether an update may begin on a host, and reboot it, by what the hosts say of Ceph and DRBD. */
#include <string.h>

#include "agent/core/storage/ha_replicas.h"
#include "tests/unit/support/core_fixture.h"

static void answer(HaView *view, const char *node, gboolean present, const char *why, gint64 reboot)
{
    HaReplicas replicas = {.present = present, .why = (char *)why, .reboot = reboot};
    HaReport *report = fixture_report(view, node);
    g_ptr_array_set_size(report->facts, 0);
    ha_replicas_fill(&replicas, report);
    ha_report_sort(report);
}

/* @says: NULL: it is permitted; "": the answer is awaited. */
static void expect_reboot(const HaView *view, const char *says)
{
    g_autoptr(HaUpdate) update = ha_update_parse("run id=5 node=node2 step=reboot since=60");
    g_autofree char *why = NULL;
    assert_int_equal(ha_replicas_permit_reboot(view, update, &why), says == NULL);
    assert_true(says && *says ? why && strstr(why, says) : !why);
}

static void a_reboot_needs_an_answer_of_its_own(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    answer(view, "node2", TRUE, NULL, 0);
    assert_null(ha_replicas_objection(view, "node2"));
    expect_reboot(view, "");
    answer(view, "node2", TRUE, NULL, 59);
    expect_reboot(view, "");
    answer(view, "node2", TRUE, NULL, 60);
    expect_reboot(view, NULL);
    answer(view, "node2", TRUE, "the query timed out", 60);
    expect_reboot(view, "the query timed out");
    g_autofree char *objection = ha_replicas_objection(view, "node2");
    assert_non_null(strstr(objection, "hactl-update-check-storage"));
    ha_config_add_setting(view->config->properties, "hactl-update-check-storage", "false");
    expect_reboot(view, NULL);
    assert_null(ha_replicas_objection(view, "node2"));
}

static void an_older_host_waits_only_where_others_hold_replicas(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    answer(view, "node1", FALSE, NULL, 0);
    expect_reboot(view, NULL);
    answer(view, "node1", TRUE, NULL, 0);
    assert_null(ha_replicas_objection(view, "node2"));
    expect_reboot(view, "upgrade hactl on that host");
}

static void a_reboot_is_due_until_the_host_has_booted(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaUpdate) update = ha_update_parse("run id=5 node=node2 step=reboot since=60 booted=10");
    assert_int_equal(ha_replicas_reboot(update, "node2", 11), 60);
    assert_int_equal(ha_replicas_reboot(update, "node2", 90), 0);
    assert_int_equal(ha_replicas_reboot(update, "node1", 11), 0);
    assert_int_equal(ha_replicas_reboot(NULL, "node2", 11), 0);
    update->halted = g_strdup("halted");
    assert_int_equal(ha_replicas_reboot(update, "node2", 11), 0);
}

static void a_reboot_is_not_due_while_the_quorum_needs_the_host(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    g_autoptr(HaUpdate) update = ha_update_parse("run id=5 node=node1 step=reboot since=60 booted=10");
    assert_int_equal(ha_replicas_own_reboot(view, update, 10), 60);
    fixture_node(view, "node3")->state = HA_NODE_OFFLINE;
    assert_int_equal(ha_replicas_own_reboot(view, update, 10), 0);
}

static void a_drain_is_advised(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, (char *)"node1");
    answer(view, "node1", FALSE, NULL, 0);
    assert_null(ha_replicas_advice(view, nodes));
    answer(view, "node1", TRUE, "r0 is syncing", 0);
    g_autofree char *no = ha_replicas_advice(view, nodes);
    assert_string_equal(no, "Do not reboot or power off node1 yet: r0 is syncing.");
    g_ptr_array_add(nodes, (char *)"node2");
    answer(view, "node1", TRUE, NULL, 0);
    answer(view, "node2", TRUE, NULL, 0);
    g_autofree char *both = ha_replicas_advice(view, nodes);
    assert_non_null(strstr(both, "The storage can spare node2. That holds for one host at a time"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_reboot_needs_an_answer_of_its_own),
        cmocka_unit_test(an_older_host_waits_only_where_others_hold_replicas),
        cmocka_unit_test(a_reboot_is_due_until_the_host_has_booted),
        cmocka_unit_test(a_reboot_is_not_due_while_the_quorum_needs_the_host),
        cmocka_unit_test(a_drain_is_advised),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
