/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_findings.h"

#include "agent/check/collect/chk_collect.h"
#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_power.h"
#include "agent/core/model/ha_site.h"

#define MERGED_MIN 6u /* so many findings that differ only in their subject are shown as one */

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
    for (gsize i = 0; i < node->report->n_storage; i++)
        host->pools += !ha_needs_is_hosts(node->report->storage[i]->key);
}

static void collect_hosts(ChkFacts *facts)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_view_now("check", &error);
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
    if (result && result->view->has_votes_device)
        facts->device_vote = result->view->votes_device ? CHK_GOOD : CHK_BAD;
}

static void collect_capacity(ChkFacts *facts, char *site)
{
    g_autoptr(GError) error = NULL;
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_CAPACITY;
    call.site = site;
    g_autoptr(WireResult) result = cli_client_call(&call, "capacity", CLI_CALL_TIMEOUT_MS, &error);
    if (result && (!result->capacity || !result->capacity->site))
        cli_client_set_mismatch("capacity", &error);
    if (error)
        chk_probe_put(facts->site_capacity, site, CHK_UNKNOWN, error->message);
    else
        chk_probe_put(facts->site_capacity, site, result->capacity->n_bad ? CHK_BAD : CHK_GOOD, result->capacity->text);
}

ChkFacts *cli_findings_collect(guint areas)
{
    ChkFacts *facts = chk_facts_new(g_get_host_name());
    collect_hosts(facts);
    if (!facts->begin)
        chk_collect(facts, areas);
    g_autoptr(GPtrArray) sites = areas & CHK_SITES && facts->hactld && facts->config ? ha_sites(facts->config) : NULL;
    for (guint i = 0; sites && i < sites->len; i++)
        collect_capacity(facts, sites->pdata[i]);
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

static gboolean is_alike(const HaFinding *first, const HaFinding *other)
{
    if (!g_str_equal(first->id, other->id) || first->severity != other->severity || !g_str_equal(first->text, other->text))
        return FALSE;
    g_autoptr(GString) remedy = g_string_new(first->remedy);
    g_string_replace(remedy, first->subject, other->subject, 0);
    return g_str_equal(first->remedy, other->remedy) || g_str_equal(remedy->str, other->remedy);
}

/* Returns: how many findings, from @first on, are shown as one. */
static guint count_merged(const GPtrArray *findings, guint first)
{
    guint n = 1;
    while (first + n < findings->len && is_alike(findings->pdata[first], findings->pdata[first + n]))
        n++;
    return n >= MERGED_MIN ? n : 1;
}

void cli_findings_show(const CliStyle *style, const GPtrArray *findings, GString *out)
{
    for (guint i = 0, n = 0; i < findings->len; i += n) {
        const HaFinding *finding = findings->pdata[i];
        g_autoptr(GString) subjects = g_string_new(finding->subject);
        gboolean likewise = FALSE;
        n = count_merged(findings, i);
        for (guint k = i + 1; k < i + n; k++) {
            const HaFinding *other = findings->pdata[k];
            g_string_append_printf(subjects, ", %s", other->subject);
            likewise |= !g_str_equal(finding->remedy, other->remedy);
        }
        g_autofree char *subject = cli_format_clean(subjects->str);
        g_autofree char *detail = cli_format_clean(finding->text);
        g_autofree char *fix = cli_format_clean(finding->remedy);
        cli_style_append(style, out, cli_finding_colour(finding->severity), "%-8s", cli_finding_word(finding->severity));
        g_string_append_printf(out, "%s: %s: %s  [%s]\n        -> %s%s\n", finding->title, subject, detail, finding->id, fix,
            likewise ? " (likewise for the others)" : "");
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
