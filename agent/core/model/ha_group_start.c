/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_group_start.h"

gboolean ha_group_start_is_new(const HaGroup *now, const HaGroup *wanted)
{
    return wanted->start_s != HA_START_DEFAULT_S && (!now || now->start_s != wanted->start_s);
}

char *ha_group_start_too_old(const char *node)
{
    return g_strdup_printf("%s runs an older hactl, which would reset start_s; upgrade that host first", node);
}

char *ha_group_start_refusal(const HaView *view, const HaGroup *wanted)
{
    if (!ha_group_start_is_new(ha_config_find_group(view->config, wanted->name), wanted))
        return NULL;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        last = last ? last : ha_view_parting(view, node);
        if (last && !last->report->knows_start_s)
            return ha_group_start_too_old(node);
    }
    return NULL;
}
