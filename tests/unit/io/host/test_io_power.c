/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which mount a pool is missing after a boot. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "agent/io/host/io_power.h"

static void a_mount_of_fstab_that_is_not_there_is_found(void **state G_GNUC_UNUSED)
{
    const char *fstab = "UUID=1 / ext4 errors=remount-ro 0 1\n"
                        "UUID=2 none swap sw 0 0\n"
                        " # old:/x /srv/old nfs defaults 0 0\n"
                        "nas:/vms\t/srv/vms/  nfs defaults 0 0\n"
                        "nas:/b /srv/my\\040vms nfs\n"
                        "nas:/c /srv/here nfs defaults 0 0\n"
                        "nas:/d /srv/manual nfs ro,noauto 0 0\n";
    const char *mountinfo = "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
                            "30 20 0:40 / /srv/here rw - nfs4 nas:/c rw\n";
    const char *const cases[][2] = {{"/srv/vms", "/srv/vms"}, {"/srv/vms/a", "/srv/vms"},
        {"/srv/my vms", "/srv/my vms"}, {"/srv/vms2", NULL}, {"/srv/old", NULL}, {"/srv/here/a", NULL},
        {"/srv/manual", NULL}};
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *missing = io_power_missing_mount(fstab, mountinfo, cases[i][0]);
        if (g_strcmp0(missing, cases[i][1]) != 0)
            fail_msg("%s: %s", cases[i][0], missing ? missing : "none");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_mount_of_fstab_that_is_not_there_is_found)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
