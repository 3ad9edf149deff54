/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cause of a failed start comes first, whatever libvirt and QEMU put before it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "resource-agents/common/ra_cause.h"

#define START "libvirt cannot start the domain: "
#define EXITED START "internal error: process exited while connecting to monitor: "
#define QEMU "2026-12-25T23:11:07.668650Z qemu-system-x86_64: "

static void the_cause_comes_first(void **state)
{
    static const char *const rows[][2] = {
        {EXITED QEMU "-blockdev {\"node-name\":\"libvirt-1-format\",\"cache\":{\"direct\":true},\"driver\":\"qcow2\"}: "
                     "Failed to get \"write\" lock\nIs another process using the image [/srv/vms/t1.qcow2]?",
            "QEMU: Failed to get \"write\" lock. Is another process using the image [/srv/vms/t1.qcow2]?"},
        {START "internal error: qemu unexpectedly closed the monitor: " QEMU
               "warning: TCG doesn't support a feature\n" QEMU
               "-blockdev {\"driver\":\"file\",\"filename\":\"/a b\"}: Could not open '/a b': Permission denied\n" QEMU
               "warning: something else",
            "QEMU: Could not open '/a b': Permission denied"},
        {START "internal error: QEMU unexpectedly closed the monitor (vm='web1'): " QEMU
               "cannot set up guest memory 'pc.ram': Cannot allocate memory",
            "QEMU: cannot set up guest memory 'pc.ram': Cannot allocate memory"},
        {EXITED "Could not access KVM kernel module: Permission denied\n" QEMU
                "-accel kvm: failed to initialize kvm: Permission denied",
            "QEMU: failed to initialize kvm: Permission denied"},
        {EXITED "/usr/libexec/qemu-kvm: -device vfio-pci,host=0000:03:00.0: vfio 0000:03:00.0: group 7 is not viable",
            "QEMU: vfio 0000:03:00.0: group 7 is not viable"},
        {EXITED "qemu: could not load PC BIOS 'bios.bin'", "qemu: could not load PC BIOS 'bios.bin'"},
        {START "Cannot access storage file '/srv/vms/a.img': No such file or directory",
            "Cannot access storage file '/srv/vms/a.img': No such file or directory"},
        {EXITED, EXITED},
        {"libvirt at qemu:///system did not respond within 117000 ms",
            "libvirt at qemu:///system did not respond within 117000 ms"},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *cause = ra_cause_of(rows[i][0]);
        assert_string_equal(cause, rows[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_cause_comes_first)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
