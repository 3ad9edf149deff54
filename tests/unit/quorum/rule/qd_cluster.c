/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/quorum/rule/qd_cluster.h"

#include <string.h>

guint64 qc_random(QcCluster *cluster, guint64 below)
{
    cluster->random ^= cluster->random << 13;
    cluster->random ^= cluster->random >> 7;
    cluster->random ^= cluster->random << 17;
    return cluster->random % below;
}

static guint votes(QdNodes nodes)
{
    return (guint)__builtin_popcount(nodes);
}

/* ---- corosync's votequorum: one vote a host, one for the device ---- */

static void count(const QcCluster *cluster, QcHost *host)
{
    host->quorate = votes(host->members) + (host->cast ? 1 : 0) >= (cluster->n + 1) / 2 + 1;
}

static void activate(const QcCluster *cluster, QcHost *host)
{
    host->waits = host->stuck = FALSE;
    count(cluster, host);
}

static void notify(QcHost *host)
{
    g_assert(host->n_news < QC_NEWS);
    host->news[host->n_news].ring = host->ring;
    host->news[host->n_news++].members = host->members;
}

static void install_ring(QcCluster *cluster, QcHost *host)
{
    host->ring = host->next_ring;
    host->members = host->next_members;
    host->next_ms = 0;
    if (host->runs)
        notify(host);
    if (host->alive) {
        host->stuck = host->waits;
        host->waits = TRUE; /* the old word on quorum stands until the device has voted */
        host->timer = cluster->now_ms + QC_SYNC_MS;
    } else {
        activate(cluster, host);
    }
}

static void take_poll(QcCluster *cluster, QcHost *host, gboolean cast, QdRing ring)
{
    if (!qd_ring_equal(ring, host->ring))
        return;
    host->alive = TRUE;
    host->cast = cast;
    host->timer = cluster->now_ms + QC_TIMEOUT_MS;
    if (host->waits)
        activate(cluster, host);
    count(cluster, host);
}

static void step_corosync(QcCluster *cluster, QcHost *host)
{
    if (host->next_ms && cluster->now_ms >= host->next_ms)
        install_ring(cluster, host);
    if (host->timer && cluster->now_ms >= host->timer) {
        host->timer = 0;
        host->alive = host->cast = FALSE;
        activate(cluster, host);
    }
}

/*
 * Hosts that hear each other form a ring: at once where one comes, after token and consensus where one is gone. @cut:
 * the cable went, perhaps in one direction first, so that one side may know up to a token earlier.
 */
static void regroup(QcCluster *cluster, gboolean cut)
{
    for (guint part = 0; part < 10; part++) {
        QdNodes members = 0;
        gboolean loss = FALSE;
        for (guint i = 0; i < cluster->n; i++)
            if (cluster->hosts[i].on && cluster->part[i] == part)
                members |= QD_NODE(i + 1);
        gint64 pending = G_MAXINT64; /* whoever has lost its token does not wait anew for another change */
        for (guint i = 0; i < cluster->n; i++) {
            const QcHost *host = &cluster->hosts[i];
            if (!(members & QD_NODE(i + 1)))
                continue;
            loss |= (host->members & ~members) != 0;
            if (host->next_ms)
                pending = MIN(pending, host->next_ms);
        }
        QdRing ring = {part + 1, ++cluster->rings};
        gint64 at = cluster->now_ms + 20 + (gint64)qc_random(cluster, 200);
        if (loss)
            at += QC_DETECT_MS - (cut ? (gint64)qc_random(cluster, QC_TOKEN_MS) : 0);
        at = MIN(at, pending);
        for (guint i = 0; i < cluster->n; i++) {
            QcHost *host = &cluster->hosts[i];
            if (!(members & QD_NODE(i + 1)) || (host->next_ms ? host->next_members : host->members) == members)
                continue;
            host->next_ms = at + (gint64)qc_random(cluster, 10);
            host->next_ring = ring;
            host->next_members = members;
        }
    }
}

void qc_parts(QcCluster *cluster, const char *parts)
{
    g_assert(strlen(parts) == cluster->n);
    for (guint i = 0; i < cluster->n; i++)
        cluster->part[i] = (guint)(parts[i] - '0');
    regroup(cluster, TRUE);
}

/* ---- the disk ---- */

/* @torn: the disk lost its power in the middle of it. */
static QdSight land(const guint8 *block, gboolean torn)
{
    guint8 written[QD_BLOCK_BYTES] = {0};
    memcpy(written, block, torn ? QD_RECORD_BYTES / 4 : QD_BLOCK_BYTES);
    QdSight sight = {.digest = qd_block_digest(written)};
    sight.block = qd_slot_decode(written, &sight.slot);
    return sight;
}

