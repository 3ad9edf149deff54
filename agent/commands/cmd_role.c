/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm start, vm stop, vm restart, vm resume, vm remove: a request for each VM, then a wait for each. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/ops/vm/cli_remove_disks.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/commands/support/cli_after.h"
#include "agent/commands/support/cli_start_order.h"
#include "agent/cli/cli_halt.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/cli_view.h"

#include <stdio.h>

static gboolean is_running(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (!vm || vm->stopping || (vm->state != HA_VM_RUNNING && vm->state != HA_VM_MIGRATING))
        return FALSE;
    *ret_text = g_strdup_printf("%s is running on %s", name, vm->node ? vm->node : "an unknown host");
    return TRUE;
}

/* The leader's answer came with the mark of the restart in the view; a run without it is the new one. */
static gboolean is_restarted(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (!vm || vm->restarting || !is_running(view, name, ret_text))
        return FALSE;
    g_free(*ret_text);
    *ret_text = g_strdup_printf("%s was restarted and is running on %s", name, vm->node ? vm->node : "an unknown host");
    return TRUE;
}

static gboolean is_stopped(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (vm && (vm->state != HA_VM_ABSENT || vm->wanted_running))
        return FALSE;
    *ret_text = g_strdup_printf("%s is stopped", name);
    return TRUE;
}

static gboolean is_removed(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (vm && vm->managed)
        return FALSE;
    *ret_text = g_strdup_printf("%s was removed from the cluster", name);
    return TRUE;
}

typedef struct {
    char *vm;
    GError *error; /* nullable */
    char *text;    /* nullable: how it is now */

    const char *related_key; /* nullable: the name of @related in JSON */
    GPtrArray *related;      /* nullable: cli_after_find() */
} Outcome;

static void outcome_free(Outcome *outcome)
{
    g_free(outcome->vm);
    g_free(outcome->text);
    g_clear_error(&outcome->error);
    g_clear_pointer(&outcome->related, g_ptr_array_unref);
    g_free(outcome);
}

static void ask(Outcome *outcome, HaRequestKind kind, const CliOptions *options, const char *title)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = kind;
    request.vm = outcome->vm;
    request.has_strict = request.strict = options->strict;
    request.has_force = request.force = options->force;
    cli_client_request(&request, NULL, title, &outcome->error);
}

static void wait_for(
    Outcome *outcome, const Hactl__View *before, CliFollowTest test, gint64 timeout_s, const char *title)
{
    cli_follow_vm(title, outcome->vm, before, test, timeout_s, &outcome->text, &outcome->error);
}

/* Only for the VMs whose request was accepted. @before: nullable. */
static void name_related(const CliRun *run, const GPtrArray *outcomes, const WireResult *before, CliAfter which)
{
    g_autoptr(GPtrArray) accepted = g_ptr_array_new();
    for (guint i = 0; i < outcomes->len; i++) {
        Outcome *outcome = outcomes->pdata[i];
        outcome->related_key = which == CLI_AFTER_PREREQUISITES ? "stopped_prerequisites" : "running_dependents";
        if (!outcome->error)
            g_ptr_array_add(accepted, outcome->vm);
    }
    g_autoptr(WireResult) now = !before && accepted->len ? cli_client_view_now(run->verb->name, NULL) : NULL;
    const WireResult *known = before ? before : now;
    if (!known)
        return;
    for (guint i = 0; i < outcomes->len; i++) {
        Outcome *outcome = outcomes->pdata[i];
        if (!outcome->error)
            outcome->related = cli_after_find(known->view, which, outcome->vm, accepted);
    }
    g_autofree char *text = cli_after_text(known->view, which, accepted);
    if (text)
        cli_error_warn(run->verb->name, text);
}

static void add_related(JsonBuilder *json, const Outcome *outcome)
{
    json_builder_set_member_name(json, outcome->related_key);
    if (!outcome->related) {
        json_builder_add_null_value(json);
        return;
    }
    json_builder_begin_array(json);
    for (guint i = 0; i < outcome->related->len; i++)
        json_builder_add_string_value(json, outcome->related->pdata[i]);
    json_builder_end_array(json);
}

static void print_json(const CliRun *run, const GPtrArray *outcomes)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "verb", run->verb->name);
    json_builder_set_member_name(json, "vms");
    json_builder_begin_array(json);
    for (guint i = 0; i < outcomes->len; i++) {
        const Outcome *outcome = outcomes->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "vm", outcome->vm);
        cli_json_int(json, "exit_code", outcome->error ? (gint)cli_error_exit(outcome->error) : CLI_EXIT_DONE);
        cli_json_text(json, "text", outcome->error ? outcome->error->message : outcome->text);
        if (outcome->related_key)
            add_related(json, outcome);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

/* Every error is told; the first one gives the exit code. */
static CliExit conclude(const CliRun *run, const GPtrArray *outcomes)
{
    CliExit exit = CLI_EXIT_DONE;
    if (run->options.json)
        print_json(run, outcomes);
    for (guint i = 0; i < outcomes->len; i++) {
        const Outcome *outcome = outcomes->pdata[i];
        if (outcome->text && !run->options.json)
            printf("%s\n", outcome->text);
        fflush(stdout);
        CliExit own = outcome->error ? cli_error_print(outcome->error) : CLI_EXIT_DONE;
        exit = exit == CLI_EXIT_DONE ? own : exit;
    }
    return exit;
}

