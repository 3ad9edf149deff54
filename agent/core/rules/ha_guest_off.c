/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_guest_off.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/model/ha_override.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_stray.h"

#include <string.h>

#define SILENCE_MAX_MS 30000 /* a hactld that is started again is there by then */
#define SATURATED_MS 20000   /* what a guest has left to shut down while its storage is saturated */

typedef struct {
    char *name;
    gint64 off_sent_ms;              /* its guest was last asked to shut down; 0 never */
    gint64 off_end_ms;               /* when the guest's time is over */
    gint64 off_since_s, off_until_s; /* of which mark that was reckoned */
    gboolean forced;                 /* it is to be powered off, and the target of its move has not been told */
    gint64 off_silent_ms;            /* since when its host has not answered meanwhile; 0 it does */
    gboolean off_extended;           /* the end was put off for saturated storage */
    gboolean marked;                 /* its host may have a marker file for it */
    gboolean missed;                 /* the stop has ended while that host was not responding */
} Guest;
static const HaRecallKind GUESTS = {HA_RECALL_VMS, sizeof(Guest), NULL};

/* Its host is there, and its hactld and libvirt answer. */
static gboolean is_heard(const HaView *view, const char *node)
{
    const HaConfigNode *known = node ? ha_config_find_node(view->config, node) : NULL;
    const HaReport *report = known ? ha_view_report(view, node) : NULL;
    return known && known->state == HA_NODE_ONLINE && report && report->libvirt == HA_LIBVIRT_OK;
}

/* In a switchover the source may report that the VM has left before the target reports it. */
static gboolean is_alive(const HaView *view, const HaConfigVm *vm, HaMoveState state)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (where.node)
        return (where.state == HA_VM_RUNNING || where.state == HA_VM_MIGRATING) && is_heard(view, where.node);
    return (state == HA_MOVE_MOVING || state == HA_MOVE_LANDING) && (!vm->pin || vm->pin_mode == HA_MOVE_LIVE) &&
           is_heard(view, ha_move_source(view, vm)) && is_heard(view, vm->pin ? vm->pin : ha_move_target(view, vm));
}

/* If the guest went off before Pacemaker has it on its new host, Pacemaker would boot it there. */
gboolean ha_guest_off_awaits_move(const HaView *view, const HaConfigVm *vm)
{
    HaMoveState state = ha_move_state(view, vm);
    return state != HA_MOVE_NONE && is_alive(view, vm, state) &&
           (ha_move_in_flight(state) || !ha_move_settled(view, vm->name) || ha_stray_missing(view, vm));
}

gboolean ha_guest_off_possible(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (!vm->managed || (ha_hang_pool(view, vm->name, where.node) && !ha_hang_saturated(view, vm, where.node)))
        return FALSE;
    if (vm->pin && vm->pin_mode == HA_MOVE_RESTART && g_strcmp0(where.node, vm->pin) != 0)
        return FALSE; /* Pacemaker has been told to stop it already */
    return (where.state == HA_VM_RUNNING && where.copies <= 1 && is_heard(view, where.node)) ||
           ha_guest_off_awaits_move(view, vm);
}

/* A killed QEMU cannot exit before its requests have passed the queue. Once Pacemaker's stop has begun, or if the guest
 * cannot be asked, a refusal would avoid nothing. */
char *ha_guest_off_force_refusal(const HaView *view, const HaConfigVm *vm, const char *verb)
{
    const char *node = ha_view_where(view, vm->name).node;
    const HaReportStorage *pool = ha_hang_saturated(view, vm, node);
    if (!pool || !vm->wanted_running || !ha_guest_off_possible(view, vm))
        return NULL;
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    return g_strdup_printf(
        "pool %s is responding too slowly on %s, so the stop of %s could time out and get the host fenced; run 'hactl "
        "vm "
        "%s %s' without --force, which waits for the storage, or first end the copy, merge or backup that saturates it",
        pool->key, node, vm->name, verb, typed);
}

gboolean ha_guest_off_unrecorded(const HaView *view, const HaConfigVm *vm)
{
    if (vm->wanted_running || !vm->managed || view->config->maintenance ||
        ha_view_where(view, vm->name).state != HA_VM_ABSENT)
        return FALSE;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        const HaConfigNode *node = ha_config_find_node(view->config, place->node);
        if (place->active && node && node->state == HA_NODE_ONLINE && !node->maintenance)
            return TRUE;
    }
    return FALSE;
}

guint32 ha_guest_off_guest_s(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = vm ? ha_config_group_of(view->config, vm) : NULL;
    return group ? group->shutdown_s : HA_SHUTDOWN_DEFAULT_S;
}

