/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Moves under way: each step looks at every VM's move state and gathers what it asks for. A pin is removed only in
 * states where Pacemaker has nothing of that VM in flight (docs/internals/states.md, rule R4); everything else waits.
 */
#include "agent/core/ha_core_private.h"

#include <string.h>

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_drain.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_foreign_move.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_move_idle.h"
#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/rules/ha_storage_lost.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/rules/ha_rule.h"

#define TAKEOVER_PATIENCE_MS 20000 /* an idle Pacemaker that has not begun to migrate a VM by then is not about to */
#define UNMARK_STALL_MS 10000      /* time without a chance to write, as after a lost answer, uses up no patience */

typedef struct {
    char *name;
    gint64 blocked_since_ms;                /* its failed move was first seen; 0 none */
    gint64 half_since_ms;                   /* half of it arrives from nowhere; 0 none */
    gint64 idle_pin_since_ms;               /* pinned with nothing in flight in the cluster, since; 0 not */
    gint64 unmark_since_ms;                 /* its mark is to be removed, since; 0 not */
    gint64 unmark_tried_ms;                 /* that could last be written */
    gint64 cancel_sent_ms, cleanup_sent_ms; /* 0 never */
    char *cleaned_key;                      /* the failure that was cleaned up last; NULL none */
    char *cancel_node;                      /* we asked for its migration's end there; NULL not */
    gboolean own_failure;                   /* its failed migration was ours */
    gboolean foreign;                       /* it was not: cleaned up with a growing delay */
    gboolean held;                          /* cleaned up under a retry hold, which hactl has not ended since */
    char *cancelled_by;                     /* an admin took it back; NULL not */
    const char *ended_for;                  /* static: why the leader cancelled it; NULL not */
    gint64 landed_since_ms;
    guint64 took_ms;    /* it has landed, after this time; 0 not */
    char *refresh_node; /* landed there: its history is to be refreshed once nothing moves */
} Move;

static void clear(void *thing)
{
    Move *move = thing;
    g_free(move->cancel_node);
    g_free(move->cleaned_key);
    g_free(move->cancelled_by);
    g_free(move->refresh_node);
}

static const HaRecallKind MOVES = {HA_RECALL_VMS, sizeof(Move), clear};

static Move *move_of(HaCore *core, const char *vm)
{
    return ha_recall_of(core->recall, &MOVES, vm);
}

/* What this step's look at the moves asks for. */
typedef struct {
    char *name;
    GPtrArray *revoke, *revoke_notes; /* pins that go at once: failed or lost moves */
    GPtrArray *landed, *landed_notes; /* pins that go when nothing is in flight any more */
    gint64 landed_since_ms;           /* of the first of these */
} Due;

static void due_clear(void *thing)
{
    Due *due = thing;
    g_clear_pointer(&due->revoke, g_ptr_array_unref);
    g_clear_pointer(&due->revoke_notes, g_ptr_array_unref);
    g_clear_pointer(&due->landed, g_ptr_array_unref);
    g_clear_pointer(&due->landed_notes, g_ptr_array_unref);
}

static const HaRecallKind DUE = {HA_RECALL_CLUSTER, sizeof(Due), due_clear};

typedef struct {
    HaCore *core;
    GPtrArray *effects;
    Due *due;
} Pass;

/* ---- asking for a migration's end ---- */

static void cancel(const Pass *pass, const char *vm, const char *node, Move *mark)
{
    HaCore *core = pass->core;
    if (!node)
        return; /* nobody can be asked while nobody knows where it runs */
    if (mark->cancel_sent_ms && core->view->now_ms - mark->cancel_sent_ms < HA_REPEAT_MS) {
        ha_wake_at(core, mark->cancel_sent_ms + HA_REPEAT_MS);
        return;
    }
    mark->cancel_sent_ms = core->view->now_ms;
    g_free(mark->cancel_node);
    mark->cancel_node = g_strdup(node);
    HaEffect *effect = ha_emit(core, pass->effects, HA_EFFECT_CANCEL, 0);
    effect->vm = g_strdup(vm);
    effect->node = g_strdup(node);
    ha_wake_at(core, core->view->now_ms + HA_REPEAT_MS);
}

