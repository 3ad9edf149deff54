/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_memory.h"

#include <string.h>

#include "agent/core/ha_failover.h"
#include "agent/core/ha_move.h"
#include "agent/core/util/ha_sorted.h"

#define FAILOVER_NOTES_MAX (HA_EVENTS_KEPT / 4 * 3)

#define RETRY_DOUBLINGS_MAX 5u

typedef struct {
    char *vm;
    char *from; /* nullable: the node that it could not leave */
    gint64 first_s, last_s; /* Unix: its first and last failure. A host may hear of them much later */
    HaAttempts attempts;
} Entry;

typedef struct {
    char *vm;
    HaNote *note;
} Begun;

typedef struct {
    char *vm;
    char *from;       /* nullable */
    gint64 length_ms; /* of the last pause */
    gint64 until_ms;
} Pause;

struct HaMemory {
    HaSettings settings;
    GPtrArray *notes;   /* HaNote*, ascending id */
    GPtrArray *entries; /* Entry*, ascending vm */
    GPtrArray *begun;   /* Begun*, ascending vm: moves without an end yet */
    GPtrArray *ended;   /* Begun*, ascending vm: the ends of moves whose pin may still exist */
    GPtrArray *pauses;  /* Pause*, ascending vm */
    GHashTable *tried;  /* vm -> entries' tried, borrowed both; looked up only, never iterated */
};

char *ha_attempts_text(const HaAttempts *attempts)
{
    const char *error = attempts->last_error ? attempts->last_error : "no reason given";
    if (attempts->mode == HA_MOVE_RESTART)
        return g_strdup_printf("restart on another host failed: %s", error);
    return g_strdup_printf(
        "migration failed %u time%s, last error: %s", attempts->attempts, attempts->attempts == 1 ? "" : "s", error);
}

static void entry_free(Entry *entry)
{
    g_free(entry->vm);
    g_free(entry->from);
    g_free(entry->attempts.last_error);
    g_ptr_array_unref(entry->attempts.tried);
    g_free(entry);
}

static void begun_free(Begun *begun)
{
    g_free(begun->vm);
    ha_note_free(begun->note);
    g_free(begun);
}

static void pause_free(Pause *pause)
{
    g_free(pause->vm);
    g_free(pause->from);
    g_free(pause);
}

static void remove_of_vm(GPtrArray *sorted, const char *vm)
{
    guint index;
    if (ha_sorted_index(sorted, vm, &index))
        g_ptr_array_remove_index(sorted, index);
}

HaMemory *ha_memory_new(const HaSettings *settings)
{
    HaMemory *memory = g_new0(HaMemory, 1);
    memory->settings = *settings;
    memory->notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    memory->entries = g_ptr_array_new_with_free_func((GDestroyNotify)entry_free);
    memory->begun = g_ptr_array_new_with_free_func((GDestroyNotify)begun_free);
    memory->ended = g_ptr_array_new_with_free_func((GDestroyNotify)begun_free);
    memory->pauses = g_ptr_array_new_with_free_func((GDestroyNotify)pause_free);
    memory->tried = g_hash_table_new(g_str_hash, g_str_equal);
    return memory;
}

void ha_memory_set(HaMemory *memory, const HaSettings *settings)
{
    memory->settings = *settings;
}

void ha_memory_free(HaMemory *memory)
{
    g_hash_table_unref(memory->tried);
    g_ptr_array_unref(memory->entries);
    g_ptr_array_unref(memory->begun);
    g_ptr_array_unref(memory->ended);
    g_ptr_array_unref(memory->pauses);
    g_ptr_array_unref(memory->notes);
    g_free(memory);
}

static Entry *entry_of(HaMemory *memory, const char *vm)
{
    Entry *entry = ha_sorted_find(memory->entries, vm);
    if (entry)
        return entry;
    entry = g_new0(Entry, 1);
    entry->vm = g_strdup(vm);
    entry->attempts.tried = g_ptr_array_new_with_free_func(g_free);
    ha_sorted_put(memory->entries, entry);
    g_hash_table_insert(memory->tried, entry->vm, entry->attempts.tried);
    return entry;
}

