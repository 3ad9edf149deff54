/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_busy.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"

char *ha_ground_busy_off(const HaView *view, const char *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_BUSY_OFF, vm) : NULL;
        g_autofree char *typed = fact ? ha_vm_name_typed(vm) : NULL;
        if (fact)
            return g_strdup_printf("disk %s of %s is being copied by %s; wait until 'hactl storage list' no longer "
                                   "shows the copy, or cancel it with 'hactl storage cancel %s'",
                fact->text ? fact->text : "?", vm, report->node, typed);
    }
    return ha_vm_hold_refusal(view, vm, NULL);
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_NOTE, fact->subject,
        ha_remedy("nothing to do: a drain waits for that to finish"),
        "cannot migrate until libvirt on %s has finished a job: %s", report->node, fact->text);
}

const HaGround ha_ground_busy = {.id = HA_GROUND_BUSY, .judge_fact = judge_fact};
