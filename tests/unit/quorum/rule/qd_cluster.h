/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_cluster - a simulated cluster in one process with one clock: hosts with corosync's votequorum, which counts as in
 * its 3.1.7 sources, and a shared disk. The voting rule is the real code; the rest of a host imitates hactl-qdiskd.
 */
#ifndef QD_CLUSTER_H
#define QD_CLUSTER_H

#include "quorum/rule/qd_rule.h"

#define QC_TIMEOUT_MS 1200u
#define QC_SYNC_MS 3300u
#define QC_TOKEN_MS 1500
#define QC_DETECT_MS 3300 /* token + consensus */
#define QC_STEP_MS 5
#define QC_NEWS 64

typedef enum {
    QC_DISK_WELL,
    QC_DISK_FAILS, /* errors at once */
    QC_DISK_HANGS, /* nothing returns until it is well again; then the write lands */
} QcDisk;

typedef struct {
    /* the host */
    gboolean on;
    guint64 boot;
    gint64 frozen_until; /* the daemon's */
    QcDisk disk;
    /* corosync */
    QdRing ring;
    QdNodes members;
    gboolean quorate, alive, cast, waits;
    gboolean
        stuck;    /* it waits for a vote, and did so in the ring before: its old word on quorum is no more than that */
    gint64 timer; /* 0: none */
    /* the ring to come */
    gint64 next_ms; /* 0: none */
    QdRing next_ring;
    QdNodes next_members;
    /* the daemon */
    gboolean runs, begun;
    gint64 start_ms; /* when it is started again */
    guint64 incarnation;
    QdRule rule;
    struct {
        QdRing ring;
        QdNodes members;
    } news[QC_NEWS]; /* corosync's notifications that the daemon has not read yet */
    guint n_news;
    gint64 round_ms, read_ms, next_round_ms; /* a round: begun, over; 0: none under way */
    gboolean written, lie, tear;
    guint8 block[QD_BLOCK_BYTES];
    QdSight before;
    gint64 kill_ms; /* the dead man's timer; 0: off */
    gint64 poll_ms; /* a yes on its way to corosync arrives; 0: none */
    QdRing poll_ring;
    guint twins;
} QcHost;

typedef struct {
    gint64 now_ms;
    guint n;
    QcHost hosts[8];
    guint part[8];   /* hosts with the same number hear each other */
    QdSight disk[8]; /* what each slot's block is read as */
    guint64 random, rings;
    guint latency_ms;      /* of one I/O, at most */
    gboolean no_kill;      /* a seeded error: without the dead man's timer */
    guint32 lease_cut_ms;  /* a seeded error: leases that end too early */
    guint faults_permille; /* of rounds: lost and torn writes */
    char broken[256]; /* the first moment at which the disk's vote was worth something to one side while another was
                         quorate */
} QcCluster;

/** qc_new - @n hosts, all on, in one ring since long ago. Returns: (transfer full), g_free. */
QcCluster *qc_new(guint n, guint64 seed);

/** qc_run - let @ms go by. */
void qc_run(QcCluster *cluster, gint64 ms);

guint64 qc_random(QcCluster *cluster, guint64 below);

/** qc_parts - who hears whom: a digit a host, "12" cuts two hosts apart. */
void qc_parts(QcCluster *cluster, const char *parts);
void qc_power(QcCluster *cluster, guint host, gboolean on);
void qc_kill(QcCluster *cluster, guint host, gint64 back_ms); /* the daemon; systemd starts it again after @back_ms */
void qc_freeze(QcCluster *cluster, guint host, gint64 ms);

/** qc_quorate - which hosts are, as a set of nodeids 1..n. */
QdNodes qc_quorate(const QcCluster *cluster);

#endif