static CliExit for_each(CliRun *run, HaRequestKind kind, CliFollowTest test, const char *done)
{
    g_autoptr(GPtrArray) outcomes = g_ptr_array_new_with_free_func((GDestroyNotify)outcome_free);
    gint64 timeout_s = run->options.timeout_s > 0 ? run->options.timeout_s : CLI_FOLLOW_VM_S;
    cli_interrupt_catch();
    gboolean ordered = kind == HA_REQUEST_VM_START && run->options.n_args > 1;
    g_autoptr(WireResult) before = run->options.wait || ordered ? cli_client_view(run->verb->name, NULL) : NULL;
    g_autoptr(GArray) order =
        cli_start_order(ordered && before ? before->view : NULL, run->options.args, run->options.n_args);
    for (guint i = 0; i < run->options.n_args; i++) {
        Outcome *outcome = g_new0(Outcome, 1);
        outcome->vm = g_strdup(run->options.args[i]);
        g_ptr_array_add(outcomes, outcome);
    }
    for (guint i = 0; i < order->len; i++) {
        Outcome *outcome = outcomes->pdata[g_array_index(order, guint, i)];
        g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, outcome->vm);
        ask(outcome, kind, &run->options, title);
    }
    if (kind == HA_REQUEST_VM_START)
        name_related(run, outcomes, before, CLI_AFTER_PREREQUISITES);
    else if (kind == HA_REQUEST_VM_STOP)
        name_related(run, outcomes, before, CLI_AFTER_DEPENDENTS);
    for (guint i = 0; i < outcomes->len; i++) {
        Outcome *outcome = outcomes->pdata[i];
        g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, outcome->vm);
        if (!outcome->error && run->options.wait)
            wait_for(outcome, before ? before->view : NULL, test, timeout_s, title);
        else if (!outcome->error)
            outcome->text = g_strdup_printf("%s: %s", outcome->vm, done);
    }
    if (!run->options.wait && kind == HA_REQUEST_VM_START)
        cli_halt_warn(run->verb->name);
    return conclude(run, outcomes);
}

static CliExit cmd_vm_start(CliRun *run, GError **error)
{
    return for_each(run, HA_REQUEST_VM_START, is_running, "start requested");
}

static CliExit cmd_vm_restart(CliRun *run, GError **error)
{
    return for_each(run, HA_REQUEST_VM_RESTART, is_restarted, "restart requested");
}

static CliExit cmd_vm_resume(CliRun *run, GError **error)
{
    return for_each(run, HA_REQUEST_VM_RESUME, is_running, "resume requested");
}

static CliExit cmd_vm_stop(CliRun *run, GError **error)
{
    return for_each(run, HA_REQUEST_VM_STOP, is_stopped, "stop requested");
}

static CliExit cmd_vm_remove(CliRun *run, GError **error)
{
    if (!run->options.remove_disks)
        return for_each(run, HA_REQUEST_VM_REMOVE, is_removed, "removal requested");
    g_autoptr(GPtrArray) outcomes = g_ptr_array_new_with_free_func((GDestroyNotify)outcome_free);
    for (guint i = 0; i < run->options.n_args; i++) {
        Outcome *outcome = g_new0(Outcome, 1);
        outcome->vm = g_strdup(run->options.args[i]);
        g_ptr_array_add(outcomes, outcome);
        g_autofree char *title = g_strdup_printf("vm remove %s", outcome->vm);
        outcome->text = cli_remove_disks(outcome->vm, &run->options, title, &outcome->error);
    }
    return conclude(run, outcomes);
}

const CliVerb cmd_verb_vm_remove = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm remove",
    .arguments = "VM...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Remove stopped VMs from the cluster",
    .about = "Their disks are deleted only with --remove-disks. A VM that one of your own Pacemaker constraints or tags "
             "names is refused; the error gives the command that removes those.",
    .options =
        (const CliOption[]){
            {"remove-disks", CLI_VALUE_FLAG, CLI_AT(remove_disks), NULL,
                "Also delete the volumes that hactl created for the VM, unless something else uses them"},
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "With --remove-disks: do not ask for confirmation"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time (default: 5m)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm remove web1\n"
                "hactl vm remove web1 --remove-disks\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_remove,
};

const CliVerb cmd_verb_vm_start = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm start",
    .arguments = "VM...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Start VMs, and keep them running",
    .options =
        (const CliOption[]){
            CLI_STRICT,
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time (default: 5m, or longer if a group raises start_s)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm start web1 web2\n"
                "hactl vm start web1 --wait=no\n"
                "hactl vm start web1 --strict\n",
    .run = cmd_vm_start,
};

const CliVerb cmd_verb_vm_stop = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm stop",
    .arguments = "VM...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Shut VMs down, and keep them stopped",
    .about = "The guest is asked to shut down. It is powered off if it has not done so within its group's "
             "shutdown_s (default: 280 seconds).",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Power the VM off at once, like pulling its plug"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time (default: 5m, or longer while the guest shuts down)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm stop web1\nhactl vm stop web1 --force\n",
    .run = cmd_vm_stop,
};

const CliVerb cmd_verb_vm_restart = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm restart",
    .arguments = "VM...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Shut VMs down and start them with their current definition",
    .about = "This applies the changes made by 'vm set', 'vm edit' and 'apply'; 'virsh reboot' does not. The guest "
             "is asked to shut down. It is powered off if it has not done so within its group's shutdown_s "
             "(default: 280 seconds).\n"
             "A VM that could not start again, for example because no host has a bridge that its new definition "
             "names, is refused and keeps running. After Ctrl-C the cluster completes the restart.",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Power the VM off at once instead of asking the guest"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm list --pending    # which VMs need a restart?\n"
                "hactl vm restart web1\n",
    .run = cmd_vm_restart,
};

const CliVerb cmd_verb_vm_resume = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm resume",
    .arguments = "VM...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Resume VMs that were paused by an I/O error or virsh suspend",
    .about = "A VM that is paused for a migration, a backup or a disk copy resumes by itself, and is refused.",
    .options =
        (const CliOption[]){
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm resume web1\n",
    .run = cmd_vm_resume,
};
