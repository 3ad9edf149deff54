/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_follow.h"

#include "agent/cli/call/cli_start_wait.h"
#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_progress.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_watch.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/util/ha_vm_name.h"

#include <stdio.h>

#define TICK_MS 500 /* elapsed times go on between views */

/* ---- errors: what is left to be done ---- */

static void set_interrupted(const CliTrack *track, const char *title, GError **error)
{
    switch (track->kind) {
    case CLI_TRACK_DRAIN:
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted, but the drain continues in the cluster; run 'hactl drain %s' to follow it, or "
            "'hactl undrain %s' to cancel it",
            title, track->subject, track->subject);
        return;
    case CLI_TRACK_RETURN:
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted, but the VMs continue to migrate back; run 'hactl status --watch' to follow them, or "
            "'hactl undrain %s' to cancel",
            title, track->subject);
        return;
    case CLI_TRACK_UNDRAIN:
    case CLI_TRACK_MIGRATE:
    case CLI_TRACK_BALANCE:
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted, but the operation continues in the cluster; run 'hactl status --watch' to follow it",
            title);
        return;
    }
}

/* A drain or a return has no business with a VM that is no longer in its way. */
static guint n_moved(const CliTrack *track)
{
    guint landed = 0;
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        landed += move->state == CLI_MOVE_LANDED && !move->moves_on &&
                  (track->kind != CLI_TRACK_BALANCE || move->arrival != CLI_ARRIVAL_RESTARTED);
    }
    if (track->kind == CLI_TRACK_BALANCE)
        return landed;
    return landed + cli_track_count(track, CLI_MOVE_GONE) + cli_track_count(track, CLI_MOVE_PARKED);
}

static void set_partial(const CliTrack *track, const char *title, GError **error)
{
    /* A VM that was stopped or restarted meanwhile leaves nothing to fix. */
    gboolean outdated =
        track->kind == CLI_TRACK_BALANCE && !cli_track_count(track, CLI_MOVE_STAYS) && !cli_track_moves_on(track);
    g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL, "%s: partial: %u of %u VM%s could not be migrated; %s%s", title,
        track->moves->len - n_moved(track), track->moves->len, track->moves->len == 1 ? "" : "s",
        outdated ? "run the command again, which makes a new plan"
                 : "fix the causes listed above and run the command again",
        track->kind == CLI_TRACK_DRAIN ? ", or shut down the remaining VMs" : "");
}

static void set_failed(const CliTrack *track, const char *title, GError **error)
{
    const CliTrackMove *move =
        track->kind == CLI_TRACK_MIGRATE && track->moves->len > 0 ? track->moves->pdata[0] : NULL;
    if (move && move->state == CLI_MOVE_LANDED && !move->moves_on)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: the VM %s %s instead; run 'hactl events' for details",
            title, move->arrival == CLI_ARRIVAL_RESTARTED ? "was restarted on" : "has moved to", move->to);
    else if (!track->seen && !(move && move->detail))
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: the cluster accepted the request but did not start on it within %u s; run 'hactl status', and "
            "'journalctl -u hactld' on the leader",
            title, (guint)(track->patience_ms / 1000));
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s; %s", title,
            move && move->detail ? move->detail : "the VM was stopped, removed or lost in the meantime",
            move && move->remedy ? move->remedy : "run 'hactl events' for details");
}

CliExit cli_follow_conclude(const CliTrack *track, GError **error)
{
    g_autofree char *title = cli_track_title(track);
    switch (track->state) {
    case CLI_TRACK_DONE:
        return CLI_EXIT_DONE;
    case CLI_TRACK_PARTIAL:
        set_partial(track, title, error);
        return CLI_EXIT_PARTIAL;
    case CLI_TRACK_CANCELLED:
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: canceled by %s; run 'hactl events %s' for details", title,
            track->cancelled_by                   ? track->cancelled_by
            : track->evacuation || track->failing ? "a change in the host's hardware alerts"
                                                  : "another command",
            track->subject);
        return CLI_EXIT_FAILED;
    case CLI_TRACK_TIMEOUT:
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s: timed out, but the operation continues in the cluster; run 'hactl status --watch' to follow it",
            title);
        return CLI_EXIT_TIMEOUT;
    case CLI_TRACK_INTERRUPTED:
        set_interrupted(track, title, error);
        return CLI_EXIT_INTERRUPTED;
    case CLI_TRACK_FAILED:
    case CLI_TRACK_RUNNING:
    case CLI_TRACK_STATES:
        set_failed(track, title, error);
        return CLI_EXIT_FAILED;
    }
    g_return_val_if_reached(CLI_EXIT_FAILED);
}

