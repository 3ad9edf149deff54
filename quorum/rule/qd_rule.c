/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum/rule/qd_rule.h"

#define HOLD_MS 30000u /* a path of the storage may fail over while one host is alone */

/* ---- times ---- */

/*
 * A host loses its power, and the other may take the disk's vote after fresh + end. It learns of the loss after
 * corosync's token + consensus, and then corosync waits for at most sync_timeout. So fresh + timeout + a margin + a
 * round, 9/4 of timeout, have to fit into token + consensus, or the survivor would lose its quorum for a moment.
 */
QdTimes qd_times(guint32 timeout_ms, guint32 sync_timeout_ms)
{
    guint32 quarter = MAX(timeout_ms / 4, 1);
    return (QdTimes){
        .interval_ms = quarter,
        .fresh_ms = 3 * quarter,
        .hold_ms = MAX(HOLD_MS, 3 * quarter),
        .end_ms = timeout_ms + sync_timeout_ms + quarter,
        .settle_ms = 6 * quarter,
    };
}

guint32 qd_times_lease(const QdTimes *times, gboolean holds)
{
    return (holds ? times->hold_ms : times->fresh_ms) + times->end_ms;
}

/* ---- the ring ---- */

typedef enum {
    MINORITY,
    HALF,
    MAJORITY,
} Part;

static guint count(QdNodes nodes)
{
    return (guint)__builtin_popcount(nodes);
}

static Part part_of(const QdRule *rule)
{
    guint twice = 2 * count(rule->members & rule->self.nodes), all = count(rule->self.nodes);
    return twice > all ? MAJORITY : twice == all ? HALF : MINORITY;
}

static QdNodes outside(const QdRule *rule)
{
    return rule->self.nodes & ~rule->members;
}

static void claim_anew(QdRule *rule)
{
    if (++rule->last_claim == 0)
        rule->last_claim = 1;
    rule->claim = rule->last_claim;
}

static void drop(QdRule *rule)
{
    rule->claim = 0;
    rule->holds = FALSE;
}

/* Who was silent for too long may have been counted out: nothing that it had is its any more. */
static void expire(QdRule *rule, gint64 now_ms)
{
    if (now_ms > rule->until_ms)
        drop(rule);
}

/* Killed and started again within its own time, a node still holds what its slot says: nobody could take it. */
static void resume(QdRule *rule, gint64 now_ms)
{
    const QdSlot *former = &rule->former;
    gint64 until_ms = former->written_ms + former->lease_ms - rule->self.times.end_ms;
    if (former->seq == 0 || !former->holds || !qd_ring_equal(former->ring, rule->ring) ||
        former->members != rule->members || now_ms > until_ms)
        return;
    rule->claim = former->claim;
    rule->holds = TRUE;
    rule->until_ms = until_ms;
}

void qd_rule_ring(QdRule *rule, gint64 now_ms, QdRing ring, QdNodes members)
{
    expire(rule, now_ms);
    if (rule->has_ring && qd_ring_equal(ring, rule->ring))
        return;
    /* Who was alone and still is missed no majority: one without it there can't be. Others may have come and gone. */
    if (members != rule->members || members != QD_NODE(rule->self.node_id))
        drop(rule);
    rule->ring = ring;
    rule->members = members;
    rule->ring_ms = now_ms;
    rule->lost = FALSE;
    if (!rule->has_ring)
        resume(rule, now_ms);
    rule->has_ring = TRUE;
    rule->yields = part_of(rule) == MINORITY;
    if (part_of(rule) == HALF && rule->claim == 0)
        claim_anew(rule);
}

void qd_rule_lost(QdRule *rule, QdRing ring)
{
    if (rule->has_ring && qd_ring_equal(ring, rule->ring))
        rule->lost = TRUE;
}

void qd_rule_weigh(QdRule *rule, guint32 weight)
{
    if (rule->has_ring && part_of(rule) == MAJORITY)
        rule->weight = weight;
}

/* ---- the beginning ---- */

void qd_rule_init(QdRule *rule, const QdSelf *self)
{
    g_assert(self->node_id >= 1 && self->node_id <= QD_NODES_MAX && (self->nodes & QD_NODE(self->node_id)));
    g_assert(self->incarnation != 0);
    *rule = (QdRule){.self = *self, .last_claim = self->incarnation, .until_ms = G_MININT64};
}

