/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hosts' load over the last day. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "agent/core/history/ha_usage.h"

#define START_S 1800000000
#define DAY_S 86400

static void put(HaUsage *usage, gint64 time_s, guint32 cpu_permille)
{
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    HaReportVm *vm = ha_report_vm_new("web1");
    report->libvirt = HA_LIBVIRT_OK;
    report->cpu_permille = cpu_permille;
    report->mem_total_bytes = 4ULL << 30;
    report->mem_available_bytes = 1ULL << 30;
    vm->disk_bytes_per_s = 5ULL << 30;
    vm->net_out_bytes_per_s = 2048;
    g_ptr_array_add(report->vms, vm);
    ha_usage_put(usage, report, time_s);
}

static guint n_samples(const HaUsage *usage, gint64 now_s)
{
    g_autoptr(GArray) samples = ha_usage_get(usage, "node1", now_s);
    return samples->len;
}

static void five_minutes_are_averaged_and_gaps_stay(void **state)
{
    g_autoptr(HaUsage) usage = ha_usage_new(NULL);
    put(usage, START_S, 100);
    put(usage, START_S + 299, 300);
    put(usage, START_S + 900, 50);
    g_autofree char *text = ha_usage_format(usage, START_S + 900);
    assert_string_equal(text, "1800000000 200 750 5242880 0 2 node1\n1800000900 50 750 5242880 0 2 node1\n");
}

static void only_the_last_day_is_kept(void **state)
{
    g_autoptr(HaUsage) usage = ha_usage_new(NULL);
    gint64 now_s = START_S;
    for (; now_s < START_S + 3 * DAY_S; now_s += 100)
        put(usage, now_s, 1);
    assert_int_equal(n_samples(usage, now_s - 1), HA_USAGE_STEPS);
    assert_int_equal(n_samples(usage, now_s - 1 - DAY_S / 2), HA_USAGE_STEPS / 2); /* the clock was set back */
    assert_int_equal(n_samples(usage, now_s + DAY_S), 0);
    ha_usage_trim(usage, now_s + DAY_S);
    assert_int_equal(n_samples(usage, now_s - 1), 0);
}

static void a_damaged_file_loses_only_its_damaged_lines(void **state)
{
    g_autoptr(HaUsage) usage = ha_usage_new("1800000000 1 2 3 4 5 node1\n\xff\n1800000300 1 2 -3 4 5 node1\n"
                                            "99999999999999999 1 2 3 4 5 node1\n1800000600 6 7 8 9 10 node1\n18000009");
    g_autofree char *text = ha_usage_format(usage, START_S + 900);
    assert_string_equal(text, "1800000000 1 2 3 4 5 node1\n1800000600 6 7 8 9 10 node1\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(five_minutes_are_averaged_and_gaps_stay),
        cmocka_unit_test(only_the_last_day_is_kept),
        cmocka_unit_test(a_damaged_file_loses_only_its_damaged_lines),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
