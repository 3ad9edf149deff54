/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Moves and migrations go by the hactl.conf of whoever leads, or of the host that a VM leaves: they should agree. */
#include "agent/core/ground/ha_ground.h"

#include <string.h>

/* Returns: borrowed; NULL: the host does not tell, as one of an earlier version. */
static const char *says(const HaGround *self, const HaView *view, guint i)
{
    const HaReport *report = ha_ground_report(view, i);
    const HaFact *fact = report ? ha_facts_find(report->facts, self->id, "") : NULL;
    return !fact ? NULL : fact->text ? fact->text : "";
}

/* What most hosts say; of equals the first. */
static const char *usual(const HaGround *self, const HaView *view)
{
    const char *best = NULL;
    guint most = 0;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *text = says(self, view, i);
        guint same = 0;
        for (guint j = 0; text && j < view->config->nodes->len; j++)
            same += g_strcmp0(says(self, view, j), text) == 0;
        if (same > most) {
            best = text;
            most = same;
        }
    }
    return best;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const char *common = usual(self, view);
    for (guint i = 0; common && i < view->config->nodes->len; i++) {
        const char *text = says(self, view, i);
        if (text && strcmp(text, common) != 0)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING,
                ((const HaConfigNode *)view->config->nodes->pdata[i])->node,
                ha_remedy("use the same [drain] and [migration] settings in /etc/hactl/hactl.conf on every host"),
                "hactl.conf differs: the host has %s, but other hosts have %s", *text ? text : "the defaults",
                *common ? common : "the defaults");
    }
}

const HaGround ha_ground_conf_differs = {.id = "hactl-conf-differs", .judge = judge};
