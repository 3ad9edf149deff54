/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A guest that reboots itself right after its arrival is told; any other reboot is its own affair. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/rules/ha_rebooted.h"
#include "agent/io/libvirt/io_libvirt_reboot.h"

static void only_a_reboot_after_a_move_is_told(void **state)
{
    (void)state;
    IoLibvirtReboots *reboots = io_libvirt_reboots_new();
    g_autoptr(HaReport) report = ha_report_new("node2", 2);
    gint64 at_us = 5 * G_USEC_PER_SEC;
    assert_false(io_libvirt_reboots_take(reboots, "app1", at_us));
    io_libvirt_reboots_arrived(reboots, "app1", at_us);
    io_libvirt_reboots_arrived(reboots, "app2", at_us);
    assert_true(io_libvirt_reboots_take(reboots, "app1", at_us + 100000));
    assert_false(io_libvirt_reboots_take(reboots, "app1", at_us + 200000));
    assert_false(io_libvirt_reboots_take(reboots, "app2", at_us + (HA_REBOOTED_AFTER_S + 1) * G_USEC_PER_SEC));
    io_libvirt_reboots_fill(reboots, report);
    ha_report_sort(report);
    assert_int_equal(report->facts->len, 1);
    const HaFact *fact = ha_facts_find(report->facts, HA_REBOOTED, "app1");
    assert_string_equal(fact->text, "0.1 s");
    io_libvirt_reboots_free(reboots);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_reboot_after_a_move_is_told)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
