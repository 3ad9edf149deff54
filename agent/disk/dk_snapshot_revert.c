/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One write of the definition reverts all disks. It also records the discarded overlays, which are deleted afterwards.
 */
#include "agent/disk/dk_snapshot_guest.h"
#include "agent/disk/dk_snapshot_rbd.h"
#include "agent/image/io_overlay.h"
#include "agent/image/io_trail.h"
#include "agent/disk/dk_snapshot_marks.h"

static gboolean check_disk(const DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    g_autoptr(GPtrArray) chain =
        dk_work_check_defined(work, disk->target, error) ? dk_work_chain(work, disk->target, error) : NULL;

    if (chain == NULL)
        return FALSE;
    if (io_lineage_image(work->before, disk->overlay)->mark >= HA_OVERLAY_MERGING)
        return dk_plan_accept(g_strdup_printf("%s no longer holds the snapshot, whose deletion began after this "
                                              "definition was saved; run 'hactl snapshot rescan %s'",
                                  disk->image, work->typed),
            error);
    DkOverlay where = dk_snapshot_overlay(chain, disk);
    if (where == DK_OVERLAY_TOP || where == DK_OVERLAY_INNER)
        return TRUE;
    return dk_plan_accept(g_strdup_printf("%s may no longer hold the snapshot, because the images of disk %s were "
                                          "changed outside hactl; restore a backup instead",
                              disk->image, disk->target),
        error);
}

/* Returns: borrowed. */
static IoSnapshot *check(DkWork *work, guint later_max, guint *ret_index, GError **error)
{
    IoSnapshot *snapshot = dk_work_find(work, ret_index, error);
    const char *repeated = snapshot && snapshot->state == IO_SNAPSHOT_REVERTING ? snapshot->name : NULL;
    if (!snapshot || !dk_work_check_current(work, error) ||
        !dk_plan_accept(dk_snapshot_check_unfinished(work->order->vm, work->record, repeated), error))
        return NULL;
    if (work->record->list->len - *ret_index - 1 > later_max) {
        dk_plan_accept(g_strdup("the VM got another snapshot in the meantime; run the command again"), error);
        return NULL;
    }
    if (io_snapshots_are_rbd(work->record))
        return dk_rbd_check(work, snapshot, error) ? snapshot : NULL;
    for (guint i = 0; i < snapshot->disks->len; i++)
        if (!check_disk(work, snapshot->disks->pdata[i], error))
            return NULL;
    g_autoptr(GPtrArray) discarded = dk_snapshot_discarded(work->record, *ret_index);
    for (guint i = 0; i < discarded->len; i++)
        if (!dk_work_check_unused(work, discarded->pdata[i], error))
            return NULL;
    return snapshot;
}

/* An overlay that somebody made with virsh is not ours to delete. */
static void name_foreign(const DkWork *work, const IoSnapshotDisk *disk, GString *remarks)
{
    g_autoptr(GPtrArray) chain = dk_work_chain(work, disk->target, NULL);

    for (gint i = 0; chain && i < dk_chain_index(chain, disk->image); i++) {
        const char *path = ((const DkLink *)chain->pdata[i])->path;
        if (!g_ptr_array_find_with_equal_func(work->record->leftovers, path, g_str_equal, NULL))
            g_string_append_printf(
                remarks, "%s is no longer used, and was kept because it belongs to no snapshot\n", path);
    }
}

/* They get no bitmaps: an incremental backup cannot continue across a revert. @made: char*: gets the overlays. */
static gboolean add_overlays(const DkWork *work, const IoSnapshot *snapshot, GPtrArray *made, GError **error)
{
    for (guint i = 0; i < snapshot->disks->len; i++) {
        char *overlay =
            dk_work_add_overlay(work, ((const IoSnapshotDisk *)snapshot->disks->pdata[i])->image, FALSE, error);
        if (overlay == NULL)
            return FALSE;
        g_ptr_array_add(made, overlay);
    }
    return TRUE;
}

