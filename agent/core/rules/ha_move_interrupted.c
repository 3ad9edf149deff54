/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_move_interrupted.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_leader.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    char *name;
    gint64 mark_id, since_s; /* tell this move from the next */
    gboolean arrived;        /* the guest has run on the target */
    gboolean landed;         /* and Pacemaker knows that: what happens from now on is not part of the move */
    gboolean stop_written;   /* Pacemaker was told to stop the VM */
    gboolean stopped;        /* Pacemaker has stopped it on the source */
    gboolean ended, ended_on_target;
    HaVmEnd how;
    gint64 watched_ms;      /* this core's last look at the move; 0 never */
    gboolean doubtful;      /* this core has missed a part of the move, or the source failed during it */
    gboolean had_source;    /* Pacemaker's history had the VM on the source */
    gboolean had_mover;     /* the source has reported a mover for the mark */
    gboolean switched;      /* the source or Pacemaker has confirmed the switchover */
    gboolean source_failed; /* ha_move_boots */
    gboolean target_failed; /* after the guest's arrival, and before Pacemaker knew of that */
    HaVmOrigin origin;      /* the first that the target has reported, or the latest if it has failed */
} Move;
static const HaRecallKind MOVES = {HA_RECALL_VMS, sizeof(Move), NULL};

/* ---- which QEMU process has ended ---- */

static gboolean is_online(const HaView *view, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(view->config, name);
    return node && node->state == HA_NODE_ONLINE;
}

/* libvirt resumes the guest on the source if the target fails in the switchover. */
static HaInterruption judge_on_target(const HaView *view, const HaConfigVm *vm, const char *node, HaVmEnd how)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (where.leaving && !g_str_equal(where.leaving, node))
        return HA_INTERRUPTION_UNDECIDED;
    if (where.report && !g_str_equal(where.node, node))
        return ha_mover_phase(view, vm, NULL) == HA_MARK_COPYING ? HA_INTERRUPTION_UNDECIDED : HA_INTERRUPTION_COPY;
    /* The start destroys the incomplete domain that a lost source leaves behind. */
    gboolean abandoned = vm->mark.id && !is_online(view, vm->mark.from);
    return abandoned && how != HA_END_SHUT_DOWN ? HA_INTERRUPTION_COPY : HA_INTERRUPTION_GUEST;
}

/* The resource agent kills an outdated copy, but no migration makes a guest shut down. */
static HaInterruption judge_on_source(
    const HaView *view, const HaConfigVm *vm, const char *node, HaVmEnd how, gboolean noticed)
{
    HaWhere where = ha_view_where(view, vm->name);
    HaMarkPhase phase = ha_mover_phase(view, vm, NULL);
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if ((phase == HA_MARK_LEFT || phase == HA_MARK_DONE) && g_str_equal(node, vm->mark.from))
        return HA_INTERRUPTION_COPY;
    if (how != HA_END_SHUT_DOWN && (phase == HA_MARK_COPYING || (place && place->pending == HA_OP_MIGRATE_TO)))
        return HA_INTERRUPTION_UNDECIDED;
    if (where.report && !g_str_equal(where.node, node) && phase != HA_MARK_FAILED)
        return HA_INTERRUPTION_COPY;
    gboolean had_it = place && (place->active || place->pending == HA_OP_MIGRATE_TO || place->failed_migrate_to);
    return had_it || noticed ? HA_INTERRUPTION_GUEST : HA_INTERRUPTION_COPY;
}

HaInterruption ha_move_interrupted_judge(
    const HaView *view, const HaConfigVm *vm, const char *node, HaVmEnd how, gboolean noticed)
{
    if (ha_move_state(view, vm) == HA_MOVE_NONE || (vm->pin && vm->pin_mode != HA_MOVE_LIVE))
        return HA_INTERRUPTION_NO_MOVE;
    const char *target = vm->pin ? vm->pin : ha_move_target(view, vm);
    return g_strcmp0(node, target) == 0 ? judge_on_target(view, vm, node, how)
                                        : judge_on_source(view, vm, node, how, noticed);
}

/* ---- what has happened during a move ---- */

static const HaConfigPlace *source_place(const HaCore *core, const HaConfigVm *vm)
{
    const HaNote *begun = ha_memory_begun(core->memory, vm->name);
    const char *source = vm->mark.id ? vm->mark.from : begun ? begun->from : NULL;
    return source ? ha_sorted_find(vm->places, source) : NULL;
}

