/* SPDX-License-Identifier: GPL-2.0-or-later */
/* invite and join: what one host prints, the other reads. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_join.h"
#include "agent/ops/setup/cli_pki.h"
#include "agent/ops/setup/cli_server.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/core/util/ha_types.h"

#include <stdio.h>
#include <string.h>

#define SKEW_MAX_S 2

static CliExit cmd_invite(CliRun *run, GError **error)
{
    if (!cli_setup_root("invite", error))
        return CLI_EXIT_PERMISSION;
    if (su_pki_replacing("")) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "invite: the cluster's keys are being replaced; wait until that has ended or, if it was interrupted, run "
            "'hactl pki replace' again");
        return CLI_EXIT_REFUSED;
    }
    g_autofree char *text = cli_join_invitation(error);
    if (!text)
        return cli_setup_exit(error);
    fputs(text, stdout);
    return CLI_EXIT_DONE;
}

static GBytes *read_standard_input(GError **error)
{
    g_autofree char *data = g_malloc(SU_INVITATION_BYTES_MAX + 1);
    gsize len = fread(data, 1, SU_INVITATION_BYTES_MAX + 1, stdin);
    if (ferror(stdin)) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot read standard input; pipe the output of 'hactl invite' into this command");
        return NULL;
    }
    return g_bytes_new(data, len);
}

static GBytes *fetch(const char *host, GError **error)
{
    if (strcmp(host, "-") == 0)
        return read_standard_input(error);
    if (!ha_node_name_check(host)) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "'%s' is not a valid host name; give a member of the cluster, or - to read an invitation from standard "
            "input",
            host);
        return NULL;
    }
    g_autofree char *user_host = g_strconcat("root@", host, NULL);
    const char *argv[] = {"ssh", "--", user_host, "hactl", "invite", NULL};
    g_autofree char *what = g_strdup_printf("%s to send the invitation over ssh", host);
    g_autoptr(CliBusy) busy = cli_busy_new("join", 0);
    cli_busy_with(busy, what);
    char *out = NULL;
    if (!su_host_run(argv, IO_RUN_NO_TIMEOUT, &out, error)) /* ssh may ask for a password */
        g_prefix_error(error,
            "cannot fetch an invitation from %s (alternatively, pipe 'hactl invite' on that host into 'hactl join -' "
            "here): ",
            host);
    return out ? g_bytes_new_take(out, strlen(out)) : NULL;
}

/* Only an invitation that has just been made tells the time. */
static void compare_clocks(const SuInvitation *invitation, const char *host)
{
    gint64 skew_s = g_get_real_time() / G_USEC_PER_SEC - invitation->made_s;
    if (strcmp(host, "-") != 0 && ABS(skew_s) > SKEW_MAX_S)
        printf("warning: the clocks of this host and %s differ by about %" G_GINT64_FORMAT
               " s; synchronize both with the same time server (for example with chrony)\n",
            host, ABS(skew_s));
}

/* Pacemaker's controller read its options from this host's empty CIB, and does not notice that the cluster's CIB has
 * replaced it: with the default load-threshold, a busy host would run one action at a time. Any changed property makes
 * it read them again, and this one is Pacemaker's own for such purposes. */
static gboolean reread_options(GError **error)
{
    g_autofree char *now = g_strdup_printf("%" G_GINT64_FORMAT, g_get_real_time() / G_USEC_PER_SEC);
    const char *argv[] = {"crm_attribute", "--name", "last-lrm-refresh", "--update", now, NULL};
    if (su_host_run(argv, IO_RUN_QUICK_MS, NULL, error))
        return TRUE;
    g_prefix_error(error,
        "this host has joined, but its Pacemaker may not use the cluster's settings yet (run 'crm_attribute --name "
        "last-lrm-refresh --update %s'): ",
        now);
    return FALSE;
}

static gboolean join(const CliRun *run, const char *host, GError **error)
{
    g_autoptr(GBytes) text = fetch(host, error);
    if (!text)
        return FALSE;
    gsize len;
    const char *data = g_bytes_get_data(text, &len);
    g_autoptr(SuInvitation) invitation = su_invitation_parse(data, len, error);
    gboolean started;
    if (!invitation)
        return FALSE;
    compare_clocks(invitation, host);
    if (!run->options.allow_softdog && !cli_watchdog_host_check_softdog(invitation->sbd, error))
        return FALSE;
    if (!cli_join_take(invitation, NULL, NULL, &started, error))
        return FALSE;
    if (!started || !run->options.wait) {
        printf("next, run 'hactl init' on any host to apply the recommended cluster settings\n");
        return TRUE;
    }
    cli_interrupt_catch();
    gint64 timeout_s = run->options.timeout_s > 0 ? run->options.timeout_s : CLI_JOIN_WAIT_S;
    return cli_setup_wait("join", timeout_s, error) && cli_setup_tune("join", error) &&
           cli_server_join(invitation->conf, error) &&
           cli_pki_try(invitation->conf, error) && reread_options(error);
}

static CliExit cmd_join(CliRun *run, GError **error)
{
    if (!cli_setup_root("join", error))
        return CLI_EXIT_PERMISSION;
    return join(run, run->options.args[0], error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_invite = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "invite",
    .arguments = "",
    .summary = "Print the invitation that a host needs to join",
    .about = "The invitation contains the cluster's key, so keep it secret.",
    .examples = "hactl invite | ssh root@node2 hactl join -\n",
    .run = cmd_invite,
};

const CliVerb cmd_verb_join = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "join",
    .arguments = "HOST|-",
    .args_min = 1,
    .args_max = 1,
    .summary = "Join this host to the cluster of HOST",
    .about = "Fetches the invitation with 'ssh root@HOST hactl invite', or reads it from standard input (-). It "
             "then writes corosync's configuration and key, creates this host's certificates, starts the cluster "
             "services, waits for quorum, and migrates a small test VM to each other host and back. On a host that "
             "is already a member it repairs what is missing.",
    .options =
        (const CliOption[]){
            {"allow-softdog", CLI_VALUE_FLAG, CLI_AT(allow_softdog), NULL,
                "Join a cluster with watchdog fencing although this host has no hardware watchdog"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting for quorum after this time"),
            {0},
        },
    .examples = "hactl join node1\nssh root@node1 hactl invite | hactl join -\n",
    .run = cmd_join,
};
