/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An hactld that knows no sites. As the leader it would write the groups' constraints without their site rules. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_site_rules.h"

static const HaGroup *first_with_site_rule(const HaConfig *config)
{
    for (guint i = 0; i < config->groups->len; i++)
        if (ha_group_names_sites(config->groups->pdata[i]))
            return config->groups->pdata[i];
    return NULL;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const HaGroup *group = first_with_site_rule(view->config);
    for (guint i = 0; group && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        g_autofree char *too_old = ha_site_rules_too_old(view, node);
        if (too_old)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, node,
                ha_remedy("upgrade hactl on that host, and change no VM or group until then"),
                "the host's hactld does not support sites: as the leader it would remove the site rule of group %s "
                "from Pacemaker",
                group->name);
    }
}

const HaGround ha_ground_site_version = {.id = "site-version", .judge = judge};
