/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl fence watchdog enable, disable. Pacemaker must never rely on an sbd that is not running as it assumes, so the
 * CIB's part is removed before the first host restarts, and is written after the last one has returned. Each step
 * looks at what is there, so that an interrupted command can be typed again.
 */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/cli_view.h"
#include "agent/job/job.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/ops/setup/cli_watchdog_plan.h"
#include "agent/cli/show/cli_power.h"
#include "agent/cli/show/cli_show.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/host/io_sbd.h"
#include "agent/setup/su_members.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#define DRAIN_REASON "watchdog setup"
#define STEP_S 180u
#define INSTALL_S 900u
#define RETURN_S 600 /* for a host to restart its services, besides sbd's start delay */
#define REPORT_S 30  /* for hactld to notice a change of sbd */
#define POLL_MS 1000

typedef struct {
    CliRun *run;
    const char *title;
    WireResult *result; /* the view at the beginning */
    HaConfig *config;
    guint32 bmc_timeout_s; /* that hactl has set before; 0 */
    GPtrArray *hosts;      /* CliWatchdogHost* */
} Setup;

static void setup_clear(Setup *setup)
{
    g_clear_pointer(&setup->result, wire_result_free);
    g_clear_pointer(&setup->config, ha_config_free);
    g_clear_pointer(&setup->hosts, g_ptr_array_unref);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Setup, setup_clear)

/* ---- before anything is changed ---- */

/* Returns: (transfer full) NULL if hosts can be restarted one at a time. */
static char *cluster_obstacle(const Hactl__View *view)
{
    if (!cli_view_sound(view))
        return g_strdup("the cluster has no quorum, or Pacemaker is not running; see 'hactl status'");
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->state != HA_NODE_ONLINE)
            return g_strdup_printf("%s is %s, and every host has to take part; bring it back, or remove it with "
                                   "'hactl node remove %s'",
                view->nodes[i]->node, ha_node_state_word((HaNodeState)view->nodes[i]->state), view->nodes[i]->node);
    if (view->n_nodes - 1 + view->votes_device < view->votes_needed)
        return g_strdup("the cluster would lose quorum while a host restarts; repair the quorum device first (see "
                        "'hactl quorum status')");
    if (view->disarm)
        return g_strdup("the cluster is disarmed; run 'hactl arm' first");
    if (view->maintenance)
        return g_strdup("the cluster is in maintenance mode; run 'hactl config unset maintenance-mode'");
    if (view->update)
        return g_strdup("a host update is in progress; wait for it, or run 'hactl update stop'");
    return cli_remote_unable(view);
}

static gboolean fail(const Setup *setup, GError **error)
{
    if (!g_str_has_prefix((*error)->message, setup->title))
        g_prefix_error(error, "%s: ", setup->title);
    return FALSE;
}

static gboolean refuse(const Setup *setup, char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", setup->title, why);
    g_free(why);
    return FALSE;
}

static gboolean begin(Setup *setup, GError **error)
{
    if (!cli_setup_root(setup->title, error) || !(setup->result = cli_client_view(setup->title, error)))
        return FALSE;
    char *obstacle = cluster_obstacle(setup->result->view);
    if (obstacle)
        return refuse(setup, obstacle, error);
    g_autoptr(xmlDoc) cib = cli_watchdog_cib_read(error);
    if (!cib || !(setup->config = io_cib_decode(io_xml_root(cib), error)))
        return fail(setup, error);
    setup->bmc_timeout_s = io_cib_watchdog_bmc_timeout(io_xml_root(cib));
    return TRUE;
}

static gboolean has_own_drain(const Hactl__ViewNode *node)
{
    return node && g_strcmp0(node->drain_why, DRAIN_REASON) == 0;
}

