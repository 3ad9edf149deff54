/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_marks.h"

#include "agent/image/io_overlay.h"

/* A merge writes to images below the top, so the newest mark is renewed (ha_lineage.c, is_known_as_newer). */
static gboolean confirm_disk(const IoSnapshots *record, const HaLineageDisk *disk, GError **error)
{
    for (guint i = 0, n = 0; i < record->list->len; i++) {
        const IoSnapshot *snapshot = record->list->pdata[i];
        const HaImage *overlay = io_snapshot_disk(snapshot, disk->target) ? disk->overlays->pdata[n++] : NULL;
        if (!overlay || !overlay->overlay || overlay->error || snapshot->state != IO_SNAPSHOT_COMPLETE ||
            ha_image_depth(disk->chain->pdata[0], overlay) < 0)
            continue;
        gboolean renewed = overlay->mark == HA_OVERLAY_CURRENT && i + 1 == record->list->len;
        g_autofree char *content = io_snapshot_summary(snapshot);
        if ((renewed || overlay->mark == HA_OVERLAY_UNMARKED) &&
            !io_overlay_mark(overlay->path, HA_OVERLAY_CURRENT, content, error))
            return FALSE;
    }
    return TRUE;
}

void dk_marks_confirm(const DkWork *work)
{
    g_autoptr(IoLineage) lineage = io_lineage_read(work->xml);
    g_autoptr(IoSnapshots) record = io_snapshots_read(work->xml);

    for (guint i = 0; !io_snapshots_are_rbd(record) && i < lineage->model.disks->len; i++) {
        g_autoptr(GError) error = NULL;
        if (!confirm_disk(record, lineage->model.disks->pdata[i], &error))
            g_string_append_printf(work->order->remarks, "%s; when that is fixed, run 'hactl snapshot rescan %s'\n",
                error->message, work->typed);
    }
}

gboolean dk_marks_merge(const IoSnapshot *snapshot, GError **error)
{
    for (guint i = 0; i < snapshot->disks->len; i++) {
        const char *overlay = ((const IoSnapshotDisk *)snapshot->disks->pdata[i])->overlay;
        if (io_overlay_is(overlay) && io_overlay_mark_of(overlay, NULL) < HA_OVERLAY_MERGING &&
            !io_overlay_mark(overlay, HA_OVERLAY_MERGING, NULL, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean is_open(const DkWork *work, const char *path)
{
    g_autoptr(GPtrArray) disks = work->live ? dk_domain_disks(work->live) : NULL;

    for (guint i = 0; disks && i < disks->len; i++) {
        g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->live, ((const DkDisk *)disks->pdata[i])->target);
        if (dk_chain_index(chain, path) >= 0)
            return TRUE;
    }
    return FALSE;
}

/* A VM that was restarted during the last write may be running from the definition before it. */
gboolean dk_marks_retire(DkWork *work, GError **error)
{
    if (!dk_work_look(work, error))
        return FALSE;
    g_autoptr(IoLineage) lineage = io_lineage_read(work->xml);
    g_autoptr(GPtrArray) dropped = ha_lineage_dropped(&lineage->model);
    for (guint i = 0; i < dropped->len; i++) {
        const char *path = ((const HaImage *)dropped->pdata[i])->path;
        if (!is_open(work, path) && !io_overlay_mark(path, HA_OVERLAY_OUTDATED, NULL, error))
            return FALSE;
    }
    return TRUE;
}
