/* SPDX-License-Identifier: GPL-2.0-or-later */
/* __snapshot: the work of a snapshot command (cli_snapshot_order.h). Not for admins. */
#include "agent/cli/line/cli_verb.h"

#include "agent/cli/cli_view.h"
#include "agent/job/job.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/ops/vm/cli_snapshot_order.h"
#include "agent/cli/call/cli_snapshot_list.h"
#include "agent/ops/vm/cli_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_store.h"
#include "agent/image/io_images.h"
#include "agent/image/io_lineage.h"
#include "agent/mount/io_mount.h"
#include "agent/base/io_user.h"
#include "agent/disk/dk_chain.h"
#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_snapshot.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_text.h"

#include <errno.h>
#include <string.h>
#include <stdio.h>
#include <sys/stat.h>

#define POLL_US 100000UL
#define SETTLE_S 10U /* for the command before this one to end */
#define STOP_S 120U

typedef struct {
    const CliSnapshotOrder *order;
    CliVmHold *hold; /* nullable */
    DkSnapshotOrder work;
    char *told;          /* nullable: the last progress */
    HkPlaces *others;    /* nullable: read once */
    GPtrArray *overlays; /* char*: those that the job lists as its files */
} Worker;

/* ---- the cluster ---- */

static gboolean read_definition(gpointer data, DkNext *ret_next, char **ret_xml, GError **error)
{
    if (!dk_cib_read(((const Worker *)data)->order->vm, ret_next, error))
        return FALSE;
    *ret_xml = io_definition_store_read(ST_DEFINITIONS, ret_next->definition, NULL, error);
    return *ret_xml != NULL;
}

static gboolean publish(gpointer data G_GNUC_UNUSED, const char *xml, GError **error)
{
    job_step("updating the definition");
    g_autoptr(GBytes) bytes = g_bytes_new(xml, strlen(xml));
    g_autofree char *hash = cli_definition_store(bytes, "storing the new definition", error);

    return hash != NULL;
}

/* A canceled job only names such a file: whether the guest has written to it is not known. */
static gboolean will_create(gpointer data, const char *path, GError **error)
{
    g_ptr_array_add(((Worker *)data)->overlays, g_strdup(path));
    return job_file(&(HaJobFile){(char *)path}, error);
}

/* @defined: the definition has them now. Otherwise only those are dropped that do not exist. */
static void drop_overlays(const Worker *worker, gboolean defined)
{
    for (guint i = 0; i < worker->overlays->len; i++) {
        struct stat file;
        if (defined || (io_user_stat(worker->overlays->pdata[i], &file) != 0 && errno == ENOENT))
            job_file_gone(worker->overlays->pdata[i]);
    }
}

static gboolean define(gpointer data, const DkNext *next, const char *hash, GError **error)
{
    if (!dk_cib_define(((const Worker *)data)->order->vm, next, hash, error))
        return FALSE;
    drop_overlays(data, TRUE);
    return TRUE;
}

/* Its errors begin with the title, which is added again at the end. */
static gboolean check(gpointer data, GError **error)
{
    const CliVmHold *hold = ((const Worker *)data)->hold;
    g_autofree char *prefix = g_strconcat(hold->title, ": ", NULL);
    g_autoptr(GError) why = NULL;

    if (cli_vm_hold_check(hold, &why))
        return TRUE;
    g_set_error_literal(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        why->message + (g_str_has_prefix(why->message, prefix) ? strlen(prefix) : 0));
    return FALSE;
}

/* When this host has its copy from the group, all hosts have. */
static gboolean restore_firmware(gpointer data G_GNUC_UNUSED, const char *hash, const char *name, GError **error)
{
    return cli_disk_restore_firmware(hash, name, error);
}

/* Read-only disks count too. Returns: FALSE if its storage does not respond. */
static gboolean add_images(HkPlaces *places, const char *vm, const char *xml)
{
    GPtrArray *names = hk_places_add(places, vm, "", HK_PLACE_UNKNOWN, NULL)->disks, *below = io_images_read_all(xml);
    g_autoptr(GPtrArray) disks = dk_domain_disks(xml);

    if (below == NULL)
        return FALSE;
    g_ptr_array_extend_and_steal(names, below);
    for (guint i = 0; i < disks->len; i++) {
        g_autoptr(GPtrArray) chain = dk_chain_of_xml(xml, ((const DkDisk *)disks->pdata[i])->target);
        for (guint j = 0; j < chain->len; j++)
            g_ptr_array_add(names, g_strdup(((const DkLink *)chain->pdata[j])->name));
    }
    return TRUE;
}

/* hactld knows the disks of running domains, but reads the images' headers only now and then: it would miss a clone
 * that was just added. */
