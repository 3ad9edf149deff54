/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/problem/ha_finding.h"

#include "agent/core/problem/ha_problem.h"

GPtrArray *ha_findings_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_finding_free);
}

static int compare_severity(gconstpointer a, gconstpointer b)
{
    return (int)(*(HaFinding *const *)a)->severity - (int)(*(HaFinding *const *)b)->severity;
}

void ha_findings_sort(GPtrArray *findings)
{
    g_ptr_array_sort(findings, compare_severity); /* stable */
}

guint ha_findings_count(const GPtrArray *findings, HaFindingSeverity severity)
{
    guint n = 0;
    for (guint i = 0; i < findings->len; i++)
        n += ((const HaFinding *)findings->pdata[i])->severity == severity;
    return n;
}

HaFinding *ha_finding_add(GPtrArray *findings, const char *id, HaFindingSeverity severity, const char *subject,
    HaRemedy remedy, const char *format, ...)
{
    const HaProblem *problem = ha_problem_find(id, NULL); /* a newer hactld may report others */
    HaFinding *finding = g_new(HaFinding, 1);
    *finding = (HaFinding){.id = id, .title = problem ? problem->title : id, .severity = severity};
    finding->subject = g_strdup(subject);
    finding->no_action = remedy.no_action;
    finding->remedy = ha_remedy_finish(remedy, subject, &finding->commands);
    va_list args;
    va_start(args, format);
    finding->text = g_strdup_vprintf(format, args);
    va_end(args);
    if (findings)
        g_ptr_array_add(findings, finding);
    return finding;
}

void ha_finding_free(HaFinding *finding)
{
    g_free(finding->subject);
    g_free(finding->text);
    g_free(finding->remedy);
    g_clear_pointer(&finding->commands, g_ptr_array_unref);
    g_free(finding);
}
