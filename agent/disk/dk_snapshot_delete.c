/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A commit changes only what the overlay hides, so the chain shows the same disk throughout. The snapshot itself is
 * ruined by the first write, which is why it is marked beforehand. Every step can be repeated. */
#include "agent/disk/dk_snapshot_guest.h"
#include "agent/disk/dk_snapshot_rbd.h"
#include "agent/image/io_overlay.h"
#include "agent/image/io_trail.h"
#include "agent/disk/dk_snapshot_marks.h"

#include "agent/disk/dk_file.h"

#include <errno.h>

typedef struct {
    DkWork work;
    IoSnapshot *snapshot;
    guint index;
} Deletion;

/* ---- checks ---- */

static gboolean refuse_changed(const DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    return dk_plan_accept(g_strdup_printf("disk %s no longer has %s on top of %s, because its images were changed "
                                          "outside hactl; to remove the snapshot from the list, run 'hactl snapshot "
                                          "delete %s %s --keep-files'",
                              disk->target, disk->overlay, disk->image, work->typed, work->order->name),
        error);
}

/* The VM has not gone over to the overlay that its definition names, or has already left it. */
static gboolean is_below_definition(const Deletion *deletion, const IoSnapshotDisk *disk)
{
    const DkWork *work = &deletion->work;
    g_autoptr(GPtrArray) defined = dk_chain_of_xml(work->xml, disk->target);

    return work->live && deletion->snapshot->state != IO_SNAPSHOT_COMPLETE &&
           dk_chain_index(defined, disk->overlay) == 0 && dk_guest_is_on(work, disk->target, disk->image);
}

/* @needed_bytes: of the disks before this one, which are usually in the same pool; it is added to. */
static gboolean check_merge(const DkWork *work, const IoSnapshotDisk *disk, guint64 *needed_bytes, GError **error)
{
    guint64 free_bytes = 0, total_bytes = 0;

    if (!dk_work_check_unused(work, disk->image, error) || !dk_work_check_unused(work, disk->overlay, error))
        return FALSE;
    g_autoptr(GPtrArray) headers = dk_chain_read(disk->overlay, error);
    if (headers == NULL)
        return FALSE;
    if (dk_snapshot_overlay(headers, disk) != DK_OVERLAY_TOP)
        return refuse_changed(work, disk, error);
    *needed_bytes += dk_snapshot_merge_bytes(headers->pdata[0], headers->pdata[1]);
    if (!dk_file_room(disk->image, &free_bytes, &total_bytes))
        return dk_plan_accept(
            g_strdup_printf("cannot access %s: %s; check that the storage is mounted", disk->image, g_strerror(errno)),
            error);
    g_autofree char *needed = g_format_size_full(*needed_bytes, G_FORMAT_SIZE_IEC_UNITS);
    g_autofree char *available = g_format_size_full(free_bytes, G_FORMAT_SIZE_IEC_UNITS);
    return *needed_bytes <= free_bytes ||
           dk_plan_accept(g_strdup_printf("not enough free space: the merge needs up to %s, and the filesystem of %s "
                                          "has %s; free up space first",
                              needed, disk->image, available),
               error);
}

static gboolean check_disk(const Deletion *deletion, const IoSnapshotDisk *disk, guint64 *needed_bytes, GError **error)
{
    const DkWork *work = &deletion->work;

    if (is_below_definition(deletion, disk))
        return TRUE;
    g_autoptr(GPtrArray) chain =
        dk_work_check_defined(work, disk->target, error) ? dk_work_chain(work, disk->target, error) : NULL;
    if (chain == NULL)
        return FALSE;
    switch (dk_snapshot_overlay(chain, disk)) {
    case DK_OVERLAY_TOP:
    case DK_OVERLAY_INNER:
        return check_merge(work, disk, needed_bytes, error);
    case DK_OVERLAY_ABSENT:
        if (deletion->snapshot->state != IO_SNAPSHOT_COMPLETE)
            return TRUE;
        break;
    case DK_OVERLAY_LOST:
        break;
    }
    return refuse_changed(work, disk, error);
}

/* After an interruption the VM may have our own block job, or be in our own pause. */
static gboolean check(Deletion *deletion, GError **error)
{
    DkWork *work = &deletion->work;
    const IoSnapshot *snapshot = deletion->snapshot;
    guint64 needed_bytes = 0;

    if (!dk_work_check_current(work, error) ||
        !dk_plan_accept(dk_snapshot_check_unfinished(work->order->vm, work->record, snapshot->name), error))
        return FALSE;
    for (guint i = 0; i < snapshot->disks->len; i++)
        if (!check_disk(deletion, snapshot->disks->pdata[i], &needed_bytes, error))
            return FALSE;
    if (!work->live)
        return TRUE;
    return snapshot->state == IO_SNAPSHOT_DELETING ? dk_cib_is_quiet(work->order->vm, &work->next, error)
                                                   : dk_guest_check_idle(work, error);
}

