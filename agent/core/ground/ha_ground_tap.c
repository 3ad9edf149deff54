/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM runs, and its network card is in no bridge, or in another one: nobody reaches it, and it notices nothing. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"

/* @fact: subject "DEVICE VM", text its bridge. */
static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    const char *blank = strchr(fact->subject, ' '), *node = report->node;
    if (!blank || !fact->text || !ha_report_find_vm(report, blank + 1)) /* it may have moved since */
        return;
    g_autofree char *device = g_strndup(fact->subject, (gsize)(blank - fact->subject));
    HaRemedy remedy = ha_remedy(
        "on %s, run `ip link set %s master %s`, or migrate the VM with `hactl migrate {}`", node, device, fact->text);
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, blank + 1, remedy,
        "network interface %s on %s is not attached to bridge %s, so the VM is unreachable on that network", device,
        node, fact->text);
}

const HaGround ha_ground_tap = {.id = "tap", .judge_fact = judge_fact};
