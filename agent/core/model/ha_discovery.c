/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_discovery.h"

#include "agent/core/model/ha_option.h"
#include "agent/core/model/ha_versions.h"
#include "agent/core/util/ha_sorted.h"

#define FIRST_MINOR 10u /* an older leader would let the attributes go out of date */

/* ---- whether ---- */

/* Returns: FALSE if a host reports an older hactl. @ret_all: every host has reported. */
static gboolean hosts_are_able(const HaView *view, gboolean *ret_all)
{
    *ret_all = TRUE;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        last = last ? last : ha_view_parting(view, node);
        *ret_all &= last != NULL;
        if (last && ha_versions_hactl_before(last->report->version, FIRST_MINOR))
            return FALSE;
    }
    return TRUE;
}

/* Once limited, they stay so when VMs are removed: going back probes every VM on every host. In an asymmetric cluster
 * the constraint would permit hosts that the admin has not. */
gboolean ha_discovery_is_limited(const HaView *view, guint n_added)
{
    const HaConfig *config = view->config;
    guint64 wish = ha_option_of(config, HA_OPTION_PROBES);
    gboolean large = (guint64)(config->vms->len + n_added) * config->nodes->len > HA_DISCOVERY_PAIRS_MAX;
    gboolean all = FALSE;
    if (wish == HA_OPTION_PROBES_ALL || (wish == HA_OPTION_PROBES_AUTO && !large && !config->probes_limited))
        return FALSE;
    return !config->old_schema && ha_option_of(config, HA_OPTION_SYMMETRIC_CLUSTER) && hosts_are_able(view, &all) &&
           (all || config->probes_limited);
}

/* ---- where ---- */

static gboolean names(const HaConfigVm *vm, const char *node)
{
    return vm->probe_on && (g_str_equal(vm->probe_on, node) || g_strcmp0(vm->probe_also, node) == 0);
}

/* @on: nullable: everywhere. @also: nullable. */
static void add_hosts(GPtrArray *changes, const char *vm, const char *on, const char *also)
{
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PROBE_HOSTS_SET, vm, on, also));
}

/* Returns: borrowed; the host on which Pacemaker has @vm at rest, HA_DISCOVERY_NOWHERE if it is stopped; NULL while
 * that is changing, or while Pacemaker and the hosts disagree. */
static const char *settled_host(const HaConfigVm *vm, const HaWhere *where)
{
    const char *host = NULL;
    if (where->incoming || where->leaving || where->copies > 1 || ha_config_vm_acts(vm))
        return NULL;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->active && host)
            return NULL;
        host = place->active ? place->node : host;
    }
    if (host)
        return g_strcmp0(where->node, host) == 0 ? host : NULL;
    return where->state == HA_VM_ABSENT ? HA_DISCOVERY_NOWHERE : NULL;
}

/* The attributes follow Pacemaker's own knowledge. If they followed the reports alone, a stopped VM that an admin has
 * started with virsh would be probed, and then shut down. Attributes from an earlier time without the constraint are
 * not to be trusted. */
static void keep_vm(const HaView *view, const HaConfigVm *vm, GPtrArray *changes)
{
    HaWhere where = ha_view_where(view, vm->name);
    const char *host = settled_host(vm, &where);
    gboolean twice = where.copies > 1 && !where.incoming && !where.leaving;
    if (!host) {
        if (vm->probe_on && (twice || !view->config->probes_limited))
            add_hosts(changes, vm->name, NULL, NULL);
        return;
    }
    if (!vm->probe_on)
        add_hosts(changes, vm->name, host, NULL);
    else if (!g_str_equal(host, HA_DISCOVERY_NOWHERE) && !names(vm, host))
        add_hosts(changes, vm->name, host, g_str_equal(vm->probe_on, HA_DISCOVERY_NOWHERE) ? NULL : vm->probe_on);
}

static void add_switch(GPtrArray *changes, HaChangeKind kind)
{
    g_ptr_array_add(changes, ha_change_new(kind, NULL, NULL, NULL));
}

static void keep_all(const HaView *view, GPtrArray *changes)
{
    for (guint i = 0; i < view->config->vms->len; i++)
        if (!((const HaConfigVm *)view->config->vms->pdata[i])
                 ->mark.id) /* its adoption may need a probe on either host */
            keep_vm(view, view->config->vms->pdata[i], changes);
    if (!view->config->probes_limited)
        add_switch(changes, HA_CHANGE_PROBES_LIMIT);
}

void ha_discovery_keep(const HaView *view, GPtrArray *changes)
{
    if (ha_discovery_is_limited(view, 0))
        keep_all(view, changes);
    else if (view->config->probes_limited)
        add_switch(changes, HA_CHANGE_PROBES_FREE);
}

gboolean ha_discovery_awaits(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (place)
        return place->pending == HA_OP_MONITOR;
    return view->config->probes_limited && (!vm->probe_on || names(vm, node));
}

const char *ha_discovery_misleads(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; view->config->probes_limited && i < vm->places->len; i++) {
        const char *target = ((const HaConfigPlace *)vm->places->pdata[i])->left_for;
        if (!target || ha_sorted_find(vm->places, target))
            continue;
        HaWhere where = ha_view_where(view, vm->name);
        return where.node ? settled_host(vm, &where) : NULL;
    }
    return NULL;
}

/* ---- together with other changes ---- */

/* A domain that runs already is probed everywhere, and so is one that a silent host might run. */
static void follow_add(const HaView *view, const char *vm, GPtrArray *changes)
{
    HaWhere where = ha_view_where(view, vm);
    if (!where.node && !where.incoming && ha_view_everyone_answered(view))
        add_hosts(changes, vm, HA_DISCOVERY_NOWHERE, NULL);
}

/* Not for a migration that has begun: a probe that finds the VM on its target before migrate_from is recorded makes
 * Pacemaker restart it. */
static void follow_pin(const HaView *view, const HaChange *pin, GPtrArray *changes)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, pin->vm);
    if (!vm || !vm->probe_on)
        return;
    HaWhere where = ha_view_where(view, vm->name);
    const char *host = settled_host(vm, &where);
    if (host && !(names(vm, pin->node) && names(vm, host)))
        add_hosts(changes, vm->name, pin->node, host);
}

static guint count(const GPtrArray *changes, HaChangeKind kind)
{
    guint n = 0;
    for (guint i = 0; i < changes->len; i++)
        n += ((const HaChange *)changes->pdata[i])->kind == kind;
    return n;
}

/* A removal comes first, and a later modification would bring a part of the VM back. */
static void drop_removed(GPtrArray *changes, guint n_asked)
{
    g_autoptr(GHashTable) removed = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < n_asked; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_VM_REMOVE)
            g_hash_table_add(removed, change->vm);
    }
    for (guint i = changes->len; i-- > n_asked;) {
        const HaChange *change = changes->pdata[i];
        if (change->vm && g_hash_table_contains(removed, change->vm))
            g_ptr_array_remove_index(changes, i);
    }
}

void ha_discovery_follow(const HaView *view, GPtrArray *changes)
{
    guint n_asked = changes->len, n_added = count(changes, HA_CHANGE_VM_ADD);
    gboolean adds = n_added && ha_discovery_is_limited(view, n_added);
    for (guint i = 0; i < n_asked; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_VM_ADD && adds)
            follow_add(view, change->vm, changes);
        if (change->kind == HA_CHANGE_PIN_SET && view->config->probes_limited)
            follow_pin(view, change, changes);
    }
    if (adds && !view->config->probes_limited) {
        keep_all(view, changes);
        drop_removed(changes, n_asked);
    }
}
