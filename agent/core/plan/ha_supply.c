/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_supply.h"

#include "agent/core/migration/ha_bottleneck.h"
#include "agent/core/migration/ha_host_load.h"

#define STALL_SHORTAGE 0.1 /* of its memory: what a host that stalls all the time is taken to lack */
#define HELD_BACK 1.25     /* demand over capacity, taken for a full link: the excess cannot be measured */

typedef struct {
    const HaView *view;
    const HaReport *report;
    const HaHostLoad *load;
    const HaReportCard *uplink; /* nullable */
} Host;

static gboolean find_host(const HaView *view, const char *node, Host *ret_host)
{
    const HaReport *report = ha_view_report(view, node);
    const HaHostLoad *load = ha_host_load_get(view, node);
    if (!report || !load || load->stall.seconds <= 0)
        return FALSE;
    *ret_host = (Host){view, report, load, ha_bottleneck_uplink(report)};
    return TRUE;
}

static gboolean passes(const Host *host, const HaReportVm *vm, HaResource resource)
{
    return resource < HA_RESOURCE_NET_IN || (host->uplink && ha_bottleneck_on_uplink(host->view, vm, host->uplink));
}

static double used_by_vms(const Host *host, HaResource resource)
{
    double sum = 0;
    for (guint i = 0; i < host->report->vms->len; i++) {
        const HaReportVm *vm = host->report->vms->pdata[i];
        if (passes(host, vm, resource))
            sum += (double)ha_load_trends(host->view->load, vm->name)[resource].recent;
    }
    return sum;
}

static HaSupply supply_of(const Host *host, HaResource resource)
{
    double other = host->load->other[resource].recent, total = (double)host->report->mem_total_bytes / HA_MIB;
    HaSupply supply = {.used = used_by_vms(host, resource), .exhausted = ha_host_load_exhausted(host->load, resource)};
    if (resource == HA_RESOURCE_MEMORY) {
        supply.known = host->report->mem_available_bytes || supply.used > 0;
        supply.capacity = total - ha_host_load_margin_mib(host->report);
        other = host->load->other_mib.lasting;
    } else if (resource == HA_RESOURCE_DISK) {
        supply.known = host->load->disk_peak.value > 0;
        supply.capacity = host->load->disk_limit.value;
    } else if (host->uplink) {
        supply.known = TRUE;
        supply.capacity = (double)host->uplink->speed_bytes_per_s / HA_MIB;
    }
    supply.used = MAX(supply.used + other, 0);
    return supply.known ? supply : (HaSupply){0};
}

HaSupply ha_supply_of(const HaView *view, const char *node, HaResource resource)
{
    Host host;
    return find_host(view, node, &host) ? supply_of(&host, resource) : (HaSupply){0};
}

/* Returns: NULL unless @vm is a VM of the problem on @node. */
static HaSolveVm *planned(HaCluster *cluster, guint32 node, const HaReportVm *vm)
{
    guint32 number = ha_cluster_find_vm(cluster, vm->name);
    return number != HA_SOLVE_NONE && cluster->problem->vms[number].node == node ? &cluster->problem->vms[number]
                                                                                 : NULL;
}

static gboolean frees_pages(const HaCluster *cluster, const HaSolveVm *vm)
{
    const HaConfigVm *known = cluster->vms->pdata[vm - cluster->problem->vms];
    const HaNeeds *needs = known->definition ? ha_view_needs(cluster->view, known->definition) : NULL;
    return needs && needs->frees_pages;
}

