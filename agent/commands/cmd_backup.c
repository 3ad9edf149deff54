/* SPDX-License-Identifier: GPL-2.0-or-later */
/* backup, restore host, restore cluster: everything but the VMs' disks, in one file (cli_archive.h). */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_archive.h"
#include "agent/ops/setup/cli_join.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/definition/io_definition_store.h"
#include "agent/base/io_run.h"
#include "agent/state/st_file.h"

#include <stdio.h>
#include <string.h>

#define TOOL_MS 120000U

static char *read_cib(GError **error)
{
    static const char *const argv[] = {"cibadmin", "--query", NULL};
    return io_run_output(argv, NULL, TOOL_MS, error);
}

static CliExit conclude(const CliRun *run, gboolean ok, GError **error)
{
    if (ok)
        return CLI_EXIT_DONE;
    g_prefix_error(error, "%s: ", run->verb->name);
    return cli_setup_exit(error);
}

/* ---- backup ---- */

static gboolean has_definitions(const Hactl__View *view, GError **error)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        g_autofree char *xml =
            vm->managed && vm->definition ? io_definition_store_read(ST_DEFINITIONS, vm->definition, NULL, NULL) : NULL;
        if (!vm->managed || xml)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "this host does not have the definition of %s; try again in a minute, or on another host", vm->name);
        return FALSE;
    }
    return TRUE;
}

static gboolean is_current(const Hactl__View *view, GError **error)
{
    if (view->quorate)
        return has_definitions(view, error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "this host has no quorum, so its configuration may be outdated; run the command on a host that has quorum");
    return FALSE;
}

static gboolean back_up(const char *path, GError **error)
{
    g_autofree char *cib = read_cib(error); /* first: every definition that it names is here by the time of the check */
    g_autoptr(WireResult) result = cib ? cli_client_view("reading the cluster state", error) : NULL;
    g_autofree char *invitation = result && is_current(result->view, error) ? cli_join_invitation(error) : NULL;
    if (!invitation || !cli_archive_write(path, cib, invitation, error))
        return FALSE;
    printf("Saved the cluster to %s, without the VMs' disks. The file contains keys and passwords: keep it secret.\n",
        path);
    return TRUE;
}

static CliExit cmd_backup(CliRun *run, GError **error)
{
    if (!cli_setup_root(run->verb->name, error))
        return CLI_EXIT_PERMISSION;
    return conclude(run, back_up(run->options.args[0], error), error);
}

/* ---- restore ---- */

static gboolean put_files(gconstpointer path, GError **error)
{
    return cli_archive_put_files(path, error);
}

/* A member would get old UEFI variables and settings in place of its own. */
static gboolean is_new_host(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("restore host", NULL);
    for (gsize i = 0; result && i < result->view->n_vms; i++) {
        if (!result->view->vms[i]->managed)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "this host belongs to a cluster with VMs, and only a newly installed host can be restored; to replace a "
            "single host, run 'hactl join HOST'");
        return FALSE;
    }
    return TRUE;
}

static gboolean restore_host(const char *path, GError **error)
{
    g_autofree char *text = cli_archive_read(path, "invitation", error);
    g_autoptr(SuInvitation) invitation = text ? su_invitation_parse(text, strlen(text), error) : NULL;
    gboolean started = FALSE;
    if (invitation) /* sbd's disk may be gone with the old cluster, and the restored CIB does not rely on sbd */
        g_clear_pointer(&invitation->sbd, g_free);
    if (!invitation || !is_new_host(error) || !cli_join_take(invitation, put_files, path, &started, error))
        return FALSE;
    printf("\nRun the same command on every other host. Then, on any one of them:\n    hactl restore cluster FILE\n");
    return TRUE;
}

static CliExit cmd_restore_host(CliRun *run, GError **error)
{
    if (!cli_setup_root(run->verb->name, error))
        return CLI_EXIT_PERMISSION;
    return conclude(run, restore_host(run->options.args[0], error), error);
}

static gboolean restore_cluster(const CliRun *run, GError **error)
{
    static const char *const replace[] = {
        "cibadmin", "--replace", "--sync-call", "--scope", "configuration", "--xml-pipe", NULL};
    g_autofree char *saved = cli_archive_read(run->options.args[0], "cib.xml", error);
    if (!saved ||
        !cli_setup_wait(run->verb->name, run->options.timeout_s > 0 ? run->options.timeout_s : CLI_JOIN_WAIT_S, error))
        return FALSE;
    g_autofree char *current = read_cib(error);
    g_autofree char *wanted = current ? cli_archive_configuration(saved, current, run->options.stopped, error) : NULL;
    g_autofree char *out = wanted ? io_run_output(replace, wanted, TOOL_MS, error) : NULL;
    if (out)
        printf("The configuration was restored. %s Run 'hactl status' and 'hactl check' to verify it.\n",
            run->options.stopped ? "All VMs are stopped." : "The VMs that were running are being started.");
    return out != NULL;
}

static CliExit cmd_restore_cluster(CliRun *run, GError **error)
{
    if (!cli_setup_root(run->verb->name, error))
        return CLI_EXIT_PERMISSION;
    cli_interrupt_catch();
    return conclude(run, restore_cluster(run, error), error);
}

const CliVerb cmd_verb_backup = {
    .subject = CLI_SUBJECT_FILE,
    .name = "backup",
    .arguments = "FILE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Save the whole cluster, apart from the VMs' disks, in one archive",
    .about = "The archive holds the configuration of Pacemaker and corosync, the VMs' definitions, UEFI variables "
             "and TPM content, the certificate authorities, libvirt's secrets and this host's /etc/hactl. It "
             "contains keys and passwords, so keep it secret.",
    .examples = "hactl backup /root/prod.tar.gz\n",
    .run = cmd_backup,
};

const CliVerb cmd_verb_restore_host = {
    .subject = CLI_SUBJECT_FILE,
    .name = "restore host",
    .arguments = "FILE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Set up a newly installed host from a backup archive",
    .about = "Run it on every host, and then run 'hactl restore cluster' on one of them.",
    .examples = "hactl restore host /root/prod.tar.gz\n",
    .run = cmd_restore_host,
};

const CliVerb cmd_verb_restore_cluster = {
    .subject = CLI_SUBJECT_FILE,
    .name = "restore cluster",
    .arguments = "FILE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Load the VMs, groups and fence devices from a backup archive",
    .about = "Run it on one host, after 'hactl restore host' on all. The old hosts must be off, because the VMs "
             "that were running start at once.",
    .options =
        (const CliOption[]){
            {"stopped", CLI_VALUE_FLAG, CLI_AT(stopped), NULL,
                "Leave all VMs stopped, for example to restore their disks first"},
            CLI_TIMEOUT("Stop waiting after this time"),
            {0},
        },
    .examples = "hactl restore cluster /root/prod.tar.gz\n"
                "hactl restore cluster /root/prod.tar.gz --stopped\n",
    .run = cmd_restore_cluster,
};
