/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_list.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>

/* "vm list node1", "vm list db": by what it is the name of. */
static gboolean is_named(const CliOptions *options, const Hactl__ViewVm *vm)
{
    const char *name = options->args[0];
    return !name || g_str_equal(vm->name, name) || g_strcmp0(vm->node, name) == 0 || g_strcmp0(vm->group, name) == 0;
}

static gboolean is_wanted(const CliOptions *options, const Hactl__ViewVm *vm)
{
    return is_named(options, vm) && (!options->node || g_strcmp0(vm->node, options->node) == 0) &&
           (!options->group || g_strcmp0(vm->group, options->group) == 0) &&
           (!options->pending || cli_view_definition_waits(vm));
}

static gboolean is_known(const Hactl__View *view, const char *name)
{
    g_autoptr(HaGroup) group = cli_group_find(view, name, NULL);
    return group || cli_view_node(view, name) || cli_view_vm(view, name);
}

/* A misspelt name must not look like a node or a group without VMs. */
static gboolean check_filters(const CliOptions *options, const Hactl__View *view, GError **error)
{
    if (options->args[0] && !is_known(view, options->args[0])) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "there is no host, group or VM named %s; run 'hactl node list', 'hactl group list' or 'hactl vm list' to "
            "see the names",
            options->args[0]);
        return FALSE;
    }
    if (options->node && !cli_view_check_node(view, options->node, error))
        return FALSE;
    g_autoptr(HaGroup) group = options->group ? cli_group_find(view, options->group, error) : NULL;
    return !options->group || group;
}

static CliExit cmd_vm_list(CliRun *run, GError **error)
{
    static const CliList list = {"vms", cli_json_vms, cli_show_vms};
    g_autoptr(WireResult) result = cli_client_view("vm list", error);
    if (!result)
        return CLI_EXIT_FAILED;
    Hactl__View *view = result->view;
    if (!check_filters(&run->options, view, error)) {
        g_prefix_error(error, "vm list: ");
        return CLI_EXIT_UNKNOWN;
    }
    g_autoptr(GPtrArray) vms = g_ptr_array_new();
    for (gsize i = 0; i < view->n_vms; i++)
        if (is_wanted(&run->options, view->vms[i]))
            g_ptr_array_add(vms, view->vms[i]);
    Hactl__View shown = *view;
    shown.vms = (Hactl__ViewVm **)vms->pdata;
    shown.n_vms = vms->len;
    cli_list_print(run, &list, &shown);
    return CLI_EXIT_DONE;
}

CliExit cmd_vm_show(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("vm show", error);
    if (!result)
        return CLI_EXIT_FAILED;
    const Hactl__ViewVm *vm = cli_view_check_vm(result->view, run->options.args[0], error);
    if (!vm) {
        g_prefix_error(error, "vm show: ");
        return CLI_EXIT_UNKNOWN;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_json_vm(json, vm);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_vm(&run->style, result->view, vm, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_list = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm list",
    .arguments = "[NODE|GROUP|VM]",
    .args_max = 1,
    .summary = "List the VMs with their state and host",
    .options =
        (const CliOption[]){
            {"node", CLI_VALUE_NAME, CLI_AT(node), "NODE", "List only the VMs that run on this host"},
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP", "List only the VMs of this group"},
            {"pending", CLI_VALUE_FLAG, CLI_AT(pending), NULL,
                "List only the VMs whose changed definition needs a restart"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm list\n"
                "hactl vm list --group db\n"
                "hactl vm list --node node3 --json\n"
                "hactl vm list --pending\n",
    .run = cmd_vm_list,
};

const CliVerb cmd_verb_vm_show = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm show",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a VM's state, host, migration and last error",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm show web1\n",
    .run = cmd_vm_show,
};
