/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts whose corosync.conf disagree. */
#include <string.h>

#include "agent/core/fencing/ha_layout.h"
#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void say(HaView *view, const char *node, const char *digest, gint64 version)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_LAYOUT, "", digest, version));
}

static void the_newest_file_counts(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(4); /* node4 is of an earlier version, and tells nothing */
    say(view, "node1", "old", 1);
    say(view, "node2", "new", 2);
    say(view, "node3", "new", 2);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_string_equal(concern->subject, "node1");
    assert_string_equal(concern->remedy, "run 'hactl join node2' on that host");
}

static void hosts_that_agree_are_not_named(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    say(view, "node1", "same", 0);
    say(view, "node2", "same", 0);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 0);

    say(view, "node3", "edited by hand", 0); /* as new as the others: nobody can tell which is right */
    g_autoptr(GPtrArray) edited = ha_ground_judge(view);
    assert_int_equal(edited->len, 1);
    assert_non_null(strstr(((const HaFinding *)edited->pdata[0])->remedy, "corosync.conf from node1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_newest_file_counts),
        cmocka_unit_test(hosts_that_agree_are_not_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
