/* SPDX-License-Identifier: GPL-2.0-or-later */
/* alert: what warns of hosts' hardware, seen, raised and dealt with by hand. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_hardware.h"
#include "agent/cli/call/cli_plan.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>
#include <string.h>

/* ---- look ---- */

/* @ret_node: NULL when none was named. Returns: (transfer full) a view; NULL with the reason. */
static WireResult *look(const CliRun *run, const Hactl__ViewNode **ret_node, GError **error)
{
    WireResult *result = cli_client_view(run->verb->name, error);
    *ret_node = NULL;
    if (!result || run->options.n_args == 0)
        return result;
    *ret_node = cli_view_check_node(result->view, run->options.args[0], error);
    if (*ret_node)
        return result;
    g_prefix_error(error, "%s: ", run->verb->name);
    wire_result_free(result);
    return NULL;
}

static void print_alerts_json(const Hactl__View *view, const Hactl__ViewNode *node)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "alerts");
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!node || node == view->nodes[i])
            cli_hardware_json_alerts(json, view->nodes[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit cmd_alert_list(CliRun *run, GError **error)
{
    const Hactl__ViewNode *node;
    g_autoptr(WireResult) result = look(run, &node, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (run->options.json) {
        print_alerts_json(result->view, node);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_hardware_table(&run->style, result->view, node, out);
    fputs(out->len || run->options.no_headings ? out->str : "no alerts\n", stdout);
    return CLI_EXIT_DONE;
}

static gboolean is_named(const CliFault *fault, const char *component)
{
    gsize len = component ? strlen(component) : 0;
    for (gsize i = 0; i < fault->n; i++)
        if (!len || g_ascii_strncasecmp(fault->alerts[i]->component, component, len) == 0)
            return TRUE;
    return FALSE;
}

static CliExit cmd_alert_show(CliRun *run, GError **error)
{
    const Hactl__ViewNode *node;
    g_autoptr(WireResult) result = look(run, &node, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (run->options.json) {
        print_alerts_json(result->view, node);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    CliFault fault;
    for (gsize at = 0; cli_hardware_next(node, &at, &fault);)
        if (is_named(&fault, run->options.args[1])) {
            g_string_append(out, out->len ? "\n" : "");
            cli_hardware_fault(&run->style, node, &fault, result->view->time_s, out);
        }
    if (!out->len) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "alert show: %s has no such alert; run 'hactl alert list' to see all alerts", node->node);
        return CLI_EXIT_UNKNOWN;
    }
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

/* ---- by hand ---- */

static void print_done(const CliRun *run, const char *text)
{
    if (!run->options.json) {
        printf("%s\n", text);
        return;
    }
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "verb", run->verb->name);
    cli_json_text(json, "node", run->options.args[0]);
    cli_json_text(json, "text", text);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit ask(CliRun *run, Hactl__Request *request, GError **error)
{
    g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, run->options.args[0]);
    g_autofree char *answer = cli_client_ask(request, NULL, title, error);
    if (!answer)
        return CLI_EXIT_FAILED;
    print_done(run, answer);
    return CLI_EXIT_DONE;
}

/* An alert that names its component alone. */
static CliExit change(CliRun *run, HaRequestKind kind, gboolean force, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    Hactl__Alert alert = HACTL__ALERT__INIT;
    request.kind = kind;
    request.node = run->options.args[0];
    request.has_force = request.force = force;
    request.has_for_s = run->options.for_s > 0;
    request.for_s = run->options.for_s;
    alert.component = run->options.args[1];
    alert.source = run->options.source ? run->options.source : (char *)"";
    if (!alert.component)
        alert.component = (char *)"";
    request.alert = run->options.n_args > 1 || run->options.source ? &alert : NULL;
    return ask(run, &request, error);
}

static CliExit cmd_alert_clear(CliRun *run, GError **error)
{
    return change(run, HA_REQUEST_ALERT_CLEAR, FALSE, error);
}

static CliExit cmd_alert_ack(CliRun *run, GError **error)
{
    return change(run, HA_REQUEST_ALERT_ACK, FALSE, error);
}

static CliExit cmd_alert_mute(CliRun *run, GError **error)
{
    return change(run, HA_REQUEST_ALERT_MUTE, FALSE, error);
}

static CliExit cmd_alert_unmute(CliRun *run, GError **error)
{
    return change(run, HA_REQUEST_ALERT_MUTE, TRUE, error);
}

static gboolean read_severity(const char *word, HaHealthSeverity *ret_severity, GError **error)
{
    for (HaHealthSeverity severity = HA_SEVERITY_INFO; word && severity <= HA_SEVERITY_CRITICAL; severity++)
        if (g_str_equal(word, ha_health_severity_name(severity))) {
            *ret_severity = severity;
            return TRUE;
        }
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "alert raise: %s%s; use --severity info, warning or critical",
        word ? "invalid severity " : "no severity given", word ? word : "");
    return FALSE;
}

static CliExit cmd_alert_raise(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    HaHealthSeverity severity;
    if (!read_severity(options->severity, &severity, error))
        return CLI_EXIT_USAGE;
    Hactl__Request request = HACTL__REQUEST__INIT;
    Hactl__Alert alert = HACTL__ALERT__INIT;
    request.kind = HA_REQUEST_ALERT_RAISE;
    request.node = options->args[0];
    request.alert = &alert;
    alert.component = options->component ? options->component : (char *)"hardware";
    alert.source = options->source ? options->source : (char *)"admin";
    alert.text = options->text ? options->text : (char *)"";
    alert.severity = severity;
    alert.grade = ha_alert_grade_of(severity);
    if (!options->dry_run)
        return ask(run, &request, error);
    g_autofree char *title = g_strdup_printf("alert raise %s", request.node);
    g_autoptr(WireResult) plan = cli_client_plan(&request, title, error);
    if (!plan)
        return CLI_EXIT_FAILED;
    return cli_plan_print_dry(run, title, plan->plan);
}

const CliVerb cmd_verb_alert_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert list",
    .arguments = "[NODE]",
    .args_max = 1,
    .summary = "List the hardware alerts",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert list\nhactl alert list node3 --json\n",
    .run = cmd_alert_list,
};

const CliVerb cmd_verb_alert_show = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert show",
    .arguments = "NODE [PART]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Show the details of a host's hardware alerts",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert show node3\nhactl alert show node3 memory\n",
    .run = cmd_alert_show,
};

const CliVerb cmd_verb_alert_raise = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert raise",
    .arguments = "NODE --severity SEVERITY",
    .args_min = 1,
    .args_max = 1,
    .summary = "Raise a hardware alert by hand or from a script",
    .about = "The alert stays until it is cleared.",
    .options =
        (const CliOption[]){
            {"severity", CLI_VALUE_TEXT, CLI_AT(severity), "SEVERITY",
                "critical: migrate away the VMs of groups with alert=evacuate; warning: avoid placing VMs on the "
                "host; info: only report it"},
            {"component", CLI_VALUE_TEXT, CLI_AT(component), "PART",
                "The affected part, such as \"memory DIMM 8\" or \"fan 2\" (default: hardware)"},
            {"source", CLI_VALUE_TEXT, CLI_AT(source), "SOURCE", "Who reports the fault (default: admin)"},
            {"text", CLI_VALUE_TEXT, CLI_AT(text), "TEXT", "A description, such as a ticket number"},
            CLI_DRY_RUN("Show which VMs would migrate where, and change nothing"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert raise node3 --severity critical --dry-run\n"
                "hactl alert raise node3 --severity critical --component 'memory DIMM 8'\n",
    .run = cmd_alert_raise,
};

const CliVerb cmd_verb_alert_clear = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert clear",
    .arguments = "NODE [PART]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Clear hardware alerts after a repair",
    .about = "Without PART it clears all alerts of the host. It is refused while a sensor still reports the fault.",
    .options =
        (const CliOption[]){
            {"source", CLI_VALUE_TEXT, CLI_AT(source), "SOURCE", "Clear only the alerts from this source"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert clear node3\nhactl alert clear node3 memory\nhactl alert clear node3 --source nagios\n",
    .run = cmd_alert_clear,
};

const CliVerb cmd_verb_alert_ack = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert ack",
    .arguments = "NODE [PART]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Acknowledge a hardware alert",
    .about = "When several hosts raise alerts at once, hactl suspects a common cause and migrates nothing. "
             "Acknowledging a host's alert lets its VMs migrate.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert ack node3\n",
    .run = cmd_alert_ack,
};

const CliVerb cmd_verb_alert_mute = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert mute",
    .arguments = "NODE [PART]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Ignore a hardware alert",
    .about = "A muted alert does not affect the host's grade, so the host is not evacuated for it. 'hactl status' and "
             "'hactl check' still report a muted critical alert. Alerts about other parts are not muted.",
    .options =
        (const CliOption[]){
            {"for", CLI_VALUE_DURATION, CLI_AT(for_s), "DURATION",
                "End the mute after this time: 30m, 2h, 7d (default: at 'hactl alert unmute')"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert mute node3 'fan 2'\nhactl alert mute node3 --for 2h\n",
    .run = cmd_alert_mute,
};

const CliVerb cmd_verb_alert_unmute = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "alert unmute",
    .arguments = "NODE [PART]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Stop ignoring a hardware alert",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl alert unmute node3 'fan 2'\n",
    .run = cmd_alert_unmute,
};