static gboolean has_arrived(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *source)
{
    HaMarkPhase phase = ha_mover_phase(view, vm, NULL);
    const HaConfigPlace *target = ha_sorted_find(vm->places, vm->pin);
    return phase == HA_MARK_LEFT || phase == HA_MARK_DONE ||
           (target && (target->active || target->pending == HA_OP_MIGRATE_FROM)) ||
           (source && g_strcmp0(source->left_for, vm->pin) == 0) ||
           g_strcmp0(ha_view_where(view, vm->name).node, vm->pin) == 0;
}

/* A stop that finds a mover at work may come too late to abort it. */
static gboolean is_stopped(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *source, gboolean written)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (!source || ha_mover_phase(view, vm, NULL) == HA_MARK_COPYING)
        return FALSE;
    if (source->pending == HA_OP_STOP) /* also one that Pacemaker was told of before the move began */
        return written || where.state == HA_VM_ABSENT || (where.report && g_str_equal(where.node, source->node));
    return written && !source->active && source->pending == HA_OP_NONE &&
           (vm->mark.id || (where.state == HA_VM_ABSENT && !where.incoming));
}

static HaVmOrigin origin_on(const HaView *view, const char *vm, const char *node)
{
    HaWhere where = ha_view_where(view, vm);
    return where.report && where.copies == 1 && g_strcmp0(where.node, node) == 0 ? where.report->origin
                                                                                 : HA_ORIGIN_UNKNOWN;
}

/* Without word from the source, or after a failure there, the guest may have ended unnoticed. */
static gboolean is_source_in_doubt(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *source)
{
    const HaReport *report = source ? ha_view_report(view, source->node) : NULL;
    return ha_mover_phase(view, vm, NULL) == HA_MARK_FAILED ||
           (source && (!is_online(view, source->node) || !report || report->libvirt != HA_LIBVIRT_OK));
}

/* Collect the evidence on whether the VM migrates to its target or boots there. */
static void watch_arrival(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *source, Move *move)
{
    const HaConfigPlace *target = ha_sorted_find(vm->places, vm->pin);
    gboolean missed =
        move->watched_ms ? view->now_ms - move->watched_ms >= HA_LEADER_AWAKE_MS : has_arrived(view, vm, source);

    move->watched_ms = view->now_ms;
    move->had_mover |= ha_mover_phase(view, vm, NULL) != HA_MARK_UNKNOWN;
    move->switched |=
        ha_mover_phase(view, vm, NULL) == HA_MARK_LEFT || (target && target->pending == HA_OP_MIGRATE_FROM);
    move->target_failed |= !move->landed && move->origin == HA_ORIGIN_MIGRATED && !is_online(view, vm->pin);
    if (move->origin == HA_ORIGIN_UNKNOWN || move->target_failed)
        move->origin = origin_on(view, vm->name, vm->pin);
    if (move->landed)
        return;
    move->doubtful |= missed || !view->quorate || is_source_in_doubt(view, vm, source);
    /* Fencing erases the source's history, which the CIB may show before the host counts as lost. */
    move->doubtful |= (move->had_source && !source) || (!vm->mark.id && target && target->pending == HA_OP_START);
    move->had_source |= source != NULL;
    move->source_failed |= move->origin != HA_ORIGIN_MIGRATED && !move->target_failed && ha_move_boots(view, vm);
}

void ha_move_interrupted_watch(HaCore *core, const HaConfigVm *vm)
{
    Move *move = ha_recall_of(core->recall, &MOVES, vm->name);
    if (!vm->pin || move->mark_id != vm->mark.id || move->since_s != vm->pin_since_s)
        *move = (Move){.name = move->name, .mark_id = vm->mark.id, .since_s = vm->pin_since_s};
    if (!vm->pin || vm->pin_mode != HA_MOVE_LIVE || move->stopped || move->ended)
        return;
    const HaConfigPlace *source = source_place(core, vm);
    watch_arrival(core->view, vm, source, move);
    move->arrived |= has_arrived(core->view, vm, source);
    move->landed |= ha_move_state(core->view, vm) == HA_MOVE_LANDED;
    move->stop_written |= !vm->wanted_running;
    move->stopped = !move->arrived && is_stopped(core->view, vm, source, move->stop_written);
}

void ha_move_interrupted_by(HaCore *core, const HaConfigVm *vm, const char *node, HaVmEnd how)
{
    Move *move = ha_recall_of(core->recall, &MOVES, vm->name);
    if (!vm->pin || move->landed || move->stopped || move->ended)
        return;
    move->ended = TRUE;
    move->ended_on_target = g_str_equal(node, vm->pin);
    move->how = how;
}

