/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The simulator's commands for sites, the third vote and the methods of fencing. */
#include "agent/core/model/ha_site.h"
#include "agent/sim/script/sim_verbs_private.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_site.h"
#include "agent/sim/sim_watchdog.h"

gboolean sim_verbs_site(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    if (!ha_site_name_valid(word(verbs, 1)) || !*word(verbs, 2))
        return FALSE;
    for (guint i = 2; *word(verbs, i); i++) {
        guint node;
        if (!read_node(verbs, i, &node))
            return FALSE;
        sim_site_set(verbs->sim, node, word(verbs, 1));
    }
    if (verbs->sim->epoch) /* the cluster runs */
        sim_pacemaker_changed(verbs->sim);
    return TRUE;
}

gboolean sim_verbs_site_power(SimVerbs *verbs, const Args *args)
{
    sim_site_power(verbs->sim, args->site, args->on);
    return TRUE;
}

gboolean sim_verbs_site_cut(SimVerbs *verbs, const Args *args)
{
    SimCut cut = is(verbs, 2, "all") ? SIM_CUT_ALL : is(verbs, 2, "fencing") ? SIM_CUT_FENCING : SIM_CUT_CLUSTER;
    if (cut == SIM_CUT_CLUSTER && *word(verbs, 2))
        return FALSE;
    sim_site_cut(verbs->sim, args->site, cut);
    return TRUE;
}

gboolean sim_verbs_cord(SimVerbs *verbs, const Args *args)
{
    sim_site_cord(verbs->sim, args->nodes[0], !args->on);
    return TRUE;
}

gboolean sim_verbs_third_vote(SimVerbs *verbs, const Args *args)
{
    Sim *sim = verbs->sim;
    guint hosts = sim_site_hosts(sim, word(verbs, 2));
    if (*word(verbs, 2) && !hosts)
        return FALSE;
    sim->third_vote = args->on;
    sim->vote_near = hosts ? (guint)__builtin_ctz(hosts) : SIM_NOBODY;
    if (sim->epoch)
        sim_group_disturb(sim);
    return TRUE;
}

/* Returns: 0 if there is no such method. */
static guint method_named(const char *name)
{
    static const struct {
        const char *name;
        SimFenceMethod method;
    } methods[] = {
        {"bmc", SIM_FENCE_BMC},
        {"outlet", SIM_FENCE_OUTLET},
        {"site-outlet", SIM_FENCE_SITE_OUTLET},
        {"watchdog", SIM_FENCE_WATCHDOG},
        {"sbd-disk", SIM_FENCE_SBD_DISK},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(methods); i++)
        if (strcmp(name, methods[i].name) == 0)
            return methods[i].method;
    return 0;
}

gboolean sim_verbs_fencing(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    guint methods = 0;
    for (guint i = 1; *word(verbs, i); i++) {
        if (!method_named(word(verbs, i)))
            return FALSE;
        methods |= method_named(word(verbs, i));
    }
    if (!methods || ((methods & SIM_FENCE_WATCHDOG) && (methods & SIM_FENCE_SBD_DISK)))
        return FALSE;
    sim_watchdog_set_fencing(verbs->sim, methods);
    return TRUE;
}
