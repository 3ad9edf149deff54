/* SPDX-License-Identifier: GPL-2.0-or-later */
/* storage move: the disks of a VM go to another storage, while it runs. */
#include "agent/commands/cmd.h"

#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_cleanup.h"
#include "agent/core/model/ha_versions.h"
#include "agent/job/job.h"
#include "agent/job/job_process.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/ops/vm/cli_move_target.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/pool/cli_pool_move.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/cli/show/cli_json.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_check.h"
#include "agent/disk/dk_file.h"
#include "agent/state/st_file.h"

#include <stdio.h>
#include <string.h>

#define PLANS_MINOR_VERSION 10
#define ASK_MS 1000
#define FIRST_ASK_MS 50
#define SILENT_MS 60000 /* the host is asked for so long, then it counts as lost */

typedef struct {
    CliRun *run;
    const char *vm;
    char *node; /* where the work is done */
    char *title;
    HaPoolSpec *pool; /* nullable: the named pool that --to names */
    const char *to;   /* as dk_place_parse takes it */
    DkPlace *place;   /* NULL for a pool whose volumes are no files */
    JsonBuilder *json;
    gboolean plans; /* that host knows the order "plan" */
    gboolean begun; /* an earlier disk was copied */
} Move;

static void move_clear(Move *move)
{
    g_free(move->node);
    g_free(move->title);
    ha_pool_spec_free(move->pool);
    dk_place_free(move->place);
    g_clear_object(&move->json);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Move, move_clear)

static gboolean refuse(const Move *move, const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", move->title, why);
    return FALSE;
}

/* ---- one disk ---- */

static void show_progress(const Move *move, const DkCopy *copy, const DkState *state, guint *last)
{
    guint percent = state->total_bytes ? (guint)(100 * state->done_bytes / state->total_bytes) : 0;
    job_progress(percent * 10);
    if (dk_state_is_end(state->kind) && state->kind != DK_STATE_MOVED)
        return;
    if (move->run->options.json || (state->why ? *last == G_MAXUINT : percent / 10 == *last / 10))
        return;
    *last = state->why ? G_MAXUINT : percent;
    g_autofree char *done = cli_format_mib(state->done_bytes >> 20), *total = cli_format_mib(state->total_bytes >> 20);
    if (state->why)
        printf("%s: waiting: %s\n", copy->disk, state->why);
    else
        printf("%s: %3u %% copied, %s of %s%s\n", copy->disk, percent, done, total,
            state->in_step ? " (restarted with synchronous guest writes)" : "");
    fflush(stdout);
}

static JsonBuilder *results_new(const char *vm)
{
    JsonBuilder *json = json_builder_begin_object(json_builder_new());
    cli_json_text(json, "vm", vm);
    return json_builder_begin_array(json_builder_set_member_name(json, "disks"));
}

static void print_results(JsonBuilder *json)
{
    cli_json_print(json_builder_end_object(json_builder_end_array(json)), TRUE);
}

static void add_result(const Move *move, const DkCopy *copy, const DkState *state)
{
    json_builder_begin_object(move->json);
    cli_json_text(move->json, "disk", copy->disk);
    cli_json_text(move->json, "from", copy->from);
    cli_json_text(move->json, "to", copy->to);
    cli_json_text(move->json, "state", dk_state_word(state->kind));
    cli_json_known(move->json, "pause_ms", state->kind == DK_STATE_MOVED && !copy->off, state->pause_ms);
    cli_json_text(move->json, "source", state->where);
    cli_json_text(move->json, "reason", state->why);
    json_builder_end_object(move->json);
}

static gboolean conclude(const Move *move, const DkCopy *copy, const DkState *state, GError **error)
{
    add_result(move, copy, state);
    job_settled();
    if (state->kind == DK_STATE_CANCELLED)
        job_canceled();
    if (state->kind != DK_STATE_MOVED) {
        g_autofree char *why = g_strdup_printf("%s was not moved: %s%s", copy->disk,
            state->why ? state->why : "the storage move was canceled",
            g_strcmp0(state->why, DK_STATE_BOTH_KEPT) == 0 ? "" : "; the unfinished copy was discarded");
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", move->title, why);
        return FALSE;
    }
    if (move->run->options.json)
        return TRUE;
    printf("%s was moved to %s", copy->disk, copy->to);
    if (!copy->off)
        printf(", downtime %u ms", state->pause_ms);
    printf("\n");
    if (state->where)
        printf("the old image was kept as %s; remove it when you no longer need it\n", state->where);
    return TRUE;
}

