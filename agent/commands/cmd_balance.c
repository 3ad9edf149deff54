/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_json.h"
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
static gboolean leader_evens_memory(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("balance", error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        const char *version = node->report ? node->report->version : NULL;
        if (g_strcmp0(node->node, result->view->leader) == 0 && version && strverscmp(version, EVEN_MEMORY_SINCE) < 0) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
                "balance: the leader %s runs hactl %s, which is too old for --by; upgrade that host first", node->node,
                version);
            return FALSE;
        }
    }
    return result != NULL;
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
    if (run->options.dry_run || plan->plan->n_moves == 0)
        return cli_plan_print_dry(run, "balance", plan->plan);
    if (by && !leader_evens_memory(error))
        return CLI_EXIT_FAILED;
    cli_plan_print(run, "balance", plan->plan);
    g_autofree char *answer = cli_client_ask(&request, NULL, "balance", error);
    if (!answer)
        return CLI_EXIT_FAILED;
    cli_plan_print_text(run, "balance: started; run 'hactl status --watch' to follow it\n");
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_json_plan(json, plan->plan);
        cli_json_print(json, TRUE);
    }
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_balance = {
    .subject = CLI_SUBJECT_VMS,
    .name = "balance",
    .arguments = "",
    .summary = "Balance the load of the hosts now",
    .about = "Shows a plan, and then migrates VMs away from hosts that are short of memory, disk bandwidth or network "
             "bandwidth. If there are none, it evens out the CPU load, preferring VMs that migrate "
             "quickly. Groups with balance=never are left alone. The leader also balances automatically, but more "
             "cautiously; see BALANCING in hactl(8).",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show the migrations and the figures behind them, and change nothing"),
            {"by", CLI_VALUE_TEXT, CLI_AT(balance_by), "memory", "Even out the VMs' configured memory instead"},
            {"plan-off", CLI_VALUE_FLAG, CLI_AT(plan_off), NULL,
                "Only show which hosts could be powered off for the next eight hours, and which VMs would have to "
                "move"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl balance --dry-run\n"
                "hactl balance\n"
                "hactl balance --by memory\n"
                "hactl balance --plan-off\n",
    .run = cmd_balance,
};
