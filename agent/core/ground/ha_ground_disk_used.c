/* SPDX-License-Identifier: GPL-2.0-or-later */
/* While the VM runs the harm is done already, wherever it runs; so a start alone is refused, and on every host. */
#include "agent/core/ground/ha_ground_disk_used.h"

#include "agent/core/ground/ha_ground.h"

gboolean ha_ground_used_any(const HaView *view)
{
    for (guint i = 0, first = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        if (report && ha_facts_of(report->facts, HA_GROUND_USED, &first))
            return TRUE;
    }
    return FALSE;
}

char *ha_ground_used(const HaView *view, const char *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_USED, vm) : NULL;
        if (!fact || !fact->value)
            continue;
        g_autofree char *how = NULL;
        const char *remedy = ha_remedy_split(fact->text, HA_SPLIT_LAST, &how);
        return g_strdup_printf("%s %s; on %s: %s", report->node, how, report->node, remedy);
    }
    return NULL;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (!ha_config_find_vm(view->config, fact->subject))
        return;
    gboolean runs = ha_view_where(view, fact->subject).state != HA_VM_ABSENT;
    g_autofree char *how = NULL;
    HaRemedy remedy = ha_ground_remedy_of(report, fact, &how);
    if (!fact->value)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, fact->subject, remedy,
            "%s %s: the host does not write to the disk, and does not see the guest's changes", report->node, how);
    else if (runs)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, fact->subject, remedy,
            "%s %s, while the VM is using it: two writers will corrupt the disk", report->node, how);
    else
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, fact->subject, remedy,
            "%s %s: the VM will not start until the host releases the disk", report->node, how);
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    return needs->name && ha_view_where(view, needs->name).state == HA_VM_ABSENT ? ha_ground_used(view, needs->name)
                                                                                 : NULL;
}

const HaGround ha_ground_disk_used = {.id = HA_GROUND_USED, .judge_fact = judge_fact, .forbids = forbids};