static gint64 doubled_ms(const HaMemory *memory, guint attempts)
{
    return (gint64)memory->settings.retry_delay_ms << MIN(attempts - 1, RETRY_DOUBLINGS_MAX);
}

/* Recoveries, and the migrations that Pacemaker begins, have no last attempt. */
static gint64 delay_ms(const HaMemory *memory, const Entry *entry)
{
    const HaAttempts *attempts = &entry->attempts;
    if (attempts->attempts < memory->settings.attempts || attempts->reason == HA_REASON_STORAGE ||
        attempts->reason == HA_REASON_ADMIN)
        return doubled_ms(memory, attempts->attempts);
    gint64 late_ms = CLAMP((entry->last_s - entry->first_s) * 1000 / 4, HA_RETRY_LATE_MIN_MS, HA_RETRY_LATE_MAX_MS);
    return MAX(late_ms, doubled_ms(memory, memory->settings.attempts));
}

/* Another leader's clock may have been ahead. */
static gboolean is_old(const HaMemory *memory, const Entry *entry, gint64 now_s)
{
    return ABS(now_s - entry->last_s) >= HA_ATTEMPTS_KEPT_S + delay_ms(memory, entry) / 1000;
}

/* The planner returns to the target whose last failure is the oldest (ha_plan_setback.h). */
static void put_last(GPtrArray *tried, const char *node)
{
    guint index;
    if (g_ptr_array_find_with_equal_func(tried, node, g_str_equal, &index))
        g_ptr_array_remove_index(tried, index);
    g_ptr_array_add(tried, g_strdup(node));
}

static void learn_failure(HaMemory *memory, const HaNote *note, gint64 now_ms)
{
    const Entry *earlier = ha_sorted_find(memory->entries, note->vm);
    gboolean first_recovery = earlier && note->reason == HA_REASON_STORAGE && earlier->attempts.reason != note->reason;
    if (first_recovery || (earlier && is_old(memory, earlier, note->time_s)))
        ha_memory_forget(memory, note->vm);
    Entry *entry = entry_of(memory, note->vm);
    HaAttempts *attempts = &entry->attempts;
    if (attempts->attempts++ == 0)
        entry->first_s = note->time_s;
    entry->last_s = note->time_s;
    attempts->reason = note->reason;
    attempts->failback = note->failback;
    attempts->mode = note->mode;
    attempts->restarted |= note->mode == HA_MOVE_RESTART;
    attempts->fatal = note->mode == HA_MOVE_LIVE && note->vm_down;
    attempts->retry_at_ms = now_ms + delay_ms(memory, entry);
    g_free(attempts->last_error);
    attempts->last_error = g_strdup(note->text);
    g_free(entry->from);
    entry->from = g_strdup(note->from);
    if (note->to)
        put_last(attempts->tried, note->to);
}

static void learn_pause(HaMemory *memory, const HaNote *note, gint64 now_ms)
{
    const Pause *earlier = ha_sorted_find(memory->pauses, note->vm);
    Pause *pause = g_new0(Pause, 1);
    pause->vm = g_strdup(note->vm);
    pause->from = g_strdup(note->from);
    pause->length_ms = earlier ? MIN(2 * earlier->length_ms, HA_PAUSE_MAX_MS) : HA_PAUSE_MIN_MS;
    pause->until_ms = now_ms + pause->length_ms;
    ha_sorted_put(memory->pauses, pause);
}

void ha_memory_forget(HaMemory *memory, const char *vm)
{
    guint index;
    remove_of_vm(memory->pauses, vm);
    if (!ha_sorted_index(memory->entries, vm, &index))
        return;
    g_hash_table_remove(memory->tried, vm);
    g_ptr_array_remove_index(memory->entries, index);
}

static void forget_all(HaMemory *memory)
{
    g_hash_table_remove_all(memory->tried);
    g_ptr_array_set_size(memory->entries, 0);
    g_ptr_array_set_size(memory->pauses, 0);
}