/* ---- the loop ---- */

/* Returns: FALSE with error when there is no view to follow any more. */
static gboolean watch_to_end(CliTrack *track, CliProgress *progress, gint64 end_ms, GError **error)
{
    g_autoptr(CliWatch) watch = cli_watch_new(HACTL__CALL_KIND__CALL_VIEW, CLI_WATCH_RECONNECT_MS);
    g_autoptr(WireResult) last = NULL;
    while (track->state == CLI_TRACK_RUNNING) {
        WireResult *next = NULL;
        gint64 tick_ms = cli_interrupt_now_ms() + TICK_MS;
        switch (cli_watch_next(watch, MIN(end_ms, tick_ms), &next, error)) {
        case CLI_WATCH_RESULT:
            g_clear_pointer(&last, wire_result_free);
            last = next;
            break;
        case CLI_WATCH_TIMEOUT:
            break;
        case CLI_WATCH_INTERRUPTED:
            cli_track_end(track, CLI_TRACK_INTERRUPTED, cli_interrupt_now_ms());
            break;
        case CLI_WATCH_LOST:
            g_clear_pointer(&last, wire_result_free); /* what it said is no longer believed */
            cli_progress_say(progress, CLI_WARN,
                "lost the connection to hactld, reconnecting for up to 60 s (the operation continues in the cluster)");
            break;
        case CLI_WATCH_FAILED:
            g_prefix_error(error, "the operation continues in the cluster, but its progress cannot be shown: ");
            return FALSE;
        }
        gint64 now = cli_interrupt_now_ms();
        if (last && last->view)
            cli_track_update(track, last->view, now);
        if (track->state == CLI_TRACK_RUNNING && now >= end_ms)
            cli_track_end(track, CLI_TRACK_TIMEOUT, now);
        cli_progress_update(progress, track, now);
    }
    return TRUE;
}

/* A fresh plan names blockers better than a view does. Without one the view's words stand. It has to allow what the
 * drain allows, or its remedy would be an option that was given. */
static void explain(const CliOptions *options, CliTrack *track)
{
    if ((track->kind != CLI_TRACK_DRAIN && track->kind != CLI_TRACK_RETURN) || track->evacuation || options->restarts)
        return;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = track->kind == CLI_TRACK_DRAIN ? HA_REQUEST_DRAIN : HA_REQUEST_UNDRAIN;
    request.node = track->subject;
    request.has_restart = request.restart = options->restart;
    request.has_copies = request.copies = options->copy_storage;
    request.has_suspends_rules = request.suspends_rules = options->suspend_rules;
    request.has_returning = request.returning = track->kind == CLI_TRACK_RETURN;
    g_autoptr(WireResult) result = cli_client_plan(&request, "plan", NULL);
    if (result)
        cli_track_explain(track, result->plan);
}

static void print_end(const CliRun *run, const CliTrack *track)
{
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_track_json(json, track);
        cli_json_print(json, TRUE);
        return;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_track_show(&run->style, track, out);
    fputs(out->str, stdout);
    fflush(stdout);
}

gboolean cli_follow_to_end(CliRun *run, CliTrack *track, GError **error)
{
    gint64 timeout_s = run->options.timeout_s;
    gint64 end_ms = timeout_s > 0 ? track->begun_ms + timeout_s * 1000 : G_MAXINT64;
    track->copies = run->options.copy_storage;
    {
        g_autoptr(CliProgress) progress = cli_progress_new(&run->style, run->options.json ? NULL : stdout);
        if (!watch_to_end(track, progress, end_ms, error)) {
            g_autofree char *title = cli_track_title(track);
            g_prefix_error(error, "%s: ", title);
            return FALSE;
        }
    }
    if (track->state == CLI_TRACK_PARTIAL)
        explain(&run->options, track);
    return TRUE;
}

CliExit cli_follow(CliRun *run, CliTrack *track, GError **error)
{
    if (!cli_follow_to_end(run, track, error))
        return CLI_EXIT_FAILED;
    print_end(run, track);
    return cli_follow_conclude(track, error);
}

