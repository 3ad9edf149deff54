/* SPDX-License-Identifier: GPL-2.0-or-later */
/* quorum disk init, show: make a shared disk the cluster's quorum device, and what lies on it. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/ops/setup/cli_quorum.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/mount/io_device.h"
#include "agent/setup/su_corosync.h"
#include "agent/setup/su_rekey_step.h"
#include "agent/setup/su_service.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define UNIT "hactl-qdiskd.service"
#define WAIT_MS 20000
#define POLL_MS 200

CliExit cli_quorum_exit(const char *verb, GError **error)
{
    g_prefix_error(error, "%s: ", verb);
    if ((*error)->domain != QD_ERROR)
        return cli_setup_exit(error);
    CliExit exit = CLI_EXIT_FAILED;
    switch ((QdError)(*error)->code) {
    case QD_ERROR_CONTENT:
    case QD_ERROR_CONF:
        exit = CLI_EXIT_REFUSED;
        break;
    case QD_ERROR_AWAY:
    case QD_ERROR_DISK:
        break;
    }
    GError *own = g_error_new_literal(CLI_ERROR, (gint)exit, (*error)->message);
    g_error_free(*error);
    *error = own;
    return exit;
}

/* ---- init ---- */

static gboolean check_cluster(const QdConf *conf, GError **error)
{
    guint nodes = (guint)__builtin_popcount(conf->nodes);
    if (conf->server) {
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "the cluster uses the quorum server %s, and corosync accepts only one quorum device; run 'hactl quorum "
            "server remove' first",
            conf->server);
        return FALSE;
    }
    if (nodes % 2 == 0)
        return TRUE;
    g_set_error(error, QD_ERROR, QD_ERROR_CONF,
        "the cluster has %u hosts, so one side always has a majority; use a quorum disk only with an even number of "
        "hosts",
        nodes);
    return FALSE;
}

/* A file for a shared directory; a device is never made. */
static gboolean make_file(const char *path, GError **error)
{
    if (g_str_has_prefix(path, "/dev/") || g_file_test(path, G_FILE_TEST_EXISTS))
        return TRUE;
    int fd = open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
    gboolean made = fd >= 0 && ftruncate(fd, (off_t)QD_DISK_BYTES) == 0;
    int code = errno;
    if (fd >= 0)
        close(fd);
    if (made)
        printf("created %s\n", path);
    else
        g_set_error(error, QD_ERROR, QD_ERROR_DISK, "cannot create %s: %s; check that the shared directory is mounted",
            path, g_strerror(code));
    return made;
}

/* Another cluster's disk, and anybody's data, are only taken by force. Each generation is told from those before. */
static gboolean label_disk(QdDisk *disk, const char *cluster, gboolean force, GError **error)
{
    QdLabel label = {0};
    g_autoptr(GError) no_label = NULL, failed = NULL;
    gboolean labelled = qd_disk_read_label(disk, &label, &no_label);
    if (labelled && !force && strcmp(label.cluster, cluster) == 0) {
        printf("%s is already this cluster's quorum disk\n", qd_disk_path(disk));
        return TRUE;
    }
    if (labelled && !force) {
        g_set_error(error, QD_ERROR, QD_ERROR_CONTENT,
            "%s is the quorum disk of cluster '%s'; use another disk, or add --force if that cluster no longer exists",
            qd_disk_path(disk), label.cluster);
        return FALSE;
    }
    if (!labelled && !force && !qd_disk_is_empty(disk, &failed)) {
        if (failed)
            g_propagate_error(error, g_steal_pointer(&failed));
        else
            g_set_error(error, QD_ERROR, QD_ERROR_CONTENT,
                "%s is not empty; use another disk, or add --force to destroy its contents", qd_disk_path(disk));
        return FALSE;
    }
    label.generation++;
    g_strlcpy(label.cluster, cluster, sizeof label.cluster);
    if (!qd_disk_format(disk, &label, error))
        return FALSE;
    printf("%s is now the quorum disk of cluster '%s'\n", qd_disk_path(disk), cluster);
    return TRUE;
}

