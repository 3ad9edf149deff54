/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_block.h"

static const HaBlock stand_ins[] = {
    [HA_BLOCK_NODE_FAILING - WIRE_BLOCKS_RELEASED] = HA_BLOCK_NODE_DRAINING,
    [HA_BLOCK_ORDERED - WIRE_BLOCKS_RELEASED] = HA_BLOCK_NODE_BANNED,
};
G_STATIC_ASSERT(WIRE_BLOCKS_RELEASED + G_N_ELEMENTS(stand_ins) == HA_BLOCKS);

static const ProtobufCFieldDescriptor *field_of(const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field = protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);

    g_assert(field);
    return field;
}

void wire_block_split(ProtobufCMessage *message)
{
    guint32 *block = G_STRUCT_MEMBER_P(message, field_of(message, "block")->offset);

    if (*block < WIRE_BLOCKS_RELEASED || *block >= HA_BLOCKS)
        return;
    const ProtobufCFieldDescriptor *newer = field_of(message, "newer_block");
    G_STRUCT_MEMBER(protobuf_c_boolean, message, newer->quantifier_offset) = TRUE;
    G_STRUCT_MEMBER(guint32, message, newer->offset) = *block;
    *block = stand_ins[*block - WIRE_BLOCKS_RELEASED];
}

static void join(guint32 *block, guint32 newer)
{
    if (newer >= WIRE_BLOCKS_RELEASED && newer < HA_BLOCKS)
        *block = newer;
}

void wire_block_join_all(Hactl__Result *result)
{
    for (gsize i = 0; result->view && i < result->view->n_vms; i++)
        join(&result->view->vms[i]->block, result->view->vms[i]->newer_block);
    for (gsize i = 0; result->compat && i < result->compat->n_cases; i++)
        join(&result->compat->cases[i]->block, result->compat->cases[i]->newer_block);
    for (gsize i = 0; result->plan && i < result->plan->n_moves; i++) {
        Hactl__PlanMove *move = result->plan->moves[i];
        join(&move->block, move->newer_block);
        for (gsize k = 0; k < move->n_candidates; k++)
            join(&move->candidates[k]->block, move->candidates[k]->newer_block);
    }
}
