/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_vm_ended.h"

#include "agent/core/rules/ha_move_interrupted.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/model/ha_halt.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/rules/ha_rule.h"

#define OFTEN_S 600 /* crashes within this time are counted together */
#define TOLD_S 120  /* IO_LIBVIRT_ENDS_S, and the clocks' difference */

typedef struct {
    char *node;
    gint64 time_s; /* by that host's clock */
} SeenEnd;

static void seen_end_free(gpointer data)
{
    g_free(((SeenEnd *)data)->node);
    g_free(data);
}

typedef struct {
    char *name;
    GPtrArray *seen;    /* nullable; SeenEnd*, ascending node: the last end that was handled for each host */
    gint64 ended_s;     /* when it last ended by itself, by that host's clock; 0 never */
    gint64 crashed_s;   /* and crashed */
    guint crashes;      /* in a row */
    gboolean stays_off; /* it was shut down from inside, and Pacemaker is to be told */
    gboolean overtaken; /* the leader has said so, but Pacemaker's restart came first */
    char *ended_on;     /* the host of that end; set if stays_off is */
    char *held_on;      /* nullable: the target of its move, whose resource agent was told to wait for that */
    char *well_on;      /* nullable: where Pacemaker last had it as running, with no failure and no action */
    guint32 failures;   /* its fail count there at that time */
    char *left_on;      /* nullable: well_on before that changed; this host's report of an end may be late */
    guint32 left_failures;
    char *failure; /* nullable: the exit reason of its failed monitor, which Pacemaker's stop supersedes */
} End;

static void clear(void *thing)
{
    g_clear_pointer(&((End *)thing)->seen, g_ptr_array_unref);
    g_free(((End *)thing)->ended_on);
    g_free(((End *)thing)->held_on);
    g_free(((End *)thing)->well_on);
    g_free(((End *)thing)->left_on);
    g_free(((End *)thing)->failure);
}

static const HaRecallKind ENDS = {HA_RECALL_VMS, sizeof(End), clear};

/* Nobody asked for it: Pacemaker has it as running there, with nothing under way. A stop of its own is on record when
 * the guest begins to shut down, and for as long as it takes. During a migration, only such a stop counts. */
static gboolean by_itself(const HaConfigVm *vm, const char *node, gboolean migrates)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (!vm->managed || !vm->wanted_running || vm->off.since_s)
        return FALSE;
    return migrates ? !place || place->pending != HA_OP_STOP : place && place->active && !ha_config_vm_acts(vm);
}

/* Follow the fail count, up to the last moment at which both Pacemaker and the host had the VM as running. */
static void watch_failures(HaCore *core, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    const HaConfigPlace *place = where.state == HA_VM_RUNNING ? ha_sorted_find(vm->places, where.node) : NULL;
    if (!place || !place->active || place->failed || place->pending == HA_OP_STOP)
        return;
    End *mark = ha_recall_of(core->recall, &ENDS, vm->name);
    if (g_strcmp0(mark->well_on, place->node) != 0) {
        g_free(mark->left_on);
        mark->left_on = mark->well_on;
        mark->left_failures = mark->failures;
        mark->well_on = g_strdup(place->node);
    }
    mark->failures = place->failures;
    g_clear_pointer(&mark->failure, g_free);
}

static void keep_failure(HaCore *core, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (!place->active || !place->failed || place->failed_migrate_to || place->start_refusal || !place->exit_reason)
            continue;
        End *mark = ha_recall_of(core->recall, &ENDS, vm->name);
        g_free(mark->failure);
        mark->failure = g_strdup(place->exit_reason);
    }
}

static gboolean is_counted(const End *mark, const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (place && !vm->pin && g_strcmp0(mark->left_on, node) == 0)
        return place->failures > mark->left_failures;
    return place && g_strcmp0(mark->well_on, node) == 0 && place->failures > mark->failures;
}

/* Pacemaker's monitor has found the VM gone before the host's report came. After any other failure, the end may be the
 * work of the resource agent's stop, which libvirt cannot tell from a crash. */
static gboolean monitor_was_first(const End *mark, const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    return vm->managed && vm->wanted_running && !vm->off.since_s && place && place->found_stopped &&
           (place->failed || is_counted(mark, vm, node));
}

/* Somebody is starting it. The start that was to adopt it waits for Pacemaker to be told (ra_adopt.h). */
static gboolean is_starting(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->pending == HA_OP_START && g_strcmp0(place->node, vm->mark.to) != 0)
            return TRUE;
    }
    return FALSE;
}

