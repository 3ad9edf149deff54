/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_start_refused.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_rule.h"

#include <string.h>

#define LOOK_MS 5000   /* where there was no room */
#define RETRY_MS 10000 /* after a refusal, then twice as long, ... */
#define RETRY_MAX_MS 300000

typedef struct {
    char *name;
    guint room_tries;    /* starts asked for anew since it ran */
    gint64 room_next_ms; /* not before; 0: it was not refused */
    gboolean over;       /* cause_is_over, when it was last at rest */
} Start;
static const HaRecallKind STARTS = {HA_RECALL_VMS, sizeof(Start), NULL};

gboolean ha_start_refused_is(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++)
        if (ha_bar_heals(vm->places->pdata[i]))
            return TRUE;
    return FALSE;
}

/* Nothing of it is being done, and where it is, if anywhere, is certain (R9). */
static gboolean at_rest(const HaCore *core, const HaConfigVm *vm, const HaWhere *where)
{
    return !ha_config_vm_acts(vm) && vm->wanted_running && vm->managed && !vm->pin &&
           ha_move_state(core->view, vm) == HA_MOVE_NONE &&
           (where->state == HA_VM_ABSENT || (where->state == HA_VM_RUNNING && where->copies == 1));
}

/* The planner has no place for such a VM but where it runs. From there it may go anywhere with its disk; and when it
 * runs nowhere, all hosts together can tell who has that. */
static gboolean disk_is_found(const HaConfig *config, const HaConfigVm *vm, const HaWhere *where)
{
    gboolean missed = FALSE, all_online = TRUE;
    for (guint i = 0; i < vm->places->len; i++) {
        const char *refusal = ((const HaConfigPlace *)vm->places->pdata[i])->start_refusal;
        missed |= refusal && g_str_has_prefix(refusal, HA_ROOM_NO_DISK);
    }
    for (guint i = 0; i < config->nodes->len; i++)
        all_online &= ((const HaConfigNode *)config->nodes->pdata[i])->state == HA_NODE_ONLINE;
    return missed && (where->node || all_online);
}

/* hactl sends no VM to a host that is being drained or evacuated, but Pacemaker recovers VMs there when it has no
 * other, and `capacity` counts on that. */
static gboolean last_resort_takes(const HaView *view, const HaConfigVm *vm, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(view->config, name);
    guint64 capacity_mib = 0, used_mib = 0;
    if (!node || !ha_place_is_last_resort(view, node))
        return FALSE;
    ha_view_node_mem(view, name, &capacity_mib, &used_mib);
    return used_mib + ha_view_vm_mem_mib(view, vm->name) <= capacity_mib &&
           ha_place_check_recovery(view, vm->name, name, NULL) == HA_BLOCK_NONE;
}

/* For a VM that runs nowhere any host will do; one that runs elsewhere may go to those that refused it, once they can
 * take it: until then Pacemaker's bar is right. */
static gboolean has_room(const HaView *view, const HaConfigVm *vm, const HaWhere *where)
{
    if (disk_is_found(view->config, vm, where))
        return TRUE;
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    ha_promises_forgive(promises);
    if (where->state == HA_VM_ABSENT && ha_place_any(view, vm->name, promises))
        return TRUE;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_heals(place) &&
            (last_resort_takes(view, vm, place->node) ||
                ha_place_check(view, vm->name, place->node, promises, NULL, NULL) == HA_BLOCK_NONE))
            return TRUE;
    }
    return FALSE;
}

/* Another host had it or its disk, and runs it by now: as long as the bars stand it could go nowhere, and would be
 * stopped if its host were put in standby. */
static gboolean cause_is_over(const HaConfigVm *vm, const HaWhere *where)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_heals(place) && !strstr(place->start_refusal, HA_ROOM_ELSEWHERE) &&
            !ha_bar_is_lock(place->start_refusal) && !g_str_has_prefix(place->start_refusal, HA_ROOM_NO_DISK))
            return FALSE;
    }
    return where->node != NULL;
}

/* ha_lock_wait.h decides when such a VM is tried again. */
static gboolean waits_only_for_lock(const HaConfigVm *vm, const HaWhere *where)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_heals(place) && !ha_bar_is_lock(place->start_refusal))
            return FALSE;
    }
    return where->node == NULL;
}

static gint64 pause_ms(guint tries)
{
    return MIN((gint64)RETRY_MS << MIN(tries, 8u), RETRY_MAX_MS);
}

static void try_again(HaCore *core, const char *vm, Start *mark, GPtrArray *effects)
{
    ha_tool_run(core, effects, HA_EFFECT_CLEANUP, vm, NULL);
    mark->room_tries++;
    mark->room_next_ms = core->view->now_ms + pause_ms(mark->room_tries);
}

static void on_vm(HaCore *core, const HaConfigVm *vm, GPtrArray *effects)
{
    gint64 now_ms = core->view->now_ms;
    Start *mark = ha_recall_of(core->recall, &STARTS, vm->name);
    gboolean refused = ha_start_refused_is(vm);
    if (!refused && !mark->room_next_ms)
        return;
    HaWhere where = ha_view_where(core->view, vm->name);
    if (!vm->wanted_running || (!refused && where.node))
        mark->room_tries = 0, mark->room_next_ms = 0;
    if (!refused || !at_rest(core, vm, &where) || ha_stray_missing(core->view, vm) || waits_only_for_lock(vm, &where))
        return;
    gboolean over = cause_is_over(vm, &where);
    if (!mark->room_next_ms || (over && !mark->over))
        mark->room_next_ms = now_ms + (over ? 0 : pause_ms(0));
    mark->over = over;
    if (now_ms >= mark->room_next_ms && core->tool_effect)
        return; /* its end is an event */
    if (now_ms >= mark->room_next_ms && has_room(core->view, vm, &where))
        try_again(core, vm->name, mark, effects);
    else if (now_ms >= mark->room_next_ms)
        mark->room_next_ms = now_ms + LOOK_MS;
    ha_wake_at(core, mark->room_next_ms);
}

/* Only when no move is in flight. At most one clean-up, and none while a tool is at work. */
static void ha_start_refused_reconcile(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; i < config->vms->len; i++)
        on_vm(core, config->vms->pdata[i], effects);
}

static gboolean wants(const HaCore *core G_GNUC_UNUSED, const HaConfigVm *vm)
{
    return ha_start_refused_is(vm);
}

const HaRule ha_rule_start_refused = {.act = ha_start_refused_reconcile, .wants = wants};
