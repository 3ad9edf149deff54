/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_corosync - the interface to corosync: read this node's configuration and membership, and cast the quorum device's
 * vote. A thin wrapper that makes no decisions.
 */
#ifndef QD_COROSYNC_H
#define QD_COROSYNC_H

#include "quorum/qd_disk.h"

#define QD_MODEL "hactl" /* quorum.device.model; any but "net" is left alone by corosync-qdevice */

typedef struct {
    char *cluster;
    guint32 node_id;
    QdNodes nodes;
    char names[QD_NODES_MAX][QD_NAME_MAX + 1];      /* [id - 1]; "?" without one */
    char *disk;                                     /* nullable: no quorum disk is configured */
    char *server;                                   /* nullable: no qnetd server is */
    guint32 timeout_ms, sync_timeout_ms, detect_ms; /* detect: token + consensus */
    gboolean waits_for_all; /* wait_for_all, set by hand: it holds until corosync's next start */
} QdConf;

void qd_conf_free(QdConf *conf);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(QdConf, qd_conf_free)

/** qd_conf_read - as the running corosync has it. Returns: (transfer full); NULL with QD_ERROR_AWAY or QD_ERROR_CONF.
 */
QdConf *qd_conf_read(GError **error);

typedef struct QdCorosync QdCorosync;

/* Called by qd_corosync_dispatch, in corosync's order. */
typedef struct {
    void (*ring)(QdRing ring, QdNodes members, gpointer data);
    void (*quorate)(gboolean quorate, gpointer data); /* in the ring that came last */
} QdCorosyncHandler;

/** qd_corosync_new - register the device and follow the ring. Returns: NULL with QD_ERROR_AWAY or QD_ERROR_CONF. */
QdCorosync *qd_corosync_new(const QdCorosyncHandler *handler, gpointer data, GError **error);

/** qd_corosync_free - @forget: corosync is to drop the device's vote; else it does so by itself, after the timeout. */
void qd_corosync_free(QdCorosync *corosync, gboolean forget);

int qd_corosync_fd(const QdCorosync *corosync);

/** qd_corosync_dispatch - Returns: FALSE when corosync is gone. */
gboolean qd_corosync_dispatch(QdCorosync *corosync, GError **error);

/** qd_corosync_vote - for @ring; of another, it is not counted, and no error. Returns: FALSE when corosync is gone. */
gboolean qd_corosync_vote(QdCorosync *corosync, gboolean yes, QdRing ring, GError **error);

typedef struct {
    gboolean quorate, alive, cast;
    guint votes, expected, needed;
} QdCount;

/** qd_corosync_count - how corosync counts this node's partition; needs no device. */
gboolean qd_corosync_count(guint32 node_id, QdCount *ret_count, GError **error);

#endif
