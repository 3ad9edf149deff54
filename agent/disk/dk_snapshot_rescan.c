/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes a definition name the newest images, and list the snapshots that the storage has. No image is written to. */
#include "agent/disk/dk_snapshot_marks.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/disk/dk_snapshot_guest.h"
#include "agent/disk/dk_snapshot_rbd.h"
#include "agent/image/io_former.h"
#include "agent/image/io_overlay.h"
#include "agent/image/io_trail.h"

#include <errno.h>

static IoLineage *read_planned(const DkWork *work)
{
    g_autofree char *xml = dk_work_preview(work);

    return io_lineage_read(xml);
}

/* ---- disks that have moved ---- */

static void replace_top(DkWork *work, const char *target, const char *path, const char *format)
{
    dk_work_set_top(work, target, path);
    g_hash_table_replace(work->formats, g_strdup(target), g_strdup(format));
    g_hash_table_remove(work->others, target);
}

/* Returns: FALSE unless @image is a device or a network disk that is on record as the disk @target. */
static gboolean replace_by_other(DkWork *work, const char *target, const HaImage *image)
{
    g_autoptr(DkDisk) disk = image->xml ? dk_disk_parse(image->xml) : NULL;

    if (!disk || g_strcmp0(disk->target, target) != 0)
        return FALSE;
    dk_work_set_top(work, target, image->path);
    g_hash_table_replace(work->others, g_strdup(target), g_strdup(image->xml));
    return TRUE;
}

static gboolean end_trail(const DkWork *work, const char *path, GError **error)
{
    const char *uuid = work->needs->uuid;
    g_autofree char *name = g_path_is_absolute(path) ? io_definition_path_name(path) : g_strdup(path);
    g_autofree char *entry = io_former_entry(name, NULL);

    return io_trail_end(uuid, path, error) &&
           (!io_former_has(uuid, name) ||
               work->order->cluster->record_former(uuid, (const char *const[]){entry, NULL}, error));
}

static gboolean go_to(DkWork *work, const char *target, const HaImage *image, GError **error)
{
    if (replace_by_other(work, target, image))
        return dk_work_check_other_vms(work, image->path, error);
    if (!image->format || !work->order->cluster->is_shared(image->path))
        return dk_plan_accept(g_strdup_printf("disk %s was moved to %s, which is not a file on mounted shared storage; "
                                              "mount that storage, or enter the disk with 'hactl vm edit %s'",
                                  target, image->path, work->typed),
            error);
    replace_top(work, target, image->path, image->format);
    return dk_work_check_other_vms(work, image->path, error);
}

/* @use: nullable: the trail ends there. */
static gboolean follow_trails(DkWork *work, const char *use, GError **error)
{
    gboolean moved = TRUE;

    for (guint steps = 0; moved && steps < HA_LINEAGE_DEPTH_MAX; steps++) {
        g_autoptr(IoLineage) lineage = read_planned(work);
        moved = FALSE;
        if (use)
            io_lineage_end_trail(lineage, use);
        for (guint i = 0; i < lineage->model.disks->len; i++) {
            const HaLineageDisk *disk = lineage->model.disks->pdata[i];
            HaLineageVerdict verdict = ha_lineage_judge(&lineage->model, disk);
            moved |= verdict.state == HA_LINEAGE_MOVED;
            if (verdict.state == HA_LINEAGE_MOVED && !go_to(work, disk->target, verdict.image, error))
                return FALSE;
        }
    }
    return TRUE;
}

/* Any other difference is an admin's change for the next start. */
static gboolean lags_behind(IoLineage *lineage, const HaLineageDisk *disk, const DkDisk *live)
{
    const HaImage *top = disk->chain->pdata[0], *open = io_lineage_file(lineage, live->path, live->format);

    return !ha_image_same(top, open) && (ha_image_depth(top, open) > 0 || ha_image_depth(open, top) > 0 ||
                                            ha_lineage_judge(&lineage->model, disk).state != HA_LINEAGE_CURRENT);
}

static gboolean follow_to_other(DkWork *work, const HaLineage *lineage, const HaLineageDisk *disk, const DkDisk *live)
{
    HaLineageVerdict verdict = ha_lineage_judge(lineage, disk);

    return verdict.state == HA_LINEAGE_MOVED && ha_disk_same(verdict.image->path, live->name) &&
           replace_by_other(work, disk->target, verdict.image);
}

