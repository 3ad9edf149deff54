/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pool list, show, check */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_list.h"
#include "agent/cli/show/cli_pool.h"
#include "agent/cli/show/cli_pool_named.h"

#include <stdio.h>

static const CliList pools = {"pools", cli_pool_json, cli_pool_show};

static CliExit cmd_pool_list(CliRun *run, GError **error)
{
    return cli_list(run, &pools, error);
}

static CliExit cmd_pool_show(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    if (!result)
        return CLI_EXIT_FAILED;
    const Hactl__ViewPool *named = cli_pool_named_find(result->view, run->options.args[0]);
    g_autofree char *name = named ? cli_pool_named_key(named) : g_strdup(run->options.args[0]);
    if (!cli_pool_is_known(result->view, name)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "pool show: no pool is named '%s', and no VM has a disk there; run 'hactl pool list' to see all pools",
            name);
        return CLI_EXIT_UNKNOWN;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_pool_json_one(json, result->view, name);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_pool_show_one(&run->style, result->view, name, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

static CliExit cmd_pool_check(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    g_autoptr(GString) out = g_string_new(NULL);
    if (!result)
        return CLI_EXIT_FAILED;
    guint problems = cli_pool_check(&run->style, result->view, out);
    if (run->options.json)
        cli_list_print(run, &pools, result->view);
    else
        fputs(out->str, stdout);
    return problems ? CLI_EXIT_WARNINGS : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_pool_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "pool list",
    .arguments = "",
    .summary = "List the named pools and the storage that VMs use, and which hosts reach them",
    .about = "A pool is a server, directory or device that holds disks of the cluster's VMs, or that was added with "
             "'hactl pool add'. It is not a libvirt "
             "storage pool. Hosts probe each pool every 10 seconds. The free space of an LVM pool is shown by "
             "'hactl volume list'.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl pool list\n",
    .run = cmd_pool_list,
};

const CliVerb cmd_verb_pool_show = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "pool show",
    .arguments = "POOL",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a pool's state, latency and free space on each host",
    .about = "The latency is given as median and 95th percentile. The time until the pool is full is estimated "
             "from the last hour.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl pool show nas\n"
                "hactl pool show file:/srv/vms\n",
    .run = cmd_pool_show,
};

const CliVerb cmd_verb_pool_check = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "pool check",
    .arguments = "",
    .summary = "Report storage problems, host by host",
    .about = "The exit status is 11 if there is a problem.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl pool check\n",
    .run = cmd_pool_check,
};