static gboolean write_conf(const QdConf *conf, const char *path, GError **error)
{
    static const char *const reload[] = {"corosync-cfgtool", "-R", NULL};
    SuQuorumDisk disk = {.model = QD_MODEL, .disk = path};
    su_quorum_times(conf->detect_ms, &disk);
    if (!cli_watchdog_host_fits(disk.sync_timeout_ms, error))
        return FALSE;
    g_autofree char *old = su_host_read(SU_CONF_PATH, error);
    if (!old) {
        if (error && !*error)
            g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s does not exist; create a cluster first with 'hactl init'",
                SU_CONF_PATH);
        return FALSE;
    }
    g_autofree char *text = su_quorum_conf(old, &disk, error);
    if (!text || !su_rekey_step_allows_reload("", error) || !su_corosync_write(text, error))
        return FALSE;
    if (!su_host_run(reload, IO_RUN_QUICK_MS, NULL, error))
        return FALSE;
    printf("updated and reloaded %s\n", SU_CONF_PATH);
    return TRUE;
}

/* Until corosync counts the device's word. */
static gboolean wait_for_vote(guint32 node_id, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new("quorum disk init", WAIT_MS / 1000);
    cli_busy_with(busy, "the quorum disk's vote");
    for (guint waited = 0; waited < WAIT_MS; waited += POLL_MS) {
        QdCount count;
        if (!qd_corosync_count(node_id, &count, error))
            return FALSE;
        if (count.alive) {
            printf("corosync is using the quorum disk: %u of %u votes, %u needed\n", count.votes, count.expected,
                count.needed);
            return TRUE;
        }
        g_usleep(POLL_MS * 1000UL);
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        "hactl-qdiskd did not give corosync a vote within %u s; run 'journalctl -u hactl-qdiskd' to see why",
        WAIT_MS / 1000);
    return FALSE;
}

static gboolean start(guint32 node_id, GError **error)
{
    if (!su_service_has_systemd()) {
        printf("systemd is not running on this host: start hactl-qdiskd manually\n");
        return TRUE;
    }
    return su_service_start(UNIT, error) && wait_for_vote(node_id, error);
}

/* It would hold up every recovery that half of the hosts make. 0 is written where nothing is set too: `hactl init` sets
 * what is missing. */
static void end_fencing_delay(void)
{
    static const char *const ask[] = {
        "crm_attribute", "--name", HA_FENCING_DELAY, "--query", "--quiet", "--default", "unset", NULL};
    static const char *const end[] = {"crm_attribute", "--name", HA_FENCING_DELAY, "--update", "0", NULL};
    g_autoptr(GError) failed = NULL;
    g_autofree char *delay = NULL;
    if (su_host_run(ask, IO_RUN_QUICK_MS, &delay, &failed) && strcmp(g_strstrip(delay), "0") == 0)
        return;
    if (delay && su_host_run(end, IO_RUN_QUICK_MS, NULL, &failed))
        printf("set " HA_FENCING_DELAY "=0 (was %s), so that Pacemaker immediately fences the half without the vote\n",
            delay);
    else
        printf("warning: Pacemaker is not responding (%s); when it is back, run 'hactl config set " HA_FENCING_DELAY
               " 0'\n",
            failed->message);
}

/* Every host looks for it under this name, after each boot. */
static gboolean check_name(const char *path, GError **error)
{
    g_autofree char *lasting = io_device_is_fleeting(path) ? io_device_lasting(path) : NULL;
    if (lasting) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s may refer to a different disk on another host or after a reboot; run 'hactl quorum disk init %s' to "
            "use its persistent name",
            path, lasting);
        return FALSE;
    }
    if (io_device_is_fleeting(path))
        fprintf(stderr,
            "warning: %s may refer to a different disk on another host or after a reboot, and the cluster would then "
            "lose the disk's vote; use a name in /dev/disk/by-id if the disk has one\n",
            path);
    return TRUE;
}

