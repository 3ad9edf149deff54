/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum/rule/qd_slot.h"

#include <string.h>

#define MAGIC_LABEL "hactl quorum 1\n"
#define MAGIC_SLOT "hactl qd slot 1"
#define MAGIC_BYTES 16u /* with the final 0 */
#define CRC_AT (QD_RECORD_BYTES - 4u)

/* What four zero bits make of each remainder, by the polynomial 0x82f63b78 (Castagnoli's, reflected). */
static const guint32 nibbles[16] = {0x00000000u, 0x105ec76fu, 0x20bd8edeu, 0x30e349b1u, 0x417b1dbcu, 0x5125dad3u,
    0x61c69362u, 0x7198540du, 0x82f63b78u, 0x92a8fc17u, 0xa24bb5a6u, 0xb21572c9u, 0xc38d26c4u, 0xd3d3e1abu, 0xe330a81au,
    0xf36e6f75u};

guint32 qd_crc(const guint8 *bytes, gsize len)
{
    guint32 crc = ~0u;
    for (gsize i = 0; i < len; i++) {
        crc ^= bytes[i];
        crc = (crc >> 4) ^ nibbles[crc & 0xf];
        crc = (crc >> 4) ^ nibbles[crc & 0xf];
    }
    return ~crc;
}

guint32 qd_block_digest(const guint8 *block)
{
    return qd_crc(block, CRC_AT);
}

/* ---- fields, one after another ---- */

typedef struct {
    guint8 *at;
} Pen;

static void put(Pen *pen, guint64 value, guint bytes)
{
    for (guint i = 0; i < bytes; i++)
        *pen->at++ = (guint8)(value >> (8u * i));
}

typedef struct {
    const guint8 *at;
} Eye;

static guint64 get(Eye *eye, guint bytes)
{
    guint64 value = 0;
    for (guint i = 0; i < bytes; i++)
        value |= (guint64)*eye->at++ << (8u * i);
    return value;
}

static Pen begin(guint8 *block, const char *magic)
{
    memset(block, 0, QD_BLOCK_BYTES);
    memcpy(block, magic, strlen(magic) + 1);
    Pen pen = {block + MAGIC_BYTES};
    put(&pen, QD_LAYOUT, 4);
    return pen;
}

static void seal(guint8 *block)
{
    Pen pen = {block + CRC_AT};
    put(&pen, qd_crc(block, CRC_AT), 4);
}

static gboolean is_empty(const guint8 *block)
{
    return block[0] == 0 && memcmp(block, block + 1, QD_RECORD_BYTES - 1) == 0;
}

/* The magic and the layout's number are where they are in every layout; so is the CRC. */
static QdBlock open_block(const guint8 *block, const char *magic, Eye *ret_eye)
{
    if (is_empty(block))
        return QD_BLOCK_EMPTY;
    Eye crc = {block + CRC_AT}, eye = {block + MAGIC_BYTES};
    if (memcmp(block, magic, strlen(magic) + 1) != 0 || get(&crc, 4) != qd_crc(block, CRC_AT))
        return QD_BLOCK_NOISE;
    if (get(&eye, 4) != QD_LAYOUT)
        return QD_BLOCK_LAYOUT;
    *ret_eye = eye;
    return QD_BLOCK_OK;
}

/* ---- the label ---- */

void qd_label_encode(const QdLabel *label, guint8 *ret_block)
{
    Pen pen = begin(ret_block, MAGIC_LABEL);
    put(&pen, label->generation, 8);
    memcpy(pen.at, label->cluster, strnlen(label->cluster, QD_NAME_MAX));
    seal(ret_block);
}

QdBlock qd_label_decode(const guint8 *block, QdLabel *ret_label)
{
    Eye eye = {NULL};
    QdBlock found = open_block(block, MAGIC_LABEL, &eye);
    if (found != QD_BLOCK_OK)
        return found;
    ret_label->generation = get(&eye, 8);
    memcpy(ret_label->cluster, eye.at, QD_NAME_MAX);
    ret_label->cluster[QD_NAME_MAX] = '\0';
    return QD_BLOCK_OK;
}

/* ---- a slot ---- */

void qd_slot_encode(const QdSlot *slot, guint8 *ret_block)
{
    Pen pen = begin(ret_block, MAGIC_SLOT);
    put(&pen, slot->generation, 8);
    put(&pen, slot->node_id, 4);
    put(&pen, slot->incarnation, 8);
    put(&pen, slot->boot, 8);
    put(&pen, slot->seq, 8);
    put(&pen, (guint64)slot->written_ms, 8);
    put(&pen, slot->lease_ms, 4);
    put(&pen, slot->ring.node_id, 4);
    put(&pen, slot->ring.seq, 8);
    put(&pen, slot->members, 4);
    put(&pen, slot->weight, 4);
    put(&pen, slot->claim, 8);
    put(&pen, slot->holds ? 1 : 0, 1);
    for (guint i = 0; i < QD_NODES_MAX; i++)
        put(&pen, slot->acks[i], 8);
    seal(ret_block);
}

QdBlock qd_slot_decode(const guint8 *block, QdSlot *ret_slot)
{
    Eye eye = {NULL};
    QdBlock found = open_block(block, MAGIC_SLOT, &eye);
    if (found != QD_BLOCK_OK)
        return found;
    ret_slot->generation = get(&eye, 8);
    ret_slot->node_id = (guint32)get(&eye, 4);
    ret_slot->incarnation = get(&eye, 8);
    ret_slot->boot = get(&eye, 8);
    ret_slot->seq = get(&eye, 8);
    ret_slot->written_ms = (gint64)get(&eye, 8);
    ret_slot->lease_ms = (guint32)get(&eye, 4);
    ret_slot->ring.node_id = (guint32)get(&eye, 4);
    ret_slot->ring.seq = get(&eye, 8);
    ret_slot->members = (guint32)get(&eye, 4);
    ret_slot->weight = (guint32)get(&eye, 4);
    ret_slot->claim = get(&eye, 8);
    ret_slot->holds = get(&eye, 1) != 0;
    for (guint i = 0; i < QD_NODES_MAX; i++)
        ret_slot->acks[i] = get(&eye, 8);
    return QD_BLOCK_OK;
}
