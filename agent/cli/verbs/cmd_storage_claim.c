/* SPDX-License-Identifier: GPL-2.0-or-later */
/* storage claim: the admin says that this host has the current local disks of a VM (ha_disk_host.h). No image is
 * touched. */
#include "agent/cli/verbs/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_definition.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/setup/cli_setup.h"
#include "agent/core/model/ha_carry.h"
#include "agent/core/model/ha_disk_host.h"
#include "agent/core/model/ha_vm_name.h"
#include "agent/io/definition/io_definition_disk.h"
#include "agent/io/definition/io_definition_store.h"
#include "agent/io/definition/io_local_images.h"
#include "agent/io/io_run.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

#define TOOL_MS 30000U

/* @why: (transfer full). */
static gboolean refuse(char *why, GError **error)
{
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    g_free(why);
    return FALSE;
}

static char *record_of(const char *vm, const char *self, GError **error)
{
    g_autoptr(GBytes) xml = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, "its definition", NULL, error);
    g_autoptr(GPtrArray) disks = g_ptr_array_new_with_free_func(g_free);
    const char *missing = NULL;
    if (!xml)
        return NULL;
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_free(io_definition_disks_of(text, disks));
    char *record = io_local_images_record(self, disks, &missing);
    if (missing)
        refuse(
            g_strdup_printf("this host has no file %s; run the command on the host that has the VM's disks", missing),
            error);
    else if (!record)
        refuse(g_strdup("the VM has no local disk, so every host may start it"), error);
    return record;
}

/* The note that a copy on another host is still to be deleted stays true. */
static gboolean forget_moves(const char *id, GError **error)
{
    g_autofree char *parent = g_path_get_dirname(IO_DEFINITION_STORE_DIR);
    g_autofree char *dir = g_build_filename(parent, HA_CARRY_DIR, NULL), *prefix = g_strconcat(id, ":", NULL);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);
    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        if (!g_str_has_prefix(name, prefix) || strstr(name, ":stays:") || g_unlink(path) == 0)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s cannot be removed: %s", path, g_strerror(errno));
        return FALSE;
    }
    return TRUE;
}

static gboolean write_record(const char *id, const char *record, GError **error)
{
    const char *argv[] = {"crm_resource", "--resource", id, "--meta", "--set-parameter", HA_DISK_HOST_META,
        "--parameter-value", record, NULL};
    g_autoptr(IoRun) tool = io_run(argv, NULL, TOOL_MS);
    if (tool->error)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, tool->error);
    return tool->error == NULL;
}

static gboolean claim(const char *name, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("the cluster's state", error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, name, error) : NULL;
    if (!vm)
        return FALSE;
    g_autofree char *id = ha_vm_name_id(name), *typed = ha_vm_name_typed(name);
    if (vm->state != HA_VM_ABSENT)
        return refuse(g_strdup_printf("the VM runs, or may run, on %s, and that host has its current disks",
                          vm->node ? vm->node : "some host"),
            error);
    g_autofree char *record = record_of(name, result->view->self, error);
    if (!record || !write_record(id, record, error) || !forget_moves(id, error))
        return FALSE;
    printf("%s has the disks of %s now; to start it: hactl vm start %s\n", result->view->self, name, typed);
    return TRUE;
}

CliExit cmd_storage_claim(CliRun *run, GError **error)
{
    if (!cli_setup_root("storage claim", error))
        return CLI_EXIT_PERMISSION;
    if (claim(run->options.args[0], error))
        return CLI_EXIT_DONE;
    g_prefix_error(error, "storage claim %s: ", run->options.args[0]);
    return cli_error_exit(*error);
}