HaChange *ha_guest_off_change(const HaView *view, const char *vm, const char *by, const char *with, const char *to)
{
    HaOff off = {.since_s = view->now_s,
        .until_s = view->now_s + ha_guest_off_guest_s(view, ha_config_find_vm(view->config, vm)),
        .by = (char *)by,
        .with = (char *)with,
        .to = (char *)to};
    g_autofree char *text = ha_off_format(&off);
    return ha_change_new(HA_CHANGE_OFF_SET, vm, NULL, text);
}

/* A guest that has obeyed runs nowhere; its mark lies on the host where Pacemaker still has it, or where its
 * start still waits for the guest to be ready. */
static const char *where_asked(const HaView *view, const HaConfigVm *vm)
{
    const char *node = ha_view_where(view, vm->name).node;
    for (guint i = 0; !node && i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        node = place->active || place->pending == HA_OP_START ? place->node : NULL;
    }
    return node;
}

void ha_guest_off_tell(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, gint64 left_ms)
{
    const char *node = where_asked(core->view, vm);
    if (!node)
        return;
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    mark->forced = left_ms == 0 && vm->pin && !g_str_equal(node, vm->pin);
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_OFF, 0);
    effect->vm = g_strdup(vm->name);
    effect->node = g_strdup(node);
    effect->left_ms = left_ms;
}

/* Its host was lost, and Pacemaker starts it elsewhere. */
static gboolean has_left(const HaView *view, const HaConfigVm *vm, const HaConfigNode *with)
{
    const char *node = ha_view_where(view, vm->name).node;
    return with->state != HA_NODE_ONLINE || (node && strcmp(node, with->node) != 0);
}

/* The drain that it was to be shut down with has ended, or somebody told Pacemaker by other means. */
static gboolean is_void(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigNode *with = vm->off.with ? ha_config_find_node(view->config, vm->off.with) : NULL;
    if (!vm->wanted_running || !vm->off.with || ha_park_restarts(vm))
        return !vm->wanted_running;
    if (!with || ha_node_wish(with)->kind != HA_WISH_DRAIN)
        return TRUE;
    return vm->off.to ? has_left(view, vm, with) : ha_node_wish(with)->hardware; /* an evacuation parks no VM */
}

/* When the guest's time is over, monotonic. */
static gint64 end_ms(HaCore *core, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    if (!mark->off_end_ms || mark->off_since_s != vm->off.since_s || mark->off_until_s != vm->off.until_s) {
        mark->off_end_ms = ha_clock_end_ms(core->view, vm->off.since_s, vm->off.until_s);
        mark->off_extended = FALSE;
    }
    mark->off_since_s = vm->off.since_s;
    mark->off_until_s = vm->off.until_s;
    return mark->off_end_ms;
}

/* A QEMU that is killed cannot exit before its requests have passed the queue. Its stop could time out, and that would
 * get the host fenced. */
static void extend_while_saturated(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, const char *node)
{
    const HaReportStorage *pool = ha_hang_saturated(core->view, vm, node);
    gint64 until_ms = core->view->now_ms + SATURATED_MS;
    if (!pool || end_ms(core, vm) >= until_ms)
        return;
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    mark->off_end_ms = until_ms;
    if (mark->off_extended)
        return;
    mark->off_extended = TRUE;
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(vm->name);
    note->node = g_strdup(node);
    note->text = g_strdup_printf(
        "the guest gets more time to shut down, because pool %s is responding too slowly on %s", pool->key, node);
    ha_speak(core, effects, note);
}

static void ask(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    mark->off_silent_ms = 0;
    if (!mark->off_sent_ms || core->view->now_ms - mark->off_sent_ms >= HA_REPEAT_MS) {
        mark->off_sent_ms = core->view->now_ms;
        ha_guest_off_tell(core, effects, vm, end_ms(core, vm) - core->view->now_ms);
    }
    ha_wake_at(core, mark->off_sent_ms + HA_REPEAT_MS);
}

/* A write that falls into a recovery makes others wait for it; that of a VM whose own host is lost keeps it from being
 * started. */
static gboolean waits(HaCore *core, const HaConfigVm *vm, HaWhere where)
{
    gint64 until_ms = 0;
    if (vm->off.with && ha_move_state(core->view, vm) != HA_MOVE_NONE)
        return TRUE;
    if ((where.node && !is_heard(core->view, where.node)) || !ha_recovery_first_of(core, &until_ms))
        return FALSE;
    ha_wake_at(core, until_ms);
    return TRUE;
}

