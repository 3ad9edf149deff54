/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The manifest's hosts: their sites, and whether the groups' rules about sites still hold afterwards. */
#include "agent/core/requests/ha_apply_pass.h"

#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_site_rules.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/util/ha_sorted.h"

#define HOSTS "hosts"

static void set_site(HaApplyPass *pass, const HaConfigNode *node, const char *site)
{
    ha_apply_say(pass, HA_APPLY_CHANGE, HOSTS, node->node,
        g_strdup_printf("site from %s to %s", node->site ? node->site : "none", site ? site : "none"));
    ha_apply_set(pass, ha_change_new(HA_CHANGE_SITE_SET, NULL, node->node, site));
}

void ha_apply_hosts(HaApplyPass *pass)
{
    const GPtrArray *wanted = pass->manifest->hosts;
    for (guint i = 0; i < wanted->len; i++) {
        const HaManifestHost *host = wanted->pdata[i];
        const HaConfigNode *node = ha_config_find_node(pass->config, host->name);
        if (!node)
            ha_apply_say(pass, HA_APPLY_REFUSE, HOSTS, host->name,
                g_strdup("there is no such host; run 'hactl node list' to see the hosts"));
        else if (g_strcmp0(node->site, host->site) != 0)
            set_site(pass, node, host->site);
    }
    for (guint i = 0; i < pass->config->nodes->len; i++) {
        const HaConfigNode *node = pass->config->nodes->pdata[i];
        if (!node->site || ha_sorted_find(wanted, node->node))
            continue;
        if (pass->flags.prune)
            set_site(pass, node, NULL);
        else
            ha_apply_say(pass, HA_APPLY_LEAVE, HOSTS, node->node, g_strdup("not in the manifest"));
    }
}

const char *ha_apply_site_after(const HaApplyPass *pass, const char *node)
{
    const HaManifestHost *host = ha_sorted_find(pass->manifest->hosts, node);
    if (host || pass->flags.prune)
        return host ? host->site : NULL;
    return ha_site_of(pass->config, node);
}

static gboolean is_about_sites(const HaChange *change)
{
    return change->kind == HA_CHANGE_SITE_SET ||
           (change->kind == HA_CHANGE_GROUP_SET && ha_group_names_sites(change->policy));
}

/* An older leader would drop the sites from the request, and report success. A host that is off may lead later. */
static void check_versions(HaApplyPass *pass)
{
    gboolean concerned = FALSE;
    for (guint i = 0; i < pass->apply->changes->len; i++)
        concerned |= is_about_sites(pass->apply->changes->pdata[i]);
    for (guint i = 0; concerned && i < pass->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)pass->config->nodes->pdata[i])->node;
        char *why = ha_site_rules_too_old(pass->view, node);
        if (why)
            ha_apply_say(pass, HA_APPLY_REFUSE, HOSTS, node, why);
    }
}

static gboolean gains_vms(const HaApplyPass *pass, const char *group)
{
    for (guint i = 0; i < pass->apply->changes->len; i++) {
        const HaChange *change = pass->apply->changes->pdata[i];
        if (change->kind == HA_CHANGE_VM_ADD && g_strcmp0(change->group, group) == 0)
            return TRUE;
    }
    return FALSE;
}

void ha_apply_check_sites(HaApplyPass *pass, const GPtrArray *groups, const GPtrArray *members)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(pass->view);
    for (guint i = 0; i < pass->apply->changes->len; i++) {
        const HaChange *change = pass->apply->changes->pdata[i];
        if (change->kind == HA_CHANGE_SITE_SET)
            ha_suppose_site(suppose, change->node, change->value);
    }
    for (guint i = 0; i < groups->len; i++) {
        const HaGroup *group = groups->pdata[i];
        g_autoptr(GError) error = NULL;
        if (ha_site_rules_check(ha_suppose_view(suppose)->config, group, members, &error))
            continue;
        /* A rule that is broken already, as after the loss of a site, does not block unrelated changes. */
        if (ha_apply_touches(pass, group->name) || gains_vms(pass, group->name) ||
            ha_site_rules_check(pass->config, group, members, NULL))
            ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_GROUPS, group->name, g_strdup(error->message))->names_group =
                TRUE;
    }
    check_versions(pass);
}
