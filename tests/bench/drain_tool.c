/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * drain-tool - what the leader's plan of a drain costs, for tests/bench/planner. Not installed.
 *   drain-tool NODES VMS [SPARE_HOSTS [RULES]]   VMs of 1 to 8 GiB, loads measured; node1 is drained. One JSON object.
 *   drain-tool NODES VMS balance         the same for a round of balancing, with half of the hosts short of something.
 */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "agent/core/migration/ha_host_load.h"
#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_supply.h"
#include "tests/bench/many_rules.h"

#define NODE_MIB 131072u
#define NODE_VMS_MAX 34u /* that fit into it; fuller hosts get a multiple */
#define ROUNDS 5

static const HaLimits limits = {
    .moves_per_node = 2,
    .moves_per_cluster = 4,
    .moves_per_wave = 8,
    .bandwidth_bytes_per_s = 1ull << 30,
    .overhead_ms = 1000,
};

static void add_node(HaView *view, HaConfig *config, guint number, guint cores)
{
    g_autofree char *name = g_strdup_printf("node%u", number);
    HaConfigNode *node = ha_config_node_new(name);
    HaReport *report = ha_report_new(name, number);
    node->node_id = number;
    node->state = HA_NODE_ONLINE;
    node->mem_mib = NODE_MIB;
    g_ptr_array_add(config->nodes, node);
    report->libvirt = HA_LIBVIRT_OK;
    report->cores = cores;
    g_ptr_array_add(report->bridges, g_strdup("br0"));
    ha_view_put_report(view, report);
}

static void add_vm(HaView *view, HaConfig *config, guint number, guint n_nodes)
{
    g_autofree char *name = g_strdup_printf("vm%u", number), *node = g_strdup_printf("node%u", 1 + number % n_nodes);
    HaConfigVm *vm = ha_config_vm_new(name);
    HaNeeds *needs = ha_needs_new();
    HaConfigPlace *place = ha_config_place_new(node);
    HaReportVm *said = ha_report_vm_new(name);
    vm->definition = g_compute_checksum_for_string(G_CHECKSUM_SHA256, name, -1);
    vm->mem_mib = needs->mem_mib = 1024u << (number / n_nodes % 4);
    vm->vcpus = needs->vcpus = said->vcpus = 2;
    vm->wanted_running = vm->managed = vm->live = TRUE;
    place->active = TRUE;
    g_ptr_array_add(vm->places, place);
    g_ptr_array_add(config->vms, vm);
    needs->hash = g_strdup(vm->definition);
    needs->name = g_strdup(name);
    g_ptr_array_add(needs->bridges, g_strdup("br0"));
    ha_view_put_needs(view, needs);
    said->state = HA_VM_RUNNING;
    said->mem_bytes = vm->mem_mib << 20;
    g_ptr_array_add(((HaViewReport *)ha_view_last_report(view, node))->report->vms, said);
    for (gint64 ago_s = HA_LOAD_WINDOW_S; ago_s >= 0; ago_s -= HA_LOAD_BUCKET_S)
        ha_load_put(view->load, name, view->now_ms - ago_s * 1000, number * 37 % 1500);
}

static guint home_of(guint vm, guint n_nodes)
{
    return 1 + vm % n_nodes;
}

static char *name_of(guint vm)
{
    return g_strdup_printf("vm%u", vm);
}

static HaView *build(guint n_nodes, guint n_vms, const char *spare, guint n_rules)
{
    HaView *view = ha_view_new("node1", 1);
    HaConfig *config = ha_config_new();
    view->now_ms = 1000000;
    view->now_s = 1000;
    view->quorate = config->quorate = TRUE;
    ha_config_add_setting(config->properties, "hactl-spare-hosts", spare);
    for (guint i = 1; i <= n_nodes; i++)
        add_node(view, config, i, 64);
    for (guint i = 0; n_vms / n_nodes > NODE_VMS_MAX && i < n_nodes; i++)
        ((HaConfigNode *)config->nodes->pdata[i])->mem_mib *= n_vms / n_nodes / NODE_VMS_MAX + 2;
    for (guint i = 0; i < n_vms; i++)
        add_vm(view, config, i, n_nodes);
    g_autoptr(GPtrArray) rules = many_rules(&(ManyRules){n_nodes, n_vms, home_of, name_of}, n_rules);
    for (guint i = 0; i < rules->len; i++)
        ha_config_add_setting(config->properties, ((HaChange *)rules->pdata[i])->name, ((HaChange *)rules->pdata[i])->value);
    ha_config_sort(config);
    ha_view_put_config(view, config);
    for (guint i = 0; i < n_nodes; i++) {
        HaReport *report = ha_view_last_report(view, ((HaConfigNode *)config->nodes->pdata[i])->node)->report;
        ha_report_sort(report);
        ha_accounts_put(view->accounts, report);
    }
    return view;
}

