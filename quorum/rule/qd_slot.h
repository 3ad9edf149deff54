/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_slot - the on-disk format of a quorum disk: a label, and for each node a slot that only this node writes. Pure.
 *
 * Blocks have QD_BLOCK_BYTES, the largest sector size of disks. A record fills the first QD_RECORD_BYTES, which every
 * disk writes atomically, and ends with a CRC-32C in case a disk does not. Little-endian. Block 0 is the label, and
 * block N the slot of the node with corosync's nodeid N. A released layout stays readable: a new one gets a new
 * QD_LAYOUT.
 */
#ifndef QD_SLOT_H
#define QD_SLOT_H

#include <glib.h>

#define QD_BLOCK_BYTES 4096u
#define QD_RECORD_BYTES 512u
#define QD_NODES_MAX 32u /* nodeids 1..32 */
#define QD_DISK_BYTES ((gsize)QD_BLOCK_BYTES * (1u + QD_NODES_MAX))
#define QD_LAYOUT 1u
#define QD_NAME_MAX 64u /* of a cluster, as hactl init takes it */

/* A set of nodeids: nodeid N is bit N - 1. */
typedef guint32 QdNodes;
#define QD_NODE(id) ((QdNodes)1u << ((id)-1u))

/* corosync's ring: two partitions never have the same. */
typedef struct {
    guint32 node_id;
    guint64 seq;
} QdRing;

static inline gboolean qd_ring_equal(QdRing a, QdRing b)
{
    return a.node_id == b.node_id && a.seq == b.seq;
}

typedef struct {
    guint64 generation; /* of the disk: 1, and one more whenever it is written over for a cluster again */
    char cluster[QD_NAME_MAX + 1];
} QdLabel;

typedef struct {
    guint64 generation;  /* the label's, when the writer started */
    guint32 node_id;     /* whose slot it is */
    guint64 incarnation; /* one daemon's life; random, never 0 */
    guint64 boot;        /* the writer's boot; random */
    guint64 seq;         /* counts this incarnation's writes, from 1 */
    gint64 written_ms;   /* CLOCK_BOOTTIME of the writer: just before it wrote */
    guint32 lease_ms; /* after so much silence the writer's vote has ended for certain; 0: it has none, and is gone */
    QdRing ring;      /* as the writer knows it */
    QdNodes members;  /* of the ring */
    guint32 weight;   /* what is at stake on the writer's host; the heavier half wins */
    guint64 claim;    /* a number never used before, when the writer wants the disk's vote; else 0 */
    gboolean holds;   /* it has it, by this claim */
    guint64 acks[QD_NODES_MAX]; /* [id - 1]: the claim of that node to which the writer has given way; 0: none */
} QdSlot;

typedef enum {
    QD_BLOCK_OK,
    QD_BLOCK_EMPTY,  /* zeros */
    QD_BLOCK_NOISE,  /* somebody else's data, or half of a write */
    QD_BLOCK_LAYOUT, /* hactl's, of a layout that this version does not know */
} QdBlock;

/** qd_label_encode, qd_slot_encode - @ret_block: QD_BLOCK_BYTES. */
void qd_label_encode(const QdLabel *label, guint8 *ret_block);
void qd_slot_encode(const QdSlot *slot, guint8 *ret_block);

/** qd_label_decode, qd_slot_decode - @block: QD_BLOCK_BYTES. The output is set only on QD_BLOCK_OK. */
QdBlock qd_label_decode(const guint8 *block, QdLabel *ret_label);
QdBlock qd_slot_decode(const guint8 *block, QdSlot *ret_slot);

/** qd_block_digest - a number that changes with the record, whatever it holds. @block: QD_BLOCK_BYTES. */
guint32 qd_block_digest(const guint8 *block);

/** qd_crc - CRC-32C. */
guint32 qd_crc(const guint8 *bytes, gsize len);

#endif
