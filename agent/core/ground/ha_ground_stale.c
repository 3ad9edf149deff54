/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_stale.h"

#include "agent/core/ground/ha_ground.h"

const HaFact *ha_ground_stale_fact(const HaView *view, const char *vm)
{
    const char *node = ha_view_where(view, vm).node;
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    return report ? ha_facts_find(report->facts, HA_GROUND_STALE, vm) : NULL;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    /* During a migration both hosts report it. */
    if (!ha_config_find_vm(view->config, fact->subject) || ha_ground_stale_fact(view, fact->subject) != fact)
        return;
    HaRemedy remedy = ha_remedy("do not stop the VM; fix the cause (hactld keeps retrying), or run `hactl vm edit {}` "
                                "to put the current images into the definition");
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, fact->subject, remedy,
        "its definition could not be updated, so its next start would not use the images that it writes to now: %s",
        fact->text ? fact->text : "no details");
}

const HaGround ha_ground_stale = {.id = HA_GROUND_STALE, .judge_fact = judge_fact};