static gboolean interrupted(const Move *move, const DkCopy *copy, GError **error)
{
    g_autofree char *typed = ha_vm_name_typed(move->vm);
    g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
        "%s: interrupted: the copy of %s continues, but no further disks will be copied; run 'hactl storage list' to "
        "follow it, or 'hactl storage cancel %s' to cancel it",
        move->title, copy->disk, typed);
    return FALSE;
}

static gboolean lost(const Move *move, const DkCopy *copy, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL,
        "%s: %s has stopped reporting the progress of the copy of %s (if the host has failed, the VM restarts on "
        "another host from the complete image, and the other image is cleaned up); run 'hactl storage list' to check "
        "the copy",
        move->title, move->node, copy->disk);
    return FALSE;
}

/* Its end is not missed, and until then hactld is asked seldom. */
static gint64 pause_ms(const DkState *state, gint64 taken_ms)
{
    return state->kind == DK_STATE_WAITING ? ASK_MS : MIN(dk_state_left_ms(state, taken_ms) / 2 + FIRST_ASK_MS, ASK_MS);
}

static gboolean follow(const Move *move, const DkCopy *copy, gboolean *ret_unused, GError **error)
{
    gint64 begun_ms = cli_interrupt_now_ms(), heard_ms = begun_ms;
    guint last = 0;
    for (;;) {
        g_auto(DkState) state = {0};
        gboolean known = cli_disk_state(move->node, move->vm, &state, NULL) && g_strcmp0(state.id, copy->id) == 0;
        if (known) {
            heard_ms = cli_interrupt_now_ms();
            show_progress(move, copy, &state, &last);
        }
        if (known && dk_state_is_end(state.kind)) {
            *ret_unused = state.kind != DK_STATE_MOVED && g_strcmp0(state.why, DK_STATE_BOTH_KEPT) != 0;
            return conclude(move, copy, &state, error);
        }
        gint64 now_ms = cli_interrupt_now_ms();
        if (now_ms - heard_ms > SILENT_MS)
            return lost(move, copy, error);
        gint64 next_ms = known ? pause_ms(&state, now_ms - begun_ms) : CLAMP(now_ms - heard_ms, FIRST_ASK_MS, ASK_MS);
        if (!cli_interrupt_pause(now_ms + next_ms))
            return interrupted(move, copy, error);
    }
}

/* A job learns of Ctrl-C only from 'hactl job cancel' and 'hactl storage cancel'. */
static gboolean follow_or_cancel(const Move *move, const DkCopy *copy, gboolean *ret_unused, GError **error)
{
    const char *words[] = {"cancel", move->vm, NULL};
    if (follow(move, copy, ret_unused, error))
        return TRUE;
    if (!job_is_detached() || cli_error_exit(*error) != CLI_EXIT_INTERRUPTED)
        return FALSE;
    g_clear_error(error);
    job_canceled(); /* so that hactld does not answer the order with a second signal */
    G_GNUC_UNUSED g_auto(CliCleanup) cleanup = cli_cleanup_begin();
    g_autoptr(WireResult) result = cli_disk_order(move->node, words, move->title, error);
    if (!result && cli_error_exit(*error) != CLI_EXIT_REFUSED) /* it is refused if the copy has just ended */
        return FALSE;
    g_clear_error(error);
    return follow(move, copy, ret_unused, error);
}

/* --wait=no returns when the first copy has begun. */
static void return_early(const Move *move, const DkCopy *copy)
{
    g_autoptr(JsonBuilder) json = results_new(move->vm);
    add_result(job_is_detached() ? &(Move){.json = json} : move, copy, &(DkState){.kind = DK_STATE_COPYING});
    if (!move->run->options.json)
        printf("%s is being copied to %s; see 'hactl storage list' and 'hactl job list'\n", copy->disk, copy->to);
    else if (job_is_detached())
        print_results(json);
    job_process_release();
}

