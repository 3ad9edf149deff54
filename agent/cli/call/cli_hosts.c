/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_hosts.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/cli/call/cli_plan.h"

/* Which VMs have left already; without the events the display merely counts fewer. */
static void learn_past(CliTrack *track, gint64 since_s)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    g_autoptr(GError) ignored = NULL;
    g_autoptr(WireResult) result = cli_client_call(&call, "events", CLI_CALL_TIMEOUT_MS, &ignored);
    if (result)
        cli_track_rejoin(track, result->notes, result->n_notes, since_s);
    else
        g_debug("cannot read the earlier events of the drain: %s", ignored->message);
}

static gboolean is_on(const Hactl__View *view, const char *vm, const char *node)
{
    const Hactl__ViewVm *known = cli_view_vm(view, vm);
    return known && g_strcmp0(known->node, node) == 0;
}

static gboolean is_for(CliTrackKind kind, const Hactl__PlanMove *move, const Hactl__View *view, const char *node)
{
    if (kind == CLI_TRACK_DRAIN)
        return g_strcmp0(move->from, node) == 0;
    const Hactl__ViewVm *vm = cli_view_vm(view, move->vm);
    return vm && g_strcmp0(vm->home, node) == 0;
}

/* What @plan, of several nodes, has for @node. */
static CliTrack *job_of(CliTrackKind kind, const Hactl__Plan *plan, const Hactl__View *view, const char *node)
{
    g_autoptr(GPtrArray) moves = g_ptr_array_new(), stops = g_ptr_array_new();
    for (gsize i = 0; i < plan->n_moves; i++)
        if (is_for(kind, plan->moves[i], view, node))
            g_ptr_array_add(moves, plan->moves[i]);
    for (gsize i = 0; i < plan->n_stops; i++)
        if (is_on(view, plan->stops[i], node))
            g_ptr_array_add(stops, plan->stops[i]);
    Hactl__Plan part = *plan;
    part.moves = (Hactl__PlanMove **)moves->pdata;
    part.n_moves = moves->len;
    part.stops = (char **)stops->pdata;
    part.n_stops = stops->len;
    return cli_track_new(kind, node, NULL, &part, cli_interrupt_now_ms());
}

CliExit cli_hosts_follow(
    CliRun *run, CliTrackKind kind, const Hactl__Plan *plan, const Hactl__View *view, GError **error)
{
    CliExit exit = CLI_EXIT_DONE;
    gint64 end_ms = cli_interrupt_now_ms() + run->options.timeout_s * 1000;
    for (guint i = 0; i < run->options.n_args; i++) {
        const char *name = run->options.args[i];
        g_autoptr(CliTrack) track = plan && run->options.n_args > 1
                                        ? job_of(kind, plan, view, name)
                                        : cli_track_new(kind, name, NULL, plan, cli_interrupt_now_ms());
        cli_track_before(track, view);
        track->evacuation = kind == CLI_TRACK_DRAIN && !plan && cli_view_node(view, name)->evacuating;
        if (kind == CLI_TRACK_DRAIN && (i > 0 || !plan))
            learn_past(track, plan ? view->time_s : cli_view_node(view, name)->drain_since_s);
        track->seen |= i > 0 || (!plan && kind != CLI_TRACK_UNDRAIN); /* it may have ended by now */
        if (run->options.timeout_s > 0)
            run->options.timeout_s = MAX((end_ms - cli_interrupt_now_ms()) / 1000, 1);
        g_autoptr(GError) wrong = NULL;
        CliExit own = cli_follow(run, track, &wrong);
        exit = exit == CLI_EXIT_DONE ? own : exit;
        gboolean last = i + 1 == run->options.n_args || own == CLI_EXIT_INTERRUPTED || own == CLI_EXIT_TIMEOUT;
        if (wrong && !last)
            cli_error_print(wrong);
        else if (wrong)
            g_propagate_error(error, g_steal_pointer(&wrong));
        if (last)
            break;
    }
    return exit;
}

void cli_hosts_print_begun(const CliRun *run, CliTrackKind kind, const Hactl__Plan *plan, const Hactl__View *view)
{
    for (guint i = 0; i < run->options.n_args; i++) {
        const char *name = run->options.args[i];
        if (!run->options.json) {
            if (plan)
                cli_plan_print_begun(run, run->verb->name, name, plan);
            continue;
        }
        g_autoptr(CliTrack) track = plan && run->options.n_args > 1
                                        ? job_of(kind, plan, view, name)
                                        : cli_track_new(kind, name, NULL, plan, cli_interrupt_now_ms());
        g_ptr_array_extend_and_steal(track->jobs, cli_view_jobs_on(view, name));
        cli_plan_print_track(track);
    }
}
