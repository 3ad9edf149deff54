/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (!report->leaving_s)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
            ha_remedy("run `systemctl start hactl-guard.service` on that host"),
            "%s is not active: a failover could be blocked, or begin before a watchdog has reset the lost host",
            fact->subject);
}

const HaGround ha_ground_guard = {.id = "guard", .judge_fact = judge_fact};
