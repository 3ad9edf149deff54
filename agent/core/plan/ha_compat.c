/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_compat.h"

#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_sorted.h"

/* ---- putting together ---- */

static void case_free(gpointer data)
{
    HaCompatCase *one = data;
    g_free(one->reason);
    g_free(one->remedy);
    g_ptr_array_unref(one->nodes);
    g_ptr_array_unref(one->vms);
    g_free(one);
}

typedef struct {
    const HaView *view;
    const HaLimits *limits;
    const char *vm; /* nullable: the only one */
    HaPromises *promises;
    HaCompat *compat;
    GHashTable *known; /* what is said of which host -> HaCompatCase*, borrowed */
} Looker;

/* Numbers that each VM has of its own would make a case of each. */
static gboolean is_common(HaBlock block)
{
    return block != HA_BLOCK_NODE_MEMORY && block != HA_BLOCK_NODE_PORT;
}

/* @node: nullable: wherever it would go. */
static void say(Looker *looker, HaBlock block, const char *detail, const char *vm, const char *node)
{
    g_autofree char *remedy = NULL;
    const char *told = looker->vm || is_common(block) ? detail : NULL;
    g_autofree char *reason = ha_block_words(block, told, looker->vm, node, &remedy);
    g_autofree char *key = g_strdup_printf("%u\t%s\t%s\t%s", block, node ? node : "", reason, remedy ? remedy : "");
    HaCompatCase *one = g_hash_table_lookup(looker->known, key);
    if (!one) {
        one = g_new0(HaCompatCase, 1);
        one->block = block;
        one->reason = g_steal_pointer(&reason);
        one->remedy = g_steal_pointer(&remedy);
        one->nodes = g_ptr_array_new_with_free_func(g_free);
        one->vms = g_ptr_array_new_with_free_func(g_free);
        if (node)
            g_ptr_array_add(one->nodes, g_strdup(node));
        g_ptr_array_add(looker->compat->cases, one);
        g_hash_table_insert(looker->known, g_steal_pointer(&key), one);
    }
    g_ptr_array_add(one->vms, g_strdup(vm));
}

/* Returns: (transfer full) why it takes too long; NULL: it doesn't, and is one of the ways. */
static char *foresee(Looker *looker, const char *vm, const char *here, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(looker->view->config, node);
    guint64 mem_mib = ha_view_vm_mem_mib(looker->view, vm);
    HaCompatWay way = {known->node, ha_plan_outlook(looker->view, looker->limits, vm, here, node, mem_mib)};
    char *overrun = ha_plan_overrun(looker->view, looker->limits, vm, here, node, mem_mib);
    if (!overrun)
        g_array_append_val(looker->compat->ways, way);
    return overrun;
}

static void warn(Looker *looker, const char *vm, const HaNeeds *needs, const char *here, const char *node)
{
    g_autoptr(HaNeeds) renamed = ha_networks_needs_on(looker->view->config, node, needs);
    HaGroundMove move = {looker->view, ha_view_report(looker->view, here), ha_view_report(looker->view, node),
        renamed ? renamed : needs, looker->limits->instead};
    g_autoptr(GPtrArray) warnings = move.to ? ha_ground_warns_move(&move) : g_ptr_array_new();
    for (guint i = 0; i < warnings->len; i++)
        say(looker, HA_BLOCK_NONE, warnings->pdata[i], vm, node);
    g_autofree char *outside = looker->vm ? ha_promises_against(looker->promises, vm, "would run on", node) : NULL;
    if (outside)
        say(looker, HA_BLOCK_NONE, outside, vm, node);
}

/* Returns: it can go there. */
static gboolean look_at_host(Looker *looker, const HaConfigVm *vm, const char *here, const char *node)
{
    g_autofree char *detail = NULL;
    HaBlock block = ha_place_check(looker->view, vm->name, node, looker->promises, NULL, &detail);
    const HaNeeds *needs = vm->definition ? ha_view_needs(looker->view, vm->definition) : NULL;
    if (block == HA_BLOCK_NODE_SELF)
        return TRUE;
    if (block == HA_BLOCK_NONE && here && looker->vm) {
        g_free(detail);
        detail = foresee(looker, vm->name, here, node);
        block = detail ? HA_BLOCK_NODE_MOVE : HA_BLOCK_NONE;
    }
    if (block != HA_BLOCK_NONE)
        say(looker, block, detail, vm->name, node);
    else if (here && needs)
        warn(looker, vm->name, needs, here, node);
    return block == HA_BLOCK_NONE;
}