static gint64 io_end(QcCluster *cluster)
{
    return cluster->now_ms + 1 + (gint64)qc_random(cluster, cluster->latency_ms);
}

/* ---- the daemon ---- */

static void start_daemon(QcCluster *cluster, guint i)
{
    QcHost *host = &cluster->hosts[i];
    QdSelf self = {.times = qd_times(QC_TIMEOUT_MS, QC_SYNC_MS),
        .node_id = i + 1,
        .nodes = (QdNodes)((1u << cluster->n) - 1),
        .generation = 1,
        .incarnation = ++host->incarnation * 1000000 + i + 1,
        .boot = host->boot};
    self.times.end_ms -= cluster->lease_cut_ms;
    qd_rule_init(&host->rule, &self);
    host->runs = TRUE;
    host->begun = FALSE;
    host->n_news = 0;
    notify(host);
    host->start_ms = host->kill_ms = host->poll_ms = host->round_ms = 0;
    host->next_round_ms = cluster->now_ms;
}

void qc_kill(QcCluster *cluster, guint i, gint64 back_ms)
{
    QcHost *host = &cluster->hosts[i];
    host->runs = FALSE;
    host->frozen_until = 0;
    host->start_ms = host->on ? cluster->now_ms + back_ms : 0;
}

void qc_freeze(QcCluster *cluster, guint i, gint64 ms)
{
    cluster->hosts[i].frozen_until = cluster->now_ms + ms;
}

void qc_power(QcCluster *cluster, guint i, gboolean on)
{
    QcHost *host = &cluster->hosts[i];
    if (host->on == on)
        return;
    if (!on) {
        qc_kill(cluster, i, 0);
        host->start_ms = 0;
        host->round_ms = 0;
    }
    host->on = on;
    host->quorate = host->alive = host->cast = host->waits = host->stuck = FALSE;
    host->timer = host->next_ms = 0;
    if (on) {
        host->boot++;
        host->members = QD_NODE(i + 1);
        host->ring = (QdRing){i + 1, ++cluster->rings};
        host->start_ms = cluster->now_ms + 500;
    }
    regroup(cluster, FALSE);
}

/* A write of a daemon that died while the disk hung is over before the next one may begin: it holds the lock until
 * then. */
static void end_io(QcCluster *cluster, QcHost *host, guint i)
{
    if (!host->round_ms || host->disk == QC_DISK_HANGS || cluster->now_ms < host->read_ms || !host->on)
        return;
    if (!host->written) { /* then it is read */
        host->written = TRUE;
        host->before = cluster->disk[i];
        if (!host->lie && host->disk == QC_DISK_WELL)
            cluster->disk[i] = land(host->block, host->tear);
        host->read_ms = io_end(cluster);
        return;
    }
    gint64 begun_ms = host->round_ms;
    if (host->runs && cluster->now_ms < host->frozen_until)
        return;
    host->round_ms = 0;
    if (!host->runs || host->disk == QC_DISK_FAILS)
        return;
    QdView view = {.before = host->before};
    for (guint k = 0; k < QD_NODES_MAX; k++)
        view.nodes[k] = k < cluster->n ? cluster->disk[k] : (QdSight){.block = QD_BLOCK_EMPTY};
    if (qd_rule_round(&host->rule, begun_ms, cluster->now_ms, &view) == QD_ROUND_TWIN)
        host->twins++;
}

static void begin_io(QcCluster *cluster, QcHost *host)
{
    if (host->round_ms || (cluster->now_ms < host->next_round_ms && !qd_rule_hurries(&host->rule)))
        return;
    QdSlot slot;
    qd_rule_prepare(&host->rule, cluster->now_ms, &slot);
    qd_slot_encode(&slot, host->block);
    host->round_ms = cluster->now_ms;
    host->next_round_ms = cluster->now_ms + host->rule.self.times.interval_ms;
    host->read_ms = io_end(cluster);
    host->written = FALSE;
    host->lie = qc_random(cluster, 1000) < cluster->faults_permille;
    host->tear = qc_random(cluster, 1000) < cluster->faults_permille;
}

/* The timer is set before the yes is sent, so it can't arrive later than that: a frozen process dies first. */
static void vote(QcCluster *cluster, QcHost *host)
{
    QdVote word = qd_rule_vote(&host->rule, cluster->now_ms);
    host->kill_ms = word == QD_VOTE_YES && !cluster->no_kill ? host->rule.until_ms : 0;
    if (word == QD_VOTE_NO)
        take_poll(cluster, host, FALSE, host->rule.ring);
    if (word == QD_VOTE_YES) {
        host->poll_ms = cluster->now_ms + 1;
        host->poll_ring = host->rule.ring;
    }
    if (!host->quorate && !host->waits)
        qd_rule_lost(&host->rule, host->ring);
}

