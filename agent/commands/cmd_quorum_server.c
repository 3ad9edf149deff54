/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * quorum server add, remove: a corosync-qnetd outside the cluster as its deciding vote.
 *
 * Both need every host online. The hosts then have a majority by themselves, with the server's vote counted or not, so
 * no step takes the quorum away.
 */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/job/job.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_change.h"
#include "agent/ops/setup/cli_quorum.h"
#include "agent/ops/setup/cli_server.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/cli/show/cli_power.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/fencing/ha_votes.h"
#include "agent/io/host/io_sbd.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_server.h"

#include <stdio.h>

#define ADD "quorum server add"
#define REMOVE "quorum server remove"
#define VOTE_S 30
#define REPORT_MS 1500 /* from a host's probe until its report has arrived */
#define POLL_MS 200
#define SSH_FAILED 255

typedef struct {
    CliChange *change;
    QdConf *running; /* what corosync has loaded */
} Cluster;

static void cluster_clear(Cluster *cluster)
{
    g_clear_pointer(&cluster->change, cli_change_free);
    qd_conf_free(cluster->running);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Cluster, cluster_clear)

/* ---- what both need ---- */

static gboolean read_cluster(const char *title, Cluster *cluster, GError **error)
{
    cluster->change = cli_change_new(title, error);
    cluster->running = cluster->change ? qd_conf_read(error) : NULL;
    return cluster->running != NULL;
}

static gboolean check_hosts(const Cluster *cluster, GError **error)
{
    const Hactl__View *view = cluster->change->view;
    g_autofree char *off = cli_layout_off(view, NULL), *unable = cli_remote_unable(view);
    if (off)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "not all hosts are online (%s), so changing the votes could cost the quorum; start the missing hosts, or "
            "replace or remove them (see 'hactl help node')",
            off);
    else if (unable)
        g_set_error_literal(error, SU_ERROR, SU_ERROR_HOST, unable);
    else if (!view->pacemaker)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "%s: Pacemaker is not responding on this host; run 'systemctl start pacemaker'", cluster->change->title);
    return !*error;
}

/* @outputs: nullable; gets each host's output, in the order of the view. */
static gboolean run_everywhere(
    const Cluster *cluster, const char *task, const char *input, GPtrArray *outputs, GError **error)
{
    const Hactl__View *view = cluster->change->view;
    for (gsize i = 0; i < view->n_nodes; i++) {
        g_autofree char *output = NULL;
        if (!cli_remote_run(
                cluster->change->title, view->nodes[i]->node, task, input, CLI_SERVER_TASK_S, &output, error))
            return FALSE;
        if (outputs)
            g_ptr_array_add(outputs, g_steal_pointer(&output));
    }
    return TRUE;
}

/* Returns: (transfer full) "unset" if the cluster property is not set. */
static char *read_property(const char *name, GError **error)
{
    const char *const argv[] = {"crm_attribute", "--name", name, "--query", "--quiet", "--default", "unset", NULL};
    char *value = NULL;
    return su_host_run(argv, IO_RUN_QUICK_MS, &value, error) ? g_strstrip(value) : NULL;
}

static gboolean set_fencing_delay(const char *value, const char *why, GError **error)
{
    const char *const argv[] = {"crm_attribute", "--name", HA_FENCING_DELAY, "--update", value, NULL};
    if (!su_host_run(argv, IO_RUN_QUICK_MS, NULL, error))
        return FALSE;
    printf("set " HA_FENCING_DELAY "=%s, %s\n", value, why);
    return TRUE;
}

static gboolean reports_missing_vote(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_concerns; i++)
        if (g_str_equal(view->concerns[i]->id, HA_VOTES_SERVER))
            return TRUE;
    return FALSE;
}

