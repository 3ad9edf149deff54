/* SPDX-License-Identifier: GPL-2.0-or-later */
/* snapshot create, list, revert, delete, rescan. The work is done on the VM's host (cli_snapshot_order.h). */
#include "agent/commands/cmd.h"

#include "agent/cli/call/cli_job_follow.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/job/job.h"
#include "agent/ops/vm/cli_snapshot_order.h"
#include "agent/cli/call/cli_snapshot_list.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_snapshot_rule.h"

#include <stdio.h>
#include <string.h>

#define TASK_S 30U
#define AGAIN_MS 1000
#define SILENT_MS 40000 /* without a sign of life for so long, the work counts as interrupted */

/* ---- waiting ---- */

static gboolean poll_state(const CliSnapshotOrder *order, const char *node, CliSnapshotState *state, GError **error)
{
    g_autofree char *text = NULL;

    cli_snapshot_state_clear(state);
    return cli_remote_run(order->title, node, "snapshot-wait", order->id, TASK_S, &text, error) &&
           cli_snapshot_state_parse(text, state, error);
}

static gboolean give_up(const CliSnapshotOrder *order, const char *node, gboolean interrupted, GError **error)
{
    g_autofree char *typed = ha_vm_name_typed(order->vm);

    if (interrupted)
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted: the work continues on %s; run 'hactl events --vm %s' to see its result", order->title,
            node, typed);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL,
            "%s: %s has stopped reporting the progress (if the host has failed, the VM restarts with all its data); "
            "run 'hactl snapshot list %s', delete a snapshot that stays in the state creating or deleting, and repeat "
            "a revert",
            order->title, node, typed);
    return FALSE;
}

static gboolean follow(
    const CliRun *run, const CliSnapshotOrder *order, const char *node, CliSnapshotState *state, GError **error)
{
    gint64 alive_ms = cli_interrupt_now_ms();
    g_autofree char *shown = NULL;

    for (;;) {
        g_autoptr(GError) why = NULL;
        gboolean heard = poll_state(order, node, state, &why);
        if (heard && state->over)
            return TRUE;
        if (heard && state->text && !run->options.json && g_strcmp0(shown, state->text) != 0) {
            g_free(shown);
            shown = g_strdup(state->text);
            puts(shown);
            fflush(stdout);
        }
        gint64 now_ms = cli_interrupt_now_ms();
        alive_ms = heard && state->alive ? now_ms : alive_ms;
        if (g_error_matches(why, CLI_ERROR, CLI_EXIT_INTERRUPTED) ||
            (!heard && !cli_interrupt_pause(now_ms + AGAIN_MS)))
            return give_up(order, node, TRUE, error);
        if (now_ms - alive_ms > SILENT_MS)
            return give_up(order, node, FALSE, error);
    }
}

static void print_step(const HaJob *job, gpointer data)
{
    char **shown = data;
    if (!job->step || job->state != HA_JOB_RUNNING || g_strcmp0(*shown, job->step) == 0)
        return;
    g_free(*shown);
    *shown = g_strdup(job->step);
    puts(*shown);
    fflush(stdout);
}

/* A worker that could not record its job leaves the reason in its state. */
static gboolean follow_job(const CliRun *run, const char *id, GError **error)
{
    g_autofree char *shown = NULL;
    g_autoptr(HaJob) end = cli_job_follow(id, SILENT_MS, run->options.json ? NULL : print_step, &shown, error);
    if (end && (!end->ended_s || end->closed))
        cli_job_set_interrupted(end, error);
    else if (g_error_matches(*error, CLI_ERROR, CLI_EXIT_UNKNOWN))
        g_clear_error(error);
    return *error == NULL;
}

static CliExit conclude(const CliRun *run, const CliSnapshotOrder *order, const CliSnapshotState *end, GError **error)
{
    g_auto(GStrv) remarks = g_strsplit(end->remarks ? end->remarks : "", "\n", -1);

    for (char **line = remarks; *line; line++)
        if (**line)
            cli_error_warn(order->title, *line);
    if (end->exit != CLI_EXIT_DONE) {
        g_set_error_literal(error, CLI_ERROR, (gint)end->exit, end->text);
        return end->exit;
    }
    g_autofree char *text = g_strdup_printf("%s: %s", order->vm, end->text);
    cli_definition_print(run, order->vm, text);
    return CLI_EXIT_DONE;
}

