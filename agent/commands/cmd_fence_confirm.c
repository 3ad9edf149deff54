/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/ops/setup/cli_fence_end.h"
#include "agent/cli/cli_view.h"

/* The leader judges again, and with more at hand; but nobody is asked to type a name in vain. */
/* @ret_halt: (transfer full) nullable: why its VMs would not start all the same. */
static gboolean check(const char *node, const char *title, gboolean force, char **ret_halt, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    const Hactl__ViewNode *known = result ? cli_view_check_node(result->view, node, error) : NULL;
    if (!known)
        return FALSE;
    if (result->view->halt)
        *ret_halt = g_strdup_printf("The VMs will not start until this problem is fixed too: %s; %s.\n",
            result->view->halt, result->view->halt_remedy);
    HaBeatVerdict verdict = cli_view_beat(known);
    gboolean lives = ha_beat_lives(verdict.sign);
    if ((known->state == HA_NODE_UNCLEAN || known->unseen) && !known->heard && !known->agent && (force || !lives))
        return TRUE;
    g_autofree char *objection = lives && !force ? ha_beat_objection(node, &verdict) : NULL;
    if (objection)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, objection);
    else if (known->heard || known->agent)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s still receives messages from %s, so the host is not off and its VMs may be running; cut its power, "
            "and wait until 'hactl status' shows it as unclean",
            title, known->heard ? "corosync" : "hactld", node);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s is %s, and is not waiting to be fenced; only a host that 'hactl status' shows as unclean needs to "
            "be confirmed",
            title, node, ha_node_state_word((HaNodeState)known->state));
    return FALSE;
}

static CliExit cmd_fence_confirm(CliRun *run, GError **error)
{
    const char *node = run->options.args[0];
    g_autofree char *title = g_strdup_printf("fence confirm %s", node);
    g_autofree char *halt = NULL;
    if (!check(node, title, run->options.force, &halt, error))
        return CLI_EXIT_REFUSED;
    g_autofree char *stake = g_strdup_printf(
        "The cluster lost %s and could not fence it. Recovery is on hold, because its VMs may still be running.\n"
        "Your confirmation replaces fencing: the VMs start on other hosts immediately.\n"
        "If %s is not powered off, each VM will run twice and corrupt its disks.\n"
        "A host that does not respond may still be running. Check the machine itself: is its power off?\n"
        "%s",
        node, node, halt ? halt : "");
    if (!run->options.yes && !cli_ask_name(title, stake, node, error))
        return CLI_EXIT_REFUSED;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_FENCE_CONFIRM;
    request.node = (char *)node;
    request.has_force = TRUE;
    request.force = run->options.force;
    g_autofree char *text = cli_client_ask(&request, NULL, title, error);
    if (!text)
        return CLI_EXIT_FAILED;
    cli_fence_print_end(run, node, text);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_fence_confirm = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence confirm",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Confirm that a lost host is off, so that its VMs are recovered",
    .about = "Use this when fencing fails and you have made sure yourself that the host has no power. If it is "
             "still running, its VMs will run twice and corrupt their disks. The command is refused for a host "
             "that corosync or a hactld still hears.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask you to confirm by typing the host's name"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "Confirm even if the host wrote to shared storage in the last 4 seconds"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl fence confirm node3\n",
    .run = cmd_fence_confirm,
};
