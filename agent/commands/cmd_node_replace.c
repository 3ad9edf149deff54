/* SPDX-License-Identifier: GPL-2.0-or-later */
/* node replace: another machine takes the place, and the vote, of a host that is off. */
#include "agent/commands/cmd.h"

#include "agent/job/job.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/setup/cli_change.h"
#include "agent/ops/setup/cli_node_end.h"
#include "agent/ops/setup/cli_node_guard.h"
#include "agent/ops/setup/cli_rekey.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/core/ha_core.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_members.h"

#include <stdio.h>

/* Without an address, a reinstalled host keeps its own. */
static SuNode *successor_of(const CliChange *change, const char *old, const char *typed, GError **error)
{
    if (typed && !g_str_equal(typed, old))
        return su_node_new(typed, error);
    g_autoptr(SuMembers) members = su_members_of_conf(change->conf);
    const SuMember *member = su_members_find(members, old);
    g_autofree char *text = member ? g_strdup_printf("%s=%s", old, member->addresses) : su_members_text(members);
    if (member)
        return su_node_new(text, error);
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT, "the cluster has no host %s; the cluster is %s", old, text);
    return NULL;
}

static gboolean check_old(const CliChange *change, const char *old, GError **error)
{
    const Hactl__ViewNode *known = cli_view_node(change->view, old);
    if (known && !cli_node_replace_check(change->view, known, error)) {
        g_prefix_error(error, "%s: ", change->title);
        return FALSE;
    }
    if (g_strv_contains((const char *const *)change->members, old)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: corosync is running on %s; shut that host down, then run this command again", change->title, old);
        return FALSE;
    }
    return cli_change_check_fenced(change, old, error);
}

static gboolean check_new(const CliChange *change, const char *old, const SuNode *node, GError **error)
{
    if (g_str_equal(old, node->name) || !su_cluster_conf_has_node(change->conf, old) ||
        !su_cluster_conf_has_node(change->conf, node->name))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: %s is already in the cluster; name a new host, or run 'hactl node remove %s'", change->title, node->name,
        old);
    return FALSE;
}

/* An earlier attempt may have changed corosync.conf, and left traces of the old host only in Pacemaker or in groups. */
static char *plan(const CliChange *change, const char *old, const SuNode *node, char **ret_between, GError **error)
{
    if (!su_cluster_conf_has_node(change->conf, old) && cli_change_is_written(change, node) &&
        (job_is_resumed() || cli_node_is_remembered(old) || cli_node_is_in_groups(change->view, old)))
        return g_strdup(change->conf);
    return cli_change_replaced(change, old, node, ret_between, error);
}

static gboolean spread(const CliChange *change, const char *between, const char *wanted, GError **error)
{
    return cli_change_is_loaded(change, wanted) || cli_change_spread(change, between, wanted, error);
}

static void say_next(const CliChange *change, const char *old, const char *name)
{
    const Hactl__ViewNode *known = cli_view_node(change->view, old);
    gboolean same = g_str_equal(old, name);
    g_autofree char *disk = io_cmap_quorum_disk(), *device = su_layout_device(change->conf);
    printf("\nNext, install hactl on %s and run one of these commands there:\n"
           "    hactl join %s              # fetches the invitation over ssh\n"
           "    ssh root@%s hactl invite | hactl join -\n",
        name, change->host, change->host);
    if (disk)
        printf("and then:\n    hactl quorum disk init %s\n", disk);
    printf("Copy the fence devices' password files to %s. Then, on any host:\n", name);
    if (same)
        printf("    hactl fence check             # if its BMC has changed, remove and add its fence device\n");
    else
        printf("    hactl fence add ...           # a fence device for %s, see 'hactl help fence add'\n", name);
    if (same && known && cli_view_drain(known) != HA_DRAIN_NONE)
        printf("    hactl undrain %s\n", name);
    printf("    hactl check\n"
           "Do not boot the old installation of %s again on the cluster's networks.\n",
        old);
    if (device)
        cli_node_say_votes(change->conf);
}

static gboolean replace(const CliRun *run, const char *title, const char *old, GError **error)
{
    g_autoptr(CliChange) change = cli_change_new(title, error);
    g_autoptr(SuNode) node = change ? successor_of(change, old, run->options.args[1], error) : NULL;
    if (!node || !check_new(change, old, node, error))
        return FALSE;
    g_autofree char *between = NULL, *wanted = plan(change, old, node, &between, error);
    if (!wanted || !check_old(change, old, error) || !cli_change_check_absent(change, old, error) ||
        !cli_change_check_votes(change, wanted, old, NULL, error))
        return FALSE;
    gboolean renamed = !g_str_equal(old, node->name), changed = !g_str_equal(wanted, change->conf);
    if (!renamed && !changed)
        printf("%s keeps its name and addresses, so corosync.conf stays as it is\n", old);
    if (run->options.dry_run) {
        if (renamed)
            cli_node_say_removal(change->view, old, node->name);
        return !changed || cli_change_show(change, wanted, NULL, error);
    }
    if (!job_begin_setup(old, NULL, error) || !cli_node_announce(change, wanted, node->name, error) ||
        !spread(change, between, wanted, error) ||
        (renamed && !cli_node_succeed(change->view, old, node->name, su_layout_id(wanted, node->name), title, error)))
        return FALSE;
    if (renamed)
        printf("%s has taken the place of %s\n", node->name, old);
    if (changed)
        cli_node_say_off(change->view, old, change->host);
    say_next(change, old, node->name);
    cli_rekey_say_removed(old, FALSE, node->name);
    return TRUE;
}

static CliExit cmd_node_replace(CliRun *run, GError **error)
{
    const char *old = run->options.args[0];
    g_autofree char *title = g_strdup_printf("node replace %s", old);
    if (!cli_setup_root("node replace", error))
        return CLI_EXIT_PERMISSION;
    return replace(run, title, old, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_node_replace = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node replace",
    .arguments = "NODE [NEW=ADDRESS[,ADDRESS]]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Put a new or reinstalled host in the place of one that is off",
    .about = "NODE must have been fenced or shut down. The number of votes stays the same, so the cluster keeps its "
             "quorum, also with two hosts. The new host may have the same name or the same addresses; without NEW it "
             "has both. It inherits NODE's site and its place in group rules. If the name changes, NODE's fence device "
             "is removed. The command prints what is left to do. If it fails halfway, run it again to finish.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            CLI_WAIT,
            {0},
        },
    .examples = "hactl node replace node2 node4=10.0.0.4\n"
                "hactl node replace node2 node2=10.0.0.22   # the same name, another address\n"
                "hactl node replace node2                   # reinstalled\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_node_replace,
};
