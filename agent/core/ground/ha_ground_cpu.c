/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs that a host would hold, or not take, since hosts of several generations offer different processors. */
#include "agent/core/ground/ha_ground_cpu.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/util/ha_vm_name.h"

#define NAMED 3u

/* A processor that its own host says it lacks is one that can't be judged. */
const char *ha_ground_cpu_of(const HaView *view, const char *vm)
{
    HaWhere where = ha_view_where(view, vm);
    const char *cpu = where.report ? where.report->cpu : NULL;
    const HaReport *host = cpu ? ha_view_report(view, where.node) : NULL;
    return host && !ha_report_find_cpu(host->cpu_lacks, cpu) ? cpu : NULL;
}

typedef struct {
    GString *names;
    const char *first, *lack; /* borrowed */
    guint n;
} Held;

static void look_at(const HaView *view, const HaReport *host, const HaConfigVm *vm, Held *held)
{
    const char *cpu = ha_ground_cpu_of(view, vm->name);
    const HaReportCpu *lack = cpu ? ha_report_find_cpu(host->cpu_lacks, cpu) : NULL;
    if (!lack || !ha_rules_wants(view->config, vm, host->node))
        return;
    if (held->n < NAMED)
        g_string_append_printf(held->names, "%s%s", held->n ? ", " : "", vm->name);
    held->first = held->first ? held->first : vm->name;
    held->lack = held->lack ? held->lack : lack->text;
    held->n++;
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    g_autoptr(GString) names = g_string_new(NULL);
    Held held = {.names = names};
    for (guint k = 0; host->cpu_lacks->len && k < view->config->vms->len; k++)
        look_at(view, host, view->config->vms->pdata[k], &held);
    if (!held.n)
        return;
    if (held.n > NAMED)
        g_string_append_printf(names, " and %u more", held.n - NAMED);
    g_autofree char *typed = ha_vm_name_typed(held.first);
    HaRemedy remedy = ha_remedy(
        "give %s a CPU model that every host supports: run `hactl vm set %s --cpu=cluster`, then `hactl vm restart %s`",
        held.n == 1 ? "the VM" : "each VM", typed, typed);
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host->node, remedy,
        "%s cannot migrate live to the host: its CPU lacks features that %s (%s)", names->str,
        held.n == 1 ? "the VM uses" : "the VMs use", held.lack ? held.lack : "no reason given");
}

const HaGround ha_ground_cpu = {.id = "processor", .judge_host = judge_host};
