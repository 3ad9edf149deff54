/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/job/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_interrupt.h"

static CliExit cmd_vm_set(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    const char *vm = options->args[0];
    g_autofree char *title = g_strdup_printf("vm set %s", vm), *hash = NULL;
    if (!options->mem_mib && !options->vcpus && !options->cpu) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: nothing to set; give --memory SIZE, --vcpu N or --cpu=cluster", title);
        return CLI_EXIT_USAGE;
    }
    cli_interrupt_catch();
    g_autoptr(GBytes) old = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, &hash, error);
    if (!old)
        return CLI_EXIT_FAILED;
    g_autoptr(GBytes) sized = cli_domain_resize(old, options->mem_mib, options->vcpus, error);
    if (!sized) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_REFUSED;
    }
    g_autoptr(GBytes) new = options->cpu ? cli_cpu_put(sized, options->cpu, title, error) : g_bytes_ref(sized);
    if (!new)
        return CLI_EXIT_FAILED;
    if (!cli_definition_change(vm, hash, new, FALSE, title, error))
        return CLI_EXIT_FAILED;
    g_autofree char *text = cli_definition_changed_text(vm);
    cli_definition_print(run, vm, text);
    return CLI_EXIT_DONE;
}

#define VCPUS_MAX 8192 /* as in io_definition_parse */

const CliVerb cmd_verb_vm_set = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm set",
    .arguments = "VM [--memory SIZE] [--vcpu N] [--cpu=cluster]",
    .args_min = 1,
    .args_max = 1,
    .surplus = "hactl vm set {0} --{1}",
    .summary = "Change a VM's memory, vCPUs or CPU model",
    .about = "The change takes effect at the VM's next start; nothing is restarted. 'hactl vm diff VM' shows "
             "pending changes. Until then Pacemaker reserves the larger of the two sizes. A change that would make "
             "Pacemaker move or stop a VM now is refused.",
    .options =
        (const CliOption[]){
            {"memory", CLI_VALUE_SIZE, CLI_AT(mem_mib), "SIZE", "The memory size: 512M, 4G"},
            {"vcpu", CLI_VALUE_NUMBER, CLI_AT(vcpus), "N", "The number of vCPUs", .max = VCPUS_MAX},
            {"cpu", CLI_VALUE_TEXT, CLI_AT(cpu), "cluster",
                "Use the CPU model that all hosts support (hactl cpu baseline)"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm set web1 --memory 4G\n"
                "hactl vm set web1 --vcpu 4 --memory 512M\n"
                "hactl vm set web1 --cpu=cluster\n",
    .run = cmd_vm_set,
};
