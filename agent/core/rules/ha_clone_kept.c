/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_clone_kept.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/util/ha_sorted.h"

#define AGAIN_MS 2000
#define CHANGES_MAX 100u

typedef enum { USE_NO, USE_UNKNOWN, USE_YES } Use;

static Use use_by(const HaView *view, const char *definition, const HaPoolSpec *pool)
{
    const HaNeeds *needs = definition ? ha_view_needs(view, definition) : NULL;
    if (!needs)
        return definition ? USE_UNKNOWN : USE_NO;
    return ha_pool_users_has(pool, needs) ? USE_YES : USE_NO;
}

/* A running VM may still have a disk that its next start will not. */
static Use use_of(const HaView *view, const HaConfigVm *vm, const GPtrArray *pools, const char *clone)
{
    const HaReportVm *running = ha_view_where(view, vm->name).report;
    Use use = USE_NO;
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        if (pool->kind != HA_POOL_KIND_CLONE || !g_str_equal(pool->source, clone))
            continue;
        Use next = use_by(view, vm->definition, pool), now = use_by(view, running ? running->definition : NULL, pool);
        use = MAX(use, next);
        use = MAX(use, now);
    }
    return use;
}

static gboolean has_pool(const GPtrArray *pools, const char *clone)
{
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        if (pool->kind == HA_POOL_KIND_CLONE && g_str_equal(pool->source, clone))
            return TRUE;
    }
    return FALSE;
}

static void keep_clone(const HaView *view, const GPtrArray *pools, const char *clone, GPtrArray *changes)
{
    const HaConfig *config = view->config;
    gboolean pooled = has_pool(pools, clone);
    for (guint i = 0; i < config->vms->len && changes->len < CHANGES_MAX; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        guint forms = ha_clone_forms(config->clone_orders, vm->name, clone, TRUE);
        Use use = pooled ? use_of(view, vm, pools, clone) : USE_NO;
        if (forms && use == USE_NO)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_CLONE_ORDER_CLEAR, vm->name, NULL, clone));
        else if (use == USE_YES && forms != HA_CLONE_LIVE)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_CLONE_ORDER_SET, vm->name, NULL, clone));
    }
}

void ha_clone_kept_changes(const HaView *view, GPtrArray *changes)
{
    const GPtrArray *clones = view->config->clones;
    g_autoptr(GPtrArray) pools = clones->len ? ha_pool_specs_read(view->config) : NULL;
    for (guint i = 0; i < clones->len; i++)
        keep_clone(view, pools, ((const HaClone *)clones->pdata[i])->id, changes);
}

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
} Kept;
static const HaRecallKind KEPT = {HA_RECALL_CLUSTER, sizeof(Kept), NULL};

static void keep(HaCore *core, GPtrArray *effects)
{
    Kept *kept = ha_recall_own(core->recall, &KEPT);
    if (core->view->now_ms < kept->next_ms) {
        ha_wake_at(core, kept->next_ms);
        return;
    }
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    ha_clone_kept_changes(core->view, changes);
    if (changes->len == 0)
        return;
    kept->next_ms = core->view->now_ms + AGAIN_MS;
    ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_clone_kept = {.act = keep};
