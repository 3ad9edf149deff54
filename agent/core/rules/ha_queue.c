/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_queue.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_discovery.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_sorted.h"

#define DROPPED HA_MOVE_CANCELLED_PREFIX ": "

static gboolean is_online(const HaView *view, const char *name)
{
    const HaConfigNode *node = name ? ha_config_find_node(view->config, name) : NULL;

    return node && node->state == HA_NODE_ONLINE;
}

/* A guest in post-copy has arrived, and still needs the link. So does a job whose mover has crashed. */
static gboolean needs_slot(const HaView *view, const HaConfigVm *vm)
{
    HaMoveState state = ha_move_state(view, vm);

    if (state == HA_MOVE_NONE || vm->pin_mode != HA_MOVE_LIVE || !is_online(view, ha_move_source(view, vm)))
        return FALSE;
    if (state == HA_MOVE_PINNED || state == HA_MOVE_MOVING)
        return TRUE;
    HaMarkPhase phase = ha_mover_phase(view, vm, NULL);
    return phase == HA_MARK_COPYING || (phase == HA_MARK_FAILED && ha_view_where(view, vm->name).leaving);
}

static gboolean has_slot(const HaCore *core, const HaConfigVm *vm)
{
    const HaView *view = core->view;
    const GPtrArray *nodes = view->config->nodes;
    g_autofree guint *leaving = g_new0(guint, nodes->len);
    guint at_source = 0, at_target = 0, in_cluster = 0;

    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        guint index = 0;
        if ((ha_move_is_marked(other) && other->mark.id >= vm->mark.id) || !needs_slot(view, other))
            continue;
        const char *from = ha_move_source(view, other);
        at_source += g_str_equal(from, vm->mark.from) || g_strcmp0(other->pin, vm->mark.from) == 0;
        at_target += g_str_equal(from, vm->pin) || g_strcmp0(other->pin, vm->pin) == 0;
        if (ha_sorted_index(nodes, from, &index))
            leaving[index]++;
    }
    for (guint i = 0; i < nodes->len; i++)
        in_cluster += leaving[i] ? MIN(leaving[i], ha_core_moves_from(core, nodes->pdata[i])) : 0;
    HaLimits limits = ha_core_limits(core);
    return at_source < ha_core_moves_from(core, ha_config_find_node(view->config, vm->mark.from)) &&
           at_target < limits.moves_per_node && in_cluster < limits.moves_per_cluster;
}

static gboolean is_urgent(const HaView *view, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(view->config, name);
    const HaWish *wish = node ? ha_node_wish(node) : NULL;

    return wish && (wish->leaving || (wish->hardware && wish->hold == HA_HOLD_NONE));
}

/* A drain or a return marks the VM again, behind the urgent moves. */
static gboolean delays_urgent(const HaView *view, const HaConfigVm *vm)
{
    if (vm->pin_reason == HA_REASON_ADMIN || is_urgent(view, vm->mark.from))
        return FALSE;
    const char *bond = ha_rules_bond(view->config, vm); /* those would be canceled with it */
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        if (other->mark.id > vm->mark.id && is_urgent(view, other->mark.from) &&
            ha_move_state(view, other) == HA_MOVE_PINNED && !(bond && ha_rules_bond(view->config, other) == bond))
            return TRUE;
    }
    return FALSE;
}

static const char *obstacle(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigNode *to = ha_config_find_node(view->config, vm->pin);
    HaVmState state = ha_view_where(view, vm->name).state;

    if (!is_online(view, vm->pin) || to->standby || to->maintenance || to->stopping || to->wish.kind == HA_WISH_DRAIN)
        return DROPPED "the target host is no longer available";
    if (!vm->wanted_running || ha_park_off_requested(vm) || ha_shutdown_holds(view->config))
        return DROPPED HA_GUEST_OFF_REQUESTED;
    if (!vm->managed || view->config->disarmed)
        return DROPPED "Pacemaker no longer manages the VM";
    if (ha_config_find_node(view->config, vm->mark.from)->maintenance)
        return DROPPED "the source host is in maintenance mode";
    if (state == HA_VM_IO_ERROR || state == HA_VM_CRASHED || state == HA_VM_ABSENT)
        return DROPPED "the VM is no longer running";
    if (ha_bar_failure(vm, vm->pin, NULL)) /* also after the loss of the source, which has forgotten its mover */
        return "the VM has failed to start on the target host";
    if (ha_bar_constraint(view, vm, vm->pin, TRUE, NULL))
        return "a constraint excludes the target host";
    if (vm->pin_reason == HA_REASON_BALANCE && ha_draw_from(view, vm, vm->pin).node)
        return DROPPED "a constraint would make Pacemaker move the VM away from the target host";
    return delays_urgent(view, vm) ? DROPPED "the evacuation of another host takes priority" : NULL;
}

static HaMoveWait wait_of(const HaCore *core, const HaConfigVm *vm)
{
    if (ha_recovery_first_of(core, NULL))
        return HA_WAIT_RECOVERY;
    if (ha_evacuate_holds_back(core->view, vm))
        return HA_WAIT_ALERTS;
    if (!has_slot(core, vm))
        return HA_WAIT_SLOT;
    g_autofree char *hold = ha_vm_hold_text(core->view, vm->name, NULL);
    return hold ? HA_WAIT_COMMAND : HA_WAIT_NONE;
}