/* The mark lies where the migration began: that is no longer where the VM runs when the word came too late. */
static void uncancel(const Pass *pass, const char *vm, const char *node, Move *mark)
{
    g_autofree char *at = g_steal_pointer(&mark->cancel_node);
    mark->cancel_sent_ms = 0;
    if (at || node)
        ha_uncancel(pass->core, pass->effects, vm, at ? at : node);
}

/* The wish that began this move is gone: an admin changed his mind. */
static gboolean unwanted(const HaView *view, const HaConfigVm *vm)
{
    const char *source = ha_move_source(view, vm);
    const HaConfigNode *from = source ? ha_config_find_node(view->config, source) : NULL;
    const HaConfigNode *to = ha_config_find_node(view->config, vm->pin);
    if (vm->pin_mode != HA_MOVE_LIVE || g_strcmp0(source, vm->pin) == 0)
        return FALSE; /* also when it has arrived: there is nothing left to end */
    if (vm->pin_reason == HA_REASON_DRAIN)
        return from && ha_node_wish(from)->kind != HA_WISH_DRAIN;
    if (vm->pin_reason == HA_REASON_RETURN)
        return to && ha_node_wish(to)->kind != HA_WISH_RETURN && !ha_node_wish(to)->resumes;
    return FALSE;
}

/* By Pacemaker's account it is on @node, and so may leave it. Half-way through a migration it is nowhere: a cancel mark
 * would stay where it has arrived. */
static gboolean may_leave(const HaConfigVm *vm, const char *node)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (g_strcmp0(place->node, node) == 0)
            return place->active || place->pending == HA_OP_MIGRATE_TO;
    }
    return FALSE;
}

/* The recovery of a lost host would wait for its end, or lack its memory. */
static gboolean gives_way(HaCore *core, const HaConfigVm *vm)
{
    return ha_recovery_first_of(core, NULL) && ha_recovery_first_may_end(core->view, vm) &&
           (!ha_move_is_marked(vm) || ha_recovery_first_needs(core, vm->pin));
}

/* Returns: static, nullable: what a live move would do to storage, or storage to it. */
static const char *storage_ends(HaCore *core, const HaConfigVm *vm, const char *source)
{
    const HaView *view = core->view;
    if (source && strcmp(source, vm->pin) != 0 && vm->pin_mode == HA_MOVE_LIVE &&
        ha_ground_local_fills(ha_view_report(view, source), ha_view_report(view, vm->pin), vm->name))
        return "the disk copy was about to fill the target host's file system; free up space there";
    return ha_storage_lost_ends_move(core, vm);
}

/* Until it is told of the stop, Pacemaker would begin its own migration again at once, so that one finishes. */
static gboolean stop_ends(const HaConfigVm *vm)
{
    return vm->pin_mode == HA_MOVE_LIVE &&
           (!vm->wanted_running || (ha_park_off_requested(vm) && !ha_foreign_move_is(vm)));
}

static void cancel_unwanted(const Pass *pass, const HaConfigVm *vm, Move *mark)
{
    const char *source = ha_move_source(pass->core->view, vm);
    gboolean waits = ha_move_state(pass->core->view, vm) == HA_MOVE_PINNED;
    const char *hang = vm->pin ? storage_ends(pass->core, vm, source) : NULL;
    if (!hang && vm->pin)
        hang = ha_queue_ends_move(pass->core->view, vm);
    if (!hang && vm->pin && stop_ends(vm) && g_strcmp0(source, vm->pin) != 0)
        hang = HA_GUEST_OFF_REQUESTED;
    if (hang)
        mark->ended_for = hang;
    gboolean ends =
        vm->pin && (hang || mark->cancelled_by || unwanted(pass->core->view, vm) || gives_way(pass->core, vm) ||
                       (waits && ha_evacuate_holds_back(pass->core->view, vm)));
    if (ends && may_leave(vm, source))
        cancel(pass, vm->name, source, mark);
}

/* ---- one state each ---- */

