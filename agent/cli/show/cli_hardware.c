/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_hardware.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"

gboolean cli_hardware_next(const Hactl__ViewNode *node, gsize *at, CliFault *ret_fault)
{
    if (*at >= node->n_alerts)
        return FALSE;
    *ret_fault = (CliFault){.alerts = &node->alerts[*at], .n = 1};
    while (*at + ret_fault->n < node->n_alerts && node->alerts[*at + ret_fault->n]->fault == node->alerts[*at]->fault)
        ret_fault->n++;
    *at += ret_fault->n;
    return TRUE;
}

CliColour cli_hardware_colour(HaHealthGrade grade)
{
    static const CliColour colours[] = {CLI_DIM, CLI_GOOD, CLI_WARN, CLI_WARN, CLI_BAD};
    return colours[MIN(grade, HA_GRADE_FAILING)];
}

static char *mute_text(const Hactl__Alert *alert, gint64 now_s)
{
    g_autofree char *until = alert->muted_until_s ? cli_format_clock(alert->muted_until_s, now_s) : NULL;
    return until ? g_strconcat("muted until ", until, NULL) : g_strdup("muted");
}

char *cli_hardware_state(const Hactl__Alert *alert, gint64 now_s)
{
    if (alert->muted)
        return mute_text(alert, now_s);
    if (!alert->gone_s)
        return g_strdup(alert->acked ? "acknowledged" : "new");
    g_autofree char *age = cli_format_duration((now_s - alert->gone_s) * 1000);
    return g_strdup_printf("ended %s ago%s", age, alert->counts ? ", still affects the grade" : "");
}

static char *sources_of(const CliFault *fault)
{
    GString *names = g_string_new(NULL);
    for (gsize i = 0; i < fault->n; i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", fault->alerts[i]->source);
    return g_string_free(names, FALSE);
}

/* ---- the evacuation ---- */

CliEvacuation cli_hardware_evacuation(const Hactl__ViewNode *node)
{
    if (!node->evacuating || node->state != HA_NODE_ONLINE)
        return CLI_EVACUATION_NONE;
    if (node->drain == HA_DRAIN_MOVING)
        return CLI_EVACUATION_RUNNING;
    if (node->held && node->n_vms)
        return CLI_EVACUATION_HELD;
    return node->drain == HA_DRAIN_PARTIAL ? CLI_EVACUATION_PARTIAL : CLI_EVACUATION_DONE;
}

const char *cli_hardware_evacuation_word(CliEvacuation evacuation)
{
    static const char *const words[] = {"none", "held", "running", "partial", "done"};
    return words[evacuation];
}

const char *cli_hardware_evacuation_text(CliEvacuation evacuation)
{
    static const char *const texts[] = {NULL, "evacuation held", "evacuating", "partially evacuated", NULL};
    return texts[evacuation];
}

static gboolean has_vms_away(const Hactl__View *view, const char *node)
{
    for (gsize i = 0; i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->home, node) == 0 && view->vms[i]->node && !g_str_equal(view->vms[i]->node, node))
            return TRUE;
    return FALSE;
}

static HaRemedy hardware_remedy(const Hactl__View *view, const Hactl__ViewNode *node)
{
    HaRemedy look = ha_remedy("run `hactl health {}` to see all alerts");
    if (node->drain == HA_DRAIN_PARTIAL)
        return ha_remedy_join(
            look, ha_remedy(", and `hactl drain {} --dry-run` to see what keeps the VMs on the host"));
    if (node->n_vms && node->state == HA_NODE_ONLINE && node->drain == HA_DRAIN_NONE)
        return ha_remedy_join(look, ha_remedy(", or `hactl drain {}` to empty the host"));
    HaRemedy clear =
        ha_remedy_join(look, ha_remedy("; %srepair the host, then run `hactl alert clear {}`",
                                 node->n_vms && node->state == HA_NODE_ONLINE ? "when it is empty, " : ""));
    if (has_vms_away(view, node->node))
        return ha_remedy_join(clear, ha_remedy(" and, to bring its VMs back, `hactl undrain {} --return`"));
    return clear;
}

static char *consequence(const Hactl__ViewNode *node)
{
    CliEvacuation evacuation = cli_hardware_evacuation(node);
    if (node->grade != HA_GRADE_FAILING || node->state != HA_NODE_ONLINE)
        return NULL;
    if (evacuation == CLI_EVACUATION_RUNNING)
        return g_strdup("its VMs are being evacuated");
    if (node->held && node->n_vms)
        return g_strconcat("its VMs are not evacuated: ", node->held, NULL);
    if (!node->n_vms)
        return g_strdup("the host is empty, and receives no VMs");
    return g_strdup_printf("%u VM%s still running on the host", node->n_vms, node->n_vms == 1 ? " is" : "s are");
}

/* It names the worst fault; `hactl health` shows all of them. */
void cli_hardware_problem(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems)
{
    g_autofree char *alert = cli_view_alert(node), *follows = consequence(node);
    gboolean failing = node->grade == HA_GRADE_FAILING;
    if (alert)
        ha_finding_add(problems, "hardware", failing ? HA_FINDING_ERROR : HA_FINDING_WARNING, node->node,
            hardware_remedy(view, node), "hardware is %s: %s%s%s", ha_health_grade_name((HaHealthGrade)node->grade),
            alert, follows ? "; " : "", follows ? follows : "");
}

/* ---- text ---- */

