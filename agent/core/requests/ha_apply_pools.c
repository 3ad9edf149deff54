/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The manifest's named pools. They get lines but no changes: `hactl apply` adds and removes them itself, with the tests
 * on all hosts that `hactl pool add` makes. */
#include "agent/core/requests/ha_apply_pass.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/util/ha_sorted.h"

static void compare(HaApplyPass *pass, const HaPoolSpec *wanted, GPtrArray *known)
{
    const HaPoolSpec *old = ha_sorted_find(known, wanted->name);
    char *refusal = ha_pool_spec_fault(wanted, FALSE);
    if (!refusal && old && ha_pool_spec_matches(old, wanted))
        return;
    if (!refusal)
        refusal = ha_pool_spec_conflict(wanted, known);
    if (refusal) {
        ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_POOLS, wanted->name, refusal);
        return;
    }
    ha_apply_say(pass, HA_APPLY_ADD, HA_APPLY_POOLS, wanted->name, ha_pool_spec_describe(wanted));
    ha_sorted_put(known, ha_pool_spec_copy(wanted));
}

void ha_apply_pools(HaApplyPass *pass)
{
    g_autoptr(GPtrArray) known = ha_pool_specs_read(pass->config);
    for (guint i = 0; i < pass->manifest->pools->len; i++)
        compare(pass, pass->manifest->pools->pdata[i], known);
}

gboolean ha_apply_adds_pool_of(const HaApplyPass *pass, const char *path)
{
    for (guint i = 0; path && i < pass->manifest->pools->len; i++) {
        const HaPoolSpec *pool = pass->manifest->pools->pdata[i];
        g_autofree char *property = g_strconcat(HA_POOL_PROPERTY, pool->name, NULL);
        if (ha_pool_spec_holds(pool, path) && !ha_config_find_setting(pass->config->properties, property))
            return TRUE;
    }
    return FALSE;
}

/* A VM that gets a new definition runs with its old one until the next start, so both count. */
static gboolean will_be_used(const HaApplyPass *pass, const HaPoolSpec *pool)
{
    g_autoptr(GPtrArray) users = ha_pool_users(pass->view, pool);
    for (guint i = 0; i < users->len; i++)
        if (!ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, users->pdata[i]))
            return TRUE;
    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        if (vm->hash && ha_pool_users_has(pool, ha_view_needs(pass->view, vm->hash)))
            return TRUE;
    }
    return FALSE;
}

void ha_apply_leave_pools(HaApplyPass *pass)
{
    g_autoptr(GPtrArray) known = ha_pool_specs_read(pass->config);
    for (guint i = 0; i < known->len; i++) {
        const HaPoolSpec *pool = known->pdata[i];
        if (ha_sorted_find(pass->manifest->pools, pool->name))
            continue;
        gboolean used = will_be_used(pass, pool);
        /* A manifest without pools may be from before there were any. */
        gboolean prunes = pass->flags.prune && pass->manifest->pools->len > 0;
        ha_apply_say(pass, prunes && !used ? HA_APPLY_REMOVE : HA_APPLY_LEAVE, HA_APPLY_POOLS, pool->name,
            g_strdup(used ? "in use" : "not in the manifest"));
    }
}

void ha_apply_export_pools(const HaConfig *config, HaManifest *manifest)
{
    g_ptr_array_unref(manifest->pools);
    manifest->pools = ha_pool_specs_read(config);
    for (guint i = 0; i < manifest->pools->len; i++) {
        HaPoolSpec *pool = manifest->pools->pdata[i];
        g_clear_pointer(&pool->id, g_free);
        if (ha_pool_spec_has_own_path(pool->kind))
            g_clear_pointer(&pool->path, g_free);
    }
}
