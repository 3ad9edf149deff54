/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_findings.h"

#include "agent/check/chk_collect.h"
#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_power.h"

/* ---- what hactld knows of the hosts ---- */

static void take_node(const Hactl__ViewNode *node, ChkFacts *facts)
{
    ChkHost *host = chk_host_put(facts, node->node);
    host->online = node->state == HA_NODE_ONLINE;
    host->reports = node->agent && node->report;
    host->skew_s = node->clock_skew_s;
    host->power = cli_power_of(node);
    if (!host->reports)
        return;
    host->version = g_strdup(node->report->version);
    host->ipc_buffer_bytes = node->report->ipc_buffer_bytes;
    host->missing = node->report->definitions_missing;
}

static void collect_hosts(ChkFacts *facts)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_view("check", &error);
    facts->hactld = result != NULL;
    if (error)
        facts->hactld_error = g_strdup(error->message);
    facts->begin = cli_begin_here();
    if (!facts->begin && result)
        facts->begin = cli_begin_of_view(result->view);
    for (gsize i = 0; result && i < result->view->n_nodes; i++)
        take_node(result->view->nodes[i], facts);
    for (gsize i = 0; result && i < result->view->n_concerns; i++)
        cli_view_concern(result->view->concerns[i], facts->concerns);
}

ChkFacts *cli_findings_collect(guint areas)
{
    ChkFacts *facts = chk_facts_new(g_get_host_name());
    collect_hosts(facts);
    if (!facts->begin)
        chk_collect(facts, areas);
    return facts;
}

/* ---- shown ---- */

const char *cli_finding_word(HaFindingSeverity severity)
{
    return severity == HA_FINDING_ERROR ? "error" : severity == HA_FINDING_WARNING ? "warning" : "note";
}

CliColour cli_finding_colour(HaFindingSeverity severity)
{
    return severity == HA_FINDING_ERROR ? CLI_BAD : severity == HA_FINDING_WARNING ? CLI_WARN : CLI_PLAIN;
}

static void show_counts(const GPtrArray *findings, GString *out)
{
    guint errors = ha_findings_count(findings, HA_FINDING_ERROR);
    guint warnings = ha_findings_count(findings, HA_FINDING_WARNING), notes = ha_findings_count(findings, HA_FINDING_NOTE);
    g_string_append(out, CLI_FINDINGS_HINT "\n");
    g_string_append_printf(out, "%u error%s, %u warning%s, %u note%s\n", errors, errors == 1 ? "" : "s", warnings,
        warnings == 1 ? "" : "s", notes, notes == 1 ? "" : "s");
}

void cli_findings_show(const CliStyle *style, const GPtrArray *findings, GString *out)
{
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *finding = findings->pdata[i];
        g_autofree char *subject = cli_format_clean(finding->subject);
        g_autofree char *detail = cli_format_clean(finding->text);
        g_autofree char *fix = cli_format_clean(finding->remedy);
        cli_style_append(style, out, cli_finding_colour(finding->severity), "%-8s", cli_finding_word(finding->severity));
        g_string_append_printf(
            out, "%s: %s: %s  [%s]\n        -> %s\n", finding->title, subject, detail, finding->id, fix);
    }
    if (findings->len == 0)
        g_string_append(out, "no problems found\n");
    else
        show_counts(findings, out);
}

void cli_findings_json(JsonBuilder *json, const GPtrArray *findings)
{
    json_builder_begin_array(json);
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *finding = findings->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "id", finding->id);
        cli_json_text(json, "severity", cli_finding_word(finding->severity));
        cli_json_text(json, "title", finding->title);
        cli_json_text(json, "subject", finding->subject);
        cli_json_text(json, "detail", finding->text);
        cli_json_text(json, "fix", finding->remedy);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

CliExit cli_findings_exit(const GPtrArray *findings)
{
    HaFindingSeverity worst = findings->len ? ((const HaFinding *)findings->pdata[0])->severity : HA_FINDING_NOTE;
    return worst == HA_FINDING_ERROR ? CLI_EXIT_ERRORS : worst == HA_FINDING_WARNING ? CLI_EXIT_WARNINGS : CLI_EXIT_DONE;
}
