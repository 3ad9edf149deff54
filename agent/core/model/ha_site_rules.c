/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_site_rules.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

#define REFUSE(error, code, ...) (g_set_error((error), HA_RULES_ERROR, (code), __VA_ARGS__), FALSE)

#define SOFT_BLOCK 6u     /* keeps the number of constraints, and the scheduler's time, linear in the VMs */
#define HEALTH_BASE 10000 /* node-health-base, as ha_recommended.c sets it */
#define BELOW_RUNNING 400 /* above all preferences together, below the stickiness on a host that is being drained */
#define ROUNDING 1500000  /* 1.5 times Pacemaker's INFINITY */
#define TWO_PAIR 20000    /* of a hard rule for two VMs */

static gboolean site_allowed(const HaConfig *config, const HaGroup *group, const char *site)
{
    g_autoptr(GPtrArray) nodes = ha_site_nodes(config, site);
    for (guint i = 0; i < nodes->len; i++)
        if (group->only_on_strength != HA_RULE_HARD || !group->only_on->len ||
            ha_strings_find(group->only_on, nodes->pdata[i]))
            return TRUE;
    return FALSE;
}

static gboolean check_preferred(const HaConfig *config, const HaGroup *group, GError **error)
{
    for (guint i = 0; i < group->prefer_site->len; i++) {
        const char *site = group->prefer_site->pdata[i];
        g_autoptr(GPtrArray) nodes = ha_site_nodes(config, site);
        if (nodes->len == 0)
            return REFUSE(error, HA_RULES_UNKNOWN,
                "group %s: prefer_site names site %s, which would have no hosts; change prefer_site, or give a host "
                "that site with 'hactl node set NODE --site %s'",
                group->name, site, site);
        if (!site_allowed(config, group, site))
            return REFUSE(error, HA_RULES_CONTRADICTION,
                "group %s: prefer_site names site %s, but the hard only_on rule excludes all its hosts; prefer another "
                "site, or extend only_on",
                group->name, site);
    }
    if (group->prefer_site->len == 1 && ha_group_apart_by_site(group))
        return REFUSE(error, HA_RULES_CONTRADICTION,
            "group %s: prefer_site=%s contradicts apart_by=site, which spreads the VMs over the sites; remove one of "
            "the two settings",
            group->name, (const char *)group->prefer_site->pdata[0]);
    return TRUE;
}

static guint n_sites_allowed(const HaConfig *config, const HaGroup *group)
{
    g_autoptr(GPtrArray) sites = ha_sites(config);
    guint n = site_allowed(config, group, NULL) ? 1 : 0;
    for (guint i = 0; i < sites->len; i++)
        n += site_allowed(config, group, sites->pdata[i]) ? 1 : 0;
    return n;
}

static gboolean has_preference(const HaGroup *group)
{
    return group->prefer->len || group->prefer_site->len ||
           (group->only_on->len && group->only_on_strength != HA_RULE_HARD);
}

/* @own: HaRulesMember*, the VMs of @group. */
static gboolean check_apart(const HaConfig *config, const HaGroup *group, const GPtrArray *own, GError **error)
{
    guint n_sites = n_sites_allowed(config, group);
    if (own->len > n_sites)
        return REFUSE(error, HA_RULES_UNSATISFIABLE,
            "group %s: 'hard apart by site' cannot be met for its %u VMs in %u site%s; make the rule soft, or assign "
            "hosts to more sites with 'hactl node set NODE --site SITE'",
            group->name, own->len, n_sites, n_sites == 1 ? "" : "s");
    if (own->len > 2 && has_preference(group))
        return REFUSE(error, HA_RULES_CONTRADICTION,
            "group %s: 'hard apart by site' for more than two VMs cannot be combined with prefer, prefer_site or a "
            "soft only_on, because a failover would migrate running VMs; remove that setting, or make the rule soft",
            group->name);
    for (guint i = 0; i < own->len; i++) {
        const HaRulesMember *a = own->pdata[i];
        for (guint j = i + 1; a->node && j < own->len; j++) {
            const HaRulesMember *b = own->pdata[j];
            if (!b->node || !ha_site_same(config, a->node, b->node))
                continue;
            g_autofree char *site = ha_site_text(ha_site_of(config, a->node));
            return REFUSE(error, HA_RULES_BROKEN,
                "group %s: with 'hard apart by site' hactl would move running VMs at once (%s on %s and %s on %s "
                "would share %s); migrate one of them first with 'hactl migrate VM --to NODE', or make the rule soft",
                group->name, a->vm, a->node, b->vm, b->node, site);
        }
    }
    return TRUE;
}

gboolean ha_site_rules_check(const HaConfig *config, const HaGroup *group, const GPtrArray *members, GError **error)
{
    if (group->apart_by == HA_APART_BY_SITE && group->affinity != HA_AFFINITY_APART)
        return REFUSE(error, HA_RULES_CONTRADICTION,
            "group %s: apart_by=site has no effect with affinity=%s; set affinity=apart, or apart_by=host", group->name,
            ha_affinity_word(group->affinity));
    if (!check_preferred(config, group, error))
        return FALSE;
    if (!ha_group_apart_by_site(group) || group->affinity_strength != HA_RULE_HARD)
        return TRUE;
    g_autoptr(GPtrArray) own = g_ptr_array_new();
    for (guint i = 0; i < members->len; i++)
        if (strcmp(((const HaRulesMember *)members->pdata[i])->group, group->name) == 0)
            g_ptr_array_add(own, members->pdata[i]);
    return check_apart(config, group, own, error);
}

char *ha_site_rules_too_old(const HaView *view, const char *node)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    last = last ? last : ha_view_parting(view, node);
    return last ? ha_site_too_old(node, last->report->version) : NULL;
}

/*
 * Pacemaker places the first VM of a pair first, even if that one was lost and the other is running. All it knows of
 * the other VM then is that VM's own score in each site, times pair / INFINITY, rounded to an integer. For two VMs
 * the hard score passes on 1200 of the stickiness, which outweighs the preferences and health scores. With more VMs the
 * leader repairs the rule afterwards. A soft score is too small even for that, so its floor is chosen to put the
 * rounding step between the site where the other VM runs (2 points) and the rest (1 point).
 */
HaSiteScores ha_site_rules_scores(const HaGroup *group, guint n_vms)
{
    gint n = (gint)n_vms, hard = n == 2 ? TWO_PAIR : HA_SCORE_APART_HARD;
    if (group->affinity_strength == HA_RULE_HARD)
        return (HaSiteScores){n_vms, hard, hard * n, n == 2};
    gint pair = HA_SCORE_AFFINITY / MIN(n, (gint)SOFT_BLOCK);
    return (HaSiteScores){SOFT_BLOCK, pair, ROUNDING / pair - HEALTH_BASE - BELOW_RUNNING, n == 2};
}
