/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_note.h"

#include <string.h>

#include "agent/core/model/ha_guest.h"

#define LINE_BYTES_MAX 200

static const HaField note_fields[] = {
    {HA_AT(HaNote, id), HA_FIELD_NUMBER, .doc = "ascending"},
    {HA_AT(HaNote, kind), HA_FIELD_WORD, .end = HA_NOTES, .word = ha_note_word, .doc = "what happened"},
    {HA_AT(HaNote, time_s), HA_FIELD_NUMBER, .doc = "Unix time"},
    {HA_AT(HaNote, vm), HA_FIELD_LABEL, .doc = "the VM that the event is about"},
    {HA_AT(HaNote, node), HA_FIELD_NODE, .doc = "the host that the event is about"},
    {HA_AT(HaNote, from), HA_FIELD_NODE, .doc = "the source host"},
    {HA_AT(HaNote, to), HA_FIELD_NODE, .doc = "the target host"},
    {HA_AT(HaNote, reason), HA_FIELD_WORD, .end = HA_REASONS, .word = ha_reason_word, .doc = "why the VM is migrated"},
    {HA_AT(HaNote, mode), HA_FIELD_WORD, HA_FIELD_OPTIONAL | HA_FIELD_RARE, .end = HA_MOVE_RESTART + 1,
        .word = ha_move_mode_word, .doc = "present only if the VM is stopped and started instead of migrated live"},
    {HA_AT(HaNote, text), HA_FIELD_TEXT, .doc = "details, depending on the kind"},
    {HA_AT(HaNote, others), HA_FIELD_TEXT, .doc = "move-begun: how some of the other hosts were rated as targets"},
    {HA_AT(HaNote, value), HA_FIELD_NUMBER,
        .doc = "leader: term; move-landed: duration in ms; failovers: ms since the last contact; capacity: VMs down"},
    {HA_AT(HaNote, at_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .max = G_GUINT64_CONSTANT(1) << 53,
        .doc = "failovers: when it happened, in Unix ms by the leader's clock"},
    {HA_AT(HaNote, changes), HA_FIELD_TEXT, HA_FIELD_OPTIONAL | HA_FIELD_EXACT | HA_FIELD_RARE,
        .list = HA_NOTE_CHANGES_MAX, .doc = "what an admin changed, one setting each: groups.web: tier 3 -> 2"},
    {HA_AT(HaNote, kept), HA_FIELD_TEXT, HA_FIELD_OPTIONAL | HA_FIELD_EXACT, .list = HA_NOTE_CHANGES_MAX},
    {HA_AT(HaNote, alert), HA_FIELD_TEXT, HA_FIELD_RARE,
        .doc = "the hardware alert behind an evacuation and its migrations, whose reason is drain"},
    {HA_AT(HaNote, revision), HA_FIELD_LABEL, HA_FIELD_RARE, .doc = "applied: the manifest's revision"},
    {HA_AT(HaNote, transfer), HA_FIELD_RECORD, HA_FIELD_RARE, .record = &ha_transfer_record,
        .doc = "the migration's statistics"},
    {HA_AT(HaNote, stop_requested), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL | HA_FIELD_RARE,
        .doc = "vm-state: a stop or a restart was requested through hactl"},
    {HA_AT(HaNote, vm_down), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL | HA_FIELD_RARE,
        .doc = "move-failed: the VM runs on neither host"},
    {HA_AT(HaNote, staying), HA_FIELD_TEXT, HA_FIELD_OPTIONAL | HA_FIELD_EXACT | HA_FIELD_RARE,
        .list = HA_NOTE_CHANGES_MAX, .doc = "drain-partial: the VMs that stay; read from the text for older versions, so it may then name hosts too"},
    {HA_AT(HaNote, problem), HA_FIELD_LABEL, HA_FIELD_RARE, .doc = "node-state: the ID of the problem that it reports"},
    {HA_AT(HaNote, moves_on), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL | HA_FIELD_RARE,
        .doc = "move-landed: the VM will not stay on the target host, because Pacemaker moves it again"},
    {HA_AT(HaNote, moves_on_to), HA_FIELD_NODE, HA_FIELD_RARE,
        .doc = "with moves_on: the host that a location constraint prefers"},
    {HA_AT(HaNote, constraint), HA_FIELD_LABEL, HA_FIELD_RARE, .doc = "with moves_on: the ID of that constraint"},
    {HA_AT(HaNote, failback), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL | HA_FIELD_RARE,
        .doc = "the migration is a failback to a preferred host; its reason is balance"},
    {HA_AT(HaNote, repeated_to), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaNote, age_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .max = G_GUINT64_CONSTANT(1) << 53},
    {NULL},
};
const HaRecord ha_note_record = {note_fields, sizeof(HaNote)};

HaNote *ha_note_new(HaNoteKind kind)
{
    HaNote *note = g_new0(HaNote, 1);
    note->kind = kind;
    return note;
}

void ha_note_free(HaNote *note)
{
    ha_record_free(&ha_note_record, note);
}

HaNote *ha_note_copy(const HaNote *note)
{
    return ha_record_copy(&ha_note_record, note);
}

void ha_note_upgrade(HaNote *note)
{
    note->stop_requested |= note->kind == HA_NOTE_VM_STATE && ha_wording_requests_stop(note->text);
    note->vm_down |= note->kind == HA_NOTE_MOVE_FAILED && ha_wording_vm_down(note->text);
    if (note->kind == HA_NOTE_DRAIN_PARTIAL && !note->staying)
        note->staying = ha_wording_staying(note->text);
}

char *ha_note_join(const GPtrArray *parts)
{
    GString *text = g_string_new(NULL);
    guint n = 0;
    for (; n < parts->len && (!n || text->len + strlen(parts->pdata[n]) <= LINE_BYTES_MAX); n++)
        g_string_append_printf(text, "%s%s", n ? ", " : "", (const char *)parts->pdata[n]);
    if (n < parts->len)
        g_string_append_printf(text, " and %u more", parts->len - n);
    return g_string_free(text, FALSE);
}

void ha_note_changed(HaNote *note, const char *subject, char *text)
{
    if (!note->changes)
        note->changes = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(note->changes, g_strdup_printf("%s: %s", subject, text));
    g_free(text);
}

static const char *const words[HA_NOTES] = {
    [HA_NOTE_LEADER] = "leader",
    [HA_NOTE_DRAIN_BEGUN] = "drain-begun",
    [HA_NOTE_DRAIN_DONE] = "drain-done",
    [HA_NOTE_DRAIN_PARTIAL] = "drain-partial",
    [HA_NOTE_DRAIN_CANCELLED] = "drain-cancelled",
    [HA_NOTE_RETURN_BEGUN] = "return-begun",
    [HA_NOTE_RETURN_DONE] = "return-done",
    [HA_NOTE_MOVE_BEGUN] = "move-begun",
    [HA_NOTE_MOVE_LANDED] = "move-landed",
    [HA_NOTE_MOVE_FAILED] = "move-failed",
    [HA_NOTE_MOVE_LOST] = "move-lost",
    [HA_NOTE_MOVE_CANCELLED] = "move-cancelled",
    [HA_NOTE_VM_ADDED] = "vm-added",
    [HA_NOTE_VM_REMOVED] = "vm-removed",
    [HA_NOTE_VM_STATE] = "vm-state",
    [HA_NOTE_NODE_STATE] = "node-state",
    [HA_NOTE_ALARM] = "alarm",
    [HA_NOTE_TUNED] = "tuned",
    [HA_NOTE_VM_DEFINED] = "vm-defined",
    [HA_NOTE_FENCING] = "fencing",
    [HA_NOTE_GROUP] = "group",
    [HA_NOTE_BALANCE] = "balance",
    [HA_NOTE_FAILOVER_BEGUN] = "failover-begun",
    [HA_NOTE_NODE_FENCED] = "node-fenced",
    [HA_NOTE_VM_RECOVERED] = "vm-recovered",
    [HA_NOTE_VM_UNPLACED] = "vm-unplaced",
    [HA_NOTE_FAILOVER_DONE] = "failover-done",
    [HA_NOTE_FAILOVER_PARTIAL] = "failover-partial",
    [HA_NOTE_FAILOVER_VOID] = "failover-void",
    [HA_NOTE_APPLIED] = "applied",
    [HA_NOTE_CAPACITY] = "capacity",
    [HA_NOTE_VM_PARKED] = "vm-parked",
    [HA_NOTE_VM_UNPARKED] = "vm-unparked",
    [HA_NOTE_LEAVING] = "shutdown",
    [HA_NOTE_ALERT] = "alert",
    [HA_NOTE_GRADE] = "grade",
    [HA_NOTE_EVACUATION_BEGUN] = "evacuation-begun",
    [HA_NOTE_EVACUATION_DONE] = "evacuation-done",
    [HA_NOTE_EVACUATION_PARTIAL] = "evacuation-partial",
    [HA_NOTE_PLAN_OFF] = "plan-off",
    [HA_NOTE_EVACUATION_HELD] = "evacuation-held",
    [HA_NOTE_UPDATE_BEGUN] = "update-begun",
    [HA_NOTE_UPDATE_STEP] = "update-step",
    [HA_NOTE_UPDATE_INSTALLED] = "update-installed",
    [HA_NOTE_UPDATE_HOST_DONE] = "update-host-done",
    [HA_NOTE_UPDATE_HALTED] = "update-halted",
    [HA_NOTE_UPDATE_DONE] = "update-done",
    [HA_NOTE_DISARMED] = "disarmed",
    [HA_NOTE_ARMED] = "armed",
    [HA_NOTE_GUEST] = "guest",
    [HA_NOTE_SHUTDOWN] = "cluster-shutdown",
    [HA_NOTE_VM_CHANGED] = "vm-changed",
    [HA_NOTE_POOL] = "pool",
};

const char *ha_note_word(HaNoteKind kind)
{
    g_assert(kind < HA_NOTES);
    return words[kind];
}

gboolean ha_note_kind(const char *word, HaNoteKind *ret_kind)
{
    for (HaNoteKind kind = 0; kind < HA_NOTES; kind++) {
        if (g_strcmp0(word, words[kind]) != 0)
            continue;
        *ret_kind = kind;
        return TRUE;
    }
    return FALSE;
}

guint ha_note_weight(const HaNote *note)
{
    switch (note->kind) {
    case HA_NOTE_ALARM:
    case HA_NOTE_MOVE_LOST:
    case HA_NOTE_FAILOVER_BEGUN:
    case HA_NOTE_FAILOVER_PARTIAL:
    case HA_NOTE_VM_UNPLACED:
    case HA_NOTE_DISARMED:
        return 3;
    case HA_NOTE_SHUTDOWN:
    case HA_NOTE_EVACUATION_BEGUN:
    case HA_NOTE_EVACUATION_PARTIAL:
    case HA_NOTE_EVACUATION_HELD:
    case HA_NOTE_NODE_FENCED:
    case HA_NOTE_FAILOVER_VOID:
    case HA_NOTE_FENCING:
    case HA_NOTE_UPDATE_HALTED:
    case HA_NOTE_GRADE:
    case HA_NOTE_ALERT:
        return 2;
    case HA_NOTE_GUEST:
        return note->value == HA_GUEST_ILL ? 2 : 0;
    case HA_NOTE_CAPACITY:
        return note->value ? 2 : 0;
    case HA_NOTE_DRAIN_PARTIAL:
    case HA_NOTE_MOVE_FAILED:
    case HA_NOTE_FAILOVER_DONE:
    case HA_NOTE_VM_RECOVERED:
    case HA_NOTE_VM_STATE:
    case HA_NOTE_NODE_STATE:
        return 1;
    default:
        return 0;
    }
}

static const char *or_dash(const char *text)
{
    return text ? text : "-";
}

/* The resource agent's marker, HA_GROUND_BUSY_REASON, is meant for the leader. */
const char *ha_note_cancel_reason(const HaNote *note)
{
    static const char marker[] = "it moves later: ";
    return note->text && g_str_has_prefix(note->text, marker) ? note->text + strlen(marker) : note->text;
}

const char *ha_note_reason_text(HaReason reason, const char *alert, gboolean failback)
{
    return alert ? "hardware" : failback ? "failback" : ha_reason_word(reason);
}

const char *ha_note_move_noun(HaMoveMode mode)
{
    return mode == HA_MOVE_RESTART ? "restart" : "migration";
}

/* A VM whose host has lost its storage is always restarted on the target. */
static const char *move_noun(const HaNote *note)
{
    return note->reason == HA_REASON_STORAGE ? "recovery" : ha_note_move_noun(note->mode);
}

static const char *move_preposition(const HaNote *note)
{
    return note->mode == HA_MOVE_RESTART && note->reason != HA_REASON_STORAGE ? "on" : "to";
}

gboolean ha_note_is_unconfirmed(const HaNote *note)
{
    return note->kind == HA_NOTE_MOVE_LANDED && note->mode == HA_MOVE_LIVE && note->text && !note->value;
}

static char *return_sentence(const HaNote *note, const char *node)
{
    if (note->text)
        return g_strdup_printf("return of VMs to %s is partial: %s", node, note->text);
    if (!note->value)
        return g_strdup_printf("return of VMs to %s completed", node);
    return g_strdup_printf("return of VMs to %s completed, except for %" G_GUINT64_FORMAT
                           " VM%s whose home is another host",
        node, note->value, note->value == 1 ? "" : "s");
}

char *ha_note_moves_on_text(const HaNote *note)
{
    if (note->kind != HA_NOTE_MOVE_LANDED || !note->moves_on)
        return NULL;
    if (!note->moves_on_to)
        return g_strdup_printf("the VM will not stay on %s, because a hard rule of its group excludes that host", or_dash(note->to));
    return g_strdup_printf("the VM will not stay on %s, because %s%s makes Pacemaker move it to %s", or_dash(note->to),
        note->constraint ? "the constraint " : "a constraint", note->constraint ? note->constraint : "", note->moves_on_to);
}

static char *landed_sentence(const HaNote *note, const char *vm, const char *to)
{
    if (ha_note_is_unconfirmed(note))
        return g_strdup_printf("%s is on %s, but may have been restarted there: %s", vm, to, note->text);
    const HaTransfer *transfer = note->transfer;
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "%s of %s %s %s completed in %.1f s", move_noun(note), vm, move_preposition(note), to,
        (double)note->value / 1000.0);
    if (transfer && transfer->pause_ms)
        g_string_append_printf(text, ", downtime %u ms", transfer->pause_ms);
    if (transfer && transfer->amiss)
        g_string_append_printf(text, "; %s", transfer->amiss);
    if (transfer && transfer->old_images)
        g_string_append_printf(text, "; the old disk images on the source host are kept as %s", transfer->old_images);
    g_autofree char *moves_on = ha_note_moves_on_text(note);
    if (moves_on)
        g_string_append_printf(text, "; %s", moves_on);
    return g_string_free(text, FALSE);
}

