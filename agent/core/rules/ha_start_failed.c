/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_start_failed.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/storage/ha_disk_host.h"
#include "agent/core/util/ha_sorted.h"

/* The place of a start that failed. A host that found a lock could run the VM, so its reason says most. */
static const HaConfigPlace *refused_place(const HaConfigVm *vm)
{
    const HaConfigPlace *first = NULL;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_is_lock(place->start_refusal))
            return place;
        if (place->start_refusal && !first)
            first = place;
    }
    return first;
}

/* The place where it failed as often as its group allows. */
static const HaConfigPlace *worn_place(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failures && ha_bar_failure(vm, place->node, NULL) != HA_BLOCK_NONE)
            return place;
    }
    return NULL;
}

/* @failing: nullable: it fails there once more. */
static gboolean is_closed(const HaView *view, const HaConfigVm *vm, const char *node, const char *failing)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    guint more = g_strcmp0(node, failing) == 0;
    gboolean worn = vm->threshold && (place ? place->failures : 0) + more >= vm->threshold;
    return worn || ha_bar_constraint(view, vm, node, FALSE, NULL) != HA_BLOCK_NONE;
}

static gboolean is_closed_everywhere(const HaView *view, const HaConfigVm *vm, const char *failing)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (ha_place_in_service(view, node) && !is_closed(view, vm, node->node, failing))
            return FALSE;
    }
    return TRUE;
}

static gboolean is_idle(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++)
        if (((const HaConfigPlace *)vm->places->pdata[i])->pending != HA_OP_NONE)
            return FALSE;
    return TRUE;
}

gboolean ha_start_failed_is_down(const HaView *view, const HaConfigVm *vm)
{
    return vm->managed && is_idle(vm) && ha_view_where(view, vm->name).state == HA_VM_ABSENT;
}

/* Pacemaker may first try hosts that lack the VM's local disk. What counts is the start on the host that has it. */
static const char *refusal_of(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *refused)
{
    g_autofree char *host = ha_disk_host_node(vm->disk_host);
    const HaConfigNode *node = host ? ha_config_find_node(view->config, host) : NULL;
    if (!node || !g_str_has_prefix(refused->start_refusal, HA_ROOM_NO_DISK))
        return refused->start_refusal;
    const HaConfigPlace *there = ha_sorted_find(vm->places, host);
    if (there && there->start_refusal)
        return there->start_refusal;
    return ha_place_in_service(view, node) && !is_closed(view, vm, host, NULL) ? NULL : refused->start_refusal;
}

const char *ha_start_failed_reason(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigPlace *refused = refused_place(vm), *worn = worn_place(vm);
    if (!vm->wanted_running || !(refused || worn) || !ha_start_failed_is_down(view, vm))
        return NULL;
    if (refused)
        return refusal_of(view, vm, refused);
    if (!is_closed_everywhere(view, vm, NULL))
        return NULL;
    return worn->exit_reason ? worn->exit_reason : "the VM has reached its group's failure limit";
}

gboolean ha_start_failed_anywhere(const HaConfigVm *vm)
{
    return refused_place(vm) || worn_place(vm);
}

gboolean ha_start_failed_after(const HaView *view, const HaConfigVm *vm, const char *node)
{
    return is_closed_everywhere(view, vm, node);
}
