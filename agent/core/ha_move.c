/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

static const char *const words[HA_MOVE_STATES] = {
    [HA_MOVE_NONE] = "none",
    [HA_MOVE_QUEUED] = "queued",
    [HA_MOVE_PINNED] = "pinned",
    [HA_MOVE_MOVING] = "moving",
    [HA_MOVE_LANDING] = "landing",
    [HA_MOVE_LANDED] = "landed",
    [HA_MOVE_BLOCKED] = "blocked",
    [HA_MOVE_REVOKED] = "revoked",
    [HA_MOVE_LOST] = "lost",
};

const char *ha_move_state_word(HaMoveState state)
{
    g_assert(state < HA_MOVE_STATES);
    return words[state];
}

const char *ha_move_state_text(HaMoveState state)
{
    static const char *const texts[HA_MOVE_STATES] = {[HA_MOVE_PINNED] = "starting", [HA_MOVE_MOVING] = "in progress",
        [HA_MOVE_LANDING] = "finishing", [HA_MOVE_LANDED] = "completed", [HA_MOVE_BLOCKED] = "failed", [HA_MOVE_REVOKED] = "cleaning up"};
    return texts[state] ? texts[state] : ha_move_state_word(state);
}

const char *ha_move_wait_text(HaMoveState state, guint wait)
{
    static const char *const texts[HA_WAITS] = {
        [HA_WAIT_SLOT] = "waiting for a slot",
        [HA_WAIT_RECOVERY] = "waiting for a failover",
        [HA_WAIT_ALERTS] = "held by hardware alerts",
        [HA_WAIT_COMMAND] = "waiting for a change to the VM",
    };
    return wait < HA_WAITS && texts[wait] ? texts[wait] : ha_move_state_text(state);
}

/* Pacemaker's account of the VM, all nodes together. */
typedef struct {
    gboolean on_pin;       /* active on the pin's node */
    const char *elsewhere; /* active on another node */
    gboolean pending;      /* an action other than a monitor is in flight */
    gboolean migrating;    /* a migrate_to or migrate_from is in flight */
    gboolean failed;       /* a migrate_to failed and is not cleaned up */
} History;

static History read_history(const HaConfigVm *vm)
{
    History history = {0};
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        history.pending |= place->pending != HA_OP_NONE && place->pending != HA_OP_MONITOR;
        history.migrating |= place->pending == HA_OP_MIGRATE_TO || place->pending == HA_OP_MIGRATE_FROM;
        history.failed |= place->failed_migrate_to;
        if (!place->active)
            continue;
        if (g_strcmp0(place->node, vm->pin) == 0)
            history.on_pin = TRUE;
        else
            history.elsewhere = place->node;
    }
    return history;
}

static HaMoveState state_unpinned(const History *history)
{
    if (history->failed)
        return HA_MOVE_REVOKED;
    return history->migrating ? HA_MOVE_MOVING : HA_MOVE_NONE;
}

/* Nothing pending: it has landed, has not begun, or never will. */
static HaMoveState state_at_rest(const HaView *view, const HaConfigVm *vm, const History *history, HaWhere where)
{
    const HaConfigNode *target = ha_config_find_node(view->config, vm->pin);
    gboolean here_or_unsaid = !where.node || strcmp(where.node, vm->pin) == 0;
    if (history->on_pin && !history->elsewhere)
        return here_or_unsaid && where.copies <= 1 ? HA_MOVE_LANDED : HA_MOVE_LANDING;
    if (history->on_pin)
        return HA_MOVE_LANDING;
    if (!target || target->state != HA_NODE_ONLINE || !vm->wanted_running)
        return HA_MOVE_LOST;
    return HA_MOVE_PINNED;
}

static HaNodeState state_of(const HaView *view, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(view->config, node);
    return known ? known->state : HA_NODE_OFFLINE;
}

/* No mover reports. The mark tells the start guard where the VM may be, so it stays for as long as that is open. */
static HaMoveState state_unattended(const HaView *view, const HaConfigVm *vm, const History *history, HaWhere where)
{
    const char *from = vm->mark.from;
    HaNodeState target = state_of(view, vm->pin);
    gboolean on_source = where.report && g_str_equal(where.node, from);
    gboolean seen = where.report || where.state == HA_VM_ABSENT;
    if (history->pending || where.incoming || state_of(view, from) == HA_NODE_UNCLEAN)
        return HA_MOVE_MOVING;
    if (on_source)
        return ha_mover_phase(view, vm, NULL) == HA_MARK_DONE || target != HA_NODE_ONLINE ? HA_MOVE_LOST : HA_MOVE_PINNED;
    if (where.report || (history->elsewhere && !g_str_equal(history->elsewhere, from)) || target == HA_NODE_OFFLINE)
        return HA_MOVE_LOST;
    const HaReport *there = ha_view_report(view, vm->pin);
    if (!there || there->libvirt != HA_LIBVIRT_OK)
        return HA_MOVE_MOVING;
    return seen && !vm->wanted_running ? HA_MOVE_LOST : HA_MOVE_PINNED;
}

