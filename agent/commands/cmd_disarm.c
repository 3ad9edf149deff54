/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl disarm, hactl arm: work on the network without a fencing. */
#include "agent/commands/cmd.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/commands/support/cli_steps.h"
#include "agent/core/model/ha_disarm.h"
#include "agent/io/cib/io_cib_disarm.h"
#include "agent/wire/wire_text.h"

/* Without quorum there is no leader, so this host's own CIB is changed. hd_disarm.c keeps that from outranking the CIB
 * of a partition with quorum. @refusal: hactld's. */
static CliExit extend_here(gint64 for_s, char *why, const GError *refusal, GError **error)
{
    gint64 now_s = g_get_real_time() / G_USEC_PER_SEC;
    g_autoptr(xmlDoc) before = cli_setup_root("disarm", NULL) ? cli_watchdog_cib_read(NULL) : NULL;
    g_autoptr(xmlDoc) after = before ? xmlCopyDoc(before, TRUE) : NULL;
    g_autofree char *by = cli_client_caller(), *text = ha_disarm_format(&(HaDisarm){now_s, now_s + for_s, by, why});
    if (!after || !io_cib_disarm_extend(io_xml_root(after), text)) {
        g_propagate_error(error, g_error_copy(refusal));
        return CLI_EXIT_FAILED;
    }
    if (!cli_watchdog_cib_submit(io_xml_root(before), io_xml_root(after), error))
        return CLI_EXIT_FAILED;
    g_autofree char *until = cli_format_clock(now_s + for_s, now_s);
    printf("disarmed until %s, but only on the hosts that this one can reach, because it has no quorum\n"
           "run the same command on each other host\n",
        until);
    return CLI_EXIT_DONE;
}

static CliExit cmd_disarm(CliRun *run, GError **error)
{
    g_autofree char *why = run->options.reason ? cli_format_clean(run->options.reason) : NULL;
    if (run->options.for_s < HA_DISARM_MIN_S || run->options.for_s > HA_DISARM_MAX_S) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "disarm: a duration of 1 minute to 24 hours is required; for example, run 'hactl disarm --for 45m'");
        return CLI_EXIT_USAGE;
    }
    if (why && strlen(why) > WIRE_LABEL_MAX) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "disarm: --reason is longer than 255 bytes; shorten it, for example to a ticket number");
        return CLI_EXIT_USAGE;
    }
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_DISARM;
    request.has_deadline_s = TRUE;
    request.deadline_s = run->options.for_s;
    request.why = why;
    request.has_force = request.force = run->options.force;
    request.has_paced = request.paced = TRUE;
    g_autoptr(GError) refusal = NULL;
    if (!cli_steps_disarm(run, &request, &refusal)) {
        if (cli_error_exit(refusal) == CLI_EXIT_NOT_QUORATE)
            return extend_here(run->options.for_s, why, refusal, error);
        g_propagate_error(error, g_steal_pointer(&refusal));
        return CLI_EXIT_FAILED;
    }
    gint64 now_s = g_get_real_time() / G_USEC_PER_SEC;
    g_autofree char *until = cli_format_clock(now_s + run->options.for_s, now_s);
    printf("disarmed until %s: Pacemaker fences no host, and no VM is started, stopped, migrated or recovered\n"
           "when the work is done, run 'hactl arm'\n",
        until);
    return CLI_EXIT_DONE;
}

static CliExit cmd_arm(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_ARM;
    request.has_force = request.force = run->options.force;
    g_autofree char *said = cli_client_ask(&request, NULL, "arm", error);
    if (!said)
        return CLI_EXIT_FAILED;
    printf("%s\n", said);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_disarm = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "disarm",
    .arguments = "--for DURATION",
    .summary = "Suspend fencing and recovery for a while, for network maintenance",
    .about = "While the cluster is disarmed, Pacemaker fences no host and no VM is started, stopped, migrated or "
             "recovered, so the hosts may lose contact with each other. If a host fails meanwhile, an event "
             "reports it, and its VMs are recovered when the cluster is armed again. That happens when the time is "
             "over, or with 'hactl arm'. Running the command again restarts the timer. While the network is down, "
             "run it as root on every host.\n"
             "Disarming stops neither DLM (GFS2, lvmlockd) nor sbd from fencing. The command is refused if a host has "
             "a DLM lockspace or stonith-watchdog-timeout is set, and with any other use of sbd it needs --force.",
    .options =
        (const CliOption[]){
            {"for", CLI_VALUE_DURATION, CLI_AT(for_s), "DURATION", "How long, from 1m to 24h"},
            {"reason", CLI_VALUE_TEXT, CLI_AT(reason), "TEXT",
                "A note for other admins, shown while the cluster is disarmed"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "Disarm although sbd still resets a host that is cut off from both the other hosts and its SBD disk"},
            {0},
        },
    .examples = "hactl disarm --for 45m --reason 'new switch, ticket 4711'\n",
    .run = cmd_disarm,
};

const CliVerb cmd_verb_arm = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "arm",
    .arguments = "",
    .summary = "End 'hactl disarm' early",
    .about = "The command is refused while a host is unreachable and not known to be dead, because that host would "
             "be fenced.",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "Arm anyway: unreachable hosts are fenced, and their VMs are started elsewhere"},
            {0},
        },
    .examples = "hactl arm\n",
    .run = cmd_arm,
};