static gboolean begin_disk(const Move *move, const char *disk, GError **error)
{
    job_step("copying disk %s", disk);
    if (!cli_interrupt_pending())
        return job_keep_files(error) && job_unfinished("not all disks are on the new storage yet", error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: canceled before %s was copied", move->title, disk);
    return FALSE;
}

static WireResult *order_copy(const Move *move, const char *disk, const char *to, GError **error)
{
    const CliOptions *options = &move->run->options;
    g_autofree char *by = cli_client_caller();
    g_autofree char *bandwidth = g_strdup_printf("%u", options->bandwidth_mibps);
    DkSource source = options->keep_source     ? DK_SOURCE_KEEP
                      : options->remove_source ? DK_SOURCE_REMOVE
                                               : DK_SOURCE_RENAME;
    const char *words[] = {"begin", move->vm, disk, to, move->node, bandwidth, dk_copy_source_word(source),
        options->force ? "force" : "", by, NULL};
    cli_interrupt_defer(TRUE); /* the copy would begin all the same */
    WireResult *result = cli_disk_order(move->node, words, move->title, error);
    cli_interrupt_defer(FALSE);
    return result;
}

/* A drain that has waited for one copy takes the VM before the next. Returns: TRUE if it has migrated, or tried to. */
static gboolean await_migration(Move *move)
{
    for (gboolean waited = FALSE;; waited = TRUE) {
        g_autoptr(WireResult) result = cli_client_view(move->title, NULL); /* the caller reports its own refusal */
        const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, move->vm) : NULL;
        if (!vm || !vm->node)
            return FALSE;
        if (vm->move == HA_MOVE_NONE) {
            g_autofree char *before = move->node;
            move->node = g_strdup(vm->node);
            return waited || !g_str_equal(before, move->node);
        }
        if (!waited)
            fprintf(stderr, "%s: waiting for the VM's migration to end\n", move->title);
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + ASK_MS))
            return FALSE;
    }
}

/* @ret_unused: set to TRUE if it is certain that the VM does not use @to, and will not. */
static gboolean move_disk(Move *move, const char *disk, const char *to, gboolean *ret_unused, GError **error)
{
    const CliOptions *options = &move->run->options;
    *ret_unused = TRUE;
    if (!begin_disk(move, disk, error))
        return FALSE;
    g_autoptr(WireResult) result = order_copy(move, disk, to, error);
    while (!result && move->begun && cli_error_exit(*error) == CLI_EXIT_REFUSED && await_migration(move)) {
        g_clear_error(error);
        result = order_copy(move, disk, to, error);
    }
    move->begun = TRUE;
    g_autoptr(DkCopy) copy = result ? dk_copy_parse(result->answer->text ? result->answer->text : "", error) : NULL;
    *ret_unused = !result && cli_error_exit(*error) == CLI_EXIT_REFUSED;
    if (*ret_unused)
        job_settled();
    if (!copy)
        return FALSE;
    if (result->answer->warning)
        fprintf(stderr, "%s\n", result->answer->warning);
    if (!options->wait)
        return_early(move, copy);
    return (!options->wait && !job_is_detached()) || follow_or_cancel(move, copy, ret_unused, error);
}

/* ---- the verb ---- */

static gboolean is_at_target(const Move *move, const DkDisk *disk)
{
    if (move->pool && !cli_volume_is_file(move->pool))
        return ha_pool_spec_holds(move->pool, dk_disk_path(disk));
    if (move->place->kind == DK_PLACE_DIRECTORY)
        return disk->is_file && dk_file_chain_is_in(disk->path, disk->format, move->place->path);
    g_autofree char *xml = dk_place_xml(move->place, NULL, "raw", disk->target);
    g_autoptr(DkDisk) there = dk_disk_parse(xml);
    return there && g_str_equal(there->name, disk->name);
}

static GPtrArray *defined_disks(const Move *move, GError **error)
{
    g_autoptr(GBytes) xml = cli_definition_fetch(move->vm, CLI_DEFINITION_WANTED, move->title, NULL, error);
    if (!xml)
        return NULL;
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_autoptr(GPtrArray) disks = dk_domain_disks(text);
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        const char *one = move->run->options.args[1];
        if (disk->own && (!one || g_str_equal(one, disk->target)) && !(job_is_resumed() && is_at_target(move, disk)))
            g_ptr_array_add(names, g_strdup(disk->target));
    }
    return names;
}

/* The VM's host checks all of them before the first is copied. A host with an earlier version can't. */
static GPtrArray *own_disks(const Move *move, GError **error)
{
    const char *words[] = {"plan", move->vm, move->to, move->node, NULL};
    if (!move->plans)
        return defined_disks(move, error);
    g_autoptr(WireResult) result = cli_disk_order(move->node, words, move->title, error);
    if (!result)
        return NULL;
    g_auto(GStrv) lines = g_strsplit(result->answer->text ? result->answer->text : "", "\n", -1);
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (char **line = lines; *line && **line; line++)
        g_ptr_array_add(names, g_strdup(*line));
    return names;
}