gboolean ha_queue_has(const HaView *view, const HaConfigVm *vm)
{
    return ha_move_is_marked(vm) && ha_move_state(view, vm) == HA_MOVE_PINNED &&
           ha_mover_phase(view, vm, NULL) == HA_MARK_UNKNOWN;
}

HaMoveWait ha_queue_wait(const HaCore *core, const HaConfigVm *vm)
{
    return ha_queue_has(core->view, vm) ? wait_of(core, vm) : HA_WAIT_NONE;
}

HaQueueTurn ha_queue_turn(const HaCore *core, const HaConfigVm *vm, const char **ret_why)
{
    const HaView *view = core->view;
    const HaConfigNode *from = ha_config_find_node(view->config, vm->mark.from);
    const HaConfigPlace *place = ha_sorted_find(vm->places, vm->mark.from);

    if (!view->quorate || !view->config->quorate || view->awaited || !is_online(view, vm->mark.from) || from->standby ||
        !ha_view_report(view, vm->mark.from) || !place || !place->active || ha_config_vm_acts(vm) ||
        place->failed_migrate_to)
        return HA_QUEUE_UNREADY;
    *ret_why = obstacle(view, vm);
    if (*ret_why)
        return HA_QUEUE_DROP;
    if (wait_of(core, vm) != HA_WAIT_NONE)
        return HA_QUEUE_WAIT;
    return ha_discovery_awaits(view, vm, vm->pin) ? HA_QUEUE_UNREADY : HA_QUEUE_BEGIN;
}

gboolean ha_queue_is_full(const HaCore *core, const HaConfigNode *node)
{
    gboolean returns = ha_node_wish(node)->kind == HA_WISH_RETURN;
    guint n = 0;

    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        n += g_strcmp0(returns ? vm->mark.to : vm->mark.from, node->node) == 0 && needs_slot(core->view, vm);
    }
    return n && n >= 2 * ha_core_moves_from(core, node);
}

static gboolean is_on_drained_host(const HaView *view, const HaConfigVm *vm)
{
    const char *at = ha_view_where(view, vm->name).node;
    const HaConfigNode *node = at ? ha_config_find_node(view->config, at) : NULL;

    return node && ha_node_wish(node)->kind == HA_WISH_DRAIN;
}

/* Has the move of a VM failed that @vm has to stay together with? After a return, the repair would only take @vm back
 * to it. A repair that was to fetch that VM from a drained host would move @vm again at every retry. */
static gboolean moves_alone(const HaView *view, const HaConfigVm *vm)
{
    gboolean repairs = g_strcmp0(vm->pin_by, HA_REPAIR_BY) == 0;
    gboolean returns = vm->pin_reason == HA_REASON_RETURN || ha_failback_moves(vm);
    const char *group = repairs || returns ? ha_plan_bound(view, vm->name) : NULL;
    const char *from = group ? ha_move_source(view, vm) : NULL;

    if (!from || g_str_equal(from, vm->pin))
        return FALSE;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        if (!other->pin && other->wanted_running && ha_plan_bound(view, other->name) == group &&
            (repairs ? is_on_drained_host(view, other) : g_strcmp0(ha_view_where(view, other->name).node, from) == 0))
            return TRUE;
    }
    return FALSE;
}

static const char *ends_marked(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigNode *from = ha_config_find_node(view->config, vm->mark.from);
    gint64 deadline_s = from && vm->pin_reason == HA_REASON_DRAIN ? ha_node_wish(from)->deadline_s : 0;

    /* By the leader's clock alone: it would mark again what a source with another time has dropped. */
    if (deadline_s && view->now_s >= deadline_s && ha_move_state(view, vm) == HA_MOVE_PINNED)
        return "the deadline has passed";
    if (is_urgent(view, vm->pin))
        return "the target host is being evacuated";
    const HaConfigNode *to = ha_config_find_node(view->config, vm->pin);
    if (to && to->wish.kind == HA_WISH_DRAIN && !ha_mover_ends_soon(view, vm))
        return "the target host is being drained";
    return ha_mover_is_supported(view) ? NULL : "a host with an older version of hactl has joined";
}

const char *ha_queue_ends_move(const HaView *view, const HaConfigVm *vm)
{
    const char *why = ha_move_is_marked(vm) ? ends_marked(view, vm) : NULL;

    return !why && moves_alone(view, vm) ? "a VM that it has to stay together with could not migrate" : why;
}

static void keep_support(HaCore *core, GPtrArray *effects)
{
    gboolean supported = ha_mover_is_supported(core->view);

    if (supported == (ha_config_find_setting(core->view->config->properties, HA_MOVER_PROPERTY) != NULL))
        return;
    GPtrArray *changes = ha_change_list_new();
    HaChange *change = supported ? ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, "true")
                                 : ha_change_new(HA_CHANGE_PROPERTY_DROP, NULL, NULL, NULL);
    change->name = g_strdup(HA_MOVER_PROPERTY);
    g_ptr_array_add(changes, change);
    ha_write(core, effects, changes, FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_movers_kept = {.act = keep_support};
