/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_site_rules - a group's rules about sites: whether they are met, and their scores in Pacemaker. Pure. */
#ifndef HA_SITE_RULES_H
#define HA_SITE_RULES_H

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_view.h"

/**
 * ha_site_rules_check - check @group's apart_by and prefer_site.
 * @config: only its hosts and their sites are read.
 * @members: HaRulesMember*, every VM with its host.
 *
 * Refused, with HA_RULES_ERROR: a preferred site without hosts, or one that a hard only_on excludes; one preferred site
 * for VMs that are apart by site; a hard rule for more VMs than there are sites, or one that running VMs break, because
 * the leader would migrate them at once; a hard rule for more than two VMs together with a preference.
 */
gboolean ha_site_rules_check(const HaConfig *config, const HaGroup *group, const GPtrArray *members, GError **error);

/** ha_site_rules_too_old - ha_site_too_old for the version that @node last reported, even if it has left since. */
char *ha_site_rules_too_old(const HaView *view, const char *node);

/* What Pacemaker is told of a group that is apart by site. */
typedef struct {
    guint block; /* the VMs, by name, form blocks of this size; only those of one block avoid each other */
    gint pair;   /* what a VM loses in a site for each earlier VM of its block that is there */
    gint floor;  /* what every host gains, since Pacemaker starts nothing on one with a negative score */
    /* Whether an active VM considers the later ones. A lost VM counts as active until its host is fenced, and its
     * recovery is planned before that. With more than two, a running VM in between would cancel what it learns. */
    gboolean influence;
} HaSiteScores;

/** ha_site_rules_scores - @n_vms: at least 2. */
HaSiteScores ha_site_rules_scores(const HaGroup *group, guint n_vms);

#endif
