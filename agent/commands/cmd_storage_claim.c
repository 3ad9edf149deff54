/* SPDX-License-Identifier: GPL-2.0-or-later */
/* storage claim: the admin says that this host has the current local disks of a VM (ha_disk_host.h). No image is
 * touched. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_local.h"

#include <stdio.h>

/* @why: (transfer full). */
static gboolean refuse(char *why, GError **error)
{
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    g_free(why);
    return FALSE;
}

static char *record_of(const char *vm, const char *self, GError **error)
{
    g_autoptr(GBytes) xml = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, "reading the VM's definition", NULL, error);
    g_autofree char *missing = NULL;
    if (!xml)
        return NULL;
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    char *record = dk_local_record(self, text, &missing);
    if (missing)
        refuse(
            g_strdup_printf("this host has no file %s; run the command on the host that has the VM's disks", missing),
            error);
    else if (!record)
        refuse(g_strdup("the VM has no local disk, so any host can start it"), error);
    return record;
}

static gboolean claim(const char *name, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("reading the cluster state", error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, name, error) : NULL;
    if (!vm)
        return FALSE;
    g_autofree char *typed = ha_vm_name_typed(name);
    if (vm->state != HA_VM_ABSENT)
        return refuse(
            g_strdup_printf("the VM is running (or may be running) on %s, which therefore has its current disks",
                vm->node ? vm->node : "an unknown host"),
            error);
    g_autofree char *record = record_of(name, result->view->self, error);
    if (!record || !dk_cib_set_disk_host(name, record, error) || !dk_local_forget_moves(name, error))
        return FALSE;
    printf("%s is now recorded as the host with the disks of %s; run 'hactl vm start %s' to start the VM\n",
        result->view->self, name, typed);
    return TRUE;
}

static CliExit cmd_storage_claim(CliRun *run, GError **error)
{
    if (!cli_setup_root("storage claim", error))
        return CLI_EXIT_PERMISSION;
    if (claim(run->options.args[0], error))
        return CLI_EXIT_DONE;
    g_prefix_error(error, "storage claim %s: ", run->options.args[0]);
    return cli_error_exit(*error);
}

const CliVerb cmd_verb_storage_claim = {
    .subject = CLI_SUBJECT_VMS,
    .name = "storage claim",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Declare that this host has the current local disks of a stopped VM",
    .about = "No other host will then start the VM from files of the same names. Use it after restoring the disks "
             "on another host, or when both hosts failed during a migration with --copy-storage. It changes no "
             "image.",
    .examples = "hactl storage claim ci1\n",
    .run = cmd_storage_claim,
};