static HaMoveState state_marked(const HaView *view, const HaConfigVm *vm, const History *history, HaWhere where)
{
    HaMarkPhase phase = ha_mover_phase(view, vm, NULL);
    gboolean arrived = g_strcmp0(where.node, vm->pin) == 0;
    if (phase == HA_MARK_FAILED && !arrived)
        return HA_MOVE_BLOCKED;
    if (history->on_pin && !history->pending)
        return state_at_rest(view, vm, history, where);
    if (arrived || phase == HA_MARK_LEFT)
        return HA_MOVE_LANDING;
    return ha_mark_has_mover(phase) ? HA_MOVE_MOVING : state_unattended(view, vm, history, where);
}

gboolean ha_move_boots(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, vm->pin);
    const HaReport *report = ha_view_report(view, vm->pin);
    const HaReportVm *there = report ? ha_report_find_vm(report, vm->name) : NULL;
    if (!place || place->pending != HA_OP_START || !report || report->libvirt != HA_LIBVIRT_OK)
        return FALSE;
    if (there && there->state == HA_VM_POSTCOPY_BROKEN)
        return TRUE;
    if (there && there->state != HA_VM_INCOMING)
        return FALSE;
    return vm->mark.id ? state_of(view, vm->mark.from) != HA_NODE_ONLINE : !ha_view_where(view, vm->name).report;
}

gboolean ha_move_is_marked(const HaConfigVm *vm)
{
    return vm->mark.id && !read_history(vm).migrating;
}

HaMoveState ha_move_state(const HaView *view, const HaConfigVm *vm)
{
    History history = read_history(vm);
    if (!vm->pin)
        return state_unpinned(&history);
    if (history.failed)
        return HA_MOVE_BLOCKED;
    HaWhere where = ha_view_where(view, vm->name);
    if (ha_move_is_marked(vm))
        return state_marked(view, vm, &history, where);
    if (history.pending)
        return g_strcmp0(where.node, vm->pin) == 0 ? HA_MOVE_LANDING : HA_MOVE_MOVING;
    return state_at_rest(view, vm, &history, where);
}

gboolean ha_move_in_flight(HaMoveState state)
{
    return state == HA_MOVE_PINNED || state == HA_MOVE_MOVING || state == HA_MOVE_LANDING;
}

const char *ha_move_source(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->pending == HA_OP_MIGRATE_TO || place->failed_migrate_to)
            return place->node;
    }
    History history = read_history(vm);
    const char *node = vm->mark.id && !history.on_pin ? vm->mark.from : history.elsewhere;
    return node ? node : ha_view_where(view, vm->name).node;
}

/* The CIB names the target from the start; a short migration ends before the target reports it. */
const char *ha_move_target(const HaView *view, const HaConfigVm *vm)
{
    const char *target = ha_view_where(view, vm->name).incoming;
    for (guint i = 0; !target && i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        const HaConfigNode *source = ha_config_find_node(view->config, place->node);
        if (place->pending == HA_OP_MIGRATE_TO && source && source->state == HA_NODE_ONLINE)
            target = place->leaving_for;
    }
    return target;
}

gboolean ha_move_goes_on(const HaView *view, const HaConfigVm *vm, const HaNote *begun)
{
    return begun && (ha_move_state(view, vm) == HA_MOVE_MOVING || ha_view_where(view, vm->name).leaving) &&
           g_strcmp0(ha_move_target(view, vm), begun->to) == 0;
}

const char *ha_move_error(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (!place->failed_migrate_to)
            continue;
        const HaReport *report = ha_view_report(view, place->node);
        const HaReportVm *told = report ? ha_report_find_vm(report, vm->name) : NULL;
        return place->exit_reason ? place->exit_reason : told ? told->failure : NULL;
    }
    const char *reason = NULL;
    ha_mover_phase(view, vm, &reason);
    return reason;
}

gboolean ha_move_settled(const HaView *view, const char *vm)
{
    HaWhere where = ha_view_where(view, vm);
    if (where.copies > 1 || where.incoming || where.leaving)
        return FALSE; /* the source says it left before the target says it came */
    if (where.state == HA_VM_ABSENT)
        return TRUE;
    if (!where.report)
        return FALSE;
    return where.state == HA_VM_RUNNING || where.state == HA_VM_PAUSED || where.state == HA_VM_IO_ERROR;
}
