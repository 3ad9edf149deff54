/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The real adapters, on a /sys, a /proc and libvirt's counters that are made from a reference cluster, report what its
 * simulated hosts report. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/io/host/io_cards.h"
#include "agent/io/host/io_host.h"
#include "agent/io/libvirt/io_libvirt_traffic.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_load.h"
#include "tests/unit/support/tree.h"

#define SECONDS 10U
#define NET "sys/class/net/"

typedef struct {
    const Sim *sim;
    guint node;
    char *root;
} Host;

static void put(const Host *host, const char *text, const char *format, ...) G_GNUC_PRINTF(3, 4);
static void put(const Host *host, const char *text, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *name = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *path = g_build_filename(host->root, name, NULL), *dir = g_path_get_dirname(path);
    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
}

static void put_interface(const Host *host, const char *name, guint mbit, guint64 sent_bytes)
{
    g_autofree char *speed = g_strdup_printf("%u\n", mbit);
    g_autofree char *sent = g_strdup_printf("%" G_GUINT64_FORMAT "\n", sent_bytes);
    put(host, speed, NET "%s/speed", name);
    put(host, sent, NET "%s/statistics/tx_bytes", name);
}

/* With its counters after @seconds. The kernel gives a bond the sums of its members. */
static void put_card(const Host *host, const SimCard *card, guint seconds)
{
    guint64 sum = 0;
    for (guint i = 0; i < card->members; i++) {
        g_autofree char *name = card->members > 1 ? g_strdup_printf("%sp%u", card->name, i) : g_strdup(card->name);
        double mibps = MIN(sim_load_asked_mibps(host->sim, host->node, card, i), sim_card_mibps(card));
        guint64 sent = (guint64)(mibps * HA_MIB) * seconds;
        sum += sent;
        put(host, "", NET "%s/device", name);
        put_interface(host, name, card->mbit, sent);
        if (card->members > 1)
            put(host, "", NET "%s/lower_%s", card->name, name);
    }
    if (card->members > 1) {
        put(host, "802.3ad 4\n", NET "%s/bonding/mode", card->name);
        put_interface(host, card->name, card->members * card->mbit, sum);
    }
}

static void put_bridge(const Host *host, const SimCard *card)
{
    g_autofree char *port = card->vlan ? g_strdup_printf("%s.%u", card->name, card->vlan) : g_strdup(card->name);
    if (card->vlan)
        put(host, "", NET "%s/lower_%s", port, card->name);
    put(host, "", NET "%s/bridge", card->bridge);
    put(host, "", NET "%s/lower_%s", card->bridge, port);
    if (card != sim_reference_uplink(host->sim->reference))
        return;
    put(host, "", NET "vnet0/tun_flags");
    put(host, "", NET "%s/lower_vnet0", card->bridge);
}

static void put_proc(const Host *host)
{
    const SimHostKind *kind = sim_reference_host(host->sim->reference, host->node);
    g_autofree char *cores = g_strdup_printf("0-%u\n", kind->cores - 1);
    g_autofree char *pages =
        g_strdup_printf("%" G_GINT64_FORMAT "\n", sim_load_free_pages_mib(host->sim, host->node) / 2);
    g_autofree char *memory = g_strdup_printf("MemTotal: %u kB\nMemFree: 1 kB\nMemAvailable: %" G_GINT64_FORMAT " kB\n",
        kind->mem_gib << 20, sim_load_available_mib(host->sim, host->node) * 1024);
    put(host, cores, "sys/devices/system/cpu/online");
    put(host, pages, "sys/kernel/mm/hugepages/hugepages-2048kB/free_hugepages");
    put(host, memory, "proc/meminfo");
    put(host, "cpu  1 0 1 100 0 0 0 0\n", "proc/stat");
}

/* A card's address is on its bridge, if it has one. */
static GPtrArray *read_cards(const Host *host, guint seconds)
{
    const SimReference *reference = host->sim->reference;
    g_autoptr(GHashTable) pools = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    g_autofree char *net = g_build_filename(host->root, NET, NULL);
    const char *addressed[G_N_ELEMENTS(reference->cards)] = {NULL}, *migration = NULL;
    guint n = 0;
    g_ptr_array_add(keys, (char *)reference->pool);
    for (const SimCard *card = reference->cards; card->name; card++) {
        const char *top = card->bridge ? card->bridge : card->name;
        put_card(host, card, seconds);
        if (card->bridge)
            put_bridge(host, card);
        if (card->addressed)
            addressed[n++] = top;
        if (card->storage)
            g_hash_table_insert(pools, (char *)top, keys);
        migration = card->migrations ? top : migration;
    }
    return io_cards_read(net, addressed, migration, pools);
}

