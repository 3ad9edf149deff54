/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm rename: a stopped VM gets another name. The leader does it in one write (agent/io/cib/io_cib_rename.h). */
#include "agent/commands/cmd.h"

#include "agent/job/job.h"
#include "agent/ops/vm/cli_live.h"
#include "agent/ops/change/cli_rename.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"

#include <string.h>
#include <stdio.h>

#define QCOW2_MAGIC "QFI\xfb"

static gboolean check_name(const char *old_name, const char *name, const char *title, GError **error)
{
    g_autofree char *trimmed = g_strstrip(g_strdup(name));
    if (!ha_vm_name_check(name) || !g_str_equal(trimmed, name))
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: the new name is not valid; use 1 to %u bytes of UTF-8, without slashes, control characters or "
            "surrounding spaces",
            title, HA_VM_NAME_MAX);
    else if (g_str_equal(old_name, name))
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: the VM already has that name; give another one", title);
    else
        return TRUE;
    return FALSE;
}

/* A host that is down may have files of this VM under its name: libvirt's definition, or the record of an interrupted
 * storage migration, which keeps the VM from starting with outdated disks. */
static gboolean check_cluster(const CliLiveVm *vm, const Hactl__View *view, const char *name, GError **error)
{
    const char *title = vm->hold->title;
    const Hactl__ViewVm *namesake = cli_view_vm(view, name);
    if (namesake && namesake->managed) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: VM %s already exists; choose another name", title, name);
        return FALSE;
    }
    if (vm->hold->node) {
        g_autofree char *from = ha_vm_name_typed(vm->hold->vm), *to = ha_vm_name_typed(name);
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the VM is running on %s, and libvirt cannot rename a running VM; run 'hactl vm stop %s', then "
            "'hactl vm rename %s %s', then 'hactl vm start %s'",
            title, vm->hold->node, from, from, to, to);
        return FALSE;
    }
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!node->agent) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
                "%s: %s is not responding, and may have records of the VM under its current name; try again when "
                "'hactl node list' shows all hosts online",
                title, node->node);
            return FALSE;
        }
        if (!cli_live_rename(vm, node->node, name, FALSE, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean has_qcow2_variables(const char *uuid)
{
    g_autofree char *key = g_ascii_strdown(uuid, -1);
    g_autoptr(HaFirmware) copy = ha_firmware_uuid_check(key) ? io_firmware_read(ST_FIRMWARE, key, NULL) : NULL;
    g_autoptr(GVariant) files = copy ? io_firmware_files(copy, NULL) : NULL;
    for (gsize i = 0; files && i < g_variant_n_children(files); i++) {
        g_autoptr(GVariant) content = NULL;
        const char *file = NULL;
        g_variant_get_child(files, i, "(&s@ay)", &file, &content);
        if (g_str_equal(file, "nvram") && g_variant_get_size(content) > strlen(QCOW2_MAGIC))
            return memcmp(g_variant_get_data(content), QCOW2_MAGIC, strlen(QCOW2_MAGIC)) == 0;
    }
    return FALSE;
}

static gboolean ask_leader(const CliLiveVm *vm, GBytes *xml, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_RENAME;
    request.vm = vm->hold->vm;
    request.node = vm->hold->self;
    request.expected = vm->next_hash;
    return cli_client_request(&request, xml, vm->hold->title, error);
}

static CliExit finish_on_hosts(const CliLiveVm *vm, const Hactl__View *view, const char *name)
{
    CliExit exit = CLI_EXIT_DONE;
    job_step("renaming the hosts' own definitions");
    for (gsize i = 0; i < view->n_nodes; i++) {
        g_autoptr(GError) error = NULL;
        if (cli_live_rename(vm, view->nodes[i]->node, name, TRUE, &error))
            continue;
        cli_error_print(error);
        exit = CLI_EXIT_PARTIAL;
    }
    return exit;
}

/* The leader has renamed it already. */
static CliExit resume(const Hactl__View *view, const char *old_name, const Hactl__ViewVm *renamed, const char *title)
{
    CliVmHold former = {.vm = (char *)old_name, .title = (char *)title};
    printf("%s was renamed to %s\n", old_name, renamed->name);
    return finish_on_hosts(&(CliLiveVm){&former, renamed->uuid}, view, renamed->name);
}

static CliExit cmd_vm_rename(CliRun *run, GError **error)
{
    const char *old_name = run->options.args[0], *name = run->options.args[1];
    g_autofree char *title = g_strdup_printf("vm rename %s", old_name), *nvram = NULL;
    g_autoptr(WireResult) now = job_is_resumed() ? cli_client_view(title, NULL) : NULL;
    const Hactl__ViewVm *renamed = now && !cli_view_vm(now->view, old_name) ? cli_view_vm(now->view, name) : NULL;
    if (renamed && renamed->uuid)
        return resume(now->view, old_name, renamed, title);
    g_autoptr(CliLiveVm) vm = check_name(old_name, name, title, error) ? cli_live_open(old_name, title, error) : NULL;
    g_autoptr(WireResult) result = vm ? cli_client_view(title, error) : NULL;
    if (!result || !check_cluster(vm, result->view, name, error))
        return CLI_EXIT_REFUSED;
    g_autoptr(GBytes) xml = cli_rename_definition(vm->next, name, has_qcow2_variables(vm->uuid), &nvram);
    if (!job_begin(&(JobSpec){old_name, .flags = JOB_REPEATABLE}, error) || !ask_leader(vm, xml, error))
        return CLI_EXIT_FAILED;
    CliExit exit = finish_on_hosts(vm, result->view, name);
    g_autofree char *text = g_strdup_printf("%s was renamed to %s; its disks keep their names%s%s", old_name, name,
        nvram ? ", and its UEFI variables stay in " : "", nvram ? nvram : "");
    cli_definition_print_exit(run, name, text, exit);
    return exit;
}

const CliVerb cmd_verb_vm_rename = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm rename",
    .arguments = "VM NEW_NAME",
    .args_min = 2,
    .args_max = 2,
    .summary = "Rename a stopped VM",
    .about = "The VM keeps its UUID, disks, group, UEFI variables, TPM state and backup checkpoints. Constraints and "
             "tags that refer to it are changed too, including your own. Disk files are not renamed, and earlier "
             "events stay under the old name. All hosts must be online.\n"
             "Change the name in your manifest as well, or 'hactl apply' will try to add the old VM again.",
    .options = (const CliOption[]){CLI_WAIT, CLI_JSON, {0}},
    .examples = "hactl vm rename web1 shop1\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_rename,
};
