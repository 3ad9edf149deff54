/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_hang - a VM whose disk requests no longer complete, on a pool that its host has lost. Pure.
 *
 * Hard NFS mounts, RBD, iSCSI and queueing multipath return no error, so QEMU never pauses such a VM. Its host finds
 * out (agent/io/storage/io_stall.h) and reports a fact: the id HA_HANG, the VM as subject, the pool as text. Hosts of
 * earlier versions report none. While the probe hangs, HaReportStorage.good_age_ms also restarts when data moves
 * (ha_flow.h). Source: docs/storage.md, "When a host loses a pool".
 */
#ifndef HA_HANG_H
#define HA_HANG_H

#include "agent/core/model/ha_view.h"
#include "agent/core/util/ha_wording.h"

#define HA_HANG "storage-hangs" /* also the id of the row in ha_ground_rows.h */
#define HA_HANG_STALL_MS 5000   /* no request has completed for at least this long when the fact appears */

/** ha_hang_needs - by the definition that @vm runs with, or else its next one. Returns: borrowed, nullable. */
const HaNeeds *ha_hang_needs(const HaView *view, const HaConfigVm *vm);

/** ha_hang_pool - the pool on which @vm hangs on @node (nullable). Returns: borrowed; NULL: it does not hang. */
const HaReportStorage *ha_hang_pool(const HaView *view, const char *vm, const char *node);

/** ha_hang_probe_hangs - has the last probe of @pool not returned? */
gboolean ha_hang_probe_hangs(const HaReportStorage *pool);

/**
 * ha_hang_saturated - a pool of @vm whose probe hangs on @node (nullable), although the host has just seen it make
 * progress (ha_flow.h). Storage that has begun to hang within HA_FLOW_WINDOW_MS looks the same.
 * Returns: borrowed, nullable.
 */
const HaReportStorage *ha_hang_saturated(const HaView *view, const HaConfigVm *vm, const char *node);

/**
 * ha_hang_outlives_qemu - can writes to the pool @key still be sent after QEMU has exited?
 *
 * They can where the host's kernel is the storage client. Its NFS client lets a killed process go, and repeats the
 * process's writes when the server answers again. Only fencing discards them.
 */
gboolean ha_hang_outlives_qemu(const char *key);

/** ha_hang_delay_ms - storage_loss_delay_s of @vm's group. */
gint64 ha_hang_delay_ms(const HaConfig *config, const HaConfigVm *vm);

/* ---- what hactld tells the resource agent: the file RUN_DIR/hung/ID, rewritten every second ---- */

#define HA_HANG_MARK_VALID_MS 15000 /* a mark that hactld has not renewed for this long says nothing */

typedef struct {
    gint64 written_ms; /* monotonic */
    gint64 due_ms;     /* monotonic: from then on a stop does not wait for the storage */
    gboolean outlives_qemu;
} HaHangMark;

/** ha_hang_mark_format - Returns: (transfer full). */
char *ha_hang_mark_format(const HaHangMark *mark);
/** ha_hang_mark_parse - Returns: FALSE when @text is no mark, or is too old at @now_ms. */
gboolean ha_hang_mark_parse(const char *text, gint64 now_ms, HaHangMark *ret_mark);

#endif
