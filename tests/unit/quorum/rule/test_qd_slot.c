/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What lies on a quorum disk. */
#include "quorum/rule/qd_slot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static const QdSlot sample = {
    .generation = 3,
    .node_id = 32,
    .incarnation = 0x1122334455667788,
    .boot = G_MAXUINT64,
    .seq = 12,
    .written_ms = 987654321012,
    .lease_ms = 35100,
    .ring = {2, 0x10000000000},
    .members = 0x80000001,
    .weight = 40,
    .claim = 0x99,
    .holds = TRUE,
    .acks = {[0] = 7, [31] = G_MAXUINT64},
};

static void crc_is_castagnolis(void **state)
{
    assert_int_equal(qd_crc((const guint8 *)"123456789", 9), 0xe3069283);
}

static void slot_comes_back(void **state)
{
    guint8 block[QD_BLOCK_BYTES];
    QdSlot slot;
    memset(&slot, 0, sizeof slot);
    qd_slot_encode(&sample, block);
    assert_int_equal(qd_slot_decode(block, &slot), QD_BLOCK_OK);
    assert_int_equal(slot.generation, sample.generation);
    assert_int_equal(slot.node_id, sample.node_id);
    assert_int_equal(slot.incarnation, sample.incarnation);
    assert_true(slot.boot == sample.boot);
    assert_int_equal(slot.seq, sample.seq);
    assert_int_equal(slot.written_ms, sample.written_ms);
    assert_int_equal(slot.lease_ms, sample.lease_ms);
    assert_true(qd_ring_equal(slot.ring, sample.ring));
    assert_int_equal(slot.members, sample.members);
    assert_int_equal(slot.weight, sample.weight);
    assert_int_equal(slot.claim, sample.claim);
    assert_true(slot.holds);
    assert_memory_equal(slot.acks, sample.acks, sizeof slot.acks);
}

/* A released disk is read by every later version: the bytes are fixed. */
static void layout_stays(void **state)
{
    guint8 block[QD_BLOCK_BYTES];
    qd_slot_encode(&sample, block);
    assert_int_equal(qd_block_digest(block), 0x132e7594);
    QdLabel label = {.generation = 5, .cluster = "trial"};
    qd_label_encode(&label, block);
    assert_int_equal(qd_block_digest(block), 0xd5eeb7dc);
}

static void label_comes_back(void **state)
{
    guint8 block[QD_BLOCK_BYTES];
    QdLabel label = {.generation = 5}, read;
    memset(label.cluster, 'x', QD_NAME_MAX);
    qd_label_encode(&label, block);
    assert_int_equal(qd_label_decode(block, &read), QD_BLOCK_OK);
    assert_int_equal(read.generation, 5);
    assert_string_equal(read.cluster, label.cluster);
}

static void anything_else_is_refused(void **state)
{
    guint8 block[QD_BLOCK_BYTES] = {0};
    QdSlot slot;
    QdLabel label;
    assert_int_equal(qd_slot_decode(block, &slot), QD_BLOCK_EMPTY);
    qd_slot_encode(&sample, block);
    assert_int_equal(qd_label_decode(block, &label), QD_BLOCK_NOISE);
    for (gsize i = 0; i < QD_RECORD_BYTES; i++) { /* one bit, anywhere */
        block[i] ^= 0x10;
        assert_int_equal(qd_slot_decode(block, &slot), QD_BLOCK_NOISE);
        block[i] ^= 0x10;
    }
    memset(block + 200, 0, QD_BLOCK_BYTES - 200); /* half of a write */
    assert_int_equal(qd_slot_decode(block, &slot), QD_BLOCK_NOISE);
}

static void a_later_layout_is_told_from_noise(void **state)
{
    guint8 block[QD_BLOCK_BYTES];
    QdSlot slot;
    qd_slot_encode(&sample, block);
    block[16] = QD_LAYOUT + 1;
    guint32 crc = qd_block_digest(block);
    for (guint i = 0; i < 4; i++)
        block[QD_RECORD_BYTES - 4 + i] = (guint8)(crc >> (8 * i));
    assert_int_equal(qd_slot_decode(block, &slot), QD_BLOCK_LAYOUT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(crc_is_castagnolis),
        cmocka_unit_test(slot_comes_back),
        cmocka_unit_test(layout_stays),
        cmocka_unit_test(label_comes_back),
        cmocka_unit_test(anything_else_is_refused),
        cmocka_unit_test(a_later_layout_is_told_from_noise),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
