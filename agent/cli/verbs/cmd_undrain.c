/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/verbs/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/verbs/cli_follow.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/verbs/cli_plan.h"

static CliExit cmd_undrain(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_UNDRAIN;
    request.node = run->options.args[0];
    request.has_returning = request.returning = run->options.returning;
    g_autofree char *title = g_strdup_printf("undrain %s", request.node);
    g_autoptr(WireResult) plan = cli_client_plan(&request, title, error);
    if (!plan)
        return CLI_EXIT_FAILED;
    if (run->options.dry_run)
        return cli_plan_print_dry(run, title, plan->plan);
    if (run->options.returning)
        cli_plan_print(run, title, plan->plan);
    cli_interrupt_catch();
    if (!cli_client_request(&request, NULL, title, error))
        return CLI_EXIT_FAILED;
    if (!run->options.wait)
        return cli_plan_print_begun(run, "undrain", request.node, plan->plan);
    CliJobKind kind = run->options.returning ? CLI_JOB_RETURN : CLI_JOB_UNDRAIN;
    g_autoptr(CliJob) job =
        cli_job_new(kind, request.node, NULL, run->options.returning ? plan->plan : NULL, cli_interrupt_now_ms());
    return cli_follow(run, job, error);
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
            CLI_DRY_RUN("Show the plan, and change nothing"),
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl undrain node3\n"
                "hactl undrain node3 --return\n",
    .run = cmd_undrain,
};
