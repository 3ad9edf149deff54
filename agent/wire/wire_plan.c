/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_control.h"

#include "agent/wire/wire_block.h"
#include "agent/wire/wire_outlook.h"
#include "agent/wire/wire_result.h"

static const HaField candidate_fields[] = {
    {HA_AT(HaCandidate, node), HA_FIELD_NODE},
    {HA_AT(HaCandidate, block), HA_FIELD_WORD, .end = HA_BLOCKS},
    {HA_AT(HaCandidate, detail), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord candidate_record = {candidate_fields, sizeof(HaCandidate)};

static const HaField move_fields[] = {
    {HA_AT(HaPlanMove, vm), HA_FIELD_VM},
    {HA_AT(HaPlanMove, from), HA_FIELD_NODE},
    {HA_AT(HaPlanMove, to), HA_FIELD_NODE},
    {HA_AT(HaPlanMove, mode), HA_FIELD_WORD, .end = HA_MOVE_RESTART + 1},
    {HA_AT(HaPlanMove, reason), HA_FIELD_WORD, .end = HA_REASONS},
    {HA_AT(HaPlanMove, block), HA_FIELD_WORD, .end = HA_BLOCKS},
    {HA_AT(HaPlanMove, detail), HA_FIELD_TEXT},
    {HA_AT(HaPlanMove, remedy), HA_FIELD_TEXT},
    {HA_AT(HaPlanMove, mem_mib), HA_FIELD_NUMBER},
    {HA_AT(HaPlanMove, estimate_ms), HA_FIELD_NUMBER},
    {HA_AT(HaPlanMove, wave), HA_FIELD_NUMBER},
    {HA_AT(HaPlanMove, suspendable), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaPlanMove, candidates), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &candidate_record},
    {NULL},
};
static const HaRecord move_record = {move_fields, sizeof(HaPlanMove)};

static const HaField plan_fields[] = {
    {HA_AT(HaPlan, node), HA_FIELD_NODE},
    {HA_AT(HaPlan, moves), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &move_record},
    {HA_AT(HaPlan, stops), HA_FIELD_VM, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaPlan, off), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaPlan, n_blocked), HA_FIELD_NUMBER},
    {HA_AT(HaPlan, estimate_ms), HA_FIELD_NUMBER},
    {HA_AT(HaPlan, why), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord plan_record = {plan_fields, sizeof(HaPlan)};

static void put_candidate(WireArena *arena, gconstpointer object, gpointer out)
{
    wire_block_split(out);
}

static void put_move(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaPlanMove *move = object;
    Hactl__PlanMove *message = out;
    wire_block_split(out);
    message->outlook = wire_outlook_put(arena, &move->outlook);
    if (move->huge_pages_mib)
        WIRE_SET(message, mem_mib, move->mem_mib + move->huge_pages_mib);
}

static WireType wire_candidate = {NULL, &candidate_record, &hactl__candidate__descriptor, .put = put_candidate};
static WireType wire_move = {
    NULL, &move_record, &hactl__plan_move__descriptor, .put = put_move, .parts = {&wire_candidate}};
WireType wire_plan = {"plan", &plan_record, &hactl__plan__descriptor, .parts = {&wire_move}};

GBytes *wire_plan_build(const HaPlan *plan)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    result.plan = wire_record_put(arena, &wire_plan, plan);
    return wire_result_pack(&result, TRUE);
}