/* A host that an interrupted run has left drained comes first, because the others may need its room. */
static gboolean inspect(Setup *setup, const char *disk, GError **error)
{
    const Hactl__View *view = setup->result->view;
    g_clear_pointer(&setup->hosts, g_ptr_array_unref);
    setup->hosts = g_ptr_array_new_with_free_func((GDestroyNotify)cli_watchdog_host_free);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const char *node = view->nodes[i]->node;
        g_autofree char *text = NULL;
        if (!cli_remote_run(setup->title, node, "watchdog-inspect", disk, STEP_S, &text, error))
            return FALSE;
        CliWatchdogHost *host = cli_watchdog_host_parse(node, text, error);
        if (!host)
            return fail(setup, error);
        g_ptr_array_insert(setup->hosts, has_own_drain(view->nodes[i]) ? 0 : -1, host);
    }
    return TRUE;
}

static gboolean check_drain(const Setup *setup, const char *node, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_DRAIN;
    request.node = (char *)node;
    if (cli_view_node(setup->result->view, node)->n_vms == 0)
        return TRUE;
    g_autoptr(WireResult) plan = cli_client_plan(&request, setup->title, error);
    const CliWatchdogHost *first = setup->hosts->pdata[0];
    gboolean gains_room = has_own_drain(cli_view_node(setup->result->view, first->node));
    if (!plan || ((gains_room || plan->plan->n_blocked == 0) && plan->plan->n_stops == 0))
        return plan != NULL;
    g_autoptr(GString) out = g_string_new(NULL);
    g_autofree char *title = g_strconcat("drain ", node, NULL);
    cli_show_plan(&setup->run->style, title, plan->plan, out);
    printf("%s", out->str);
    return refuse(setup,
        g_strdup_printf("%s has to be drained, and some of its VMs cannot migrate, as the plan above shows; remove "
                        "the cause, or stop or move them first",
            node),
        error);
}

static gboolean turn_off(GError **error)
{
    return job_unfinished("watchdog fencing is off, and a host may be drained", error) &&
           cli_watchdog_cib_write(NULL, error);
}

/* ---- one host ---- */

static gboolean run_command(const Setup *setup, char **argv, GError **error)
{
    guint words = 0;
    const CliVerb *verb = cli_verb_find(setup->run->all, argv, &words, error);
    CliExit exit = verb ? cli_verb_run(setup->run->all, verb, argv + words) : CLI_EXIT_FAILED;
    if (verb && exit != CLI_EXIT_DONE)
        g_set_error(error, CLI_ERROR, exit == CLI_EXIT_INTERRUPTED ? CLI_EXIT_INTERRUPTED : CLI_EXIT_FAILED,
            "%s: 'hactl %s %s' did not complete; remove the cause, then run the same command again", setup->title,
            argv[0], argv[1]);
    return exit == CLI_EXIT_DONE;
}

static gboolean pause_until(const Setup *setup, gint64 end_ms, const char *node, GError **error)
{
    if (cli_interrupt_now_ms() >= end_ms)
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s: %s has not returned with its new sbd settings, and stays drained; check 'journalctl -u hactl-watchdog "
            "-u sbd' on that host, then run the same command again",
            setup->title, node);
    else if (!cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS))
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted, and watchdog fencing is off; run the same command again to finish", setup->title);
    return *error == NULL;
}

static gboolean runs_as(const Hactl__ViewNode *node, const SuSbdSettings *settings)
{
    HaSbd sbd;
    if (!cli_power_sbd(node, &sbd))
        return FALSE;
    return settings ? sbd.watchdog && sbd.timeout_s >= settings->timeout_s && g_strcmp0(sbd.disk, settings->disk) == 0
                    : !sbd.runs;
}

/* @joined: the number of the host's hactld in the group, which changes when corosync restarts. */
static gboolean await_host(
    const Setup *setup, const char *name, guint64 joined, const SuSbdSettings *settings, GError **error)
{
    gint64 limit_s = RETURN_S + (settings ? settings->delay_s : 0);
    gint64 end_ms = cli_interrupt_now_ms() + limit_s * 1000;
    g_autoptr(CliBusy) busy = cli_busy_new(setup->title, limit_s);
    g_autofree char *what = g_strdup_printf("%s to restart its cluster services", name);
    cli_busy_with(busy, what);
    do {
        g_autoptr(WireResult) result = cli_client_view(setup->title, NULL);
        const Hactl__View *view = result ? result->view : NULL;
        const Hactl__ViewNode *node = view && cli_view_sound(view) && view->leader ? cli_view_node(view, name) : NULL;
        if (!node || node->state != HA_NODE_ONLINE || !node->agent || node->joined == joined)
            continue;
        if (runs_as(node, settings))
            return TRUE;
        end_ms = MIN(end_ms, cli_interrupt_now_ms() + (gint64)REPORT_S * 1000 + (limit_s - RETURN_S) * 1000);
    } while (pause_until(setup, end_ms, name, error));
    return FALSE;
}

