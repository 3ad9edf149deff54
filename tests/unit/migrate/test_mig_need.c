/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_need.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static void a_migration_wants_what_it_can_use(void **state)
{
    static const struct {
        guint64 at_ms, sent_mib, limit_mibps, wants_mibps;
    } samples[] = {
        {0, 0, 100, 1}, /* its target is being started */
        {5000, 0, 1, 1},
        {5250, 1, 1, MIG_NEED_ALL},
        {6250, 30, 50, MIG_NEED_ALL}, /* its limit was lower for a part of the time */
        {7250, 75, 50, MIG_NEED_ALL},
        {7500, 75, 50, MIG_NEED_ALL}, /* too short to tell */
        {8250, 95, 50, 31},           /* a slow target */
        {9250, 115, 31, 31},
        {10250, 115, 31, 1}, /* it waits for its turn */
        {11250, 116, 1, MIG_NEED_ALL},
    };
    MigNeedMeter meter = {0};

    for (gsize i = 0; i < G_N_ELEMENTS(samples); i++) {
        mig_need_measure(&meter, samples[i].sent_mib << 20, samples[i].limit_mibps, samples[i].at_ms);
        assert_int_equal(mig_need_wants(&meter), samples[i].wants_mibps);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_migration_wants_what_it_can_use)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