/* Did hactl ask for its stop, or take part in it? Its last word on the VM says so. */
static gboolean is_ours(const HaCore *core, const HaConfigVm *vm, const char *node)
{
    const HaConfigNode *host = ha_config_find_node(core->view->config, node);
    const GPtrArray *notes = ha_memory_notes(core->memory);
    if (vm->off.since_s || vm->parked || vm->pin || !host || host->standby || ha_node_wish(host)->kind != HA_WISH_NONE)
        return TRUE;
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_APPLIED && core->view->now_s - note->time_s < OFTEN_S)
            return TRUE;
        if (note->kind == HA_NOTE_VM_STATE && g_strcmp0(note->vm, vm->name) == 0)
            return note->stop_requested;
    }
    return FALSE;
}

/* Pacemaker ended it, asked by another tool, or for a failure: the guest is gone all the same.
 * @failure: nullable. Returns: (transfer full) nullable. */
static char *stopped_text(const HaCore *core, const HaConfigVm *vm, const char *node, HaVmEnd how, const char *failure)
{
    if (how == HA_END_CRASHED || !vm->managed || is_ours(core, vm, node))
        return NULL;
    if (!vm->wanted_running)
        return g_strdup(
            "Pacemaker stopped the VM at the request of a tool other than hactl (crm_resource, pcs or crm)");
    if (failure)
        return g_strdup_printf("Pacemaker stopped the VM because its monitor failed: %s", failure);
    return g_strdup("Pacemaker stopped the VM and is starting it again; hactl did not request this");
}

static gboolean stays_off(const HaConfig *config, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    return group && group->on_shutdown == HA_SHUTDOWN_STAY_OFF;
}

/* Pacemaker counts every end as a failure, and starts a VM no more where it failed as often as its group allows.
 * @node: where this failure is still to be counted; NULL if Pacemaker has counted it. */
static char *next_text(const HaView *view, const HaConfigVm *vm, const char *node)
{
    if (ha_halt_of(view->config) != HA_HALT_NONE)
        return g_strdup("and Pacemaker is currently not starting any VMs; run 'hactl status' to see why");
    if (!ha_start_failed_after(view, vm, node))
        return g_strdup("and will be restarted");
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    return g_strdup_printf(
        "and will not be restarted: it has reached its group's failure limit; run 'hactl vm start %s' to retry", typed);
}

static char *crash_text(End *mark, gint64 time_s, const char *next)
{
    if (time_s - mark->crashed_s > OFTEN_S)
        mark->crashes = 0;
    mark->crashed_s = time_s;
    if (++mark->crashes == 1)
        return g_strdup_printf("the VM crashed, %s", next);
    return g_strdup_printf("the VM crashed (%u times in a row), %s", mark->crashes, next);
}

/* How it ended, but for a crash. Returns: (transfer full). */
static char *end_text(HaVmEnd how, gboolean stays_off, const char *next)
{
    if (stays_off)
        return g_strdup("the VM was shut down from inside the guest and stays off, as configured for its group");
    return g_strdup_printf("%s, %s",
        how == HA_END_SWITCHED_OFF ? "the VM was powered off outside the cluster's control (virsh destroy)"
        : how == HA_END_SAVED      ? "the VM was saved outside the cluster's control (virsh save)"
                                   : "the VM was shut down from inside the guest",
        next);
}

/* Stopping it now would hit a guest that is booting, so that is left to an admin. Returns: (transfer full). */
static char *not_kept_text(const HaConfigVm *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    return g_strdup_printf(
        "could not be kept off, because Pacemaker had already begun to restart it; run 'hactl vm stop %s' to stop it",
        typed);
}

/* @stops: hactl is having Pacemaker stop the VM. */
static void say(HaCore *core, GPtrArray *effects, const char *vm, const char *node, const char *text, gboolean stops)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(vm);
    note->node = g_strdup(node);
    note->text = g_strdup(text);
    note->stop_requested = stops;
    ha_speak(core, effects, note);
}

/* Until Pacemaker is told, its monitor on that host takes the VM for well. */
static void hold_monitor(HaCore *core, GPtrArray *effects, const char *vm, const char *node, gboolean holds)
{
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_OFF, 0);
    effect->vm = g_strdup(vm);
    effect->node = g_strdup(node);
    effect->left_ms = holds ? 0 : -1;
}

/* It ended while the hosts were parted. Pacemaker may have stopped it there; this side's CIB learns of it only when the
 * hosts have joined again. */
