/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_snapshot - create, revert to and delete a VM's snapshots (io_snapshots.h): on the VM's host, or on any host if
 * the VM is stopped. The caller holds the VM.
 *
 * The process or its host may die at any moment. The definition in the CIB then still leads to every acknowledged
 * write, and dk_snapshot_delete finishes what was begun. docs/internals/storage.md, "Snapshots", gives the reasons.
 * All errors are of DK_COPY_ERROR; after DK_COPY_ERROR_REFUSED and DK_COPY_ERROR_UNKNOWN nothing has changed.
 */
#ifndef DK_SNAPSHOT_H
#define DK_SNAPSHOT_H

#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_copy.h"
#include "agent/state/hk_places.h"

/* The cluster. Each function gets @data. */
typedef struct {
    /* The VM's definition in the CIB. @ret_xml: (transfer full). */
    gboolean (*read)(gpointer data, DkNext *ret_next, char **ret_xml, GError **error);
    /* Give every host this definition. */
    gboolean (*publish)(gpointer data, const char *xml, GError **error);
    /* As dk_cib_define. Only DK_COPY_ERROR_UNKNOWN means that nothing was written. */
    gboolean (*define)(gpointer data, const DkNext *next, const char *hash, GError **error);
    /* Is the VM still held, and where it was? */
    gboolean (*check)(gpointer data, GError **error);
    /* Make the firmware state of the snapshot @name, in the definition @hash, the VM's current one. */
    gboolean (*restore_firmware)(gpointer data, const char *hash, const char *name, GError **error);
    void (*progress)(gpointer data, const char *text);
    gboolean (*is_shared)(const char *path);
    /* The images that the other VMs use or are based on. Returns: borrowed. */
    const HkPlaces *(*others)(gpointer data, GError **error);
    /* Stop the running VM for a revert. */
    gboolean (*stop)(gpointer data, GError **error);
    /* Have all hosts record @entries of io_former.h. */
    gboolean (*record_former)(const char *uuid, const char *const *entries, GError **error);
    /* No definition names this overlay yet, so an interruption would leave it behind. */
    gboolean (*will_create)(gpointer data, const char *path, GError **error);
    gpointer data;
} DkSnapshotCluster;

typedef struct {
    const DkSnapshotCluster *cluster;
    const char *vm, *name;
    gboolean running; /* the VM is on this host; otherwise it is stopped */
    GString *remarks; /* gets what the admin should know, a line each */
} DkSnapshotOrder;

/** dk_snapshot_create - @description: nullable. @freeze: ask the guest's agent. @ret_frozen: it did freeze. */
gboolean dk_snapshot_create(
    const DkSnapshotOrder *order, const char *description, gboolean freeze, gboolean *ret_frozen, GError **error);

/** dk_snapshot_delete - merge its overlays into its images. */
gboolean dk_snapshot_delete(const DkSnapshotOrder *order, GError **error);
/** dk_snapshot_forget - remove it from the record, and touch no image. */
gboolean dk_snapshot_forget(const DkSnapshotOrder *order, GError **error);

/** dk_snapshot_revert - stop the VM, and put it on new overlays. @later_max: how many later snapshots may be deleted.
 */
gboolean dk_snapshot_revert(const DkSnapshotOrder *order, guint later_max, GError **error);

/** dk_snapshot_rescan - bring the definition up to date with the storage; order->name is not used.
 * @use: nullable: the admin says that this file has a disk's newest data. That is recorded even if the rescan is then
 * refused for another disk. Returns: (transfer full) the result, for the admin. */
char *dk_snapshot_rescan(const DkSnapshotOrder *order, const char *use, GError **error);

#endif