char *ha_note_sentence(const HaNote *note)
{
    const char *vm = or_dash(note->vm), *node = or_dash(note->node), *from = or_dash(note->from),
               *to = or_dash(note->to);
    const char *text = or_dash(note->text);
    g_autofree char *alert = note->alert ? g_strdup_printf(" (%s)", note->alert) : g_strdup("");
    double seconds = (double)note->value / 1000.0;
    switch (note->kind) {
    case HA_NOTE_LEADER:
        return g_strdup_printf("%s is the leader, term %" G_GUINT64_FORMAT, node, note->value);
    case HA_NOTE_DRAIN_BEGUN:
        return g_strdup_printf("drain of %s started, requested by %s", node, text);
    case HA_NOTE_DRAIN_DONE:
        return g_strdup_printf("drain of %s completed: the host runs no VMs and is in standby", node);
    case HA_NOTE_DRAIN_PARTIAL:
        return g_strdup_printf("drain of %s is partial: %s", node, text);
    case HA_NOTE_DRAIN_CANCELLED:
        if (note->alert)
            return g_strdup_printf(
                "drain of %s ended, requested by %s; the host stays out of service because its hardware is failing%s", node,
                text, alert);
        return g_strdup_printf("%s put back into service, requested by %s", node, text);
    case HA_NOTE_RETURN_BEGUN:
        return g_strdup_printf("%s put back into service, its VMs are migrating back, requested by %s", node, text);
    case HA_NOTE_RETURN_DONE:
        return return_sentence(note, node);
    case HA_NOTE_MOVE_BEGUN:
        return g_strdup_printf(
            "%s of %s from %s to %s started (reason: %s): %s", move_noun(note), vm, from, to,
            ha_note_reason_text(note->reason, note->alert, note->failback), text);
    case HA_NOTE_MOVE_LANDED:
        return landed_sentence(note, vm, to);
    case HA_NOTE_MOVE_FAILED:
        return g_strdup_printf("%s of %s from %s%s%s failed%s: %s", move_noun(note), vm, from, note->to ? " to " : "",
            note->to ? to : "", note->vm_down ? "" : ", the VM stays on the source host", text);
    case HA_NOTE_MOVE_LOST:
        return g_strdup_printf("%s of %s %s %s did not complete: %s", move_noun(note), vm, move_preposition(note), to, text);
    case HA_NOTE_MOVE_CANCELLED:
        return g_strdup_printf("%s of %s from %s to %s canceled, the VM stays on the source host%s%s", move_noun(note), vm,
            from, to, note->text ? ": " : "", note->text ? ha_note_cancel_reason(note) : "");
    case HA_NOTE_VM_ADDED:
        return g_strdup_printf("VM %s added", vm);
    case HA_NOTE_VM_REMOVED:
        return g_strdup_printf("VM %s removed%s%s", vm, note->text ? ": " : "", note->text ? note->text : "");
    case HA_NOTE_VM_STATE:
        if (ha_wording_names_host(text))
            return g_strdup_printf("%s %s", vm, text);
        return note->node ? g_strdup_printf("%s on %s: %s", vm, node, text) : g_strdup_printf("%s: %s", vm, text);
    case HA_NOTE_NODE_STATE:
        return note->node || !note->text ? g_strdup_printf("host %s: %s", node, text) : g_strdup(text);
    case HA_NOTE_ALARM:
        return g_strdup_printf("ALARM: %s", text);
    case HA_NOTE_TUNED:
        return g_strdup_printf("cluster settings changed: %s", text);
    case HA_NOTE_VM_DEFINED:
        return g_strdup_printf("VM %s has a new definition: %s", vm, text);
    case HA_NOTE_VM_CHANGED:
        return g_strdup_printf("VM %s: %s", vm, text);
    case HA_NOTE_FENCING:
        return g_strdup_printf("fencing%s%s: %s", note->node ? " of " : "", note->node ? node : "", text);
    case HA_NOTE_GROUP:
        return g_strdup_printf("%s%s", note->changes || ha_wording_names_group(text) ? "" : "groups: ", text);
    case HA_NOTE_PLAN_OFF:
        return g_strdup_printf("%s; run 'hactl balance --plan-off' to list the migrations", text);
    case HA_NOTE_BALANCE:
        return g_strdup_printf("balance: %s", text);
    case HA_NOTE_FAILOVER_BEGUN:
        return g_strdup_printf("%s was declared lost %.1f s after it last responded; it was running %s", node, seconds,
            note->text && *note->text ? note->text : "no VMs");
    case HA_NOTE_NODE_FENCED:
        return g_strdup_printf("%s was fenced %.1f s after it last responded%s%s%s", node, seconds,
            note->text ? " (" : "", note->text ? note->text : "", note->text ? ")" : "");
    case HA_NOTE_VM_RECOVERED:
        return g_strdup_printf("%s from %s was recovered on %s after %.1f s", vm, node, to, seconds);
    case HA_NOTE_VM_UNPLACED:
        return g_strdup_printf("%s from %s has not been recovered: %s", vm, node, text);
    case HA_NOTE_FAILOVER_DONE:
        return g_strdup_printf("failover of %s completed in %.1f s: %s", node, seconds, text);
    case HA_NOTE_FAILOVER_PARTIAL:
        return g_strdup_printf("failover of %s is partial: %s", node, text);
    case HA_NOTE_FAILOVER_VOID:
        return g_strdup_printf("%s rejoined the cluster without being fenced", node);
    case HA_NOTE_APPLIED:
        if (note->node) /* by `hactl node set` */
            return g_strdup_printf("host settings were changed, requested by %s", text);
        return g_strdup_printf("a manifest was applied, %" G_GUINT64_FORMAT " change%s, requested by %s", note->value,
            note->value == 1 ? "" : "s", text);
    case HA_NOTE_CAPACITY:
        return g_strdup_printf("%s: %s", note->value ? "not enough capacity" : "capacity", text);
    case HA_NOTE_VM_PARKED:
        return g_strdup_printf(
            "%s is being stopped for the drain of %s, and will start again when the host is undrained", vm, node);
    case HA_NOTE_LEAVING:
        return g_strdup_printf("%s is shutting down: its VMs are being evacuated", node);
    case HA_NOTE_VM_UNPARKED:
        return g_strdup_printf("%s is being started again: %s is no longer drained", vm, node);
    case HA_NOTE_ALERT:
        return g_strdup_printf("hardware of %s: %s", node, text);
    case HA_NOTE_GRADE:
        return g_strdup_printf("hardware of %s: %s", node, text);
    case HA_NOTE_EVACUATION_BEGUN:
        return g_strdup_printf("the hardware of %s is failing: its VMs are being evacuated%s%s%s", node,
            note->text ? " " : "", note->text ? note->text : "", alert);
    case HA_NOTE_EVACUATION_DONE:
        return g_strdup_printf("evacuation of %s completed%s%s: its hardware is failing%s", node,
            note->text ? ", except for " : "", note->text ? note->text : "", alert);
    case HA_NOTE_EVACUATION_PARTIAL:
        return g_strdup_printf("the hardware of %s is failing%s, and some VMs cannot be evacuated: %s", node, alert, text);
    case HA_NOTE_EVACUATION_HELD:
        return g_strdup_printf("the hardware of %s is failing%s, but its VMs are not being evacuated: %s", node, alert, text);
    case HA_NOTE_UPDATE_BEGUN:
        return g_strdup_printf("update of the hosts started, requested by %s", text);
    case HA_NOTE_UPDATE_STEP:
        return note->node ? g_strdup_printf("update of %s: %s", node, text) : g_strdup_printf("update: %s", text);
    case HA_NOTE_UPDATE_INSTALLED:
        return g_strdup_printf("update of %s: %s", node, text);
    case HA_NOTE_UPDATE_HOST_DONE:
        return g_strdup_printf("update of %s completed in %.0f s", node, seconds);
    case HA_NOTE_UPDATE_HALTED:
        return note->node ? g_strdup_printf("update halted at %s: %s", node, text)
                          : g_strdup_printf("update halted: %s", text);
    case HA_NOTE_UPDATE_DONE:
        return g_strdup_printf("update ended: %s", text);
    case HA_NOTE_GUEST:
        return g_strdup_printf("the guest of %s on %s %s", vm, node, text);
    case HA_NOTE_DISARMED:
        return g_strdup_printf("the cluster was disarmed %s (no VM is protected)", text);
    case HA_NOTE_SHUTDOWN:
        return g_strdup_printf("cluster shutdown: %s", text);
    case HA_NOTE_POOL:
        return g_strdup_printf("pool %s", text);
    case HA_NOTE_ARMED:
        return g_strdup_printf("the cluster was armed again%s %s", ha_wording_names_user(text) ? "" : ":", text);
    case HA_NOTES:
        break;
    }
    g_assert_not_reached();
}
