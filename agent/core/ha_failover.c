/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_failover.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"

#define STEP_MS 1500 /* a clock that changes by less has not been set: it may be read in whole seconds */
#define DELIVERY_MS 5000 /* a note that seems older, or to come from the future, was dated by another clock */

struct HaFailovers {
    GPtrArray *records; /* HaFailover* */
    guint max;
    gint64 clock_ms; /* Unix time less monotonic time, when the records last followed it; 0 unknown */
};

static const char *const words[HA_FAILOVER_STATES] = {
    [HA_FAILOVER_LOST] = "lost",
    [HA_FAILOVER_RECOVERING] = "recovering",
    [HA_FAILOVER_DONE] = "done",
    [HA_FAILOVER_PARTIAL] = "partial",
    [HA_FAILOVER_VOID] = "void",
};

const char *ha_failover_state_word(HaFailoverState state)
{
    g_assert(state < HA_FAILOVER_STATES);
    return words[state];
}

gboolean ha_failover_has_vms_down(const HaFailover *failover)
{
    for (guint i = 0; failover->state == HA_FAILOVER_PARTIAL && i < failover->vms->len; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        if (vm->why && !vm->recovered_ms && !vm->unwanted)
            return TRUE;
    }
    return failover->state == HA_FAILOVER_RECOVERING;
}

const char *ha_failover_vm_word(const HaFailover *failover, const HaFailoverVm *vm)
{
    if (failover->state == HA_FAILOVER_VOID)
        return "stayed";
    if (vm->recovered_ms)
        return "recovered";
    if (vm->unwanted)
        return "unwanted";
    return vm->why ? "unplaced" : "waiting";
}

/* ---- life ---- */

static void vm_free(HaFailoverVm *vm)
{
    g_free(vm->vm);
    g_free(vm->to);
    g_free(vm->why);
    g_free(vm);
}

static void record_free(HaFailover *failover)
{
    g_free(failover->node);
    g_free(failover->heartbeat);
    g_ptr_array_unref(failover->vms);
    g_free(failover);
}

HaFailovers *ha_failovers_new(void)
{
    HaFailovers *failovers = g_new0(HaFailovers, 1);
    failovers->records = g_ptr_array_new_with_free_func((GDestroyNotify)record_free);
    failovers->max = HA_FAILOVERS_KEPT;
    return failovers;
}

void ha_failovers_keep(HaFailovers *failovers, guint max)
{
    failovers->max = max;
}

void ha_failovers_free(HaFailovers *failovers)
{
    g_ptr_array_unref(failovers->records);
    g_free(failovers);
}

const GPtrArray *ha_failovers_list(const HaFailovers *failovers)
{
    return failovers->records;
}

/* ---- records ---- */

HaFailover *ha_failovers_newest(const HaFailovers *failovers, const char *node)
{
    for (guint i = failovers->records->len; i-- > 0;) {
        HaFailover *failover = failovers->records->pdata[i];
        if (g_strcmp0(failover->node, node) == 0)
            return failover;
    }
    return NULL;
}

HaFailover *ha_failovers_open(const HaFailovers *failovers, const char *node)
{
    HaFailover *failover = ha_failovers_newest(failovers, node);
    return failover && failover->state < HA_FAILOVER_DONE ? failover : NULL;
}

HaFailover *ha_failovers_overtaken(const HaFailovers *failovers, const char *node)
{
    const HaFailover *newest = ha_failovers_newest(failovers, node);
    for (guint i = failovers->records->len; newest && !newest->id && i-- > 0;) {
        HaFailover *failover = failovers->records->pdata[i];
        if (failover != newest && g_strcmp0(failover->node, node) == 0)
            return failover->id && failover->state < HA_FAILOVER_DONE ? failover : NULL;
    }
    return NULL;
}

