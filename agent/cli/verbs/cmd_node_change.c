/* SPDX-License-Identifier: GPL-2.0-or-later */
/* node add, remove, address: corosync.conf on every host, and what else depends on who is a host. */
#include "agent/cli/verbs/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/verbs/cli_definition.h"
#include "agent/cli/cli_layout.h"
#include "agent/cli/setup/cli_node_end.h"
#include "agent/cli/setup/cli_node_guard.h"
#include "agent/cli/setup/cli_setup.h"
#include "agent/cli/cli_view.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_members.h"

#include <stdio.h>
#include <string.h>

/* ---- what all three begin with ---- */

static char *read_conf(GError **error)
{
    char *conf = su_host_read(SU_CONF_PATH, error);
    if (!conf && !*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            SU_CONF_PATH
            " does not exist; run this command on a cluster member, or create a cluster with 'hactl init'");
    return conf;
}

/* Returns: (transfer full); NULL with the reason why no host can be changed from here now. */
static WireResult *look(const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return NULL;
    g_autofree char *unable = cli_layout_unable(result->view);
    if (!result->view->quorate)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            "%s: this part of the cluster is not quorate; bring the other hosts back first", title);
    else if (unable)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, unable);
    else
        return g_steal_pointer(&result);
    return NULL;
}

static gboolean show_change(const char *old, const char *new, GError **error)
{
    g_autoptr(GBytes) before = g_bytes_new(old, strlen(old)), after = g_bytes_new(new, strlen(new));
    g_autofree char *diff = cli_definition_diff(
        before, SU_CONF_PATH " (current)", after, SU_CONF_PATH " (proposed, for every host)", error);
    if (diff)
        fputs(diff, stdout);
    return diff != NULL;
}

/* ---- add ---- */

/* Half of an earlier attempt: the same file once more. Returns: FALSE when it is another host, or not there. */
static gboolean is_written(const char *conf, const SuNode *node)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    const SuMember *there = su_members_find(members, node->name);
    g_ptr_array_add(node->addresses, NULL);
    g_autofree char *addresses = g_strjoinv(",", (char **)node->addresses->pdata);
    g_ptr_array_remove_index(node->addresses, node->addresses->len - 1);
    return there && strcmp(there->addresses, addresses) == 0;
}

/* A host that comes back with its old list would not hear the new one; corosync refuses it only by config_version. */
static gboolean check_absent(const Hactl__View *view, const char *conf, const char *title, GError **error)
{
    g_autofree char *off = cli_layout_off(view, NULL);
    if (!off || su_layout_version(conf) > 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: cannot update the corosync configuration on offline hosts (%s); power them on, or remove them with 'hactl "
        "node remove NODE'",
        title, off);
    return FALSE;
}

static gboolean check_new(const Hactl__View *view, const char *conf, const SuNode *node, GError **error)
{
    const Hactl__ViewNode *known = cli_view_node(view, node->name);
    if (!su_cluster_conf_has_node(conf, node->name) || (is_written(conf, node) && !(known && known->heard)))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "node add %s: the host is already in the cluster (see 'hactl node list'); to change its address, run 'hactl "
        "node address %s=ADDRESS'",
        node->name, node->name);
    return FALSE;
}

static gboolean add(const CliRun *run, const char *title, const SuNode *node, GError **error)
{
    g_autofree char *conf = read_conf(error), *host = su_host_name();
    g_autoptr(WireResult) result = conf ? look(title, error) : NULL;
    if (!result || !check_new(result->view, conf, node, error) || !check_absent(result->view, conf, title, error))
        return FALSE;
    const Hactl__ViewNode *known = cli_view_node(result->view, node->name); /* of the same name: it keeps its number */
    g_autofree char *wanted =
        is_written(conf, node) ? g_strdup(conf) : su_layout_add(conf, node, known ? known->node_id : 0, error);
    if (!wanted)
        return FALSE;
    if (run->options.dry_run)
        return show_change(conf, wanted, error);
    if (!cli_layout_spread(title, wanted, NULL, error))
        return FALSE;
    cli_node_end_disk(conf, wanted);
    cli_node_say_off(result->view, NULL, host);
    printf("\nNext, install hactl on %s and run one of these commands there:\n"
           "    hactl join %s              # fetches the invitation over ssh\n"
           "    ssh root@%s hactl invite | hactl join -\n"
           "Then, on any host, add its fence device:\n"
           "    hactl fence add ...           # see 'hactl help fence add'\n",
        node->name, host, host);
    cli_node_say_pending(result->view, wanted, node->name);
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
    const char *title, const char *conf, const char *wanted, const Hactl__ViewNode *node, GError **error)
{
    gboolean runs = node && node->heard;
    return (strcmp(conf, wanted) == 0 && !runs) || cli_layout_spread(title, wanted, runs ? node->node : NULL, error);
}