static HaNote *late_note(const HaConfigVm *vm)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(vm->name);
    note->text = g_strdup_printf("the guest did not shut down within %" G_GINT64_FORMAT " s and is being powered off",
        vm->off.until_s - vm->off.since_s);
    return note;
}

/* ---- it starts elsewhere ---- */

/* Returns: borrowed: where it was to start, or, when that node takes nobody any more, another; NULL when a hard
 * rule has come to exclude it and there is no other. */
static const char *target_of(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigNode *to = ha_config_find_node(view->config, vm->off.to);
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    ha_promises_start(promises, TRUE);
    if (ha_override_of(view->config, vm->off.with) != HA_OVERRIDE_NONE && !ha_place_any(view, vm->name, promises))
        ha_promises_exempt(promises, vm->name);
    HaBlock block = ha_place_check_home(view, vm->name, vm->off.to, promises, NULL);
    gboolean excluded = block == HA_BLOCK_NODE_RULE || block == HA_BLOCK_NODE_FAILING;
    if (!excluded && to && to->state == HA_NODE_ONLINE && !to->standby && ha_node_wish(to)->kind != HA_WISH_DRAIN)
        return vm->off.to;
    const char *other = ha_place_pick(view, vm->name, promises, NULL, NULL);
    return other || excluded ? other : vm->off.to; /* Pacemaker starts it where it can */
}

HaNote *ha_guest_off_note(const HaConfigVm *vm, HaNoteKind kind, const char *to, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->vm = g_strdup(vm->name);
    note->from = g_strdup(vm->off.with);
    note->to = g_strdup(to);
    note->reason = HA_REASON_DRAIN;
    note->mode = HA_MOVE_RESTART;
    note->text = g_strdup(text);
    return note;
}

/* A pin against a hard rule could make Pacemaker stop the VM that runs on the target. Without the mark, Pacemaker
 * starts a guest that is off again. */
static void stay(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, GPtrArray *changes, GPtrArray *notes)
{
    ha_guest_off_tell(core, effects, vm, -1);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_OFF_CLEAR, vm->name, NULL, NULL));
    g_ptr_array_add(notes, ha_guest_off_note(vm, HA_NOTE_MOVE_CANCELLED, vm->off.to,
                               "a hard rule now excludes the target host, and no other host can run the VM"));
}

static void start_elsewhere(HaCore *core, const HaConfigVm *vm, const char *to, GPtrArray *changes, GPtrArray *notes)
{
    if (strcmp(to, vm->off.to) != 0) {
        g_ptr_array_add(
            notes, ha_guest_off_note(vm, HA_NOTE_MOVE_CANCELLED, vm->off.to, "the target host no longer accepts VMs"));
        g_ptr_array_add(notes, ha_guest_off_note(vm, HA_NOTE_MOVE_BEGUN, to, "replaces the original target host"));
    }
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_OFF_CLEAR, vm->name, NULL, NULL));
    g_ptr_array_add(changes, ha_pin_change(core, vm->name, to, HA_MOVE_RESTART, HA_REASON_DRAIN, vm->off.by));
}

/* ---- the mark's end ---- */

/* Somebody wants it running again, by whatever means. */
static void take_back(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    if (vm->pin)
        return; /* Pacemaker stops it where it is, to start it elsewhere; if it does not, it starts it there again */
    if (!vm->wanted_running && where_asked(core->view, vm))
        return; /* Pacemaker's stop takes the mark away, if it comes to that */
    if (mark->off_sent_ms && vm->wanted_running)
        ha_guest_off_tell(core, effects, vm, -1);
    mark->off_sent_ms = 0;
}

/* The migration was too far along to be canceled. Pacemaker's stop on the target would wait for the guest. */
static void force_on_target(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    mark->forced = mark->forced && vm->pin;
    if (mark->forced && !vm->wanted_running && g_strcmp0(ha_view_where(core->view, vm->name).node, vm->pin) == 0)
        ha_guest_off_tell(core, effects, vm, 0);
}

/* The guest stays on, or is where nobody asks it. */
static void give_up(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, GPtrArray *changes, GPtrArray *notes)
{
    const HaConfigNode *with = vm->off.to ? ha_config_find_node(core->view->config, vm->off.with) : NULL;
    if (with && with->state != HA_NODE_ONLINE && ha_recovery_first_writes(core))
        return; /* its own recovery goes first */
    if (vm->wanted_running)
        ha_guest_off_tell(core, effects, vm, -1);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_OFF_CLEAR, vm->name, NULL, NULL));
    if (vm->off.to)
        g_ptr_array_add(
            notes, ha_guest_off_note(vm,
                       with && with->state != HA_NODE_ONLINE ? HA_NOTE_MOVE_LOST : HA_NOTE_MOVE_CANCELLED, vm->off.to,
                       with && with->state != HA_NODE_ONLINE ? "the source host was lost"
                                                             : "the VM no longer needs to leave its host"));
}

