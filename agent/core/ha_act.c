/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the core does: effects, notes, answers, the one write. */
#include "agent/core/ha_core_private.h"

#include "agent/core/ha_move.h"
#include "agent/core/migration/ha_carry.h"
#include "agent/core/model/ha_discovery.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/history/ha_note_query.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/settings/ha_hardware.h"

#define PLAUSIBLE_S 1800 /* for a migration that was not expected to take longer */

typedef struct {
    char *name;
    gint64 pinned_ms; /* first seen pinned, or last seen waiting in the queue; 0 not pinned */
    gint64 landed_ms; /* first seen landed, which may be long before its wave ends; 0 not */
} Pinned;
static const HaRecallKind PINNED = {HA_RECALL_VMS, sizeof(Pinned), NULL};

HaEffect *ha_emit(HaCore *core, GPtrArray *effects, HaEffectKind kind, guint32 timeout_ms)
{
    HaEffect *effect = g_new0(HaEffect, 1);
    effect->kind = kind;
    effect->id = core->next_effect_id++;
    effect->timeout_ms = timeout_ms;
    effect->term = core->my_term;
    g_ptr_array_add(effects, effect);
    return effect;
}

void ha_speak(HaCore *core, GPtrArray *effects, HaNote *note)
{
    note->id = (core->my_term << 32) + ++core->note_counter;
    note->time_s = core->view->now_s;
    /* The resource agent reports that in its exit reason, which has no room for a code. */
    note->vm_down |= note->kind == HA_NOTE_MOVE_FAILED && ha_wording_vm_down(note->text);
    ha_memory_learn(core->memory, note, core->view->now_ms);
    ha_failovers_learn(core->failovers, note);
    ha_emit(core, effects, HA_EFFECT_NOTE, 0)->note = note;
}

/* It stands in the event of the move's beginning, so that another leader has it too. */
static void recall_forecast(const HaCore *core, HaNote *note)
{
    const HaNote *begun = ha_memory_begun(core->memory, note->vm);
    if (!note->transfer || !begun || !begun->transfer || g_strcmp0(begun->to, note->to) != 0)
        return;
    note->transfer->forecast_ms = begun->transfer->forecast_ms;
    note->transfer->forecast_low_ms = begun->transfer->forecast_low_ms;
    note->transfer->forecast_high_ms = begun->transfer->forecast_high_ms;
}

/* What the source has measured. A host that reboots is gone before the end of its last moves is noted. */
static const HaTransfer *transfer_of(const HaView *view, const char *vm, const char *from, const char *to)
{
    const HaViewReport *parting = from ? ha_view_parting(view, from) : NULL;
    const HaReport *report = parting ? parting->report : from ? ha_view_report(view, from) : NULL;
    const HaTransfer *transfer = report && vm ? ha_sorted_find(report->transfers, vm) : NULL;
    return transfer && g_strcmp0(transfer->to, to) == 0 ? transfer : NULL;
}

void ha_move_measure(const HaCore *core, HaNote *note)
{
    const HaTransfer *transfer =
        note->mode == HA_MOVE_LIVE ? transfer_of(core->view, note->vm, note->from, note->to) : NULL;
    ha_transfer_free(note->transfer);
    note->transfer = transfer ? ha_transfer_copy(transfer) : NULL;
    if (note->vm)
        recall_forecast(core, note);
}

HaNote *ha_move_note(const HaCore *core, HaNoteKind kind, const HaConfigVm *vm, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->vm = g_strdup(vm->name);
    const HaNote *begun = ha_memory_begun(core->memory, vm->name); /* after the landing nothing else says where from */
    note->from = g_strdup(begun && begun->from ? begun->from : ha_move_source(core->view, vm));
    note->to = g_strdup(vm->pin);
    note->reason = vm->pin_reason;
    note->failback = ha_failback_moves(vm);
    note->mode = vm->pin_mode;
    if (ha_hardware_evacuates(vm))
        note->alert = begun && begun->alert ? g_strdup(begun->alert) : ha_hardware_cause(core->view, note->from);
    note->text = g_strdup(text);
    if (ha_note_is_move_end(kind))
        ha_move_measure(core, note);
    return note;
}

