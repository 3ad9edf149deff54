/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host that can't find out what it stands on says so: silence would look like "all is well". */
#include "agent/core/ground/ha_ground.h"

/* @fact: value: the seconds that the check was given. */
static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    HaRemedy remedy = ha_remedy(
        "on %s, run `journalctl -k -n 50` to see what is hanging, then `systemctl restart hactld`", report->node);
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, remedy,
        "hactld's periodic check \"%s\" has not finished after more than %" G_GINT64_FORMAT " s", fact->subject,
        fact->value);
}

const HaGround ha_ground_look = {.id = "look", .judge_fact = judge_fact};
