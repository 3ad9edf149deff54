/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of hactl itself: its daemons, their clocks, versions and definitions. */
#include <string.h>

#include "agent/check/chk_report.h"

#define SKEW_MAX_S 2 /* a report's own second, and another on its way */
#define OFF_S 30     /* from here on it is a concern (ha_ground.h) */

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (!facts->hactld && facts->hactld_error)
        chk_find(report, facts->node, "check 'systemctl status hactld', and start hactld with 'systemctl start hactld'", "%s",
            facts->hactld_error);
}

static void silent(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->online && !host->reports)
            chk_find(report, host->name, "run 'systemctl status hactld' on that host",
                "hactld is not reporting, so no VM is migrated to or from the host");
    }
}

static void clocks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->reports && ABS(host->skew_s) > SKEW_MAX_S && ABS(host->skew_s) < OFF_S)
            chk_find(report, host->name, "synchronize the hosts' clocks with chrony or systemd-timesyncd",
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
            chk_find(report, host->name, "install the same version on every host", "the host runs hactld %s, but another host runs %s",
                host->version, first);
    }
}

static void definitions(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->reports && host->missing)
            chk_find(report, host->name,
                "the host fetches them from the other hosts; if this persists, check 'journalctl -u hactld' there (its disk may be full)",
                "%u VM definition%s missing on the host, and a VM cannot start without its definition", host->missing,
                host->missing == 1 ? " is" : "s are");
    }
}

/* Such a host can neither take a new configuration nor tell much: where its hactld does, it says so (ha_ground.h). */
static void full(const ChkFacts *facts, ChkReport *report)
{
    static const char fix[] = "free up space on that host, for example by shrinking the journal with 'journalctl --vacuum-size=200M'";
    if (facts->full && !facts->hactld)
        chk_find(report, facts->node, fix, "%s: Pacemaker, libvirt and hactl cannot work without free space", facts->full);
}

/* This and the next: where hactld runs, it tells them of every host. */
static void conf(const ChkFacts *facts, ChkReport *report)
{
    const GPtrArray *problems = facts->conf && !facts->hactld ? ha_conf_problems(facts->conf) : NULL;
    for (guint i = 0; problems && i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_autofree char *where = ha_conf_where(HA_CONF_PATH, problem);
        chk_find(report, facts->node, problem->fix, "%s: %s", where, problem->text);
    }
}

/* systemd stops the VMs' QEMUs in any order then. */
static void handover(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->inactive->len && !facts->hactld; i++)
        chk_find(report, facts->node, "run 'systemctl enable --now hactl-handover.service'",
            "%s is not active: a reboot of this host would kill its VMs instead of migrating them",
            (const char *)facts->inactive->pdata[i]);
}

/* "mail: /usr/sbin/sendmail is missing, which it needs; install ..." */
static void notifiers(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->notifiers->len; i++) {
        const char *text = facts->notifiers->pdata[i], *fix = strrchr(text, ';');
        g_autofree char *detail = fix ? g_strndup(text, (gsize)(fix - text)) : g_strdup(text);
        g_autofree char *whole = g_strdup_printf("%s, then run 'hactl notify test'", fix ? fix + 2 : "fix the program");
        chk_find(report, facts->node, whole, "/etc/hactl/notify.d/%s", detail);
    }
}

/* The same form. */
static void hooks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hooks->len; i++) {
        const char *text = facts->hooks->pdata[i], *fix = strrchr(text, ';');
        g_autofree char *detail = fix ? g_strndup(text, (gsize)(fix - text)) : g_strdup(text);
        chk_find(report, facts->node, fix ? fix + 2 : "fix the program", "/etc/hactl/migrate.d/%s", detail);
    }
}

static const ChkCheck checks[] = {
    {"hactld-away", CHK_HACTL, CHK_ERROR, "cannot query hactld", away},
    {"hactld-silent", CHK_HACTL, CHK_WARNING, "a host is not reporting", silent},
    {"host-full", CHK_HACTL, CHK_ERROR, "a host's own disk is full", full},
    {"handover", CHK_HACTL, CHK_ERROR, "a reboot would kill VMs", handover},
    {"hactl-conf", CHK_HACTL, CHK_WARNING, "hactl.conf has an invalid line", conf},
    {"notify", CHK_HACTL, CHK_WARNING, "a notifier cannot run", notifiers},
    {"migrate-hook", CHK_HACTL, CHK_WARNING, "a migration hook cannot run", hooks},
    {"definitions-missing", CHK_HACTL, CHK_WARNING, "definitions are missing", definitions},
    {"clock", CHK_HACTL, CHK_WARNING, "clocks differ", clocks},
    {"version", CHK_HACTL, CHK_WARNING, "versions differ", versions},
};

const ChkCheck *chk_hactl_checks(guint *ret_n)
{
    *ret_n = G_N_ELEMENTS(checks);
    return checks;
}
