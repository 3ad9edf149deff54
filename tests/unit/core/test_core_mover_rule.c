/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mover's decisions (agent/core/ha_mover_rule.h). */
#include "agent/core/ha_mover_rule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define SEEN .quorate = TRUE, .known = TRUE
#define MARKED SEEN, .marked = TRUE

static void obstacles_before_and_during_the_copy(void **state)
{
    static const struct {
        HaMoverSight sight;
        gboolean before, during;
    } rows[] = {
        {{MARKED}, FALSE, FALSE},
        {{MARKED, .pending = TRUE}, FALSE, FALSE},
        {{MARKED, .acting = TRUE}, TRUE, FALSE},
        {{MARKED, .elsewhere = TRUE}, TRUE, FALSE},
        {{.quorate = TRUE}, TRUE, FALSE},
        {{.quorate = TRUE, .target_lost = TRUE}, TRUE, TRUE},
        {{.known = TRUE, .marked = TRUE}, TRUE, TRUE},
        {{SEEN}, TRUE, TRUE},
        {{MARKED, .stopped = TRUE}, TRUE, TRUE},
        {{MARKED, .excluded = TRUE}, TRUE, TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_int_equal(ha_mover_obstacle(&rows[i].sight, FALSE) != NULL, rows[i].before);
        assert_int_equal(ha_mover_obstacle(&rows[i].sight, TRUE) != NULL, rows[i].during);
    }
}

static void steps_of_the_adoption(void **state)
{
    static const gint64 times_ms[] = {0, HA_MOVER_REFUSED_MS, HA_MOVER_ADOPTION_MS};
    static const struct {
        HaMoverSight sight;
        HaMoverStep steps[G_N_ELEMENTS(times_ms)];
    } rows[] = {
        {{MARKED, .on_source = TRUE}, {HA_MOVER_PROBE_SOURCE, HA_MOVER_WAIT, HA_MOVER_PROBE_SOURCE}},
        {{MARKED, .on_source = TRUE, .excluded = TRUE}, {HA_MOVER_PROBE_BOTH, HA_MOVER_WAIT, HA_MOVER_PROBE_BOTH}},
        {{SEEN, .on_source = TRUE}, {HA_MOVER_PROBE_BOTH, HA_MOVER_WAIT, HA_MOVER_PROBE_BOTH}},
        {{MARKED, .on_source = TRUE, .pending = TRUE}, {HA_MOVER_WAIT, HA_MOVER_WAIT, HA_MOVER_WAIT}},
        {{.known = TRUE, .marked = TRUE, .on_source = TRUE}, {HA_MOVER_WAIT, HA_MOVER_WAIT, HA_MOVER_WAIT}},
        {{MARKED}, {HA_MOVER_WAIT, HA_MOVER_WAIT, HA_MOVER_PROBE_ALL}},
        {{MARKED, .refused = TRUE}, {HA_MOVER_WAIT, HA_MOVER_PROBE_ALL, HA_MOVER_WAIT}},
        {{MARKED, .elsewhere = TRUE}, {HA_MOVER_DONE, HA_MOVER_DONE, HA_MOVER_DONE}},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaMoverAdoption adoption = {0};
        for (gsize t = 0; t < G_N_ELEMENTS(times_ms); t++)
            assert_int_equal(ha_mover_adopt(&adoption, &rows[i].sight, FALSE, 1 + times_ms[t]), rows[i].steps[t]);
    }
}

static void repeated_probes_of_all_hosts_back_off(void **state)
{
    static const gint64 waits_ms[] = {10000, 20000, 40000, 80000, 80000};
    const HaMoverSight sight = {MARKED};
    HaMoverAdoption adoption = {0};
    gint64 now_ms = 1;
    for (gsize i = 0; i < G_N_ELEMENTS(waits_ms); now_ms += waits_ms[i++]) {
        assert_int_equal(ha_mover_adopt(&adoption, &sight, FALSE, now_ms), HA_MOVER_WAIT);
        assert_int_equal(ha_mover_adopt(&adoption, &sight, FALSE, now_ms + waits_ms[i] - 1), HA_MOVER_WAIT);
        assert_int_equal(ha_mover_adopt(&adoption, &sight, FALSE, now_ms + waits_ms[i]), HA_MOVER_PROBE_ALL);
    }
}

static void a_vm_that_is_back_on_the_source_ends_it(void **state)
{
    HaMoverAdoption adoption = {.probed_ms = 1};
    assert_int_equal(ha_mover_adopt(&adoption, &(HaMoverSight){MARKED, .on_source = TRUE}, TRUE, 2), HA_MOVER_DONE);
}

static void adoptions_wait_briefly_for_short_migrations(void **state)
{
    HaMoverBatch batch = {0};
    assert_false(ha_mover_batch(&batch, HA_MARK_LEFT, 0));
    assert_false(ha_mover_batch(&batch, HA_MARK_COPYING, HA_MOVER_SHORT_MS));
    assert_true(ha_mover_batch(&batch, HA_MARK_COPYING, 0));
    assert_false(ha_mover_batch(&batch, HA_MARK_LEFT, HA_MOVER_BATCH_MS));
    assert_false(ha_mover_batch(&batch, HA_MARK_ORDERED, 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(adoptions_wait_briefly_for_short_migrations),
        cmocka_unit_test(obstacles_before_and_during_the_copy),
        cmocka_unit_test(steps_of_the_adoption),
        cmocka_unit_test(repeated_probes_of_all_hosts_back_off),
        cmocka_unit_test(a_vm_that_is_back_on_the_source_ends_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
