/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_failover_say.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/util/ha_vm_name.h"

#define NAMES_BYTES_MAX 3000u
#define VMS_IN_SUMMARY 8u

static HaNote *note_of(HaNoteKind kind, const HaFailover *failover, gint64 at_ms)
{
    HaNote *note = ha_note_new(kind);
    note->node = g_strdup(failover->node);
    note->at_ms = at_ms;
    note->value = (guint64)MAX(at_ms - failover->heard_ms, 0);
    return note;
}

void ha_failover_say_begun(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    HaNote *note = note_of(HA_NOTE_FAILOVER_BEGUN, failover, failover->declared_ms);
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < failover->vms->len && names->len < NAMES_BYTES_MAX; i++)
        ha_vm_name_list_add(names, ((const HaFailoverVm *)failover->vms->pdata[i])->vm);
    note->text = g_string_free(names, FALSE);
    note->age_ms = (guint64)MAX(core->view->now_unix_ms - failover->heard_ms, 1);
    ha_speak(core, effects, note);
}

void ha_failover_say_fenced(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    HaNote *note = note_of(HA_NOTE_NODE_FENCED, failover, failover->fenced_ms);
    note->text = g_strdup(failover->heartbeat);
    ha_speak(core, effects, note);
}

void ha_failover_say_vms(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    for (guint i = 0; i < failover->vms->len; i++) {
        HaFailoverVm *vm = failover->vms->pdata[i];
        gboolean recovered = vm->recovered_ms != 0;
        if (vm->told || (!recovered && !vm->why))
            continue;
        HaNote *note = note_of(recovered ? HA_NOTE_VM_RECOVERED : HA_NOTE_VM_UNPLACED, failover,
            recovered ? vm->recovered_ms : core->view->now_unix_ms);
        note->vm = g_strdup(vm->vm);
        note->to = g_strdup(recovered ? vm->to : NULL);
        note->text = g_strdup(vm->why);
        vm->told = TRUE;
        ha_speak(core, effects, note);
    }
}

static double seconds(const HaFailover *failover, gint64 at_ms)
{
    return (double)MAX(at_ms - failover->heard_ms, 0) / 1000.0;
}

typedef struct {
    guint recovered, unplaced;
    gint64 last_ms; /* of everything that was measured */
} Tally;

static Tally tally(const HaFailover *failover)
{
    Tally sum = {.last_ms = MAX(failover->declared_ms, failover->fenced_ms)};
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        sum.recovered += vm->recovered_ms != 0;
        sum.unplaced += !vm->recovered_ms && !vm->unwanted;
        sum.last_ms = MAX(sum.last_ms, vm->recovered_ms);
    }
    return sum;
}

/* "declared lost after 1.9 s, fenced after 5.2 s, 2 VMs recovered: web1 on node1 after 7.1 s, ..." */
static char *timeline(const HaFailover *failover, const Tally *sum)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "declared lost after %.1f s, ", seconds(failover, failover->declared_ms));
    if (failover->fenced_ms)
        g_string_append_printf(text, "fenced after %.1f s, ", seconds(failover, failover->fenced_ms));
    else if (failover->rebooted)
        g_string_append(text, "the host rebooted, ");
    if (failover->vms->len)
        g_string_append_printf(text, "%u VM%s recovered", sum->recovered, sum->recovered == 1 ? "" : "s");
    else
        g_string_append(text, "no VMs were running on the host");
    guint shown = 0;
    for (guint i = 0; i < failover->vms->len && shown < VMS_IN_SUMMARY; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        if (vm->recovered_ms)
            g_string_append_printf(text, "%s%s on %s after %.1f s", shown++ ? ", " : ": ", vm->vm, vm->to,
                seconds(failover, vm->recovered_ms));
    }
    if (sum->recovered > shown)
        g_string_append_printf(text, ", ..., the last after %.1f s", seconds(failover, sum->last_ms));
    if (sum->unplaced)
        g_string_append_printf(text, "; %u VM%s not recovered", sum->unplaced, sum->unplaced == 1 ? "" : "s");
    return g_string_free(text, FALSE);
}

void ha_failover_say_end(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    Tally sum = tally(failover);
    HaNote *note = note_of(sum.unplaced ? HA_NOTE_FAILOVER_PARTIAL : HA_NOTE_FAILOVER_DONE, failover, sum.last_ms);
    note->text = timeline(failover, &sum);
    ha_speak(core, effects, note);
}

void ha_failover_say_lives(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    if (!failover->lives || failover->lives_told || failover->fenced_ms)
        return;
    failover->lives_told = TRUE;
    HaNote *note = ha_note_new(HA_NOTE_FENCING);
    note->node = g_strdup(failover->node);
    note->text = g_strdup_printf(
        "%s; the host must still be fenced before its VMs are restarted elsewhere", failover->heartbeat);
    ha_speak(core, effects, note);
}

void ha_failover_say_void(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    ha_speak(core, effects, note_of(HA_NOTE_FAILOVER_VOID, failover, core->view->now_unix_ms));
}
