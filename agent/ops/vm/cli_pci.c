/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_pci.h"

#include "agent/base/io_xml.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/definition/io_device_pci.h"
#include "agent/ops/setup/cli_task.h"

#include <string.h>

#define TITLE "cannot identify the PCI devices"
#define TASK_S 30U
#define HOSTS_OWN " host"

/* ---- which device is meant ---- */

static gboolean refuse(const CliPciSeen *seen, guint n, const char *address, GError **error)
{
    g_autoptr(GString) list = g_string_new(NULL);
    for (guint i = 0; i < n; i++) {
        const char *comma = list->len ? ", " : "";
        if (seen[i].id)
            g_string_append_printf(
                list, "%s%s %s %s", comma, seen[i].node, seen[i].is_hosts ? "itself uses" : "has", seen[i].id);
        else if (!seen[i].answered)
            g_string_append_printf(list, "%s%s cannot be asked", comma, seen[i].node);
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "cannot tell which PCI device at %s is meant (%s); run the command on a host that has the right device, after "
        "detaching that from the host with virsh nodedev-detach",
        address, list->str);
    return FALSE;
}

gboolean cli_pci_choose(
    const CliPciSeen *seen, guint n, const char *address, const char *home, const char **ret_id, GError **error)
{
    const char *id = NULL;
    gboolean differ = FALSE, all_answered = TRUE, any_free = FALSE;
    for (guint i = 0; i < n; i++) {
        all_answered &= seen[i].answered;
        if (!seen[i].id)
            continue;
        if (!seen[i].is_hosts && g_strcmp0(seen[i].node, home) == 0) {
            *ret_id = seen[i].id;
            return TRUE;
        }
        differ |= id && !g_str_equal(id, seen[i].id);
        any_free |= !seen[i].is_hosts;
        id = seen[i].id;
    }
    if (id && (differ || !(any_free || all_answered)))
        return refuse(seen, n, address, error);
    *ret_id = id;
    return TRUE;
}

/* ---- asking the hosts ---- */

/* @input: an address. @output: nothing, or the device's ID, with HOSTS_OWN after it if the host uses the device. */
gboolean cli_task_pci_device(const char *input, GString *output, GError **error)
{
    if (input[strspn(input, "0123456789abcdef:.")] != '\0') {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "the PCI address is not valid; correct the definition");
        return FALSE;
    }
    g_autofree char *id = io_device_pci_id("", input);
    if (id)
        g_string_append_printf(output, "%s%s", id, io_device_pci_is_hosts("", input) ? HOSTS_OWN : "");
    return TRUE;
}

/* A host that is off or has an older hactl does not answer, and only root may ask other hosts. */
static CliPciSeen ask(const Hactl__View *view, const Hactl__ViewNode *node, const char *address)
{
    CliPciSeen seen = {.node = node->node};
    g_autofree char *answer = NULL;
    if (g_strcmp0(node->node, view->self) == 0)
        return (CliPciSeen){node->node, TRUE, io_device_pci_id("", address), io_device_pci_is_hosts("", address)};
    seen.answered = node->runs_tasks && cli_remote_run(TITLE, node->node, "pci-device", address, TASK_S, &answer, NULL);
    if (seen.answered && *answer) {
        seen.id = g_strndup(answer, strcspn(answer, " "));
        seen.is_hosts = g_str_has_suffix(answer, HOSTS_OWN);
    }
    return seen;
}

static void seen_clear(gpointer seen)
{
    g_free(((CliPciSeen *)seen)->id);
}

static gboolean allows(const HaGroup *group, const char *node)
{
    return !group || group->only_on_strength != HA_RULE_HARD || group->only_on->len == 0 ||
           g_ptr_array_find_with_equal_func(group->only_on, node, g_str_equal, NULL);
}

