/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hosts that are in service are too small for the VMs, wherever those run. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/migration/ha_host_load.h"
#include "agent/core/model/ha_load.h"

typedef struct {
    guint hosts, idle; /* in service; online, but drained or in standby */
    double cores, busy_cores;
    double short_mib; /* of the margin that hosts are to keep; negative where more is available */
    gboolean memory_unknown;
} Sum;

static void add_host(Sum *sum, const HaView *view, const HaReport *report)
{
    const HaHostLoad *host = ha_host_load_get(view, report->node);
    sum->hosts++;
    sum->cores += report->cores;
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        HaLoadFigure load = ha_load_get(view->load, vm->name, view->now_ms);
        if (load.seconds >= HA_LOAD_WINDOW_S && vm->state != HA_VM_INCOMING)
            sum->busy_cores += load.mean_permille / 1000.0;
    }
    if (!host || !host->other_mib.since_ms || (!report->mem_available_bytes && host->vms_mib <= 0))
        sum->memory_unknown = TRUE;
    else
        sum->short_mib += host->vms_mib + host->other_mib.lasting + ha_host_load_margin_mib(report) -
                          (double)report->mem_total_bytes / HA_MIB;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    Sum sum = {0};
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_ground_report(view, i);
        if (node->state != HA_NODE_ONLINE)
            continue;
        if (node->standby || ha_node_wish(node)->kind == HA_WISH_DRAIN)
            sum.idle++;
        else if (report && report->cores)
            add_host(&sum, view, report);
        else
            return; /* that host may have room */
    }
    const char *remedy =
        sum.idle ? "stop VMs, add a host, or return the hosts that are out of service" : "stop VMs, or add a host";
    if (sum.hosts && sum.busy_cores >= ha_resource_full(HA_RESOURCE_CPU) * sum.cores)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "CPU", ha_remedy("%s", remedy),
            "the cluster is too small for its load: the VMs use %.0f %% or more of its %.0f cores",
            100 * ha_resource_full(HA_RESOURCE_CPU), sum.cores);
    if (sum.hosts && !sum.memory_unknown && sum.short_mib > 0)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "memory", ha_remedy("%s", remedy),
            "the cluster is too small for its load: its hosts have almost no memory available");
}

const HaGround ha_ground_overloaded = {.id = "overloaded", .judge = judge};
