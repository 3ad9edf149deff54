/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Balancing by memory, disk and network, from the hosts' reports to the moves, on hosts that react to each move. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/migration/ha_host_load.h"
#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_supply.h"

#include <string.h>

#include "tests/unit/support/core_fixture.h"

#define HOSTS 3U
#define VMS_MAX 8U
#define HOST_MIB 16384.0
#define LINK 100.0 /* MiB/s, of each uplink and each path to the storage */
#define POOL "nbd://san:10809"
#define PAGES HA_NEEDS_HUGE_PAGES "0:4096"
#define DAY_S 86400U /* longer than anything is remembered */

typedef struct {
    guint host; /* from 1 */
    double mem_mib, rss_mib, disk, net, cores;
    gboolean frees_pages, huge_pages;
} Vm;

typedef struct {
    const char *name;
    Vm vms[VMS_MAX];
    const char *moves; /* of a whole day, without any cooldown */
    const char *why;   /* nullable: part of the first plan's reason */
    double other_mib[HOSTS + 1];
    guint stalling; /* a host that stalls on memory, however much is available */
    guint silent;   /* a host whose libvirt does not respond */
    gboolean server_slow, server_disks_slow, fair_queue, local_traffic, shared_uplink, older, even, undecided;
    gboolean backup;     /* fills a card that leads to another pool */
    guint slow_bridge;   /* a host whose br0 is on a slow card, beside a fast one for another bridge */
    guint without_pages; /* a host whose huge pages are too few */
} Case;

static const char *const hosts[] = {NULL, "node1", "node2", "node3"};
static const char *const names[VMS_MAX] = {"a", "b", "c", "d", "e", "f", "g", "h"};

static guint64 bytes(double mib)
{
    return MAX((guint64)(mib * HA_MIB), 1);
}

static Vm sum_on(const Case *world, guint host)
{
    Vm sum = {0};
    for (const Vm *vm = world->vms; vm->host; vm++) {
        if (vm->host != host)
            continue;
        sum.rss_mib += vm->rss_mib;
        sum.disk += vm->disk;
        sum.net += vm->net;
    }
    return sum;
}

static HaReportCard *add_card(HaReport *report, const char *name, double asked)
{
    HaReportCard *card = ha_report_card_new(name);
    card->speed_bytes_per_s = bytes(LINK);
    card->out_bytes_per_s = bytes(MIN(asked, LINK));
    g_ptr_array_add(report->cards, card);
    return card;
}

static void add_vms(const Case *world, guint host, double swapped_mib, HaReport *report)
{
    Vm sum = sum_on(world, host);
    for (const Vm *vm = world->vms; vm->host; vm++) {
        if (vm->host != host)
            continue;
        HaReportVm *said = ha_report_vm_new(names[vm - world->vms]);
        said->state = HA_VM_RUNNING;
        said->vcpus = 1;
        said->mem_bytes = bytes(vm->mem_mib);
        said->cpu_permille = (guint32)(vm->cores * 1000);
        said->rss_bytes = bytes(vm->rss_mib * (1 - swapped_mib / sum.rss_mib));
        g_ptr_array_add(report->vms, said);
        if (world->older)
            continue;
        said->disk_bytes_per_s = bytes(vm->disk * LINK / MAX(sum.disk, LINK));
        said->net_out_bytes_per_s = bytes(vm->net * LINK / MAX(sum.net, LINK));
        said->disk_latency_us = world->server_disks_slow || sum.disk > LINK ? 300000 : 1000;
    }
}

static HaReport *report_of(const Case *world, guint host)
{
    HaReport *report = ha_report_new(hosts[host], host);
    HaReportStorage *pool = ha_report_storage_new(POOL, TRUE, NULL);
    Vm sum = sum_on(world, host);
    double free_mib = HOST_MIB - sum.rss_mib - world->other_mib[host];
    report->libvirt = HA_LIBVIRT_OK;
    report->cores = 8;
    report->mem_total_bytes = bytes(HOST_MIB);
    report->mem_available_bytes = bytes(MAX(free_mib, 0));
    report->swapped_bytes = bytes(MAX(-free_mib, 0));
    report->psi_memory_permille = free_mib < 0 || world->stalling == host ? 300 : 0;
    g_ptr_array_add(report->bridges, g_strdup("br0"));
    g_ptr_array_add(report->storage, pool);
    if (world->silent == host)
        report->libvirt = HA_LIBVIRT_AWAY;
    else
        add_vms(world, host, MAX(-free_mib, 0), report);
    if (world->older)
        return report;
    pool->queued_us = world->server_slow || (sum.disk > LINK && !world->fair_queue) ? 80000 : 200;
    HaReportCard *uplink = add_card(report, "eth0", world->local_traffic ? 0 : sum.net);
    uplink->guests = TRUE;
    uplink->migrations = world->shared_uplink;
    g_ptr_array_add(uplink->bridges, g_strdup("br0"));
    if (world->fair_queue)
        add_card(report, "eth1", sum.disk)->addressed = TRUE;
    if (world->backup) {
        HaReportCard *card = add_card(report, "eth2", LINK);
        card->addressed = TRUE;
        g_ptr_array_add(card->pools, g_strdup("file:/srv/backups"));
    }
    if (world->slow_bridge == host) {
        g_ptr_array_add(add_card(report, "eth3", 0)->bridges, g_strdup("br1"));
        uplink->speed_bytes_per_s /= 10;
        uplink->guests = FALSE;
    }
    HaReportStorage *pages = ha_report_storage_new(PAGES, TRUE, NULL);
    pages->total_bytes = bytes(world->without_pages == host ? 1024 : 8192);
    g_ptr_array_insert(report->storage, 0, pages);
    return report;
}