/* A stopped VM's files are changed by this host. */
static CliExit carry_out(const CliRun *run, const CliSnapshotOrder *order, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(order->title, error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, order->vm, error) : NULL;
    g_autofree char *input = cli_snapshot_order_format(order);
    g_auto(CliSnapshotState) state = {0};

    if (vm == NULL)
        return CLI_EXIT_FAILED;
    if (vm->state == HA_VM_UNKNOWN) /* the job waits for it */
        fprintf(stderr, "%s: waiting for libvirt to report the VM's state\n", order->title);
    const char *node = vm->state != HA_VM_ABSENT && vm->node ? vm->node : result->view->self;
    g_autofree char *id = NULL;
    if (!cli_remote_run(order->title, node, "snapshot-start", input, TASK_S, &id, error) ||
        (*id && !(run->options.wait ? follow_job(run, id, error)
                                    : cli_job_await_record(id, SILENT_MS, order->title, error))))
        return CLI_EXIT_FAILED;
    if (*id && !run->options.wait) {
        job_print_started(id, run->options.json);
        return CLI_EXIT_DONE;
    }
    cli_interrupt_catch();
    return follow(run, order, node, &state, error) ? conclude(run, order, &state, error) : CLI_EXIT_FAILED;
}

/* ---- the commands ---- */

/* Reading the definition also shows that the caller is an admin. @name: nullable. Returns: (transfer full) the
 * definition. */
static char *prepare(const CliRun *run, const char *act, const char *name, CliSnapshotOrder *order, GError **error)
{
    const char *vm = run->options.args[0], *description = name ? run->options.text : NULL;
    g_autofree char *why = name ? dk_snapshot_check_text(name, description) : NULL;

    *order = (CliSnapshotOrder){
        .id = g_uuid_string_random(),
        .act = g_strdup(act),
        .vm = g_strdup(vm),
        .name = g_strdup(name ? name : ""),
        .by = cli_client_caller(),
        .title = g_strdup_printf("%s %s", run->verb->name, vm),
        .description = description && *description ? g_strdup(description) : NULL,
        .freeze = !run->options.no_freeze,
        .start = run->options.start,
    };
    if (why) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s", order->title, why);
        return NULL;
    }
    g_autoptr(GBytes) xml = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, order->title, NULL, error);
    return xml ? g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml)) : NULL;
}

/* An unfinished snapshot is deleted. One that is taken now would not have the content that the admin wanted. */
static CliExit resume(const CliRun *run, CliSnapshotOrder *order, const char *xml, GError **error)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(xml);
    const IoSnapshot *snapshot = io_snapshots_find(snapshots, order->name, NULL);
    gboolean creates = g_str_equal(order->act, "create");
    if (!snapshot || (creates && snapshot->state == IO_SNAPSHOT_COMPLETE)) {
        printf("%s: snapshot %s %s\n", order->vm, order->name, snapshot ? "is complete" : "does not exist");
        return CLI_EXIT_DONE;
    }
    if (creates) {
        g_free(order->act);
        order->act = g_strdup("delete");
    }
    return carry_out(run, order, error);
}

static CliExit cmd_snapshot_create(CliRun *run, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};
    g_autoptr(GDateTime) now = g_date_time_new_now_local();
    g_autofree char *by_time = g_date_time_format(now, "%Y%m%d-%H%M%S");
    g_autofree char *xml = prepare(run, "create", run->options.args[1] ? run->options.args[1] : by_time, &order, error);

    return !xml ? CLI_EXIT_FAILED : job_is_resumed() ? resume(run, &order, xml, error) : carry_out(run, &order, error);
}

