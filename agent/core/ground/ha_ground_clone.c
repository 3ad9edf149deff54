/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Order constraints between a clone and VMs that keep those VMs from migrating live (ha_clone.h). */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/core/util/ha_sorted.h"

static gboolean is_pool(const GPtrArray *pools, const char *clone)
{
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        if (pool->kind == HA_POOL_KIND_CLONE && g_str_equal(pool->source, clone))
            return TRUE;
    }
    return FALSE;
}

static HaRemedy remedy_for(const HaCloneOrder *order, const HaClone *clone, gboolean pooled)
{
    HaRemedy removal = ha_remedy("take the VMs out of the constraint, or if it orders nothing else, remove it with "
                                 "`cibadmin --delete --xml-text \"<rsc_order id=\\\"%s\\\"/>\"`",
        order->constraint);
    if (pooled)
        return removal;
    if (clone->n_mounts > 0)
        return ha_remedy_join(ha_remedy("run `hactl pool add NAME --clone %s`, then ", clone->id), removal);
    return ha_remedy_join(removal, ha_remedy(", and order only the stops (`hactl help clone-order`)"));
}

/* @forms: of all constraints between that VM and clone. Returns: static; NULL if @order does no harm. */
static const char *harm_of(const HaCloneOrder *order, const HaClone *clone, guint forms)
{
    if (order->forms & HA_CLONE_START_MANDATORY)
        return "Pacemaker restarts the VM instead of migrating it when the clone stops on one host and starts on "
               "another";
    if ((order->forms & HA_CLONE_START_OPTIONAL) && (forms & HA_CLONE_STOP_MANDATORY))
        return "together with the order of the stops this forms a loop, and Pacemaker gets stuck when the clone stops "
               "on "
               "one host and starts on another during a migration";
    if (clone->n_mounts > 0 && !(forms & HA_CLONE_STOP_MANDATORY))
        return "the order is only optional, so the unmount does not wait for a migration, and kills the VM";
    return NULL;
}

static void judge_orders(const HaGround *self, const HaConfig *config, const GPtrArray *pools, GPtrArray *concerns)
{
    g_autoptr(GHashTable) named = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < config->clone_orders->len; i++) {
        const HaCloneOrder *order = config->clone_orders->pdata[i];
        const HaClone *clone = ha_sorted_find(config->clones, order->clone);
        const char *harm = harm_of(order, clone, ha_clone_forms(config->clone_orders, order->vm, order->clone, FALSE));
        if (harm && !order->own && g_hash_table_add(named, order->constraint))
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, order->constraint,
                remedy_for(order, clone, is_pool(pools, clone->id)), "the constraint orders %s with the clone %s: %s",
                order->vm, order->clone, harm);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) pools = ha_pool_specs_read(view->config);
    judge_orders(self, view->config, pools, concerns);
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        if (pool->kind == HA_POOL_KIND_CLONE && !ha_sorted_find(view->config->clones, pool->source))
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, pool->name,
                ha_remedy("create the clone again, or run `hactl pool remove {}`"),
                "the pool's clone %s no longer exists in Pacemaker, so nothing mounts %s", pool->source, pool->path);
    }
}

const HaGround ha_ground_clone = {.id = "clone-order", .judge = judge};
