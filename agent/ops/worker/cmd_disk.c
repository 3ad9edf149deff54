/* SPDX-License-Identifier: GPL-2.0-or-later */
/* __disk: what hactld has done on its host about copies of disks. Not for admins. */
#include "agent/cli/line/cli_verb.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/disk/dk_begin.h"
#include "agent/disk/dk_plan.h"
#include "agent/disk/dk_run.h"
#include "agent/definition/io_definition.h"
#include "agent/image/io_former.h"
#include "agent/disk/dk_snapshot_rule.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

static gint stop_asked;

static void on_term(int signal_number)
{
    (void)signal_number;
    g_atomic_int_set(&stop_asked, 1);
}

/* Every host gets it before anything depends on it. */
static gboolean publish(const char *xml, GError **error)
{
    g_autoptr(GBytes) bytes = g_bytes_new(xml, strlen(xml));
    g_autofree char *hash = cli_definition_store(bytes, "storing the new definition", error);
    return hash != NULL;
}

/* Returns: (transfer full); NULL: it was canceled, and hactld has an event for that (hd_job.h). */
static char *end_text(const DkCopy *copy, const DkState *end)
{
    if (end->kind == DK_STATE_FAILED)
        return g_strdup_printf("storage move of disk %s failed: %s", copy->disk, end->why);
    if (end->kind != DK_STATE_MOVED)
        return NULL;
    if (end->where == NULL)
        return g_strdup_printf("disk %s was moved from %s to %s", copy->disk, copy->from, copy->to);
    return g_strdup_printf("disk %s was moved to %s; the old image is %s", copy->disk, copy->to, end->where);
}

static gboolean forget(const DkCopy *copy, const DkState *end)
{
    g_autofree char *text = end_text(copy, end);
    const char *words[] = {
        "drop", copy->vm, copy->id, text, copy->by, end->kind == DK_STATE_FAILED ? copy->node : NULL, NULL};
    g_autoptr(WireResult) result = cli_disk_order(NULL, words, "recording the end of the disk copy", NULL);
    return result != NULL;
}

/* When an old copy is taken up again, the pool may be gone, or the volume's name may be another VM's. */
static gboolean set_aside(const DkCopy *copy, char **ret_where, GError **error)
{
    const char *title = "renaming the old volume";
    g_autoptr(WireResult) result = cli_client_view(title, error);
    const char *path = ha_rbd_is_url(copy->from) ? copy->from : copy->from_address;
    g_autoptr(HaPoolSpec) pool = result ? cli_pool_of_path_in(result->view, path) : NULL;
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    if (!pool || cli_volume_is_file(pool) || !places || dk_snapshot_user(places, copy->uuid, path))
        return result != NULL;
    return cli_volume_set_aside(pool, path, title, ret_where, error);
}

static CliExit run_copy(const char *vm, GError **error)
{
    static const DkRunOutside outside = {publish, forget, set_aside, cli_disk_record_former, &stop_asked};
    struct sigaction action = {.sa_handler = on_term, .sa_flags = SA_RESTART};
    sigemptyset(&action.sa_mask);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    return dk_run(vm, &outside, error) ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

/* The other hosts know of it before it is begun: should this one be lost, one of them clears up. */
static gboolean tell_others(const DkCopy *copy, GError **error)
{
    g_autofree char *text = dk_copy_note(copy);
    const char *words[] = {"keep", text, NULL};
    g_autoptr(WireResult) result = cli_disk_order(NULL, words, "registering the disk copy", error);
    return result != NULL;
}

/* Either may be a former disk. The VM must be able to fail over with both, whenever its definition changes. */
static gboolean use_both(const DkCopy *copy, GError **error)
{
    g_autofree char *from = io_former_entry(copy->from, NULL), *to = io_former_entry(copy->to, NULL);
    return cli_disk_record_former(copy->uuid, (const char *const[]){from, to, NULL}, error);
}

static CliExit fail(const GError *why, GError **error)
{
    CliExit code = g_error_matches(why, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED) ? CLI_EXIT_REFUSED : CLI_EXIT_FAILED;
    g_set_error_literal(error, CLI_ERROR, (gint)code, why->message);
    return code;
}

/* Prints the disks that a move of all disks would copy, a line each. */
static CliExit plan_all(const char *vm, const char *to, const char *node, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(DkPlan) plan = dk_plan_new(vm, NULL, to, node, &why);
    if (!plan)
        return fail(why, error);
    for (guint i = 0; i < plan->copied->len; i++)
        puts(((const DkPlanDisk *)plan->copied->pdata[i])->disk->target);
    return CLI_EXIT_DONE;
}

static CliExit begin(char *const *args, GError **error)
{
    const DkWish wish = {
        .vm = args[0],
        .disk = args[1],
        .to = args[2],
        .node = args[3],
        .bandwidth_mibps = g_ascii_strtoull(args[4], NULL, 10),
        .source = dk_copy_source(args[5]),
        .overwrite = g_str_equal(args[6], "force"),
        .by = args[7],
    };
    g_autoptr(GString) remarks = g_string_new(NULL);
    g_autoptr(GError) why = NULL;
    g_autoptr(DkCopy) copy = dk_begin(&wish, remarks, &why);
    if (copy && !(use_both(copy, &why) && tell_others(copy, &why))) {
        dk_begin_undo(copy);
        g_clear_pointer(&copy, dk_copy_free);
    }
    if (!copy)
        return fail(why, error);
    g_autofree char *text = dk_copy_format(copy);
    fputs(remarks->str, stderr);
    fputs(text, stdout);
    return CLI_EXIT_DONE;
}

static CliExit reach(const char *to, GError **error)
{
    g_autoptr(GError) why = NULL;
    if (dk_begin_reach(to, &why))
        return CLI_EXIT_DONE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s%s", why->message,
        why->domain == DK_COPY_ERROR
            ? "; create the volume with the size of the disk, and allow every host to log in to it"
            : "");
    return CLI_EXIT_REFUSED;
}

static CliExit cmd_disk(CliRun *run, GError **error)
{
    char *const *args = run->options.args;
    if (!cli_setup_root("__disk", error))
        return CLI_EXIT_PERMISSION;
    if (g_str_equal(args[0], "run") && run->options.n_args == 2)
        return run_copy(args[1], error);
    if (g_str_equal(args[0], "plan") && run->options.n_args == 4)
        return plan_all(args[1], args[2], args[3], error);
    if (g_str_equal(args[0], "reach") && run->options.n_args == 2)
        return reach(args[1], error);
    if (g_str_equal(args[0], "begin") && run->options.n_args == 9 && dk_copy_source(args[6]) != DK_SOURCES)
        return begin(args + 1, error);
    g_set_error(
        error, CLI_ERROR, CLI_EXIT_USAGE, "__disk: this command is for internal use; see 'hactl storage move --help'");
    return CLI_EXIT_USAGE;
}

const CliVerb cmd_verb_internal_disk = {
    .subject = CLI_SUBJECT_VMS,
    .name = "__disk",
    .arguments = "ACT...",
    .args_min = 1,
    .args_max = 9,
    .run = cmd_disk,
};
