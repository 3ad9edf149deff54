/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of libvirt's words mean that a host is not whole yet. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "resource-agents/start/ra_missing.h"

static const char definition[] =
    "<domain type='kvm'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid><memory>4096</memory>"
    "<os><type>hvm</type></os><devices><disk type='file' device='disk'><source file='/srv/vms/web1.raw'/></disk>"
    "<disk type='file' device='cdrom'><source file='/srv/iso/debian.iso'/></disk>"
    "<interface type='bridge'><source bridge='br0'/></interface>"
    "<interface type='network'><source network='lan'/></interface>"
    "<interface type='direct'><source dev='eth1'/></interface></devices></domain>";

static void what_the_host_should_have_is_known_by_its_name(void **state)
{
    static const struct {
        const char *message;
        gboolean missing;
    } rows[] = {
        {"Cannot get interface MTU on 'br0': No such device", TRUE},
        {"Requested operation is not valid: network 'lan' is not active", TRUE},
        {"Network not found: no network with matching name 'lan'", TRUE},
        {"Unable to get index for interface 'eth1': No such device", TRUE},
        {"Cannot access storage file '/srv/iso/debian.iso': No such file or directory", TRUE},
        {"Cannot access storage file '/srv/vms/web1.raw': No such file or directory", FALSE},
        {"Cannot get interface MTU on 'br01': No such device", FALSE},
        {"internal error: process exited while connecting to monitor", FALSE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (ra_missing_is(rows[i].message, definition) != rows[i].missing)
            fail_msg("%s", rows[i].message);
    assert_false(ra_missing_is("'br0'", "no XML"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_the_host_should_have_is_known_by_its_name)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
