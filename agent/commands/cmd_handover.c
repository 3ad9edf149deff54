/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl handover: tells the cluster that this host goes, and waits until its VMs have gone. hactl-handover.service
 * calls it while everything that a migration needs still runs. Whatever fails here, the host's shutdown goes on. */
#include "agent/commands/cmd.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_client.h"
#include "agent/core/rules/ha_host_leaves.h"
#include "agent/core/ha_core.h"
#include "agent/io/host/io_leave.h"
#include "agent/io/libvirt/io_off.h"
#include "agent/state/st_file.h"
#include "agent/io/host/io_power.h"

#define LOOK_MS 1000u
#define SAY_MS 10000
#define ANSWER_MS 5000

static const Hactl__ViewNode *self_of(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (g_strcmp0(view->nodes[i]->node, view->self) == 0)
            return view->nodes[i];
    return NULL;
}

/* @ret_vms: left alone when nobody answers. */
static HaLeaveSight look(guint *ret_vms)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_VIEW;
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_call(&call, "handover", ANSWER_MS, &error);
    HaLeaveSight sight = {.now_ms = g_get_monotonic_time() / 1000, .left_ms = G_MAXINT64};
    if (!result || !result->view) {
        g_debug("%s", error ? error->message : "hactld did not send the cluster state");
        return sight;
    }
    const Hactl__ViewNode *self = self_of(result->view);
    sight.answers = self != NULL;
    sight.leads = result->view->quorate && result->view->leader && result->view->pacemaker;
    if (!self || !self->report)
        return sight;
    sight.state = (HaDrainState)self->drain;
    sight.drained = !self->report->leaving_s && sight.state == HA_DRAIN_DONE;
    if (!self->report->leaving_s)
        return sight;
    sight.leaving = self->drain != HA_DRAIN_NONE;
    sight.left_ms = (self->report->leaving_s - self->report->time_s) * 1000; /* by one clock, at one time */
    *ret_vms = self->n_vms;
    return sight;
}

static HaLeaveVerdict follow(guint *ret_vms)
{
    gint64 hopeless_since_ms = 0, said_ms = 0;
    for (;;) {
        HaLeaveSight sight = look(ret_vms);
        HaLeaveVerdict verdict = ha_host_leaves_judge(&sight, &hopeless_since_ms);
        if (verdict != HA_LEAVE_WAIT)
            return verdict;
        if (sight.leaving && sight.now_ms - said_ms >= SAY_MS) {
            printf("handover: %u VM%s still on this host\n", *ret_vms, *ret_vms == 1 ? " is" : "s are");
            fflush(stdout);
            said_ms = sight.now_ms;
        }
        g_usleep(LOOK_MS * 1000);
    }
}

/* ---- where Pacemaker will stop no VM ---- */

/* Disarmed, or in maintenance: it ends, and leaves the VMs to whoever kills them. */
static WireResult *abandoned(void)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_VIEW;
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_call(&call, "handover", ANSWER_MS, &error);
    if (!result || !result->view || (!result->view->disarm && !result->view->maintenance))
        return NULL;
    return g_steal_pointer(&result);
}

static gint64 left_ms(const Hactl__View *view)
{
    const Hactl__ViewNode *self = self_of(view);
    return self && self->report && self->report->leaving_s
               ? MAX((self->report->leaving_s - self->report->time_s) * 1000, 0)
               : 0;
}

/* Returns: how many guests were asked. Those that run when the time is over are cut off with the host. */
static guint ask_guests(const Hactl__View *view)
{
    g_autoptr(IoOff) off = io_off_new(ST_OFF, IO_AGENT_PATH);
    gint64 time_ms = left_ms(view);
    guint n = 0;
    for (gsize i = 0; time_ms > 0 && i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        g_autoptr(GError) error = NULL;
        if (!vm->managed || vm->state != HA_VM_RUNNING || g_strcmp0(vm->node, view->self) != 0)
            continue;
        while (n >= IO_OFF_AGENTS_MAX && io_off_busy(off))
            g_main_context_iteration(NULL, TRUE);
        if (io_off_ask(off, vm->name, vm->definition, time_ms, &error))
            n++;
        else
            printf("handover: %s\n", error->message);
    }
    while (io_off_busy(off))
        g_main_context_iteration(NULL, TRUE);
    return n;
}

static CliExit shut_down_here(const Hactl__View *view)
{
    printf("handover: Pacemaker will not stop any VM (%s), so this host is asking its guests to shut down\n",
        view->disarm ? "the cluster is disarmed" : "the cluster is in maintenance mode");
    fflush(stdout);
    guint asked = ask_guests(view);
    printf("handover: asked %u guest%s to shut down\n", asked, asked == 1 ? "" : "s");
    return CLI_EXIT_DONE;
}

/* During `hactl shutdown` hactld stops the guests in their order, and nothing may be migrated. */
static gboolean wait_for_shutdown(void)
{
    HaPowerOff state = io_power_read();
    while (state.end_ms && !state.going && g_get_monotonic_time() / 1000 < state.end_ms) {
        g_usleep(LOOK_MS * 1000);
        state = io_power_read();
    }
    return state.end_ms != 0;
}

static CliExit cmd_handover(CliRun *run, GError **error)
{
    guint vms = 0;
    (void)run;
    if (wait_for_shutdown()) {
        printf("handover: nothing to migrate, since 'hactl shutdown' has stopped this host's VMs\n");
        return CLI_EXIT_DONE;
    }
    if (!io_leave_begin(ST_LEAVING, error)) {
        g_prefix_error(error, "handover: cannot notify the cluster (start hactld, or continue without a handover): ");
        return CLI_EXIT_FAILED;
    }
    HaLeaveVerdict verdict = follow(&vms);
    g_autoptr(WireResult) left = verdict == HA_LEAVE_EMPTY ? NULL : abandoned();
    if (left)
        return shut_down_here(left->view);
    switch (verdict) {
    case HA_LEAVE_EMPTY:
        printf("handover: every VM has left this host or is shut down\n");
        return CLI_EXIT_DONE;
    case HA_LEAVE_OVER:
        printf(
            "handover: timed out (handover_s in hactl.conf); leaving %u VM%s to Pacemaker\n", vms, vms == 1 ? "" : "s");
        return CLI_EXIT_PARTIAL;
    case HA_LEAVE_HOPELESS:
        printf("handover: the cluster is not evacuating this host (it may have no quorum or no leader); leaving the "
               "VMs to Pacemaker\n");
        return CLI_EXIT_PARTIAL;
    case HA_LEAVE_WAIT:
        break;
    }
    g_assert_not_reached();
}

const CliVerb cmd_verb_handover = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "handover",
    .arguments = "",
    .summary = "Move this host's VMs away before a shutdown (run by systemd)",
    .about = "hactl-handover.service runs this when the host reboots or powers off. It returns when the VMs have "
             "left or are shut down, at the latest after handover_s in hactl.conf(5). To empty a host that keeps "
             "running, use 'hactl drain'.",
    .examples = "hactl handover\n",
    .run = cmd_handover,
};