/* Returns: nullable; the host from which a standby or ban would make Pacemaker migrate @vm to its mark's target. */
static const char *takeover_source(const HaView *view, const HaConfigVm *vm)
{
    const char *source = NULL;
    if (!vm->mark.id || !vm->managed || !vm->wanted_running || !ha_bar_is_open(view, vm, vm->pin))
        return NULL;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failed_migrate_to)
            return NULL; /* Pacemaker leaves a blocked VM alone */
        const HaConfigNode *node = place->active ? ha_config_find_node(view->config, place->node) : NULL;
        if (node && node->state == HA_NODE_ONLINE && strcmp(place->node, vm->pin) != 0)
            source = place->node;
    }
    return source;
}

static gboolean must_leave(const HaView *view, const HaConfigVm *vm, const char *source)
{
    return ha_config_find_node(view->config, source)->standby ||
           ha_bar_constraint(view, vm, source, FALSE, NULL) != HA_BLOCK_NONE;
}

/* The CIB shows a migrate_to only a moment after it has begun. So a mark stays while Pacemaker has a reason to begin
 * one, and its removal fails if such a reason has come up since. Returns: (transfer full); NULL if it has to wait. */
static HaChange *unpin_change(HaCore *core, const HaConfigVm *vm)
{
    const HaView *view = core->view;
    Move *mark = move_of(core, vm->name);
    const char *source = takeover_source(view, vm);
    gboolean due = source && must_leave(view, vm, source);
    gboolean stalled = view->now_ms - mark->unmark_tried_ms > UNMARK_STALL_MS;
    if (!mark->unmark_since_ms || (due && core->acting) || (stalled && !due))
        mark->unmark_since_ms = view->now_ms;
    if (ha_write_ready(core))
        mark->unmark_tried_ms = view->now_ms;
    gboolean patient = view->now_ms - mark->unmark_since_ms < TAKEOVER_PATIENCE_MS;
    if (due && patient) {
        ha_wake_at(core, mark->unmark_since_ms + TAKEOVER_PATIENCE_MS);
        return NULL;
    }
    HaChange *change = ha_change_new(HA_CHANGE_PIN_CLEAR, vm->name, NULL, NULL);
    change->name = patient ? g_strdup(source) : NULL;
    return change;
}

static void revoke_pin(Pass *pass, const HaConfigVm *vm, HaNoteKind kind, const char *text)
{
    HaChange *change = unpin_change(pass->core, vm);
    if (!change)
        return;
    g_ptr_array_add(pass->due->revoke, change);
    if (!ha_move_kept_is_reported(pass->core, vm))
        g_ptr_array_add(pass->due->revoke_notes, ha_move_note(pass->core, kind, vm, text));
}

/* A half that arrives from nowhere will not run by itself, and Pacemaker starts and moves nothing until the failure is
 * cleaned up. libvirt can't get rid of one whose QEMU had not begun when libvirtd was killed. */
static gboolean is_left_over(const Pass *pass, HaWhere where, Move *mark)
{
    gint64 now_ms = pass->core->view->now_ms;
    gboolean nowhere = where.state == HA_VM_ABSENT && !where.copies;
    gboolean stayed = where.state == HA_VM_RUNNING && where.report && where.copies == 1 && where.incoming;
    if (where.leaving || !(nowhere || stayed))
        mark->half_since_ms = 0;
    else if (!mark->half_since_ms)
        mark->half_since_ms = now_ms;
    if (!mark->half_since_ms || now_ms - mark->half_since_ms >= HA_HALF_PATIENCE_MS)
        return mark->half_since_ms != 0;
    ha_wake_at(pass->core, mark->half_since_ms + HA_HALF_PATIENCE_MS);
    return FALSE;
}

/* The action failed, yet a job may still run in libvirt (the agent was killed): first that job ends, then the pin goes.
 */
static gboolean wait_for_job(const Pass *pass, const HaConfigVm *vm, Move *mark)
{
    HaWhere where = ha_view_where(pass->core->view, vm->name);
    if (ha_move_settled(pass->core->view, vm->name) || is_left_over(pass, where, mark))
        return FALSE;
    if (where.leaving)
        cancel(pass, vm->name, where.leaving, mark);
    return TRUE;
}

