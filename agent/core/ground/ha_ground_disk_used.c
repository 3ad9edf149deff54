/* SPDX-License-Identifier: GPL-2.0-or-later */
/* While the VM runs the harm is done already, wherever it runs; so a start alone is refused, and on every host. */
#include "agent/core/ground/ha_ground_disk_used.h"

#include "agent/core/ground/ha_ground.h"

static const HaReport *report_at(const HaView *view, guint i)
{
    return ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
}

gboolean ha_ground_used_any(const HaView *view)
{
    for (guint i = 0, first = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = report_at(view, i);
        if (report && ha_facts_of(report->facts, HA_GROUND_USED, &first))
            return TRUE;
    }
    return FALSE;
}

char *ha_ground_used(const HaView *view, const char *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = report_at(view, i);
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_USED, vm) : NULL;
        if (!fact || !fact->value)
            continue;
        g_autofree char *how = NULL;
        const char *remedy = ha_ground_split(fact, &how);
        return g_strdup_printf("%s %s; on %s: %s", report->node, how, report->node, remedy);
    }
    return NULL;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    gboolean runs = ha_view_where(view, fact->subject).state != HA_VM_ABSENT;
    g_autofree char *how = NULL;
    g_autofree char *remedy = g_strdup_printf("on %s: %s", report->node, ha_ground_split(fact, &how));
    if (!fact->value)
        ha_ground_say(concerns, self, HA_GROUND_NOTE, fact->subject, remedy,
            "%s %s: the host does not write to the disk, and does not see the guest's changes", report->node, how);
    else if (runs)
        ha_ground_say(concerns, self, HA_GROUND_ERROR, fact->subject, remedy,
            "%s %s, while the VM is using it: two writers will corrupt the disk", report->node, how);
    else
        ha_ground_say(concerns, self, HA_GROUND_WARNING, fact->subject, remedy,
            "%s %s: the VM will not start until the host releases the disk", report->node, how);
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first = 0, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++)
        if (ha_config_find_vm(view->config, ((const HaFact *)report->facts->pdata[i])->subject))
            judge_fact(self, view, report, report->facts->pdata[i], concerns);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

static char *forbids(const HaView *view, const HaReport *host G_GNUC_UNUSED, const HaNeeds *needs)
{
    return needs->name && ha_view_where(view, needs->name).state == HA_VM_ABSENT ? ha_ground_used(view, needs->name)
                                                                                 : NULL;
}

const HaGround ha_ground_disk_used = {
    .id = HA_GROUND_USED,
    .title = "a host writes to a VM's disk",
    .who = "every host",
    .every_s = 5,
    .judge = judge,
    .forbids = forbids,
};
