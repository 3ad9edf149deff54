/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The default URI and timeouts of io_libvirt. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/io/libvirt/io_libvirt.h"

static void test_options(void **state)
{
    IoLibvirtOptions options;

    g_unsetenv(IO_LIBVIRT_URI_ENV);
    io_libvirt_options_init(&options);
    assert_string_equal(options.uri, "qemu:///system");
    g_setenv(IO_LIBVIRT_URI_ENV, "test:///default", TRUE);
    io_libvirt_options_init(&options);
    assert_string_equal(options.uri, "test:///default");
    g_setenv(IO_LIBVIRT_URI_ENV, "", TRUE);
    io_libvirt_options_init(&options);
    assert_string_equal(options.uri, "qemu:///system");
    assert_true(options.sample_ms == 2000 && options.deadline_ms == 5000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_options)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
