/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_control.h"

#include "agent/core/ha_fence.h"
#include "agent/wire/wire_result.h"

static const HaField down_fields[] = {
    {HA_AT(HaCapacityVm, vm), HA_FIELD_VM},
    {HA_AT(HaCapacityVm, mem_mib), HA_FIELD_NUMBER},
    {HA_AT(HaCapacityVm, why), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord down_record = {down_fields, sizeof(HaCapacityVm)};

static const HaField placed_fields[] = {
    {HA_AT(HaCapacityPlace, vm), HA_FIELD_VM},
    {HA_AT(HaCapacityPlace, mem_mib), HA_FIELD_NUMBER},
    {HA_AT(HaCapacityPlace, node), HA_FIELD_NODE},
    {NULL},
};
static const HaRecord placed_record = {placed_fields, sizeof(HaCapacityPlace)};

static const HaField loss_fields[] = {
    {HA_AT(HaCapacityLoss, hosts), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaCapacityLoss, n_vms), HA_FIELD_NUMBER},
    {HA_AT(HaCapacityLoss, mem_mib), HA_FIELD_NUMBER},
    {HA_AT(HaCapacityLoss, could_fit), HA_FIELD_YES_NO},
    {HA_AT(HaCapacityLoss, down), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &down_record},
    {HA_AT(HaCapacityLoss, placed), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &placed_record},
    {HA_AT(HaCapacityLoss, compromised), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &down_record},
    {NULL},
};
static const HaRecord loss_record = {loss_fields, sizeof(HaCapacityLoss)};

static const HaField capacity_fields[] = {
    {HA_AT(HaCapacity, lose), HA_FIELD_NUMBER},
    {HA_AT(HaCapacity, n_sets), HA_FIELD_NUMBER},
    {HA_AT(HaCapacity, n_bad), HA_FIELD_NUMBER},
    {HA_AT(HaCapacity, exhaustive), HA_FIELD_YES_NO},
    {HA_AT(HaCapacity, losses), HA_FIELD_RECORD, .list = HA_CAPACITY_LISTED, .record = &loss_record},
    {HA_AT(HaCapacity, site), HA_FIELD_TEXT, HA_FIELD_OPTIONAL},
    {NULL},
};
static const HaRecord capacity_record = {capacity_fields, sizeof(HaCapacity)};

WireType wire_capacity = {"capacity", &capacity_record, &hactl__capacity__descriptor};

GBytes *wire_capacity_build(const HaCapacity *capacity, const HaConfig *config)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    g_autofree char *sentence = ha_capacity_sentence(capacity);
    Hactl__Result result = HACTL__RESULT__INIT;
    result.capacity = wire_record_put(arena, &wire_capacity, capacity);
    result.capacity->text = config != NULL ? wire_arena_keep(arena, ha_fence_qualify(config, sentence)) : sentence;
    return wire_result_pack(&result, TRUE);
}