static const char *error_text(const HaView *view, const HaConfigVm *vm)
{
    const char *error = ha_move_error(view, vm);
    return error ? error
                 : "the migration failed for an unknown reason; check the resource agent's log on the source host";
}

/* The source's hactld tells the reason in its next report; who is not there can't tell. */
static gboolean wait_for_reason(const Pass *pass, const HaConfigVm *vm, Move *mark)
{
    gint64 now_ms = pass->core->view->now_ms;
    if (!mark->blocked_since_ms)
        mark->blocked_since_ms = now_ms;
    if (ha_move_error(pass->core->view, vm) || now_ms - mark->blocked_since_ms >= HA_REASON_PATIENCE_MS)
        return FALSE;
    ha_wake_at(pass->core, mark->blocked_since_ms + HA_REASON_PATIENCE_MS);
    return TRUE;
}

static void on_blocked(Pass *pass, const HaConfigVm *vm, Move *mark)
{
    mark->own_failure = !ha_foreign_move_is(vm);
    mark->foreign |= ha_foreign_move_is(vm); /* its note is spoken here, and Pacemaker tries again at once */
    if (wait_for_job(pass, vm, mark) || wait_for_reason(pass, vm, mark))
        return;
    const char *error = error_text(pass->core->view, vm);
    HaWhere where = ha_view_where(pass->core->view, vm->name);
    if (g_strcmp0(where.node, vm->pin) == 0) {
        if (ha_stray_missing(pass->core->view, vm)) { /* the pin leads a start there, should the source die now */
            if (!pass->core->tool_effect)
                ha_stray_look_at(pass->core, vm, where.node, pass->effects);
            return;
        }
        HaNote *note = ha_move_note(pass->core, HA_NOTE_MOVE_LANDED, vm, error);
        note->value = ha_move_ms(pass->core, vm);
        ha_move_kept_moves_on(pass->core->view, vm, note);
        g_ptr_array_add(pass->due->revoke, ha_change_new(HA_CHANGE_PIN_CLEAR, vm->name, NULL, NULL));
        g_ptr_array_add(pass->due->revoke_notes, note);
    } else if (stop_ends(vm)) {
        revoke_pin(pass, vm, HA_NOTE_MOVE_CANCELLED, HA_GUEST_OFF_REQUESTED);
    } else if (g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX ": ")) {
        revoke_pin(pass, vm, HA_NOTE_MOVE_CANCELLED, error + strlen(HA_MOVE_CANCELLED_PREFIX ": "));
    } else if (g_str_has_prefix(error, HA_GROUND_BUSY_REASON)) {
        revoke_pin(pass, vm, HA_NOTE_MOVE_CANCELLED, error);
    } else if (!g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX)) {
        revoke_pin(pass, vm, HA_NOTE_MOVE_FAILED, error);
    } else {
        gboolean asked = mark->cancelled_by || unwanted(pass->core->view, vm);
        const char *lost = asked ? NULL : ha_recovery_first_of(pass->core, NULL);
        g_autofree char *why = lost                 ? g_strdup_printf("recovering the VMs of %s takes priority", lost)
                               : mark->cancelled_by ? g_strdup_printf("requested by %s", mark->cancelled_by)
                                                    : NULL;
        if (!why)
            why = g_strdup(mark->ended_for);
        if (!why && ha_evacuate_holds_back(pass->core->view, vm))
            why = g_strdup("several hosts have hardware alerts");
        revoke_pin(pass, vm, HA_NOTE_MOVE_CANCELLED, why);
    }
}

/* Is this failure somebody else's (a standby, a constraint of an admin's)? Ours passed through "blocked"; what a new
 * leader finds after a failure that was said is the old leader's. */
static gboolean is_foreign(const HaCore *core, const Move *mark, const char *vm, const char *error)
{
    if (mark->own_failure || g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX))
        return FALSE;
    return mark->cleanup_sent_ms || !ha_memory_attempts(core->memory, vm);
}

/* A stranger's failure is cleaned up too, or Pacemaker would no longer watch the VM; with a growing delay, since
 * Pacemaker tries again at once. */