static void add_rows(CliTable *table, const Hactl__ViewNode *node, gint64 now_s)
{
    CliFault fault;
    for (gsize at = 0; cli_hardware_next(node, &at, &fault);) {
        const Hactl__Alert *worst = fault.alerts[0];
        HaHealthGrade grade = (HaHealthGrade)worst->grade;
        g_autofree char *sources = sources_of(&fault);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, node->node);
        cli_table_cell(table, worst->counts ? cli_hardware_colour(grade) : CLI_DIM, ha_health_grade_name(grade));
        cli_table_cell(table, CLI_PLAIN, worst->component);
        cli_table_take(table, CLI_PLAIN, cli_hardware_state(worst, now_s));
        cli_table_take(table, CLI_PLAIN, cli_format_clock(worst->since_s, now_s));
        cli_table_take(table, CLI_PLAIN,
            g_strdup_printf("%s (%s)", worst->text && *worst->text ? worst->text : "no details", sources));
    }
}

void cli_hardware_table(const CliStyle *style, const Hactl__View *view, const Hactl__ViewNode *node, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "GRADE", CLI_COLUMN_LEFT);
    cli_table_column(table, "COMPONENT", CLI_COLUMN_LEFT);
    cli_table_column(table, "STATE", CLI_COLUMN_LEFT);
    cli_table_column(table, "SINCE", CLI_COLUMN_LEFT);
    cli_table_column(table, "MESSAGE", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!node || node == view->nodes[i])
            add_rows(table, view->nodes[i], view->time_s);
    cli_table_append(table, out, 0);
}

void cli_hardware_fault(
    const CliStyle *style, const Hactl__ViewNode *node, const CliFault *fault, gint64 now_s, GString *out)
{
    const Hactl__Alert *worst = fault->alerts[0];
    g_autofree char *state = cli_hardware_state(worst, now_s);
    g_autofree char *title = g_strdup_printf("%s, %s", node->node, worst->component);
    g_autofree char *clean = cli_format_clean(title);
    cli_style_append(style, out, CLI_BOLD, "%s", clean);
    g_string_append_c(out, '\n');
    cli_show_field(style, out, "Grade", ha_health_grade_name((HaHealthGrade)worst->grade));
    cli_show_field(style, out, "State", state);
    for (gsize i = 0; i < fault->n; i++) {
        const Hactl__Alert *alert = fault->alerts[i];
        g_autofree char *since = cli_format_clock(alert->since_s, now_s);
        g_autofree char *often = alert->times > 1 ? g_strdup_printf(", %u times", alert->times) : g_strdup("");
        g_autofree char *text = g_strdup_printf("%s since %s%s: %s, %s: %s", alert->source, since, often,
            alert->component, ha_health_severity_name((HaHealthSeverity)alert->severity),
            alert->text && *alert->text ? alert->text : "no details");
        cli_show_field(style, out, i ? "" : "Reported by", text);
    }
}

/* ---- JSON ---- */

static void add_word(JsonBuilder *json, const Hactl__Alert *alert)
{
    json_builder_begin_object(json);
    cli_json_text(json, "source", alert->source);
    cli_json_text(json, "component", alert->component);
    cli_json_text(json, "severity", ha_health_severity_name((HaHealthSeverity)alert->severity));
    cli_json_text(json, "grade", ha_health_grade_name((HaHealthGrade)alert->grade));
    cli_json_text(json, "text", alert->text);
    cli_json_int(json, "since_s", alert->since_s);
    cli_json_known(json, "ended_s", alert->gone_s > 0, alert->gone_s);
    cli_json_int(json, "times", alert->times);
    json_builder_end_object(json);
}

static void add_fault(JsonBuilder *json, const Hactl__ViewNode *node, const CliFault *fault)
{
    const Hactl__Alert *worst = fault->alerts[0];
    json_builder_begin_object(json);
    cli_json_text(json, "node", node->node);
    cli_json_text(json, "component", worst->component);
    cli_json_text(json, "severity", ha_health_severity_name((HaHealthSeverity)worst->severity));
    cli_json_text(json, "grade", ha_health_grade_name((HaHealthGrade)worst->grade));
    cli_json_bool(json, "counts", worst->counts);
    cli_json_bool(json, "acknowledged", worst->acked);
    cli_json_bool(json, "muted", worst->muted);
    cli_json_known(json, "muted_until_s", worst->muted && worst->muted_until_s > 0, worst->muted_until_s);
    json_builder_set_member_name(json, "told_by");
    json_builder_begin_array(json);
    for (gsize i = 0; i < fault->n; i++)
        add_word(json, fault->alerts[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
}

void cli_hardware_json_alerts(JsonBuilder *json, const Hactl__ViewNode *node)
{
    CliFault fault;
    for (gsize at = 0; cli_hardware_next(node, &at, &fault);)
        add_fault(json, node, &fault);
}

void cli_hardware_json_node(JsonBuilder *json, const Hactl__ViewNode *node)
{
    json_builder_begin_object(json);
    cli_json_text(json, "node", node->node);
    cli_json_text(json, "grade", ha_health_grade_name((HaHealthGrade)node->grade));
    cli_json_text(json, "held", node->held);
    json_builder_set_member_name(json, "alerts");
    json_builder_begin_array(json);
    cli_hardware_json_alerts(json, node);
    json_builder_end_array(json);
    json_builder_set_member_name(json, "sensors");
    json_builder_begin_array(json);
    for (gsize i = 0; node->report && i < node->report->n_sensors; i++) {
        const Hactl__ReportSensor *sensor = node->report->sensors[i];
        json_builder_begin_object(json);
        cli_json_text(json, "name", sensor->name);
        cli_json_bool(json, "ok", sensor->ok);
        cli_json_text(json, "reason", sensor->reason);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
}