static CliExit cmd_snapshot_delete(CliRun *run, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};
    const char *act = run->options.keep_source ? "forget" : "delete";
    g_autofree char *xml = prepare(run, act, run->options.args[1], &order, error);

    return !xml ? CLI_EXIT_FAILED : job_is_resumed() ? resume(run, &order, xml, error) : carry_out(run, &order, error);
}

static CliExit cmd_snapshot_rescan(CliRun *run, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};
    g_autofree char *xml = prepare(run, "rescan", NULL, &order, error);

    const char *use = run->options.text;
    order.use = use && !strstr(use, "://") ? g_canonicalize_filename(use, NULL) : g_strdup(use);
    return xml ? carry_out(run, &order, error) : CLI_EXIT_FAILED;
}

/* Returns: (transfer full) the names after @index; NULL if there are none. */
static char *later_names(const IoSnapshots *snapshots, guint index)
{
    GString *names = g_string_new(NULL);

    for (guint i = index + 1; i < snapshots->list->len; i++)
        g_string_append_printf(
            names, "%s%s", names->len ? ", " : "", ((const IoSnapshot *)snapshots->list->pdata[i])->name);
    return g_string_free(names, names->len == 0);
}

/* @later, @others: nullable. */
static gboolean ask(
    const CliSnapshotOrder *order, const IoSnapshot *snapshot, const char *later, const char *others, GError **error)
{
    g_autofree char *when = snapshot->created_s ? cli_format_clock(snapshot->created_s, 0) : g_strdup("the snapshot");
    char line[HA_VM_NAME_MAX + 16] = "";

    fprintf(stderr,
        "Everything that %s has written since %s will be lost. If it is running, it will be %s and started again.\n",
        order->vm, when, others ? "shut down" : "powered off");
    if (later)
        fprintf(stderr, "These later snapshots will be deleted: %s\n", later);
    if (others)
        fprintf(stderr, "These disks are not in the snapshot, and keep their current content: %s\n", others);
    fputs("Type the VM's name to continue: ", stderr);
    if (fgets(line, sizeof line, stdin) && g_str_equal(g_strstrip(line), order->vm))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: nothing was done because the VM's name was not entered; type %s at the prompt, or use --yes", order->title,
        order->vm);
    return FALSE;
}

static gboolean confirm_revert(const CliRun *run, CliSnapshotOrder *order, const char *xml, GError **error)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(xml);
    g_autofree char *typed = ha_vm_name_typed(order->vm);
    guint index = 0;
    const IoSnapshot *snapshot = io_snapshots_find(snapshots, order->name, &index);

    if (snapshot == NULL) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: the VM has no snapshot named %s; run 'hactl snapshot list %s' to see its snapshots", order->title,
            order->name, typed);
        return FALSE;
    }
    g_autofree char *later = later_names(snapshots, index), *others = cli_snapshot_other_disks(xml, order->name);
    if (later && !run->options.force) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: reverting to %s would delete the later snapshots (%s); add --force if you no longer need them",
            order->title, order->name, later);
        return FALSE;
    }
    order->later = snapshots->list->len - index - 1;
    g_autofree char *kept =
        others ? g_strconcat("these disks are not in the snapshot, and stay as they are: ", others, NULL) : NULL;
    if (run->options.yes && kept)
        cli_error_warn(order->title, kept);
    return run->options.yes || ask(order, snapshot, later, others, error);
}

static CliExit cmd_snapshot_revert(CliRun *run, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};
    g_autofree char *xml = prepare(run, "revert", run->options.args[1], &order, error);

    return xml && confirm_revert(run, &order, xml, error) ? carry_out(run, &order, error) : CLI_EXIT_FAILED;
}

