/* SPDX-License-Identifier: GPL-2.0-or-later */
/* node add, remove, address: corosync.conf on every host, and what else depends on who is a host. */
#include "agent/commands/cmd.h"

#include "agent/job/job.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/ops/setup/cli_change.h"
#include "agent/ops/setup/cli_node_end.h"
#include "agent/ops/setup/cli_node_guard.h"
#include "agent/ops/setup/cli_rekey.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_size.h"
#include "agent/setup/su_layout.h"

#include <stdio.h>
#include <string.h>

/* ---- add ---- */

static gboolean check_new(const CliChange *change, const SuNode *node, GError **error)
{
    const Hactl__ViewNode *known = cli_view_node(change->view, node->name);
    if (!su_cluster_conf_has_node(change->conf, node->name) ||
        (cli_change_is_written(change, node) && !(known && known->heard)))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "node add %s: the host is already in the cluster (see 'hactl node list'); to change its address, run 'hactl "
        "node address %s=ADDRESS'",
        node->name, node->name);
    return FALSE;
}

/* corosync expects the new host's vote from the moment that it loads the list. */
static gboolean check_votes(const CliChange *change, const char *wanted, const SuNode *node, GError **error)
{
    g_auto(GStrv) absent = cli_change_absent(change, node->name);
    g_autofree char *addresses = su_node_addresses(node);
    g_autofree char *remedy = g_strdup_printf("bring the missing hosts into the cluster first or, if the new host is "
                                              "to take the place of one, run 'hactl node "
                                              "replace %s %s=%s'",
        g_strv_length(absent) == 1 ? absent[0] : "OLD", node->name, addresses);
    return cli_change_check_votes(change, wanted, node->name, remedy, error);
}

static gboolean check_size(const CliRun *run, const char *title, const char *conf, const char *wanted, GError **error)
{
    g_autoptr(SuCluster) before = su_cluster_of_conf(conf), after = su_cluster_of_conf(wanted);
    g_autofree char *refusal = ha_size_refusal_of_hosts(before->nodes->len, after->nodes->len, run->options.force);
    if (refusal)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, refusal);
    return !refusal;
}

static gboolean add(const CliRun *run, const char *title, const SuNode *node, GError **error)
{
    g_autoptr(CliChange) change = cli_change_new(title, error);
    if (!change || !check_new(change, node, error) || !cli_change_check_absent(change, NULL, error))
        return FALSE;
    const char *conf = change->conf, *host = change->host;
    const Hactl__ViewNode *known = cli_view_node(change->view, node->name); /* of the same name: it keeps its number */
    g_autofree char *wanted = cli_change_is_written(change, node)
                                  ? g_strdup(conf)
                                  : su_layout_add(conf, node, known ? known->node_id : 0, error);
    if (!wanted || !check_size(run, title, conf, wanted, error) || !check_votes(change, wanted, node, error))
        return FALSE;
    if (run->options.dry_run)
        return cli_change_show(change, wanted, NULL, error);
    if (!job_begin_setup(node->name, NULL, error) || !cli_node_announce(change, wanted, node->name, error) ||
        !cli_layout_spread(title, wanted, NULL, error))
        return FALSE;
    cli_node_end_disk(conf, wanted);
    if (!known && change->view->pacemaker &&
        (!cli_node_introduce(node->name, su_layout_id(wanted, node->name), title, error) ||
            !cli_node_await(node->name, title, error)))
        return FALSE;
    cli_node_say_off(change->view, node->name, host);
    printf("\nNext, install hactl on %s and run one of these commands there:\n"
           "    hactl join %s              # fetches the invitation over ssh\n"
           "    ssh root@%s hactl invite | hactl join -\n"
           "Then, on any host, add its fence device:\n"
           "    hactl fence add ...           # see 'hactl help fence add'\n",
        node->name, host, host);
    cli_node_say_pending(cli_change_votes(change, wanted, NULL), node->name);
    cli_node_say_votes(wanted);
    return TRUE;
}