static gboolean is_hearsay(HaCore *core, const HaReportEnd *end)
{
    const HaView *view = core->view;
    gint64 since_ms = view->now_ms - core->joined_ms;
    if (!core->joined_ms || since_ms >= HA_STABLE_MS || end->time_s > view->now_s - since_ms / 1000)
        return FALSE;
    ha_wake_at(core, core->joined_ms + HA_STABLE_MS);
    return TRUE;
}

/* Hosts tell an end for a minute. One that is older by more is a later one, of a clock that was put back. */
static gboolean is_told(const End *mark, const HaReportEnd *end)
{
    return end->time_s <= mark->ended_s && mark->ended_s - end->time_s < TOLD_S;
}

/* Two hosts can each report an end of the VM, with clocks so far apart that each end looks newer than the other. */
static gboolean is_seen(const End *mark, const char *node, const HaReportEnd *end)
{
    const SeenEnd *seen = mark->seen ? ha_sorted_find(mark->seen, node) : NULL;
    return seen && seen->time_s == end->time_s;
}

static void set_seen(End *mark, const char *node, const HaReportEnd *end)
{
    SeenEnd *seen = g_new(SeenEnd, 1);
    *seen = (SeenEnd){g_strdup(node), end->time_s};
    if (!mark->seen)
        mark->seen = g_ptr_array_new_with_free_func(seen_end_free);
    ha_sorted_put(mark->seen, seen);
}

/* A panicked guest that libvirt preserves (on_crash=preserve) is left to ha_guest_ill.h. */
static gboolean is_watched_panic(const HaView *view, const HaConfigVm *vm, const HaReportEnd *end, HaVmState state)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    return end->how == HA_END_CRASHED && group && ha_strings_find(group->health, "panic") &&
           ha_view_where(view, vm->name).state == state;
}

/* After a failed monitor: is it too late to keep the VM off? */
static gboolean is_restarted(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->active && !place->failed && place->pending != HA_OP_STOP)
            return TRUE;
    }
    return is_starting(vm);
}

static void take(HaCore *core, GPtrArray *effects, const char *node, const HaReportEnd *end)
{
    const HaConfigVm *vm = ha_config_find_vm(core->view->config, end->name);
    End *mark = vm ? ha_recall_of(core->recall, &ENDS, vm->name) : NULL;
    if (!mark || is_seen(mark, node, end))
        return;
    if (is_told(mark, end)) {
        set_seen(mark, node, end);
        return;
    }
    if (is_hearsay(core, end))
        return;
    if (is_watched_panic(core->view, vm, end, HA_VM_RUNNING)) /* the VM's new state follows in a later report */
        return;
    gboolean noticed = monitor_was_first(mark, vm, node);
    HaInterruption interruption = ha_move_interrupted_judge(core->view, vm, node, end->how, noticed);
    if (interruption == HA_INTERRUPTION_UNDECIDED)
        return;
    mark->ended_s = end->time_s;
    set_seen(mark, node, end);
    if (interruption == HA_INTERRUPTION_COPY || is_watched_panic(core->view, vm, end, HA_VM_CRASHED))
        return;
    if (!noticed && !by_itself(vm, node, interruption == HA_INTERRUPTION_GUEST)) {
        g_autofree char *failure = g_steal_pointer(&mark->failure);
        g_autofree char *stopped = effects ? stopped_text(core, vm, node, end->how, failure) : NULL;
        if (stopped)
            say(core, effects, vm->name, node, stopped, FALSE);
        return;
    }
    g_autofree char *next = next_text(core->view, vm, is_counted(mark, vm, node) ? NULL : node);
    g_autofree char *crash = end->how == HA_END_CRASHED ? crash_text(mark, end->time_s, next) : NULL;
    gboolean meant_off = end->how == HA_END_SHUT_DOWN && stays_off(core->view->config, vm);
    mark->stays_off = meant_off && !(noticed && is_restarted(vm));
    if (meant_off && !mark->stays_off) {
        g_autofree char *not_kept = not_kept_text(vm);
        g_free(next);
        next = g_strconcat("and ", not_kept, NULL);
    }
    g_clear_pointer(&mark->left_on, g_free);
    g_free(mark->ended_on);
    mark->ended_on = g_strdup(node);
    if (interruption == HA_INTERRUPTION_GUEST)
        ha_move_interrupted_by(core, vm, node, end->how);
    if (mark->stays_off && !noticed && g_strcmp0(node, vm->pin) == 0) {
        g_free(mark->held_on);
        mark->held_on = g_strdup(node);
    }
    if (!effects)
        return;
    if (mark->stays_off && !noticed)
        hold_monitor(core, effects, vm->name, node, TRUE);
    g_autofree char *ended = crash ? NULL : end_text(end->how, mark->stays_off, next);
    say(core, effects, vm->name, node, crash ? crash : ended, mark->stays_off);
}