/* ---- the mark ---- */

/* QEMU changes the header of the image above the overlay before it has flushed the merged image. After a power loss at
 * that moment the headers would skip an overlay that is still needed, so the definition spells out the chain. */
static gboolean pin_chain(DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_work_chain(work, disk->target, error);
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();

    if (chain == NULL || dk_snapshot_overlay(chain, disk) != DK_OVERLAY_INNER)
        return chain != NULL;
    gint last = dk_chain_index(chain, disk->image);
    for (gint i = 0; i <= last; i++)
        g_strv_builder_add(paths, ((const DkLink *)chain->pdata[i])->path);
    g_hash_table_replace(work->chains, g_strdup(disk->target), g_strv_builder_end(paths));
    return TRUE;
}

/* The VM never went over to the overlays. */
static gboolean take_back(Deletion *deletion, GError **error)
{
    for (guint i = 0; i < deletion->snapshot->disks->len; i++) {
        const IoSnapshotDisk *disk = deletion->snapshot->disks->pdata[i];
        dk_work_set_top(&deletion->work, disk->target, disk->image);
    }
    return dk_work_write_leaving(&deletion->work, error);
}

static gboolean mark(Deletion *deletion, GError **error)
{
    IoSnapshot *snapshot = deletion->snapshot;
    gboolean unused = snapshot->state == IO_SNAPSHOT_CREATING && snapshot->disks->len > 0 &&
                      is_below_definition(deletion, snapshot->disks->pdata[0]);

    if (snapshot->state == IO_SNAPSHOT_DELETING)
        return TRUE;
    if (!dk_work_check(&deletion->work, error))
        return FALSE;
    snapshot->state = IO_SNAPSHOT_DELETING;
    if (unused)
        return take_back(deletion, error);
    for (guint i = 0; i < snapshot->disks->len; i++)
        if (!pin_chain(&deletion->work, snapshot->disks->pdata[i], error))
            return FALSE;
    if (!dk_work_write(&deletion->work, error))
        return FALSE;
    dk_work_mark(&deletion->work);
    return TRUE;
}

/* ---- the merge ---- */

/* The hold and qemu-img's locks keep the VM from starting. */
static gboolean merge_stopped(DkWork *work, const IoSnapshotDisk *disk, const char *parent, GError **error)
{
    g_autofree char *text = g_strdup_printf("%s: merging", disk->target);

    work->order->cluster->progress(work->order->cluster->data, text);
    return dk_chain_commit(disk->overlay, parent, error) && dk_work_check(work, error);
}

/* Returns: (transfer full) the file that the VM writes to after the merge. */
static char *merge(DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_work_chain(work, disk->target, error);

    if (chain == NULL)
        return NULL;
    gint at = dk_chain_index(chain, disk->overlay), image_at = dk_chain_index(chain, disk->image);
    gint parent_at = (at < 0 ? image_at : at) - 1;
    const char *parent = parent_at >= 0 ? ((const DkLink *)chain->pdata[parent_at])->path : NULL;
    if (at >= 0 && !(work->live ? dk_guest_merge(work, disk, error) : merge_stopped(work, disk, parent, error)))
        return NULL;
    if (parent && (!dk_chain_sync(disk->image, error) || !dk_chain_sync(parent, error)))
        return NULL;
    /* Once the overlay is gone, nothing else leads from the image to one that was made with virsh. */
    if (parent && !io_overlay_is(parent) &&
        !io_trail_link(work->needs->uuid, (IoTrailImage){disk->image, "qcow2"}, (IoTrailImage){parent, "qcow2"}, error))
        return NULL;
    return g_strdup(parent ? ((const DkLink *)chain->pdata[0])->path : disk->image);
}

/* The next snapshot's content was the overlay on top of the image. Now the image has it alone. */
static void pass_image_on(const Deletion *deletion, const IoSnapshotDisk *disk)
{
    const GPtrArray *list = deletion->work.record->list;
    IoSnapshotDisk *next =
        deletion->index + 1 < list->len ? io_snapshot_disk(list->pdata[deletion->index + 1], disk->target) : NULL;

    if (next == NULL || !g_str_equal(next->image, disk->overlay))
        return;
    g_free(next->image);
    next->image = g_strdup(disk->image);
}

