/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What can't be read in a host's hactl.conf (ha_conf.h). A fact's text is two lines: what is wrong, what to write. */
#include "agent/core/ground/ha_ground.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        guint first = 0, n = report ? ha_facts_of(report->facts, self->id, &first) : 0;
        for (guint j = first; j < first + n; j++) {
            const HaFact *fact = report->facts->pdata[j];
            g_auto(GStrv) halves = g_strsplit(fact->text ? fact->text : "", "\n", 2);
            if (halves[0] && halves[1])
                ha_ground_say(concerns, self, HA_GROUND_WARNING, node, halves[1], "%s", halves[0]);
        }
    }
}

const HaGround ha_ground_conf = {
    .id = "hactl-conf",
    .title = "hactl.conf has an invalid line",
    .who = "every host",
    .every_s = 2,
    .judge = judge,
};
