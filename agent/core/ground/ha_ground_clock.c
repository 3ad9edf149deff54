/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host whose clock is off. hactl goes by the time that most hosts agree on (ha_clock.h); certificates of other
 * authorities, Pacemaker's rules with dates, and logs don't. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_clock.h"

#define DAY_S 86400

static char *apart(gint64 s)
{
    gint64 days = ABS(s) / DAY_S;
    if (days)
        return g_strdup_printf("%" G_GINT64_FORMAT " day%s", days, days == 1 ? "" : "s");
    return g_strdup_printf("%" G_GINT64_FORMAT " s", ABS(s));
}

static void say(const HaGround *self, const char *node, gint64 off_s, const char *than, GPtrArray *concerns)
{
    g_autofree char *by = apart(off_s);
    HaRemedy remedy = ha_remedy("on %s, check and correct the time with `timedatectl`, and keep it synchronized with "
                                "`systemctl enable --now systemd-timesyncd` (or chrony)",
        node);
    ha_finding_add(concerns, self->id, ABS(off_s) >= DAY_S ? HA_FINDING_ERROR : HA_FINDING_WARNING, node, remedy,
        "the host's clock is %s %s %s", by, off_s > 0 ? "ahead of" : "behind", than);
}

/* With two hosts nobody knows whose is wrong: the one that is behind, mostly, for its battery is empty. */
static void judge_pair(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        gint64 skew_s = ha_view_report(view, node) ? ha_view_last_report(view, node)->skew_s : 0;
        g_autofree char *than =
            g_strdup_printf("the clock of %s (one of the two is wrong)", skew_s < 0 ? view->self : node);
        if (ABS(skew_s) * 1000 >= HA_CLOCK_APART_MS)
            say(self, skew_s < 0 ? node : view->self, -ABS(skew_s), than, concerns);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    if (!ha_clock_agreed(view)) {
        judge_pair(self, view, concerns);
        return;
    }
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        gint64 off_s = ha_clock_off_s(view, node);
        if (off_s)
            say(self, node, off_s, "the clocks of most hosts", concerns);
    }
}

const HaGround ha_ground_clock = {.id = "clock", .judge = judge};
