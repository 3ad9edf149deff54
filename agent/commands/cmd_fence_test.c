/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl fence test NODE. Asked of Pacemaker's fencer from here rather than through the leader: the leader may be the
 * very host that is to be switched off, and whoever typed this has to hear how it went.
 */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/ops/setup/cli_fence_end.h"
#include "agent/ops/setup/cli_fence_guard.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/setup/cli_fence_used.h"
#include "agent/cli/show/cli_power.h"
#include "agent/base/io_run.h"

#include <stdio.h>

#define FENCE_S 120
#define ALL_DEVICES_MS 1800000U /* Pacemaker allows FENCE_S for each device and action, and ends the request itself */
#define BACK_DEFAULT_S 600
#define LOOK_MS 1000

/* @ret_joined: the number of its hactld: another one is there after the boot. */
static gboolean check(const CliRun *run, const char *node, const char *title, guint64 *ret_joined, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return FALSE;
    if (cli_fence_test_check(result->view, node, run->options.force_with_vms, error)) {
        *ret_joined = cli_view_node(result->view, node)->joined;
        return TRUE;
    }
    g_prefix_error(error, "%s: ", title);
    return FALSE;
}

/* For the events alone: the test goes on without. A leader of an earlier version knows no such request, and would not
 * answer: it tells nothing of its corosync.conf either. */
static void note(const char *node, const char *title)
{
    g_autoptr(WireResult) result = cli_client_view(title, NULL);
    const Hactl__ViewNode *leader =
        result && result->view->leader ? cli_view_node(result->view, result->view->leader) : NULL;
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autoptr(GError) failed = NULL;
    request.kind = HA_REQUEST_FENCE_TEST;
    request.node = (char *)node;
    if (leader && leader->n_layout && !cli_client_request(&request, NULL, title, &failed))
        cli_error_warn(title, failed->message);
}

static gboolean fence(const char *node, const char *title, GError **error)
{
    const char *argv[] = {"stonith_admin", "--reboot", node, "--tag", "hactl", "--timeout", G_STRINGIFY(FENCE_S), NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, ALL_DEVICES_MS);
    if (!run->error)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "%s: fencing failed, so the host's VMs would not be recovered after a real failure: %s; run 'hactl fence "
        "check'",
        title, run->error);
    return FALSE;
}

/* For some seconds the cluster takes it for what it was, and one that boots fast is never seen gone. */
static gboolean is_back(const char *node, guint64 joined)
{
    g_autoptr(WireResult) result = cli_client_view("fence test", NULL);
    const Hactl__ViewNode *known = result ? cli_view_node(result->view, node) : NULL;
    return known && known->state == HA_NODE_ONLINE && known->agent && known->joined != joined;
}

static gboolean wait_back(const char *node, guint64 joined, gint64 timeout_s, const char *title, GError **error)
{
    gint64 end_ms = cli_interrupt_now_ms() + timeout_s * 1000;
    while (cli_interrupt_now_ms() < end_ms) {
        if (is_back(node, joined))
            return TRUE;
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "%s: interrupted after the host was fenced; run 'hactl status' to see whether it is back", title);
            return FALSE;
        }
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        "%s: the host was fenced, but did not come back in time; check its console to see whether it is still booting "
        "or was only powered off",
        title);
    return FALSE;
}

/* hactld reports every 2 s, so a host whose reports have stopped for this long is gone. */
#define SILENT_MS 10000
#define RESET_GRACE_S 15

static gboolean check_sbd(const char *node, const char *title, guint32 *ret_timeout_s, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    const Hactl__ViewNode *known = result ? cli_view_node(result->view, node) : NULL;
    HaSbd sbd = {0};
    if (known && cli_power_sbd(known, &sbd) && sbd.watchdog)
        *ret_timeout_s = sbd.timeout_s;
    else if (result)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: sbd is not running with a watchdog on that host; run 'hactl fence watchdog enable' first", title);
    return sbd.watchdog != NULL;
}

