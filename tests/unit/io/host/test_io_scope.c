/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finding a domain's scope, with each layout of cgroups. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/io/host/io_scope.h"

#define UNIT "machine-qemu\\x2d12\\x2dweb1.scope"
#define SCOPE "/machine.slice/" UNIT

static void the_scope_and_its_controller_are_found(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *cgroups, *controllers;
        gboolean effective;
    } rows[] = {
        {"0::" SCOPE "/libvirt/emulator\n", "cpuset cpu io memory\n", TRUE},
        {"0::" SCOPE "\n", "cpu\n", TRUE},
        {"0::" SCOPE "/libvirt/emulator\n", "cpuset io memory\n", FALSE},
        {"3:cpuset:" SCOPE "/libvirt\n2:cpu,cpuacct:" SCOPE "/libvirt/emulator\n0::" SCOPE "\n", NULL, TRUE},
        {"3:cpuset:" SCOPE "/libvirt\n1:cpu:/\n0::" SCOPE "\n", NULL, FALSE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        gboolean effective = !rows[i].effective;
        g_autofree char *unit = io_scope_read(rows[i].cgroups, rows[i].controllers, 12, &effective);
        assert_string_equal(unit, UNIT);
        assert_int_equal(effective, rows[i].effective);
    }
}

static void no_other_unit_is_taken_for_it(void **state G_GNUC_UNUSED)
{
    static const char *const others[] = {("0::" SCOPE "\n"), "0::/system.slice/libvirtd.service\n",
        "0::/machine/qemu-1-web1.libvirt-qemu/emulator\n", "0:\n", ""};
    for (guint i = 0; i < G_N_ELEMENTS(others); i++) {
        gboolean effective = FALSE;
        assert_null(io_scope_read(others[i], "cpu\n", 1, &effective));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_scope_and_its_controller_are_found),
        cmocka_unit_test(no_other_unit_is_taken_for_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
