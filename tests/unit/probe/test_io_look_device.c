/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disk a look finds: loop devices of this test's own, where the machine gives any. */
#include "agent/probe/io_look.h"

#include "tests/unit/support/io_loop.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/loop_device.h"

static IoLookFound found;
static gboolean is_found;

static void on_found(const IoLookFound *what, gpointer data)
{
    found = *what;
    is_found = TRUE;
}

static void on_nothing(gpointer data)
{
    fail();
}

static gboolean has_found(void)
{
    return is_found;
}

static HaDevice *look_at(const char *path)
{
    static const IoLookHandler handler = {on_found, on_nothing, on_nothing};

    is_found = FALSE;
    assert_non_null(io_look_begin(path, 20000, &handler, NULL, NULL));
    assert_true(io_loop_until(has_found, 30000));
    assert_int_equal(found.error, 0);
    return io_look_device(&found);
}

static void two_disks_are_two(void **state)
{
    g_auto(LoopDevice) web = {.fd = -1}, shop = {.fd = -1};

    if (!loop_device_attach(&web, "web", 440) || !loop_device_attach(&shop, "shop", 440))
        skip();
    g_autoptr(HaDevice) one = look_at(web.path), again = look_at(web.path), other = look_at(shop.path);
    assert_int_equal(one->sectors, LOOP_BYTES / 512);
    assert_true(g_str_has_prefix(one->name, HA_DEVICE_LOOP));
    assert_int_equal(ha_device_compare(one, again), HA_DEVICE_SAME);
    assert_int_equal(one->instance, again->instance);
    assert_int_equal(ha_device_compare(one, other), HA_DEVICE_OTHER);
    assert_true(one->instance != other->instance);
    g_clear_pointer(&one->name, g_free); /* by what is written there alone */
    g_clear_pointer(&other->name, g_free);
    assert_int_equal(ha_device_compare(one, other), HA_DEVICE_OTHER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(two_disks_are_two)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