/* Nobody asked for this: what has been given up on other nodes stays so, or two of them take turns for ever. */
static void forget_those_on(HaMemory *memory, const char *node)
{
    for (guint i = memory->entries->len; i-- > 0;) {
        const Entry *entry = memory->entries->pdata[i];
        if (g_strcmp0(entry->from, node) == 0)
            ha_memory_forget(memory, entry->vm);
    }
    for (guint i = memory->pauses->len; i-- > 0;)
        if (g_strcmp0(((const Pause *)memory->pauses->pdata[i])->from, node) == 0)
            g_ptr_array_remove_index(memory->pauses, i);
}

/* A time that lies ahead would void every new failure too, and with it the delay before the retry. */
static gboolean began_before(const HaView *view, const Entry *entry, gint64 since_s)
{
    return entry->first_s < since_s && since_s <= view->now_s;
}

void ha_memory_forget_before(HaMemory *memory, const HaView *view, const char *node, gint64 since_s)
{
    for (guint i = memory->entries->len; i-- > 0;) {
        const Entry *entry = memory->entries->pdata[i];
        if (g_strcmp0(entry->from, node) == 0 && began_before(view, entry, since_s))
            ha_memory_forget(memory, entry->vm);
    }
}

/* Returns: borrowed; NULL unless the host @name (nullable) has a wish of @kind. */
static const HaWish *wish_of(const HaView *view, const char *name, HaWishKind kind)
{
    const HaConfigNode *node = name ? ha_config_find_node(view->config, name) : NULL;
    return node && ha_node_wish(node)->kind == kind ? ha_node_wish(node) : NULL;
}

/* Judged by the state, because the leader that was to announce a drain or a shutdown may have died. */
static gboolean has_expired(const HaMemory *memory, const HaView *view, const Entry *entry)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, entry->vm);
    HaWhere where = ha_view_where(view, entry->vm);
    const HaWish *drain = wish_of(view, entry->from, HA_WISH_DRAIN);
    const HaWish *back = wish_of(view, vm ? vm->home : NULL, HA_WISH_RETURN);

    if (vm && ha_move_state(view, vm) != HA_MOVE_NONE)
        return FALSE; /* the cleanup of a failed move goes by its attempts */
    if ((vm && !vm->wanted_running) || (where.report && entry->from && !g_str_equal(where.node, entry->from)))
        return TRUE;
    if ((drain && began_before(view, entry, drain->since_s)) || (back && began_before(view, entry, back->since_s)))
        return TRUE;
    /* Otherwise one drain would shut the guest down again every hour. */
    return !(drain && entry->attempts.restarted) && is_old(memory, entry, view->now_s);
}

void ha_memory_expire(HaMemory *memory, const HaView *view)
{
    for (guint i = memory->entries->len; i-- > 0;) {
        const Entry *entry = memory->entries->pdata[i];
        if (has_expired(memory, view, entry))
            ha_memory_forget(memory, entry->vm);
    }
    for (guint i = memory->pauses->len; i-- > 0;)
        if (view->now_ms >= ((const Pause *)memory->pauses->pdata[i])->until_ms + HA_RETRY_LATE_MIN_MS)
            g_ptr_array_remove_index(memory->pauses, i);
    for (guint i = memory->ended->len; i-- > 0;) {
        const Begun *ended = memory->ended->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(view->config, ended->vm);
        if (!vm || g_strcmp0(vm->kept_on ? vm->kept_on : vm->pin, ended->note->to) != 0)
            g_ptr_array_remove_index(memory->ended, i);
    }
}

/* A constraint has led the VM astray, and then back to the host that it failed to leave. That is no success: without
 * its attempts, the drain would repeat all this at once and for ever. */
static gboolean is_brought_back(const HaMemory *memory, const HaNote *landed)
{
    const Entry *entry = ha_sorted_find(memory->entries, landed->vm);
    return entry && landed->reason == HA_REASON_ADMIN && entry->from && g_strcmp0(entry->from, landed->to) == 0;
}

