/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a reboot from killing VMs: two units of systemd. Without them it ends the VMs' QEMUs in any order. */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (!report->leaving_s)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
            ha_remedy("run `systemctl enable --now hactl-handover.service` on that host"),
            "%s is not active: a reboot of the host would kill its VMs instead of migrating them", fact->subject);
}

const HaGround ha_ground_handover = {.id = "handover", .judge_fact = judge_fact, .alone = TRUE};
