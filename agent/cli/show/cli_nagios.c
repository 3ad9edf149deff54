/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_nagios.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_problem.h"

#include <string.h>

#define SUMMARY_BYTES_MAX 300u
#define DETAIL_BYTES_MAX 600u
#define LAST_LINE_BYTES 100u
#define ELLIPSIS "..."

static const char *const state_words[] = {"OK", "WARNING", "CRITICAL", "UNKNOWN"};

void cli_nagios_free(CliNagios *result)
{
    if (result)
        g_free(result->text);
    g_free(result);
}

/* A '|' would begin performance data, on any line. */
static void append_text(GString *out, const char *text, gsize bytes_max)
{
    g_autofree char *clean = cli_format_clean(text);
    g_autoptr(GString) line = g_string_new(clean);
    g_string_replace(line, "|", "(pipe)", 0);
    if (line->len > bytes_max) {
        const char *end = g_utf8_find_prev_char(line->str, line->str + bytes_max - strlen(ELLIPSIS) + 1);
        g_string_append(g_string_truncate(line, (gsize)(end - line->str)), ELLIPSIS);
    }
    g_string_append(out, line->str);
}

static GString *status_line(CliNagiosState state, const char *summary)
{
    GString *out = g_string_new(NULL);
    g_string_printf(out, "HACTL %s - ", state_words[state]);
    append_text(out, summary, SUMMARY_BYTES_MAX);
    return out;
}

static CliNagios *result_new(CliNagiosState state, GString *text)
{
    CliNagios *result = g_new(CliNagios, 1);
    *result = (CliNagios){state, g_string_free(text, FALSE)};
    return result;
}

CliNagios *cli_nagios_of_error(CliNagiosState state, const char *message)
{
    return result_new(state, g_string_append_c(status_line(state, message), '\n'));
}

static const char *member(JsonObject *object, const char *name)
{
    return json_object_get_string_member_with_default(object, name, "");
}

static HaFindingSeverity severity_of(const char *word)
{
    if (g_str_equal(word, "note"))
        return HA_FINDING_NOTE;
    return g_str_equal(word, "warning") ? HA_FINDING_WARNING : HA_FINDING_ERROR;
}

GPtrArray *cli_nagios_read_findings(const char *json)
{
    g_autoptr(JsonNode) root = json_from_string(json, NULL);
    JsonObject *all = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    if (!all || !json_object_has_member(all, "findings"))
        return NULL;
    JsonArray *array = json_object_get_array_member(all, "findings");
    GPtrArray *findings = ha_findings_new();
    for (guint i = 0; i < json_array_get_length(array); i++) {
        JsonObject *one = json_array_get_object_element(array, i);
        ha_finding_add(findings, g_intern_string(member(one, "id")), severity_of(member(one, "severity")),
            member(one, "subject"), ha_remedy_received(member(one, "fix")), "%s", member(one, "detail"));
    }
    return findings;
}

static gboolean has_finding(const GPtrArray *problems, guint among, const HaFinding *finding)
{
    for (guint i = 0; i < among; i++) {
        const HaFinding *other = problems->pdata[i];
        if (g_str_equal(other->id, finding->id) && g_str_equal(other->subject, finding->subject) &&
            other->severity <= finding->severity)
            return TRUE;
    }
    return FALSE;
}

static GPtrArray *problems_of(const Hactl__View *view, const GPtrArray *findings)
{
    GPtrArray *problems = cli_problem_list(view);
    guint of_view = problems->len;
    for (guint i = 0; findings && i < findings->len; i++) {
        const HaFinding *one = findings->pdata[i];
        if (one->severity != HA_FINDING_NOTE && !has_finding(problems, of_view, one))
            ha_finding_add(
                problems, one->id, one->severity, one->subject, ha_remedy_received(one->remedy), "%s", one->text);
    }
    ha_findings_sort(problems);
    return problems;
}

typedef struct {
    guint critical, warnings, hosts, online, vms, running, migrating;
} Counts;

static Counts count(const Hactl__View *view, const GPtrArray *problems)
{
    Counts counts = {.critical = ha_findings_count(problems, HA_FINDING_ERROR),
        .warnings = ha_findings_count(problems, HA_FINDING_WARNING),
        .hosts = (guint)view->n_nodes};
    for (gsize i = 0; i < view->n_nodes; i++)
        counts.online += view->nodes[i]->state == HA_NODE_ONLINE;
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (!vm->managed)
            continue;
        counts.vms++;
        counts.running += vm->state == HA_VM_RUNNING || vm->state == HA_VM_MIGRATING;
        counts.migrating += vm->state == HA_VM_MIGRATING;
    }
    return counts;
}

static char *summary_of(const Counts *counts, const GPtrArray *problems, const char *unchecked)
{
    const HaFinding *worst = problems->len ? problems->pdata[0] : NULL;
    if (worst)
        return g_strdup_printf("%u critical, %u warning%s: %s: %s", counts->critical, counts->warnings,
            counts->warnings == 1 ? "" : "s", worst->subject, worst->text);
    if (unchecked)
        return g_strdup(unchecked);
    return g_strdup_printf(
        "%u of %u hosts online, %u of %u VMs running", counts->online, counts->hosts, counts->running, counts->vms);
}

static void append_details(GString *out, const GPtrArray *problems)
{
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        if (out->len + DETAIL_BYTES_MAX + LAST_LINE_BYTES > CLI_NAGIOS_BYTES_MAX) {
            g_string_append_printf(out, "and %u more; run 'hactl status' and 'hactl check'\n", problems->len - i);
            return;
        }
        g_autofree char *line = g_strdup_printf("%s %s: %s [%s]%s%s",
            state_words[problem->severity == HA_FINDING_ERROR ? CLI_NAGIOS_CRITICAL : CLI_NAGIOS_WARNING],
            problem->subject, problem->text, problem->id, *problem->remedy ? " -> " : "", problem->remedy);
        append_text(out, line, DETAIL_BYTES_MAX);
        g_string_append_c(out, '\n');
    }
}

static CliNagiosState state_of(const Counts *counts, const char *unchecked)
{
    if (counts->critical)
        return CLI_NAGIOS_CRITICAL;
    if (counts->warnings)
        return CLI_NAGIOS_WARNING;
    return unchecked ? CLI_NAGIOS_UNKNOWN : CLI_NAGIOS_OK;
}

CliNagios *cli_nagios_of_view(const Hactl__View *view, const GPtrArray *findings, const char *unchecked)
{
    g_autoptr(GPtrArray) problems = problems_of(view, findings);
    const Counts counts = count(view, problems);
    CliNagiosState state = state_of(&counts, unchecked);
    g_autofree char *summary = summary_of(&counts, problems, unchecked);
    GString *out = status_line(state, summary);
    g_string_append_printf(out,
        " | critical=%u;;0;0 warnings=%u;0;;0 hosts_online=%u;;;0;%u vms_running=%u;;;0;%u vms_migrating=%u;;;0\n",
        counts.critical, counts.warnings, counts.online, counts.hosts, counts.running, counts.vms, counts.migrating);
    if (unchecked && problems->len) {
        g_string_append(out, "UNKNOWN ");
        append_text(out, unchecked, DETAIL_BYTES_MAX);
        g_string_append_c(out, '\n');
    }
    append_details(out, problems);
    return result_new(state, out);
}
