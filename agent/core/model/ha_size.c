/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_size.h"

#include "agent/core/model/ha_option.h"
#include "agent/core/util/ha_sorted.h"

#define OVERRIDE "or accept an untested size with 'hactl config set hactl-allow-oversize true'"
#define FEWER_POOLS "put the images of several VMs into one directory"

static gboolean grows_past(guint before, guint after, guint limit)
{
    return after > limit && after > before;
}

char *ha_size_refusal_of_hosts(guint before, guint after, gboolean force)
{
    if (force || !grows_past(before, after, HA_SIZE_HOSTS))
        return NULL;
    return g_strdup_printf("the cluster would have %u hosts, but hactl supports %u; build a second cluster, or accept "
                           "an untested size with --force",
        after, HA_SIZE_HOSTS);
}

char *ha_size_refusal_of_count(guint before, guint after, gboolean allowed)
{
    if (allowed || !grows_past(before, after, HA_SIZE_VMS))
        return NULL;
    return g_strdup_printf("the cluster would have %u VMs, but hactl supports %u, because each VM slows down "
                           "Pacemaker and every failover; remove VMs, build a second cluster, " OVERRIDE,
        after, HA_SIZE_VMS);
}

static char *refusal_of_pools(guint before, guint after, gboolean allowed)
{
    if (grows_past(before, after, HA_REPORT_STORAGE_MAX))
        return g_strdup_printf("the cluster's VMs would use %u pools, but a host can monitor at most %u; " FEWER_POOLS,
            after, HA_REPORT_STORAGE_MAX);
    if (allowed || !grows_past(before, after, HA_SIZE_POOLS))
        return NULL;
    return g_strdup_printf("the cluster's VMs would use %u pools, but hactl supports %u, because every host has to "
                           "probe each of them; " FEWER_POOLS ", " OVERRIDE,
        after, HA_SIZE_POOLS);
}

static void add_pools(GHashTable *pools, const HaNeeds *needs)
{
    for (guint i = 0; needs && i < needs->storage->len; i++)
        if (!ha_needs_is_hosts(needs->storage->pdata[i]))
            g_hash_table_add(pools, needs->storage->pdata[i]);
}

char *ha_size_refusal(const HaView *view, const GPtrArray *changes)
{
    const GPtrArray *vms = view->config->vms;
    g_autoptr(GHashTable) pools_before = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) pools_after = g_hash_table_new(g_str_hash, g_str_equal);
    guint vms_after = 0;

    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        add_pools(pools_before, needs);
        if (!ha_sorted_find(changes, vm->name)) {
            add_pools(pools_after, needs);
            vms_after++;
        }
    }
    for (guint i = 0; i < changes->len; i++) {
        const HaSizeChange *change = changes->pdata[i];
        add_pools(pools_after, change->needs);
        vms_after += !change->removed;
    }
    gboolean allowed = ha_option_of(view->config, HA_OPTION_ALLOW_OVERSIZE) != 0;
    char *refusal = ha_size_refusal_of_count(vms->len, vms_after, allowed);
    return refusal ? refusal
                   : refusal_of_pools(g_hash_table_size(pools_before), g_hash_table_size(pools_after), allowed);
}

char *ha_size_refusal_of_vm(const HaView *view, const HaNeeds *needs)
{
    g_autoptr(GPtrArray) changes = g_ptr_array_new();
    HaSizeChange change = {.vm = needs->name, .needs = needs};

    g_ptr_array_add(changes, &change);
    return ha_size_refusal(view, changes);
}
