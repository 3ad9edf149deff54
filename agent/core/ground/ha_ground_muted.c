/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mute keeps an alert from affecting its host. It must not make admins forget a critical fault. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/settings/ha_hardware.h"

static void add(const HaGround *self, const HaView *view, const char *node, const HaAlert *alert, GPtrArray *concerns)
{
    g_autofree char *label = ha_alert_label(alert->component, alert->text);
    g_autofree char *mute = ha_alert_mute_text(alert, view->now_s);
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, node,
        ha_remedy("run `hactl alert unmute {}` to let hactl act on it, or repair the host and then run "
                  "`hactl alert clear {}`"),
        "a critical hardware alert is %s: %s", mute, label);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        g_autoptr(GPtrArray) muted = ha_hardware_muted(view, node);
        for (guint j = 0; j < muted->len; j++)
            add(self, view, node->node, muted->pdata[j], concerns);
    }
}

const HaGround ha_ground_muted = {.id = "alert-muted", .judge = judge, .alone = TRUE};