static gboolean begin(const Move *move, guint n_disks, GError **error)
{
    if (!job_begin(&(JobSpec){move->vm, .flags = JOB_REPEATABLE | JOB_PERSISTS | JOB_OWN_WAIT}, error))
        return FALSE;
    return n_disks == 1 || move->run->options.wait || job_is_detached() ||
           refuse(move,
               "the VM has several disks, which are copied one after another; name one disk, or omit --wait=no", error);
}

/* One after the other: a copy at a time, and each that has moved stays so. */
static gboolean move_disks(Move *move, GError **error)
{
    const char *one = move->run->options.args[1];
    g_autoptr(GPtrArray) names = one ? g_ptr_array_new_with_free_func(g_free) : own_disks(move, error);
    if (!names)
        return FALSE;
    if (one)
        g_ptr_array_add(names, g_strdup(one));
    if (names->len == 0)
        return refuse(move, "the VM has no disk of its own; run 'hactl vm edit VM' to see its definition", error);
    if (names->len > 1 && move->place->kind != DK_PLACE_DIRECTORY)
        return refuse(move, "the VM has several disks, but the target can hold only one; name the disk to move", error);
    if (!begin(move, names->len, error))
        return FALSE;
    gboolean unused = FALSE;
    for (guint i = 0; i < names->len; i++)
        if (!move_disk(move, names->pdata[i], move->to, &unused, error))
            return FALSE;
    return TRUE;
}

static gboolean move_to_volume(Move *move, const CliPoolMoveDisk *disk, GError **error)
{
    g_autoptr(CliVolume) volume =
        cli_volume_create(move->pool, move->vm, disk->target, disk->size_bytes, move->title, error);
    gboolean unused = FALSE;
    if (!volume || move_disk(move, disk->target, volume->path, &unused, error))
        return volume != NULL;
    g_autofree char *kept =
        g_strdup_printf("the new volume %s is kept, because the VM may come to use it", volume->path);
    if (unused)
        cli_volume_discard(volume, move->title);
    else
        cli_error_warn(move->title, kept);
    return FALSE;
}

/* `pool add` has compared the hosts' devices, and hactld goes on doing so. */
static gboolean move_to_volumes(Move *move, GError **error)
{
    g_autoptr(GPtrArray) disks =
        cli_pool_move_plan(move->pool, move->vm, move->run->options.args[1], move->node, move->title, error);
    if (!disks || !begin(move, disks->len, error))
        return FALSE;
    for (guint i = 0; i < disks->len; i++)
        if (!move_to_volume(move, disks->pdata[i], error))
            return FALSE;
    return TRUE;
}

/* A VM that is off is copied by the host where the command is typed. */
static gboolean choose_node(Move *move, const Hactl__View *view, const Hactl__ViewVm *vm, GError **error)
{
    gboolean off = vm->state == HA_VM_ABSENT && !vm->wanted_running;
    if (vm->move != HA_MOVE_NONE)
        return refuse(move,
            "the VM is migrating to another host; wait until 'hactl vm show VM' no longer shows a migration", error);
    if (vm->state != HA_VM_RUNNING && !off)
        return refuse(move, "the VM is neither running nor stopped; run 'hactl vm show VM' to see its state", error);
    move->node = g_strdup(off ? view->self : vm->node);
    const Hactl__ViewNode *node = cli_view_node(view, move->node);
    move->plans = !node || !node->report || !ha_versions_hactl_before(node->report->version, PLANS_MINOR_VERSION);
    return TRUE;
}

/* The copy of an interrupted job goes on by itself, or is undone where the VM has restarted. */
static void await_copy(const Move *move)
{
    g_autoptr(CliBusy) busy = cli_busy_new(move->title, 0);
    for (;; g_usleep(ASK_MS * 1000UL)) {
        g_autoptr(DkCopy) copy = dk_copy_read(ST_DISK_COPIES, move->vm, NULL); /* the plan reports a damaged record */
        if (!copy)
            return;
        g_autofree char *what = g_strdup_printf("the copy of %s on %s to end", copy->disk, copy->node);
        cli_busy_with(busy, what);
    }
}

static gboolean do_it(Move *move, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(move->title, error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, move->vm, error) : NULL;
    if (!vm || !choose_node(move, result->view, vm, error))
        return FALSE;
    if (move->pool && !cli_volume_is_file(move->pool))
        return move_to_volumes(move, error);
    if (move->pool && !cli_volume_room(move->pool, 0, move->title, error)) /* it looks for the pool's marker */
        return FALSE;
    const CliOptions *options = &move->run->options;
    const CliMoveTarget target = {
        move->title, options->to_storage, move->place, move->node, options->allow_local, move->pool != NULL};
    return cli_move_target_check(&target, result->view, vm, error) && move_disks(move, error);
}

