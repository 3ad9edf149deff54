/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_control.h"

#include "agent/wire/wire_block.h"
#include "agent/wire/wire_outlook.h"
#include "agent/wire/wire_result.h"

static const HaField case_fields[] = {
    {HA_AT(HaCompatCase, block), HA_FIELD_WORD, .end = HA_BLOCKS},
    {HA_AT(HaCompatCase, reason), HA_FIELD_TEXT},
    {HA_AT(HaCompatCase, remedy), HA_FIELD_TEXT},
    {HA_AT(HaCompatCase, nodes), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaCompatCase, vms), HA_FIELD_VM, .list = HA_FIELD_UNLIMITED},
    {NULL},
};
static const HaRecord case_record = {case_fields, sizeof(HaCompatCase)};

static const HaField compat_fields[] = {
    {HA_AT(HaCompat, from), HA_FIELD_NODE},
    {HA_AT(HaCompat, nodes), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaCompat, n_vms), HA_FIELD_NUMBER},
    {HA_AT(HaCompat, n_free), HA_FIELD_NUMBER},
    {HA_AT(HaCompat, cases), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &case_record},
    {NULL},
};
static const HaRecord compat_record = {compat_fields, sizeof(HaCompat)};

static void put_case(WireArena *arena, gconstpointer object, gpointer out)
{
    wire_block_split(out);
}

static WireType wire_case = {NULL, &case_record, &hactl__compat_case__descriptor, .put = put_case};
WireType wire_compat = {"compat", &compat_record, &hactl__compat__descriptor, .parts = {&wire_case}};

static void put_ways(WireArena *arena, const GArray *ways, Hactl__Compat *message)
{
    message->outlooks = wire_arena_pointers(arena, ways->len);
    for (guint i = 0; i < ways->len; i++) {
        const HaCompatWay *way = &g_array_index(ways, HaCompatWay, i);
        Hactl__Outlook *outlook = wire_outlook_put(arena, &way->outlook);
        if (!outlook)
            continue;
        outlook->node = (char *)way->node;
        message->outlooks[message->n_outlooks++] = outlook;
    }
}

GBytes *wire_compat_build(const HaCompat *compat)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    result.compat = wire_record_put(arena, &wire_compat, compat);
    put_ways(arena, compat->ways, result.compat);
    return wire_result_pack(&result, TRUE);
}