static const HkPlaces *others(gpointer data, GError **error)
{
    Worker *worker = data;

    if (worker->others)
        return worker->others;
    g_autoptr(WireResult) result = cli_client_view("reading the other VMs' disks", error);
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    if (result == NULL)
        return NULL;
    if (places == NULL)
        places = hk_places_new("", "");
    for (gsize i = 0; i < result->view->n_vms; i++) {
        const Hactl__ViewVm *vm = result->view->vms[i];
        if (!vm->definition || g_str_equal(vm->name, worker->order->vm))
            continue;
        g_autofree char *xml = io_definition_store_read(ST_DEFINITIONS, vm->definition, NULL, NULL);
        if (xml && add_images(places, vm->name, xml))
            continue;
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
            "cannot tell whether the VM %s is based on these images, because its %s; run 'hactl status' to see why",
            vm->name, xml ? "storage is not responding" : "definition is missing on this host");
        return NULL;
    }
    worker->others = g_steal_pointer(&places);
    return worker->others;
}

static void progress(gpointer data, const char *text)
{
    Worker *worker = data;

    if (g_strcmp0(worker->told, text) == 0)
        return;
    g_free(worker->told);
    worker->told = g_strdup(text);
    job_step("%s", text);
    cli_snapshot_state_tell(worker->order->id, &(CliSnapshotState){.text = worker->told});
}

static void record(const Worker *worker, const char *text)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autofree char *line = wire_text_repair_label(text, WIRE_LABEL_MAX);
    g_autoptr(GError) error = NULL;

    request.kind = HA_REQUEST_VM_CHANGED;
    request.vm = worker->order->vm;
    request.by = worker->order->by;
    request.why = line;
    if (!cli_client_request(&request, NULL, "the change is missing from 'hactl events'", &error))
        g_string_append_printf(worker->work.remarks, "%s\n", error->message);
}

/* ---- stop and start ---- */

static gboolean is_stopped(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);

    if (!vm || vm->state != HA_VM_ABSENT || vm->wanted_running)
        return FALSE;
    *ret_text = g_strdup("the VM is stopped");
    return TRUE;
}

static gboolean is_running(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);

    if (!vm || vm->state != HA_VM_RUNNING || !vm->node)
        return FALSE;
    *ret_text = g_strdup_printf("the VM is running on %s", vm->node);
    return TRUE;
}

/* Returns: (transfer full) how the VM is now. */
static char *set_role(const Worker *worker, HaRequestKind kind, gboolean force, const char *what, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autoptr(WireResult) before = cli_client_view(what, error);
    char *text = NULL;

    request.kind = kind;
    request.vm = worker->order->vm;
    request.by = worker->order->by;
    request.has_force = request.force = force;
    if (!before || !cli_client_request(&request, NULL, what, error) ||
        !cli_follow_vm(what, worker->order->vm, before->view, kind == HA_REQUEST_VM_STOP ? is_stopped : is_running,
            CLI_FOLLOW_VM_S, &text, error))
        return NULL;
    return text;
}

/* What the guest would write while it shuts down is discarded, unless it has a disk that is not reverted. */
static gboolean stop(gpointer data, GError **error)
{
    Worker *worker = data;
    g_auto(DkNext) next = {0};
    g_autofree char *xml = NULL;

    if (!read_definition(worker, &next, &xml, error))
        return FALSE;
    g_autofree char *others = cli_snapshot_other_disks(xml, worker->order->name);
    progress(worker, others ? "shutting the VM down" : "powering the VM off");
    g_autofree char *text = set_role(worker, HA_REQUEST_VM_STOP, others == NULL, "stopping the VM", error);
    if (text == NULL)
        return FALSE;
    /* The stop goes on until the other hosts have the firmware state. If it does not end, the revert says so. */
    cli_vm_hold_stopped(worker->hold, STOP_S, NULL);
    return TRUE;
}

/* ---- the acts; each returns (transfer full) its result ---- */

static char *conclude(const Worker *worker, const char *what_became)
{
    char *text = g_strdup_printf("snapshot %s %s", worker->order->name, what_became);

    record(worker, text);
    return text;
}

static char *create(const Worker *worker, GError **error)
{
    gboolean frozen = FALSE;

    if (!dk_snapshot_create(&worker->work, worker->order->description, worker->order->freeze, &frozen, error))
        return NULL;
    return conclude(worker, frozen ? "was created, with the guest's filesystems frozen" : "was created");
}

/* Only a second revert can finish it. */
static gboolean is_half_reverted(const char *vm)
{
    g_auto(DkNext) next = {0};
    g_autofree char *xml =
        dk_cib_read(vm, &next, NULL) ? io_definition_store_read(ST_DEFINITIONS, next.definition, NULL, NULL) : NULL;
    g_autoptr(HaNeeds) needs = xml ? io_definition_parse(xml, strlen(xml), io_mount_is_shared, NULL) : NULL;

    return needs && needs->snapshot_reverting; /* the revert itself reports a failure to read */
}

