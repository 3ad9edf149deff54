/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_remove_disks.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/job/job.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/ops/vm/cli_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/image/io_lineage.h"
#include "agent/image/io_overlay.h"
#include "agent/definition/io_snapshots.h"

#include <string.h>

/* ---- which volumes ---- */

static void removal_free(CliRemoval *removal)
{
    g_free(removal->path);
    g_free(removal->kept);
    g_free(removal);
}

static void add_removal(GPtrArray *removals, const char *path, const char *kept)
{
    for (guint i = 0; i < removals->len; i++) {
        CliRemoval *known = removals->pdata[i];
        if (g_str_equal(known->path, path))
            return;
    }
    CliRemoval *removal = g_new0(CliRemoval, 1);
    removal->path = g_strdup(path);
    removal->kept = g_strdup(kept);
    g_ptr_array_add(removals, removal);
}

static const HaPoolSpec *pool_of(const GPtrArray *pools, const char *path)
{
    g_autofree char *plain = cli_pool_plain_path(path);
    for (guint i = 0; g_str_equal(plain, path) && !strpbrk(path, "\n\t") && i < pools->len; i++)
        if (ha_pool_spec_holds(pools->pdata[i], path))
            return pools->pdata[i];
    return NULL;
}

static const char *reason_to_keep(const xmlNode *disk, const char *path, char **recorded, const GPtrArray *pools)
{
    if (!g_strv_contains((const char *const *)recorded, path))
        return "it is not recorded as created for this VM";
    if (io_xml_child(disk, "shareable"))
        return "it is shareable";
    return pool_of(pools, path) ? NULL : "it is not in a named pool";
}

/* After 'snapshot delete --keep-files' a volume lies below hactl's overlays, which then belong to it. */
static void add_chain(GPtrArray *removals, const GPtrArray *chain, char **recorded, const GPtrArray *pools)
{
    gboolean ours = TRUE;
    for (guint i = 0; i < chain->len; i++) {
        const HaImage *image = chain->pdata[i];
        ours = ours && !image->error && pool_of(pools, image->path);
        if (i > 0 && g_strv_contains((const char *const *)recorded, image->path)) {
            for (guint j = 0; ours && j < i; j++)
                add_removal(removals, ((const HaImage *)chain->pdata[j])->path, NULL);
            add_removal(removals, image->path, ours ? NULL : "a disk of the VM is based on it");
        }
        ours = ours && image->overlay;
    }
}

GPtrArray *cli_remove_disks_select(GBytes *xml, const GPtrArray *pools)
{
    GPtrArray *removals = g_ptr_array_new_with_free_func((GDestroyNotify)removal_free);
    g_auto(GStrv) recorded = cli_volume_record_read(xml);
    g_autoptr(xmlDoc) doc = io_xml_parse(g_bytes_get_data(xml, NULL), (gssize)g_bytes_get_size(xml), NULL);
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_autoptr(IoLineage) lineage = *recorded ? io_lineage_read(text) : NULL;
    for (guint i = 0; lineage && i < lineage->model.disks->len; i++)
        add_chain(removals, ((const HaLineageDisk *)lineage->model.disks->pdata[i])->chain, recorded, pools);
    const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);
    for (; disk; disk = io_xml_next(disk, "disk")) {
        const xmlNode *source = io_xml_child(disk, "source");
        g_autofree char *image = io_definition_rbd_path(source);
        const char *path = image ? image : io_xml_attr(source, io_xml_attr_is(disk, "type", "block") ? "dev" : "file");
        if (path)
            add_removal(removals, path, reason_to_keep(disk, path, recorded, pools));
        else if (io_xml_attr(source, "name"))
            add_removal(removals, io_xml_attr(source, "name"), "it is a network disk");
    }
    /* Such a volume may have been deleted, and its name given to another. */
    for (char **path = recorded; *path; path++)
        add_removal(removals, *path, "it is no longer attached to the VM, and may be gone already");
    return removals;
}

