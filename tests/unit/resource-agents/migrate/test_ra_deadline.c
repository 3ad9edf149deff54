/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_deadline.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define SECOND_US ((gint64)G_USEC_PER_SEC)
#define DAY_MS 86400000

static RaEnv env_of(const char *policy, gint64 timeout_s)
{
    RaEnv env = {.conf_downtime_ms = 300, .begin_us = SECOND_US, .end_us = (1 + timeout_s) * SECOND_US};
    g_autofree char *move = g_strconcat("node2 ", policy, NULL); /* as a move's text, which begins with other words */

    ra_env_outrank(&env, move);
    return env;
}

static void a_long_deadline_is_kept(void **state)
{
    RaEnv env = env_of("deadline_s=7200", 86400);
    MigLimits limits = ra_deadline_limits(&env, DAY_MS);

    assert_int_equal(limits.deadline_ms, 7200000);
    assert_int_equal(limits.spare_ms, DAY_MS - 7200000);
    assert_false(limits.adapts);
    assert_null(ra_deadline_cut(&env));
}

static void without_one_the_deadline_adapts(void **state)
{
    RaEnv env = env_of("", 86400);

    assert_true(ra_deadline_limits(&env, DAY_MS).adapts);
    assert_int_equal(ra_deadline_limits(&env, DAY_MS).deadline_ms, DAY_MS);
    assert_null(ra_deadline_cut(&env));
    env.abroad = TRUE;
    assert_false(ra_deadline_limits(&env, DAY_MS).adapts);
}

static void a_shorter_timeout_is_named(void **state)
{
    RaEnv env = env_of("deadline_s=7200", 600);
    g_autofree char *cut = ra_deadline_cut(&env);

    assert_int_equal(ra_deadline_limits(&env, 585000).deadline_ms, 585000);
    assert_string_equal(cut, "deadline_s is 7200, but the timeout of the VM's migrate_to operation allows only 600 s");
}

static void a_long_migration_gives_way_to_fencing(void **state)
{
    static char one_lost[] = "node2 node3- node4", two_lost[] = "node2 node3- node4-";
    RaEnv env = env_of("", 86400);
    RaDeadlineWatch watch = {.env = &env};

    env.peers = one_lost; /* for a week, maybe */
    assert_false(ra_deadline_gives_way(&watch, 10 * SECOND_US));
    assert_false(ra_deadline_gives_way(&watch, 1900 * SECOND_US));
    env.peers = two_lost;
    assert_true(ra_deadline_gives_way(&watch, 1910 * SECOND_US));

    watch = (RaDeadlineWatch){.env = &env};
    env.peers = one_lost;
    assert_false(ra_deadline_gives_way(&watch, 10 * SECOND_US));
    env.peers = two_lost;
    assert_false(ra_deadline_gives_way(&watch, 1700 * SECOND_US)); /* that is for the leader to decide */
    assert_true(ra_deadline_gives_way(&watch, 1810 * SECOND_US));
    env.abroad = TRUE;
    assert_false(ra_deadline_gives_way(&watch, 1900 * SECOND_US));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_deadline_is_kept),
        cmocka_unit_test(without_one_the_deadline_adapts),
        cmocka_unit_test(a_shorter_timeout_is_named),
        cmocka_unit_test(a_long_migration_gives_way_to_fencing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
