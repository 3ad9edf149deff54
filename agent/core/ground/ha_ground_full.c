/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host whose own disk is full can neither start a VM nor take one: libvirt writes its state and its log there. */
#include "agent/core/ground/ha_ground.h"

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    if (report->full)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
            ha_remedy("free up space on {}, for example by shrinking the journal with `journalctl --vacuum-size=200M`"),
            "%s: Pacemaker, libvirt and hactl cannot work without free space, and hactl places no VM on the host",
            report->full);
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    return host->full ? g_strdup_printf("the host's own disk is full: %s", host->full) : NULL;
}

const HaGround ha_ground_full = {.id = "host-full", .judge_host = judge_host, .alone = TRUE, .forbids = forbids};