static void step_daemon(QcCluster *cluster, guint i)
{
    QcHost *host = &cluster->hosts[i];
    end_io(cluster, host, i);
    if (!host->runs && host->start_ms && cluster->now_ms >= host->start_ms && !host->round_ms)
        start_daemon(cluster, i);
    if (host->runs && host->kill_ms && cluster->now_ms > host->kill_ms)
        qc_kill(cluster, i, 200);
    if (!host->runs || cluster->now_ms < host->frozen_until)
        return;
    if (host->poll_ms && cluster->now_ms >= host->poll_ms) {
        host->poll_ms = 0;
        take_poll(cluster, host, TRUE, host->poll_ring);
    }
    if (!host->begun) {
        if (host->disk != QC_DISK_WELL || qd_rule_begin(&host->rule, cluster->now_ms, &cluster->disk[i]) != QD_BEGIN_GO)
            return;
        host->begun = TRUE;
    }
    for (guint k = 0; k < host->n_news; k++)
        qd_rule_ring(&host->rule, cluster->now_ms, host->news[k].ring, host->news[k].members);
    host->n_news = 0;
    begin_io(cluster, host);
    if (!host->poll_ms)
        vote(cluster, host);
}

/* ---- the whole ---- */

QdNodes qc_quorate(const QcCluster *cluster)
{
    QdNodes quorate = 0;
    for (guint i = 0; i < cluster->n; i++)
        if (cluster->hosts[i].on && cluster->hosts[i].quorate)
            quorate |= QD_NODE(i + 1);
    return quorate;
}

/*
 * Where a host is quorate by the disk's vote, no host outside its partition is. Two exceptions are corosync's own: a
 * new majority does not wait until a host that it has left behind notices; and a host whose daemon is dead waits for
 * its vote anew in every ring, so that its old word on quorum outlives any bound while rings come and go. It does
 * nothing meanwhile.
 */
static void check(QcCluster *cluster)
{
    QdNodes quorate = qc_quorate(cluster);
    for (guint i = 0; i < cluster->n; i++) {
        const QcHost *host = &cluster->hosts[i];
        if (!(quorate & QD_NODE(i + 1)) || 2 * votes(host->members) != cluster->n || host->waits)
            continue;
        for (guint k = 0; k < cluster->n; k++) {
            const QcHost *other = &cluster->hosts[k];
            /* The newer ring has a majority, or is the one that this host enters just now. */
            gboolean newer = other->ring.seq > host->ring.seq &&
                             (2 * votes(other->members) > cluster->n || (other->members & QD_NODE(i + 1)));
            if (!(quorate & ~host->members & QD_NODE(k + 1)) || newer || other->stuck || *cluster->broken)
                continue;
            g_snprintf(cluster->broken, sizeof cluster->broken,
                "at %" G_GINT64_FORMAT " ms node %u is quorate by the disk with members %x, and node %u with %x",
                cluster->now_ms, i + 1, host->members, k + 1, other->members);
        }
    }
}

void qc_run(QcCluster *cluster, gint64 ms)
{
    for (gint64 end = cluster->now_ms + ms; cluster->now_ms < end;) {
        cluster->now_ms += QC_STEP_MS;
        for (guint i = 0; i < cluster->n; i++)
            if (cluster->hosts[i].on)
                step_corosync(cluster, &cluster->hosts[i]);
        for (guint i = 0; i < cluster->n; i++)
            if (cluster->hosts[i].on)
                step_daemon(cluster, i);
        check(cluster);
    }
}

QcCluster *qc_new(guint n, guint64 seed)
{
    QcCluster *cluster = g_new0(QcCluster, 1);
    cluster->n = n;
    cluster->now_ms = 1000000;
    cluster->random = seed * 2654435761u + 88172645463325252u;
    cluster->latency_ms = 20;
    cluster->rings = 1;
    for (guint i = 0; i < n; i++) {
        cluster->disk[i].block = QD_BLOCK_EMPTY;
        QcHost *host = &cluster->hosts[i];
        host->on = TRUE;
        host->boot = (i + 1) * 1000;
        host->ring = (QdRing){1, 1};
        host->members = (QdNodes)((1u << n) - 1);
        count(cluster, host);
        start_daemon(cluster, i);
    }
    qc_run(cluster, 3000);
    return cluster;
}