/* A shutdown takes time, so everything is checked again. @stopped: the order from now on. */
static gboolean stop(DkWork *work, const DkSnapshotOrder *stopped, guint later_max, GError **error)
{
    g_autofree char *record = g_strdup(work->needs->snapshots);
    guint index = 0;

    if (!stopped->cluster->stop(stopped->cluster->data, error))
        return FALSE;
    dk_work_clear(work);
    *work = (DkWork){0};
    if (!dk_work_open(work, stopped, error))
        return FALSE;
    if (g_strcmp0(record, work->needs->snapshots) != 0)
        return dk_plan_accept(g_strdup("the VM's snapshots changed in the meantime; run the command again"), error);
    return check(work, later_max, &index, error) != NULL;
}

/* The new generation ID tells the guest that it has gone back in time. */
static gboolean define(DkWork *work, guint index, const GPtrArray *overlays, GError **error)
{
    const IoSnapshot *snapshot = work->record->list->pdata[index];
    g_autoptr(GString) foreign = g_string_new(NULL);

    g_ptr_array_extend_and_steal(work->record->leftovers, dk_snapshot_discarded(work->record, index));
    g_ptr_array_set_size(work->record->list, (gint)index + 1);
    for (guint i = 0; i < snapshot->disks->len; i++) {
        IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        name_foreign(work, disk, foreign);
        g_free(disk->overlay);
        disk->overlay = g_strdup(overlays->pdata[i]);
        dk_work_set_top(work, disk->target, disk->overlay);
    }
    work->genid = g_uuid_string_random();
    if (!dk_work_check(work, error) || !dk_work_write(work, error))
        return FALSE;
    g_string_append(work->order->remarks, foreign->str);
    return TRUE;
}

/* An older definition may name an overlay that was made with virsh. */
static gboolean leave_foreign(const DkWork *work, const IoSnapshot *snapshot, GError **error)
{
    for (guint i = 0; i < work->before->model.disks->len; i++) {
        const HaLineageDisk *disk = work->before->model.disks->pdata[i];
        const IoSnapshotDisk *reverted = io_snapshot_disk(snapshot, disk->target);
        const HaImage *image = disk->chain->pdata[0];
        for (guint j = 1; j < disk->chain->len && io_overlay_is(image->path); j++)
            image = disk->chain->pdata[j];
        if (reverted && ha_image_depth(image, io_lineage_image(work->before, reverted->image)) > 0 &&
            !io_trail_leave(work->needs->uuid, (IoTrailImage){image->path, "qcow2"},
                (IoTrailImage){reverted->image, "qcow2"}, error))
            return FALSE;
    }
    return TRUE;
}

gboolean dk_snapshot_revert(const DkSnapshotOrder *order, guint later_max, GError **error)
{
    const DkSnapshotCluster *cluster = order->cluster;
    DkSnapshotOrder stopped = *order;
    g_auto(DkWork) work = {0};
    g_autoptr(GPtrArray) made = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GError) why = NULL;
    guint index = 0;

    stopped.running = FALSE;
    if (!dk_work_open(&work, order, error) || !check(&work, later_max, &index, error))
        return FALSE;
    if (io_snapshots_are_rbd(work.record))
        return (!order->running || stop(&work, &stopped, later_max, error)) && dk_rbd_revert(&work, index, error);
    if (!add_overlays(&work, work.record->list->pdata[index], made, error) ||
        (order->running && !stop(&work, &stopped, later_max, error)) || !define(&work, index, made, error)) {
        dk_work_discard(&work, made);
        return FALSE;
    }
    const IoSnapshot *snapshot = work.record->list->pdata[index];
    if (dk_marks_retire(&work, &why) &&
        (!snapshot->firmware || cluster->restore_firmware(cluster->data, work.next.definition, order->name, &why)) &&
        leave_foreign(&work, snapshot, &why) && dk_work_sweep(&work, &why) && dk_work_write(&work, &why)) {
        dk_marks_confirm(&work);
        return TRUE;
    }
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "the disks were reverted, but the revert is not complete: %s; before you start the VM, run 'hactl snapshot "
        "revert %s %s' again",
        why->message, work.typed, order->name);
    return FALSE;
}