QdBegin qd_rule_begin(QdRule *rule, gint64 now_ms, const QdSight *own)
{
    QdOther *slot = &rule->others[rule->self.node_id - 1];
    if (own->block == QD_BLOCK_OK && own->slot.generation > rule->self.generation)
        return QD_BEGIN_FUTURE;
    if (own->block != QD_BLOCK_OK || own->slot.lease_ms == 0 || own->slot.generation < rule->self.generation)
        return QD_BEGIN_GO;
    if (own->slot.boot == rule->self.boot) {
        rule->former = own->slot;
        return QD_BEGIN_GO;
    }
    if (!rule->watching) {
        rule->watching = TRUE;
        *slot = (QdOther){.sight = *own, .since_ms = now_ms};
        return QD_BEGIN_WATCH;
    }
    if (own->digest != slot->sight.digest)
        return QD_BEGIN_TWIN;
    return now_ms - slot->since_ms >= 4 * (gint64)rule->self.times.interval_ms ? QD_BEGIN_GO : QD_BEGIN_WATCH;
}

/* ---- the others ---- */

static gboolean same_content(const QdSight *a, const QdSight *b)
{
    if (a->block != b->block || a->digest != b->digest)
        return FALSE;
    return a->block != QD_BLOCK_OK || (a->slot.incarnation == b->slot.incarnation && a->slot.seq == b->slot.seq);
}

/* Never written: no daemon ever voted there. Unreadable: it may have been anybody's. */
static gint64 lease_of(const QdRule *rule, const QdSight *sight)
{
    switch (sight->block) {
    case QD_BLOCK_OK:
        return sight->slot.lease_ms;
    case QD_BLOCK_EMPTY:
        return 0;
    case QD_BLOCK_NOISE:
    case QD_BLOCK_LAYOUT:
        break;
    }
    return qd_times_lease(&rule->self.times, TRUE);
}

/* The slot was as it is when the round began, so its node had no vote then; and this node's claim was written before.
 */
static void look(QdRule *rule, gint64 begun_ms, gint64 now_ms, const QdView *view)
{
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        QdOther *other = &rule->others[i];
        if (other->since_ms == 0 || !same_content(&other->sight, &view->nodes[i]))
            *other = (QdOther){.sight = view->nodes[i], .since_ms = now_ms};
        other->silent = begun_ms - other->since_ms >= lease_of(rule, &other->sight);
    }
}

static guint64 weight_of(const QdRule *rule, QdNodes nodes)
{
    guint64 sum = 0;
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        if (!(nodes & ((QdNodes)1 << i)))
            continue;
        const QdSight *sight = &rule->others[i].sight;
        if (i + 1 == rule->self.node_id)
            sum += rule->weight;
        else if (sight->block == QD_BLOCK_OK)
            sum += sight->slot.weight;
    }
    return sum;
}

/* Both halves compare the same numbers, so one of them gives way. */
static gboolean outweighs(const QdRule *rule, QdNodes theirs)
{
    guint64 own = weight_of(rule, rule->members), other = weight_of(rule, theirs);
    if (own != other)
        return other > own;
    return __builtin_ctz(theirs) < __builtin_ctz(rule->members);
}

static gboolean is_outweighed(const QdRule *rule)
{
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        const QdOther *other = &rule->others[i];
        const QdSlot *slot = &other->sight.slot;
        if (!(outside(rule) & ((QdNodes)1 << i)) || other->sight.block != QD_BLOCK_OK || other->silent ||
            slot->claim == 0)
            continue;
        QdNodes theirs = slot->members & ~rule->members;
        if (slot->holds || (theirs && outweighs(rule, theirs)))
            return TRUE;
    }
    return FALSE;
}

/* Can no node outside have quorum, now or before it has read this claim? */
static gboolean is_free(const QdRule *rule, gint64 begun_ms)
{
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        const QdOther *other = &rule->others[i];
        if (!(outside(rule) & ((QdNodes)1 << i)))
            continue;
        if (other->sight.block == QD_BLOCK_OK && other->sight.slot.acks[rule->self.node_id - 1] == rule->claim)
            continue;
        if (!other->silent || begun_ms < rule->ring_ms + rule->self.times.settle_ms)
            return FALSE;
    }
    return TRUE;
}