static gboolean merge_disk(Deletion *deletion, const IoSnapshotDisk *disk, GError **error)
{
    DkWork *work = &deletion->work;
    g_autofree char *top = dk_work_look(work, error) ? merge(work, disk, error) : NULL;

    if (top == NULL)
        return FALSE;
    pass_image_on(deletion, disk);
    dk_work_set_top(work, disk->target, top);
    g_autofree char *xml = dk_work_preview(work);
    if (!g_str_equal(xml, work->xml) && !dk_work_write_leaving(work, error))
        return FALSE;
    /* The guest must not stay paused for this. The sweep removes the overlay, or marks it. */
    g_autoptr(GError) why = NULL;
    if (!dk_marks_retire(work, &why))
        g_string_append_printf(work->order->remarks, "%s\n", why->message);
    return TRUE;
}

/* A pause that an earlier attempt has left must last until its disk is in the definition. */
static gboolean may_resume(const Deletion *deletion)
{
    for (guint i = 0; i < deletion->snapshot->disks->len; i++)
        if (is_below_definition(deletion, deletion->snapshot->disks->pdata[i]))
            return FALSE;
    return deletion->work.live != NULL;
}

static gboolean merge_all(Deletion *deletion, GError **error)
{
    DkWork *work = &deletion->work;
    const GPtrArray *disks = deletion->snapshot->disks;

    for (guint i = 0; i < disks->len; i++)
        if (!merge_disk(deletion, disks->pdata[i], error) || (may_resume(deletion) && !dk_guest_resume(work, error)))
            return FALSE;
    for (guint i = 0; i < disks->len; i++)
        g_ptr_array_add(work->record->leftovers, g_strdup(((const IoSnapshotDisk *)disks->pdata[i])->overlay));
    return dk_work_sweep(work, error);
}

static gboolean drop_record(Deletion *deletion, GError **error)
{
    g_ptr_array_remove_index(deletion->work.record->list, deletion->index);
    if (!dk_work_write(&deletion->work, error))
        return FALSE;
    dk_work_mark(&deletion->work);
    return TRUE;
}

static void deletion_clear(Deletion *deletion)
{
    dk_work_clear(&deletion->work);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Deletion, deletion_clear)

static gboolean deletion_open(Deletion *deletion, const DkSnapshotOrder *order, GError **error)
{
    if (!dk_work_open(&deletion->work, order, error))
        return FALSE;
    deletion->snapshot = dk_work_find(&deletion->work, &deletion->index, error);
    return deletion->snapshot != NULL;
}

gboolean dk_snapshot_delete(const DkSnapshotOrder *order, GError **error)
{
    g_auto(Deletion) deletion = {0};
    g_autoptr(GError) why = NULL;

    if (!deletion_open(&deletion, order, error))
        return FALSE;
    if (io_snapshots_are_rbd(deletion.work.record))
        return dk_rbd_delete(&deletion.work, deletion.index, error);
    if (!check(&deletion, error))
        return FALSE;
    if (mark(&deletion, &why) && dk_marks_merge(deletion.snapshot, &why) && merge_all(&deletion, &why) &&
        drop_record(&deletion, &why)) {
        dk_marks_confirm(&deletion.work);
        return TRUE;
    }
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "%s; no data was lost: to finish the deletion, and to resume the VM if it is paused, run 'hactl snapshot "
        "delete %s %s' again",
        why->message, deletion.work.typed, order->name);
    return FALSE;
}

/* Otherwise the storage is not touched, since it may be gone. */
static gboolean may_have_left_overlays(const DkWork *work)
{
    for (guint i = 0; !io_snapshots_are_rbd(work->record) && i < work->record->list->len; i++) {
        const IoSnapshot *snapshot = work->record->list->pdata[i];
        for (guint j = 0; j < snapshot->disks->len; j++) {
            const IoSnapshotDisk *disk = snapshot->disks->pdata[j];
            g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->xml, disk->target);
            if (snapshot->state != IO_SNAPSHOT_COMPLETE || dk_chain_index(chain, disk->image) == 0)
                return TRUE;
        }
    }
    return work->record->leftovers->len > 0;
}

gboolean dk_snapshot_forget(const DkSnapshotOrder *order, GError **error)
{
    g_auto(Deletion) deletion = {0};

    if (!deletion_open(&deletion, order, error))
        return FALSE;
    gboolean reverting = deletion.snapshot->state == IO_SNAPSHOT_REVERTING;
    if (reverting && !dk_rbd_may_forget(&deletion.work, deletion.snapshot, error))
        return FALSE;
    if (reverting)
        g_string_append(order->remarks, "its revert was not finished, so the disks may be damaged or of different "
                                        "ages; revert to another snapshot, "
                                        "or restore a backup, before you start the VM\n");
    return (!order->running || dk_guest_check_idle(&deletion.work, error)) &&
           (!may_have_left_overlays(&deletion.work) || dk_marks_retire(&deletion.work, error)) &&
           drop_record(&deletion, error);
}