static gboolean follow_running(DkWork *work, GError **error)
{
    g_autoptr(IoLineage) lineage = io_lineage_read(work->xml);
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->live);

    for (guint i = 0; i < lineage->model.disks->len; i++) {
        const HaLineageDisk *disk = lineage->model.disks->pdata[i];
        const DkDisk *live = dk_domain_find(disks, disk->target);
        if (live && live->is_file && lags_behind(lineage, disk, live))
            replace_top(work, disk->target, live->path, live->format);
        else if (live && !follow_to_other(work, &lineage->model, disk, live) &&
                 !dk_work_check_defined(work, disk->target, error))
            return FALSE;
    }
    return g_hash_table_size(work->chains) == 0 ||
           (dk_plan_accept(dk_snapshot_check_unfinished(work->order->vm, work->record, NULL), error) &&
               dk_cib_is_quiet(work->order->vm, &work->next, error));
}

/* ---- choices ---- */

static gboolean mark_choice(const DkWork *work, const HaImage *chosen, const GPtrArray *rivals, GError **error)
{
    for (guint i = 0; i < rivals->len; i++) {
        const char *path = ((const HaImage *)rivals->pdata[i])->path;
        if (!io_overlay_mark(path, HA_OVERLAY_OUTDATED, NULL, error))
            return FALSE;
        g_string_append_printf(work->order->remarks, "%s was kept, and now counts as outdated\n", path);
    }
    if (!chosen->overlay)
        return TRUE;
    /* After a merge into the image below it, it no longer stands for a snapshot. */
    g_autofree char *content =
        chosen->mark == HA_OVERLAY_CURRENT ? io_overlay_content(chosen->path, error) : g_strdup("");
    return content && io_overlay_mark(chosen->path, HA_OVERLAY_CURRENT, content, error);
}

static gboolean choose_file(const DkWork *work, const char *path, GError **error)
{
    g_autoptr(IoLineage) lineage = read_planned(work);
    const HaImage *chosen = io_lineage_image(lineage, path);

    for (guint i = 0; i < lineage->model.disks->len; i++) {
        g_autoptr(GPtrArray) rivals = ha_lineage_rivals(&lineage->model, lineage->model.disks->pdata[i], chosen);
        if (rivals)
            return mark_choice(work, chosen, rivals, error) && end_trail(work, path, error);
    }
    return dk_plan_accept(
        g_strdup_printf(
            "%s is not a version of a disk of this VM; run the command without --use to see the choices", path),
        error);
}