/* ---- one VM's start, stop, removal ---- */

#define FAILURE_HOLDS_MS 15000 /* Pacemaker tries other nodes first */
#define AFTER_GUEST_MS 50000   /* a recovery may hold up Pacemaker's part of the stop */
#define OLD_HOLDS_MS 60000     /* what was on record before: that it is tried again may take a while */
#define IDLE_HOLDS_MS 120000   /* nothing is against its start: Pacemaker may be slow, or busy with other VMs */
#define STARTS_AWAITED 2       /* one that times out, and the next on another host */
#define HALT_HOLDS_MS 1500     /* a view may be older than the end of the halt */

typedef struct {
    const char *title, *vm;
    char *old_failure;  /* nullable: on record before the command */
    gboolean patient;   /* no time was asked for: the group's timeouts count too */
    gint64 off_until_s; /* told already; 0: nothing */
    gint64 failed_ms;   /* since when Pacemaker shows a failure; 0: none */
    CliStartWait start;
} VmWait;

static char *describe(const Hactl__View *view, const char *name)
{
    const Hactl__ViewVm *vm = view ? cli_view_vm(view, name) : NULL;
    if (!vm)
        return g_strdup("the VM's state is unknown");
    const char *why = vm->unmet ? vm->unmet : vm->failure;
    return g_strdup_printf("the VM's state is %s%s%s%s%s", ha_vm_state_word((HaVmState)vm->state),
        vm->node ? " on " : "", vm->node ? vm->node : "", why ? ": " : "", why ? why : "");
}

static gint64 patience_ms(const VmWait *wait, const Hactl__View *view, const Hactl__ViewVm *vm)
{
    if (vm->unmet_halted)
        return HALT_HOLDS_MS;
    if (vm->unmet && g_str_has_prefix(vm->unmet, HA_UNMET_NOT_STARTED))
        return IDLE_HOLDS_MS + cli_start_wait_extra_ms(view);
    return vm->failure_key && g_strcmp0(vm->failure_key, wait->old_failure) == 0 ? OLD_HOLDS_MS : FAILURE_HOLDS_MS;
}

/* A reason that stays while the VM is not as it is wanted is an answer. */
static gboolean has_failed(VmWait *wait, const Hactl__View *view, gint64 now_ms, GError **error)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, wait->vm);
    gboolean probing = vm && vm->unmet && g_str_has_prefix(vm->unmet, HA_UNMET_PROBING);
    if (!vm || probing || !(vm->unmet || (vm->failure && vm->state == HA_VM_ABSENT))) {
        wait->failed_ms = 0;
        return FALSE;
    }
    if (wait->failed_ms == 0)
        wait->failed_ms = now_ms;
    if (now_ms - wait->failed_ms < patience_ms(wait, view, vm))
        return FALSE;
    g_autofree char *typed = ha_vm_name_typed(wait->vm);
    if (vm->unmet)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s; %s", wait->title, vm->unmet,
            vm->unmet_remedy ? vm->unmet_remedy : "run 'crm_mon -1' for details");
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: %s; fix the cause (with 'hactl vm edit %s' if it is in the definition), then run 'hactl vm start %s'",
            wait->title, vm->failure, typed, typed);
    return TRUE;
}

/* @view: the first of the wait. */
static void note_old_failure(VmWait *wait, const Hactl__View *before, const Hactl__View *view)
{
    const Hactl__ViewVm *vm = before ? cli_view_vm(before, wait->vm) : NULL;
    if (!vm)
        vm = cli_view_vm(view, wait->vm);
    if (!wait->old_failure)
        wait->old_failure = g_strdup(vm && vm->failure_key ? vm->failure_key : "");
}

/* Minutes may pass: once, on standard error, since the answer belongs to standard output. */
static void tell_shutdown(VmWait *wait, const Hactl__View *view)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, wait->vm);
    if (!vm || !vm->off_until_s || vm->off_until_s == wait->off_until_s)
        return;
    wait->off_until_s = vm->off_until_s;
    g_autofree char *until = cli_format_clock(vm->off_until_s, view->time_s);
    fprintf(stderr, "%s: waiting for the guest to shut down, forced power-off at %s\n", wait->vm, until);
}