static gboolean identify(const Hactl__View *view, const char *vm, const HaGroup *group, const char *home,
    IoDefinitionPci *device, GError **error)
{
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(CliPciSeen));
    const char *id = NULL;
    g_array_set_clear_func(all, seen_clear);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const char *node = view->nodes[i]->node;
        if (!allows(group, node) || cli_rule_bans(view, vm, group ? group->name : NULL, node))
            continue;
        CliPciSeen seen = ask(view, view->nodes[i], device->address);
        g_array_append_val(all, seen);
    }
    if (!cli_pci_choose((const CliPciSeen *)(void *)all->data, all->len, device->address, home, &id, error))
        return FALSE;
    device->ids = g_strdup(id);
    return TRUE;
}

/* ---- the record ---- */

static gboolean is_complete(const GPtrArray *devices)
{
    for (guint i = 0; i < devices->len; i++)
        if (!((const IoDefinitionPci *)devices->pdata[i])->ids)
            return FALSE;
    return TRUE;
}

static const Hactl__ViewVm *vm_of(const Hactl__View *view, GBytes *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(g_bytes_get_data(xml, NULL), (gssize)g_bytes_get_size(xml), NULL);
    g_autofree char *name = io_xml_copy_content(io_xml_child(io_xml_root(doc), "name"));
    return name ? cli_view_vm(view, name) : NULL;
}

/* Returns: (transfer full) IoDefinitionPci*; NULL with @error. @vm: nullable. */
static GPtrArray *stored_devices(const Hactl__ViewVm *vm, GError **error)
{
    if (!vm || !vm->managed)
        return io_definition_pci_list(NULL);
    g_autoptr(GBytes) xml = cli_definition_fetch(vm->name, CLI_DEFINITION_WANTED, TITLE, NULL, error);
    return xml ? io_definition_pci_read(xml) : NULL;
}

static HaGroup *group_of(
    const Hactl__View *view, const Hactl__ViewVm *vm, const char *name, const GPtrArray *new_groups)
{
    if (!name)
        name = vm && vm->group ? vm->group : HA_GROUP_DEFAULT;
    const HaGroup *new_group = new_groups ? ha_sorted_find(new_groups, name) : NULL;
    return new_group ? ha_group_copy(new_group) : cli_group_find(view, name, NULL);
}

GBytes *cli_pci_record(GBytes *xml, const char *group_name, const GPtrArray *new_groups, GError **error)
{
    g_autoptr(GPtrArray) devices = io_definition_pci_read(xml);
    if (is_complete(devices))
        return g_bytes_ref(xml);
    g_autoptr(WireResult) result = cli_client_view(TITLE, error);
    const Hactl__ViewVm *vm = result ? vm_of(result->view, xml) : NULL;
    g_autoptr(GPtrArray) stored = result ? stored_devices(vm, error) : NULL;
    if (!stored)
        return NULL;
    g_autoptr(HaGroup) group = group_of(result->view, vm, group_name, new_groups);
    const char *home = vm && vm->node ? vm->node : result->view->self;
    for (guint i = 0; i < devices->len; i++) {
        IoDefinitionPci *device = devices->pdata[i];
        const IoDefinitionPci *before = io_definition_pci_find(stored, device->address);
        if (device->ids)
            continue;
        if (before)
            device->ids = g_strdup(before->ids);
        else if (!identify(result->view, vm ? vm->name : NULL, group, home, device, error))
            return NULL;
    }
    return io_definition_pci_write(xml, devices);
}

GBytes *cli_pci_accept(GBytes *xml, char **ret_text, GError **error)
{
    g_autoptr(GBytes) accepted = io_definition_pci_accept(xml, "");
    g_autoptr(GPtrArray) devices = io_definition_pci_read(accepted);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < devices->len; i++) {
        const IoDefinitionPci *device = devices->pdata[i];
        g_autofree char *id = io_device_pci_id("", device->address);
        if (id)
            g_string_append_printf(text, "%s%s at %s", text->len ? ", " : "", id, device->address);
    }
    if (text->len == 0) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED,
            devices->len ? "this host has no PCI device at the VM's addresses; run the command on a host that has one"
                         : "the VM has no passed-through PCI device; omit --accept-pci");
        return NULL;
    }
    *ret_text = g_strdup(text->str);
    return g_steal_pointer(&accepted);
}