/* A host that an admin has drained stays drained. */
static gboolean undrain_own(const Setup *setup, const char *name, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(setup->title, error);
    const Hactl__ViewNode *node = result ? cli_view_node(result->view, name) : NULL;
    if (!has_own_drain(node))
        return result != NULL;
    return run_command(setup, (char *[]){"undrain", (char *)name, "--return", NULL}, error);
}

/* @settings: NULL turns sbd off. */
static gboolean restart_host(const Setup *setup, const char *name, const SuSbdSettings *settings, GError **error)
{
    gboolean drained = cli_view_drain(cli_view_node(setup->result->view, name)) != HA_DRAIN_NONE;
    char *drain[] = {"drain", (char *)name, drained ? NULL : "--reason=" DRAIN_REASON, NULL};
    g_autofree char *text = settings ? su_sbd_settings_format(settings) : NULL;
    printf("\n");
    job_step("draining %s", name);
    if (!run_command(setup, drain, error))
        return FALSE;
    g_autoptr(WireResult) result = cli_client_view(setup->title, error);
    char *obstacle = result ? cluster_obstacle(result->view) : NULL;
    if (!result || obstacle)
        return obstacle && refuse(setup, obstacle, error);
    gboolean here = g_str_equal(name, result->view->self);
    job_step("restarting the cluster services of %s", name);
    if ((here && !job_host_away(RETURN_S, error)) ||
        !cli_remote_run(setup->title, name, "watchdog-apply", text, STEP_S, NULL, error) ||
        !await_host(setup, name, cli_view_node(result->view, name)->joined, settings, error) ||
        (here && !job_host_away(0, error)))
        return FALSE;
    printf("%s is back %s sbd\n", name, settings ? "with" : "without");
    return undrain_own(setup, name, error);
}

/* ---- enable ---- */

static guint count_links(void)
{
    g_autofree char *conf = su_host_read(SU_CONF_PATH, NULL);
    g_autoptr(SuMembers) members = su_members_of_conf(conf ? conf : "");
    g_auto(GStrv) addresses =
        g_strsplit(members->nodes->len ? ((const SuMember *)members->nodes->pdata[0])->addresses : "", ",", -1);
    return g_strv_length(addresses);
}

/* A VM's disk that is still blank looks like a free one. */
static gboolean is_storage(const Hactl__View *view, const char *disk)
{
    const Hactl__Report *report = cli_view_node(view, view->self)->report;
    struct stat own, other;
    for (gsize i = 0; report && i < report->n_storage; i++) {
        const char *path = strstr(report->storage[i]->key, "/dev/");
        if (path && stat(disk, &own) == 0 && stat(path, &other) == 0 && own.st_rdev == other.st_rdev)
            return TRUE;
    }
    return FALSE;
}

static gboolean check_disk_name(const Setup *setup, const char *disk, GError **error)
{
    gboolean stable = g_str_has_prefix(disk, "/dev/disk/by-") || g_str_has_prefix(disk, "/dev/mapper/");
    if (!stable || !su_sbd_is_disk_path(disk) || strchr(disk, ';')) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: --disk needs one block device, by a name that is the same on all hosts and after a reboot; give its "
            "name in /dev/disk/by-id",
            setup->title);
        return FALSE;
    }
    if (is_storage(setup->result->view, disk))
        return refuse(setup, g_strdup_printf("%s is a VM's disk; give sbd a LUN of its own", disk), error);
    return TRUE;
}

