/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/commands/support/cli_adopt.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/vm/cli_pci.h"
#include "agent/ops/vm/cli_take.h"
#include "agent/cli/call/cli_verdict.h"
#include "agent/ops/vm/cli_vm_add.h"
#include "agent/cli/cli_view.h"
#include "agent/core/util/ha_vm_name.h"

static gboolean check_source(const CliOptions *options, GError **error)
{
    if (options->from_uri && (options->check || options->xml || options->from_libvirt || options->stopped)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "--from-uri migrates a running VM together with its definition; omit --check, --xml, --from-libvirt and "
            "--stopped");
        return FALSE;
    }
    if (options->check && (options->xml || options->from_libvirt)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "--check cannot be combined with --xml or --from-libvirt, because it does not add the VM; omit one of "
            "them");
        return FALSE;
    }
    if (options->check && options->cpu) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "--cpu cannot be combined with --check, which does not contact the cluster; omit one of them");
        return FALSE;
    }
    if (options->check || options->from_uri)
        return TRUE;
    if (!options->xml != !options->from_libvirt)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s; use either --xml FILE or --from-libvirt NAME",
        options->xml ? "two definitions given" : "no definition given");
    return FALSE;
}

/* hactld asks its own host's libvirt alone: another's may have the domain. */
static void say_where(const char *name, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("vm add", NULL);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, name, NULL) : NULL;
    if (!vm || vm->managed || !vm->node || g_strcmp0(vm->node, result->view->self) == 0 || !error || !*error)
        return;
    g_autofree char *said = g_strdup((*error)->message);
    g_free((*error)->message);
    (*error)->message = g_strdup_printf("%s (the VM is running on %s: run the command on that host)", said, vm->node);
}

/* From here on it is one of this host's own. */
static gboolean take_in(CliRun *run, GError **error)
{
    if (!run->options.from_uri)
        return TRUE;
    if (!cli_take(run, run->options.args[0], error))
        return FALSE;
    run->options.from_libvirt = g_strdup(run->options.args[0]);
    return TRUE;
}

static CliExit check(const CliRun *run, GBytes *given)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GBytes) adopted = cli_adopt(given, CLI_ADOPT_RANDOM, &error);
    g_autoptr(GBytes) xml = adopted ? cli_pci_record(adopted, run->options.group, NULL, &error) : NULL;
    if (adopted && error && cli_error_exit(error) != CLI_EXIT_REFUSED)
        g_clear_error(&error); /* the check needs no cluster, and says that the PCI devices are not recorded */
    g_autoptr(IoDefinitionVerdict) verdict =
        cli_verdict_of(xml ? xml : adopted ? adopted : given, run->options.allow_local);
    if (error)
        io_definition_verdict_refuse(verdict, error);
    return cli_verdict_print(run, verdict);
}

static GBytes *complete(const CliOptions *options, GBytes *given, GError **error)
{
    g_autoptr(GBytes) adopted = cli_adopt(given, CLI_ADOPT_LIBVIRT, error);
    g_autoptr(GBytes) xml = adopted ? cli_pci_record(adopted, options->group, NULL, error) : NULL;
    if (!xml)
        g_prefix_error(error, "vm add %s: ", options->xml);
    return xml && options->cpu ? cli_cpu_put(xml, options->cpu, "vm add", error) : g_steal_pointer(&xml);
}

static CliExit cmd_vm_add(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    const char *path = options->check ? options->check : options->xml;
    g_autoptr(GBytes) given = NULL;
    if (!check_source(options, error) || (path && !(given = cli_definition_read(path, error)))) {
        g_prefix_error(error, "vm add: ");
        return CLI_EXIT_FAILED;
    }
    if (options->check)
        return check(run, given);
    g_autoptr(GBytes) xml = given ? complete(options, given, error) : NULL;
    if (given && !xml)
        return CLI_EXIT_FAILED;
    g_autoptr(IoDefinitionVerdict) verdict = xml ? cli_verdict_of(xml, options->allow_local) : NULL;
    cli_interrupt_catch();
    if (!take_in(run, error))
        return cli_error_exit(*error);
    const char *name = verdict ? verdict->name : options->from_libvirt;
    g_autofree char *title = g_strdup_printf("vm add %s", !verdict || ha_vm_name_check(name) ? name : options->xml);
    g_auto(CliVmAdded) added = {0};
    if (!cli_vm_add(options, xml, title, &added, error)) {
        if (added.state != CLI_VM_ADD_YES && options->from_uri)
            g_prefix_error(error, "the VM is now running on this host, but could not be added to the cluster (retry "
                                  "with 'hactl vm add --from-libvirt NAME'): ");
        else if (added.state != CLI_VM_ADD_YES && options->from_libvirt)
            say_where(options->from_libvirt, error);
        return CLI_EXIT_FAILED;
    }
    cli_definition_print(run, added.name, added.text);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_add = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm add",
    .arguments = "--xml FILE|--from-libvirt NAME|--from-uri URI VM",
    .surplus = "hactl vm add --xml {0}",
    .summary = "Put a VM under the cluster's control",
    .about = "Copies the VM's definition to every host, starts the VM and waits until it runs. Give one of --xml, "
             "--from-libvirt and --from-uri.\n"
             "The output of 'virt-install --print-xml' and of virt-v2v is accepted as it is: a missing UUID or MAC "
             "address is assigned, volumes of libvirt storage pools are replaced with their paths, and the two "
             "definitions of an installation are merged.\n"
             "--check reports whether the VM would be accepted, lists its disks, networks and devices, and says "
             "what would prevent live migration. It needs no cluster. Its exit status is 0 if the VM is accepted, "
             "11 if there are warnings, and 5 if it is refused.",
    .options =
        (const CliOption[]){
            {"xml", CLI_VALUE_PATH, CLI_AT(xml), "FILE", "Read the libvirt domain XML from FILE; - is standard input"},
            {"from-libvirt", CLI_VALUE_DOMAIN, CLI_AT(from_libvirt), "NAME",
                "Take over this host's libvirt domain NAME, running or not"},
            {"from-uri", CLI_VALUE_TEXT, CLI_AT(from_uri), "URI",
                "Migrate VM live to this host from a libvirt host outside the cluster: qemu+ssh://HOST/system or "
                "qemu+tls://HOST/system"},
            {"copy-storage", CLI_VALUE_FLAG, CLI_AT(copy_storage), NULL,
                "With --from-uri: also copy the disks that this host does not see"},
            {"check", CLI_VALUE_PATH, CLI_AT(check), "FILE", "Only check the domain XML in FILE, and change nothing"},
            {"stopped", CLI_VALUE_FLAG, CLI_AT(stopped), NULL, "Add the VM without starting it"},
            CLI_ALLOW_LOCAL_DISK,
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP", "Put the VM into this group (default: default)"},
            {"cpu", CLI_VALUE_TEXT, CLI_AT(cpu), "cluster", "Give the VM the CPU model that all hosts support"},
            CLI_STRICT,
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time (default: 5m, or longer if a group raises start_s)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm add --check web1.xml\n"
                "hactl vm add --xml web1.xml\n"
                "hactl vm add --from-libvirt web1\n"
                "hactl vm add --from-uri qemu+ssh://old/system web1\n"
                "hactl vm add --xml web1.xml --group web --stopped\n",
    .job = CLI_JOB_ATTACHED,
    .run = cmd_vm_add,
};
