/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_rbd.h"

#include "agent/disk/dk_snapshot_guest.h"
#include "agent/base/io_run.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/image/io_rbd.h"

#include <time.h>

#define TAKE_MS 20000U  /* for one disk, while the guest cannot write */
#define REQUEST_S "120" /* a rollback takes as long as it needs, but none of its requests to Ceph may hang */

/* @verb: of `rbd snap`. A snapshot that is gone already needs no "rm". */
static gboolean run(const IoSnapshotDisk *disk, const char *verb, guint timeout_ms, GError **error)
{
    const char *const words[] = {"snap", verb, "--no-progress", "--snap", dk_rbd_name(disk), "--rados-osd-op-timeout",
        REQUEST_S, "--rados-mon-op-timeout", REQUEST_S, NULL};
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(disk->image, &why);
    g_autofree char *out = rbd ? io_rbd_run_on_image(rbd, words, timeout_ms, &why) : NULL;
    if (out || (g_str_equal(verb, "rm") && io_rbd_is_missing(why)))
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "disk %s: %s", disk->target, why->message);
    return FALSE;
}

static gboolean run_all(const IoSnapshot *snapshot, const char *verb, guint timeout_ms, GError **error)
{
    for (guint i = 0; i < snapshot->disks->len; i++)
        if (!run(snapshot->disks->pdata[i], verb, timeout_ms, error))
            return FALSE;
    return TRUE;
}

/* ---- create ---- */

gboolean dk_rbd_take(DkWork *work, IoSnapshot *snapshot, gboolean freeze, GError **error)
{
    if (!work->order->running)
        return run_all(snapshot, "create", IO_RBD_QUICK_MS, error) && dk_work_check(work, error);
    g_autoptr(GSubprocess) guard = dk_guest_guard(work, error);
    if (!guard)
        return FALSE;
    snapshot->frozen = freeze && dk_guest_freeze(work);
    gboolean ok =
        (snapshot->disks->len == 1 || dk_guest_pause(work, error)) && run_all(snapshot, "create", TAKE_MS, error);
    ok = dk_guest_resume(work, ok ? error : NULL) && ok;
    dk_guest_thaw(work);
    g_output_stream_close(g_subprocess_get_stdin_pipe(guard), NULL, NULL);
    return ok && dk_work_check(work, error);
}

/* ---- revert ---- */

/* rbd prints local time, as ctime() does. */
static gint64 parse_time_s(const char *text)
{
    struct tm local = {.tm_isdst = -1};
    return strptime(text, "%a %b %d %H:%M:%S %Y", &local) ? mktime(&local) : 0;
}

static void add_listed(gpointer object, gpointer listed)
{
    DkRbdListed one = {g_strdup(json_object_get_string_member_with_default(object, "name", "")),
        json_object_get_int_member_with_default(object, "id", G_MAXINT64),
        parse_time_s(json_object_get_string_member_with_default(object, "timestamp", ""))};
    g_array_append_val(listed, one);
}

/* Returns: (transfer full) DkRbdListed: Ceph's snapshots of @image; none if the image is gone. */
static GArray *list_in_ceph(const char *target, const char *image, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(image, &why);
    const char *const words[] = {"snap", "ls", "--", rbd ? rbd->image : NULL, NULL};
    g_autoptr(GPtrArray) objects = rbd ? io_rbd_list(rbd, words, IO_RBD_QUICK_MS, &why) : NULL;
    if (!objects && !io_rbd_is_missing(why)) {
        dk_plan_accept(g_strdup_printf("disk %s: %s", target, why->message), error);
        return NULL;
    }
    GArray *listed = dk_rbd_list_new();
    if (objects)
        g_ptr_array_foreach(objects, add_listed, listed);
    return listed;
}

static gboolean find_in_ceph(const IoSnapshotDisk *disk, gboolean *ret_found, GError **error)
{
    g_autoptr(GArray) listed = list_in_ceph(disk->target, disk->image, error);
    if (listed)
        *ret_found = dk_rbd_list_find(listed, dk_rbd_name(disk)) != NULL;
    return listed != NULL;
}

gboolean dk_rbd_may_forget(const DkWork *work, const IoSnapshot *snapshot, GError **error)
{
    gboolean found = TRUE;
    for (guint i = 0; found && i < snapshot->disks->len; i++)
        if (!find_in_ceph(snapshot->disks->pdata[i], &found, error))
            return FALSE;
    return !found || dk_plan_accept(dk_snapshot_check_unfinished(work->order->vm, work->record, NULL), error);
}

static gboolean check_disk(const DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->xml);
    const DkDisk *defined = dk_domain_find(disks, disk->target);
    if (!defined || !defined->own || !g_str_equal(defined->name, disk->image))
        return dk_plan_accept(
            g_strdup_printf("disk %s is no longer %s, of which the snapshot was taken; restore a backup instead",
                disk->target, disk->image),
            error);
    gboolean found = FALSE;
    if (!find_in_ceph(disk, &found, error))
        return FALSE;
    if (found)
        return dk_work_check_defined(work, disk->target, error) && dk_work_check_other_vms(work, disk->image, error);
    return dk_plan_accept(
        g_strdup_printf("Ceph no longer has %s; remove the snapshot from the list with 'hactl snapshot "
                        "delete %s %s --keep-files'",
            disk->overlay, work->typed, work->order->name),
        error);
}

