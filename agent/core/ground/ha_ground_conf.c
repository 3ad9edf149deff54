/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What can't be read in a host's hactl.conf (ha_conf.h). A fact's text is two lines: what is wrong, what to write. */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_auto(GStrv) halves = g_strsplit(fact->text ? fact->text : "", "\n", 2);
    if (halves[0] && halves[1])
        ha_finding_add(
            concerns, self->id, HA_FINDING_WARNING, report->node, ha_remedy_received(halves[1]), "%s", halves[0]);
}

const HaGround ha_ground_conf = {.id = "hactl-conf", .judge_fact = judge_fact, .alone = TRUE};
