/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/call/cli_hosts.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/call/cli_plan.h"
#include "agent/commands/support/cli_site.h"

#include <stdio.h>

static CliExit cmd_undrain(CliRun *run, GError **error)
{
    g_autofree char *title = cli_site_title(run);
    g_autoptr(WireResult) result = cli_client_view(title, error);
    const Hactl__View *view = result ? result->view : NULL;
    if (!view || (run->options.site && (!cli_site_expand(run, view, error) || !cli_site_supported(view, title, error))))
        return CLI_EXIT_FAILED;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_UNDRAIN;
    request.node = run->options.args[0];
    request.nodes = run->options.args + 1;
    request.n_nodes = run->options.n_args - 1;
    request.has_returning = request.returning = run->options.returning;
    g_autoptr(WireResult) plan = cli_client_plan(&request, title, error);
    if (!plan)
        return CLI_EXIT_FAILED;
    CliExit verdict = run->options.returning ? cli_plan_print_hosts(run, CLI_TRACK_RETURN, title, plan->plan, view)
                      : run->options.dry_run ? cli_plan_print_dry(run, title, plan->plan)
                                             : CLI_EXIT_DONE;
    if (run->options.dry_run)
        return verdict;
    if (run->options.json && plan->plan->why)
        fprintf(stderr, "%s\n", plan->plan->why);
    cli_interrupt_catch();
    if (!cli_client_request(&request, NULL, title, error))
        return CLI_EXIT_FAILED;
    if (!run->options.wait) {
        cli_hosts_print_begun(run, CLI_TRACK_RETURN, plan->plan, view);
        return CLI_EXIT_DONE;
    }
    return run->options.returning ? cli_hosts_follow(run, CLI_TRACK_RETURN, plan->plan, view, error)
                                  : cli_hosts_follow(run, CLI_TRACK_UNDRAIN, NULL, view, error);
}

const CliVerb cmd_verb_undrain = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "undrain",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Put a host back into service, or cancel its drain",
    .about = "Running migrations of the drain are canceled, and VMs that the drain shut down are started again.",
    .options =
        (const CliOption[]){
            {"return", CLI_VALUE_FLAG, CLI_AT(returning), NULL, "Also migrate back the VMs that the drain moved away"},
            {"site", CLI_VALUE_TEXT, CLI_AT(site), "SITE", "Put all hosts of this site back into service, instead of one NODE"},
            CLI_DRY_RUN("Show the plan, and change nothing"),
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl undrain node3\n"
                "hactl undrain node3 --return\n"
                "hactl undrain --site rack-a --return\n",
    .site_for_nodes = TRUE,
    .run = cmd_undrain,
};
