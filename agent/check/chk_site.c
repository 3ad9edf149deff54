/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of each site: if it lost its power, would the other hosts keep quorum, fence it, and have capacity? */
#include "agent/check/chk_report.h"
#include "agent/check/chk_site_votes.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

typedef void (*SiteCheck)(const ChkFacts *facts, const char *site, ChkReport *report);

/* A site that has all hosts leaves nothing to ask about. */
static void each_site(const ChkFacts *facts, ChkReport *report, SiteCheck check)
{
    g_autoptr(GPtrArray) sites = facts->config ? ha_sites(facts->config) : NULL;
    for (guint i = 0; sites && i < sites->len; i++) {
        g_autoptr(GPtrArray) hosts = ha_site_nodes(facts->config, sites->pdata[i]);
        if (hosts->len < facts->config->nodes->len)
            check(facts, sites->pdata[i], report);
    }
}

/* "a, b and c". @words: char*. Returns: (transfer full). */
static char *enumerate(const GPtrArray *words)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < words->len; i++) {
        if (i > 0)
            g_string_append(text, i + 1 < words->len ? ", " : " and ");
        g_string_append(text, words->pdata[i]);
    }
    return g_string_free(text, FALSE);
}

/* ---- quorum ---- */

static HaRemedy quorum_remedy(const ChkSiteVotes *votes)
{
    switch (votes->verdict) {
    case CHK_VOTES_HOSTS_DOWN:
        return ha_remedy("bring back the hosts of the other sites that `hactl node list` does not show as online");
    case CHK_VOTES_DEVICE_SILENT:
        return ha_remedy(
            "the quorum %s is not voting: run `hactl quorum check` to see why", votes->server ? "server" : "disk");
    case CHK_VOTES_DEVICE_INSIDE:
        return ha_remedy("the quorum server %s is a host of this site: replace it with one in a third location, using "
                         "`hactl quorum server remove` and `hactl quorum server add ADDRESS`",
            votes->server);
    case CHK_VOTES_HALF:
        return ha_remedy("add a third vote in a third location with `hactl quorum server add ADDRESS`");
    case CHK_VOTES_MINORITY:
        return ha_remedy("add or move hosts until no site has more than half of them, and add a third vote if one has "
                         "exactly half");
    case CHK_VOTES_UNKNOWN:
    case CHK_VOTES_ENOUGH:
        break;
    }
    g_assert_not_reached();
}

static void quorum_of(const ChkFacts *facts, const char *site, ChkReport *report)
{
    ChkSiteVotes votes = chk_site_votes(facts, site);
    gboolean resets = FALSE;
    for (guint i = 0; i < facts->hosts->len; i++)
        resets |= ((const ChkHost *)facts->hosts->pdata[i])->power.way == HA_POWER_BY_WATCHDOG;
    if (votes.verdict != CHK_VOTES_UNKNOWN && votes.verdict != CHK_VOTES_ENOUGH)
        chk_find(report, site, quorum_remedy(&votes),
            "without this site, the other hosts have %u of %u votes and need %u, so they would recover no VMs%s",
            votes.left, votes.total, votes.needed, resets ? ", and their watchdogs would reset them" : "");
}

/* ---- fencing ---- */

typedef struct {
    gboolean unknown;     /* hactld has not said how some host would be fenced */
    gboolean by_disk;     /* some host is fenced through the sbd disk */
    GPtrArray *devices;   /* char*, ascending, borrowed: the others are fenced by these, if they have power */
    GPtrArray *failures;  /* HaPowerGroup*: hosts that cannot be fenced after a power loss */
    GPtrArray *only_near; /* char*, borrowed: hosts whose devices are banned from all hosts outside the site */
} Fencing;

static void fencing_clear(Fencing *fencing)
{
    g_ptr_array_unref(fencing->devices);
    g_ptr_array_unref(fencing->failures);
    g_ptr_array_unref(fencing->only_near);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Fencing, fencing_clear)

static gboolean usable_outside(const HaConfig *config, const HaFenceDevice *device, const char *site)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (g_strcmp0(node->site, site) != 0 && !ha_strings_find(device->banned, node->node))
            return TRUE;
    }
    return FALSE;
}

static void add_devices(const HaConfig *config, const char *node, Fencing *fencing)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
    gboolean any = FALSE;
    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        if (ha_power_is_bmc(device) || device->state == HA_FENCE_DISABLED ||
            !usable_outside(config, device, ha_site_of(config, node)))
            continue;
        any = TRUE;
        if (!g_ptr_array_find(fencing->devices, device->name, NULL))
            g_ptr_array_add(fencing->devices, device->name);
    }
    if (!any)
        g_ptr_array_add(fencing->only_near, (gpointer)node);
}

/* HA_POWER_NO_QUORUM is said only of a host that could be fenced. */
static void add_host(const ChkFacts *facts, const char *node, Fencing *fencing)
{
    const ChkHost *host = ha_sorted_find(facts->hosts, node);
    HaPowerWay way = host ? host->power.way : HA_POWER_UNKNOWN;
    if (way != HA_POWER_UNKNOWN && way != HA_POWER_NO_QUORUM && !ha_power_recovers(way))
        ha_power_groups_add(fencing->failures, node, host->power);
    else if (way == HA_POWER_UNKNOWN)
        fencing->unknown = TRUE;
    else if (!ha_power_self_fences(facts->config, node))
        add_devices(facts->config, node, fencing);
    fencing->by_disk |= way == HA_POWER_BY_DISK;
}