static gboolean choose_running(const DkWork *work, GError **error)
{
    g_autoptr(IoLineage) lineage = read_planned(work);

    for (guint i = 0; i < lineage->model.disks->len; i++) {
        const HaLineageDisk *disk = lineage->model.disks->pdata[i];
        const HaImage *top = disk->chain->pdata[0];
        if (!dk_guest_is_on(work, disk->target, top->path))
            continue;
        if (!end_trail(work, top->path, error))
            return FALSE;
        g_autoptr(GPtrArray) rivals = ha_lineage_rivals(&lineage->model, disk, top);
        if (rivals && (rivals->len > 0 || top->mark == HA_OVERLAY_OUTDATED) && !mark_choice(work, top, rivals, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean choose(DkWork *work, const char *use, GError **error)
{
    g_autofree char *name = use && g_str_has_prefix(use, "/dev/") ? io_definition_path_name(use) : g_strdup(use);

    if (!work->live)
        return follow_trails(work, name, error) && (!name || choose_file(work, name, error));
    if (use)
        return dk_plan_accept(
            g_strdup("the VM is running, so its own images have the newest data; leave out --use"), error);
    return dk_work_check(work, error) && follow_running(work, error) && choose_running(work, error);
}

/* ---- the disks ---- */

static char *with_time(const HaImage *image)
{
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(image->modified_ns / 1000000000);
    g_autofree char *text = time ? g_date_time_format(time, "%F %T") : g_strdup("at an unknown time");

    return g_strdup_printf("%s (last written %s)", image->path, text);
}

static char *refusal_of(const DkWork *work, const HaLineageDisk *disk, HaLineageVerdict verdict)
{
    const HaImage *top = disk->chain->pdata[0];

    if (verdict.state == HA_LINEAGE_BROKEN || (work->live && top->error)) {
        const HaImage *image = verdict.image->error ? verdict.image : top;
        return g_strdup_printf("cannot read %s, which disk %s needs: %s; mount its storage or restore the file, or if "
                               "the disk was moved, enter its new path with 'hactl vm edit %s'",
            image->path, disk->target, g_strerror(image->error), work->typed);
    }
    if (verdict.state != HA_LINEAGE_DOUBTFUL)
        return NULL;
    g_autofree char *one = with_time(verdict.image), *other = with_time(verdict.rival);
    return g_strdup_printf("hactl cannot tell whether %s or %s has the newest data of disk %s, and a start from one "
                           "can ruin the other; copy both with 'qemu-img convert', inspect the copies, and then run "
                           "'hactl snapshot rescan %s --use FILE'",
        one, other, disk->target, work->typed);
}

/* A local disk is on another host, and has no snapshots. */
static gboolean update_disk(DkWork *work, const HaLineage *lineage, const HaLineageDisk *disk, GError **error)
{
    HaLineageVerdict verdict = ha_lineage_judge(lineage, disk);
    const HaImage *top = disk->chain->pdata[0];

    if (top->error && !top->overlay && !work->order->cluster->is_shared(top->path))
        return TRUE;
    if (!dk_plan_accept(refusal_of(work, disk, verdict), error))
        return FALSE;
    if (!work->live && (verdict.state == HA_LINEAGE_OLDER || verdict.image != top))
        dk_work_set_top(work, disk->target, verdict.image->path);
    return TRUE;
}

/* ---- the snapshots ---- */

static const HaImage *top_of(const HaLineage *lineage, const char *target)
{
    for (guint i = 0; i < lineage->disks->len; i++) {
        const HaLineageDisk *disk = lineage->disks->pdata[i];
        if (g_str_equal(disk->target, target))
            return disk->chain->pdata[0];
    }
    return NULL;
}

static gint depth_of(IoLineage *lineage, const IoSnapshotDisk *disk)
{
    return ha_image_depth(top_of(&lineage->model, disk->target), io_lineage_image(lineage, disk->overlay));
}

/* Whatever was merged since, a snapshot is what lies below its overlays. Returns: FALSE unless the VM uses them all. */
static gboolean locate(IoLineage *lineage, IoSnapshot *snapshot)
{
    for (guint i = 0; i < snapshot->disks->len; i++) {
        IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        const HaImage *overlay = io_lineage_image(lineage, disk->overlay);
        if (depth_of(lineage, disk) < 0 || overlay->below == NULL)
            return FALSE;
        g_free(disk->image);
        disk->image = g_strdup(overlay->below->path);
        if (io_overlay_mark_of(disk->overlay, NULL) >= HA_OVERLAY_MERGING)
            snapshot->state = IO_SNAPSHOT_DELETING;
    }
    return snapshot->disks->len > 0;
}

/* The record of an interrupted command is what 'snapshot delete' goes on from. */
static gboolean is_under_way(IoLineage *lineage, const IoSnapshot *snapshot)
{
    for (guint i = 0; snapshot->state != IO_SNAPSHOT_COMPLETE && i < snapshot->disks->len; i++)
        if (!io_lineage_image(lineage, ((const IoSnapshotDisk *)snapshot->disks->pdata[i])->overlay)->error)
            return TRUE;
    return FALSE;
}

static gint oldest_first(gconstpointer a, gconstpointer b, gpointer lineage)
{
    const IoSnapshot *one = *(const IoSnapshot *const *)a, *other = *(const IoSnapshot *const *)b;

    for (guint i = 0; i < one->disks->len; i++) {
        const IoSnapshotDisk *disk = one->disks->pdata[i], *same = io_snapshot_disk(other, disk->target);
        if (same)
            return depth_of(lineage, same) - depth_of(lineage, disk);
    }
    return (one->created_s > other->created_s) - (one->created_s < other->created_s);
}

/* A mark holds no firmware state: the TPM's keys do not belong beside the disk that they unlock. */
static void recover_firmware(const DkWork *work, IoSnapshot *snapshot)
{
    g_autoptr(IoSnapshots) before = io_snapshots_read(work->xml);

    for (guint i = 0; snapshot->firmware_hash && !snapshot->firmware && i < before->list->len; i++) {
        const IoSnapshot *known = before->list->pdata[i];
        if (known->firmware && g_str_equal(known->firmware_hash, snapshot->firmware_hash))
            snapshot->firmware = g_bytes_ref(known->firmware);
    }
    if (snapshot->firmware_hash && !snapshot->firmware) {
        g_string_append_printf(work->order->remarks,
            "a revert to snapshot %s will leave the UEFI variables and TPM state as they are\n", snapshot->name);
        g_clear_pointer(&snapshot->firmware_hash, g_free);
    }
}

static gboolean recover(DkWork *work, IoLineage *lineage, const HaImage *overlay, GError **error)
{
    g_autofree char *content = io_overlay_content(overlay->path, error);
    g_autoptr(IoSnapshots) marked = content ? io_snapshots_read(content) : NULL;
    IoSnapshot *snapshot = marked && marked->list->len == 1 ? marked->list->pdata[0] : NULL;
    g_autofree char *invalid = snapshot ? dk_snapshot_check_text(snapshot->name, snapshot->description) : NULL;

    if (!snapshot || invalid || io_snapshots_find(work->record, snapshot->name, NULL))
        return content != NULL;
    for (guint i = 0; i < snapshot->disks->len; i++) {
        const IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        if (!top_of(&lineage->model, disk->target))
            g_string_append_printf(work->order->remarks,
                "snapshot %s includes a disk %s (%s) that the definition lacks; add it with 'hactl vm edit %s', and "
                "rescan again\n",
                snapshot->name, disk->target, disk->overlay, work->typed);
    }
    if (locate(lineage, snapshot)) {
        recover_firmware(work, snapshot);
        g_ptr_array_add(work->record->list, g_ptr_array_steal_index(marked->list, 0));
    }
    return TRUE;
}

/* Of the overlays in a chain, those of a template that the VM was cloned from are not HaImage.overlay. */
static gboolean update_record(DkWork *work, GError **error)
{
    g_autoptr(IoLineage) lineage = read_planned(work);
    GPtrArray *list = work->record->list;

    for (guint i = 0; g_hash_table_size(work->chains) == 0 && i < list->len; i++)
        if (is_under_way(lineage, list->pdata[i]))
            return TRUE;
    for (guint i = list->len; i-- > 0;)
        if (!locate(lineage, list->pdata[i]))
            g_ptr_array_remove_index(list, i);
    for (guint i = 0; i < lineage->model.disks->len; i++) {
        const GPtrArray *chain = ((const HaLineageDisk *)lineage->model.disks->pdata[i])->chain;
        for (guint j = 0; j < chain->len; j++)
            if (((const HaImage *)chain->pdata[j])->overlay && !recover(work, lineage, chain->pdata[j], error))
                return FALSE;
    }
    g_ptr_array_sort_with_data(list, oldest_first, lineage);
    return TRUE;
}

/* Since the definition was saved, the disks may have moved between files and RBD, in either direction. */
static gboolean update_snapshots(DkWork *work, GError **error)
{
    if (io_snapshots_are_rbd(work->record) && !dk_rbd_drop_lost(work->record, error))
        return FALSE;
    if (!io_snapshots_are_rbd(work->record) && (!dk_marks_retire(work, error) || !update_record(work, error)))
        return FALSE;
    g_autofree char *xml = dk_work_preview(work);
    g_autoptr(GPtrArray) disks = dk_domain_disks(xml);
    return (work->record->list->len && !io_snapshots_are_rbd(work->record)) ||
           dk_rbd_recover(work->record, disks, work->order->remarks, error);
}

/* ---- the whole ---- */

static char *describe(const DkWork *work, const HaLineage *before)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; i < before->disks->len; i++) {
        const HaLineageDisk *disk = before->disks->pdata[i];
        const HaImage *old = disk->chain->pdata[0];
        const char *const *paths = g_hash_table_lookup(work->chains, disk->target);
        if (paths)
            g_string_append_printf(text, "disk %s is now %s; ", disk->target, paths[0]);
        if (paths && old->error == ENOENT)
            g_string_append_printf(work->order->remarks,
                "%s no longer exists, as after a deletion or a revert of its snapshot\n", old->path);
    }
    g_string_append(text, work->record->list->len ? "its snapshots are" : "it has no snapshots");
    for (guint i = 0; i < work->record->list->len; i++)
        g_string_append_printf(text, "%s %s", i ? "," : "", ((const IoSnapshot *)work->record->list->pdata[i])->name);
    return g_string_free(text, FALSE);
}

char *dk_snapshot_rescan(const DkSnapshotOrder *order, const char *use, GError **error)
{
    g_auto(DkWork) work = {0};

    if (!dk_work_open(&work, order, error))
        return NULL;
    g_autofree char *before = dk_work_preview(&work);
    if (!choose(&work, use, error))
        return NULL;
    g_autoptr(IoLineage) lineage = read_planned(&work);
    for (guint i = 0; i < lineage->model.disks->len; i++)
        if (!update_disk(&work, &lineage->model, lineage->model.disks->pdata[i], error))
            return NULL;
    if (!update_snapshots(&work, error))
        return NULL;
    g_autofree char *after = dk_work_preview(&work), *text = describe(&work, &lineage->model);
    gboolean changed = !g_str_equal(before, after);
    if (changed && !(dk_work_check(&work, error) && dk_work_write_leaving(&work, error)))
        return NULL;
    dk_marks_confirm(&work);
    if (changed)
        dk_work_mark(&work);
    return g_strdup_printf("the definition %s: %s", changed ? "was updated" : "is up to date", text);
}