static void look_at_vm(Looker *looker, const HaConfigVm *vm)
{
    const char *here = ha_view_where(looker->view, vm->name).node;
    g_autofree char *detail = NULL;
    HaBlock block =
        here ? ha_plan_movable_with(looker->view, vm->name, looker->limits->copies, &detail) : HA_BLOCK_NONE;
    gboolean open = block == HA_BLOCK_NONE;
    if (!open)
        say(looker, block, detail, vm->name, NULL);
    for (guint i = 0; block == HA_BLOCK_NONE && i < looker->compat->nodes->len; i++)
        open &= look_at_host(looker, vm, here, looker->compat->nodes->pdata[i]);
    looker->compat->n_vms++;
    looker->compat->n_free += open;
}

/* ---- what several hosts have in common ---- */

static gboolean same_texts(const GPtrArray *a, const GPtrArray *b)
{
    for (guint i = 0; i < a->len && a->len == b->len; i++)
        if (strcmp(a->pdata[i], b->pdata[i]) != 0)
            return FALSE;
    return a->len == b->len;
}

static void merge_hosts(GPtrArray *cases)
{
    for (guint i = 0; i < cases->len; i++) {
        HaCompatCase *one = cases->pdata[i];
        for (guint k = cases->len; k-- > i + 1;) {
            const HaCompatCase *other = cases->pdata[k];
            if (other->block != one->block || !one->nodes->len || !other->nodes->len ||
                strcmp(one->reason, other->reason) != 0 || g_strcmp0(one->remedy, other->remedy) != 0 ||
                !same_texts(one->vms, other->vms))
                continue;
            g_ptr_array_add(one->nodes, g_strdup(other->nodes->pdata[0]));
            g_ptr_array_remove_index(cases, k);
        }
        ha_strings_sort(one->nodes);
    }
}

static gint by_weight(gconstpointer a, gconstpointer b)
{
    const HaCompatCase *x = *(HaCompatCase *const *)a, *y = *(HaCompatCase *const *)b;
    if ((x->block == HA_BLOCK_NONE) != (y->block == HA_BLOCK_NONE))
        return x->block == HA_BLOCK_NONE ? 1 : -1;
    if (x->vms->len != y->vms->len)
        return x->vms->len > y->vms->len ? -1 : 1;
    return 0; /* stable: by VM, then host */
}

HaCompat *ha_compat_new(const HaView *view, const HaLimits *limits, const char *vm, const char *node)
{
    const HaConfig *config = view->config;
    if ((guint64)(vm ? 1 : config->vms->len) * (node ? 1 : config->nodes->len) > HA_COMPAT_CELLS_MAX)
        return NULL;
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    HaCompat *compat = g_new0(HaCompat, 1);
    compat->from = vm ? ha_view_where(view, vm).node : NULL;
    Looker looker = {view, limits, vm, promises, compat, known};
    ha_promises_obey(promises, view);
    ha_promises_insist(promises, ha_policy_insists(limits->instead));
    compat->nodes = g_ptr_array_new_with_free_func(g_free);
    compat->cases = g_ptr_array_new_with_free_func(case_free);
    compat->ways = g_array_new(FALSE, FALSE, sizeof(HaCompatWay));
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *name = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (!node || strcmp(name, node) == 0)
            g_ptr_array_add(compat->nodes, g_strdup(name));
    }
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *known_vm = config->vms->pdata[i];
        if (!vm || strcmp(known_vm->name, vm) == 0)
            look_at_vm(&looker, known_vm);
    }
    merge_hosts(compat->cases);
    g_ptr_array_sort(compat->cases, by_weight);
    return compat;
}

void ha_compat_free(HaCompat *compat)
{
    if (!compat)
        return;
    g_ptr_array_unref(compat->nodes);
    g_ptr_array_unref(compat->cases);
    g_array_unref(compat->ways);
    g_free(compat);
}