/* Returns: (transfer full) the paths that are to be deleted. */
static char **doomed(const GPtrArray *removals)
{
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();
    for (guint i = 0; i < removals->len; i++) {
        const CliRemoval *removal = removals->pdata[i];
        if (!removal->kept)
            g_strv_builder_add(paths, removal->path);
    }
    return g_strv_builder_end(paths);
}

static gboolean keep_used(GPtrArray *removals, const char *vm, const char *title, GError **error)
{
    g_auto(GStrv) paths = doomed(removals);
    g_autoptr(GHashTable) users = cli_disk_users_find(vm, (const char *const *)paths, title, error);
    for (guint i = 0; users && i < removals->len; i++) {
        CliRemoval *removal = removals->pdata[i];
        const char *user = g_hash_table_lookup(users, removal->path);
        if (user)
            removal->kept = g_strdup_printf("%s uses it", user);
    }
    return users != NULL;
}

static void describe(const GPtrArray *removals, const char *deleted, const char *kept, GString *out)
{
    for (guint i = 0; i < removals->len; i++) {
        const CliRemoval *removal = removals->pdata[i];
        g_autofree char *line = removal->kept ? g_strdup_printf("%s %s: %s", kept, removal->path, removal->kept)
                                              : g_strdup_printf("%s %s", deleted, removal->path);
        g_autofree char *clean = cli_format_clean(line);
        g_string_append_printf(out, "\n  %s", clean);
    }
}

/* ---- the steps ---- */

static gboolean confirm(const char *vm, const GPtrArray *removals, const char *title, GError **error)
{
    g_autoptr(GString) stake = g_string_new(NULL);
    g_string_printf(stake, "This removes %s from the cluster. Deleted disks cannot be recovered.", vm);
    describe(removals, "delete", "keep", stake);
    g_string_append_c(stake, '\n');
    return cli_ask_vm(title, stake->str, vm, error);
}

static gboolean is_removed(const Hactl__View *view, const char *name, char **ret_text)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (!cli_view_sound(view) || (vm && vm->managed))
        return FALSE;
    *ret_text = g_strdup_printf("%s was removed from the cluster", name);
    return TRUE;
}

static char *remove_vm(const CliVmHold *hold, const CliOptions *options, GError **error)
{
    char *text = NULL;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_REMOVE;
    request.vm = hold->vm;
    request.node = hold->self;
    request.why = (char *)"with --remove-disks";
    if (cli_client_request(&request, NULL, hold->title, error))
        cli_follow_vm(hold->title, hold->vm, NULL, is_removed,
            options->timeout_s > 0 ? options->timeout_s : CLI_FOLLOW_VM_S, &text, error);
    return text;
}

/* Returns: FALSE if a volume is left; each has had its warning. */
static gboolean delete_volumes(const GPtrArray *removals, const GPtrArray *pools, const char *title)
{
    g_auto(GStrv) paths = doomed(removals);
    gboolean all = TRUE;
    for (char **path = paths; *path; path++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *what = g_strdup_printf("%s was not deleted", *path);
        if (cli_volume_remove(pool_of(pools, *path), *path, NULL, what, &error) &&
            (!io_overlay_is(*path) || io_overlay_mark(*path, HA_OVERLAY_UNMARKED, NULL, &error)))
            continue;
        cli_error_warn(title, error->message);
        all = FALSE;
    }
    return all;
}

static void warn_left(const GPtrArray *removals, const char *title)
{
    g_auto(GStrv) paths = doomed(removals);
    g_autofree char *list = g_strjoinv(", ", paths), *text = g_strdup_printf("no disk was deleted: %s", list);
    if (*paths)
        cli_error_warn(title, text);
}

static gboolean check_stopped(const CliVmHold *hold, GError **error)
{
    g_autofree char *typed = ha_vm_name_typed(hold->vm);
    if (hold->node)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s is running on %s; stop it first with 'hactl vm stop %s'", hold->title, hold->vm, hold->node, typed);
    return !hold->node;
}

