/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/cli/call/cli_plan.h"
#include "agent/core/ha_core.h"

#include <string.h>

#define EVEN_MEMORY_SINCE "1.0.0"

/* The command that does it, for the eye alone. */
static void print_how(const CliRun *run, const Hactl__Plan *plan)
{
    for (gsize i = 0; i < plan->n_off; i++)
        cli_plan_print_text(
            run, "%s 'hactl drain %s'", i ? ", then" : "Nothing was changed. To apply the plan, run", plan->off[i]);
    if (plan->n_off)
        cli_plan_print_text(run, ", and power off the host%s\n", plan->n_off > 1 ? "s" : "");
}

static CliExit plan_off(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_PLAN_OFF;
    g_autoptr(WireResult) plan = cli_client_plan(&request, "balance", error);
    if (!plan)
        return CLI_EXIT_FAILED;
    CliExit exit = cli_plan_print_dry(run, "power off hosts", plan->plan);
    print_how(run, plan->plan);
    return exit;
}

/* An older leader would never answer the request. */
static gboolean leader_evens_memory(const Hactl__View *view, GError **error)
{
    const Hactl__ViewNode *leader = cli_view_node(view, view->leader);
    const char *version = leader && leader->report ? leader->report->version : NULL;
    if (!version || strverscmp(version, EVEN_MEMORY_SINCE) >= 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "balance: the leader %s runs hactl %s, which is too old for --by; upgrade that host first", leader->node, version);
    return FALSE;
}

/* Scripts have always got the plan, so the result is a member of it. */
static void print_json(const Hactl__Plan *plan, const CliTrack *track)
{
    g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
    cli_json_plan_members(json, plan);
    cli_track_json(json_builder_set_member_name(json, "result"), track);
    cli_json_print(json_builder_end_object(json), TRUE);
}

static CliExit follow(CliRun *run, const Hactl__Plan *plan, CliTrack *track, GError **error)
{
    if (!run->options.json)
        return cli_follow(run, track, error);
    if (!cli_follow_to_end(run, track, error))
        return CLI_EXIT_FAILED;
    print_json(plan, track);
    return cli_follow_conclude(track, error);
}

static CliExit begin(CliRun *run, Hactl__Request *request, const Hactl__Plan *plan, CliTrack *track, GError **error)
{
    g_autoptr(WireResult) before = cli_client_view("balance", error);
    if (!before || (request->kind == HA_REQUEST_EVEN_MEMORY && !leader_evens_memory(before->view, error)))
        return CLI_EXIT_FAILED;
    cli_track_before(track, before->view);
    cli_plan_print(run, "balance", plan);
    cli_interrupt_catch();
    if (!cli_client_request(request, NULL, "balance", error))
        return CLI_EXIT_FAILED;
    if (run->options.wait)
        return follow(run, plan, track, error);
    cli_plan_print_text(run, "balance: started; run 'hactl status --watch' to follow it\n");
    if (run->options.json)
        print_json(plan, track);
    return CLI_EXIT_DONE;
}

static CliExit cmd_balance(CliRun *run, GError **error)
{
    const char *by = run->options.balance_by;
    if (by && g_ascii_strcasecmp(by, "memory") != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "balance: invalid value \"%s\" for --by; use --by=memory, or omit it to balance by the load of all "
            "resources",
            by);
        return CLI_EXIT_USAGE;
    }
    if (by && run->options.plan_off) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "balance: --by and --plan-off exclude each other; omit one");
        return CLI_EXIT_USAGE;
    }
    if (run->options.plan_off)
        return plan_off(run, error);
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = by ? HA_REQUEST_EVEN_MEMORY : HA_REQUEST_BALANCE;
    g_autoptr(WireResult) plan = cli_client_plan(&request, "balance", error);
    if (!plan)
        return CLI_EXIT_FAILED;
    if (run->options.dry_run)
        return cli_plan_print_dry(run, "balance", plan->plan);
    g_autoptr(CliTrack) track = cli_track_new(CLI_TRACK_BALANCE, "cluster", NULL, plan->plan, cli_interrupt_now_ms());
    if (plan->plan->n_moves > 0)
        return begin(run, &request, plan->plan, track, error);
    cli_track_end(track, CLI_TRACK_DONE, track->begun_ms);
    cli_plan_print(run, "balance", plan->plan);
    if (run->options.json)
        print_json(plan->plan, track);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_balance = {
    .subject = CLI_SUBJECT_VMS,
    .name = "balance",
    .arguments = "",
    .summary = "Balance the load of the hosts now",
    .about = "Shows a plan, and then migrates VMs away from hosts that are short of memory, disk bandwidth or network "
             "bandwidth. If there are none, it evens out the CPU load as far as that lessens contention, "
             "preferring VMs that migrate quickly. Groups with balance=never are left alone. The leader also balances automatically, but more "
             "cautiously; see BALANCING in hactl(8).\n"
             "The command follows the migrations. The exit status is 3 if one of them did not take place. After Ctrl-C "
             "they continue.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show the migrations and the figures behind them, and change nothing"),
            {"by", CLI_VALUE_TEXT, CLI_AT(balance_by), "memory", "Even out the VMs' configured memory instead"},
            {"plan-off", CLI_VALUE_FLAG, CLI_AT(plan_off), NULL,
                "Only show which hosts could be powered off for the next eight hours, and which VMs would have to "
                "move"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl balance --dry-run\n"
                "hactl balance\n"
                "hactl balance --by memory\n"
                "hactl balance --plan-off\n",
    .run = cmd_balance,
};
