/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The definition names the overlays before the guest writes to them. An empty overlay shows its image as it is at any
 * moment, so a start from either side of the switch finds every write, and the guest need not be paused. */
#include "agent/disk/dk_snapshot_guest.h"
#include "agent/disk/dk_snapshot_marks.h"

#include "agent/disk/dk_snapshot_rbd.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"

#include <string.h>

#define DEFINITION_RESERVE_BYTES (32U * 1024U) /* for the backing chains that a deletion writes down, and for edits */

/* ---- checks ---- */

static gboolean check_disk(const DkWork *work, const DkDisk *disk, GError **error)
{
    gboolean shared = disk->is_file && work->order->cluster->is_shared(disk->path);

    if (!dk_plan_accept(dk_snapshot_check_disk(work->order->vm, disk, shared), error))
        return FALSE;
    g_autoptr(GPtrArray) headers = dk_chain_read(disk->path, error);
    g_autoptr(GPtrArray) used = headers ? dk_work_chain(work, disk->target, error) : NULL;
    return used && dk_plan_accept(dk_snapshot_check_chain(disk->target, used, headers), error);
}

static gboolean check_defined(const DkWork *work, const char *xml, GError **error)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(xml);

    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (disk->own && !dk_work_check_defined(work, disk->target, error))
            return FALSE;
    }
    return TRUE;
}

/* @disks: DkDisk*: of the definition. */
static gboolean check(DkWork *work, const GPtrArray *disks, gboolean *ret_rbd, GError **error)
{
    const DkSnapshotOrder *order = work->order;
    guint own = 0;

    if (!dk_work_check_current(work, error) ||
        !dk_plan_accept(dk_snapshot_check_unfinished(order->vm, work->record, NULL), error) ||
        !dk_plan_accept(dk_snapshot_check_sorts(order->vm, disks, ret_rbd), error))
        return FALSE;
    if (io_snapshots_find(work->record, order->name, NULL))
        return dk_plan_accept(
            g_strdup_printf("the VM already has a snapshot named %s; choose another name", order->name), error);
    if (order->running && (!check_defined(work, work->live, error) || !check_defined(work, work->xml, error)))
        return FALSE;
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        own += disk->own;
        if (disk->own && !*ret_rbd && !check_disk(work, disk, error))
            return FALSE;
    }
    if (own == 0)
        return dk_plan_accept(
            g_strdup_printf("the VM has no writable disk of its own; see 'hactl vm edit %s'", work->typed), error);
    return !order->running || dk_guest_check_idle(work, error);
}

static gboolean check_size(const DkWork *work, GError **error)
{
    g_autofree char *xml = dk_work_preview(work);

    return strlen(xml) <= HA_DEFINITION_BYTES_MAX - DEFINITION_RESERVE_BYTES ||
           dk_plan_accept(g_strdup("the VM's definition would become too large, because it holds the UEFI variables "
                                   "and TPM state of every snapshot; delete a snapshot first"),
               error);
}

/* ---- the snapshot ---- */

/* A stopped VM's newest files may be on another host, whose copy this host has. */
static gboolean copy_firmware(const DkWork *work, IoSnapshot *snapshot, GError **error)
{
    g_autoptr(GError) why = NULL;

    if (!io_firmware_has(work->needs))
        return TRUE;
    g_autoptr(HaFirmware) known = work->order->running ? NULL : io_firmware_read(ST_FIRMWARE, work->needs->uuid, &why);
    if (known) {
        snapshot->firmware = g_bytes_ref(known->content);
        snapshot->firmware_hash = g_strdup(known->hash);
    } else if (why == NULL) {
        snapshot->firmware = io_firmware_pack(work->needs, &snapshot->firmware_hash, &why);
    }
    return why == NULL || dk_plan_accept(g_strdup(why->message), error);
}

/* @made: char*: gets the overlays. */
static gboolean add_overlays(
    DkWork *work, const GPtrArray *disks, IoSnapshot *snapshot, GPtrArray *made, GError **error)
{
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (!disk->own)
            continue;
        char *overlay = dk_work_add_overlay(work, disk->path, !work->order->running, error);
        if (overlay == NULL)
            return FALSE;
        g_ptr_array_add(made, overlay);
        io_snapshot_add_disk(snapshot, disk->target, disk->path, overlay);
        dk_work_set_top(work, disk->target, overlay);
    }
    return TRUE;
}

static gboolean define(DkWork *work, const GPtrArray *disks, IoSnapshot *snapshot, GError **error)
{
    g_autoptr(GPtrArray) made = g_ptr_array_new_with_free_func(g_free);

    if (copy_firmware(work, snapshot, error) && add_overlays(work, disks, snapshot, made, error) &&
        check_size(work, error) && dk_work_check(work, error) && dk_work_write(work, error))
        return TRUE;
    dk_work_discard(work, made);
    return FALSE;
}

static gboolean define_rbd(DkWork *work, const GPtrArray *disks, IoSnapshot *snapshot, GError **error)
{
    dk_rbd_add(snapshot, disks, g_random_int());
    return copy_firmware(work, snapshot, error) && check_size(work, error) && dk_work_check(work, error) &&
           dk_work_write(work, error);
}

static gboolean switch_over(DkWork *work, IoSnapshot *snapshot, gboolean freeze, GError **error)
{
    if (!(io_snapshots_are_rbd(work->record) ? dk_rbd_take : dk_guest_switch)(work, snapshot, freeze, error))
        return FALSE;
    snapshot->created_s = g_get_real_time() / G_USEC_PER_SEC;
    snapshot->state = IO_SNAPSHOT_COMPLETE;
    if (!dk_work_write(work, error))
        return FALSE;
    dk_work_mark(work);
    return TRUE;
}

static void undo(const DkWork *work, GError **error)
{
    g_autoptr(GError) why = g_steal_pointer(error);

    if (dk_snapshot_delete(work->order, NULL))
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s; no snapshot was created, and the VM is unchanged",
            why->message);
    else
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
            "%s; no data was lost, but the snapshot is incomplete: run 'hactl snapshot delete %s %s'", why->message,
            work->typed, work->order->name);
}

gboolean dk_snapshot_create(
    const DkSnapshotOrder *order, const char *description, gboolean freeze, gboolean *ret_frozen, GError **error)
{
    g_auto(DkWork) work = {0};

    g_assert(error != NULL);
    if (!dk_plan_accept(dk_snapshot_check_text(order->name, description), error) || !dk_work_open(&work, order, error))
        return FALSE;
    g_autoptr(GPtrArray) disks = dk_domain_disks(work.xml);
    gboolean rbd = FALSE;
    if (!check(&work, disks, &rbd, error))
        return FALSE;
    IoSnapshot *snapshot = io_snapshots_add(work.record, order->name);
    snapshot->description = g_strdup(description);
    snapshot->created_s = g_get_real_time() / G_USEC_PER_SEC;
    snapshot->running = order->running;
    snapshot->state = order->running || rbd ? IO_SNAPSHOT_CREATING : IO_SNAPSHOT_COMPLETE;
    if (!(rbd ? define_rbd : define)(&work, disks, snapshot, error))
        return FALSE;
    if (snapshot->state == IO_SNAPSHOT_CREATING && !switch_over(&work, snapshot, freeze, error)) {
        undo(&work, error);
        return FALSE;
    }
    dk_marks_confirm(&work);
    *ret_frozen = snapshot->frozen;
    return TRUE;
}