/* ---- a round ---- */

void qd_rule_prepare(QdRule *rule, gint64 now_ms, QdSlot *ret_slot)
{
    expire(rule, now_ms);
    QdSlot *own = &rule->own;
    *own = (QdSlot){
        .generation = rule->self.generation,
        .node_id = rule->self.node_id,
        .incarnation = rule->self.incarnation,
        .boot = rule->self.boot,
        .seq = own->seq + 1,
        .written_ms = now_ms,
        .lease_ms = qd_times_lease(&rule->self.times, rule->holds),
        .ring = rule->ring,
        .members = rule->members,
        .weight = rule->weight,
        .claim = rule->claim,
        .holds = rule->holds,
    };
    /* To give way is a promise: this node has no quorum, and no claim by which it could get it. */
    if (rule->yields && rule->lost && rule->claim == 0)
        for (guint i = 0; i < QD_NODES_MAX; i++)
            if ((outside(rule) & ((QdNodes)1 << i)) && rule->others[i].sight.block == QD_BLOCK_OK)
                own->acks[i] = rule->others[i].sight.slot.claim;
    *ret_slot = *own;
}

static void decide(QdRule *rule, gint64 begun_ms)
{
    Part part = part_of(rule);
    if (part != HALF) {
        drop(rule);
        rule->yields = part == MINORITY;
        return;
    }
    if (rule->holds)
        return;
    rule->yields = is_outweighed(rule);
    if (rule->yields) {
        drop(rule);
    } else if (rule->claim == 0) {
        claim_anew(rule);
    } else if (rule->own.claim == rule->claim && is_free(rule, begun_ms)) {
        rule->holds = TRUE;
        rule->lost = FALSE;
    }
}

/* A daemon of another boot that writes now, after this one has begun: so it runs on another host. */
static gboolean is_twin(const QdRule *rule, const QdSight *mine)
{
    return rule->own.seq > 1 && mine->block == QD_BLOCK_OK && mine->slot.boot != rule->self.boot;
}

QdRound qd_rule_round(QdRule *rule, gint64 begun_ms, gint64 now_ms, const QdView *view)
{
    const QdSight *mine = &view->nodes[rule->self.node_id - 1];
    expire(rule, now_ms);
    if (is_twin(rule, &view->before) || is_twin(rule, mine))
        return QD_ROUND_TWIN;
    if (mine->block != QD_BLOCK_OK || mine->slot.incarnation != rule->self.incarnation ||
        mine->slot.seq != rule->own.seq)
        return QD_ROUND_LOST;
    look(rule, begun_ms, now_ms, view);
    gint64 until_ms = begun_ms + rule->own.lease_ms - rule->self.times.end_ms;
    if (now_ms > until_ms)
        return QD_ROUND_LATE;
    rule->until_ms = until_ms;
    if (rule->has_ring)
        decide(rule, begun_ms);
    return QD_ROUND_OK;
}

/* ---- what follows ---- */

QdVote qd_rule_vote(QdRule *rule, gint64 now_ms)
{
    expire(rule, now_ms);
    if (!rule->has_ring)
        return QD_VOTE_SILENT;
    if (now_ms <= rule->until_ms && (rule->holds || part_of(rule) == MAJORITY))
        return QD_VOTE_YES;
    return rule->yields ? QD_VOTE_NO : QD_VOTE_SILENT;
}

gboolean qd_rule_hurries(const QdRule *rule)
{
    const QdSlot *own = &rule->own;
    if (!rule->has_ring || part_of(rule) == MAJORITY)
        return FALSE;
    if (own->claim != rule->claim || own->holds != rule->holds || !qd_ring_equal(own->ring, rule->ring))
        return TRUE;
    if (!rule->yields || !rule->lost)
        return FALSE;
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        const QdSight *sight = &rule->others[i].sight;
        if ((outside(rule) & ((QdNodes)1 << i)) && sight->block == QD_BLOCK_OK && sight->slot.claim != own->acks[i])
            return TRUE;
    }
    return FALSE;
}

void qd_rule_farewell(QdRule *rule, gint64 now_ms, QdSlot *ret_slot)
{
    drop(rule);
    rule->yields = FALSE;
    qd_rule_prepare(rule, now_ms, ret_slot);
    ret_slot->lease_ms = 0;
}
