/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/call/cli_hosts.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/call/cli_plan.h"
#include "agent/commands/support/cli_site.h"
#include "agent/commands/support/cli_suspend.h"
#include "agent/cli/cli_view.h"
#include "agent/wire/wire_text.h"
#include "agent/core/util/ha_types.h"

#include <string.h>

/* Tickets are pasted with what came along: the others get one line. Returns: (transfer full). */
static char *reason_of(const CliRun *run, GError **error)
{
    g_autofree char *clean = cli_format_clean(run->options.reason);
    if (*clean && strlen(clean) <= WIRE_LABEL_MAX)
        return g_steal_pointer(&clean);
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "drain: --reason %s",
        *clean ? "is longer than 255 bytes; shorten it, for example to a ticket number"
               : "is empty; give a short reason, or omit the option");
    return NULL;
}

/* "web1,db 2" names two VMs, unless one is called so. Returns: (transfer full) char*, borrowed from @view; NULL: one of
 * them is none. */
static GPtrArray *restarts_of(const CliRun *run, const Hactl__View *view, GError **error)
{
    g_autoptr(GPtrArray) vms = g_ptr_array_new();
    for (char *const *word = run->options.restarts; word && *word; word++) {
        g_auto(GStrv) names = cli_view_vm(view, *word) ? g_strsplit(*word, "\n", 1) : g_strsplit(*word, ",", 0);
        for (char **name = names; *name; name++) {
            const Hactl__ViewVm *vm = cli_view_check_vm(view, *name, error);
            if (!vm) {
                g_prefix_error(error, "drain: --restart: ");
                return NULL;
            }
            if (!g_ptr_array_find(vms, vm->name, NULL))
                g_ptr_array_add(vms, vm->name);
        }
    }
    return g_steal_pointer(&vms);
}

/* @reason: nullable. The request borrows it, @restarts, and what @run has. */
static Hactl__Request drain_request(const CliRun *run, char *reason, const GPtrArray *restarts)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_DRAIN;
    request.node = run->options.args[0];
    request.nodes = run->options.args + 1;
    request.n_nodes = run->options.n_args - 1;
    request.why = reason;
    request.has_restart = request.restart = run->options.restart;
    request.vms = (char **)restarts->pdata;
    request.n_vms = restarts->len;
    request.has_copies = request.copies = run->options.copy_storage;
    request.has_suspends_rules = request.suspends_rules = run->options.suspend_rules;
    if (run->options.deadline_s > 0) {
        request.has_deadline_s = TRUE;
        request.deadline_s = g_get_real_time() / G_USEC_PER_SEC + run->options.deadline_s;
    }
    return request;
}

static gboolean is_drained(const Hactl__ViewNode *node)
{
    HaDrainState drain = cli_view_drain(node);
    return drain == HA_DRAIN_MOVING || drain == HA_DRAIN_SETTLING || drain == HA_DRAIN_DONE;
}

/* Under way, and nothing new is asked of it: only watch. A partial drain is asked for again, so that it is tried again.
 */
static gboolean is_rejoin(const CliRun *run, const Hactl__View *view)
{
    for (guint i = 0; i < run->options.n_args; i++)
        if (!is_drained(cli_view_node(view, run->options.args[i])))
            return FALSE;
    return !run->options.restart && !run->options.restarts && !run->options.copy_storage &&
           !run->options.suspend_rules && run->options.deadline_s == 0 && !run->options.reason;
}

static void print_begun_before(const CliRun *run, const Hactl__View *view)
{
    for (guint i = 0; i < run->options.n_args; i++) {
        const Hactl__ViewNode *node = cli_view_node(view, run->options.args[i]);
        gboolean done = node->drain == HA_DRAIN_DONE, follows = run->options.wait && !run->options.dry_run && !done;
        if (is_drained(node))
            cli_plan_print_text(run, "%s is already %s (requested by %s%s%s)%s\n", node->node,
                done ? "drained" : "being drained", node->drain_by ? node->drain_by : "an administrator",
                node->drain_why ? ", " : "", node->drain_why ? node->drain_why : "",
                follows ? ", following its progress" : "");
    }
}

static CliExit rejoin(CliRun *run, const Hactl__View *view, GError **error)
{
    if (run->options.wait)
        return cli_hosts_follow(run, CLI_TRACK_DRAIN, NULL, view, error);
    cli_hosts_print_begun(run, CLI_TRACK_DRAIN, NULL, view);
    return CLI_EXIT_DONE;
}