static void learn_attempts(HaMemory *memory, const HaNote *note, gint64 now_ms)
{
    switch (note->kind) {
    case HA_NOTE_MOVE_FAILED:
        if (note->vm)
            learn_failure(memory, note, now_ms);
        break;
    case HA_NOTE_MOVE_CANCELLED:
    case HA_NOTE_MOVE_LOST:
        if (note->vm)
            learn_pause(memory, note, now_ms);
        break;
    case HA_NOTE_MOVE_LANDED:
        if (note->vm && !is_brought_back(memory, note))
            ha_memory_forget(memory, note->vm);
        break;
    case HA_NOTE_VM_REMOVED:
        if (note->vm)
            ha_memory_forget(memory, note->vm);
        break;
    case HA_NOTE_DRAIN_BEGUN:
    case HA_NOTE_RETURN_BEGUN:
    case HA_NOTE_DRAIN_CANCELLED:
        forget_all(memory); /* everything may be tried afresh */
        break;
    case HA_NOTE_LEAVING:
    case HA_NOTE_EVACUATION_BEGUN:
        forget_those_on(memory, note->node);
        break;
    default:
        break;
    }
}

static void put_note(GPtrArray *sorted, const HaNote *note)
{
    Begun *kept = g_new0(Begun, 1);
    kept->vm = g_strdup(note->vm);
    kept->note = ha_note_copy(note);
    ha_sorted_put(sorted, kept);
}

static void learn_begun(HaMemory *memory, const HaNote *note)
{
    if (!note->vm)
        return;
    switch (note->kind) {
    case HA_NOTE_MOVE_BEGUN:
        put_note(memory->begun, note);
        if (note->mode == HA_MOVE_LIVE) /* a restart replaces a kept pin only when the guest is off */
            remove_of_vm(memory->ended, note->vm);
        break;
    case HA_NOTE_MOVE_LANDED:
    case HA_NOTE_MOVE_LOST:
        remove_of_vm(memory->begun, note->vm);
        put_note(memory->ended, note);
        break;
    case HA_NOTE_MOVE_FAILED:
    case HA_NOTE_MOVE_CANCELLED:
    case HA_NOTE_VM_REMOVED:
        remove_of_vm(memory->begun, note->vm);
        break;
    default:
        break;
    }
}