/* @lacks: a resource, or any higher number for none. */
static HaReport *loaded(const HaReport *idle, guint lacks)
{
    const guint64 link = 1000 * (guint64)HA_MIB;
    HaReport *report = ha_record_copy(&ha_report_record, idle);
    HaReportCard *card = ha_report_card_new("eth0");
    for (guint i = 0; i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        vm->cpu_permille = lacks == HA_RESOURCE_CPU ? 1200 : 300;
        vm->rss_bytes = vm->mem_bytes;
        vm->disk_bytes_per_s = lacks == HA_RESOURCE_DISK && i < 10 ? link / 10 : HA_MIB;
        vm->net_in_bytes_per_s = lacks == HA_RESOURCE_NET_IN && i < 10 ? link / 10 : HA_MIB;
    }
    report->mem_total_bytes = 4ULL * NODE_MIB * HA_MIB;
    report->mem_available_bytes = lacks == HA_RESOURCE_MEMORY ? 1 : report->mem_total_bytes / 2;
    card->guests = card->addressed = TRUE;
    card->speed_bytes_per_s = link;
    card->in_bytes_per_s = lacks == HA_RESOURCE_DISK || lacks == HA_RESOURCE_NET_IN ? link : link / 8;
    g_ptr_array_add(card->bridges, g_strdup("br0"));
    g_ptr_array_set_size(report->cards, 0);
    g_ptr_array_add(report->cards, card);
    return report;
}

static void time_balance(HaView *view)
{
    for (guint s = 0; s < 2 * HA_LOAD_WINDOW_S; s += 5) {
        view->now_ms += 5000;
        for (guint i = 0; i < view->config->nodes->len; i++) {
            HaConfigNode *node = view->config->nodes->pdata[i];
            node->mem_mib = (i % 8 < 4 ? 2ULL : 4ULL) * NODE_MIB;
            ha_host_load_put_report(view, loaded(ha_view_last_report(view, node->node)->report, i % 8));
        }
    }
    for (guint even = 0; even < 2; even++) {
        const guint level = HA_BALANCE_LEVEL_MAX;
        clock_t begun = clock();
        g_autoptr(HaCluster) cluster = ha_cluster_new(view, &limits, HA_CLUSTER_EXPECTED);
        ha_supply_fill(cluster);
        g_auto(HaBalanceDecision) decision = even ? ha_balance_ask_memory(cluster->problem, level)
                                                  : ha_balance_decide(cluster->problem, level, NULL, &(HaBalanceState){0}, 1);
        gboolean spends = decision.solution && ha_balance_spender(cluster, decision.solution) != HA_SOLVE_NONE;
        g_autoptr(HaPlan) plan = ha_balance_plan_of(cluster, &decision, level, &limits);
        printf("{\"plan\":\"%s\",\"moves\":%u,\"spends_spare\":%d,\"cpu_ms\":%.1f}\n", even ? "even memory" : "contention",
            plan->moves->len, spends, (double)(clock() - begun) * 1000 / CLOCKS_PER_SEC);
    }
}

int main(int argc, char **argv)
{
    if (argc < 3 || argc > 5) {
        fprintf(stderr, "drain-tool: usage: drain-tool NODES VMS [SPARE_HOSTS [RULES]|balance]\n");
        return 1;
    }
    guint n_nodes = (guint)atoi(argv[1]), n_vms = (guint)atoi(argv[2]);
    gboolean balance = argc > 3 && g_str_equal(argv[3], "balance");
    HaView *view = build(n_nodes, n_vms, argc > 3 && !balance ? argv[3] : "1", argc > 4 ? (guint)atoi(argv[4]) : 0);
    if (balance) {
        time_balance(view);
        ha_view_free(view);
        return 0;
    }
    gint64 best_us = G_MAXINT64;
    guint moves = 0, blocked = 0;
    for (guint i = 0; i < ROUNDS; i++) {
        gint64 begun_us = g_get_monotonic_time();
        g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
        best_us = MIN(best_us, g_get_monotonic_time() - begun_us);
        moves = plan->moves->len;
        blocked = plan->n_blocked;
    }
    printf("{\"nodes\":%u,\"vms\":%u,\"moves\":%u,\"blocked\":%u,\"ms\":%.1f}\n", n_nodes, n_vms, moves, blocked,
        (double)best_us / 1000);
    ha_view_free(view);
    return 0;
}