/* Without --disk, a cluster keeps the disk that it has. */
static gboolean read_ring(const Setup *setup, CliWatchdogInput *input, GError **error)
{
    const Hactl__View *view = setup->result->view;
    for (gsize i = 0; i < view->n_nodes; i++) {
        HaSbd sbd;
        if (!cli_power_sbd(view->nodes[i], &sbd))
            return refuse(setup,
                g_strdup_printf("%s has not reported on sbd yet; try again in a few seconds", view->nodes[i]->node),
                error);
        input->disk = input->disk ? input->disk : sbd.disk;
    }
    input->ring = io_sbd_ring(); /* the reports lag behind a change of the token or the quorum server */
    return input->ring.token_ms != 0 ||
           refuse(setup, g_strdup("corosync is not responding on this host; see 'systemctl status corosync'"), error);
}

static gboolean make_plan(Setup *setup, CliWatchdogInput *input, CliWatchdogPlan *ret_plan, GError **error)
{
    if (!inspect(setup, input->disk, error))
        return FALSE;
    input->hosts = setup->hosts;
    return cli_watchdog_plan(input, ret_plan, error) || fail(setup, error);
}

/* Planning again proves that all hosts read the header that one of them has written. */
static gboolean prepare(Setup *setup, CliWatchdogInput *input, CliWatchdogPlan *plan, GError **error)
{
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if ((!host->installed || input->disk) &&
            !cli_remote_run(setup->title, host->node, "watchdog-install", input->disk, INSTALL_S, NULL, error))
            return FALSE;
    }
    if (!input->disk)
        return TRUE;
    if (!make_plan(setup, input, plan, error))
        return FALSE;
    if (!plan->formats)
        return TRUE;
    g_autofree char *header = g_strdup_printf("%u %u %s", plan->times.timeout_s, plan->times.wait_s, input->disk);
    return cli_remote_run(setup->title, setup->result->view->self, "watchdog-format", header, STEP_S, NULL, error) &&
           make_plan(setup, input, plan, error);
}

static gboolean restart_hosts(const Setup *setup, const CliWatchdogPlan *plan, GError **error)
{
    for (guint i = 0; i < setup->hosts->len; i++) { /* left by a run that was interrupted */
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if (!cli_watchdog_plan_restarts(plan, host) && !undrain_own(setup, host->node, error))
            return FALSE;
    }
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if (!cli_watchdog_plan_restarts(plan, host))
            continue;
        if (!turn_off(error))
            return fail(setup, error);
        if (!restart_host(setup, host->node, &plan->settings, error))
            return FALSE;
    }
    return TRUE;
}

static HaFenceState device_state(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_fences; i++)
        if (g_str_equal(view->fences[i]->name, IO_CIB_WATCHDOG_DEVICE))
            return view->fences[i]->state;
    return HA_FENCE_STOPPED;
}

/* A failure is not final, since Pacemaker tries the other hosts. It also fences with a device that it has not started,
 * as when all hosts are in standby. */
static gboolean await_device(const Setup *setup, GError **error)
{
    const char *id = IO_CIB_WATCHDOG_DEVICE, *const cleanup[] = {"crm_resource", "--cleanup", "--resource", id, NULL};
    if (device_state(setup->result->view) == HA_FENCE_FAILED && !su_host_run(cleanup, STEP_S * 1000, NULL, error))
        return fail(setup, error);
    gint64 end_ms = cli_interrupt_now_ms() + (gint64)STEP_S * 1000;
    g_autoptr(CliBusy) busy = cli_busy_new(setup->title, STEP_S);
    cli_busy_with(busy, "the disk's fence device to start");
    gboolean failed = FALSE;
    do {
        g_autoptr(WireResult) result = cli_client_view(setup->title, NULL);
        HaFenceState state = result ? device_state(result->view) : HA_FENCE_STOPPED;
        if (state == HA_FENCE_STARTED)
            return TRUE;
        failed |= state == HA_FENCE_FAILED;
    } while (cli_interrupt_now_ms() < end_ms && cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS));
    if (failed)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: the disk's fence device does not start, so no host can be fenced through the disk; run 'hactl fence "
            "check' to see why, then run the same command again",
            setup->title);
    else
        cli_error_warn(setup->title, "no host has started the disk's fence device yet; see 'hactl fence list'");
    return !failed;
}

