/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_rate.h"

#include "agent/state/st_file.h"
#include "resource-agents/migrate/ra_rate_rule.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <unistd.h>
#include <cmocka.h>

#define ALL MIG_NEED_ALL

static int make_dir(void **state)
{
    *state = g_dir_make_tmp("rateXXXXXX", NULL);
    return *state ? 0 : -1;
}

/* Fails if a claim was left behind. */
static int remove_dir(void **state)
{
    g_autofree char *run_dir = *state, *dir = st_file_below(run_dir, ST_RATES);
    g_autofree char *lock = g_build_filename(dir, ".lock", NULL);

    g_unlink(lock);
    g_rmdir(dir);
    return g_rmdir(run_dir);
}

static void what_one_leaves_goes_to_the_others(void **state)
{
    static const struct {
        guint n;
        guint64 total;
        RaRateClaim claims[3];
        guint64 shares[3];
    } rows[] = {
        {1, 100, {{1, ALL, 0}}, {100}}, {1, 100, {{ALL, 30, 0}}, {30}},
        {2, 107, {{ALL, ALL, 0}, {ALL, ALL, 0}}, {54, 53}}, {2, 100, {{ALL, ALL, 0}, {1, ALL, 0}}, {99, 1}},
        {2, 100, {{1, ALL, 0}, {1, ALL, 0}}, {50, 50}}, {2, 100, {{1, ALL, 0}, {1, 1, 0}}, {99, 1}},
        {2, 100, {{70, ALL, 0}, {ALL, ALL, 0}}, {50, 50}},
        {3, 100, {{ALL, 10, 0}, {ALL, ALL, 0}, {ALL, ALL, 0}}, {10, 45, 45}},
        {3, 2, {{ALL, ALL, 0}, {ALL, ALL, 0}, {ALL, ALL, 0}}, {1, 1, 1}}, /* 0 would be no limit */
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        for (guint k = 0; k < rows[i].n; k++)
            assert_int_equal(ra_rate_rule_due(rows[i].claims, rows[i].n, k, rows[i].total), rows[i].shares[k]);
}

static guint64 take(RaRate *rate, guint64 wants_mibps, guint64 has_mibps)
{
    return ra_rate_take(rate, &(MigNeed){.wants_mibps = wants_mibps, .has_mibps = has_mibps}, 1);
}

static void one_is_raised_after_the_other_was_lowered_and_the_last_gets_all(void **state)
{
    g_auto(RaRate) first = {0}, second = {0};

    ra_rate_begin(&first, *state, 0, 100);
    assert_int_equal(take(&first, ALL, 0), 100);
    ra_rate_begin(&second, *state, 0, 100);
    assert_int_equal(take(&second, ALL, 0), 1);
    assert_int_equal(take(&first, ALL, 100), 50);
    assert_int_equal(take(&second, ALL, 1), 1);
    assert_int_equal(take(&first, ALL, 50), 50);
    assert_int_equal(take(&second, ALL, 1), 50);
    ra_rate_clear(&first);
    assert_int_equal(take(&second, ALL, 50), 100);
}

/* Each asks at random moments, and tells its QEMU at a later one. libvirt's least limit is all that may be too much. */
static void together_they_keep_to_the_limit(void **state)
{
    enum { N = 3, TOTAL = 100 };
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    RaRate rates[N];
    guint64 has[N] = {0}, given[N] = {0}, highest = 0;

    for (guint i = 0; i < N; i++)
        ra_rate_begin(&rates[i], *state, 0, TOTAL);
    for (guint step = 0; step < 2000; step++) {
        gint i = g_rand_int_range(rand, 0, N);

        if (g_rand_boolean(rand))
            given[i] = take(&rates[i], g_rand_boolean(rand) ? ALL : (guint64)g_rand_int_range(rand, 1, TOTAL), has[i]);
        else
            has[i] = given[i];
        highest = MAX(highest, has[0] + has[1] + has[2]);
    }
    assert_in_range(highest, TOTAL, TOTAL + (N - 1) * MIG_NEED_LEAST_MIBPS);
    for (guint i = 0; i < N; i++)
        ra_rate_clear(&rates[i]);
}

static void a_dead_agent_has_no_share(void **state)
{
    g_auto(RaRate) dead = {0}, alive = {0};

    ra_rate_begin(&dead, *state, 0, 100);
    take(&dead, ALL, 0);
    close(dead.fd);
    g_clear_pointer(&dead.name, g_free);
    ra_rate_begin(&alive, *state, 0, 100);
    assert_int_equal(take(&alive, ALL, 0), 100);
}

static void one_that_hangs_starves_nobody(void **state)
{
    g_auto(RaRate) hung = {0}, other = {0};

    ra_rate_begin(&hung, *state, 0, 100);
    take(&hung, ALL, 0);
    ra_rate_begin(&other, *state, 0, 100);
    assert_int_equal(take(&other, ALL, 0), 1);
    assert_int_equal(ra_rate_take(&other, &(MigNeed){.wants_mibps = ALL}, 1 + RA_RATE_PATIENCE_MS * (gint64)1000), 50);
}

static void disks_begin_with_an_even_share_and_keep_it(void **state)
{
    g_auto(RaRate) disks = {0}, memory = {0};

    ra_rate_begin(&memory, *state, 0, 100);
    ra_rate_begin(&disks, *state, 0, 100);
    disks.with_disks = TRUE;
    assert_int_equal(take(&disks, 1, 0), 50);
    assert_int_equal(take(&memory, ALL, 0), 50);
    assert_int_equal(take(&disks, 1, 50), 50);
}

static void without_others_to_ask_its_own_limits_hold(void **state)
{
    static const struct {
        guint64 own, host, limit;
    } rows[] = {{0, 0, 0}, {50, 0, 50}, {0, 100, 100}, {50, 100, 50}, {200, 100, 100}};

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaRate) rate = {0};

        ra_rate_begin(&rate, "/proc/self/no", rows[i].own, rows[i].host);
        assert_int_equal(take(&rate, ALL, 0), rows[i].limit);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_one_leaves_goes_to_the_others),
        cmocka_unit_test_setup_teardown(
            one_is_raised_after_the_other_was_lowered_and_the_last_gets_all, make_dir, remove_dir),
        cmocka_unit_test_setup_teardown(together_they_keep_to_the_limit, make_dir, remove_dir),
        cmocka_unit_test_setup_teardown(a_dead_agent_has_no_share, make_dir, remove_dir),
        cmocka_unit_test_setup_teardown(one_that_hangs_starves_nobody, make_dir, remove_dir),
        cmocka_unit_test_setup_teardown(disks_begin_with_an_even_share_and_keep_it, make_dir, remove_dir),
        cmocka_unit_test(without_others_to_ask_its_own_limits_hold),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
