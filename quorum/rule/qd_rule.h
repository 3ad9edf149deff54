/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_rule - decide which partition gets the quorum disk's vote. Pure: no clock, no I/O. docs/internals/quorum-disk.md
 * describes the algorithm, and why it is safe.
 *
 * Only a partition with exactly half of the nodes needs the disk. Its nodes write a claim into their slots. Each node
 * outside the partition either yields to the claim in its own slot, after it has lost quorum in corosync, or has not
 * written for so long that it cannot have quorum. A node works in rounds: it writes its own slot, then reads all slots.
 * At most one round is in progress, and none begins before the previous round's I/O has completed or failed.
 *
 *     qd_rule_begin() until it says what to do, then for ever:
 *     qd_rule_ring(), qd_rule_lost()      as corosync says it
 *     qd_rule_prepare() -> write, read -> qd_rule_round()
 *     qd_rule_vote() -> corosync
 *
 * Times are milliseconds of a single clock that keeps running while the host is suspended, and never go back.
 */
#ifndef QD_RULE_H
#define QD_RULE_H

#include "quorum/rule/qd_slot.h"

typedef struct {
    guint32 interval_ms; /* from the beginning of a round to that of the next */
    guint32 fresh_ms;    /* so long after a round's beginning corosync may be told yes */
    guint32 hold_ms;     /* the same for who holds the disk's vote: others wait longer then */
    guint32 end_ms;      /* after the last yes corosync counts it no longer than this */
    guint32 settle_ms;   /* after a new ring here, the others have noticed within this */
} QdTimes;

/** qd_times - the times that belong to corosync's quorum.device.timeout and sync_timeout, both above 0. */
QdTimes qd_times(guint32 timeout_ms, guint32 sync_timeout_ms);

/** qd_times_lease - the silence after which a node that wrote its slot has no vote. @holds: the disk's vote was its. */
guint32 qd_times_lease(const QdTimes *times, gboolean holds);

typedef struct {
    QdBlock block;
    guint32 digest; /* qd_block_digest */
    QdSlot slot;    /* of a block that is QD_BLOCK_OK */
} QdSight;

typedef struct {
    QdSight before;              /* this node's slot, as it was found before it was written */
    QdSight nodes[QD_NODES_MAX]; /* [id - 1]; all slots, read after this node's was written */
} QdView;

typedef struct {
    QdTimes times;
    guint32 node_id;     /* this node, 1..QD_NODES_MAX */
    QdNodes nodes;       /* all that corosync.conf names, this one among them */
    guint64 generation;  /* of the disk's label */
    guint64 incarnation; /* random, not 0 */
    guint64 boot;        /* the same for all daemons since the host's boot */
} QdSelf;

typedef enum {
    QD_VOTE_SILENT, /* tell corosync nothing: it waits, or forgets the device */
    QD_VOTE_NO,
    QD_VOTE_YES, /* no later than until_ms */
} QdVote;

typedef struct {
    QdSight sight;
    gint64 since_ms; /* the slot has been as it is since then, or longer */
    gboolean silent; /* its node has no vote, and can get none before it has read this node's slot */
} QdOther;

typedef struct {
    QdSelf self;
    gboolean watching;
    QdSlot former; /* what this node's slot held at the start; seq 0: nothing that counts */

    gboolean has_ring;
    QdRing ring;
    QdNodes members;
    gint64 ring_ms;
    gboolean lost; /* corosync takes this node for not quorate, in this ring */

    guint32 weight;
    guint64 last_claim;
    guint64 claim;
    gboolean holds;
    gboolean yields;
    gint64 until_ms; /* what is known is good until then */
    QdSlot own;      /* the slot that was prepared last */
    QdOther others[QD_NODES_MAX];
} QdRule;

void qd_rule_init(QdRule *rule, const QdSelf *self);

typedef enum {
    QD_BEGIN_GO,
    QD_BEGIN_WATCH,  /* ask again with the slot as it is an interval later */
    QD_BEGIN_TWIN,   /* another host writes this slot: two hosts have one nodeid */
    QD_BEGIN_FUTURE, /* the slot is of a later generation than the label: the disk was restored from a copy */
} QdBegin;

/**
 * qd_rule_begin - may this node write its slot? A daemon that was started again on the same boot goes on at once.
 * @own: this node's slot, read after no former daemon of this host can write any more.
 */
QdBegin qd_rule_begin(QdRule *rule, gint64 now_ms, const QdSight *own);

/** qd_rule_ring - corosync has a new ring; each is told, in their order. @members: this node among them. */
void qd_rule_ring(QdRule *rule, gint64 now_ms, QdRing ring, QdNodes members);

/** qd_rule_lost - corosync takes this node for not quorate. @ring: the one for which it says so. */
void qd_rule_lost(QdRule *rule, QdRing ring);

/** qd_rule_weigh - what is at stake on this host. Heeded only while the disk decides nothing, so that all see the same.
 */
void qd_rule_weigh(QdRule *rule, guint32 weight);

/** qd_rule_prepare - the slot to write in the round that begins at @now_ms. */
void qd_rule_prepare(QdRule *rule, gint64 now_ms, QdSlot *ret_slot);

typedef enum {
    QD_ROUND_OK,
    QD_ROUND_LATE, /* it took too long: nothing is known from it */
    QD_ROUND_LOST, /* the disk said that it wrote, and did not */
    QD_ROUND_TWIN, /* somebody else wrote this node's slot */
} QdRound;

/**
 * qd_rule_round - a round is over, well.
 * @begun_ms: as given to qd_rule_prepare.
 */
QdRound qd_rule_round(QdRule *rule, gint64 begun_ms, gint64 now_ms, const QdView *view);

/** qd_rule_vote - what to tell corosync now. A yes has to reach it by rule->until_ms. */
QdVote qd_rule_vote(QdRule *rule, gint64 now_ms);

/** qd_rule_hurries - has something changed that the others wait for? Then the next round is due at once. */
gboolean qd_rule_hurries(const QdRule *rule);

/** qd_rule_farewell - the last slot, for after corosync has forgotten the device: the others need not wait. */
void qd_rule_farewell(QdRule *rule, gint64 now_ms, QdSlot *ret_slot);

#endif
