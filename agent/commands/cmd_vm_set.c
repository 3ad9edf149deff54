/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/ops/vm/cli_balloon.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/vm/cli_pci.h"

static CliExit cmd_vm_set(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    const char *vm = options->args[0];
    g_autofree char *title = g_strdup_printf("vm set %s", vm), *hash = NULL;
    if (!options->mem_mib && !options->vcpus && !options->cpu && !options->accept_pci && options->free_pages < 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: nothing to set; give --memory SIZE, --vcpu N, --cpu=cluster, --free-page-reporting=yes or --accept-pci",
            title);
        return CLI_EXIT_USAGE;
    }
    cli_interrupt_catch();
    g_autoptr(GBytes) old = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, &hash, error);
    if (!old)
        return CLI_EXIT_FAILED;
    g_autofree char *devices = NULL;
    g_autoptr(GBytes) accepted = options->accept_pci ? cli_pci_accept(old, &devices, error) : g_bytes_ref(old);
    /* Resizing reformats the text, which 'hactl diff' would show although only the record of PCI devices has changed. */
    g_autoptr(GBytes) sized = accepted && (options->mem_mib || options->vcpus || options->cpu)
                                  ? cli_domain_resize(accepted, options->mem_mib, options->vcpus, error)
                                  : g_steal_pointer(&accepted);
    if (sized && options->free_pages >= 0) {
        g_autoptr(GBytes) before = g_steal_pointer(&sized);
        sized = cli_balloon_set(before, options->free_pages > 0, error);
    }
    if (!sized) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_REFUSED;
    }
    g_autoptr(GBytes) new = options->cpu ? cli_cpu_put(sized, options->cpu, title, error) : g_bytes_ref(sized);
    if (!new)
        return CLI_EXIT_FAILED;
    if (!cli_definition_change(vm, hash, new, FALSE, title, error))
        return CLI_EXIT_FAILED;
    g_autofree char *changed = cli_definition_changed_text(vm);
    g_autofree char *text = devices ? g_strdup_printf("accepted %s; %s", devices, changed) : g_strdup(changed);
    cli_definition_print(run, vm, text);
    return CLI_EXIT_DONE;
}

#define VCPUS_MAX 8192 /* as in io_definition_parse */

const CliVerb cmd_verb_vm_set = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm set",
    .arguments = "VM [--memory SIZE] [--vcpu N] [--cpu=cluster] [OPTION...]",
    .args_min = 1,
    .args_max = 1,
    .surplus = "hactl vm set {0} --{1}",
    .summary = "Change a VM's memory, vCPUs, CPU model or devices",
    .about = "The change takes effect at the VM's next start; nothing is restarted. 'hactl vm diff VM' shows "
             "pending changes. Until then Pacemaker reserves the larger of the two sizes. A change that would make "
             "Pacemaker move or stop a VM now is refused.",
    .options =
        (const CliOption[]){
            {"memory", CLI_VALUE_SIZE, CLI_AT(mem_mib), "SIZE", "The memory size: 512M, 4G"},
            {"vcpu", CLI_VALUE_NUMBER, CLI_AT(vcpus), "N", "The number of vCPUs", .max = VCPUS_MAX},
            {"cpu", CLI_VALUE_TEXT, CLI_AT(cpu), "cluster",
                "Use the CPU model that all hosts support (hactl cpu baseline)"},
            {"free-page-reporting", CLI_VALUE_YES_NO, CLI_AT(free_pages), "yes|no",
                "Let the guest return unused memory, so that migrations send less"},
            {"accept-pci", CLI_VALUE_FLAG, CLI_AT(accept_pci), NULL,
                "Accept the PCI devices that this host has at the VM's addresses"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm set web1 --memory 4G\n"
                "hactl vm set web1 --vcpu 4 --memory 512M\n"
                "hactl vm set web1 --cpu=cluster\n"
                "hactl vm set web1 --free-page-reporting=yes\n"
                "hactl vm set render1 --accept-pci\n",
    .run = cmd_vm_set,
};
