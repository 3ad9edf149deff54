/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When host 1 of three pauses its controller. */
#include "resource-agents/guard/ra_grace.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static guint change(RaGrace *grace, guint32 node_id, gboolean member, gboolean quorate, gint64 now_ms)
{
    ra_grace_member(grace, node_id, member);
    return ra_grace_counted(grace, quorate, now_ms);
}

/* Neither a cold start nor the loss of a host is delayed. */
static RaGrace left_alone(void)
{
    RaGrace grace = {0};

    assert_int_equal(change(&grace, 2, TRUE, TRUE, 1), 0);
    assert_int_equal(change(&grace, 3, TRUE, TRUE, 2), 0);
    assert_int_equal(change(&grace, 3, FALSE, TRUE, 3), 0);
    assert_int_equal(change(&grace, 2, FALSE, FALSE, 4), 0);
    return grace;
}

static void the_pause_ends_when_the_last_host_is_back(void **state)
{
    RaGrace grace = left_alone();

    assert_int_equal(change(&grace, 2, TRUE, TRUE, 1000), RA_GRACE_MS);
    assert_int_equal(change(&grace, 3, TRUE, TRUE, 3000), 0);
    assert_int_equal(change(&grace, 3, FALSE, TRUE, 4000), 0);
}

static void the_vote_of_a_quorum_device_alone_delays_nothing(void **state)
{
    RaGrace grace = left_alone();

    assert_int_equal(ra_grace_counted(&grace, TRUE, 1000), 0);
}

static void a_flapping_link_does_not_prolong_the_pause(void **state)
{
    RaGrace grace = left_alone();

    for (gint64 ms = 0; ms < RA_GRACE_MS + RA_GRACE_REST_MS; ms += 1000) {
        assert_int_equal(change(&grace, 2, TRUE, TRUE, 1000 + ms), MAX(RA_GRACE_MS - ms, 0));
        change(&grace, 2, FALSE, FALSE, 1500 + ms);
    }
    assert_int_equal(change(&grace, 2, TRUE, TRUE, 1000 + RA_GRACE_MS + RA_GRACE_REST_MS), RA_GRACE_MS);
}

static void there_is_no_pause_with_sbd(void **state)
{
    RaGrace grace = left_alone();

    grace.sbd = TRUE;
    assert_int_equal(change(&grace, 2, TRUE, TRUE, 1000), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(there_is_no_pause_with_sbd),
        cmocka_unit_test(the_pause_ends_when_the_last_host_is_back),
        cmocka_unit_test(the_vote_of_a_quorum_device_alone_delays_nothing),
        cmocka_unit_test(a_flapping_link_does_not_prolong_the_pause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
