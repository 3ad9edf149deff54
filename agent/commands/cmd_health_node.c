/* SPDX-License-Identifier: GPL-2.0-or-later */
/* health: the hardware of the hosts, as their sensors see it. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_hardware.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>

static void print_json(const Hactl__View *view, const Hactl__ViewNode *node)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "nodes");
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!node || node == view->nodes[i])
            cli_hardware_json_node(json, view->nodes[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

/* "5 sensors; not working: ipmi-sel (REASON)" */
static char *sensors_words(const Hactl__ViewNode *node)
{
    gsize n = node->report ? node->report->n_sensors : 0;
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "%" G_GSIZE_FORMAT " sensor%s", n, n == 1 ? "" : "s");
    guint broken = 0;
    for (gsize i = 0; i < n; i++) {
        const Hactl__ReportSensor *sensor = node->report->sensors[i];
        if (!sensor->ok)
            g_string_append_printf(text, "%s%s (%s)", broken++ ? ", " : "; not working: ", sensor->name,
                sensor->reason ? sensor->reason : "no reason given");
    }
    return g_string_free(text, FALSE);
}

static void print_table(const CliRun *run, const Hactl__View *view, const Hactl__ViewNode *node)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "GRADE", CLI_COLUMN_LEFT);
    cli_table_column(table, "SENSORS", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *one = view->nodes[i];
        if (node && node != one)
            continue;
        HaHealthGrade grade = (HaHealthGrade)one->grade;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, one->node);
        cli_table_cell(table, cli_hardware_colour(grade), ha_health_grade_name(grade));
        cli_table_take(table, CLI_PLAIN, sensors_words(one));
    }
    cli_table_append(table, out, 0);
    gsize len = out->len;
    cli_hardware_table(&run->style, view, node, out);
    if (out->len > len)
        g_string_insert_c(out, (gssize)len, '\n');
    if (node && node->held) {
        g_autofree char *held = cli_show_wrap(&run->style, node->held, 0);
        g_string_append_printf(out, "\nIts VMs are not being evacuated: %s\n", held);
    }
    fputs(out->str, stdout);
}

/* Exit status 11: a host is degraded; 12: one is failing. */
static CliExit cmd_health(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("health", error);
    const Hactl__ViewNode *node = NULL;
    if (!result)
        return CLI_EXIT_FAILED;
    if (run->options.n_args && !(node = cli_view_check_node(result->view, run->options.args[0], error))) {
        g_prefix_error(error, "health: ");
        return CLI_EXIT_UNKNOWN;
    }
    if (run->options.json)
        print_json(result->view, node);
    else
        print_table(run, result->view, node);
    guint32 worst = node ? node->grade : 0;
    for (gsize i = 0; !node && i < result->view->n_nodes; i++)
        worst = MAX(worst, result->view->nodes[i]->grade);
    return worst == HA_GRADE_FAILING ? CLI_EXIT_ERRORS : worst == HA_GRADE_DEGRADED ? CLI_EXIT_WARNINGS : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_health = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "health",
    .arguments = "[NODE]",
    .args_max = 1,
    .summary = "Show the hardware health of the hosts",
    .about = "Shows each host's grade, sensors and alerts. The exit status is 11 if a host is degraded, and 12 if "
             "one is failing.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl health\nhactl health node3\n",
    .run = cmd_health,
};
