/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/util/ha_subnet.h"

static void forms(void **state)
{
    static const char *const good[] = {
        "10.0.5.0/24", "10.0.5.7/32", "fd00:5::/64", "::/1", "1:2:3:4:5:6:7:8/128", "eth1", "bond0.5", "br-move"};
    static const char *const bad[] = {"", "10.0.5.0", "10.0.5.0/33", "10.0.5/24", "10.0.5.256/24", "10.0.5.0/0",
        "fd00::1", "fd00:::1/64", "1:2:3:4:5:6:7/64", "1:2:3:4:5:6:7:8:9/64", "g::/64", "10.0.5.0/24/8", "/24", "eth1/",
        "a b", "..", "an-interface-too-long", "10.0.5.0/ 24", "-1.0.0.0/8"};

    for (gsize i = 0; i < G_N_ELEMENTS(good); i++)
        if (!ha_subnet_fits(good[i]))
            fail_msg("%s is refused", good[i]);
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        if (ha_subnet_fits(bad[i]))
            fail_msg("%s is taken", bad[i]);
}

static void addresses(void **state)
{
    static const struct {
        const char *subnet, *card, *address;
        gboolean has;
    } rows[] = {
        {"10.0.5.0/24", "eth1", "10.0.5.200", TRUE},
        {"10.0.5.0/24", "eth1", "10.0.6.1", FALSE},
        {"10.0.5.9/24", "eth1", "10.0.5.200", TRUE},
        {"10.0.4.0/23", "eth1", "10.0.5.1", TRUE},
        {"10.0.4.0/23", "eth1", "10.0.6.1", FALSE},
        {"10.0.5.7/32", "eth1", "10.0.5.7", TRUE},
        {"10.0.5.7/32", "eth1", "10.0.5.6", FALSE},
        {"128.0.0.0/1", "eth1", "200.1.1.1", TRUE},
        {"fd00:5::/64", "eth1", "fd00:5::17", TRUE},
        {"fd00:5::/64", "eth1", "fd00:5:0:0:1::", TRUE},
        {"fd00:5::/64", "eth1", "fd00:6::17", FALSE},
        {"fd00:5::/64", "eth1", "10.0.5.1", FALSE},
        {"fe80::/10", "eth1", "fe80::1%eth1", TRUE},
        {"eth1", "eth1", "10.9.9.9", TRUE},
        {"eth1", "eth10", "10.9.9.9", FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        if (ha_subnet_has(rows[i].subnet, rows[i].card, rows[i].address) != rows[i].has)
            fail_msg("%s of %s in %s", rows[i].address, rows[i].card, rows[i].subnet);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(forms),
        cmocka_unit_test(addresses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