static gboolean resume(Move *move, GError **error)
{
    await_copy(move);
    g_autoptr(GPtrArray) left = defined_disks(move, error);
    if (left && left->len == 0)
        printf("the storage move of %s is complete\n", move->vm);
    return left && (left->len == 0 || do_it(move, error));
}

/* No other kind of target has the form of a pool's name. */
static gboolean find_target(Move *move, GError **error)
{
    g_autoptr(GError) why = NULL;
    move->to = move->run->options.to_storage;
    if (ha_pool_name_valid(move->to)) {
        g_autoptr(WireResult) result = cli_client_view(move->title, error);
        if (!result)
            return FALSE;
        move->pool = cli_pool_find_in(result->view, move->to, move->title, &why);
        if (!move->pool && result->view->n_pools) {
            g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE, why->message);
            return FALSE;
        }
        g_clear_error(&why);
        move->to = move->pool ? move->pool->path : move->to;
    }
    if (move->pool && !cli_volume_is_file(move->pool)) /* each disk gets a volume */
        return TRUE;
    move->place = dk_place_parse(move->to, &why);
    if (!move->place)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s", move->title, why->message);
    return move->place != NULL;
}

static CliExit cmd_storage_move(CliRun *run, GError **error)
{
    g_auto(Move) move = {.run = run, .vm = run->options.args[0]};
    move.title = g_strdup_printf("storage move %s", move.vm);
    if (!run->options.to_storage || (run->options.keep_source && run->options.remove_source)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s", move.title,
            run->options.to_storage ? "--keep-source cannot be combined with --remove-source; omit one of them"
                                    : "the target is missing; give --to STORAGE, for instance a named pool, or a "
                                      "directory that all hosts have");
        return CLI_EXIT_USAGE;
    }
    if (!find_target(&move, error))
        return cli_error_exit(*error);
    move.json = results_new(move.vm);
    gboolean ok = job_is_resumed() ? resume(&move, error) : do_it(&move, error);
    if (run->options.json)
        print_results(move.json);
    return ok ? CLI_EXIT_DONE : cli_error_exit(*error);
}

#define BANDWIDTH_MAX_MIBPS (1U << 20)

const CliVerb cmd_verb_storage_move = {
    .subject = CLI_SUBJECT_VMS,
    .name = "storage move",
    .arguments = "VM [DISK] --to STORAGE",
    .args_min = 1,
    .args_max = 2,
    .surplus = "hactl storage move {0} --to {1}",
    .summary = "Move a VM's disks to other storage, while it runs or is stopped",
    .about =
        "DISK is a target name such as vda. Without it, all disks are moved, one after another. A running "
        "guest is paused briefly at the end. No data is lost if the host fails during the move. After Ctrl-C "
        "the job continues.\n"
        "STORAGE is the name of a pool, a directory that all hosts have, or one of the following, of exactly the "
        "disk's size:\n"
        "  /dev/DEVICE\n"
        "  nbd://HOST/NAME\n"
        "  iscsi://HOST/IQN/LUN\n"
        "  rbd://HOST/POOL/IMAGE\n"
        "The last two can log in with a libvirt secret: USER@HOST/...?secret=UUID. See " HACTL_DOC_DIR "/disks.md.",
    .options =
        (const CliOption[]){
            {"to", CLI_VALUE_TEXT, CLI_AT(to_storage), "STORAGE", "The target storage"},
            {"bandwidth", CLI_VALUE_NUMBER, CLI_AT(bandwidth_mibps), "N",
                "Limit the copy to N MiB/s (default: no limit)", .max = BANDWIDTH_MAX_MIBPS},
            {"keep-source", CLI_VALUE_FLAG, CLI_AT(keep_source), NULL,
                "Leave the old image under its name (default: rename it to NAME.moved-DATE)"},
            {"remove-source", CLI_VALUE_FLAG, CLI_AT(remove_source), NULL,
                "Delete the old image after the copy has been checked and is in use"},
            {"allow-local-disk", CLI_VALUE_FLAG, CLI_AT(allow_local), NULL, "Accept a target that not all hosts have"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Overwrite a device or export that contains data"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl storage move web1 --to nas\n"
                "hactl storage move web1 --to /srv/new\n"
                "hactl storage move web1 vda --to /srv/new --bandwidth 100\n"
                "hactl storage move web1 vda --to iscsi://san1/iqn.2026-01.org.example:web1/1\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_storage_move,
};
