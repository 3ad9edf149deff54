/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host whose own disk is full can neither start a VM nor take one: libvirt writes its state and its log there. */
#include "agent/core/ground/ha_ground.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        if (!report || !report->full)
            continue;
        g_autofree char *remedy = g_strdup_printf(
            "free up space on %s, for example by shrinking the journal with 'journalctl --vacuum-size=200M'", node);
        ha_ground_say(concerns, self, HA_GROUND_ERROR, node, remedy,
            "%s: Pacemaker, libvirt and hactl cannot work without free space, and hactl places no VM on the host",
            report->full);
    }
}

static char *forbids(const HaView *view G_GNUC_UNUSED, const HaReport *host, const HaNeeds *needs G_GNUC_UNUSED)
{
    return host->full ? g_strdup_printf("the host's own disk is full: %s", host->full) : NULL;
}

const HaGround ha_ground_full = {
    .id = "host-full",
    .title = "a host's own disk is full",
    .who = "every host",
    .every_s = 2,
    .judge = judge,
    .forbids = forbids,
};
