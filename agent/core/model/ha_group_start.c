/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_group_start.h"

char *ha_group_start_too_old(
    const char *node, gboolean knows_start_s, gboolean knows_failback, const HaGroup *now, const HaGroup *wanted)
{
    if (!knows_start_s && wanted->start_s != HA_START_DEFAULT_S && (!now || now->start_s != wanted->start_s))
        return g_strdup_printf("%s runs an older hactl, which would reset start_s; upgrade that host first", node);
    gboolean enables = wanted->failback == HA_FAILBACK_YES && (!now || now->failback != HA_FAILBACK_YES);
    gboolean delays = wanted->failback_delay_s != HA_FAILBACK_DELAY_DEFAULT_S &&
                      (!now || now->failback_delay_s != wanted->failback_delay_s);
    if (!knows_failback && (enables || delays))
        return g_strdup_printf(
            "%s runs an older hactl, which does not support failback; upgrade that host first", node);
    gboolean schedules = (wanted->backup_every_h && (!now || now->backup_every_h != wanted->backup_every_h)) ||
                         (wanted->backup_keep && (!now || now->backup_keep != wanted->backup_keep));
    if (!knows_failback && schedules) /* both came with 1.1.0 */
        return g_strdup_printf("%s runs an older hactl, which makes no backups; upgrade that host first", node);
    return NULL;
}

char *ha_group_start_refusal(const HaView *view, const HaGroup *wanted)
{
    const HaGroup *now = ha_config_find_group(view->config, wanted->name);
    char *why = NULL;
    for (guint i = 0; !why && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        last = last ? last : ha_view_parting(view, node);
        if (last)
            why = ha_group_start_too_old(node, last->report->knows_start_s, last->report->knows_failback, now, wanted);
    }
    return why;
}
