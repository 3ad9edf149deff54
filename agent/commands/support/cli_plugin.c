/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_plugin.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_nagios.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#define BRIEF_TIMEOUT_S 8 /* check_nrpe waits 10 s */
#define FULL_TIMEOUT_S 50 /* Icinga and Nagios wait 60 s */
#define TIMEOUT_MAX_S 3600

static const CliNagios *at_alarm; /* what the signal handler prints */

static int print(const CliNagios *result)
{
    gsize len = strlen(result->text);
    return write(STDOUT_FILENO, result->text, len) == (gssize)len ? (int)result->state : CLI_NAGIOS_UNKNOWN;
}

static void on_alarm(int number)
{
    _exit(print(at_alarm));
}

/* A signal also ends the calls that have no timeout, such as connect() to a daemon that has stopped accepting. */
static WireResult *view_within(guint timeout_s, GError **error)
{
    const struct sigaction action = {.sa_handler = on_alarm};
    g_autofree char *why = g_strdup_printf(
        "hactld did not respond within %u s; run 'systemctl status hactld' to check its state", timeout_s);
    g_autoptr(CliNagios) silent = cli_nagios_of_error(CLI_NAGIOS_CRITICAL, why);
    sigset_t signals;
    at_alarm = silent;
    sigaction(SIGALRM, &action, NULL);
    sigemptyset(&signals);
    sigaddset(&signals, SIGALRM);
    pthread_sigmask(SIG_UNBLOCK, &signals, NULL); /* the mask is inherited from the monitoring agent */
    alarm(timeout_s);
    WireResult *result = cli_client_view_now("check", error);
    alarm(0);
    at_alarm = NULL;
    return result;
}

static CliNagios *of_error(const GError *error)
{
    CliExit exit = cli_error_exit(error);
    gboolean down = exit == CLI_EXIT_UNREACHABLE || exit == CLI_EXIT_TIMEOUT;
    return cli_nagios_of_error(down ? CLI_NAGIOS_CRITICAL : CLI_NAGIOS_UNKNOWN, error->message);
}

/* In another process, because the check reads files, and no signal handler runs while storage hangs. */
static CliNagios *check_all(const Hactl__View *view, gint64 until_ms)
{
    static const char *const argv[] = {"/proc/self/exe", "check", "--json", NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, (guint)MAX(until_ms - cli_interrupt_now_ms(), 1));
    g_autoptr(GPtrArray) findings = cli_nagios_read_findings(run->out);
    g_autofree char *why = g_strdup_printf("the check of the configuration %s; run 'hactl check' on this host",
        run->outcome == IO_TOOL_TIMED_OUT ? "timed out" : "failed");
    return cli_nagios_of_view(view, findings, findings ? NULL : why);
}

static CliNagios *check(const CliOptions *options)
{
    gboolean full = !options->brief && geteuid() == 0;
    guint usual_s = full ? FULL_TIMEOUT_S : BRIEF_TIMEOUT_S;
    guint timeout_s = options->timeout_s > 0 ? (guint)MIN(options->timeout_s, TIMEOUT_MAX_S) : usual_s;
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)timeout_s * 1000;
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = view_within(timeout_s, &error);
    if (!result)
        return of_error(error);
    return full ? check_all(result->view, until_ms) : cli_nagios_of_view(result->view, NULL, NULL);
}

static gboolean parse(const CliVerb *verb, char *const *argv, CliOptions *ret_options, GError **error)
{
    if (!cli_verb_parse(verb, argv, ret_options, error))
        return FALSE;
    if (g_strcmp0(ret_options->format, "nagios") != 0)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "check: unknown format \"%s\"; use --format=nagios or --json",
            ret_options->format ? ret_options->format : "");
    else if (ret_options->json)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "check: --format and --json exclude each other; omit one");
    else if (ret_options->help)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "check: nothing was checked; run 'hactl help check' for help");
    else
        return TRUE;
    return FALSE;
}

gboolean cli_plugin_wanted(const CliVerb *verb, char *const *argv)
{
    for (char *const *word = argv; g_str_equal(verb->name, "check") && *word; word++)
        if (g_str_has_prefix(*word, "--format"))
            return TRUE;
    return FALSE;
}

int cli_plugin_run(const CliVerb *verb, char *const *argv)
{
    g_auto(CliOptions) options = {0};
    g_autoptr(GError) error = NULL;
    g_autoptr(CliNagios) result = parse(verb, argv, &options, &error) ? check(&options) : of_error(error);
    return print(result);
}