static gboolean remove_node(const CliRun *run, const char *title, const char *name, GError **error)
{
    g_autofree char *conf = read_conf(error), *host = su_host_name();
    g_autoptr(WireResult) result = conf ? look(title, error) : NULL;
    if (!result)
        return FALSE;
    g_autofree char *device = su_layout_device(conf);
    const Hactl__ViewNode *node = cli_view_node(result->view, name);
    gboolean listed = su_cluster_conf_has_node(conf, name);
    if (node && !cli_node_remove_check(result->view, node, device != NULL, error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    gboolean half = !listed && (node || cli_node_is_remembered(name)); /* an earlier attempt did not get to its end */
    g_autofree char *wanted = half ? g_strdup(conf) : su_layout_remove(conf, name, error);
    if (!wanted)
        return FALSE;
    if (run->options.dry_run) {
        cli_node_say_removal(result->view, name);
        return show_change(conf, wanted, error);
    }
    gboolean ran = node && node->heard;
    if (!remove_from_corosync(title, conf, wanted, node, error) || !cli_node_forget(result->view, name, title, error))
        return FALSE;
    cli_node_end_disk(conf, wanted);
    printf("%s was removed from the cluster\n", name);
    if (!ran)
        printf("%s it will find no cluster; before you reuse the host, run 'systemctl disable --now hactld pacemaker "
               "corosync' and 'mv %s /root/' on it\n",
            listed ? "the host was off: if it is powered on again," : "if the host was off and is powered on again,",
            SU_CONF_PATH);
    cli_node_say_off(result->view, name, host);
    cli_node_say_votes(wanted);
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

/* @ret_between: (transfer full), NULL when the host is out of the list already. */
static char *readdress(
    const char *conf, const SuNode *node, const Hactl__ViewNode *known, char **ret_between, GError **error)
{
    if (is_written(conf, node))
        return g_strdup(conf);
    if (!su_cluster_conf_has_node(conf, node->name)) /* an earlier attempt has taken it out */
        return su_layout_add(conf, node, known->node_id, error);
    return su_layout_move(conf, node, ret_between, error);
}

static gboolean move(const CliRun *run, const char *title, const SuNode *node, GError **error)
{
    g_autofree char *conf = read_conf(error), *host = su_host_name(), *between = NULL;
    g_autoptr(WireResult) result = conf ? look(title, error) : NULL;
    const Hactl__ViewNode *known = result ? cli_view_check_node(result->view, node->name, error) : NULL;
    if (!known || !cli_node_address_check(result->view, known, error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    g_autofree char *wanted = readdress(conf, node, known, &between, error);
    if (!wanted)
        return FALSE;
    if (run->options.dry_run)
        return show_change(conf, wanted, error);
    if ((between && !cli_layout_spread(title, between, NULL, error)) || !cli_layout_spread(title, wanted, NULL, error))
        return FALSE;
    printf("\nNext, configure %s with its new address (%s), and run this command there:\n    hactl join %s\n",
        node->name, (char *)node->addresses->pdata[0], host);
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
             "to run on the new host. If the command fails halfway, run it again to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            {0},
        },
    .examples = "hactl node add node4=10.0.0.4\nhactl node add node4=10.0.0.4,10.1.0.4 --dry-run\n",
    .run = cmd_node_add,
};

const CliVerb cmd_verb_node_remove = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node remove",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Remove an empty or dead host from the cluster",
    .about = "The host must run no VM, or be known to be off. If it is running, its cluster services are stopped. "
             "It is removed from corosync.conf on every host, from Pacemaker and from group rules, together with "
             "its fence device. If the command fails halfway, run it again to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            {0},
        },
    .examples = "hactl drain node3 && hactl node remove node3\nhactl node remove node3 --dry-run\n",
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
            {0},
        },
    .examples = "hactl node address node3=10.0.0.33\n",
    .run = cmd_node_address,
};