static CliExit cmd_snapshot_list(CliRun *run, GError **error)
{
    const char *vm = run->options.args[0];
    g_autofree char *title = g_strdup_printf("snapshot list %s", vm);
    g_autoptr(IoSnapshots) snapshots = cli_snapshot_fetch(vm, title, error);

    if (snapshots == NULL)
        return CLI_EXIT_FAILED;
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_snapshot_json(json, vm, snapshots);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_snapshot_table(&run->style, snapshots, out);
    if (snapshots->list->len == 0 && !run->options.no_headings)
        g_string_append_printf(out, "%s has no snapshots\n", vm);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_snapshot_create = {
    .subject = CLI_SUBJECT_VMS,
    .name = "snapshot create",
    .arguments = "VM [NAME]",
    .args_min = 1,
    .args_max = 2,
    .summary = "Take a snapshot of a VM's disks",
    .about = "The snapshot includes all disks that only this VM writes to, its UEFI variables and its TPM state, but "
             "not its memory. The disks must all be qcow2 files on shared storage, or all be in RBD pools. If the "
             "guest agent responds, the "
             "guest's filesystems are frozen for that moment. The VM can still migrate and fail over. The default "
             "name is the date and time. See " HACTL_DOC_DIR "/snapshots.md.",
    .options =
        (const CliOption[]){
            {"description", CLI_VALUE_TEXT, CLI_AT(text), "TEXT", "A line that 'snapshot list' shows"},
            {"no-freeze", CLI_VALUE_FLAG, CLI_AT(no_freeze), NULL, "Do not freeze the guest's filesystems"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl snapshot create web1 before-update\n"
                "hactl snapshot create web1 --description 'before the new kernel'\n",
    .run = cmd_snapshot_create,
};

const CliVerb cmd_verb_snapshot_list = {
    .subject = CLI_SUBJECT_VMS,
    .name = "snapshot list",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "List a VM's snapshots, oldest first",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl snapshot list web1\n",
    .run = cmd_snapshot_list,
};

const CliVerb cmd_verb_snapshot_revert = {
    .subject = CLI_SUBJECT_VMS,
    .name = "snapshot revert",
    .arguments = "VM NAME",
    .args_min = 2,
    .args_max = 2,
    .summary = "Return a VM's disks to a snapshot, and discard what was written since",
    .about = "A running VM is stopped, and started again afterward. The snapshot is kept. Later snapshots are "
             "deleted, which needs --force. Disks that were added since keep their content, and the rest of the "
             "definition stays as it is. After Ctrl-C the cluster completes the revert.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask for confirmation"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Delete the snapshots that were taken after this one"},
            {"start", CLI_VALUE_FLAG, CLI_AT(start), NULL, "Start the VM afterward even if it was stopped"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl snapshot revert web1 before-update\n",
    .run = cmd_snapshot_revert,
};

const CliVerb cmd_verb_snapshot_delete = {
    .subject = CLI_SUBJECT_VMS,
    .name = "snapshot delete",
    .arguments = "VM NAME",
    .args_min = 2,
    .args_max = 2,
    .summary = "Delete a snapshot, and keep the VM's current data",
    .about = "The snapshot's overlays are merged into the images below them; in an RBD pool, Ceph's snapshots are "
             "removed. Meanwhile the VM keeps running and can "
             "fail over, but does not migrate. After Ctrl-C the cluster completes the deletion. If a host failure "
             "has interrupted it, run the command again.",
    .options =
        (const CliOption[]){
            {"keep-files", CLI_VALUE_FLAG, CLI_AT(keep_source), NULL,
                "Only remove the snapshot from the list: merge nothing, and delete no file"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl snapshot delete web1 before-update\n",
    .run = cmd_snapshot_delete,
};

const CliVerb cmd_verb_snapshot_rescan = {
    .subject = CLI_SUBJECT_VMS,
    .name = "snapshot rescan",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Update a VM's disks and list of snapshots from the storage, as after a restore",
    .about = "Each disk of a stopped VM is set to the image that has its newest data. If hactl cannot tell which one "
             "that is, the command names the choices. A VM whose start was refused is then started. Of a running VM, "
             "the images that it writes to count as the newest. No image is changed or deleted.",
    .options =
        (const CliOption[]){
            {"use", CLI_VALUE_TEXT, CLI_AT(text), "FILE", "Treat this image as the one with its disk's newest data"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl snapshot rescan web1\n",
    .run = cmd_snapshot_rescan,
};