static char *revert(Worker *worker, GError **error)
{
    const CliSnapshotOrder *order = worker->order;
    gboolean was_running = worker->work.running;
    g_autofree char *typed = ha_vm_name_typed(order->vm);

    if (!dk_snapshot_revert(&worker->work, order->later, error)) {
        if (was_running && !worker->hold->node && !is_half_reverted(order->vm))
            g_string_append_printf(worker->work.remarks, "the VM is stopped; 'hactl vm start %s' starts it\n", typed);
        return NULL;
    }
    g_autofree char *deleted = g_strdup_printf(
        "was restored, and %u later snapshot%s deleted", order->later, order->later == 1 ? " was" : "s were");
    g_autofree char *text = conclude(worker, order->later ? deleted : "was restored");
    g_clear_pointer(&worker->hold, cli_vm_hold_free);
    if (!was_running && !order->start)
        return g_strconcat(text, "; the VM is stopped", NULL);
    progress(worker, "starting the VM");
    g_autofree char *where = set_role(worker, HA_REQUEST_VM_START, FALSE, "reverted; starting the VM", error);
    return where ? g_strconcat(text, "; ", where, NULL) : NULL;
}

static char *delete_snapshot(const Worker *worker, GError **error)
{
    if (!dk_snapshot_delete(&worker->work, error) && job_is_resumed() &&
        g_error_matches(*error, DK_COPY_ERROR, DK_COPY_ERROR_UNKNOWN))
        g_clear_error(error);
    return *error ? NULL : conclude(worker, "was deleted");
}

static char *rescan(const Worker *worker, GError **error)
{
    char *text = dk_snapshot_rescan(&worker->work, worker->order->use, error);

    if (text)
        record(worker, text);
    return text;
}

static char *act(Worker *worker, GError **error)
{
    const char *word = worker->order->act;

    if (worker->hold->node && !g_str_equal(worker->hold->node, worker->hold->self)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED, "the VM is now running on %s; run the command again",
            worker->hold->node);
        return NULL;
    }
    worker->work.running = worker->hold->node != NULL;
    if (g_str_equal(word, "create"))
        return create(worker, error);
    if (g_str_equal(word, "revert"))
        return revert(worker, error);
    if (g_str_equal(word, "rescan"))
        return rescan(worker, error);
    if (g_str_equal(word, "delete"))
        return delete_snapshot(worker, error);
    if (g_str_equal(word, "forget"))
        return dk_snapshot_forget(&worker->work, error)
                   ? conclude(worker, "was removed from the list; its files were kept")
                   : NULL;
    g_set_error(
        error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED, "hactl on the VM's host is too old; upgrade that host first");
    return NULL;
}

/* ---- the job ---- */

static CliExit exit_of(const GError *error)
{
    if (g_error_matches(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED))
        return CLI_EXIT_REFUSED;
    return g_error_matches(error, DK_COPY_ERROR, DK_COPY_ERROR_UNKNOWN) ? CLI_EXIT_UNKNOWN : cli_error_exit(error);
}

/* A failure is an event, since the admin may no longer be waiting. Returns: (transfer full) the result. */
static char *hold_and_act(Worker *worker, GError **error)
{
    const CliSnapshotOrder *order = worker->order;
    g_autoptr(GError) why = NULL;

    worker->hold = cli_vm_hold_take(order->vm, order->title, SETTLE_S, error);
    char *text = worker->hold ? act(worker, &why) : NULL;
    g_clear_pointer(&worker->hold, cli_vm_hold_free);
    if (why == NULL)
        return text;
    drop_overlays(worker, FALSE);
    CliExit code = exit_of(why);
    g_autofree char *event =
        g_strdup_printf("snapshot %s%s%s failed: %s", order->act, *order->name ? " " : "", order->name, why->message);
    if (code != CLI_EXIT_REFUSED && code != CLI_EXIT_UNKNOWN)
        record(worker, event);
    g_set_error(error, CLI_ERROR, (gint)code, "%s: %s", order->title, why->message);
    return NULL;
}

static gboolean is_start_refused(const char *name)
{
    g_autoptr(WireResult) result = cli_client_view(name, NULL); /* taking the hold reports a failure */
    const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, name) : NULL;

    if (!vm || !vm->definition || !vm->wanted_running || vm->state != HA_VM_ABSENT)
        return FALSE;
    g_autofree char *xml = io_definition_store_read(ST_DEFINITIONS, vm->definition, NULL, NULL);
    g_autoptr(IoLineage) lineage = xml ? io_lineage_read(xml) : NULL;
    g_autofree char *refusal = lineage ? ha_lineage_refusal(&lineage->model, name) : NULL;
    return refusal != NULL;
}

