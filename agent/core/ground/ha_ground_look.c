/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host that can't find out what it stands on says so: silence would look like "all is well". */
#include "agent/core/ground/ha_ground.h"

static void judge_host(const HaGround *self, const HaReport *report, GPtrArray *concerns)
{
    guint first, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i]; /* value: seconds that it was given */
        g_autofree char *remedy = g_strdup_printf(
            "on %s, run 'journalctl -k -n 50' to see what is hanging, then 'systemctl restart hactld'", report->node);
        ha_ground_say(concerns, self, HA_GROUND_WARNING, report->node, remedy,
            "hactld's periodic check \"%s\" has not finished after more than %" G_GINT64_FORMAT " s", fact->subject,
            fact->value);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report)
            judge_host(self, report, concerns);
    }
}

const HaGround ha_ground_look = {
    .id = "look",
    .title = "a host check timed out",
    .who = "every host",
    .every_s = 60,
    .judge = judge,
};