static gboolean foreign_waits(const Pass *pass, const HaConfigVm *vm, Move *mark, const char *error)
{
    HaCore *core = pass->core;
    if (g_strcmp0(ha_view_where(core->view, vm->name).node, ha_move_source(core->view, vm)) != 0)
        return FALSE; /* it arrived all the same (ra_aim.h): nothing is tried again */
    if (!mark->foreign && is_foreign(core, mark, vm->name, error)) {
        mark->foreign = TRUE;
        ha_speak(core, pass->effects, ha_move_note(pass->core, HA_NOTE_MOVE_FAILED, vm, error));
    }
    gint64 due_ms = ha_memory_due_ms(core->memory, vm->name);
    if (!mark->foreign || core->view->now_ms >= due_ms)
        return FALSE;
    ha_wake_at(core, due_ms);
    return TRUE;
}

/* Returns: borrowed, nullable. */
static const char *failure_key(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failed_migrate_to)
            return place->failure_key;
    }
    return NULL;
}

/* A failure that is older than the group's restart_window_s, counted from the move's beginning, is none any more to
 * crm_resource --cleanup. But it still stands: Pacemaker does not watch the VM again, nor see it end. So it is to look
 * there anew. */
static gboolean outlives_cleanup(const Pass *pass, const HaConfigVm *vm, const Move *mark)
{
    const char *key = failure_key(vm);
    if (!key || g_strcmp0(mark->cleaned_key, key) != 0)
        return FALSE;
    if (!ha_recovery_first_writes(pass->core))
        ha_stray_look_at(pass->core, vm, ha_move_source(pass->core->view, vm), pass->effects);
    return TRUE;
}

/* Returns: whether the cleanup waits, for its delay or for the write of a retry hold. With the hold, Pacemaker does not
 * try again, so no delay is needed. If it has done so all the same, the VM gets no second hold. */
static gboolean cleanup_waits(const Pass *pass, const HaConfigVm *vm, Move *mark, const char *error)
{
    gboolean delayed = foreign_waits(pass, vm, mark, error);
    HaChange *hold = mark->held ? NULL : ha_move_kept_retry_hold(pass->core, vm, mark->foreign);
    if (hold)
        g_ptr_array_add(pass->due->revoke, hold);
    return hold || (delayed && !ha_move_kept_is_retry_hold(vm));
}

static void on_revoked(Pass *pass, const HaConfigVm *vm, Move *mark)
{
    HaCore *core = pass->core;
    const char *error = error_text(core->view, vm);
    if (core->write_id)
        return; /* the write that revoked its pin has not been answered: its note comes first */
    if (core->tool_effect || wait_for_job(pass, vm, mark))
        return;
    if (mark->cleanup_sent_ms && core->view->now_ms - mark->cleanup_sent_ms < HA_REPEAT_MS) {
        ha_wake_at(core, mark->cleanup_sent_ms + HA_REPEAT_MS);
        return;
    }
    if (outlives_cleanup(pass, vm, mark) || wait_for_reason(pass, vm, mark) || cleanup_waits(pass, vm, mark, error))
        return;
    const char *arrived = ha_stray_missing(core->view, vm);
    if (arrived) { /* a clean-up of the source alone would have it started a second time, wherever the scores say */
        ha_stray_look_at(core, vm, arrived, pass->effects);
        return;
    }
    if (ha_recovery_first_writes(core))
        return; /* it runs, and can be cleaned up when the lost VMs run again */
    if (ha_drain_postpones_standby(core, ha_move_source(core->view, vm)))
        return; /* in standby, Pacemaker would stop it if no other host takes it */
    if (ha_park_off_requested(vm))
        return; /* the probe that follows might find the guest off, and Pacemaker would start it */
    uncancel(pass, vm->name, ha_move_source(core->view, vm), mark);
    mark->cleanup_sent_ms = core->view->now_ms;
    mark->held |= ha_move_kept_is_retry_hold(vm);
    g_free(mark->cleaned_key);
    mark->cleaned_key = g_strdup(failure_key(vm));
    ha_tool_run(core, pass->effects, HA_EFFECT_CLEANUP, vm->name, NULL);
}

