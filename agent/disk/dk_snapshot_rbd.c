/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_rbd.h"

#include "agent/disk/dk_snapshot_guest.h"
#include "agent/base/io_run.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/image/io_rbd.h"

#include <string.h>
#include <time.h>

#define TAKE_MS 20000U  /* for one disk, while the guest cannot write */
#define REQUEST_S "120" /* a rollback takes as long as it needs, but none of its requests to Ceph may hang */

/* Returns: borrowed: Ceph's name of the snapshot. */
static const char *name_of(const IoSnapshotDisk *disk)
{
    const char *at = strrchr(disk->overlay, '@');
    return at ? at + 1 : "";
}

/* @verb: of `rbd snap`. A snapshot that is gone already needs no "rm". */
static gboolean run(const IoSnapshotDisk *disk, const char *verb, guint timeout_ms, GError **error)
{
    const char *const words[] = {"snap", verb, "--no-progress", "--snap", name_of(disk), "--rados-osd-op-timeout",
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

void dk_rbd_add(IoSnapshot *snapshot, const GPtrArray *disks)
{
    guint32 number = g_random_int();
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        g_autofree char *name = g_strdup_printf("%s@hactl-%s-%08x", disk->name, snapshot->name, number);
        if (disk->own)
            io_snapshot_add_disk(snapshot, disk->target, disk->name, name);
    }
}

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

/* Returns: (transfer full) JsonObject*: Ceph's snapshots of @image; none if the image is gone. */
static GPtrArray *list_in_ceph(const char *target, const char *image, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(image, &why);
    const char *const words[] = {"snap", "ls", "--", rbd ? rbd->image : NULL, NULL};
    GPtrArray *listed = rbd ? io_rbd_list(rbd, words, IO_RBD_QUICK_MS, &why) : NULL;
    if (listed || io_rbd_is_missing(why))
        return listed ? listed : g_ptr_array_new();
    dk_plan_accept(g_strdup_printf("disk %s: %s", target, why->message), error);
    return NULL;
}

static const char *text_of(JsonObject *listed, const char *key)
{
    return json_object_get_string_member_with_default(listed, key, "");
}

/* Returns: Ceph's ID of that snapshot, which grows with each one; 0 if it is not listed. */
static gint64 id_in(const GPtrArray *listed, const char *name)
{
    for (guint i = 0; i < listed->len; i++)
        if (g_str_equal(text_of(listed->pdata[i], "name"), name))
            return json_object_get_int_member_with_default(listed->pdata[i], "id", G_MAXINT64);
    return 0;
}

static gboolean find_in_ceph(const IoSnapshotDisk *disk, gboolean *ret_found, GError **error)
{
    g_autoptr(GPtrArray) listed = list_in_ceph(disk->target, disk->image, error);
    if (listed)
        *ret_found = id_in(listed, name_of(disk)) != 0;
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

/* The reverse of dk_rbd_add. Returns: (transfer full); NULL for a snapshot that hactl has not taken. */
static char *parse_name(const char *ceph_name)
{
    g_autoptr(GRegex) form = g_regex_new("^hactl-(.+)-[0-9a-f]{8}$", G_REGEX_DOLLAR_ENDONLY | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    g_autofree char *name = g_regex_match(form, ceph_name, 0, &match) ? g_match_info_fetch(match, 1) : NULL;
    g_autofree char *invalid = name ? dk_snapshot_check_text(name, NULL) : NULL;
    return invalid ? NULL : g_steal_pointer(&name);
}

/* rbd prints local time, as ctime() does. */
static gint64 parse_time_s(const char *text)
{
    struct tm local = {.tm_isdst = -1};
    return strptime(text, "%a %b %d %H:%M:%S %Y", &local) ? mktime(&local) : 0;
}

/* The VM's own disks, and what Ceph lists for each. */
typedef struct {
    GPtrArray *disks;  /* DkDisk*, borrowed */
    GPtrArray *listed; /* GPtrArray* of list_in_ceph, in the same order */
} Found;

static gboolean is_on_all_disks(const Found *found, const char *ceph_name)
{
    for (guint i = 0; i < found->listed->len; i++)
        if (!id_in(found->listed->pdata[i], ceph_name))
            return FALSE;
    return TRUE;
}

static gboolean is_older(const Found *found, const char *ceph_name, const IoSnapshot *other)
{
    for (guint i = 0; i < found->disks->len; i++) {
        const IoSnapshotDisk *disk = io_snapshot_disk(other, ((const DkDisk *)found->disks->pdata[i])->target);
        gint64 other_id = disk ? id_in(found->listed->pdata[i], name_of(disk)) : 0;
        if (other_id)
            return id_in(found->listed->pdata[i], ceph_name) < other_id;
    }
    return FALSE;
}

static void insert(IoSnapshots *record, const Found *found, const char *name, JsonObject *listed)
{
    const char *ceph_name = text_of(listed, "name");
    GPtrArray *list = record->list;
    guint index = 0;
    while (index < list->len && !is_older(found, ceph_name, list->pdata[index]))
        index++;
    IoSnapshot *snapshot = io_snapshots_add(record, name);
    snapshot->created_s = parse_time_s(text_of(listed, "timestamp"));
    snapshot->running = TRUE; /* Ceph does not say, and this promises the least */
    for (guint i = 0; i < found->disks->len; i++) {
        const DkDisk *disk = found->disks->pdata[i];
        g_autofree char *overlay = g_strconcat(disk->name, "@", ceph_name, NULL);
        io_snapshot_add_disk(snapshot, disk->target, disk->name, overlay);
    }
    g_ptr_array_insert(list, (gint)index, g_ptr_array_steal_index(list, list->len - 1));
}

static void recover(IoSnapshots *record, const Found *found, const DkDisk *disk, JsonObject *listed, GString *remarks)
{
    const char *ceph_name = text_of(listed, "name");
    g_autofree char *name = parse_name(ceph_name);
    const IoSnapshot *known = name ? io_snapshots_find(record, name, NULL) : NULL;
    const IoSnapshotDisk *recorded = known ? io_snapshot_disk(known, disk->target) : NULL;
    if (!name || (recorded && g_str_equal(name_of(recorded), ceph_name)))
        return;
    if (!known && is_on_all_disks(found, ceph_name))
        insert(record, found, name, listed);
    else
        g_string_append_printf(remarks, "%s@%s stays in Ceph, but is not added to the list: %s\n", disk->name,
            ceph_name, known ? "another snapshot has its name" : "some of the VM's disks do not have it");
}

gboolean dk_rbd_recover(IoSnapshots *record, const GPtrArray *disks, GString *remarks, GError **error)
{
    g_autoptr(GPtrArray) own = g_ptr_array_new();
    g_autoptr(GPtrArray) lists = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    for (guint i = 0; i < disks->len; i++) {
        DkDisk *disk = disks->pdata[i];
        if (!disk->own)
            continue;
        GPtrArray *listed =
            ha_rbd_is_pooled(disk->name) ? list_in_ceph(disk->target, disk->name, error) : g_ptr_array_new();
        if (!listed)
            return FALSE;
        g_ptr_array_add(own, disk);
        g_ptr_array_add(lists, listed);
    }
    for (guint i = 0; i < own->len; i++) {
        const GPtrArray *listed = lists->pdata[i];
        for (guint j = 0; j < listed->len; j++)
            recover(record, &(Found){own, lists}, own->pdata[i], listed->pdata[j], remarks);
    }
    return TRUE;
}
