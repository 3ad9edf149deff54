/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_hotplug.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/job/job.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/core/util/ha_vm_name.h"

#define REPORT_MS 5000
#define POLL_MS 100

CliDeviceVm cli_hotplug_documents(const CliLiveVm *vm)
{
    return (CliDeviceVm){.next = vm->next, .started = vm->started, .live = vm->live};
}

CliHotplugOutcome cli_hotplug_define(const CliLiveVm *vm, const CliDevicePlan *plan, GError **error)
{
    const CliVmHold *hold = vm->hold;
    g_autoptr(GError) why = NULL;
    g_autofree char *hash = NULL;
    job_step("changing the definition");
    if (!cli_vm_hold_check(hold, error) || !job_keep_files(error))
        return CLI_HOTPLUG_UNCHANGED;
    if (cli_definition_change(hold->vm, vm->next_hash, plan->next, FALSE, hold->title, &why)) {
        cli_disk_accept(hold->title, vm->next, plan->next);
        return CLI_HOTPLUG_DEFINED;
    }
    /* A request is repeated after a restart of Pacemaker, so even a refusal can follow a write that was made. */
    g_autoptr(GBytes) now = cli_error_exit(why) == CLI_EXIT_REFUSED
                                ? cli_definition_fetch(hold->vm, CLI_DEFINITION_WANTED, hold->title, &hash, NULL)
                                : NULL;
    g_propagate_error(error, g_steal_pointer(&why));
    return now && g_str_equal(hash, vm->next_hash) ? CLI_HOTPLUG_UNCHANGED : CLI_HOTPLUG_UNKNOWN;
}

/* Otherwise a 'hactl vm diff' right after the command would still show a pending change. */
static void await_report(const CliVmHold *hold, const char *mark)
{
    gint64 until_ms = cli_interrupt_now_ms() + REPORT_MS;
    do {
        g_autoptr(WireResult) result = cli_client_view_now(hold->title, NULL);
        const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, hold->vm) : NULL;
        if (!vm || g_strcmp0(vm->running_definition, mark) == 0)
            return;
    } while (cli_interrupt_now_ms() < until_ms && cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS));
}

/* Returns: (transfer full) what the admin has to know; NULL if the running VM has the device. */
static char *attach(const CliLiveVm *vm, const CliDevicePlan *plan, gboolean *ret_unknown)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *refusal = NULL, *typed = ha_vm_name_typed(vm->hold->vm);
    if (plan->waits)
        return g_strdup_printf("takes effect at the next start, because %s; run 'hactl vm restart %s' to apply it now",
            plan->waits, typed);
    g_autofree char *mark = plan->started ? cli_definition_store(plan->started, vm->hold->title, &error) : NULL;
    if (error || !job_unfinished("the VM may get the new device only at its next start", &error) ||
        !cli_live_attach(vm, plan->attach, mark, &refusal, &error)) {
        cli_error_print(error);
        *ret_unknown = TRUE;
        return g_strdup_printf(
            "the running VM may not have it yet; if 'hactl vm diff %s' shows the change, run 'hactl vm restart %s'",
            typed, typed);
    }
    if (refusal)
        return g_strdup_printf("takes effect at the next start, because libvirt refused to attach it (%s); if that "
                               "cause would also prevent a start, remove the device with 'hactl vm edit %s', otherwise "
                               "run 'hactl vm restart %s' to apply it now",
            refusal, typed, typed);
    if (mark)
        await_report(vm->hold, mark);
    return NULL;
}

CliExit cli_hotplug_finish(const CliRun *run, const CliLiveVm *vm, const CliDevicePlan *plan, const char *what)
{
    const char *name = vm->hold->vm;
    gboolean unknown = FALSE;
    g_autofree char *pending = vm->live ? attach(vm, plan, &unknown) : NULL;
    if (!unknown)
        job_settled();
    CliExit exit = pending ? CLI_EXIT_PARTIAL : CLI_EXIT_DONE;
    if (vm->live && !pending) {
        g_autofree char *event = g_strdup_printf("%s was attached to the running VM", what);
        cli_vm_hold_record(vm->hold, event);
    }
    g_autofree char *text =
        pending
            ? g_strdup_printf("%s was added to the definition of %s, but %s", what, name, pending)
            : g_strdup_printf("%s was added to %s%s", what, name, vm->live ? " and attached to the running VM" : "");
    cli_definition_print_exit(run, name, text, exit);
    return exit;
}
