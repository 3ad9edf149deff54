/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Progress of storage whose probe hangs (agent/core/model/ha_flow.h). */
#include "agent/core/model/ha_flow.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define KIB ((guint64)1024)
#define SECONDS 60

static gboolean sample(HaFlow *flow, guint second, HaFlowCounter one, HaFlowCounter other)
{
    GArray *counters = g_array_new(FALSE, FALSE, sizeof(HaFlowCounter));

    g_array_append_val(counters, one);
    g_array_append_val(counters, other);
    return ha_flow_sample(flow, counters, 1000000 + second * (gint64)1000);
}

static void bulk_data_is_progress_and_chatter_is_not(void **state)
{
    static const struct {
        guint64 bytes_per_s;
        guint32 other_ignored_ms;
        guint progress; /* samples that show it */
    } rows[] = {
        {0, 0, 0},                        /* cut off */
        {5 * KIB, 0, 0},                  /* a heartbeat and pings */
        {8 * KIB, 0, SECONDS / 8},        /* 64 kbit/s */
        {244 * KIB, 0, SECONDS},          /* 2 Mbit/s */
        {244 * KIB, 3000, SECONDS},       /* another connection loses packets */
        {244 * KIB, HA_FLOW_WINDOW_MS, 0} /* one of two servers is out of reach */
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(HaFlow) flow = {0};
        guint progress = 0;

        for (guint second = 0; second <= SECONDS; second++)
            progress += sample(&flow, second, (HaFlowCounter){1, 9000 * KIB + second * rows[i].bytes_per_s, 0},
                (HaFlowCounter){2, 0, rows[i].other_ignored_ms});
        assert_int_equal(progress, rows[i].progress);
    }
}

static void a_counter_that_is_new_or_reset_has_moved_nothing(void **state)
{
    const HaFlowCounter idle = {9, 0, 0};
    g_auto(HaFlow) flow = {0};

    assert_false(sample(&flow, 0, (HaFlowCounter){1, 100 * KIB, 0}, idle));
    assert_false(sample(&flow, 1, (HaFlowCounter){2, 900 * KIB, 0}, idle));
    assert_false(sample(&flow, 2, (HaFlowCounter){2, KIB, 0}, idle));
    assert_true(sample(&flow, 3, idle, (HaFlowCounter){2, KIB + HA_FLOW_BYTES, 0}));
    assert_false(sample(&flow, 4, idle, (HaFlowCounter){2, KIB + HA_FLOW_BYTES, 0}));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bulk_data_is_progress_and_chatter_is_not),
        cmocka_unit_test(a_counter_that_is_new_or_reset_has_moved_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