/* A guest may have hours to shut down. 0: it is not asked to. */
static gint64 guest_end_ms(const VmWait *wait, const Hactl__View *view, gint64 now_ms)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, wait->vm);
    return vm && vm->off_until_s ? now_ms + (vm->off_until_s - view->time_s) * 1000 + AFTER_GUEST_MS : 0;
}

static void set_wait_timeout(const VmWait *wait, const Hactl__View *view, gint64 timeout_s, GError **error)
{
    g_autofree char *now = describe(view, wait->vm), *typed = ha_vm_name_typed(wait->vm);
    g_autofree char *time = cli_format_duration(timeout_s * 1000);
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        "%s: timed out after %s (%s), but the operation continues in the cluster; run 'hactl vm show %s' to check on "
        "it",
        wait->title, time, now, typed);
}

/* Returns: (transfer full); NULL when tell_shutdown has said it. */
static char *awaited(const VmWait *wait, const Hactl__View *view)
{
    const Hactl__ViewVm *vm = view ? cli_view_vm(view, wait->vm) : NULL;
    if (!view)
        return g_strdup("quorum and Pacemaker");
    return vm && vm->off_until_s ? NULL
                                 : g_strdup_printf("Pacemaker (current VM state: %s)",
                                       vm ? ha_vm_state_word((HaVmState)vm->state) : "unknown");
}

static gboolean follow_vm(
    VmWait *wait, const Hactl__View *before, CliFollowTest test, gint64 timeout_s, char **ret_text, GError **error)
{
    g_autoptr(CliWatch) watch = cli_watch_new(HACTL__CALL_KIND__CALL_VIEW, CLI_WATCH_RECONNECT_MS);
    g_autoptr(WireResult) last = NULL;
    g_autofree char *typed = ha_vm_name_typed(wait->vm);
    g_autoptr(CliBusy) busy = cli_busy_new(wait->title, wait->patient ? 0 : timeout_s);
    gint64 began_ms = cli_interrupt_now_ms(), usual_end_ms = began_ms + timeout_s * 1000, end_ms = usual_end_ms;
    for (;;) {
        WireResult *next = NULL;
        switch (cli_watch_next(watch, MIN(end_ms, cli_interrupt_now_ms() + TICK_MS), &next, error)) {
        case CLI_WATCH_RESULT:
            g_clear_pointer(&last, wire_result_free);
            last = next;
            break;
        case CLI_WATCH_TIMEOUT:
            break;
        case CLI_WATCH_LOST:
            g_clear_pointer(&last, wire_result_free);
            break;
        case CLI_WATCH_INTERRUPTED:
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "%s: interrupted, but the operation continues in the cluster; run 'hactl vm show %s' to check on it",
                wait->title, typed);
            return FALSE;
        case CLI_WATCH_FAILED:
            g_prefix_error(error, "%s: ", wait->title);
            return FALSE;
        }
        const Hactl__View *view = last ? last->view : NULL;
        gint64 now = cli_interrupt_now_ms();
        gboolean sound = view && cli_view_sound(view);
        if (sound && wait->patient) {
            usual_end_ms = MAX(usual_end_ms, guest_end_ms(wait, view, now));
            end_ms = MAX(end_ms, usual_end_ms + STARTS_AWAITED * cli_start_wait_extra_ms(view));
        }
        if (sound) {
            note_old_failure(wait, before, view);
            tell_shutdown(wait, view);
        }
        gboolean conclusive = sound && (now >= end_ms || !cli_start_wait(&wait->start, view, wait->vm, now));
        if (conclusive && test(view, wait->vm, ret_text))
            return TRUE;
        if (conclusive && has_failed(wait, view, now, error))
            return FALSE;
        g_autofree char *what = awaited(wait, sound ? view : NULL);
        cli_busy_with(busy, what);
        if (now >= end_ms) {
            set_wait_timeout(wait, view, (end_ms - began_ms) / 1000, error);
            return FALSE;
        }
    }
}

gboolean cli_follow_vm(const char *title, const char *vm, const Hactl__View *before, CliFollowTest test,
    gint64 timeout_s, char **ret_text, GError **error)
{
    VmWait wait = {.title = title, .vm = vm, .patient = timeout_s == CLI_FOLLOW_VM_S};
    gboolean done = follow_vm(&wait, before, test, timeout_s, ret_text, error);
    g_free(wait.old_failure);
    return done;
}
