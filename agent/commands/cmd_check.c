/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_findings.h"
#include "agent/cli/show/cli_json.h"

#include <stdio.h>
#include <unistd.h>

static void print_json(const ChkFacts *facts, const GPtrArray *findings)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "node", facts->node);
    json_builder_set_member_name(json, "findings");
    cli_findings_json(json, findings);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit cmd_check(CliRun *run, GError **error)
{
    if (run->options.brief || run->options.timeout_s) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE,
            "check: --brief and --timeout apply only to monitoring; add --format=nagios, or omit them");
        return CLI_EXIT_USAGE;
    }
    if (geteuid() != 0) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_PERMISSION,
            "check: most checks require root privileges; run 'sudo hactl check'");
        return CLI_EXIT_PERMISSION;
    }
    g_autoptr(ChkFacts) facts = cli_findings_collect(CHK_ALL);
    g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL);
    if (run->options.json) {
        print_json(facts, findings);
    } else {
        g_autoptr(GString) out = g_string_new(NULL);
        cli_findings_show(&run->style, findings, out);
        fputs(out->str, stdout);
    }
    return cli_findings_exit(findings);
}

const CliVerb cmd_verb_check = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "check",
    .arguments = "",
    .summary = "Check the configuration, and show how to fix each problem",
    .about = "Checks corosync, Pacemaker, fencing, libvirt, the VM definitions and hactl itself. It examines this "
             "host directly, and the rest of the cluster through Pacemaker and the hosts' reports, so run it on "
             "every host.\n"
             "Each problem ends with its ID, which 'hactl help PROBLEM-ID' explains.\n"
             "The exit status is 11 if there are warnings, and 12 if there are errors.\n"
             "With --format=nagios it is a plugin for Icinga, Checkmk or Zabbix, and exits with 0 (OK), 1 (WARNING), "
             "2 (CRITICAL) or 3 (UNKNOWN). It then reports the problems that 'hactl status' shows, for which "
             "membership in the group hactl-view is enough. Only for root does it add the checks above. See "
             HACTL_DOC_DIR "/monitoring.md.",
    .options =
        (const CliOption[]){
            {"format", CLI_VALUE_TEXT, CLI_AT(format), "nagios", "Behave as a monitoring plugin"},
            {"brief", CLI_VALUE_FLAG, CLI_AT(brief), NULL,
                "With --format: report only the problems of 'hactl status', even for root"},
            CLI_TIMEOUT("With --format: give up after this time (default: 8s, or 50s for root without --brief)"),
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl check\nhactl check --json | jq -r '.findings[] | .id'\nhactl check --format=nagios --brief\n",
    .run = cmd_check,
};