HaFailover *ha_failovers_suspect(HaFailovers *failovers, const char *node, gint64 heard_ms, gint64 declared_ms)
{
    HaFailover *failover = g_new0(HaFailover, 1);
    failover->node = g_strdup(node);
    failover->heard_ms = heard_ms;
    failover->declared_ms = declared_ms;
    failover->vms = g_ptr_array_new_with_free_func((GDestroyNotify)vm_free);
    if (failovers->records->len >= failovers->max)
        g_ptr_array_remove_index(failovers->records, 0);
    g_ptr_array_add(failovers->records, failover);
    return failover;
}

void ha_failovers_drop(HaFailovers *failovers, HaFailover *failover)
{
    g_ptr_array_remove(failovers->records, failover);
}

HaFailoverVm *ha_failover_vm(HaFailover *failover, const char *vm)
{
    HaFailoverVm *entry = ha_sorted_find(failover->vms, vm);
    if (entry)
        return entry;
    entry = g_new0(HaFailoverVm, 1);
    entry->vm = g_strdup(vm);
    ha_sorted_put(failover->vms, entry);
    return entry;
}

/* ---- clocks ---- */

static void shift(gint64 *at_ms, gint64 by_ms)
{
    *at_ms += *at_ms ? by_ms : 0;
}

static void shift_all(HaFailover *failover, gint64 by_ms)
{
    gint64 *times[] = {&failover->heard_ms, &failover->declared_ms, &failover->fenced_ms, &failover->ended_ms,
        &failover->heard_again_ms, &failover->offline_ms};
    for (guint i = 0; i < G_N_ELEMENTS(times); i++)
        shift(times[i], by_ms);
    for (guint i = 0; i < failover->vms->len; i++)
        shift(&((HaFailoverVm *)failover->vms->pdata[i])->recovered_ms, by_ms);
}

void ha_failovers_follow_clock(HaFailovers *failovers, gint64 clock_ms)
{
    gboolean was_set = failovers->clock_ms && ABS(clock_ms - failovers->clock_ms) >= STEP_MS;
    for (guint i = 0; was_set && i < failovers->records->len; i++) {
        HaFailover *failover = failovers->records->pdata[i];
        if (failover->state != HA_FAILOVER_DONE && failover->state != HA_FAILOVER_VOID)
            shift_all(failover, clock_ms - failovers->clock_ms);
    }
    failovers->clock_ms = clock_ms;
}

static HaFailover *begun_by(const HaFailovers *failovers, const HaNote *note)
{
    for (guint i = 0; note->kind == HA_NOTE_FAILOVER_BEGUN && i < failovers->records->len; i++)
        if (((const HaFailover *)failovers->records->pdata[i])->id == note->id)
            return failovers->records->pdata[i];
    return NULL;
}

guint64 ha_failovers_age_ms(const HaFailovers *failovers, const HaNote *note, gint64 now_unix_ms)
{
    const HaFailover *failover = begun_by(failovers, note);
    return failover ? (guint64)MAX(now_unix_ms - failover->heard_ms, 1) : 0;
}

/* ---- what notes say ---- */

/* A later note may come from another leader, or from a clock that was set. Its duration holds on any clock. */
static gint64 time_of(const HaFailover *failover, const HaNote *note)
{
    return failover->heard_ms + (gint64)MIN(note->value, G_MAXUINT32);
}

static gint64 heard_ms_of(const HaNote *begun)
{
    return begun->at_ms - (gint64)MIN(begun->value, (guint64)MAX(begun->at_ms, 0));
}

static void learn_begun(HaFailovers *failovers, const HaNote *note)
{
    HaFailover *failover = ha_failovers_open(failovers, note->node);
    gint64 heard_ms = heard_ms_of(note);
    if (!failover || failover->id)
        failover = ha_failovers_suspect(failovers, note->node, heard_ms, note->at_ms);
    failover->id = note->id;
    failover->confirmed = TRUE;
    failover->heard_ms = heard_ms;
    failover->declared_ms = note->at_ms;
    g_auto(GStrv) names = ha_vm_name_list_read(note->text);
    for (char **name = names; *name; name++)
        if (ha_vm_name_check(*name))
            ha_failover_vm(failover, *name);
}

