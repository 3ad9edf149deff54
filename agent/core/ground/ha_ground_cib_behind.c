/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A host whose Pacemaker has not accepted the cluster's CIB. It runs what the DC tells it to, but as the DC it would
 * go by its own copy. It gets no VM, so that no drain can leave the cluster to it.
 *
 * Pacemaker 2.1.5 digests an apostrophe as "&apos;" and 3.0.0 as itself, so each rejects the other's CIB if a value has
 * one: cib_process_replace() in lib/cib/cib_ops.c.
 */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
        ha_remedy("read `journalctl -u pacemaker` on {}; if the hosts have different releases of Debian, follow "
                  "`hactl help " HA_CIB_BEHIND "`"),
        "Pacemaker on the host has an outdated or empty configuration, so hactl migrates no VM to it");
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    return ha_facts_find(host->facts, HA_CIB_BEHIND, "")
               ? g_strdup("Pacemaker on the host has an outdated configuration; see 'hactl help " HA_CIB_BEHIND "'")
               : NULL;
}

const HaGround ha_ground_cib_behind = {.id = HA_CIB_BEHIND, .judge_fact = judge_fact, .forbids = forbids};