static CliExit cmd_node_add(CliRun *run, GError **error)
{
    if (!cli_setup_root("node add", error))
        return CLI_EXIT_PERMISSION;
    g_autoptr(SuNode) node = su_node_new(run->options.args[0], error);
    g_autofree char *title = node ? g_strdup_printf("node add %s", node->name) : NULL;
    return node && add(run, title, node, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

/* ---- remove ---- */

static gboolean remove_from_corosync(
    const CliChange *change, const char *wanted, const Hactl__ViewNode *node, GError **error)
{
    gboolean runs = node && node->heard;
    return (!runs && cli_change_is_loaded(change, wanted)) ||
           cli_layout_spread(change->title, wanted, runs ? node->node : NULL, error);
}

static gboolean check_removal(
    const CliRun *run, const CliChange *change, const char *wanted, const char *name, GError **error)
{
    static const char remedy[] = "bring more hosts online first, or add --force to accept that";
    return cli_change_check_fenced(change, name, error) &&
           (run->options.force || cli_change_check_votes(change, wanted, name, remedy, error));
}

static gboolean remove_node(const CliRun *run, const char *title, const char *name, GError **error)
{
    g_autoptr(CliChange) change = cli_change_new(title, error);
    if (!change)
        return FALSE;
    const char *conf = change->conf, *host = change->host;
    g_autofree char *device = su_layout_device(conf);
    const Hactl__ViewNode *node = cli_view_node(change->view, name);
    gboolean listed = su_cluster_conf_has_node(conf, name);
    if (node && !cli_node_remove_check(change->view, node, device != NULL, error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    gboolean half = !listed && (node || cli_node_is_remembered(name)); /* an earlier attempt did not get to its end */
    if (!listed && !half && job_is_resumed()) {
        printf("%s was removed from the cluster\n", name);
        return TRUE;
    }
    g_autofree char *wanted = half ? g_strdup(conf) : su_layout_remove(conf, name, error);
    if (!wanted || !check_removal(run, change, wanted, name, error))
        return FALSE;
    if (run->options.dry_run) {
        cli_node_say_removal(change->view, name, NULL);
        return cli_change_show(change, wanted, name, error);
    }
    gboolean ran = node && node->heard;
    if (!job_begin_setup(name, NULL, error) || !remove_from_corosync(change, wanted, node, error) ||
        !cli_node_forget(change->view, name, title, error))
        return FALSE;
    cli_node_end_disk(conf, wanted);
    printf("%s was removed from the cluster\n", name);
    if (!ran)
        printf("%s it will find no cluster; before you reuse the host, run 'systemctl disable --now hactld pacemaker "
               "corosync' and 'mv %s /root/' on it\n",
            listed ? "the host was off: if it is powered on again," : "if the host was off and is powered on again,",
            SU_CONF_PATH);
    cli_node_say_off(change->view, name, host);
    cli_node_say_votes(wanted);
    cli_rekey_say_removed(name, ran, NULL);
    return TRUE;
}

static CliExit cmd_node_remove(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autofree char *title = g_strdup_printf("node remove %s", name);
    if (!cli_setup_root("node remove", error))
        return CLI_EXIT_PERMISSION;
    return remove_node(run, title, name, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

/* ---- address ---- */

static gboolean move(const CliRun *run, const char *title, const SuNode *node, GError **error)
{
    g_autoptr(CliChange) change = cli_change_new(title, error);
    if (!change)
        return FALSE;
    const Hactl__ViewNode *known = cli_view_check_node(change->view, node->name, error);
    if (!known || !cli_node_address_check(change->view, known, error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    g_autofree char *between = NULL, *wanted = cli_change_replaced(change, node->name, node, &between, error);
    if (!wanted || !cli_change_check_votes(change, wanted, node->name, NULL, error))
        return FALSE;
    if (run->options.dry_run)
        return cli_change_show(change, wanted, NULL, error);
    if (!job_begin_setup(node->name, NULL, error) || !cli_change_spread(change, between, wanted, error))
        return FALSE;
    printf("\nNext, configure %s with its new address (%s), and run this command there:\n    hactl join %s\n",
        node->name, (char *)node->addresses->pdata[0], change->host);
    return TRUE;
}

static CliExit cmd_node_address(CliRun *run, GError **error)
{
    if (!cli_setup_root("node address", error))
        return CLI_EXIT_PERMISSION;
    if (!strchr(run->options.args[0], '=')) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "node address: the new address is missing; run 'hactl node address %s=ADDRESS'", run->options.args[0]);
        return CLI_EXIT_USAGE;
    }
    g_autoptr(SuNode) node = su_node_new(run->options.args[0], error);
    g_autofree char *title = node ? g_strdup_printf("node address %s", node->name) : NULL;
    return node && move(run, title, node, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_node_add = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node add",
    .arguments = "NODE=ADDRESS[,ADDRESS]",
    .args_min = 1,
    .args_max = 1,
    .summary = "Add a host to the cluster's configuration, so that it can join",
    .about = "Adds the host to corosync.conf on every host, with one address for each link, and prints the command "
             "to run on the new host. It refuses if the hosts that are online would have no quorum among the larger "
             "number: use 'hactl node replace' for a host that has failed. If the command fails halfway, run it again "
             "to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept more hosts than the supported 16, up to 32"},
            CLI_WAIT,
            {0},
        },
    .examples = "hactl node add node4=10.0.0.4\nhactl node add node4=10.0.0.4,10.1.0.4 --dry-run\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_node_add,
};

const CliVerb cmd_verb_node_remove = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node remove",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Remove an empty or dead host from the cluster",
    .about = "The host must run no VM, or be known to be off. If it is running, its cluster services are stopped, and "
             "it deletes the cluster's keys and fence passwords. "
             "It is removed from corosync.conf on every host, from Pacemaker and from group rules, together with "
             "its fence device. If the command fails halfway, run it again to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Remove an offline host even if the cluster loses quorum"},
            CLI_WAIT,
            {0},
        },
    .examples = "hactl drain node3 && hactl node remove node3\nhactl node remove node3 --dry-run\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_node_remove,
};

const CliVerb cmd_verb_node_address = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node address",
    .arguments = "NODE=ADDRESS[,ADDRESS]",
    .args_min = 1,
    .args_max = 1,
    .summary = "Change a host's addresses on the cluster networks",
    .about = "corosync cannot change the address of a running member, so drain and stop the host first, and let it "
             "join again afterwards. If the command fails halfway, run it again to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            CLI_WAIT,
            {0},
        },
    .examples = "hactl node address node3=10.0.0.33\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_node_address,
};
