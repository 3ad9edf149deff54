/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The traffic of network cards and of domains. */
#include "agent/io/host/io_cards.h"
#include "agent/io/libvirt/io_libvirt_traffic.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define TEN_S (10 * G_TIME_SPAN_SECOND)

/* @files: "PATH" or "PATH=TEXT", separated by spaces. */
static void put(const char *net, const char *files)
{
    g_auto(GStrv) each = g_strsplit(files, " ", -1);
    for (char **file = each; *file; file++) {
        g_auto(GStrv) parts = g_strsplit(*file, "=", 2);
        g_autofree char *path = g_build_filename(net, parts[0], NULL), *dir = g_path_get_dirname(path);
        assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
        assert_true(g_file_set_contents(path, parts[1] ? parts[1] : "", -1, NULL));
    }
}

static void cards_below_bridges_vlans_and_bonds(void **state)
{
    static const char *const addressed[] = {"eth2", "docker0", "virtio", NULL};
    g_autofree char *net = g_dir_make_tmp("hactl-cards-XXXXXX", NULL);
    put(net, "br5/bridge br5/speed=10000 br5/lower_vnet0 br5/lower_bond0.5 vnet0/tun_flags vnet0/speed=10000 "
             "bond0.5/lower_bond0 bond0/bonding bond0/speed=2000 bond0/lower_eth0 eth0/device eth0/speed=1000 "
             "eth2/device eth2/speed=25000 eth3/device eth3/speed=100 macvtap0/macvtap macvtap0/lower_eth3 "
             "docker0/bridge docker0/lower_veth1 veth1/speed=10000 virtio/device virtio/speed=-1 "
             "virbr0/bridge virbr0/speed=10 virbr0/lower_vnet1 vnet1/tun_flags");
    g_autoptr(GPtrArray) before = io_cards_read(net, addressed, "eth2", NULL);
    put(net, "bond0/statistics/rx_bytes=1000 bond0/statistics/tx_bytes=5000");
    g_autoptr(GPtrArray) now = io_cards_read(net, addressed, "eth2", NULL);
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    const char *const remove[] = {"/bin/rm", "-r", net, NULL};
    assert_true(g_spawn_sync(NULL, (char **)remove, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL));

    io_cards_rates(before, now, TEN_S, report->cards);
    assert_int_equal(report->cards->len, 3);
    const HaReportCard *bond = report->cards->pdata[0], *own = report->cards->pdata[1],
                       *direct = report->cards->pdata[2];
    assert_string_equal(bond->name, "bond0");
    assert_string_equal(bond->bridges->pdata[0], "br5");
    assert_int_equal(bond->speed_bytes_per_s, 250000000);
    assert_int_equal(bond->in_bytes_per_s, 100);
    assert_int_equal(bond->out_bytes_per_s, 500);
    assert_true(bond->guests && !bond->addressed && !bond->migrations);
    assert_true(!own->guests && !own->addressed && own->migrations);
    assert_true(direct->guests);

    g_ptr_array_set_size(report->cards, 0);
    io_cards_rates(now, before, TEN_S, report->cards); /* the bond was created anew */
    assert_int_equal(report->cards->len, 2);
}

static void rates_of_a_domain(void **state)
{
    IoLibvirtTraffic traffic = {0};
    HaReportVm vm = {0};
    for (guint64 n = 1; n <= 4; n++) {
        io_libvirt_traffic_put(
            &traffic, &(IoLibvirtCounters){(gint64)n * TEN_S, n * 5000, n * 10, n * 20000000, 0, n * 70});
        io_libvirt_traffic_put(&traffic, &(IoLibvirtCounters){0});
        io_libvirt_traffic_fill(&traffic, &vm);
        assert_int_equal(vm.disk_bytes_per_s, n > 1 ? 500 : 0);
        assert_int_equal(vm.net_in_bytes_per_s, n > 1 ? 1 : 0);
        assert_int_equal(vm.net_out_bytes_per_s, n > 1 ? 7 : 0);
        assert_int_equal(vm.disk_latency_us, n > 3 ? 2000 : 0);
    }
    io_libvirt_traffic_put(&traffic, &(IoLibvirtCounters){.at_us = 5 * TEN_S}); /* its disk was detached */
    io_libvirt_traffic_fill(&traffic, &vm);
    assert_int_equal(vm.disk_bytes_per_s + vm.disk_latency_us, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cards_below_bridges_vlans_and_bonds),
        cmocka_unit_test(rates_of_a_domain),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