void ha_move_watch(HaCore *core, const HaConfigVm *vm)
{
    Pinned *mark = ha_recall_of(core->recall, &PINNED, vm->name);
    if (!vm->pin)
        mark->pinned_ms = 0;
    else if (!mark->pinned_ms)
        mark->pinned_ms = core->view->now_ms;
    /* A stop and a start on the target, before the pin has gone, are not part of the move. */
    const char *node = vm->pin ? ha_view_where(core->view, vm->name).node : NULL;
    if (!vm->pin || (node && !g_str_equal(node, vm->pin)))
        mark->landed_ms = 0;
    else if (!mark->landed_ms && ha_move_state(core->view, vm) == HA_MOVE_LANDED)
        mark->landed_ms = core->view->now_ms;
}

void ha_move_waits(HaCore *core, const HaConfigVm *vm)
{
    Pinned *mark = ha_recall_of(core->recall, &PINNED, vm->name);
    mark->pinned_ms = core->view->now_ms;
    mark->landed_ms = 0;
}

static guint64 watched_ms(const HaCore *core, const HaConfigVm *vm)
{
    const Pinned *mark = ha_recall_of(core->recall, &PINNED, vm->name);
    if (mark->pinned_ms)
        return (guint64)((mark->landed_ms ? mark->landed_ms : core->view->now_ms) - mark->pinned_ms);
    return vm->pin ? (guint64)MAX(core->view->now_s - vm->pin_since_s, 0) * 1000 : 0;
}

guint64 ha_move_ms(const HaCore *core, const HaConfigVm *vm)
{
    const HaNote *begun = ha_memory_begun(core->memory, vm->name);
    if (!begun || (vm->pin && (ha_note_term(begun->id) == core->my_term || vm->pin_mode != HA_MOVE_LIVE)))
        return watched_ms(core, vm);
    /* This leader has not watched all of it. The time of its beginning may be another clock's. */
    const HaTransfer *transfer = transfer_of(core->view, vm->name, begun->from, begun->to);
    gint64 since_s = core->view->now_s - begun->time_s;
    if (transfer && transfer->took_ms)
        return transfer->took_ms;
    gint64 plausible_s = MAX(PLAUSIBLE_S, begun->transfer ? begun->transfer->forecast_high_ms / 1000 : 0);
    return MAX(watched_ms(core, vm), since_s > 0 && since_s <= plausible_s ? (guint64)since_s * 1000 : 0);
}

HaEffect *ha_answer(HaCore *core, GPtrArray *effects, guint64 request_id, HaAnswer answer, const char *format, ...)
{
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_ANSWER, 0);
    va_list args;
    va_start(args, format);
    effect->request_id = request_id;
    effect->answer = answer;
    effect->text = g_strdup_vprintf(format, args);
    va_end(args);
    return effect;
}

void ha_write_warn(HaCore *core, char *text)
{
    g_autofree char *before = core->write_warning, *more = text;
    core->write_warning = before && more ? g_strdup_printf("%s; %s", before, more) : g_strdup(before ? before : more);
}

void ha_write(HaCore *core, GPtrArray *effects, GPtrArray *changes, gboolean check_pins, GPtrArray *notes,
    guint64 request_id, char *text)
{
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_CHANGE, HA_WRITE_TIMEOUT_MS);
    ha_mover_mark(core->view, changes);
    ha_discovery_follow(core->view, changes);
    ha_rules_follow(core->view->config, changes);
    effect->changes = changes;
    effect->check_pins = check_pins;
    core->write_id = effect->id;
    core->write_request = request_id;
    core->write_checked = check_pins;
    core->write_epoch = core->view->config->epoch;
    core->write_done_ms = 0;
    core->write_notes = notes;
    core->write_text = text;
}

