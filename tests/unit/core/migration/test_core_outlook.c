/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a move will take, and how long its guest stands still. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/core/migration/ha_outlook.h"

#define MIB (1ull << 20)

static void the_formula(void **state G_GNUC_UNUSED)
{
    static const struct {
        HaOutlookFacts facts;
        HaOutlook want;
    } rows[] = {
        /* nothing is known of the guest: its memory once, or several times */
        {{100 * MIB, 100 * MIB, FALSE, 0, 1000, 300, FALSE}, {1133, 2000, 6000, 1000, 480, FALSE}},
        /* an idle guest: once, and the switch */
        {{100 * MIB, 100 * MIB, TRUE, 0, 1000, 300, FALSE}, {1133, 2350, 4850, 1000, 480, FALSE}},
        /* 1000 ms, then what was written meanwhile: 500 ms, and 250 ms in the pause */
        {{100 * MIB, 100 * MIB, TRUE, 50 * MIB, 0, 300, TRUE}, {1400, 2100, 2975, 0, 480, FALSE}},
        /* four fifths and more: it may not converge */
        {{100 * MIB, 100 * MIB, TRUE, 81 * MIB, 0, 300, TRUE}, {1000, 4350, 6350, 0, 480, TRUE}},
        {{100 * MIB, 100 * MIB, TRUE, 200 * MIB, 0, 300, TRUE}, {1000, 4350, 6350, 0, 480, TRUE}},
        /* a guest that fits into the pause */
        {{10 * MIB, 100 * MIB, TRUE, 200 * MIB, 0, 300, TRUE}, {80, 450, 500, 0, 480, FALSE}},
        {{1ull << 40, 0, FALSE, 0, 0, 300, FALSE}, {G_MAXUINT32, G_MAXUINT32, G_MAXUINT32, 0, 480, FALSE}},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaOutlook got = ha_outlook_reckon(&rows[i].facts), want = rows[i].want;
        if (got.low_ms != want.low_ms || got.likely_ms != want.likely_ms || got.high_ms != want.high_ms ||
            got.pause_ms != want.pause_ms || got.may_not_end != want.may_not_end || got.prepare_ms != want.prepare_ms)
            fail_msg("row %u: {%u, %u, %u, %u, %u, %d}", i, got.low_ms, got.likely_ms, got.high_ms, got.prepare_ms,
                got.pause_ms, got.may_not_end);
        assert_true(got.low_ms <= got.likely_ms && got.likely_ms <= got.high_ms);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_formula),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