/* The view follows the CIB within moments. */
static void show_result(const Setup *setup, gboolean enabled)
{
    gint64 end_ms = cli_interrupt_now_ms() + (gint64)REPORT_S * 1000;
    g_autoptr(GString) out = g_string_new(NULL);
    gboolean settled = FALSE;
    job_settled();
    do {
        g_autoptr(WireResult) result = cli_client_view(setup->title, NULL);
        settled = result != NULL;
        for (gsize i = 0; settled && enabled && i < result->view->n_nodes; i++)
            settled = ha_power_recovers(cli_power_of(result->view->nodes[i]).way);
        g_string_truncate(out, 0);
        if (result)
            cli_power_show(&setup->run->style, result->view, out);
    } while (!settled && cli_interrupt_now_ms() < end_ms && cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS));
    printf("\nwatchdog fencing is %s\n%s", enabled ? "enabled" : "disabled", out->str);
}

static gboolean enable(Setup *setup, GError **error)
{
    const CliOptions *options = &setup->run->options;
    CliWatchdogInput input = {
        .config = setup->config,
        .links = count_links(),
        .disk = options->disk,
        .timeout_s = (guint32)MIN(options->watchdog_timeout_s, G_MAXINT32),
        .bmc_timeout_s = options->bmc_timeout_s ? (guint32)MIN(options->bmc_timeout_s, 3600)
                         : setup->bmc_timeout_s ? setup->bmc_timeout_s
                                                : HA_SBD_BMC_TIMEOUT_S,
        .force = options->force,
        .allow_softdog = options->allow_softdog,
    };
    CliWatchdogPlan plan;
    if (!read_ring(setup, &input, error) || (input.disk && !check_disk_name(setup, input.disk, error)) ||
        !make_plan(setup, &input, &plan, error))
        return FALSE;
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if (cli_watchdog_plan_restarts(&plan, host) && !check_drain(setup, host->node, error))
            return FALSE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_watchdog_plan_show(&input, &plan, setup->run->style.width, out);
    printf("%s", out->str);
    if (options->dry_run)
        return TRUE;
    if (!job_begin_setup(NULL, "watchdog", error))
        return FALSE;
    job_step("installing sbd");
    if (!prepare(setup, &input, &plan, error) || !restart_hosts(setup, &plan, error))
        return FALSE;
    const char *first = setup->result->view->nodes[0]->node;
    const IoCibWatchdog wanted = {plan.times, input.disk, input.ring.two_node ? first : NULL, input.bmc_timeout_s};
    if (!cli_watchdog_cib_write(&wanted, error))
        return fail(setup, error);
    cli_watchdog_cib_follow(setup->title);
    if (input.disk && !await_device(setup, error))
        return FALSE;
    show_result(setup, TRUE);
    printf("next, test each host's watchdog: 'hactl drain HOST', then 'hactl fence test HOST --watchdog'\n");
    return TRUE;
}

