/* SPDX-License-Identifier: GPL-2.0-or-later */
/* group list, group show: what there is. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_list.h"

#include <stdio.h>

static CliExit cmd_group_list(CliRun *run, GError **error)
{
    static const CliList list = {"groups", cli_group_json_all, cli_group_show_list};
    return cli_list(run, &list, error);
}

static CliExit cmd_group_show(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("group show", error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(HaGroup) group = cli_group_find(result->view, run->options.args[0], error);
    if (!group) {
        g_prefix_error(error, "group show: ");
        return CLI_EXIT_UNKNOWN;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_group_json(json, result->view, group);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_group_show(&run->style, result->view, group, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_group_list = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group list",
    .arguments = "",
    .surplus = "hactl group show {0}",
    .summary = "List the groups and their rules",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group list\n",
    .run = cmd_group_list,
};

const CliVerb cmd_verb_group_show = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group show",
    .arguments = "GROUP",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a group's settings and VMs",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl group show web\n",
    .run = cmd_group_show,
};
