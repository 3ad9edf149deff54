/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM runs, and its network card is in no bridge, or in another one: nobody reaches it, and it notices nothing. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_vm_name.h"

/* @fact: subject "DEVICE VM", text its bridge. */
static void say(const HaGround *self, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    const char *blank = strchr(fact->subject, ' '), *node = report->node;
    if (!blank || !fact->text || !ha_report_find_vm(report, blank + 1)) /* it may have moved since */
        return;
    g_autofree char *device = g_strndup(fact->subject, (gsize)(blank - fact->subject));
    g_autofree char *typed = ha_vm_name_typed(blank + 1);
    g_autofree char *remedy =
        g_strdup_printf("on %s, run 'ip link set %s master %s', or migrate the VM with 'hactl migrate %s'", node,
            device, fact->text, typed);
    ha_ground_say(concerns, self, HA_GROUND_ERROR, blank + 1, remedy,
        "network interface %s on %s is not attached to bridge %s, so the VM is unreachable on that network", device,
        node, fact->text);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = report ? ha_facts_of(report->facts, self->id, &first) : 0;
        for (guint j = first; j < first + n; j++)
            say(self, report, report->facts->pdata[j], concerns);
    }
}

const HaGround ha_ground_tap = {
    .id = "tap",
    .title = "a VM's network interface is detached from its bridge",
    .who = "every host",
    .every_s = 15,
    .judge = judge,
};
