/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of hactl itself: its daemons, their clocks, versions and definitions. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/model/ha_size.h"

#define SKEW_MAX_S 2 /* a report's own second, and another on its way */

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (!facts->hactld && facts->hactld_error)
        chk_find(report, facts->node, ha_remedy("check `systemctl status hactld`, and start hactld with `systemctl start hactld`"), "%s",
            facts->hactld_error);
}

static void silent(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->online && !host->reports)
            chk_find(report, host->name, ha_remedy("run `systemctl status hactld` on that host"),
                "hactld is not reporting, so no VM is migrated to or from the host");
    }
}

/* A larger difference is found by hactld (ha_ground_clock.c). */
static void clocks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->reports && ABS(host->skew_s) > SKEW_MAX_S && ABS(host->skew_s) * 1000 < HA_CLOCK_APART_MS)
            chk_find(report, host->name, ha_remedy("synchronize the hosts' clocks with chrony or systemd-timesyncd"),
                "the host's clock is %d s %s the clock of %s, so log times and deadlines do not match", (int)ABS(host->skew_s),
                host->skew_s > 0 ? "ahead of" : "behind", facts->node);
    }
}

static const char *first_version(const ChkFacts *facts)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->version)
            return host->version;
    }
    return NULL;
}

static void versions(const ChkFacts *facts, ChkReport *report)
{
    const char *first = first_version(facts);
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->version && strcmp(host->version, first) != 0)
            chk_find(report, host->name, ha_remedy("install the same version on every host"), "the host runs hactld %s, but another host runs %s",
                host->version, first);
    }
}

static void definitions(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->reports && host->missing)
            chk_find(report, host->name,
                ha_remedy("the host fetches them from the other hosts; if this persists, check `journalctl -u hactld` there (its disk may be full)"),
                "%u VM definition%s missing on the host, and a VM cannot start without its definition", host->missing,
                host->missing == 1 ? " is" : "s are");
    }
}

static void oversize(const ChkFacts *facts, ChkReport *report)
{
    const HaConfig *config = facts->config;
    guint pools = 0;
    for (guint i = 0; i < facts->hosts->len; i++)
        pools = MAX(pools, ((const ChkHost *)facts->hosts->pdata[i])->pools);
    if (config && config->nodes->len > HA_SIZE_HOSTS)
        chk_find(report, "hosts", ha_remedy("move hosts and their VMs to a second cluster (see `hactl help node remove`)"),
            "the cluster has %u hosts, but hactl supports %u", config->nodes->len, HA_SIZE_HOSTS);
    if (config && config->vms->len > HA_SIZE_VMS)
        chk_find(report, "VMs", ha_remedy("remove unused VMs, or move VMs to a second cluster (see `hactl help migrate`)"),
            "the cluster has %u VMs, but hactl supports %u", config->vms->len, HA_SIZE_VMS);
    if (pools > HA_SIZE_POOLS)
        chk_find(report, "pools", ha_remedy("put the images of several VMs into one directory with `hactl storage move VM --to STORAGE`"),
            "the cluster's VMs use %u pools, but hactl supports %u", pools, HA_SIZE_POOLS);
}

/* @fault: "mail: /usr/sbin/sendmail is missing, which it needs; install ..." */
static HaRemedy repair(const char *fault, char **ret_what)
{
    const char *remedy = ha_remedy_split(fault, HA_SPLIT_LAST, ret_what);
    return *remedy ? ha_remedy_received(remedy) : ha_remedy("fix the program");
}

static void notifiers(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->notifiers->len; i++) {
        g_autofree char *what = NULL;
        HaRemedy remedy = ha_remedy_join(repair(facts->notifiers->pdata[i], &what), ha_remedy(", then run `hactl notify test`"));
        chk_find(report, facts->node, remedy, "/etc/hactl/notify.d/%s", what);
    }
}

static void hooks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hooks->len; i++) {
        g_autofree char *what = NULL;
        HaRemedy remedy = repair(facts->hooks->pdata[i], &what);
        chk_find(report, facts->node, remedy, "/etc/hactl/migrate.d/%s", what);
    }
}

const ChkCheck chk_hactl_checks[] = {
    {"hactld-away", HA_FINDING_ERROR, away},
    {"hactld-silent", HA_FINDING_WARNING, silent},
    {"notify", HA_FINDING_WARNING, notifiers},
    {"migrate-hook", HA_FINDING_WARNING, hooks},
    {"definitions-missing", HA_FINDING_WARNING, definitions},
    {"oversize", HA_FINDING_WARNING, oversize},
    {"clock", HA_FINDING_WARNING, clocks},
    {"version", HA_FINDING_WARNING, versions},
    {0},
};
