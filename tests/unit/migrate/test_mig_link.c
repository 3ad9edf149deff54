/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The speed of an interface, from a made-up /sys/class/net. */
#include "agent/migrate/mig_link.h"
#include "tests/unit/support/tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

/* Words of the form PATH=VALUE, or PATH. */
static void put_files(const char *net, const char *files)
{
    g_auto(GStrv) words = g_strsplit(files, " ", -1);

    for (char **word = words; *word; word++) {
        g_auto(GStrv) parts = g_strsplit(*word, "=", 2);
        g_autofree char *path = g_build_filename(net, parts[0], NULL), *dir = g_path_get_dirname(path);
        g_autofree char *text = g_strconcat(parts[1] ? parts[1] : "", "\n", NULL);

        assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
        assert_true(g_file_set_contents(path, text, -1, NULL));
    }
}

static void the_physical_card_counts(void **state)
{
    static const char cards[] =
        "eth0/device eth0/carrier=1 eth0/speed=1000 eth1/device eth1/carrier=1 eth1/speed=25000 "
        "virtio/device virtio/carrier=1 virtio/speed=-1 veth/carrier=1 veth/speed=10000 "
        "tap/tun_flags tap/carrier=1 tap/speed=10 up/speed=26000";
    static const struct {
        const char *card, *files;
        guint mbps;
    } rows[] = {
        {"eth0", "", 1000},
        {"eth0:1", "", 1000},
        {"veth", "", 10000},
        {"missing", "", 0},
        {"up", "up/lower_eth0 up/lower_tap", 1000},
        {"up", "up/lower_eth1 up/lower_veth", 25000},
        {"up", "up/lower_virtio up/lower_tap up/lower_veth", 0},
        {"up", "up/lower_veth up/lower_tap", 10000},
        {"up", "up/lower_eth0 up/lower_eth1 up/bonding/active_slave", 1000},
        {"up", "up/lower_eth0 up/lower_eth1 up/bonding/active_slave=eth1", 25000},
        {"up", "up/lower_eth0 up/lower_eth1 eth0/carrier=0", 25000},
        {"up", "up/lower_vlan vlan/carrier=1 vlan/lower_bond bond/carrier=1 bond/lower_eth0 bond/lower_eth1", 1000},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *net = g_dir_make_tmp("test_mig_link.XXXXXX", NULL);

        put_files(net, cards);
        put_files(net, rows[i].files);
        guint mbps = mig_link_mbps(net, rows[i].card);
        remove_tree(net);
        if (mbps != rows[i].mbps)
            fail_msg("%s with \"%s\": %u instead of %u", rows[i].card, rows[i].files, mbps, rows[i].mbps);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_physical_card_counts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