gboolean ha_memory_is_lasting(const HaMemory *memory, guint index)
{
    const HaNote *note = memory->notes->pdata[index];
    if (note->kind >= HA_NOTE_DRAIN_BEGUN && note->kind <= HA_NOTE_DRAIN_PARTIAL)
        return note == ha_memory_last_of_node(memory, note->node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    if (note->kind >= HA_NOTE_EVACUATION_BEGUN && note->kind <= HA_NOTE_EVACUATION_HELD)
        return note == ha_memory_last_of_node(memory, note->node, HA_NOTE_GRADE, HA_NOTE_EVACUATION_HELD);
    return FALSE;
}

/* Returns: the index of the oldest note that is neither lasting nor of a failover; 0 if there is none. */
static guint oldest_ordinary(const HaMemory *memory)
{
    for (guint i = 0; i < memory->notes->len; i++)
        if (!ha_note_is_failover(((const HaNote *)memory->notes->pdata[i])->kind) && !ha_memory_is_lasting(memory, i))
            return i;
    return 0;
}

static gboolean is_of_vm(HaNoteKind kind)
{
    return kind == HA_NOTE_VM_RECOVERED || kind == HA_NOTE_VM_UNPLACED;
}

/*
 * The notes of failovers outlive the rest: `hactl failover` stands on them, and a drain of many VMs tells a lot. When
 * they take too much of the room the oldest failover goes; of the only one its VMs' notes go, since without its
 * beginning nothing is left of it.
 */
static guint least_wanted(const HaMemory *memory)
{
    const GPtrArray *notes = memory->notes;
    guint failovers = 0, begun = 0, of_vm = 0, oldest = 0;
    for (guint i = notes->len; i-- > 0;) {
        HaNoteKind kind = ((const HaNote *)notes->pdata[i])->kind;
        gboolean is = ha_note_is_failover(kind);
        failovers += is;
        begun += kind == HA_NOTE_FAILOVER_BEGUN;
        of_vm = is_of_vm(kind) ? i : of_vm;
        oldest = is ? i : oldest;
    }
    if (failovers <= FAILOVER_NOTES_MAX)
        return oldest_ordinary(memory);
    return begun > 1 ? oldest : of_vm;
}

/* Each leader numbers its notes from 1, below its term. */
static gboolean follows(const HaNote *note, const HaNote *newest)
{
    gboolean same_term = ha_note_term(note->id) == ha_note_term(newest->id);
    if (note->id > newest->repeated_to && newest->repeated_to > newest->id)
        return FALSE; /* its sender was lost or overtaken while it repeated them */
    return same_term ? note->id == newest->id + 1 : (guint32)note->id == 1;
}

gboolean ha_memory_learn(HaMemory *memory, const HaNote *note, gint64 now_ms)
{
    const HaNote *newest = memory->notes->len ? memory->notes->pdata[memory->notes->len - 1] : NULL;
    if (newest && note->id <= newest->id)
        return FALSE;
    if (newest && !follows(note, newest)) /* what had begun may have ended in what was missed: that was said then */
        g_ptr_array_set_size(memory->begun, 0);
    if (memory->notes->len == HA_EVENTS_KEPT)
        g_ptr_array_remove_index(memory->notes, least_wanted(memory));
    g_ptr_array_add(memory->notes, ha_note_copy(note));
    learn_attempts(memory, note, now_ms);
    learn_begun(memory, note);
    return TRUE;
}

const GPtrArray *ha_memory_notes(const HaMemory *memory)
{
    return memory->notes;
}

guint64 ha_memory_newest(const HaMemory *memory)
{
    return memory->notes->len ? ((const HaNote *)memory->notes->pdata[memory->notes->len - 1])->id : 0;
}

const HaAttempts *ha_memory_attempts(const HaMemory *memory, const char *vm)
{
    const Entry *entry = ha_sorted_find(memory->entries, vm);
    return entry ? &entry->attempts : NULL;
}

gint64 ha_memory_paused_ms(const HaMemory *memory, const char *vm)
{
    const Pause *pause = ha_sorted_find(memory->pauses, vm);
    return pause ? pause->until_ms : 0;
}

gint64 ha_memory_due_ms(const HaMemory *memory, const char *vm)
{
    const HaAttempts *attempts = ha_memory_attempts(memory, vm);
    return MAX(attempts ? attempts->retry_at_ms : 0, ha_memory_paused_ms(memory, vm));
}

gboolean ha_memory_may_retry(const HaMemory *memory, const char *vm, gint64 now_ms)
{
    const HaAttempts *attempts = ha_memory_attempts(memory, vm);
    gboolean harmful = attempts && attempts->fatal && attempts->attempts >= memory->settings.attempts;
    return !harmful && now_ms >= ha_memory_due_ms(memory, vm);
}

const HaNote *ha_memory_ended(const HaMemory *memory, const char *vm)
{
    const Begun *ended = ha_sorted_find(memory->ended, vm);
    return ended ? ended->note : NULL;
}

const HaNote *ha_memory_begun(const HaMemory *memory, const char *vm)
{
    const Begun *begun = ha_sorted_find(memory->begun, vm);
    return begun ? begun->note : NULL;
}

GHashTable *ha_memory_tried(const HaMemory *memory)
{
    return memory->tried;
}

gint64 ha_memory_next_retry(const HaMemory *memory, gint64 now_ms)
{
    gint64 next = G_MAXINT64;
    for (guint i = 0; i < memory->entries->len; i++) {
        const Entry *entry = memory->entries->pdata[i];
        if (entry->attempts.retry_at_ms > now_ms)
            next = MIN(next, entry->attempts.retry_at_ms);
    }
    for (guint i = 0; i < memory->pauses->len; i++) {
        const Pause *pause = memory->pauses->pdata[i];
        if (pause->until_ms > now_ms)
            next = MIN(next, pause->until_ms);
    }
    return next;
}

const HaNote *ha_memory_last_of_node(const HaMemory *memory, const char *node, HaNoteKind first, HaNoteKind last)
{
    for (guint i = memory->notes->len; i-- > 0;) {
        const HaNote *note = memory->notes->pdata[i];
        if (note->kind >= first && note->kind <= last && g_strcmp0(note->node, node) == 0)
            return note;
    }
    return NULL;
}