static gboolean init(const CliRun *run, GError **error)
{
    const char *path = run->options.args[0];
    if (*path != '/') {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "'%s' is not an absolute path; give the full path, because every host reads it from corosync.conf", path);
        return FALSE;
    }
    g_autoptr(QdConf) conf = qd_conf_read(error);
    if (!conf || !check_cluster(conf, error) || !make_file(path, error))
        return FALSE;
    g_autoptr(QdDisk) disk = qd_disk_open(path, TRUE, error);
    if (!disk || !label_disk(disk, conf->cluster, run->options.force, error) || !write_conf(conf, path, error) ||
        !start(conf->node_id, error))
        return FALSE;
    end_fencing_delay();
    if (conf->waits_for_all)
        printf("warning: corosync keeps running with wait_for_all until it is restarted, so a half of the cluster that "
               "briefly loses quorum would wait for the other half; " SU_QUORUM_WAIT_FIX "\n");
    printf("\nNext, run this command (without --force) on every host where you have not run it yet:\n"
           "    hactl quorum disk init %s\n"
           "Then, on any host:\n"
           "    hactl quorum check\n",
        path);
    return TRUE;
}

static CliExit cmd_quorum_disk_init(CliRun *run, GError **error)
{
    if (!check_name(run->options.args[0], error))
        return cli_quorum_exit("quorum disk init", error);
    if (!cli_setup_root("quorum disk init", error))
        return CLI_EXIT_PERMISSION;
    return init(run, error) ? CLI_EXIT_DONE : cli_quorum_exit("quorum disk init", error);
}

/* ---- show ---- */

static CliExit cmd_quorum_disk_show(CliRun *run, GError **error)
{
    QdLabel label;
    QdSight slots[QD_NODES_MAX];
    if (!cli_setup_root("quorum disk show", error))
        return CLI_EXIT_PERMISSION;
    g_autoptr(QdDisk) disk = qd_disk_open(run->options.args[0], FALSE, error);
    if (!disk || !qd_disk_read_label(disk, &label, error) || !qd_disk_read(disk, 0, slots, error))
        return cli_quorum_exit("quorum disk show", error);
    printf("cluster %s, generation %" G_GUINT64_FORMAT "\n", label.cluster, label.generation);
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        const QdSlot *slot = &slots[i].slot;
        if (slots[i].block == QD_BLOCK_OK)
            printf("node ID %u: sequence number %" G_GUINT64_FORMAT ", ring %u.%" G_GUINT64_FORMAT
                   " of %u node(s), %u VM(s)%s%s\n",
                i + 1, slot->seq, slot->ring.node_id, slot->ring.seq, (guint)__builtin_popcount(slot->members),
                slot->weight,
                slot->holds   ? ", has the disk's vote"
                : slot->claim ? ", claims the disk's vote"
                              : "",
                slot->lease_ms == 0 ? ", stopped" : "");
        else if (slots[i].block != QD_BLOCK_EMPTY)
            printf("node ID %u: the slot is unreadable (incomplete write or foreign data)\n", i + 1);
    }
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_quorum_disk_init = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "quorum disk init",
    .arguments = "DEVICE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Set up a quorum disk as tiebreaker for an even number of hosts",
    .about = "DEVICE is a LUN of at least 1 MiB, or a file on a shared file system, with the "
             "same path on every host. The command adds it to this host's corosync.conf and "
             "starts hactl-qdiskd(8). Run it on every host. See " HACTL_DOC_DIR "/failover.md.",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "Overwrite a device that contains data or belongs to another cluster"},
            {0},
        },
    .examples = "hactl quorum disk init /dev/disk/by-id/wwn-0x60014051998a1b2c\n",
    .run = cmd_quorum_disk_init,
};

const CliVerb cmd_verb_quorum_disk_show = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "quorum disk show",
    .arguments = "DEVICE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show the content of a quorum disk",
    .examples = "hactl quorum disk show /dev/disk/by-id/wwn-0x60014051998a1b2c\n",
    .run = cmd_quorum_disk_show,
};