static void fill_memory(HaCluster *cluster, guint32 node, const Host *host)
{
    HaSupply supply = supply_of(host, HA_RESOURCE_MEMORY);
    double fixed = supply.used, swapped = (double)host->report->swapped_bytes / HA_MIB;
    if (supply.exhausted)
        fixed = MAX(fixed, supply.capacity) + supply.capacity * STALL_SHORTAGE * (double)host->load->stall.recent;
    for (guint i = 0; i < host->report->vms->len; i++) {
        const HaReportVm *reported = host->report->vms->pdata[i];
        HaSolveVm *vm = planned(cluster, node, reported);
        if (!vm)
            continue;
        const HaTrend *trend = &ha_load_trends(host->view->load, reported->name)[HA_RESOURCE_MEMORY];
        HaExpected use = ha_trend_expect(trend, HA_RESOURCE_MEMORY);
        double absent = MAX((double)vm->mem_mib - use.load, 0); /* any of it may be in the host's swap space */
        double extra = use.load > 0 ? MIN(absent, swapped) : absent;
        vm->use[HA_RESOURCE_MEMORY] = (HaSolveUse){
            (float)use.load, (float)use.variance, (float)extra, frees_pages(cluster, vm) ? (float)(absent - extra) : 0};
        fixed -= use.load;
    }
    double margin = supply.known ? ha_host_load_margin_mib(host->report) : 0;
    cluster->problem->nodes[node].supply[HA_RESOURCE_MEMORY] = (HaSolveSupply){
        (float)supply.capacity, (float)fixed, supply.exhausted && !ha_host_load_settled(host->load), (float)margin};
}

/* Would the link gain anything worth a migration if @vm left? */
static gboolean relieves(
    const Host *host, const HaReportVm *vm, HaResource resource, const HaSupply *supply, double use)
{
    if (use < HA_RESOURCE_NEGLIGIBLE * supply->capacity)
        return FALSE;
    return resource != HA_RESOURCE_DISK || !supply->exhausted ||
           ha_bottleneck_disk(host->view, host->report, vm) == HA_BOTTLENECK_PATH;
}

static void fill_link(HaCluster *cluster, guint32 node, const Host *host, HaResource resource)
{
    HaSupply supply = supply_of(host, resource);
    double by_vms = used_by_vms(host, resource);
    double passing = by_vms > supply.used ? supply.used / by_vms : 1; /* the rest stays between the host's VMs */
    gboolean full = supply.exhausted && supply.capacity > 0 && supply.used > supply.capacity / 2;
    double scale = full ? HELD_BACK * supply.capacity / supply.used : 1;
    const HaTrend *other = &host->load->other[resource];
    double fixed = MAX(full ? scale * (double)other->recent : ha_trend_expect(other, resource).load, 0);
    for (guint i = 0; i < host->report->vms->len; i++) {
        const HaReportVm *reported = host->report->vms->pdata[i];
        const HaTrend *trend = &ha_load_trends(host->view->load, reported->name)[resource];
        HaExpected use = full ? (HaExpected){scale * (double)trend->recent, 0} : ha_trend_expect(trend, resource);
        double here = passes(host, reported, resource) ? use.load * passing : 0;
        double elsewhere = MAX(use.load, (double)trend->recent);
        HaSolveVm *vm = planned(cluster, node, reported);
        if (vm && relieves(host, reported, resource, &supply, here)) {
            vm->use[resource] =
                (HaSolveUse){(float)here, (float)(use.variance * passing * passing), (float)(elsewhere - here)};
            continue;
        }
        fixed += here;
        if (vm)
            vm->use[resource].extra = (float)elsewhere;
    }
    gboolean doubtful = !ha_host_load_settled(host->load) || (resource == HA_RESOURCE_DISK && host->load->server_slow);
    cluster->problem->nodes[node].supply[resource] = (HaSolveSupply){(float)supply.capacity, (float)fixed, doubtful};
}

/* Where a capacity is unknown, the host is taken to be as good as the best. Were it taken to be unlimited, a VM that
 * fills any link would be sent from host to host. */
