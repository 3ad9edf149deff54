/* SPDX-License-Identifier: GPL-2.0-or-later */
/* health judge: what a recorded output of a hardware tool means. Asks no hactld. */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/health/hr_read.h"

#include <stdio.h>

static CliColour colour_of(HaHealthGrade grade)
{
    static const CliColour colours[] = {CLI_DIM, CLI_GOOD, CLI_WARN, CLI_WARN, CLI_BAD};
    return colours[grade];
}

static void add_alert(JsonBuilder *json, const HaHealthAlert *alert)
{
    json_builder_begin_object(json);
    cli_json_text(json, "component", alert->component);
    cli_json_text(json, "severity", ha_health_severity_name(alert->severity));
    cli_json_text(json, "grade", ha_health_grade_name(alert->grade));
    cli_json_text(json, "value", alert->value);
    cli_json_text(json, "reason", alert->reason);
    json_builder_end_object(json);
}

static void print_json(const HaHealthVerdict *verdict)
{
    static const HaHealthAlert none = {.reason = (char *)"no fault was found"};
    const HaHealthAlert *worst = verdict->alerts->len ? verdict->alerts->pdata[0] : &none;
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "grade", ha_health_grade_name(verdict->grade));
    cli_json_text(json, "severity", ha_health_severity_name(worst->severity));
    cli_json_text(json, "component", worst->component);
    cli_json_text(json, "value", worst->value);
    cli_json_text(json, "reason", worst->reason);
    json_builder_set_member_name(json, "alerts");
    json_builder_begin_array(json);
    for (guint i = 0; i < verdict->alerts->len; i++)
        add_alert(json, verdict->alerts->pdata[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static void print_text(const CliRun *run, const HaHealthVerdict *verdict)
{
    static const char *const meanings[] = {
        "no usable readings, so the health cannot be determined",
        "no action is needed",
        "monitor the host, but its VMs can stay",
        "place no new VMs on the host, and drain it when convenient",
        "the host may fail at any time, so migrate its VMs to other hosts",
    };
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_style_append(&run->style, out, colour_of(verdict->grade), "%s", ha_health_grade_name(verdict->grade));
    g_string_append_printf(out, ": %s\n", meanings[verdict->grade]);
    cli_table_column(table, "COMPONENT", CLI_COLUMN_LEFT);
    cli_table_column(table, "SEVERITY", CLI_COLUMN_LEFT);
    cli_table_column(table, "GRADE", CLI_COLUMN_LEFT);
    cli_table_column(table, "REASON", CLI_COLUMN_WRAP);
    for (guint i = 0; i < verdict->alerts->len; i++) {
        const HaHealthAlert *alert = verdict->alerts->pdata[i];
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, alert->component);
        cli_table_cell(table, CLI_PLAIN, ha_health_severity_name(alert->severity));
        cli_table_cell(table, colour_of(alert->grade), ha_health_grade_name(alert->grade));
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%s: %s", alert->reason, alert->value));
    }
    cli_table_append(table, out, 0);
    fputs(out->str, stdout);
}

/* Exit status 11: degraded; 12: failing. */
static CliExit cmd_health_judge(CliRun *run, GError **error)
{
    const char *source = run->options.args[0], *path = run->options.args[1];
    if (!hr_read_known(source)) {
        g_autofree char *names = hr_read_sources();
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "health judge: unknown source '%s'; use one of: %s", source, names);
        return CLI_EXIT_USAGE;
    }
    g_autoptr(GError) why = NULL;
    g_autoptr(GPtrArray) readings = hr_read(source, path, &why);
    if (!readings) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "health judge: cannot read %s as %s data: %s",
            g_str_equal(path, "-") ? "standard input" : path, source, why->message);
        return CLI_EXIT_FAILED;
    }
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    if (run->options.json)
        print_json(verdict);
    else
        print_text(run, verdict);
    return verdict->grade == HA_GRADE_FAILING    ? CLI_EXIT_ERRORS
           : verdict->grade == HA_GRADE_DEGRADED ? CLI_EXIT_WARNINGS
                                                 : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_health_judge = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "health judge",
    .arguments = "SOURCE FILE",
    .args_min = 2,
    .args_max = 2,
    .summary = "Grade the saved output of a hardware monitoring tool",
    .about =
        "Shows the grade that a host would get, and the reason for each component. It needs no cluster and "
        "changes nothing. FILE is a file, a copy of a directory in /sys, or - for standard input. SOURCE says "
        "what it contains:\n"
        "  smartctl      smartctl --json -x DEVICE\n"
        "  ipmi-sensors  ipmi-sensors --output-sensor-state, ipmitool sensor,\n"
        "                or ipmitool sdr elist\n"
        "  ipmi-sel      ipmi-sel --output-event-state, or ipmitool sel elist\n"
        "  redfish       a Redfish resource, log entry or event\n"
        "  edac          /sys/devices/system/edac/mc, or 'grep -r .' in it\n"
        "  rasdaemon     ras-mc-ctl --summary, ras-mc-ctl --errors, or mcelog\n"
        "  kmsg          /dev/kmsg, dmesg, or journalctl -k\n"
        "  sensors       sensors -j\n"
        "  network       /proc/net/bonding/BOND, or a copy of /sys/class/net/INTERFACE\n"
        "  alertmanager  the body of Alertmanager's webhook, version 4\n"
        "Ambiguous dates are read month first, as LC_ALL=C prints them. The exit status "
        "is 0 for healthy, watch and unknown, 11 for degraded, and 12 for failing. See " HACTL_DOC_DIR "/health.md.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "smartctl --json -x /dev/sda | hactl health judge smartctl -\n"
                "ipmitool sel elist | hactl health judge ipmi-sel -\n"
                "hactl health judge edac /sys/devices/system/edac/mc --json\n",
    .run = cmd_health_judge,
};