/* The last one that was missing runs again. */
static void complete(HaFailover *failover, gint64 at_ms)
{
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        if (!vm->recovered_ms && !vm->unwanted)
            return;
    }
    failover->state = HA_FAILOVER_DONE;
    failover->ended_ms = at_ms;
}

static void learn_recovered(HaFailover *failover, const HaNote *note)
{
    HaFailoverVm *vm = ha_failover_vm(failover, note->vm);
    g_free(vm->to);
    vm->to = g_strdup(note->to);
    vm->recovered_ms = time_of(failover, note);
    vm->told = TRUE;
    g_clear_pointer(&vm->why, g_free);
    if (failover->state == HA_FAILOVER_PARTIAL)
        complete(failover, vm->recovered_ms);
}

static void learn_unplaced(HaFailover *failover, const HaNote *note)
{
    HaFailoverVm *vm = ha_failover_vm(failover, note->vm);
    g_clear_pointer(&vm->to, g_free);
    vm->recovered_ms = 0;
    g_free(vm->why);
    vm->why = g_strdup(note->text ? note->text : "no reason given");
}

static void learn_end(HaFailover *failover, const HaNote *note, HaFailoverState state)
{
    failover->state = state;
    failover->ended_ms = time_of(failover, note);
    for (guint i = 0; i < failover->vms->len; i++) { /* every other VM was said to have an end of its own */
        HaFailoverVm *vm = failover->vms->pdata[i];
        vm->unwanted |= !vm->recovered_ms && !vm->why;
    }
}

void ha_failovers_learn(HaFailovers *failovers, const HaNote *note)
{
    if (!ha_note_is_failover(note->kind) || !note->node)
        return;
    HaFailover *overtaken = ha_failovers_overtaken(failovers, note->node);
    HaFailover *failover = overtaken ? overtaken : ha_failovers_newest(failovers, note->node);
    if (note->kind == HA_NOTE_FAILOVER_BEGUN)
        learn_begun(failovers, note);
    if (!failover || !failover->id)
        return; /* its beginning was not heard */
    switch (note->kind) {
    case HA_NOTE_NODE_FENCED:
        failover->fenced_ms = time_of(failover, note);
        failover->fenced_told = TRUE;
        g_free(failover->heartbeat);
        failover->heartbeat = g_strdup(note->text);
        failover->state = MAX(failover->state, HA_FAILOVER_RECOVERING);
        break;
    case HA_NOTE_VM_RECOVERED:
        if (note->vm)
            learn_recovered(failover, note);
        break;
    case HA_NOTE_VM_UNPLACED:
        if (note->vm)
            learn_unplaced(failover, note);
        break;
    case HA_NOTE_FAILOVER_DONE:
        learn_end(failover, note, HA_FAILOVER_DONE);
        break;
    case HA_NOTE_FAILOVER_PARTIAL:
        learn_end(failover, note, HA_FAILOVER_PARTIAL);
        break;
    case HA_NOTE_FAILOVER_VOID:
        learn_end(failover, note, HA_FAILOVER_VOID);
        break;
    default:
        break;
    }
}

/* What this host has observed by itself is by its own clock, and must come out unchanged. */
void ha_failovers_hear(HaFailovers *failovers, const HaNote *note, gint64 now_unix_ms)
{
    gboolean dated = note->kind == HA_NOTE_FAILOVER_BEGUN && note->node && note->age_ms;
    gint64 ahead_ms = dated ? now_unix_ms - heard_ms_of(note) - (gint64)note->age_ms : 0;
    gboolean differs = ABS(ahead_ms) >= DELIVERY_MS;
    HaFailover *suspected = differs && !begun_by(failovers, note) ? ha_failovers_open(failovers, note->node) : NULL;
    if (suspected && !suspected->id)
        shift_all(suspected, -ahead_ms);
    ha_failovers_learn(failovers, note);
    HaFailover *failover = dated ? begun_by(failovers, note) : NULL;
    gint64 by_ms = failover ? now_unix_ms - failover->heard_ms - (gint64)note->age_ms : 0;
    if (ABS(by_ms) >= DELIVERY_MS)
        shift_all(failover, by_ms);
}
