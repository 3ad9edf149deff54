/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm nic add: one more network interface, in the definition and in the running VM. */
#include "agent/commands/cmd.h"

#include "agent/job/job.h"
#include "agent/ops/vm/cli_hotplug.h"
#include "agent/cli/cli_client.h"
#include "agent/core/settings/ha_networks.h"

#include <string.h>

/* libvirt accepts any word, and a wrong one would fail the VM's next start. */
static const char *const models[] = {"virtio", "e1000e", "e1000", "rtl8139", "vmxnet3", NULL};

/* @ret_kinds: what the name may stand for. Returns: the name, borrowed from @wish. */
static const char *network_name(const char *wish, guint *ret_kinds)
{
    *ret_kinds = CLI_LIVE_BRIDGE | CLI_LIVE_OPENVSWITCH | CLI_LIVE_NETWORK;
    if (g_str_has_prefix(wish, "bridge="))
        *ret_kinds = CLI_LIVE_BRIDGE | CLI_LIVE_OPENVSWITCH;
    else if (g_str_has_prefix(wish, "network="))
        *ret_kinds = CLI_LIVE_NETWORK;
    else
        return wish;
    return strchr(wish, '=') + 1;
}

/* @kinds: is reduced to those that all hosts have. */
static gboolean check_hosts(const char *name, guint *kinds, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        guint there = 0;
        if (!node->agent) {
            g_autofree char *warning = g_strdup_printf(
                "%s is not responding; make sure that it has the network %s before it returns", node->node, name);
            cli_error_warn(title, warning);
            continue;
        }
        if (!cli_live_network(title, node->node, name, &there, error))
            return FALSE;
        if (!(there & *kinds)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
                "%s: %s has no %s named %s, so the VM could not run there; create it on every host, or choose another "
                "network",
                title, node->node,
                *kinds == CLI_LIVE_NETWORK       ? "active libvirt network"
                : *kinds == CLI_LIVE_OPENVSWITCH ? "Open vSwitch bridge"
                : *kinds & CLI_LIVE_NETWORK      ? "bridge or active libvirt network"
                                                 : "bridge",
                name);
            return FALSE;
        }
        *kinds &= there;
    }
    return result != NULL;
}

static char *interface_xml(const char *name, guint kinds, const char *mac, const char *model)
{
    const char *type = kinds == CLI_LIVE_NETWORK ? "network" : "bridge";
    g_autofree char *head = g_markup_printf_escaped(
        "<interface type='%s'><mac address='%s'/><source %s='%s'/><model type='%s'/>", type, mac, type, name, model);
    return g_strconcat(
        head, kinds & CLI_LIVE_OPENVSWITCH ? "<virtualport type='openvswitch'/>" : "", "</interface>", NULL);
}

static CliExit cmd_vm_nic_add(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    guint kinds = 0;
    const char *network = network_name(options->args[1], &kinds), *model = options->model ? options->model : models[0];
    g_autofree char *title = g_strdup_printf("vm nic add %s", options->args[0]);
    if (!g_strv_contains(models, model)) {
        g_autofree char *known = g_strjoinv(", ", (char **)models);
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: unknown model %s; use one of %s", title, model, known);
        return CLI_EXIT_USAGE;
    }
    if (!g_utf8_validate(network, -1, NULL) || !ha_networks_name_check(network)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: '%s' is not a valid network name; give the name of a bridge or of a libvirt network", title, network);
        return CLI_EXIT_USAGE;
    }
    g_autoptr(CliLiveVm) vm = cli_live_open(options->args[0], title, error);
    if (!vm)
        return CLI_EXIT_FAILED;
    const CliDeviceVm documents = cli_hotplug_documents(vm);
    g_autofree char *mac = cli_device_mac(&documents, options->mac, error);
    if (!mac) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_REFUSED;
    }
    if (!check_hosts(network, &kinds, title, error) || !job_begin(&(JobSpec){vm->hold->vm}, error))
        return CLI_EXIT_REFUSED;
    g_autofree char *device = interface_xml(network, kinds, mac, model);
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&documents, device);
    if (cli_hotplug_define(vm, plan, error) != CLI_HOTPLUG_DEFINED)
        return CLI_EXIT_FAILED;
    g_autofree char *what = g_strdup_printf("interface %s (%s, on %s)", mac, model, network);
    return cli_hotplug_finish(run, vm, plan, what);
}

const CliVerb cmd_verb_vm_nic_add = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm nic add",
    .arguments = "VM NETWORK",
    .args_min = 2,
    .args_max = 2,
    .summary = "Add a network interface to a VM",
    .about =
        "NETWORK is a bridge or a libvirt network that every host has. If there is one of each with that name, the "
        "bridge is used; write network=NAME for the other.\n"
        "The interface is added to the VM's definition and attached to the running VM. If it cannot be attached, "
        "it takes effect at the next start, and the exit code is 3.",
    .options =
        (const CliOption[]){
            {"model", CLI_VALUE_TEXT, CLI_AT(model), "MODEL", "virtio (default), e1000e, e1000, rtl8139 or vmxnet3"},
            {"mac", CLI_VALUE_TEXT, CLI_AT(mac), "ADDRESS", "The MAC address (default: a random one)"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm nic add web1 br-backup\n"
                "hactl vm nic add win1 br0 --model e1000e --mac 52:54:00:12:34:56\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_nic_add,
};
