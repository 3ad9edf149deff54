/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The configuration of an earlier hactl, whose VMs named their group's template: the leader has each VM bear its policy
 * itself (docs/internals/groups.md), when nothing is under way. The same write converts the rules of earlier
 * versions, and shortens or completes the copies when a cluster becomes large or ceases to be.
 */
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

#define AGAIN_MS 60000 /* it waits for a cluster at rest, and takes two writes */

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
} Copy;
static const HaRecallKind COPY = {HA_RECALL_CLUSTER, sizeof(Copy), NULL};

/* Call while no move is in flight and a write may begin. Starts at most one. */
static void ha_group_copies_settle(HaCore *core, GPtrArray *effects)
{
    gint64 now_ms = core->view->now_ms;
    Copy *copy = ha_recall_own(core->recall, &COPY);
    if (!core->view->config->by_template)
        return;
    if (now_ms < copy->next_ms) {
        ha_wake_at(core, copy->next_ms);
        return;
    }
    copy->next_ms = now_ms + AGAIN_MS;
    ha_wake_at(core, copy->next_ms);
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_POLICY_COPY, NULL, NULL, NULL));
    ha_write(core, effects, changes, TRUE, NULL, 0, NULL);
}

const HaRule ha_rule_group_copies = {.act = ha_group_copies_settle};
