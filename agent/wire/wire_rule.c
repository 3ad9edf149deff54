/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_rule.h"

#include "agent/core/model/ha_violation.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_text.h"

static void put_rule(WireArena *arena, const HaView *view, const HaPlacement *rule, Hactl__View *message)
{
    Hactl__ViewRule *one = wire_arena_array(arena, 1, sizeof *one);
    g_autoptr(GArray) members = ha_violation_running(view, rule);
    char *violation = ha_violation_first(view->config, rule, members);

    hactl__view_rule__init(one);
    one->rule = wire_record_put(arena, &wire_placement, rule);
    WIRE_SET(one, of_group, rule->of_group);
    WIRE_SET(one, pending, rule->pending);
    one->violation = violation ? wire_arena_prose(arena, wire_arena_keep(arena, violation)) : NULL;
    message->rules[message->n_rules++] = one;
}

void wire_rule_put_view(WireArena *arena, const HaView *view, Hactl__View *message)
{
    const HaConfig *config = view->config;
    guint n_named = config->placements ? config->placements->rules->len : 0;
    HaPlacementIter iter = ha_placements_all(NULL, config->groups);

    message->rules = wire_arena_pointers(arena, (gsize)config->groups->len * HA_PLACEMENTS_OF_GROUP + n_named);
    HA_EACH_PLACEMENT (rule, iter)
        put_rule(arena, view, rule, message);
    for (guint i = 0; i < n_named; i++)
        put_rule(arena, view, config->placements->rules->pdata[i], message);
    WIRE_SET(message, lists_rules, TRUE);
}