static HaNote *landed_note(HaCore *core, const HaConfigVm *vm, Move *mark, HaKeptStep step)
{
    HaNote *note = ha_move_note(core, HA_NOTE_MOVE_LANDED, vm, NULL);
    note->value = mark->took_ms = MAX(ha_move_ms(core, vm), 1);
    note->moves_on = step == HA_KEPT_RELEASE;
    if (step != HA_KEPT_CHECK) /* after a check, the event is raised only if the VM stays */
        ha_move_kept_moves_on(core->view, vm, note);
    return note;
}

/* An earlier leader may have asked for the migration's end too late, and not have lived to take that back. */
static void inherit_cancel(const HaCore *core, const HaConfigVm *vm, Move *mark)
{
    const HaNote *begun = ha_memory_begun(core->memory, vm->name);
    if (!mark->cancel_node && !mark->landed_since_ms && begun && ha_note_term(begun->id) != core->my_term)
        mark->cancel_node = g_strdup(begun->from);
}

/* Also for a pin that is kept, whose move has been reported already. */
static void on_landed(Pass *pass, const HaConfigVm *vm, Move *mark)
{
    HaCore *core = pass->core;
    HaKeptStep step = ha_move_kept_step(core, vm);
    inherit_cancel(core, vm, mark);
    if (step == HA_KEPT_REPORT)
        ha_move_kept_report(core, landed_note(core, vm, mark, step), pass->effects);
    if (step == HA_KEPT_REPORT || step == HA_KEPT_WAIT)
        return;
    if (mark->cancel_node)
        uncancel(pass, vm->name, NULL, mark);
    if (!mark->landed_since_ms)
        mark->landed_since_ms = core->view->now_ms;
    pass->due->landed_since_ms = MIN(pass->due->landed_since_ms, mark->landed_since_ms);
    if (vm->pin && vm->pin_mode == HA_MOVE_LIVE && !vm->mark.id) {
        g_free(mark->refresh_node);
        mark->refresh_node = g_strdup(vm->pin);
    }
    gboolean releases = step == HA_KEPT_RELEASE;
    mark->held = FALSE;
    GPtrArray *changes = releases ? pass->due->revoke : pass->due->landed;
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, vm->name, NULL, NULL));
    gboolean repaired_home = vm->pin_reason == HA_REASON_BALANCE && g_strcmp0(vm->home, vm->pin) == 0;
    if (((vm->pin_reason == HA_REASON_RETURN || ha_failback_moves(vm)) && vm->home) || repaired_home)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_CLEAR, vm->name, NULL, NULL));
    if (!vm->kept_on)
        g_ptr_array_add(
            releases ? pass->due->revoke_notes : pass->due->landed_notes, landed_note(core, vm, mark, step));
}

static void on_pinned(Pass *pass, const HaConfigVm *vm, Move *mark)
{
    HaCore *core = pass->core;
    const char *why = NULL;
    gboolean waits = vm->mark.id && ha_queue_turn(core, vm, &why) == HA_QUEUE_WAIT;
    if (waits)
        ha_move_waits(core, vm);
    if (core->acting || waits) {
        mark->idle_pin_since_ms = 0;
        return;
    }
    gboolean off = vm->pin_mode == HA_MOVE_RESTART && ha_view_where(core->view, vm->name).state == HA_VM_ABSENT;
    gboolean fences = vm->pin_reason == HA_REASON_STORAGE; /* its stop may have failed: the start waits for fencing */
    g_autofree char *refused = off ? NULL : ha_move_idle_refusal(vm);
    gint64 patience_ms = refused || (off && !fences) ? HA_PIN_PATIENCE_OFF_MS : HA_PIN_PATIENCE_MS;
    if (!mark->idle_pin_since_ms)
        mark->idle_pin_since_ms = core->view->now_ms;
    if (core->view->now_ms - mark->idle_pin_since_ms < patience_ms)
        ha_wake_at(core, mark->idle_pin_since_ms + patience_ms);
    else if (!ha_stray_missing(core->view, vm)) { /* else Pacemaker first has to know where it is (ha_stray.h) */
        g_autofree char *text = refused ? g_strdup(refused) : ha_move_idle_text(vm, off);
        revoke_pin(
            pass, vm, unwanted(core->view, vm) || stop_ends(vm) ? HA_NOTE_MOVE_CANCELLED : HA_NOTE_MOVE_FAILED, text);
    }
}

