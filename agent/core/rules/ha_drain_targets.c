/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_drain_targets.h"

#include "agent/core/ha_core_private.h"

typedef struct {
    char *name;
    char *aim, *aim_from; /* where the drain of aim_from takes it */
    gint64 aim_since_s;   /* and which drain */
} Target;

static void clear(void *thing)
{
    Target *target = thing;
    g_free(target->aim);
    g_free(target->aim_from);
}

static const HaRecallKind TARGETS = {HA_RECALL_VMS, sizeof(Target), clear};

static gboolean is_making_room(const HaConfig *config, const HaConfigNode *node)
{
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->mark.id && vm->pin_reason == HA_REASON_BALANCE && g_strcmp0(vm->pin_by, ha_node_wish(node)->by) == 0)
            return TRUE;
    }
    return FALSE;
}

gboolean ha_drain_targets_await_room(const HaCore *core, const HaConfigNode *node, const HaPlan *plan)
{
    g_autoptr(GHashTable) aims =
        is_making_room(core->view->config, node) ? ha_drain_targets_list(core, node->node) : NULL;
    for (guint i = 0; aims && i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        const char *aim = g_hash_table_lookup(aims, move->vm);
        if (aim && move->to && !g_str_equal(aim, move->to))
            return TRUE;
    }
    return FALSE;
}

void ha_drain_targets_keep(HaCore *core, const HaConfigNode *node, const HaPlan *plan)
{
    if (ha_drain_targets_await_room(core, node, plan))
        return;
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (move->block != HA_BLOCK_NONE || g_strcmp0(move->from, node->node) != 0)
            continue;
        Target *mark = ha_recall_of(core->recall, &TARGETS, move->vm);
        g_free(mark->aim);
        g_free(mark->aim_from);
        mark->aim = g_strdup(move->to);
        mark->aim_from = g_strdup(node->node);
        mark->aim_since_s = ha_node_wish(node)->since_s;
    }
}

GHashTable *ha_drain_targets_list(const HaCore *core, const char *node)
{
    const HaConfigNode *known = core->view->config ? ha_config_find_node(core->view->config, node) : NULL;
    if (!known || ha_node_wish(known)->kind != HA_WISH_DRAIN)
        return NULL;
    GHashTable *aims = g_hash_table_new(g_str_hash, g_str_equal);
    const GPtrArray *marks = ha_recall_all(core->recall, &TARGETS);
    for (guint i = 0; i < marks->len; i++) {
        const Target *mark = marks->pdata[i];
        if (mark->aim && mark->aim_since_s == ha_node_wish(known)->since_s && g_strcmp0(mark->aim_from, node) == 0)
            g_hash_table_insert(aims, mark->name, mark->aim);
    }
    return aims;
}