static Fencing fencing_of_site(const ChkFacts *facts, const char *site)
{
    Fencing fencing = {.devices = g_ptr_array_new(), .failures = ha_power_groups_new(), .only_near = g_ptr_array_new()};
    g_autoptr(GPtrArray) hosts = ha_site_nodes(facts->config, site);
    for (guint i = 0; i < hosts->len; i++)
        add_host(facts, hosts->pdata[i], &fencing);
    ha_strings_sort(fencing.devices);
    return fencing;
}

static void fencing_of(const ChkFacts *facts, const char *site, ChkReport *report)
{
    g_auto(Fencing) fencing = fencing_of_site(facts, site);
    for (guint i = 0; i < fencing.failures->len; i++) {
        const HaPowerGroup *group = fencing.failures->pdata[i];
        g_autofree char *text = ha_power_text(group->power);
        chk_find(report, site, ha_power_remedy(group->power.way), "if %s lost power with this site, %s",
            group->hosts->str, text);
    }
    g_autofree char *hosts = enumerate(fencing.only_near);
    if (*hosts)
        chk_find(report, site, ha_remedy("remove the location constraints that ban these devices from the other sites"),
            "the devices that can fence %s after a power loss may only be used by hosts of the same site", hosts);
}

/* ---- capacity ---- */

static void capacity_of(const ChkFacts *facts, const char *site, ChkReport *report)
{
    const ChkProbe *probe = ha_sorted_find(facts->site_capacity, site);
    if (probe && probe->answer == CHK_BAD)
        chk_find(report, site,
            ha_remedy("run `hactl capacity --site {}` to see what each VM lacks, then add memory to the other sites or "
                      "relax the rule that it names"),
            "%s", probe->text);
    else if (probe && probe->answer == CHK_UNKNOWN)
        chk_find(report, site, ha_remedy("run `hactl capacity --site {}` once hactld can answer"),
            "the capacity of the other hosts could not be calculated: %s", probe->text);
}

/* ---- what holds, and what hactl cannot know ---- */

static void note_quorum(const ChkFacts *facts, const char *site, GPtrArray *holds, GPtrArray *needs)
{
    ChkSiteVotes votes = chk_site_votes(facts, site);
    if (votes.verdict != CHK_VOTES_ENOUGH)
        return;
    g_ptr_array_add(holds, g_strdup_printf("keep quorum (%u of %u votes)", votes.left, votes.total));
    if (votes.by_device)
        g_ptr_array_add(
            needs, votes.server ? g_strdup_printf("the quorum server %s", votes.server) : g_strdup("the quorum disk"));
}

static void note_fencing(const ChkFacts *facts, const char *site, GPtrArray *holds, GPtrArray *needs)
{
    g_auto(Fencing) fencing = fencing_of_site(facts, site);
    if (fencing.unknown || fencing.failures->len || fencing.only_near->len)
        return;
    g_autofree char *devices = enumerate(fencing.devices);
    g_ptr_array_add(holds, g_strdup(*devices ? "can fence this site if its fence devices still respond"
                                             : "can fence this site by watchdog"));
    if (*devices)
        g_ptr_array_add(needs, g_strdup_printf("the fence device%s %s", fencing.devices->len > 1 ? "s" : "", devices));
    if (fencing.by_disk)
        g_ptr_array_add(needs, g_strdup("the sbd disk"));
}

static void summary_of(const ChkFacts *facts, const char *site, ChkReport *report)
{
    g_autoptr(GPtrArray) holds = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) needs = g_ptr_array_new_with_free_func(g_free);
    const ChkProbe *capacity = ha_sorted_find(facts->site_capacity, site);
    g_ptr_array_add(needs, g_strdup("the VMs' storage"));
    note_quorum(facts, site, holds, needs);
    note_fencing(facts, site, holds, needs);
    if (capacity && capacity->answer == CHK_GOOD)
        g_ptr_array_add(holds, g_strdup("have capacity for its VMs"));
    g_ptr_array_add(needs, NULL);
    g_autofree char *what = enumerate(holds), *outside = g_strjoinv(", ", (char **)needs->pdata);
    if (*what)
        chk_find(report, site,
            ha_remedy("hactl cannot see what depends on this site's power or network, so check %s", outside),
            "the other hosts %s", what);
}

static void check_quorum(const ChkFacts *facts, ChkReport *report)
{
    each_site(facts, report, quorum_of);
}

static void check_fencing(const ChkFacts *facts, ChkReport *report)
{
    each_site(facts, report, fencing_of);
}

static void check_capacity(const ChkFacts *facts, ChkReport *report)
{
    each_site(facts, report, capacity_of);
}

static void check_summary(const ChkFacts *facts, ChkReport *report)
{
    each_site(facts, report, summary_of);
}

const ChkCheck chk_site_checks[] = {
    {"site-failure-quorum", HA_FINDING_WARNING, check_quorum},
    {"site-failure-fencing", HA_FINDING_WARNING, check_fencing},
    {"site-failure-capacity", HA_FINDING_WARNING, check_capacity},
    {"site-failure", HA_FINDING_NOTE, check_summary},
    {0},
};