/* When the target comes back in this moment, Pacemaker moves the VM there at once: then the pin has to stay. */
static void on_lost(Pass *pass, const HaConfigVm *vm, const Move *mark)
{
    /* It arrived as its source was lost. Pacemaker would not stop it, and would later start it a second time. */
    if (!vm->wanted_running && g_strcmp0(ha_stray_missing(pass->core->view, vm), vm->pin) == 0 &&
        ha_config_find_node(pass->core->view->config, vm->pin)->state == HA_NODE_ONLINE) {
        if (!pass->core->tool_effect)
            ha_stray_look_at(pass->core, vm, vm->pin, pass->effects);
        return;
    }
    if (!vm->wanted_running && mark->took_ms &&
        !ha_move_kept_is_reported(pass->core, vm)) { /* it was stopped on its target */
        revoke_pin(pass, vm, HA_NOTE_MOVE_LANDED, NULL);
        ((HaNote *)pass->due->revoke_notes->pdata[pass->due->revoke_notes->len - 1])->value = mark->took_ms;
        return;
    }
    const HaConfigNode *to = ha_config_find_node(pass->core->view->config, vm->pin);
    if (vm->mark.id && vm->wanted_running && to && to->state == HA_NODE_ONLINE) {
        revoke_pin(pass, vm, HA_NOTE_MOVE_LOST, "Pacemaker has placed the VM on another host");
        return;
    }
    revoke_pin(pass, vm, HA_NOTE_MOVE_LOST,
        vm->wanted_running ? "the target host is no longer available" : HA_GUEST_OFF_REQUESTED);
    HaChange *clear = pass->due->revoke->pdata[pass->due->revoke->len - 1];
    if (vm->wanted_running)
        clear->node = g_strdup(vm->pin);
}

void ha_moves_cancel(HaCore *core, const char *vm, const char *by)
{
    Move *mark = move_of(core, vm);
    g_free(mark->cancelled_by);
    mark->cancelled_by = g_strdup(by);
}

void ha_moves_cleaned(HaCore *core, const char *vm)
{
    Move *mark = move_of(core, vm);
    mark->foreign = mark->own_failure = FALSE;
}

static void on_vm(Pass *pass, const HaConfigVm *vm)
{
    HaCore *core = pass->core;
    Move *mark = move_of(core, vm->name);
    HaMoveState state = ha_move_state(core->view, vm);
    if (state != HA_MOVE_LANDED && !vm->kept_on) {
        mark->landed_since_ms = 0;
        ha_move_kept_forget(core, vm);
    }
    if (!vm->pin || (state != HA_MOVE_LANDED && vm->wanted_running))
        mark->took_ms = 0;
    if (vm->pin && !ha_foreign_move_is(vm) && !ha_move_kept_is_retry_hold(vm))
        mark->held = FALSE;
    ha_move_watch(core, vm);
    if (state != HA_MOVE_PINNED)
        mark->idle_pin_since_ms = 0;
    if (state != HA_MOVE_BLOCKED && state != HA_MOVE_REVOKED)
        mark->blocked_since_ms = mark->half_since_ms = 0;
    if (state != HA_MOVE_PINNED && state != HA_MOVE_BLOCKED && state != HA_MOVE_LOST)
        mark->unmark_since_ms = 0;

    switch (state) {
    case HA_MOVE_PINNED:
    case HA_MOVE_MOVING:
        cancel_unwanted(pass, vm, mark);
        if (state == HA_MOVE_PINNED)
            on_pinned(pass, vm, mark);
        break;
    case HA_MOVE_LANDED:
        on_landed(pass, vm, mark);
        break;
    case HA_MOVE_BLOCKED:
        on_blocked(pass, vm, mark);
        break;
    case HA_MOVE_REVOKED:
        on_revoked(pass, vm, mark);
        break;
    case HA_MOVE_LOST:
        on_lost(pass, vm, mark);
        break;
    case HA_MOVE_NONE:
        mark->foreign = mark->own_failure = FALSE;
        g_clear_pointer(&mark->cancelled_by, g_free);
        mark->ended_for = NULL;
        if (mark->cancel_node)
            uncancel(pass, vm->name, NULL, mark);
        if (vm->kept_on)
            on_landed(pass, vm, mark);
        break;
    case HA_MOVE_LANDING:
    case HA_MOVE_QUEUED:
    case HA_MOVE_STATES:
        break;
    }
}