/* hactld probes the vote every few seconds, so `hactl check` could still report its absence during the change. */
static void wait_for_reports(const char *title)
{
    gint64 clean_ms = cli_interrupt_now_ms(), until_ms = clean_ms + VOTE_S * 1000L;
    while (cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS)) {
        g_autoptr(WireResult) result = cli_client_view(title, NULL);
        gint64 now_ms = cli_interrupt_now_ms();
        if (!result || reports_missing_vote(result->view))
            clean_ms = now_ms;
        if (now_ms - clean_ms >= REPORT_MS)
            return;
        if (now_ms >= until_ms) {
            cli_error_warn(title, "not all hosts have confirmed the change; run 'hactl status'");
            return;
        }
    }
}

/* A CLI_ERROR already begins with the title. */
static CliExit exit_of(const char *title, GError **error)
{
    g_assert(*error);
    return (*error)->domain == CLI_ERROR ? cli_error_exit(*error) : cli_quorum_exit(title, error);
}

/* ---- add ---- */

static char *ask_server(const SuServerPlan *plan, gboolean sign, GError **error)
{
    g_autofree char *script = su_server_script(plan->cluster, sign), *login = g_strconcat("root@", plan->address, NULL);
    g_autofree char *what = g_strdup_printf("%s to respond over ssh", plan->address);
    const char *const argv[] = {"ssh", "-T", "-o", "ConnectTimeout=30", "--", login, "sh", "-s", NULL};
    g_autoptr(CliBusy) busy = cli_busy_new(ADD, 0);
    cli_busy_with(busy, what);
    g_autoptr(IoRun) run = io_run(argv, script, IO_RUN_NO_TIMEOUT); /* ssh may ask for a password */
    if (!run->error)
        return g_steal_pointer(&run->out);
    gboolean exited = run->outcome == IO_TOOL_EXITED;
    const char *why = exited && *g_strstrip(run->err) ? run->err : run->error;
    if (exited && run->exit_code != SSH_FAILED)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot set up corosync-qnetd on %s: %s; correct that on the server, then run the same command again",
            plan->address, why);
    else
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot log in to %s as root over ssh: %s; without ssh, save the output of 'hactl quorum server add %s "
            "--script', run it with sh as root on the server, and pass what it prints to 'hactl quorum server add %s "
            "--reply FILE'",
            plan->address, why, plan->address, plan->address);
    return NULL;
}

static char *get_reply(const CliRun *run, const SuServerPlan *plan, GError **error)
{
    g_autoptr(GError) failed = NULL;
    char *reply = NULL;
    if (!run->options.file)
        return ask_server(plan, !run->options.dry_run, error);
    if (!g_file_get_contents(run->options.file, &reply, NULL, &failed))
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT, "%s; give --reply a file with the output of the server's script",
            failed->message);
    return reply;
}

/* Returns: (transfer full) the server's reply, if the server and all hosts are fit. */
static char *examine(const CliRun *run, const Cluster *cluster, const SuServerPlan *plan, GError **error)
{
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func(g_free);
    if (!run_everywhere(cluster, "qdevice-inspect", plan->address, facts, error))
        return NULL;
    for (guint i = 0; i < facts->len; i++)
        if (!su_server_judge_host(plan, cluster->change->view->nodes[i]->node, facts->pdata[i], error))
            return NULL;
    g_ptr_array_add(facts, NULL);
    g_autofree char *reply = get_reply(run, plan, error);
    return reply && su_server_judge_reply(plan, reply, (char *const *)facts->pdata, error) ? g_steal_pointer(&reply)
                                                                                           : NULL;
}

static gboolean wait_for_votes(const Cluster *cluster, const SuServerPlan *plan, GError **error)
{
    const QdConf *conf = cluster->running;
    gint64 timeout_s = VOTE_S + plan->times.sync_timeout_ms / 1000;
    gint64 until_ms = cli_interrupt_now_ms() + timeout_s * 1000;
    g_autoptr(CliBusy) busy = cli_busy_new(ADD, timeout_s);
    cli_busy_with(busy, "the server's vote");
    QdCount count = {0};
    job_step("waiting for the server's vote");
    for (guint id = 1; id <= QD_NODES_MAX; id++) {
        while (conf->nodes & QD_NODE(id)) {
            if (!qd_corosync_count(id, &count, error))
                return FALSE;
            if (count.cast)
                break;
            if (cli_interrupt_now_ms() >= until_ms) {
                g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
                    ADD ": %s did not get the server's vote, so the cluster may not survive a host failure now; see "
                        "'journalctl -u corosync-qdevice' on that host, then run the same command again, or run 'hactl "
                        "quorum server remove'",
                    conf->names[id - 1]);
                return FALSE;
            }
            g_usleep(POLL_MS * 1000UL);
        }
    }
    printf("%s votes for every host: %u of %u votes, %u needed\n", plan->address, count.votes, count.expected,
        count.needed);
    return TRUE;
}

