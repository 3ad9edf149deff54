/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_pool_users.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_vm_name.h"

#include <string.h>

#define NAMED_MAX 5U

static gboolean has_disk(const HaPoolSpec *pool, const HaNeeds *needs)
{
    for (guint i = 0; needs && i < needs->disks->len; i++)
        if (ha_pool_spec_holds(pool, ha_disk_name(needs->disks->pdata[i])))
            return TRUE;
    return FALSE;
}

gboolean ha_pool_users_has(const HaPoolSpec *pool, const HaNeeds *needs)
{
    for (guint i = 0; needs && i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i], *colon = strchr(key, ':'); /* "file:", "block:" or "local:" */
        if (ha_pool_spec_holds(pool, key) || (colon && ha_pool_spec_holds(pool, colon + 1)))
            return TRUE;
    }
    return has_disk(pool, needs);
}

static gboolean is_used_by(const HaView *view, const HaPoolSpec *pool, const char *definition)
{
    return definition && ha_pool_users_has(pool, ha_view_needs(view, definition));
}

GPtrArray *ha_pool_users(const HaView *view, const HaPoolSpec *pool)
{
    GPtrArray *users = g_ptr_array_new();
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaReportVm *running = ha_view_where(view, vm->name).report;
        if (is_used_by(view, pool, vm->definition) || (running && is_used_by(view, pool, running->definition)))
            g_ptr_array_add(users, vm->name);
    }
    return users;
}

gboolean ha_pool_users_needs_clone(const GPtrArray *pools, const char *key)
{
    for (guint i = 0; i < pools->len && g_str_has_prefix(key, "file:"); i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        if (pool->kind == HA_POOL_KIND_CLONE && ha_pool_spec_holds(pool, key + strlen("file:")))
            return TRUE;
    }
    return FALSE;
}

HaPoolUse ha_pool_users_use(const HaView *view, const HaPoolSpec *pool, const char *vm)
{
    const char *definition = ha_config_find_vm(view->config, vm)->definition;
    if (!is_used_by(view, pool, definition))
        return HA_POOL_USE_RUNNING;
    return has_disk(pool, ha_view_needs(view, definition)) ? HA_POOL_USE_DISK : HA_POOL_USE_FILE;
}

char *ha_pool_users_refusal(char *const *vms, guint n, HaPoolUse use)
{
    g_autofree char *typed = ha_vm_name_typed(vms[0]);
    GString *text = g_string_new("the pool is used by ");
    for (guint i = 0; i < MIN(n, NAMED_MAX); i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", vms[i]);
    if (n > NAMED_MAX)
        g_string_append_printf(text, " and %u more", n - NAMED_MAX);
    if (use == HA_POOL_USE_RUNNING)
        g_string_append_printf(
            text, "; %s keeps using it until its next start, so run 'hactl vm restart %s'", vms[0], typed);
    else if (use == HA_POOL_USE_FILE)
        g_string_append_printf(text,
            "; %s has a CD-ROM, a read-only or shareable disk, or another file there, so change that with 'hactl vm "
            "edit %s'",
            vms[0], typed);
    else
        g_string_append_printf(text, "; move the disks with 'hactl storage move %s --to POOL'", typed);
    g_string_append_printf(text, ", or remove the VM%s", n == 1 ? "" : "s");
    return g_string_free(text, FALSE);
}