static HaView *view_of(const Case *world)
{
    HaView *view = fixture_new(HOSTS);
    for (guint i = 0; world->vms[i].host; i++) {
        fixture_add(view, names[i], hosts[world->vms[i].host], (guint64)world->vms[i].mem_mib);
        HaNeeds *needs = fixture_needs(view, names[i]);
        g_ptr_array_add(needs->disk_pools, g_strdup(POOL));
        needs->frees_pages = world->vms[i].frees_pages;
        needs->huge_pages = world->vms[i].huge_pages;
        if (needs->huge_pages)
            g_ptr_array_add(needs->storage, g_strdup(PAGES));
    }
    return view;
}

static void pass(HaView *view, const Case *world, guint seconds)
{
    for (guint s = 0; s < seconds; s += 5) {
        view->now_ms += 5000;
        view->now_s += 5;
        for (guint host = 1; host <= HOSTS; host++)
            ha_host_load_put_report(view, report_of(world, host));
    }
}

static HaPlan *plan_of(const HaView *view, gboolean even, gboolean asked)
{
    const guint level = HA_BALANCE_LEVEL_DEFAULT;
    HaLimits limits = {.moves_per_node = 2, .moves_per_cluster = 4};
    HaBalanceState state = {0};
    g_autoptr(HaCluster) cluster = ha_cluster_new(view, &limits, asked ? HA_CLUSTER_MEASURED : HA_CLUSTER_EXPECTED);
    ha_supply_fill(cluster);
    g_auto(HaBalanceDecision) decision = asked ? ha_balance_ask(cluster->problem, level)
                                               : ha_balance_decide(cluster->problem, level, NULL, &state, view->now_s);
    if (even && decision.verdict != HA_BALANCE_MOVES) {
        ha_balance_decision_clear(&decision);
        decision = ha_balance_decide_memory(cluster->problem, level, NULL, &state, view->now_s);
    }
    return ha_balance_plan_of(cluster, &decision, level, &limits);
}

static void carry_out(HaView *view, Case *world, const HaPlan *plan, GString *moves)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        Vm *vm = &world->vms[move->vm[0] - 'a'];
        vm->host = (guint)(move->to[strlen("node")] - '0');
        fixture_place(view, move->vm, move->from)->active = FALSE;
        fixture_place(view, move->vm, move->to)->active = TRUE;
        g_string_append_printf(moves, "%s%s>%u", moves->len ? " " : "", move->vm, vm->host);
    }
}

static gboolean warns_of_storage(const HaView *view)
{
    g_autoptr(GPtrArray) findings = ha_ground_judge(view);
    for (guint i = 0; i < findings->len; i++)
        if (g_str_equal(((const HaFinding *)findings->pdata[i])->id, "storage-slow"))
            return TRUE;
    return FALSE;
}

static void a_day(void **state)
{
    Case world = *(const Case *)*state;
    g_autoptr(HaView) view = view_of(&world);
    g_autoptr(GString) moves = g_string_new(NULL);
    pass(view, &world, 300);
    for (guint s = 0; s < DAY_S; s += 30) {
        pass(view, &world, 30);
        g_autoptr(HaPlan) plan = plan_of(view, world.even, FALSE);
        if (s == 0 && world.why && !strstr(plan->why, world.why))
            fail_msg("%s", plan->why);
        carry_out(view, &world, plan, moves);
    }
    assert_string_equal(moves->str, world.moves);
    gboolean slow = world.server_slow || world.server_disks_slow;
    assert_int_equal(warns_of_storage(view), slow || world.undecided);
    world.server_slow = world.server_disks_slow = FALSE;
    pass(view, &world, 45);
    assert_int_equal(warns_of_storage(view), slow || world.undecided);
    pass(view, &world, 20);
    assert_int_equal(warns_of_storage(view), world.undecided);
}