static gboolean install(
    const Cluster *cluster, const SuServerPlan *plan, const char *reply, const char *wanted, GError **error)
{
    g_autofree char *certificate = su_server_certificate(reply, error);
    if (!certificate || !run_everywhere(cluster, "qdevice-reach", plan->address, NULL, error) ||
        !run_everywhere(cluster, "qdevice-import", certificate, NULL, error))
        return FALSE;
    printf("installed the certificate from %s on all hosts\n", plan->address);
    if (!cli_layout_spread(ADD, wanted, NULL, error) || !run_everywhere(cluster, "qdevice-start", NULL, NULL, error))
        return FALSE;
    printf("started corosync-qdevice on all hosts\n");
    if (!wait_for_votes(cluster, plan, error) ||
        !set_fencing_delay("0", "because the server decides which half of a split fences the other", error))
        return FALSE;
    wait_for_reports(ADD);
    return TRUE;
}

static gboolean add(const CliRun *run, const char *address, GError **error)
{
    g_auto(Cluster) cluster = {0};
    if (!read_cluster(ADD, &cluster, error))
        return FALSE;
    SuServerPlan plan = {.address = address,
        .cluster = cluster.running->cluster,
        .times = su_server_times(cluster.running->detect_ms),
        .old_sync_ms = io_sbd_ring().sync_ms,
        .in_use = g_strcmp0(cluster.running->server, address) == 0};
    g_autofree char *wanted = su_server_conf(cluster.change->conf, address, plan.times, error);
    if (!wanted)
        return FALSE;
    if (run->options.script) {
        g_autofree char *script = su_server_script(plan.cluster, TRUE);
        fputs(script, stdout);
        return TRUE;
    }
    if (!cli_watchdog_host_fits(plan.times.sync_timeout_ms, error))
        return FALSE;
    g_autofree char *watchdog = check_hosts(&cluster, error) ? read_property("have-watchdog", error) : NULL;
    plan.watchdog = g_strcmp0(watchdog, "true") == 0;
    g_autofree char *reply = watchdog ? examine(run, &cluster, &plan, error) : NULL;
    if (!reply)
        return FALSE;
    if (cluster.running->waits_for_all)
        printf("warning: corosync keeps running with wait_for_all until it is restarted, so a half of the cluster that "
               "briefly loses quorum would wait for the other half; " SU_QUORUM_WAIT_FIX "\n");
    const JobSpec spec = {address, JOB_SETUP, "quorum server", JOB_REPEATABLE | (run->options.file ? JOB_LOCAL : 0)};
    if (!run->options.dry_run)
        return job_begin(&spec, error) && install(&cluster, &plan, reply, wanted, error);
    printf("%s would issue a certificate, every host would start corosync-qdevice with it, and " HA_FENCING_DELAY
           " would be set to 0\n",
        address);
    return cli_change_show(cluster.change, wanted, NULL, error);
}

static CliExit cmd_quorum_server_add(CliRun *run, GError **error)
{
    const char *address = run->options.args[0];
    if (run->options.script && (run->options.file || run->options.dry_run)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            ADD ": --script only prints the script; use it without --reply and --dry-run");
        return CLI_EXIT_USAGE;
    }
    return su_server_check_address(address, error) && cli_setup_root(ADD, error) && add(run, address, error)
               ? CLI_EXIT_DONE
               : exit_of(ADD, error);
}

/* ---- remove ---- */

