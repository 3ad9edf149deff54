/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_rbd_rule.h"

#include "agent/disk/dk_snapshot_rule.h"

#include <string.h>

static void clear_listed(gpointer listed)
{
    g_free(((DkRbdListed *)listed)->name);
}

GArray *dk_rbd_list_new(void)
{
    GArray *listed = g_array_new(FALSE, FALSE, sizeof(DkRbdListed));
    g_array_set_clear_func(listed, clear_listed);
    return listed;
}

const DkRbdListed *dk_rbd_list_find(const GArray *listed, const char *ceph_name)
{
    for (guint i = 0; i < listed->len; i++)
        if (g_str_equal(g_array_index(listed, DkRbdListed, i).name, ceph_name))
            return &g_array_index(listed, DkRbdListed, i);
    return NULL;
}

/* ---- names ---- */

const char *dk_rbd_name(const IoSnapshotDisk *disk)
{
    const char *at = strrchr(disk->overlay, '@');
    return at ? at + 1 : "";
}

static void add_disk(IoSnapshot *snapshot, const DkDisk *disk, const char *ceph_name)
{
    g_autofree char *overlay = g_strconcat(disk->name, "@", ceph_name, NULL);
    io_snapshot_add_disk(snapshot, disk->target, disk->name, overlay);
}

void dk_rbd_add(IoSnapshot *snapshot, const GPtrArray *disks, guint32 number)
{
    g_autofree char *ceph_name = g_strdup_printf("hactl-%s-%08x", snapshot->name, number);
    for (guint i = 0; i < disks->len; i++)
        if (((const DkDisk *)disks->pdata[i])->own)
            add_disk(snapshot, disks->pdata[i], ceph_name);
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

/* ---- rescan ---- */

static gboolean is_on_all_disks(const GArray *disks, const char *ceph_name)
{
    for (guint i = 0; i < disks->len; i++)
        if (!dk_rbd_list_find(g_array_index(disks, DkRbdDisk, i).listed, ceph_name))
            return FALSE;
    return TRUE;
}

/* @ceph_name: is on all @disks. */
static gboolean is_older(const GArray *disks, const char *ceph_name, const IoSnapshot *other)
{
    for (guint i = 0; i < disks->len; i++) {
        const DkRbdDisk *one = &g_array_index(disks, DkRbdDisk, i);
        const IoSnapshotDisk *recorded = io_snapshot_disk(other, one->disk->target);
        const DkRbdListed *theirs = recorded ? dk_rbd_list_find(one->listed, dk_rbd_name(recorded)) : NULL;
        if (theirs)
            return dk_rbd_list_find(one->listed, ceph_name)->id < theirs->id;
    }
    return FALSE;
}

static void insert(IoSnapshots *record, const GArray *disks, const char *name, const DkRbdListed *listed)
{
    GPtrArray *list = record->list;
    guint index = 0;
    while (index < list->len && !is_older(disks, listed->name, list->pdata[index]))
        index++;
    IoSnapshot *snapshot = io_snapshots_add(record, name);
    snapshot->created_s = listed->created_s;
    snapshot->guest_unknown = snapshot->running = TRUE;
    for (guint i = 0; i < disks->len; i++)
        add_disk(snapshot, g_array_index(disks, DkRbdDisk, i).disk, listed->name);
    g_ptr_array_insert(list, (gint)index, g_ptr_array_steal_index(list, list->len - 1));
}

static void add_if_missing(
    IoSnapshots *record, const GArray *disks, const DkDisk *disk, const DkRbdListed *listed, GString *remarks)
{
    g_autofree char *name = parse_name(listed->name);
    const IoSnapshot *known = name ? io_snapshots_find(record, name, NULL) : NULL;
    const IoSnapshotDisk *recorded = known ? io_snapshot_disk(known, disk->target) : NULL;
    if (!name || (recorded && g_str_equal(dk_rbd_name(recorded), listed->name)))
        return;
    if (!known && is_on_all_disks(disks, listed->name))
        insert(record, disks, name, listed);
    else
        g_string_append_printf(remarks, "%s@%s stays in Ceph, but is not added to the list: %s\n", disk->name,
            listed->name, known ? "another snapshot has its name" : "some of the VM's disks do not have it");
}

void dk_rbd_add_missing(IoSnapshots *record, const GArray *disks, GString *remarks)
{
    for (guint i = 0; i < disks->len; i++) {
        const DkRbdDisk *one = &g_array_index(disks, DkRbdDisk, i);
        for (guint j = 0; j < one->listed->len; j++)
            add_if_missing(record, disks, one->disk, &g_array_index(one->listed, DkRbdListed, j), remarks);
    }
}