#define SMALL(host) host, 1024, 1024

static const Case cases[] = {
    {"memory: what guests use counts, not their size", {{1, 8192, 200}, {1, 3072, 3072}, {1, 512, 512}}, "b>2",
        "node1 is short of memory (demand 16284 MiB, capacity 15360 MiB)", .other_mib = {[1] = 12500}},
    {"memory: a full host without pressure", {{1, 7000, 7000}, {1, 7000, 7000}}, "", .other_mib = {[1] = 1000}},
    {"memory: the target has room for what is swapped out", {{1, 8192, 8192}}, "a>3",
        .other_mib = {0, 12000, 9000, 5000}},
    {"memory: no target has room", {{1, 8192, 8192}}, "", "node1 is short of memory",
        .other_mib = {0, 12000, 9000, 9000}},
    {"memory: stalls with a little left", {{1, 2048, 2048}, {1, 8192, 8192}}, "a>2", .other_mib = {[1] = 4700},
        .stalling = 1},
    {"memory: stalls within a control group", {{1, 2048, 2048}, {1, 8192, 8192}}, "", .stalling = 1},
    {"memory: the target has room for what its guests may take back",
        {{1, 4096, 4096}, {2, 8192, 1024, .frees_pages = TRUE}, {3, 8192, 2048}}, "a>3",
        .other_mib = {0, 11500, 5000, 6000}},
    {"memory: and for what the VM itself may", {{1, 8192, 2048, .frees_pages = TRUE}}, "",
        .other_mib = {0, 13500, 9000, 9000}},
    {"huge pages: such a VM is not free to move", {{1, 4096, 300, 0, 0, 5, .huge_pages = TRUE}, {SMALL(1), 0, 0, 5}},
        "b>2"},
    {"huge pages: the target has enough", {{1, 4096, 300, 0, 0, 5, .huge_pages = TRUE}, {1, 15000, 300, 0, 0, 5}},
        "a>3", .without_pages = 2},
    {"disk: a backup fills a card that leads elsewhere", {{SMALL(1), 40}, {SMALL(1), 40}}, "", .backup = TRUE},
    {"network: the VM's own card on the target has room", {{SMALL(1), 0, 70}, {1, 4096, 4096, 0, 70}}, "a>3",
        .slow_bridge = 2},
    {"disk: two VMs fill the path", {{SMALL(1)}, {SMALL(1), 70}, {1, 4096, 4096, 70}}, "b>2",
        "short of disk bandwidth"},
    {"disk: a full card without latency", {{SMALL(1), 70}, {1, 4096, 4096, 70}}, "a>2", .fair_queue = TRUE},
    {"disk: one VM would fill any path", {{SMALL(1), 500}, {SMALL(1), 1}}, ""},
    {"disk: two such VMs", {{SMALL(1), 500}, {1, 4096, 4096, 500}}, "a>2"},
    {"disk: only an idle host is quick", {{SMALL(1), 70}, {SMALL(1), 70}, {SMALL(2), 70}, {SMALL(2), 70}}, "",
        .undecided = TRUE},
    {"disk: the server is slow", {{SMALL(1), 20}, {SMALL(1), 20}}, "", .server_slow = TRUE},
    {"disk: the server answers only probes quickly", {{SMALL(1), 70}, {SMALL(1), 70}, {SMALL(2), 5}}, "",
        .server_disks_slow = TRUE},
    {"network: two VMs fill the uplink", {{SMALL(1)}, {SMALL(1), 0, 70}, {1, 4096, 4096, 0, 70}}, "b>2",
        "short of outbound network bandwidth"},
    {"network: one VM would fill any uplink", {{SMALL(1), 0, 500}, {SMALL(1), 0, 1}}, ""},
    {"network: traffic within the host", {{SMALL(1), 0, 70}, {SMALL(1), 0, 70}}, "", .local_traffic = TRUE},
    {"network: a large VM with a small share", {{1, 14000, 9000, 0, 8}, {SMALL(1), 0, 110}}, "a>2"},
    {"network: the same when the migration needs the uplink", {{1, 14000, 9000, 0, 8}, {SMALL(1), 0, 110}}, "",
        "would cost", .shared_uplink = TRUE},
    {"older hosts report no traffic", {{SMALL(1), 70, 70}, {SMALL(1), 70, 70}}, "", .older = TRUE},
    {"relieving the CPU spares an uplink",
        {{SMALL(1), 0, 40, 5}, {1, 4096, 4096, 0, 40, 5}, {SMALL(2), 0, 80}, {SMALL(3), 0, 0, 1}}, "a>3 d>2"},
    {"relieving an uplink spares memory", {{SMALL(1), 0, 70}, {1, 4096, 4096, 0, 70}}, "a>3",
        .other_mib = {[2] = 15000}},
    {"uneven memory is no reason by default", {{SMALL(1)}, {SMALL(1)}, {SMALL(1)}}, ""},
    {"even memory", {{SMALL(1)}, {SMALL(1)}, {SMALL(1)}, {SMALL(1)}}, "a>2 b>3", "25.0 % allocated memory",
        .even = TRUE},
    {"even memory causes no contention", {{SMALL(1), 0, 40}, {SMALL(1), 0, 40}, {2, 64, 64, 0, 80}}, "",
        .other_mib = {[3] = 15000}, .even = TRUE},
};

