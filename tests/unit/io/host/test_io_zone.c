/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The time zone of a window for updates, out of this machine's zoneinfo. */
#include "tests/unit/support/core_fixture.h"

#include "agent/io/host/io_zone.h"

#define NOW G_GINT64_CONSTANT(1798243200) /* 26 December 2026 */
#define SPRING G_GINT64_CONSTANT(1806195600)
#define AUTUMN G_GINT64_CONSTANT(1824944400)

static void clocks_change_twice_a_year(void **state G_GNUC_UNUSED)
{
    HaZone zone = io_zone_read("Europe/Berlin", NOW);
    assert_string_equal(zone.name, "Europe/Berlin");
    assert_true(zone.n >= 3);
    assert_int_equal(ha_zone_local_s(&zone, NOW), NOW + 3600);
    assert_int_equal(ha_zone_local_s(&zone, SPRING - 1), SPRING - 1 + 3600);
    assert_int_equal(ha_zone_local_s(&zone, SPRING), SPRING + 7200);
    assert_int_equal(ha_zone_local_s(&zone, AUTUMN - 1), AUTUMN - 1 + 7200);
    assert_int_equal(ha_zone_local_s(&zone, AUTUMN), AUTUMN + 3600);
}

static void some_never_do(void **state G_GNUC_UNUSED)
{
    HaZone zone = io_zone_read("Asia/Kolkata", NOW);
    assert_int_equal(zone.n, 1);
    assert_int_equal(ha_zone_local_s(&zone, NOW), NOW + 19800);
}

static void what_is_none_has_none(void **state G_GNUC_UNUSED)
{
    assert_int_equal(io_zone_read("Europe/Atlantis", NOW).n, 0);
    assert_int_equal(io_zone_read("../Europe/Berlin", NOW).n, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clocks_change_twice_a_year),
        cmocka_unit_test(some_never_do),
        cmocka_unit_test(what_is_none_has_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
