/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A quorum server that does not vote. */
#include <string.h>

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void lacks_vote(HaView *view, const char *node, gboolean asks)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_VOTES_SERVER, "", "witness", asks));
}

static void finds(const HaView *view, guint n, const char *subject, const char *remedy)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, n);
    const HaFinding *last = concerns->pdata[n - 1];
    assert_string_equal(last->subject, subject);
    assert_non_null(strstr(last->remedy, remedy));
}

static void a_lost_server_is_one_problem(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    lacks_vote(view, "node2", TRUE);
    finds(view, 1, "node2", "reaches TCP port 5403 of witness");
    lacks_vote(view, "node1", TRUE);
    finds(view, 1, "cluster", "'systemctl status corosync-qnetd' on witness");
}

static void a_stopped_daemon_is_the_hosts_problem(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    lacks_vote(view, "node1", FALSE);
    lacks_vote(view, "node2", FALSE);
    finds(view, 2, "node2", "'systemctl start corosync-qdevice'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lost_server_is_one_problem),
        cmocka_unit_test(a_stopped_daemon_is_the_hosts_problem),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
