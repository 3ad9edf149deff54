/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `pool add` refuses such a device, but earlier releases did not, and DRBD's settings can change afterward. */
#include "agent/core/ground/ha_ground_drbd.h"

#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *what = NULL;
    HaRemedy remedy = ha_remedy_received(ha_remedy_split(fact->text, HA_SPLIT_LAST, &what));
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, remedy, "pool %s can lose writes: %s",
        fact->subject, what);
}

const HaGround ha_ground_drbd = {.id = HA_GROUND_DRBD, .judge_fact = judge_fact};