static void assert_same_strings(const GPtrArray *real, const GPtrArray *simulated)
{
    assert_int_equal(real->len, simulated->len);
    for (guint i = 0; i < real->len; i++)
        assert_string_equal(real->pdata[i], simulated->pdata[i]);
}

static void assert_same_cards(const HaReport *real, const HaReport *simulated)
{
    assert_int_equal(real->cards->len, simulated->cards->len);
    for (guint i = 0; i < real->cards->len; i++) {
        const HaReportCard *fake = simulated->cards->pdata[i], *card = ha_sorted_find(real->cards, fake->name);
        assert_non_null(card);
        assert_int_equal(card->speed_bytes_per_s, fake->speed_bytes_per_s);
        assert_int_equal(card->out_bytes_per_s, fake->out_bytes_per_s);
        assert_int_equal(card->guests, fake->guests);
        assert_int_equal(card->addressed, fake->addressed);
        assert_int_equal(card->migrations, fake->migrations);
        assert_same_strings(card->bridges, fake->bridges);
        assert_same_strings(card->pools, fake->pools);
    }
}

static void assert_same_traffic(const HaReportVm *simulated)
{
    IoLibvirtTraffic traffic = {0};
    HaReportVm real = {0};
    for (guint64 s = SECONDS; s <= 2ULL * SECONDS; s += SECONDS)
        io_libvirt_traffic_put(&traffic, &(IoLibvirtCounters){.at_us = (gint64)s * G_USEC_PER_SEC,
                                             .disk_bytes = s * simulated->disk_bytes_per_s,
                                             .out_bytes = s * simulated->net_out_bytes_per_s});
    io_libvirt_traffic_fill(&traffic, &real);
    assert_int_equal(real.disk_bytes_per_s, simulated->disk_bytes_per_s);
    assert_int_equal(real.net_in_bytes_per_s, simulated->net_in_bytes_per_s);
    assert_int_equal(real.net_out_bytes_per_s, simulated->net_out_bytes_per_s);
}

static void check_host(const Sim *sim, guint node)
{
    g_autofree char *root = g_dir_make_tmp("hactl-reference-XXXXXX", NULL);
    const Host host = {sim, node, root};
    g_autoptr(HaReport) simulated = sim_host_report(sim, node, 1), real = ha_report_new(simulated->node, node + 1);
    g_autoptr(GPtrArray) before = read_cards(&host, 0), now = read_cards(&host, SECONDS);
    g_autoptr(IoHost) io = io_host_new(root, 0);
    put_proc(&host);
    assert_true(io_host_fill(io, real, NULL));
    remove_tree(root);
    io_cards_rates(before, now, SECONDS * G_TIME_SPAN_SECOND, real->cards);
    ha_report_sort(real);

    assert_int_equal(real->cores, simulated->cores);
    assert_int_equal(real->mem_total_bytes, simulated->mem_total_bytes);
    assert_int_equal(real->mem_available_bytes, simulated->mem_available_bytes);
    assert_int_equal(real->mem_reserve_bytes, simulated->mem_reserve_bytes);
    assert_same_strings(real->bridges, simulated->bridges);
    assert_same_cards(real, simulated);
    for (guint i = 0; i < simulated->vms->len; i++)
        assert_same_traffic(simulated->vms->pdata[i]);
}

static void the_adapters_agree_with_the_simulator(void **state)
{
    for (const SimReference *reference = sim_references(); reference->word; reference++) {
        g_autoptr(Sim) sim = sim_load_cluster(1, reference);
        for (guint i = 0; i < sim->n_vms; i++) {
            sim->vms[i].load.disk_mibps = (double)sim_draw(sim, 0, 200);
            sim->vms[i].load.net_mibps = (double)sim_draw(sim, 0, 700);
        }
        sim->nodes[0].backup_mibps = 500;
        sim_start(sim);
        for (guint node = 0; node < sim->n_nodes; node++)
            check_host(sim, node);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_adapters_agree_with_the_simulator)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