static CliExit cmd_enable(CliRun *run, GError **error)
{
    g_auto(Setup) setup = {.run = run, .title = "fence watchdog enable"};
    return begin(&setup, error) && enable(&setup, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

/* ---- disable ---- */

static gboolean check_disable(const Setup *setup, GError **error)
{
    CliWatchdogInput input = {0};
    if (!read_ring(setup, &input, error))
        return FALSE;
    if (!cli_watchdog_check_devices(setup->config, error) ||
        !cli_watchdog_check_restarts(setup->hosts, &input.ring, error))
        return fail(setup, error);
    gboolean last =
        setup->config->fences->len == (ha_sorted_find(setup->config->fences, IO_CIB_WATCHDOG_DEVICE) != NULL);
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        g_autoptr(GPtrArray) devices = ha_power_devices(setup->config, host->node);
        if (host->runs && devices->len == 0 && !setup->run->options.force)
            return refuse(setup,
                g_strdup_printf("%s has no other fence device, so its VMs could not be recovered; add one with 'hactl "
                                "fence add' first, or use --force",
                    host->node),
                error);
        if (host->runs && last && cli_view_node(setup->result->view, host->node)->n_vms > 0)
            return refuse(setup,
                g_strdup("without any fence device Pacemaker migrates no VM, so the hosts could not be drained; add a "
                         "device with 'hactl fence add', or stop all VMs first"),
                error);
        if (host->runs && !check_drain(setup, host->node, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean disable(Setup *setup, GError **error)
{
    if (!inspect(setup, NULL, error) || !check_disable(setup, error))
        return FALSE;
    printf("Plan: disable watchdog fencing\n");
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        printf("  - %s: %s\n", host->node,
            host->runs      ? "drain, restart corosync and Pacemaker without sbd, undrain"
            : host->enabled ? "disable sbd"
                            : "no change");
    }
    if (setup->run->options.dry_run)
        return TRUE;
    if (!job_begin_setup(NULL, "watchdog", error))
        return FALSE;
    if (!turn_off(error))
        return fail(setup, error);
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if (!host->runs && (!cli_remote_run(setup->title, host->node, "watchdog-apply", NULL, STEP_S, NULL, error) ||
                               !undrain_own(setup, host->node, error)))
            return FALSE;
    }
    for (guint i = 0; i < setup->hosts->len; i++) {
        const CliWatchdogHost *host = setup->hosts->pdata[i];
        if (host->runs && !restart_host(setup, host->node, NULL, error))
            return FALSE;
    }
    show_result(setup, FALSE);
    return TRUE;
}

static CliExit cmd_disable(CliRun *run, GError **error)
{
    g_auto(Setup) setup = {.run = run, .title = "fence watchdog disable"};
    return begin(&setup, error) && disable(&setup, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_fence_watchdog_enable = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence watchdog enable",
    .arguments = "",
    .summary = "Set up watchdog fencing, which survives a power loss",
    .about = "A BMC loses its power together with its host, so it cannot confirm that the host is off. With watchdog "
             "fencing (sbd) a lost host resets itself, and the others restart its VMs after a fixed wait. A host's "
             "BMC is still tried first.\n"
             "The command installs and configures sbd, and computes all timeouts. It drains one host at a time and "
             "restarts its cluster services, so no VM is interrupted. Run it again to continue after an "
             "interruption, or to repair the settings.\n"
             "Without --disk, a host that loses quorum resets itself, so an outage of the cluster network resets "
             "every host. With --disk, a host keeps running for as long as it can read the disk.",
    .options =
        (const CliOption[]){
            {"disk", CLI_VALUE_PATH, CLI_AT(disk), "DEVICE",
                "An empty LUN of at least 4 MiB that all hosts share, by its name in /dev/disk/by-id"},
            {"watchdog-timeout", CLI_VALUE_DURATION, CLI_AT(watchdog_timeout_s), "DURATION",
                "The watchdog's timeout (default: 10s, or 30s with a disk; more if corosync's timeouts or many VMs "
                "need it)"},
            {"bmc-timeout", CLI_VALUE_DURATION, CLI_AT(bmc_timeout_s), "DURATION",
                "How long to try a BMC or another fence device before falling back to the watchdog (default: 20s)"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept a single corosync link without a disk"},
            {"allow-softdog", CLI_VALUE_FLAG, CLI_AT(allow_softdog), NULL,
                "Accept a host that has neither a hardware watchdog nor a BMC"},
            CLI_DRY_RUN("Show each host's watchdog, the timeouts and what they cost; change nothing"),
            CLI_WAIT,
            {0},
        },
    .examples = "hactl fence watchdog enable --dry-run\n"
                "hactl fence watchdog enable\n"
                "hactl fence watchdog enable --disk /dev/disk/by-id/wwn-0x6001405a\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_enable,
};

const CliVerb cmd_verb_fence_watchdog_disable = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence watchdog disable",
    .arguments = "",
    .summary = "Turn watchdog fencing off",
    .about = "Removes it from Pacemaker's configuration, then drains one host at a time and restarts its cluster "
             "services without sbd. The package stays installed, and the disk keeps its header.",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Disable it even if a host has no other fence device"},
            CLI_DRY_RUN("Show the plan, and change nothing"),
            CLI_WAIT,
            {0},
        },
    .examples = "hactl fence watchdog disable\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_disable,
};
