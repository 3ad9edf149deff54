/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_list.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>

static CliExit cmd_node_list(CliRun *run, GError **error)
{
    static const CliList list = {"nodes", cli_json_nodes, cli_show_nodes};
    return cli_list(run, &list, error);
}

CliExit cmd_node_show(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("node show", error);
    if (!result)
        return CLI_EXIT_FAILED;
    const Hactl__ViewNode *node = cli_view_check_node(result->view, run->options.args[0], error);
    if (!node) {
        g_prefix_error(error, "node show: ");
        return CLI_EXIT_UNKNOWN;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        g_autoptr(GPtrArray) jobs = cli_view_jobs_on(result->view, node->node);
        cli_json_node_members(json_builder_begin_object(json), node);
        cli_jobs_json(json, jobs);
        json_builder_end_object(json);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_node(&run->style, result->view, node, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_node_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node list",
    .arguments = "",
    .surplus = "hactl node show {0}",
    .summary = "List the hosts with their state and load",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl node list\nhactl node list --no-headings\n",
    .run = cmd_node_list,
};

const CliVerb cmd_verb_node_show = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node show",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a host's state, load, storage, bridges and VMs",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl node show node3\n",
    .run = cmd_node_show,
};