/* The leader refuses it too, but only after the question. */
static gboolean check_no_snapshots(const CliVmHold *hold, GBytes *xml, GError **error)
{
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_autofree char *typed = ha_vm_name_typed(hold->vm);
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(text);
    if (snapshots->list->len)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s has snapshots; first delete those that 'hactl snapshot list %s' shows", hold->title, hold->vm,
            typed);
    return snapshots->list->len == 0;
}

/* The hold does not keep a second admin from editing the definition while the first one reads the question. */
static gboolean check_unchanged(const CliVmHold *hold, GBytes *xml, GError **error)
{
    g_autoptr(GBytes) now = cli_vm_hold_check(hold, error)
                                ? cli_definition_fetch(hold->vm, CLI_DEFINITION_WANTED, hold->title, NULL, error)
                                : NULL;
    if (now && !g_bytes_equal(now, xml))
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the VM's definition was changed in the meantime; run the command again", hold->title);
    return now && g_bytes_equal(now, xml);
}

/* Without an identity, the cleanup could take a later volume of the same name for this one. */
static gboolean record_volumes(const GPtrArray *removals, const GPtrArray *pools, gboolean disposable, GError **error)
{
    g_auto(GStrv) paths = doomed(removals);
    for (char **path = paths; *path; path++) {
        g_autofree char *identity = cli_volume_identity(pool_of(pools, *path), *path);
        if (!job_file(&(HaJobFile){*path, identity, .disposable = disposable && identity}, error))
            return FALSE;
    }
    return TRUE;
}

/* A job has no terminal, so it begins after the last question. */
static gboolean begin(const char *vm, const CliOptions *options, GError **error)
{
    g_autofree char *all = g_strjoinv(" ", options->args);
    gboolean asks_more = !options->yes && !g_str_equal(vm, options->args[options->n_args - 1]);
    return asks_more || job_begin(&(JobSpec){options->yes ? all : vm}, error);
}

char *cli_remove_disks(const char *vm, const CliOptions *options, const char *title, GError **error)
{
    g_autoptr(CliVmHold) hold = cli_vm_hold_take(vm, title, 0, error);
    g_autoptr(WireResult) result = hold && check_stopped(hold, error) ? cli_client_view(title, error) : NULL;
    g_autoptr(GBytes) xml = result ? cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, NULL, error) : NULL;
    if (!xml || !check_no_snapshots(hold, xml, error))
        return NULL;
    g_autoptr(GPtrArray) pools = cli_pool_all(result->view);
    g_autoptr(GPtrArray) removals = cli_remove_disks_select(xml, pools);
    if (!keep_used(removals, vm, title, error) || (!options->yes && !confirm(vm, removals, title, error)) ||
        !begin(vm, options, error) || !check_unchanged(hold, xml, error) ||
        !record_volumes(removals, pools, FALSE, error))
        return NULL;
    job_step("removing %s and its disks", vm);
    /* Look for users again: the question may have stood for hours, and a new VM may even have this one's name. */
    g_autofree char *removed = remove_vm(hold, options, error);
    g_autofree char *after = g_strdup_printf("%s: the VM was removed", title);
    for (guint i = 0; !removed && cli_error_exit(*error) == CLI_EXIT_REFUSED && i < removals->len; i++)
        job_file_gone(((const CliRemoval *)removals->pdata[i])->path);
    if (!removed || !keep_used(removals, NULL, after, error) || !record_volumes(removals, pools, TRUE, error)) {
        warn_left(removals, title);
        return NULL;
    }
    if (!delete_volumes(removals, pools, title)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL,
            "%s, but not all of its disks; delete those named above yourself", after);
        return NULL;
    }
    GString *text = g_string_new(removed);
    describe(removals, "deleted", "kept", text);
    return g_string_free(text, FALSE);
}
