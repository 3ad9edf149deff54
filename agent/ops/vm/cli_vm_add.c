/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_vm_add.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_halt.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_group.h"
#include "agent/job/job.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/cli/call/cli_verdict.h"
#include "agent/core/util/ha_vm_name.h"

void cli_vm_added_clear(CliVmAdded *added)
{
    g_clear_pointer(&added->name, g_free);
    g_clear_pointer(&added->text, g_free);
}

static gboolean runs(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (!vm || !vm->managed || (vm->state != HA_VM_RUNNING && vm->state != HA_VM_MIGRATING))
        return FALSE;
    *ret_text = g_strdup_printf("%s was added and is running on %s", name, vm->node ? vm->node : "an unknown host");
    return TRUE;
}

static gboolean is_known(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (!vm || !vm->managed)
        return FALSE;
    g_autofree char *typed = ha_vm_name_typed(name);
    *ret_text = g_strdup_printf("%s was added and is stopped; run 'hactl vm start %s' to start it", name, typed);
    return TRUE;
}

/* @xml: NULL: hactld takes the definition from its own host's libvirt. */
static gboolean add(const CliOptions *options, GBytes *xml, const char *title, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_ADD;
    request.vm = options->from_libvirt;
    request.has_running = TRUE;
    request.running = !options->stopped;
    request.has_allow_local = TRUE;
    request.allow_local = options->allow_local;
    request.group_name = options->group;
    request.has_strict = request.strict = options->strict;
    request.has_force = request.force = options->from_uri != NULL; /* no size limit once it has migrated here */
    return cli_client_request(&request, xml, title, error);
}

/* As it is stored now: what libvirt gave, or the file with what hactld wrote into it. */
static void warn(const char *title, const char *name, gboolean allow_local)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GBytes) xml = cli_definition_fetch(name, CLI_DEFINITION_WANTED, title, NULL, &error);
    g_autoptr(IoDefinitionVerdict) verdict = xml ? cli_verdict_of(xml, allow_local) : NULL;
    if (verdict)
        cli_verdict_warn(title, verdict);
    else
        cli_error_warn(title, error->message);
}

/* Only to know what to wait for; hactld judges the XML. Returns: (transfer full), NULL when it has no usable name. */
static char *name_of(const IoDefinitionVerdict *verdict)
{
    return ha_vm_name_check(verdict->name) ? g_strdup(verdict->name) : NULL;
}

CliVmAddState cli_vm_add_state_after(const GError *error)
{
    static const CliExit refusals[] = {
        CLI_EXIT_REFUSED, CLI_EXIT_UNKNOWN, CLI_EXIT_NOT_QUORATE, CLI_EXIT_NO_PACEMAKER, CLI_EXIT_PERMISSION};
    for (guint i = 0; i < G_N_ELEMENTS(refusals); i++)
        if (cli_error_exit(error) == refusals[i])
            return CLI_VM_ADD_NO;
    return CLI_VM_ADD_UNKNOWN;
}

/* A request can be repeated, so a refusal alone does not prove that an earlier attempt had no effect. */
static gboolean is_listed(GBytes *xml, const char *name, const char *title)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(g_bytes_get_data(xml, NULL), (gssize)g_bytes_get_size(xml), NULL);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    g_autoptr(WireResult) result = uuid && name ? cli_client_view_now(title, NULL) : NULL;
    const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, name) : NULL;
    return vm && vm->managed && vm->uuid && g_ascii_strcasecmp(vm->uuid, uuid) == 0;
}

static gboolean await_vm(const CliOptions *options, const char *title, CliVmAdded *added, GError **error)
{
    g_autofree char *what = g_strdup_printf("%s: the VM was added", title);
    gint64 timeout_s = options->timeout_s > 0 ? options->timeout_s : CLI_FOLLOW_VM_S;
    if (added->name && options->wait)
        return cli_follow_vm(
            what, added->name, NULL, options->stopped ? is_known : runs, timeout_s, &added->text, error);
    if (!options->wait && !options->stopped)
        cli_halt_warn(title);
    added->text = g_strdup("the VM was added");
    return TRUE;
}

gboolean cli_vm_add(const CliOptions *options, GBytes *xml, const char *title, CliVmAdded *added, GError **error)
{
    g_autoptr(IoDefinitionVerdict) verdict = xml ? cli_verdict_of(xml, options->allow_local) : NULL;
    g_autoptr(GError) why = NULL;
    added->name = verdict ? name_of(verdict) : g_strdup(options->from_libvirt);
    added->state = CLI_VM_ADD_NO;
    cli_interrupt_catch();
    if (xml && cli_interrupt_pending()) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: interrupted before the VM was added", title);
        return FALSE;
    }
    job_step("adding the VM to the cluster");
    if (!job_keep_files(error))
        return FALSE;
    if (!add(options, xml, title, &why)) {
        added->state = cli_vm_add_state_after(why);
        if (added->state == CLI_VM_ADD_NO && xml && is_listed(xml, added->name, title))
            added->state = CLI_VM_ADD_UNKNOWN;
        g_propagate_error(error, g_steal_pointer(&why));
        return FALSE;
    }
    added->state = CLI_VM_ADD_YES;
    job_settled();
    if (options->cpu && !xml && !cli_cpu_change(added->name, options->cpu, title, error)) {
        g_prefix_error(error, "the VM was added, but its CPU model was not changed: ");
        return FALSE;
    }
    if (verdict)
        cli_verdict_warn(title, verdict);
    else
        warn(title, added->name, options->allow_local);
    return await_vm(options, title, added, error);
}

static gboolean check_view(const Hactl__View *view, const char *name, const char *group, GError **error)
{
    const Hactl__ViewVm *vm = name ? cli_view_vm(view, name) : NULL;
    if (!cli_view_sound(view)) {
        g_set_error(error, CLI_ERROR, view->quorate ? CLI_EXIT_NO_PACEMAKER : CLI_EXIT_NOT_QUORATE,
            "%s; run 'hactl status' to see what is wrong",
            view->quorate ? "cannot read Pacemaker's configuration" : "this partition of the cluster has no quorum");
        return FALSE;
    }
    if (vm) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "VM %s already exists%s; give the new VM a different name",
            name, vm->managed ? "" : " outside the cluster");
        return FALSE;
    }
    g_autoptr(HaGroup) found = group ? cli_group_find(view, group, error) : NULL;
    return !group || found;
}

gboolean cli_vm_add_precheck(const char *name, const char *group, const char *title, GError **error)
{
    g_autofree char *trimmed = name ? g_strstrip(g_strdup(name)) : NULL;
    if (name && (!ha_vm_name_check(name) || !g_str_equal(name, trimmed))) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: invalid VM name; use 1 to %u bytes of UTF-8 without \"/\", control characters, or spaces at either "
            "end",
            title, HA_VM_NAME_MAX);
        return FALSE;
    }
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return FALSE;
    if (check_view(result->view, name, group, error))
        return TRUE;
    g_prefix_error(error, "%s: ", title);
    return FALSE;
}