/* Pacemaker must not try the start again during the rescan. */
static char *rescan_and_start(Worker *worker, GError **error)
{
    g_autofree char *typed = ha_vm_name_typed(worker->order->vm);
    g_autofree char *stopped = set_role(worker, HA_REQUEST_VM_STOP, FALSE, worker->order->title, error);
    g_autofree char *text = stopped ? hold_and_act(worker, error) : NULL;

    if (stopped && !text)
        g_string_append_printf(worker->work.remarks, "the VM is stopped; 'hactl vm start %s' starts it\n", typed);
    g_autofree char *where =
        text ? set_role(worker, HA_REQUEST_VM_START, FALSE, "rescanned; starting the VM", error) : NULL;
    return where ? g_strconcat(text, "; ", where, NULL) : NULL;
}

static gboolean should_run(const char *name)
{
    g_autoptr(WireResult) result = cli_client_view(name, NULL); /* job_begin() reports a failure */
    const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, name) : NULL;
    return vm && vm->wanted_running;
}

/* Somebody has told Pacemaker to start it, which the resource agent refuses. */
static char *stop_and_revert(Worker *worker, GError **error)
{
    g_autofree char *stopped = set_role(worker, HA_REQUEST_VM_STOP, FALSE, worker->order->title, error);

    return stopped ? hold_and_act(worker, error) : NULL;
}

static gboolean begin(const CliSnapshotOrder *order, GError **error)
{
    gboolean forgets = g_str_equal(order->act, "forget"), reverts = g_str_equal(order->act, "revert");
    const char *act = forgets ? "delete" : order->act;
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_strv_builder_add_many(words, "snapshot", act, forgets ? "--keep-files" : order->later ? "--force" : NULL, NULL);
    if (reverts && (order->start || should_run(order->vm)))
        g_strv_builder_add(words, "--start");
    g_strv_builder_add_many(words, "--", order->vm, *order->name ? order->name : NULL, NULL);
    g_auto(GStrv) resume = g_strv_builder_end(words);
    g_autofree char *command = g_strconcat("snapshot ", act, NULL);
    g_autofree char *topic = g_strjoin(" ", "snapshot", order->vm, order->name, NULL);
    const JobSpec spec = {order->vm, .topic = topic, .flags = JOB_UNCANCELABLE, .resume = (const char *const *)resume,
        .id = order->id, .command = command, .user = order->by};
    return job_begin(&spec, error);
}

static CliExit cmd_snapshot_work(CliRun *run, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};

    if (!cli_setup_root("__snapshot", error))
        return CLI_EXIT_PERMISSION;
    if (!cli_snapshot_order_take(run->options.args[0], &order, error))
        return CLI_EXIT_FAILED;
    g_autoptr(GString) remarks = g_string_new(NULL);
    g_autoptr(GPtrArray) overlays = g_ptr_array_new_with_free_func(g_free);
    Worker worker = {.order = &order, .overlays = overlays};
    const DkSnapshotCluster cluster = {read_definition, publish, define, check, restore_firmware, progress,
        io_mount_is_shared, others, stop, cli_disk_record_former, will_create, &worker};
    worker.work = (DkSnapshotOrder){.cluster = &cluster, .vm = order.vm, .name = order.name, .remarks = remarks};
    char *(*work)(Worker *, GError **) = hold_and_act;
    if (g_str_equal(order.act, "rescan") && is_start_refused(order.vm))
        work = rescan_and_start;
    if (g_str_equal(order.act, "revert") && should_run(order.vm) && is_half_reverted(order.vm)) {
        work = stop_and_revert;
        order.start = TRUE;
    }
    g_autofree char *text = begin(&order, error) ? work(&worker, error) : NULL;
    const CliSnapshotState end = {.over = TRUE,
        .exit = text ? CLI_EXIT_DONE : cli_error_exit(*error),
        .text = text ? text : (*error)->message,
        .remarks = remarks->str};
    cli_snapshot_state_tell(order.id, &end);
    g_printerr("%s", remarks->str); /* for the log */
    if (text)
        printf("%s: %s\n", order.vm, text);
    g_free(worker.told);
    g_clear_pointer(&worker.others, hk_places_free);
    return end.exit;
}

const CliVerb cmd_verb_internal_snapshot = {
    .subject = CLI_SUBJECT_VMS,
    .name = "__snapshot",
    .arguments = "ID",
    .args_min = 1,
    .args_max = 1,
    .job = CLI_JOB_ATTACHED,
    .run = cmd_snapshot_work,
};