gboolean dk_rbd_check(const DkWork *work, const IoSnapshot *snapshot, GError **error)
{
    for (guint i = 0; i < snapshot->disks->len; i++)
        if (!check_disk(work, snapshot->disks->pdata[i], error))
            return FALSE;
    return TRUE;
}

static gboolean roll_back(DkWork *work, guint index, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;
    GPtrArray *list = work->record->list;
    IoSnapshot *snapshot = list->pdata[index];
    for (guint i = 0; i < snapshot->disks->len; i++) {
        const IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        g_autofree char *text = g_strdup_printf("%s: rolling back", disk->target);
        cluster->progress(cluster->data, text);
        if (!dk_work_check(work, error) || !run(disk, "rollback", IO_RUN_NO_TIMEOUT, error))
            return FALSE;
    }
    if (snapshot->firmware && !cluster->restore_firmware(cluster->data, work->next.definition, snapshot->name, error))
        return FALSE;
    for (guint i = index + 1; i < list->len; i++)
        if (!run_all(list->pdata[i], "rm", IO_RBD_QUICK_MS, error))
            return FALSE;
    g_ptr_array_set_size(list, (gint)index + 1);
    snapshot->state = IO_SNAPSHOT_COMPLETE;
    return dk_work_check(work, error) && dk_work_write(work, error);
}

/* The new generation ID tells the guest that it has gone back in time. */
gboolean dk_rbd_revert(DkWork *work, guint index, GError **error)
{
    g_autoptr(GError) why = NULL;
    ((IoSnapshot *)work->record->list->pdata[index])->state = IO_SNAPSHOT_REVERTING;
    work->genid = g_uuid_string_random();
    if (!dk_work_check(work, error) || !dk_work_write(work, error))
        return FALSE;
    if (roll_back(work, index, &why))
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "the revert is not complete, so the VM cannot start: %s; run 'hactl snapshot revert %s %s --force' again",
        why->message, work->typed, work->order->name);
    return FALSE;
}

/* ---- delete ---- */

/* An interrupted creation may have left the guest paused or frozen. */
static gboolean release_guest(DkWork *work, GError **error)
{
    if (!dk_guest_resume(work, error))
        return FALSE;
    dk_guest_thaw(work);
    return TRUE;
}

gboolean dk_rbd_delete(DkWork *work, guint index, GError **error)
{
    IoSnapshot *snapshot = work->record->list->pdata[index];
    const char *vm = work->order->vm, *except = snapshot->state == IO_SNAPSHOT_REVERTING ? NULL : snapshot->name;
    g_autoptr(GError) why = NULL;
    if (!dk_plan_accept(dk_snapshot_check_unfinished(vm, work->record, except), error) ||
        (work->live && !(release_guest(work, error) && dk_cib_is_quiet(vm, &work->next, error))))
        return FALSE;
    snapshot->state = IO_SNAPSHOT_DELETING;
    if (!dk_work_check(work, error) || !dk_work_write(work, error))
        return FALSE;
    gboolean ok = run_all(snapshot, "rm", IO_RBD_QUICK_MS, &why);
    if (ok)
        g_ptr_array_remove_index(work->record->list, index);
    ok = ok && dk_work_write(work, &why);
    dk_work_mark(work);
    if (!ok)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
            "%s; no data was lost: to finish the deletion, run 'hactl snapshot delete %s %s' again", why->message,
            work->typed, work->order->name);
    return ok;
}

/* ---- rescan ---- */

gboolean dk_rbd_drop_lost(IoSnapshots *record, GError **error)
{
    for (guint i = record->list->len; i-- > 0;) {
        const IoSnapshot *snapshot = record->list->pdata[i];
        gboolean keep = snapshot->state != IO_SNAPSHOT_COMPLETE;
        for (guint j = 0; !keep && j < snapshot->disks->len; j++)
            if (!find_in_ceph(snapshot->disks->pdata[j], &keep, error))
                return FALSE;
        if (!keep)
            g_ptr_array_remove_index(record->list, i);
    }
    return TRUE;
}

static void clear_disk(gpointer disk)
{
    g_array_unref(((DkRbdDisk *)disk)->listed);
}

gboolean dk_rbd_recover(IoSnapshots *record, const GPtrArray *disks, GString *remarks, GError **error)
{
    g_autoptr(GArray) own = g_array_new(FALSE, FALSE, sizeof(DkRbdDisk));
    g_array_set_clear_func(own, clear_disk);
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (!disk->own)
            continue;
        DkRbdDisk found = {
            disk, ha_rbd_is_pooled(disk->name) ? list_in_ceph(disk->target, disk->name, error) : dk_rbd_list_new()};
        if (!found.listed)
            return FALSE;
        g_array_append_val(own, found);
    }
    dk_rbd_add_missing(record, own, remarks);
    return TRUE;
}
