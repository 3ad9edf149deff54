/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_diff.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>
#include <string.h>

static gboolean runs(const Hactl__ViewVm *vm)
{
    return vm->state != HA_VM_ABSENT && vm->state != HA_VM_UNKNOWN;
}

static char *label(const char *vm, const char *when, const char *hash)
{
    return g_strdup_printf("%s, %s (%.12s)", vm, when, hash);
}

/* Returns: (transfer full), "" when nothing differs. */
static char *compare(const Hactl__ViewVm *vm, const char *title, GError **error)
{
    g_autofree char *running_hash = NULL, *wanted_hash = NULL;
    g_autoptr(GBytes) running = cli_definition_fetch(vm->name, CLI_DEFINITION_RUNNING, title, &running_hash, error);
    g_autoptr(GBytes) wanted =
        running ? cli_definition_fetch(vm->name, CLI_DEFINITION_WANTED, title, &wanted_hash, error) : NULL;
    if (!wanted)
        return NULL;
    g_autofree char *old = label(vm->name, "running definition", running_hash);
    g_autofree char *new = label(vm->name, "definition for the next start", wanted_hash);
    g_autoptr(GBytes) running_text = cli_domain_plain(running);
    g_autoptr(GBytes) wanted_text = cli_domain_plain(wanted);
    return cli_diff(running_text, old, wanted_text, new, error);
}

static void print_json(const Hactl__ViewVm *vm, const char *diff)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm->name);
    cli_json_text(json, "running_definition", vm->running_definition);
    cli_json_text(json, "differs", vm->differs);
    cli_json_text(json, "definition", vm->definition);
    cli_json_bool(json, "definition_waits", cli_view_definition_waits(vm));
    cli_json_text(json, "diff", diff);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static void print_text(const Hactl__ViewVm *vm, const char *diff)
{
    if (diff && *diff)
        fputs(diff, stdout);
    else if (diff)
        printf("%s has a new definition for its next start, which differs only in formatting\n", vm->name);
    else if (!runs(vm))
        printf("%s is not running; no changes are pending\n", vm->name);
    else if (!vm->running_definition)
        printf("the definition that %s was started with is unknown; it will be recorded at the next start\n", vm->name);
    else
        printf("%s is running with its current definition; no changes are pending\n", vm->name);
    if (vm->differs)
        printf("the VM was changed outside hactl, and the change will be lost at its next start: %s\n", vm->differs);
}

static CliExit cmd_vm_diff(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autofree char *title = g_strdup_printf("vm diff %s", name), *diff = NULL;
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return CLI_EXIT_FAILED;
    const Hactl__ViewVm *vm = cli_view_check_vm(result->view, name, error);
    if (!vm) {
        g_prefix_error(error, "vm diff: ");
        return CLI_EXIT_UNKNOWN;
    }
    if (cli_view_definition_waits(vm) && !(diff = compare(vm, title, error)))
        return CLI_EXIT_FAILED;
    if (run->options.json)
        print_json(vm, diff);
    else
        print_text(vm, diff);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_diff = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm diff",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show the changes that take effect at a VM's next start",
    .about = "Prints a unified diff against the definition that the VM is running with. Only root may see it, "
             "because definitions can contain VNC and SPICE passwords.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm diff web1\n",
    .run = cmd_vm_diff,
};
