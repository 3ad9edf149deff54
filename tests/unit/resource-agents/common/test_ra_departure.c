/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactl-guard leaves for the resource agent. */
#include "resource-agents/common/ra_departure.h"
#include "resource-agents/common/ra_pace.h"
#include "tests/unit/support/ra_world.h"

static void note(const char *path, gboolean member, gint64 at_s)
{
    assert_true(ra_departure_note(path, 3, member, at_s * G_USEC_PER_SEC, NULL));
}

static gboolean may_run(const char *path, guint32 node_id, gint64 wait_s, gint64 at_s)
{
    return ra_departure_may_run(ra_departure_read(path, node_id), wait_s, at_s * G_USEC_PER_SEC);
}

static void a_host_that_returned_gets_another_whole_wait(void **state)
{
    g_autofree char *path = g_build_filename(((World *)*state)->dir, "departures", NULL);

    note(path, TRUE, 1);
    note(path, FALSE, 100);
    assert_false(may_run(path, 3, 20, 101)); /* fenced by its BMC */
    note(path, TRUE, 108);
    assert_true(may_run(path, 3, 20, 115));
    note(path, FALSE, 116);
    assert_true(may_run(path, 3, 20, 135));
    assert_false(may_run(path, 3, 20, 136));
    assert_false(may_run(path, 3, 0, 120));
    assert_false(may_run(path, 2, 20, 120));
    note(path, TRUE, 300);
    note(path, FALSE, 5000);
    assert_false(may_run(path, 3, 20, 5001));
}

static void a_backlog_holds_an_action_for_a_limited_time(void **state)
{
    const char *dir = ((World *)*state)->dir;
    gint64 begin_us = g_get_monotonic_time();

    ra_pace_wait(dir, G_MAXINT64);
    assert_true(ra_pace_hold(dir, begin_us, NULL));
    ra_pace_wait(dir, G_MAXINT64);
    assert_true(g_get_monotonic_time() - begin_us >= (gint64)RA_PACE_HOLD_MS * 1000);
    assert_true(ra_pace_hold(dir, begin_us + G_TIME_SPAN_DAY, NULL));
    ra_pace_wait(dir, g_get_monotonic_time() + 1000);
}

/* Returns: for how many of these seconds' samples actions are held. */
static guint held(RaPace *pace, gboolean running, guint seconds)
{
    guint n = 0;

    for (guint ms = 0; ms < seconds * 1000; ms += RA_PACE_SAMPLE_MS)
        n += ra_pace_sample(pace, running) ? 1 : 0;
    return n;
}

static void a_fencer_rests_after_repeated_backlogs(void **state)
{
    RaPace pace = {0};

    assert_int_equal(held(&pace, FALSE, 30), 0);
    assert_int_equal(held(&pace, TRUE, 6), 21);
    assert_int_equal(held(&pace, FALSE, 1), 0);
    assert_int_equal(held(&pace, TRUE, 6), 21);
    assert_int_equal(held(&pace, FALSE, 30), 20);
    assert_int_equal(held(&pace, TRUE, 600), 236);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(a_host_that_returned_gets_another_whole_wait),
        WORLD_TEST(a_backlog_holds_an_action_for_a_limited_time),
        WORLD_TEST(a_fencer_rests_after_repeated_backlogs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