static CliExit begin(CliRun *run, const char *title, const Hactl__View *view, GError **error)
{
    g_autofree char *reason = run->options.reason ? reason_of(run, error) : NULL;
    if (run->options.reason && !reason)
        return CLI_EXIT_USAGE;
    if (run->options.suspend_rules && !cli_suspend_supported(view, title, error))
        return CLI_EXIT_REFUSED;
    g_autoptr(GPtrArray) restarts = restarts_of(run, view, error);
    if (!restarts)
        return CLI_EXIT_UNKNOWN;
    Hactl__Request request = drain_request(run, reason, restarts);
    g_autoptr(WireResult) plan = request.copies && !run->options.dry_run ? cli_plan_at_rest(&request, title, error)
                                                                         : cli_client_plan(&request, title, error);
    if (!plan)
        return CLI_EXIT_FAILED;
    CliExit verdict = cli_plan_print_hosts(run, CLI_TRACK_DRAIN, title, plan->plan, view);
    if (run->options.dry_run)
        return verdict;
    cli_interrupt_catch();
    if (!cli_client_request(&request, NULL, title, error))
        return CLI_EXIT_FAILED;
    if (run->options.wait)
        return cli_hosts_follow(run, CLI_TRACK_DRAIN, plan->plan, view, error);
    cli_hosts_print_begun(run, CLI_TRACK_DRAIN, plan->plan, view);
    return CLI_EXIT_DONE;
}

static CliExit cmd_drain(CliRun *run, GError **error)
{
    g_autofree char *title = cli_site_title(run);
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result || !cli_site_expand(run, result->view, error))
        return CLI_EXIT_FAILED;
    for (guint i = 0; i < run->options.n_args; i++) {
        if (cli_view_check_node(result->view, run->options.args[i], error))
            continue;
        g_prefix_error(error, "drain: ");
        return CLI_EXIT_UNKNOWN;
    }
    print_begun_before(run, result->view);
    if (!run->options.dry_run && is_rejoin(run, result->view)) {
        cli_interrupt_catch();
        return rejoin(run, result->view, error);
    }
    return begin(run, title, result->view, error);
}

const CliVerb cmd_verb_drain = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "drain",
    .arguments = "NODE...",
    .args_min = 1,
    .args_max = HA_NODES_MAX,
    .summary = "Migrate all VMs off a host, and put it in standby",
    .about = "Shows a plan, and then migrates the VMs live. A VM that cannot migrate keeps running, and is listed "
             "with the reason and a remedy; the exit status is then 3. VMs of groups with evacuation=stop are shut "
             "down last, and stay off until 'hactl undrain'. The host stays in standby across reboots. "
             "Jobs that run on the host are listed. The drain waits only for those that keep a VM from "
             "migrating, such as a backup.\n"
             "Several hosts are drained together by one plan, which does not begin unless their VMs fit on the "
             "remaining hosts. --site, instead of host names, does so for all hosts of a site.\n"
             "After Ctrl-C the drain continues. Run the same command to follow it again, or 'hactl undrain NODE' "
             "to cancel it.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show each VM's target, size and estimated time, and what blocks the drain; change nothing"),
            {"site", CLI_VALUE_TEXT, CLI_AT(site), "SITE", "Drain all hosts of this site: the VMs migrate to other sites"},
            {"restart", CLI_VALUE_RESTART, CLI_AT(restart), NULL,
                "Stop the VMs that cannot migrate live, and start them elsewhere. --restart=VM,VM allows that for "
                "these VMs only"},
            {"copy-storage", CLI_VALUE_FLAG, CLI_AT(copy_storage), NULL,
                "Also copy local disks. Such VMs stay on their new host after 'undrain --return'"},
            CLI_SUSPEND_RULES,
            {"deadline", CLI_VALUE_DURATION, CLI_AT(deadline_s), "DURATION",
                "Start no further migration after this time: 90s, 5m, 1h30m"},
            {"reason", CLI_VALUE_TEXT, CLI_AT(reason), "TEXT",
                "A note for other admins, shown by 'status', 'node show' and 'events'"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl drain node3 --dry-run\n"
                "hactl drain node3\n"
                "hactl drain node3 --restart=db1,db2\n"
                "hactl drain node3 --suspend-rules\n"
                "hactl drain node3 --deadline 30m --wait=no\n"
                "hactl drain node3 --reason 'RAM, ticket 4711'\n"
                "hactl drain node1 node2\n"
                "hactl drain --site rack-a\n",
    .site_for_nodes = TRUE,
    .run = cmd_drain,
};