static void memory_pressure_counts_while_libvirt_is_slow(void **state)
{
    Case world = {.vms = {{1, 2048, 2048}}};
    g_autoptr(HaView) view = view_of(&world);
    pass(view, &world, 300);
    world.other_mib[1] = 14000;
    for (guint s = 0; s < 300; s += 15) {
        world.silent = 1;
        pass(view, &world, 10);
        world.silent = 0;
        pass(view, &world, 5);
    }
    g_autoptr(HaPlan) plan = plan_of(view, FALSE, FALSE);
    assert_int_equal(plan->moves->len, 1);
    assert_non_null(strstr(plan->why, "node1 is short of memory"));
}

static void a_sudden_shortage_moves_one_vm_that_is_large_enough(void **state)
{
    Case world = {.vms = {{1, 128, 128}, {1, 2048, 2048}}};
    g_autoptr(HaView) view = view_of(&world);
    g_autoptr(GString) moves = g_string_new(NULL);
    pass(view, &world, 600);
    for (guint s = 0; s < 600; s += 5) {
        world.other_mib[1] = s < 25 || s >= 120 ? 14100 : 0;
        pass(view, &world, 5);
        g_autoptr(HaPlan) plan = plan_of(view, FALSE, FALSE);
        carry_out(view, &world, plan, moves);
        assert_true(s >= 120 || moves->len == 0); /* a spike moves nothing */
    }
    assert_string_equal(moves->str, "b>2");
}

static void leveling_the_cpu_spares_memory(void **state)
{
    Case world = {.vms = {{SMALL(1), 0, 0, 2}, {SMALL(1), 0, 0, 2}, {SMALL(1), 0, 0, 2}}, .other_mib = {[2] = 15000}};
    g_autoptr(HaView) view = view_of(&world);
    pass(view, &world, 330);
    g_autoptr(HaPlan) plan = plan_of(view, FALSE, TRUE);
    assert_int_equal(plan->moves->len, 1);
    assert_string_equal(((const HaPlanMove *)plan->moves->pdata[0])->to, "node3");
}

static void an_admin_gets_the_figures(void **state)
{
    Case world = {.vms = {{SMALL(1), 0, 90}, {1, 4096, 4096, 0, 60}}};
    g_autoptr(HaView) view = view_of(&world);
    pass(view, &world, 330);
    g_autoptr(HaPlan) plan = plan_of(view, FALSE, TRUE);
    assert_string_equal(((const HaPlanMove *)plan->moves->pdata[0])->detail,
        "the VM needs 75.0 MiB/s of outbound network bandwidth; demand on node1 125 -> 50 %, on node2 0 -> 75 %");
}

static void a_burst_moves_nothing(void **state)
{
    Case quiet = {.vms = {{SMALL(1), 5, 5}, {SMALL(1), 5, 5}}},
         burst = {.vms = {{SMALL(1), 90, 90}, {SMALL(1), 90, 90}}};
    g_autoptr(HaView) view = view_of(&quiet);
    pass(view, &quiet, 3600);
    for (guint s = 0; s < 600; s += 30) {
        pass(view, s < 90 ? &burst : &quiet, 30);
        g_autoptr(HaPlan) plan = plan_of(view, FALSE, FALSE);
        assert_int_equal(plan->moves->len, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_pressure_counts_while_libvirt_is_slow),
        cmocka_unit_test(a_sudden_shortage_moves_one_vm_that_is_large_enough),
        cmocka_unit_test(leveling_the_cpu_spares_memory),
        cmocka_unit_test(an_admin_gets_the_figures),
        cmocka_unit_test(a_burst_moves_nothing),
    };
    struct CMUnitTest days[G_N_ELEMENTS(cases)];
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++)
        days[i] = (struct CMUnitTest){cases[i].name, a_day, .initial_state = (void *)&cases[i]};
    return cmocka_run_group_tests(tests, NULL, NULL) + cmocka_run_group_tests(days, NULL, NULL);
}