/* Told at once, Pacemaker would wait for the guest itself, and for nothing else. */
static gboolean may_answer(HaCore *core, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    const char *node = where_asked(core->view, vm);
    const HaConfigNode *host = node ? ha_config_find_node(core->view->config, node) : NULL;
    if (!host || host->state != HA_NODE_ONLINE || is_heard(core->view, node))
        return FALSE;
    if (!mark->off_silent_ms)
        mark->off_silent_ms = core->view->now_ms;
    if (core->view->now_ms - mark->off_silent_ms >= SILENCE_MAX_MS)
        return FALSE;
    ha_wake_at(core, mark->off_silent_ms + SILENCE_MAX_MS);
    return TRUE;
}

static gboolean is_deferred(const HaView *view, const HaConfigVm *vm)
{
    return vm->wanted_running && ha_park_off_requested(vm) && ha_guest_off_awaits_move(view, vm);
}

/* A guest's time begins when its migration has ended. Every core keeps count, so that the next leader knows it too. */
static void defer_ends(HaCore *core)
{
    const HaView *view = core->view;
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!is_deferred(view, vm))
            continue;
        Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
        gint64 before_ms = end_ms(core, vm);
        mark->off_end_ms = MAX(before_ms, view->now_ms + (vm->off.until_s - vm->off.since_s) * 1000);
    }
}

/* A host whose hactld was down has not heard that a stop was canceled. Its marker file would keep Pacemaker from
 * noticing that the guest is off. Every core keeps track, so that the next leader knows it too. */
static void repeat_cancellation(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    Guest *mark = ha_recall_of(core->recall, &GUESTS, vm->name);
    if (vm->off.since_s || !mark->marked) {
        mark->marked = vm->off.since_s != 0;
        mark->missed = FALSE;
        return;
    }
    const char *node = where_asked(core->view, vm);
    if (node && !is_heard(core->view, node)) {
        mark->missed = TRUE;
        return;
    }
    mark->marked = FALSE;
    if (mark->missed && effects && vm->wanted_running && !vm->pin)
        ha_guest_off_tell(core, effects, vm, -1);
}

static void observe(HaCore *core, GPtrArray *effects)
{
    defer_ends(core);
    for (guint i = 0; core->view->config && i < core->view->config->vms->len; i++)
        repeat_cancellation(core, effects, core->view->config->vms->pdata[i]);
}

static void look_at(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, GPtrArray *changes, GPtrArray *notes)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    extend_while_saturated(core, effects, vm, where.node);
    gboolean off = where.state == HA_VM_ABSENT, late = core->view->now_ms >= end_ms(core, vm);
    const HaReportStorage *hung = vm->off.to ? ha_hang_pool(core->view, vm->name, where.node) : NULL;
    gboolean in_vain = late || (hung && hung->good_age_ms >= ha_hang_delay_ms(core->view->config, vm));
    if (is_void(core->view, vm)) {
        give_up(core, effects, vm, changes, notes);
    } else if (!off && !in_vain && is_heard(core->view, where.node)) {
        ask(core, effects, vm);
    } else if ((off || in_vain || !may_answer(core, vm)) && !waits(core, vm, where)) {
        const char *to = vm->off.to ? target_of(core->view, vm) : NULL;
        if (vm->off.to && !to) {
            stay(core, effects, vm, changes, notes);
            return;
        }
        if (!off && late)
            g_ptr_array_add(notes, late_note(vm));
        if (to)
            start_elsewhere(core, vm, to, changes, notes);
        else
            g_ptr_array_add(changes, vm->off.with ? ha_change_new(HA_CHANGE_PARK, vm->name, vm->off.with, NULL)
                                                  : ha_change_new(HA_CHANGE_ROLE_SET, vm->name, NULL, NULL));
    }
}

/* Ask again, and tell Pacemaker of those that are off. Starts at most one write. */
static void ha_guest_off_reconcile(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *vms = core->view->config->vms;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        force_on_target(core, effects, vm);
        if (!vm->off.since_s)
            take_back(core, effects, vm);
        else if (!is_deferred(core->view, vm))
            look_at(core, effects, vm, changes, notes);
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, g_steal_pointer(&notes), 0, NULL);
}

const HaRule ha_rule_guest_off = {.observe = observe, .act = ha_guest_off_reconcile};