static void assume_alike(HaCluster *cluster, HaResource resource)
{
    HaProblem *problem = cluster->problem;
    double best = 0, peak = 0;
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        const HaHostLoad *load = ha_host_load_get(cluster->view, ha_cluster_node(cluster, node));
        best = MAX(best, (double)problem->nodes[node].supply[resource].capacity);
        if (load && resource == HA_RESOURCE_DISK)
            peak = MAX(peak, load->disk_peak.value);
    }
    for (guint32 node = 0; best > 0 && node < problem->n_nodes; node++) {
        const HaHostLoad *load = ha_host_load_get(cluster->view, ha_cluster_node(cluster, node));
        HaSolveSupply *supply = &problem->nodes[node].supply[resource];
        gboolean has_room = load && resource == HA_RESOURCE_DISK && !load->full_ms[resource] && !load->server_slow;
        double carried = has_room ? HELD_BACK * (double)load->disk.recent : 0;
        if (supply->capacity <= 0)
            *supply = (HaSolveSupply){(float)MAX(MAX(best, peak), carried), supply->fixed, TRUE};
    }
}

static gboolean has_room_for(const HaReportCard *card, const HaSolveVm *vm)
{
    double speed = (double)card->speed_bytes_per_s / HA_MIB;
    for (HaResource way = HA_RESOURCE_NET_IN; way <= HA_RESOURCE_NET_OUT; way++) {
        double use = (double)(vm->use[way].load + vm->use[way].extra);
        double used = (double)(way == HA_RESOURCE_NET_IN ? card->in_bytes_per_s : card->out_bytes_per_s) / HA_MIB;
        if (use > HA_RESOURCE_NEGLIGIBLE * speed && used + use > speed)
            return FALSE;
    }
    return TRUE;
}

/* A VM with several bridges has room if one of their cards has: its traffic is known only as a sum. */
static HaSolveCard card_for(const Host *host, const HaReportVm *reported, const HaSolveVm *vm)
{
    HaSolveCard found = HA_SOLVE_OTHER_CARD;
    if (!host->uplink || ha_bottleneck_on_uplink(host->view, reported, host->uplink))
        return HA_SOLVE_UPLINK;
    for (guint i = 0; i < host->report->cards->len; i++) {
        const HaReportCard *card = host->report->cards->pdata[i];
        if (!ha_bottleneck_on_uplink(host->view, reported, card))
            continue;
        if (has_room_for(card, vm))
            return HA_SOLVE_OTHER_CARD;
        found = HA_SOLVE_OTHER_CARD_FULL;
    }
    return found;
}

/* @hosts: [node]; zeroed where one does not report. */
static void fill_cards(HaCluster *cluster, const Host *hosts, guint32 number)
{
    HaSolveVm *vm = &cluster->problem->vms[number];
    const HaReportVm *reported =
        hosts[vm->node].report ? ha_report_find_vm(hosts[vm->node].report, ha_cluster_vm(cluster, number)) : NULL;
    g_autoptr(GArray) cards = g_array_new(FALSE, FALSE, sizeof(guint32));
    for (guint32 node = 0; reported && !vm->fixed && node < cluster->problem->n_nodes; node++) {
        guint32 card = card_for(&hosts[node], reported, vm);
        g_array_append_val(cards, card);
    }
    vm->cards = ha_problem_keep_numbers(cluster->problem, cards);
}

void ha_supply_fill(HaCluster *cluster)
{
    g_autofree Host *hosts = g_new0(Host, cluster->problem->n_nodes + 1);
    for (guint32 node = 0; node < cluster->problem->n_nodes; node++) {
        Host host;
        if (!find_host(cluster->view, ha_cluster_node(cluster, node), &host))
            continue;
        hosts[node] = host;
        fill_memory(cluster, node, &host);
        for (HaResource resource = HA_RESOURCE_DISK; resource < HA_RESOURCES; resource++)
            fill_link(cluster, node, &host, resource);
        cluster->problem->nodes[node].shares_uplink = host.uplink && host.uplink->migrations;
    }
    for (HaResource resource = HA_RESOURCE_DISK; resource < HA_RESOURCES; resource++)
        assume_alike(cluster, resource);
    for (guint32 vm = 0; vm < cluster->problem->n_vms; vm++)
        fill_cards(cluster, hosts, vm);
}
