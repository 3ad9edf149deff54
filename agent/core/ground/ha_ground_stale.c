/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_stale.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_vm_name.h"

const HaFact *ha_ground_stale_fact(const HaView *view, const char *vm)
{
    const char *node = ha_view_where(view, vm).node;
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    return report ? ha_facts_find(report->facts, HA_GROUND_STALE, vm) : NULL;
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first = 0, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        /* During a migration both hosts report it. */
        if (!ha_config_find_vm(view->config, fact->subject) || ha_ground_stale_fact(view, fact->subject) != fact)
            continue;
        g_autofree char *typed = ha_vm_name_typed(fact->subject);
        g_autofree char *remedy = g_strdup_printf("do not stop the VM; fix the cause (hactld keeps retrying), or run "
                                                  "'hactl vm edit %s' to put the current images into the definition",
            typed);
        ha_ground_say(concerns, self, HA_GROUND_ERROR, fact->subject, remedy,
            "its definition could not be updated, so its next start would not use the images that it writes to now: %s",
            fact->text ? fact->text : "no details");
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

const HaGround ha_ground_stale = {
    .id = HA_GROUND_STALE,
    .title = "a VM's definition names outdated disk images",
    .who = "the VM's host",
    .every_s = 5,
    .judge = judge,
};
