/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_snapshot_work - common code of the operations in dk_snapshot.h: read the VM's definition and disks, and write the
 * definition. */
#ifndef DK_SNAPSHOT_WORK_H
#define DK_SNAPSHOT_WORK_H

#include "agent/disk/dk_host.h"
#include "agent/disk/dk_plan.h"
#include "agent/disk/dk_snapshot.h"
#include "agent/disk/dk_snapshot_rule.h"
#include "agent/image/io_lineage.h"

typedef struct {
    const DkSnapshotOrder *order;
    char *typed; /* the VM's name, for commands */
    DkNext next;
    char *xml;           /* the definition in the CIB */
    HaNeeds *needs;      /* of @xml */
    IoSnapshots *record; /* of @xml, with the changes that are yet to be written */
    GHashTable *chains;  /* target -> GStrv: likewise, for io_snapshots_set_chain */
    GHashTable *formats; /* target -> char*: of the tops in @chains whose format changes */
    GHashTable *others;  /* target -> the <disk> of a new top that is no file */
    char *genid;         /* nullable: likewise, a new VM generation ID */
    IoLineage *before;   /* nullable: the images as dk_work_check_current found them */
    gboolean uncertain;  /* a write failed, and may have been made all the same */
    /* Only if the VM is running: */
    DkHost host;
    char *live;         /* its XML at the last look */
    gint64 domain_id;   /* tells this run of the VM from a later one */
    gboolean unchanged; /* it runs with its definition: no change is waiting for a restart */
} DkWork;

/** dk_work_open - @work: zeroed; to be cleared also after a failure. */
gboolean dk_work_open(DkWork *work, const DkSnapshotOrder *order, GError **error);
void dk_work_clear(DkWork *work);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DkWork, dk_work_clear)

/** dk_work_find - the snapshot that the order names. @ret_index: nullable. Returns: borrowed. */
IoSnapshot *dk_work_find(const DkWork *work, guint *ret_index, GError **error);

/** dk_work_look - refresh work->live; waits for a libvirt that is restarting. Returns: FALSE if this run of the VM has
 * ended. Always TRUE for a stopped VM. */
gboolean dk_work_look(DkWork *work, GError **error);
/** dk_work_check - the same, and is the VM still held? */
gboolean dk_work_check(DkWork *work, GError **error);

/** dk_work_check_defined - dk_snapshot_check_defined of that disk. */
gboolean dk_work_check_defined(const DkWork *work, const char *target, GError **error);
/** dk_work_check_current - does the definition lead to the newest data? */
gboolean dk_work_check_current(DkWork *work, GError **error);
/** dk_work_check_other_vms - does no other VM need the file @path? */
gboolean dk_work_check_other_vms(const DkWork *work, const char *path, GError **error);
/** dk_work_check_unused - does no other VM or image need the file @path? After dk_work_check_current. */
gboolean dk_work_check_unused(const DkWork *work, const char *path, GError **error);

/** dk_work_chain - the chain that the VM uses, or would start with. Returns: (transfer full). */
GPtrArray *dk_work_chain(const DkWork *work, const char *target, GError **error);

/** dk_work_set_top - from the next write on, the disk is @path, and the headers say what is below it. */
void dk_work_set_top(DkWork *work, const char *target, const char *path);
/** dk_work_preview - Returns: (transfer full) the definition that would be written. */
char *dk_work_preview(const DkWork *work);

/** dk_work_write - write work->record and work->chains to the CIB in one step, as long as the VM has not been started
 * anew. Somebody else's changes to other parts of the definition are kept. */
gboolean dk_work_write(DkWork *work, GError **error);
/** dk_work_write_leaving - the same for a write that takes an overlay away. It also fails if the VM is restarted, and
 * so uses that overlay, while the write is on its way. */
gboolean dk_work_write_leaving(DkWork *work, GError **error);

/** dk_work_mark - tell the running domain which definition it now runs with (io_definition_mark.h). hactld compares
 * with that one when it follows the disks. */
void dk_work_mark(DkWork *work);

/** dk_work_add_overlay - dk_chain_add_overlay, after the cluster has been told of the file. */
char *dk_work_add_overlay(const DkWork *work, const char *image, gboolean bitmaps, GError **error);
/** dk_work_discard - delete overlays that the CIB has never named. @files: char*. */
void dk_work_discard(const DkWork *work, const GPtrArray *files);
/** dk_work_sweep - delete the files of record->leftovers, and empty that list. One that is in use is kept, with a
 * remark. */
gboolean dk_work_sweep(DkWork *work, GError **error);

#endif
