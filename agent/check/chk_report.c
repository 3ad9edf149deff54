/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/chk_report.h"

#include "agent/core/fencing/ha_links.h"

/* The health checks: hactld's findings, or without hactld those that this host can make alone. */
static void take_concerns(const ChkFacts *facts, guint areas, GPtrArray *findings)
{
    const HaView view = {.config = facts->config, .now_s = facts->now_s};
    const HaReport host = {.node = facts->node, .full = facts->full, .facts = facts->own};
    g_autoptr(GPtrArray) concerns = facts->hactld ? g_ptr_array_ref(facts->concerns) : ha_ground_judge_alone(&view, &host);
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        gboolean fencing = g_str_has_prefix(concern->id, "fence-") && areas & CHK_FENCING;
        if (fencing && g_str_equal(concern->subject, facts->node))
            continue; /* this host has just been asked: fence-silent */
        if (g_str_equal(concern->id, HA_LINKS) && areas & CHK_COROSYNC)
            continue; /* corosync's checks have taken it */
        if (fencing || areas & CHK_HACTL)
            ha_finding_add(findings, concern->id, concern->severity, concern->subject, ha_remedy_received(concern->remedy), "%s",
                concern->text)->title = concern->title;
    }
}

GPtrArray *chk_examine(const ChkFacts *facts, guint areas)
{
    static const struct {
        ChkArea area;
        const ChkCheck *checks;
    } tables[] = {{CHK_COROSYNC, chk_corosync_checks}, {CHK_PACEMAKER, chk_pacemaker_checks}, {CHK_FENCING, chk_fence_checks},
        {CHK_LIBVIRT, chk_libvirt_checks}, {CHK_HACTL, chk_hactl_checks}, {CHK_SITES, chk_site_checks}};
    ChkReport report = {.findings = ha_findings_new()};
    if (facts->begin) { /* all else would be said of a cluster that does not exist yet */
        ha_finding_add(report.findings, "no-cluster", HA_FINDING_ERROR, facts->node, ha_remedy_received(facts->begin->remedy), "%s",
            facts->begin->text);
        return report.findings;
    }
    for (guint i = 0; i < G_N_ELEMENTS(tables); i++)
        for (report.check = tables[i].checks; tables[i].area & areas && report.check->id; report.check++)
            report.check->run(facts, &report);
    take_concerns(facts, areas, report.findings);
    ha_findings_sort(report.findings);
    return report.findings;
}
