/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_busy.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_vm_name.h"

char *ha_ground_busy_off(const HaView *view, const char *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_BUSY_OFF, vm) : NULL;
        g_autofree char *typed = fact ? ha_vm_name_typed(vm) : NULL;
        if (fact)
            return g_strdup_printf("disk %s of %s is being copied by %s; wait until 'hactl storage list' no longer "
                                   "shows the copy, or cancel it with 'hactl storage cancel %s'",
                fact->text ? fact->text : "?", vm, report->node, typed);
    }
    return NULL;
}

static void judge_host(const HaGround *self, const HaReport *report, GPtrArray *concerns)
{
    guint first, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        ha_ground_say(concerns, self, HA_GROUND_NOTE, fact->subject,
            "nothing to do: a drain waits for the job to finish",
            "cannot migrate until libvirt on %s has finished a job: %s", report->node, fact->text);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report)
            judge_host(self, report, concerns);
    }
}

const HaGround ha_ground_busy = {
    .id = HA_GROUND_BUSY,
    .title = "a VM is temporarily unable to migrate",
    .who = "the VM's host",
    .every_s = 10,
    .judge = judge,
};