/* With two_node and no disk, sbd resets a host as soon as it is alone. */
static gboolean check_watchdog(const Cluster *cluster, GError **error)
{
    if (__builtin_popcount(cluster->running->nodes) != 2 || !cli_power_any_without_disk(cluster->change->view))
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "the cluster uses watchdog fencing without a disk, so without the server's vote the surviving host would reset "
        "itself when the other fails; run 'hactl fence watchdog disable' first, or switch to another server with "
        "'hactl quorum server add ADDRESS'");
    return FALSE;
}

/* An interrupted removal may have left nothing but a host's service. */
static gboolean check_has_server(const Cluster *cluster, gboolean written, GError **error)
{
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func(g_free);
    if (written || cluster->running->server || job_is_resumed())
        return TRUE;
    if (!cluster->running->disk && !run_everywhere(cluster, "qdevice-inspect", NULL, facts, error))
        return FALSE;
    for (guint i = 0; i < facts->len; i++)
        if (su_server_says(facts->pdata[i], "used"))
            return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "the cluster has no quorum server; see 'hactl quorum status'");
    return FALSE;
}

static gboolean remove_server(const CliRun *run, GError **error)
{
    g_auto(Cluster) cluster = {0};
    if (!read_cluster(REMOVE, &cluster, error) || !check_hosts(&cluster, error))
        return FALSE;
    g_autofree char *server = su_layout_server(cluster.change->conf);
    if (!check_has_server(&cluster, server != NULL, error) || !check_watchdog(&cluster, error))
        return FALSE;
    g_autofree char *wanted =
        server ? su_layout_remove_device(cluster.change->conf, error) : g_strdup(cluster.change->conf);
    if (!wanted)
        return FALSE;
    if (run->options.dry_run) {
        printf("every host would stop corosync-qdevice and delete its certificate, and " HA_FENCING_DELAY
               " would be set to 15s\n");
        return cli_change_show(cluster.change, wanted, NULL, error);
    }
    if (!job_begin_setup(NULL, "quorum server", error) || !cli_layout_spread(REMOVE, wanted, NULL, error) ||
        !set_fencing_delay("15s", "so that two hosts do not fence each other at the same time", error) ||
        !cli_server_retire(REMOVE, error))
        return FALSE;
    wait_for_reports(REMOVE);
    return TRUE;
}

static CliExit cmd_quorum_server_remove(CliRun *run, GError **error)
{
    return cli_setup_root(REMOVE, error) && remove_server(run, error) ? CLI_EXIT_DONE : exit_of(REMOVE, error);
}

const CliVerb cmd_verb_quorum_server_add = {
    .subject = CLI_SUBJECT_SETUP,
    .name = ADD,
    .arguments = "ADDRESS",
    .args_min = 1,
    .args_max = 1,
    .summary = "Use a qnetd server as tiebreaker for an even number of hosts",
    .about = "ADDRESS is a machine outside the cluster with the package corosync-qnetd, which this command sets up "
             "with 'ssh root@ADDRESS'. Every host must be online and have the package corosync-qdevice. VMs keep "
             "running. Run the command again to finish or repair the setup, or to switch to another server. "
             "See " HACTL_DOC_DIR "/failover.md.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Check the hosts and the server, show what would change, and change nothing"),
            {"script", CLI_VALUE_FLAG, CLI_AT(script), NULL, "Without ssh: print the script to run on the server"},
            {"reply", CLI_VALUE_PATH, CLI_AT(file), "FILE", "Without ssh: read that script's output from FILE"},
            CLI_WAIT,
            {0},
        },
    .examples = "hactl quorum server add 10.0.0.9 --dry-run\nhactl quorum server add 10.0.0.9\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_quorum_server_add,
};

const CliVerb cmd_verb_quorum_server_remove = {
    .subject = CLI_SUBJECT_SETUP,
    .name = REMOVE,
    .arguments = "",
    .summary = "Stop using the qnetd server",
    .about = "Every host must be online, but the server need not be. VMs keep running. A cluster of two hosts returns "
             "to corosync's two_node mode.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would change, and change nothing"),
            CLI_WAIT,
            {0},
        },
    .examples = "hactl quorum server remove\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_quorum_server_remove,
};