/* Pacemaker's next start or stop ends the hold, but none follows on a target where it never had the VM. */
static void release_target(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    End *mark = ha_recall_of(core->recall, &ENDS, vm->name);
    if (!mark->held_on || vm->pin)
        return;
    g_autofree char *node = g_steal_pointer(&mark->held_on);
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (effects && !(place && (place->active || place->pending == HA_OP_START)))
        hold_monitor(core, effects, vm->name, node, FALSE);
}

static gboolean is_still_told(const HaView *view, const End *mark)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        const HaReportEnd *end = report ? ha_sorted_find(report->ends, mark->name) : NULL;
        if (end && end->time_s == mark->ended_s)
            return TRUE;
    }
    return FALSE;
}

/* Its host's monitor still takes it for well, also after a restart of that host's hactld, which then no longer tells
 * the end. */
static gboolean is_held(const HaView *view, const HaConfigVm *vm, const End *mark)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, mark->ended_on);
    const HaConfigNode *host = ha_config_find_node(view->config, mark->ended_on);
    return place && place->active && host && host->state == HA_NODE_ONLINE && !ha_view_where(view, vm->name).report;
}

/* Somebody has started it meanwhile, or told Pacemaker; or it did not end after all. */
static gboolean is_moot(const HaView *view, const HaConfigVm *vm, const End *mark)
{
    return is_starting(vm) || !vm->wanted_running || (!is_still_told(view, mark) && !is_held(view, vm, mark));
}

/* On every host, so that a later leader does not act on an end that is over. */
static void forget_moot(HaCore *core, const HaConfigVm *vm)
{
    End *mark = ha_recall_of(core->recall, &ENDS, vm->name);
    if (!mark->stays_off || !is_moot(core->view, vm, mark))
        return;
    mark->stays_off = FALSE;
    mark->overtaken = is_starting(vm) || (vm->wanted_running && ha_view_where(core->view, vm->name).report);
}

/* Corrects the event that the VM stays off. Whether it does so after all depends on a write that may be on its way. */
static void say_overtaken(HaCore *core, GPtrArray *effects, const HaConfigVm *vm)
{
    End *mark = ha_recall_of(core->recall, &ENDS, vm->name);
    if (!mark->overtaken || (effects && !ha_write_ready(core)))
        return;
    mark->overtaken = FALSE;
    if (!effects || vm->off.since_s)
        return;
    g_autofree char *not_kept = not_kept_text(vm);
    g_autofree char *text = vm->wanted_running
                                ? g_strconcat("the VM ", not_kept, NULL)
                                : g_strdup("Pacemaker had already begun to restart the VM, and will stop it again");
    say(core, effects, vm->name, mark->ended_on, text, !vm->wanted_running);
}

/* Take in what the hosts report. @effects: nullable; the leader also says it. */
static void ha_vm_ended_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; config && i < config->vms->len; i++) {
        ha_move_interrupted_watch(core, config->vms->pdata[i]);
        release_target(core, effects, config->vms->pdata[i]);
        forget_moot(core, config->vms->pdata[i]);
        say_overtaken(core, effects, config->vms->pdata[i]);
    }
    for (guint i = 0; config && i < config->vms->len; i++)
        keep_failure(core, config->vms->pdata[i]);
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(core->view, node);
        for (guint j = 0; report && j < report->ends->len; j++)
            take(core, effects, node, report->ends->pdata[j]);
    }
    for (guint i = 0; config && i < config->vms->len; i++)
        watch_failures(core, config->vms->pdata[i]);
}

/* Tell Pacemaker of those that stay off. Starts at most one write. */
static void ha_vm_ended_reconcile(HaCore *core, GPtrArray *effects)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    const GPtrArray *marks = ha_recall_all(core->recall, &ENDS);
    for (guint i = 0; i < marks->len; i++) {
        End *mark = marks->pdata[i];
        const HaConfigVm *vm = mark->stays_off ? ha_config_find_vm(core->view->config, mark->name) : NULL;
        if (!vm)
            mark->stays_off = FALSE;
        else if (!is_moot(core->view, vm, mark) &&
                 ha_view_where(core->view, vm->name).state == HA_VM_ABSENT) /* its QEMU outlives the guest briefly */
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_ROLE_SET, vm->name, NULL, NULL));
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_vm_ended = {.observe = ha_vm_ended_watch, .act = ha_vm_ended_reconcile};