/* sbd stops feeding the watchdog, while everything else on the host goes on: only the watchdog can end it. */
static gboolean starve(const char *node, guint32 timeout_s, const char *title, GError **error)
{
    if (!cli_remote_run(title, node, "watchdog-test", NULL, FENCE_S, NULL, error))
        return FALSE;
    gint64 limit_ms = cli_interrupt_now_ms() + (gint64)(timeout_s + RESET_GRACE_S) * 1000;
    while (cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS)) {
        gint64 asked_ms = cli_interrupt_now_ms();
        g_autoptr(WireResult) result = cli_client_view(title, NULL);
        const Hactl__ViewNode *known = result ? cli_view_node(result->view, node) : NULL;
        if (known && result->view->pacemaker && !known->heard)
            return TRUE;
        gint64 age_ms = known && known->has_report_age_ms ? known->report_age_ms : SILENT_MS;
        if (age_ms < SILENT_MS && asked_ms - age_ms > limit_ms) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
                "%s: the watchdog did not reset the host within %u s, so its VMs could run twice after a real failure; "
                "keep the host drained until its watchdog works, or run 'hactl fence watchdog disable'",
                title, timeout_s + RESET_GRACE_S);
            return FALSE;
        }
        if (cli_interrupt_now_ms() > limit_ms + (gint64)BACK_DEFAULT_S * 1000)
            break;
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
        "%s: stopped waiting for the watchdog; run 'hactl status' to see whether the host was reset", title);
    return FALSE;
}

static CliExit cmd_fence_test(CliRun *run, GError **error)
{
    const char *node = run->options.args[0];
    g_autofree char *title = g_strdup_printf("fence test %s", node);
    gboolean watchdog = run->options.watchdog;
    g_autofree char *stake = g_strdup_printf("%s will be %s, without a clean shutdown, as if it had failed.\n", node,
        watchdog ? "reset by its watchdog" : "power-cycled by its fence device");
    guint64 joined = 0;
    guint32 watchdog_s = 0;
    if (!check(run, node, title, &joined, error) || (watchdog && !check_sbd(node, title, &watchdog_s, error)) ||
        (!run->options.yes && !cli_ask_name(title, stake, node, error)))
        return CLI_EXIT_REFUSED;
    g_autoptr(CliFenceUsed) used = watchdog ? NULL : cli_fence_used_new(title, node, error);
    if (!watchdog && !used)
        return CLI_EXIT_FAILED;
    if (watchdog)
        fprintf(stderr, "sbd on %s is being stopped, so its watchdog should reset the host in %u s\n", node, watchdog_s);
    else
        fprintf(stderr, "%s is being fenced, which may take up to %d s for each device\n", node, FENCE_S);
    cli_interrupt_catch();
    note(node, title);
    gint64 begun_ms = cli_interrupt_now_ms();
    if (watchdog ? !starve(node, watchdog_s, title, error) : !fence(node, title, error))
        return CLI_EXIT_FAILED;
    g_autofree char *took = cli_format_duration(cli_interrupt_now_ms() - begun_ms);
    g_autofree char *by = used ? cli_fence_used_name(used, error) : NULL;
    if (used && !by)
        return CLI_EXIT_FAILED;
    g_autofree char *done = by ? g_strconcat("fenced by ", by, NULL) : g_strdup("reset by its watchdog and declared lost");
    gint64 timeout_s = run->options.timeout_s > 0 ? run->options.timeout_s : BACK_DEFAULT_S;
    if (run->options.wait)
        fprintf(stderr, "%s was %s in %s; waiting up to %d s for it to boot (press Ctrl-C to stop waiting)\n", node,
            done, took, (int)timeout_s);
    if (run->options.wait && !wait_back(node, joined, timeout_s, title, error))
        return CLI_EXIT_FAILED;
    g_autofree char *whole = cli_format_duration(cli_interrupt_now_ms() - begun_ms);
    g_autofree char *text = run->options.wait
                                ? g_strdup_printf("%s was %s in %s and is back after %s", node, done, took, whole)
                                : g_strdup_printf("%s was %s in %s", node, done, took);
    cli_fence_print_end(run, node, text);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_fence_test = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence test",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Test fencing by power-cycling a drained host",
    .about = "The fence device really switches the host off and on, and the command waits until it is back. It is "
             "refused while another host is offline, or if the cluster would lose quorum.\n"
             "The command names the device that fenced the host. It fails if a device did not work, even if another one "
             "or the watchdog then fenced the host.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask you to confirm by typing the host's name"},
            {"force-with-vms", CLI_VALUE_FLAG, CLI_AT(force_with_vms), NULL,
                "Fence the host even if it is not drained; its VMs are killed and restarted elsewhere"},
            {"watchdog", CLI_VALUE_FLAG, CLI_AT(watchdog), NULL,
                "Test the host's watchdog instead: stop sbd there, and expect the watchdog to reset the host"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting for the host after this time"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl drain node3 && hactl fence test node3\n"
                "hactl fence test node3 --watchdog\n",
    .run = cmd_fence_test,
};