void ha_tool_end(HaCore *core)
{
    core->tool_effect = 0;
    core->tool_until_ms = 0;
    g_clear_pointer(&core->tool_vm, g_free);
}

void ha_tool_run(HaCore *core, GPtrArray *effects, HaEffectKind kind, const char *vm, const char *node)
{
    HaEffect *effect = ha_emit(core, effects, kind, HA_TOOL_TIMEOUT_MS);
    effect->vm = g_strdup(vm);
    effect->node = g_strdup(node);
    ha_tool_end(core); /* an earlier one that nobody waits for */
    core->tool_effect = effect->id;
    core->tool_kind = kind;
    core->tool_vm = g_strdup(effect->vm);
}

void ha_uncancel(HaCore *core, GPtrArray *effects, const char *vm, const char *node)
{
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_UNCANCEL, 0);
    effect->vm = g_strdup(vm);
    effect->node = g_strdup(node);
}

void ha_wake_at(HaCore *core, gint64 ms)
{
    core->next_deadline_ms = MIN(core->next_deadline_ms, ms);
}

gboolean ha_write_ready(HaCore *core)
{
    if (core->write_id)
        return FALSE;
    if (!core->write_done_ms || core->view->config->epoch > core->write_epoch)
        return TRUE;
    if (core->view->now_ms - core->write_done_ms >= HA_REPEAT_MS)
        return TRUE; /* the CIB had it so already */
    ha_wake_at(core, core->write_done_ms + HA_REPEAT_MS);
    return FALSE;
}

char *ha_outcome_text(HaOutcome outcome, const char *text)
{
    if (outcome == HA_DONE_WOULD_MOVE)
        return g_strdup_printf("with this change Pacemaker would move, stop or restart %s, as crm_simulate shows; free "
                               "up capacity on the host or wait until the cluster is idle, then run the command again",
            text ? text : "other VMs");
    if (text && *text)
        return g_strdup(text);
    switch (outcome) {
    case HA_DONE_OK:
        return g_strdup("done");
    case HA_DONE_REFUSED:
        return g_strdup("the cluster configuration changed in the meantime; run the command again");
    case HA_DONE_WOULD_MOVE:
        break;
    case HA_DONE_FAILED:
        return g_strdup("Pacemaker rejected the change to the cluster configuration");
    case HA_DONE_TIMED_OUT:
        return g_strdup("the change to the cluster configuration timed out; run the command again");
    }
    g_assert_not_reached();
}

HaChange *ha_pin_change(
    const HaCore *core, const char *vm, const char *to, HaMoveMode mode, HaReason reason, const char *by)
{
    g_autofree char *text = ha_move_note_format(mode, reason, core->view->now_s, by);
    HaChange *change = ha_change_new(HA_CHANGE_PIN_SET, vm, to, text);
    change->mode = mode;
    return change;
}

void ha_pin_carry(HaChange *pin)
{
    g_autofree char *text = pin->value;

    pin->value = g_strconcat(text, " " HA_CARRY_WORD, NULL);
}

HaNote *ha_begun_note(const HaPlanMove *move)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_BEGUN);
    note->vm = g_strdup(move->vm);
    note->from = g_strdup(move->from);
    note->to = g_strdup(move->to);
    note->reason = move->reason;
    note->mode = move->mode;
    note->text = g_strdup(move->detail);
    note->others = ha_candidates_others(move->candidates, move->to);
    if (move->mode == HA_MOVE_LIVE && move->outlook.likely_ms) {
        note->transfer = ha_transfer_new(NULL, NULL);
        note->transfer->forecast_ms = move->outlook.likely_ms;
        note->transfer->forecast_low_ms = move->outlook.low_ms;
        note->transfer->forecast_high_ms = move->outlook.high_ms;
    }
    return note;
}