/* ---- the event that ends the move ---- */

static const char *end_words(HaVmEnd how)
{
    switch (how) {
    case HA_END_SHUT_DOWN:
        return "the guest shut down";
    case HA_END_CRASHED:
        return "the VM crashed";
    case HA_END_SWITCHED_OFF:
        return "the VM was powered off";
    case HA_END_SAVED:
        return "the VM was saved";
    case HA_ENDS:
        break;
    }
    g_assert_not_reached();
}

/* @text: (transfer full). */
static void replace(HaNote *note, HaNoteKind kind, char *text)
{
    g_free(note->text);
    note->text = text;
    note->kind = kind;
    note->value = 0;
    note->moves_on = FALSE;
    g_clear_pointer(&note->moves_on_to, g_free);
    g_clear_pointer(&note->constraint, g_free);
}

/* The source has seen or measured the switchover. */
static gboolean is_witnessed(const HaNote *note)
{
    return note->transfer && (note->transfer->seen || note->transfer->took_ms);
}

static void doubt(HaNote *note)
{
    if (!note->text)
        note->text = g_strdup("the leader did not see how the migration ended");
    note->value = 0;
}

static void correct_arrival(const Move *move, HaNote *note)
{
    if (move->source_failed)
        replace(note, HA_NOTE_MOVE_LOST, g_strdup("the source failed, and the VM was restarted on the target"));
    else if (move->target_failed && move->origin == HA_ORIGIN_UNKNOWN)
        doubt(note);
    else if ((move->switched || move->target_failed || is_witnessed(note)) && move->origin == HA_ORIGIN_BOOTED)
        replace(
            note, HA_NOTE_MOVE_LANDED, g_strdup("it migrated live, but the target reports that it has booted since"));
    else if (move->switched || is_witnessed(note) || move->origin == HA_ORIGIN_MIGRATED)
        return;
    else if (move->origin == HA_ORIGIN_BOOTED)
        replace(note, HA_NOTE_MOVE_LOST, g_strdup("the VM was restarted on the target"));
    else if (move->doubtful || (move->mark_id && !move->had_mover))
        doubt(note);
}

static void correct(const HaView *view, const Move *move, const HaConfigVm *vm, HaNote *note)
{
    gboolean runs_there = vm->pin && g_strcmp0(ha_view_where(view, vm->name).node, vm->pin) == 0;
    const char *booted =
        note->kind == HA_NOTE_MOVE_LANDED && runs_there ? ", and was restarted on the target host" : "";
    /* The migration may be the cause of a crash, so this failure has to count as an attempt. */
    if (move->ended && move->how == HA_END_CRASHED && note->kind == HA_NOTE_MOVE_FAILED)
        return;
    if (move->ended)
        replace(note, HA_NOTE_MOVE_LOST,
            g_strdup_printf("%s %s%s", end_words(move->how),
                move->ended_on_target ? "just after its arrival" : "on the source host", booted));
    else if (move->stopped && vm->wanted_running)
        replace(note, HA_NOTE_MOVE_LOST,
            g_strdup_printf("the VM was stopped on the source host%s", *booted ? booted : ", and is starting again"));
    else if (move->stop_written && note->kind == HA_NOTE_MOVE_FAILED)
        replace(note, HA_NOTE_MOVE_CANCELLED, g_strdup(HA_GUEST_OFF_REQUESTED));
    else if (note->kind == HA_NOTE_MOVE_LANDED)
        correct_arrival(move, note);
}

void ha_move_interrupted_correct_late(const HaView *view, HaNote *note)
{
    if (note->kind == HA_NOTE_MOVE_LANDED && note->mode == HA_MOVE_LIVE && !is_witnessed(note) &&
        origin_on(view, note->vm, note->to) != HA_ORIGIN_MIGRATED)
        doubt(note);
}

void ha_move_interrupted_correct(HaCore *core, GPtrArray *notes)
{
    for (guint i = 0; i < notes->len; i++) {
        HaNote *note = notes->pdata[i];
        const HaConfigVm *vm = ha_note_is_move_end(note->kind) ? ha_config_find_vm(core->view->config, note->vm) : NULL;
        if (vm)
            correct(core->view, ha_recall_of(core->recall, &MOVES, vm->name), vm, note);
    }
}
