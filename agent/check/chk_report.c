/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/chk_report.h"

#include <string.h>

#include "agent/core/model/ha_vm_name.h"

static void finding_free(ChkFinding *finding)
{
    g_free(finding->subject);
    g_free(finding->detail);
    g_free(finding->fix);
    g_free(finding);
}

/* Nobody should have to fill in what is known. */
static char *fill_in(const char *fix, const char *subject)
{
    GString *text = g_string_new(fix);
    g_autofree char *typed = ha_vm_name_typed(subject);
    g_string_replace(text, "{}", typed, 0);
    return g_string_free(text, FALSE);
}

void chk_find(ChkReport *report, const char *subject, const char *fix, const char *detail, ...)
{
    ChkFinding *finding = g_new0(ChkFinding, 1);
    va_list args;
    va_start(args, detail);
    *finding =
        (ChkFinding){.id = report->check->id, .severity = report->check->severity, .title = report->check->title};
    finding->subject = g_strdup(subject);
    finding->fix = fill_in(fix, subject);
    finding->detail = g_strdup_vprintf(detail, args);
    va_end(args);
    g_ptr_array_add(report->findings, finding);
}

/* Stable within a severity. */
static GPtrArray *worst_first(GPtrArray *findings)
{
    GPtrArray *sorted = g_ptr_array_new_with_free_func((GDestroyNotify)finding_free);
    for (guint severity = CHK_ERROR; severity < CHK_SEVERITIES; severity++)
        for (guint i = 0; i < findings->len; i++)
            if (((ChkFinding *)findings->pdata[i])->severity == severity)
                g_ptr_array_add(sorted, findings->pdata[i]);
    g_ptr_array_unref(findings);
    return sorted;
}

/* Leaders of every version recognize a host's stored event by the row's title (ha_concern.c), so these rows keep their
 * old titles and are reworded only here. */
static const char *title_of(const HaConcern *concern)
{
    static const struct {
        const char *id, *title;
    } titles[] = {
        {"agent", "the resource agent cannot run"},
        {"certificates", "a certificate is expiring or unusable"},
        {"fence-login", "a fence device is unusable or slow"},
        {"host-copied", "two hosts have the same identity"},
        {"migration-ports", "the migration ports are blocked or in use"},
        {"uplink", "a network has no uplink"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(titles); i++)
        if (strcmp(titles[i].id, concern->id) == 0)
            return titles[i].title;
    return concern->title;
}

/* The list that `hactl status` and the planner read, too. */
static void take_concerns(const ChkFacts *facts, guint areas, ChkReport *report)
{
    static const ChkSeverity severities[HA_GROUND_SEVERITIES] = {
        [HA_GROUND_ERROR] = CHK_ERROR, [HA_GROUND_WARNING] = CHK_WARNING, [HA_GROUND_NOTE] = CHK_NOTE};
    for (guint i = 0; i < facts->concerns->len; i++) {
        const HaConcern *concern = facts->concerns->pdata[i];
        gboolean fencing = g_str_has_prefix(concern->id, "fence-");
        if (!(areas & CHK_HACTL) && !(fencing && areas & CHK_FENCING))
            continue;
        if (fencing && areas & CHK_FENCING && g_strcmp0(concern->subject, facts->node) == 0)
            continue; /* this host has just been asked: fence-silent */
        const ChkCheck check = {
            .id = concern->id, .severity = severities[concern->severity], .title = title_of(concern)};
        report->check = &check;
        chk_find(report, concern->subject, concern->remedy, "%s", concern->text);
    }
}

/* All else would be said of a cluster that nobody has made yet. */
static void say_begin(const ChkFacts *facts, ChkReport *report)
{
    static const ChkCheck check = {.id = "no-cluster", .severity = CHK_ERROR, .title = "the cluster is not set up yet"};
    report->check = &check;
    chk_find(report, facts->node, facts->begin_fix, "%s", facts->begin);
}

GPtrArray *chk_examine(const ChkFacts *facts, guint areas)
{
    static const ChkCheck *(*const tables[])(guint *) = {
        chk_corosync_checks, chk_pacemaker_checks, chk_fence_checks, chk_libvirt_checks, chk_hactl_checks};
    ChkReport report = {.findings = g_ptr_array_new()};
    if (facts->begin) {
        say_begin(facts, &report);
        return worst_first(report.findings);
    }
    for (guint i = 0; i < G_N_ELEMENTS(tables); i++) {
        guint n = 0;
        const ChkCheck *checks = tables[i](&n);
        for (guint j = 0; j < n; j++) {
            report.check = &checks[j];
            if (checks[j].area & areas)
                checks[j].run(facts, &report);
        }
    }
    take_concerns(facts, areas, &report);
    return worst_first(report.findings);
}

ChkSeverity chk_worst(const GPtrArray *findings)
{
    ChkSeverity worst = CHK_SEVERITIES;
    for (guint i = 0; i < findings->len; i++)
        worst = MIN(worst, ((const ChkFinding *)findings->pdata[i])->severity);
    return worst;
}

const char *chk_severity_word(ChkSeverity severity)
{
    static const char *const words[CHK_SEVERITIES] = {
        [CHK_ERROR] = "error", [CHK_WARNING] = "warning", [CHK_NOTE] = "note"};
    g_assert(severity < CHK_SEVERITIES);
    return words[severity];
}