/* ---- chores: history refreshed, one VM at a time, when nothing moves and every hypervisor answers ---- */

static gboolean all_hypervisors_answer(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        if (node->state == HA_NODE_UNCLEAN ||
            (node->state == HA_NODE_ONLINE && (!report || report->libvirt != HA_LIBVIRT_OK)))
            return FALSE;
    }
    return TRUE;
}

static void refresh_one(HaCore *core, GPtrArray *effects)
{
    if (core->tool_effect || !all_hypervisors_answer(core->view))
        return;
    const GPtrArray *marks = ha_recall_all(core->recall, &MOVES);
    for (guint i = 0; i < marks->len; i++) {
        Move *mark = marks->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(core->view->config, mark->name);
        if (!mark->refresh_node || !vm || ha_move_state(core->view, vm) != HA_MOVE_NONE)
            continue;
        g_autofree char *node = g_steal_pointer(&mark->refresh_node);
        ha_tool_run(core, effects, HA_EFFECT_REFRESH, mark->name, node);
        return;
    }
}

/* ---- the rules ---- */

static void look(HaCore *core, GPtrArray *effects)
{
    Due *due = ha_recall_own(core->recall, &DUE);
    Pass pass = {.core = core, .effects = effects, .due = due};
    due_clear(due);
    due->landed_since_ms = core->view->now_ms;
    due->revoke = ha_change_list_new();
    due->revoke_notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    due->landed = ha_change_list_new();
    due->landed_notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (guint i = 0; i < core->view->config->vms->len; i++)
        on_vm(&pass, core->view->config->vms->pdata[i]);
}

static void write_list(HaCore *core, GPtrArray *effects, GPtrArray **changes, GPtrArray **notes, gboolean check_pins)
{
    ha_move_interrupted_correct(core, *notes);
    ha_write(core, effects, g_steal_pointer(changes), check_pins, g_steal_pointer(notes), 0, NULL);
}

/* Whoever asked for a migration's end may not have lived to take that back: with the pin goes the mark. */
static void write_revoked(HaCore *core, GPtrArray *effects)
{
    Due *due = ha_recall_own(core->recall, &DUE);
    Pass pass = {.core = core, .effects = effects, .due = due};
    if (!due->revoke->len)
        return;
    for (guint i = 0; i < due->revoke->len; i++) {
        const HaChange *change = due->revoke->pdata[i];
        if (change->kind == HA_CHANGE_PIN_CLEAR)
            uncancel(&pass, change->vm, ha_view_where(core->view, change->vm).node, move_of(core, change->vm));
    }
    write_list(core, effects, &due->revoke, &due->revoke_notes, FALSE);
}

static void write_landed(HaCore *core, GPtrArray *effects)
{
    Due *due = ha_recall_own(core->recall, &DUE);
    if (!due->landed->len)
        return;
    gint64 batch_ms = due->landed_since_ms + HA_BATCH_MS + HA_BATCH_VM_MS * (gint64)core->view->config->vms->len;
    if (core->queued && core->view->now_ms < batch_ms) {
        ha_wake_at(core, batch_ms);
        return;
    }
    ha_drain_add_standby(core, due->landed);
    write_list(core, effects, &due->landed, &due->landed_notes, TRUE);
}

const HaRule ha_rule_moves = {.act = look};
const HaRule ha_rule_moves_failed = {.act = write_revoked};
const HaRule ha_rule_moves_landed = {.act = write_landed};
const HaRule ha_rule_history = {.act = refresh_one};
