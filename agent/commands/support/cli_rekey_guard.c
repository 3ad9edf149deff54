/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_rekey_guard.h"

#include <stdio.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_power.h"
#include "agent/commands/support/cli_steps.h"
#include "agent/job/job.h"

#define TITLE "pki replace"
#define RETRY_MS 2000

const char *cli_rekey_guard_gap(const Hactl__View *view, gboolean has_dlm)
{
    if (cli_power_any_without_disk(view))
        return "sbd would reset a host that stalls while corosync changes its key; run 'hactl fence watchdog disable' "
               "first and enable it again afterwards";
    if (has_dlm)
        return "DLM (GFS2 or lvmlockd) would fence a host that stalls while corosync changes its key; stop everything "
               "that uses DLM first";
    return NULL;
}

static gboolean is_ours(const Hactl__Disarm *disarm)
{
    return disarm && g_strcmp0(disarm->why, CLI_REKEY_GUARD_WHY) == 0;
}

gboolean cli_rekey_guard_request(const Hactl__View *view, Hactl__Request *ret_request)
{
    const Hactl__Disarm *admins = is_ours(view->disarm) ? NULL : view->disarm;
    if (admins && admins->until_s - view->time_s >= CLI_REKEY_GUARD_S)
        return FALSE;
    *ret_request = (Hactl__Request)HACTL__REQUEST__INIT;
    ret_request->kind = HA_REQUEST_DISARM;
    ret_request->has_deadline_s = TRUE;
    ret_request->deadline_s = CLI_REKEY_GUARD_S;
    ret_request->by = admins ? admins->by : NULL;
    ret_request->why = admins ? admins->why : (char *)CLI_REKEY_GUARD_WHY;
    ret_request->has_force = ret_request->force = TRUE; /* sbd leaves a host alone that can read its disk */
    ret_request->has_paced = ret_request->paced = TRUE;
    return TRUE;
}

static gboolean is_back(const Hactl__ViewNode *was, const Hactl__View *now)
{
    for (gsize i = 0; i < now->n_nodes; i++) {
        const Hactl__ViewNode *is = now->nodes[i];
        if (g_strcmp0(is->node, was->node) == 0)
            return is->heard && !is->pending && (was->state != HA_NODE_ONLINE || is->state == HA_NODE_ONLINE);
    }
    return FALSE;
}

const char *cli_rekey_guard_absent(const Hactl__View *before, const Hactl__View *now)
{
    for (gsize i = 0; i < before->n_nodes; i++) {
        const Hactl__ViewNode *was = before->nodes[i];
        if (was->heard && (!now->quorate || now->awaited || !is_back(was, now)))
            return was->node;
    }
    return NULL;
}

static gboolean disarm(const CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(TITLE, error);
    Hactl__Request request;
    if (!result || !cli_rekey_guard_request(result->view, &request))
        return result != NULL;
    return cli_steps_disarm(run, &request, error);
}

gboolean cli_rekey_guard_raise(const CliRun *run, gint64 patience_ms, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + patience_ms;
    for (gboolean said = FALSE;; said = TRUE) {
        g_autoptr(GError) refusal = NULL;
        if (disarm(run, &refusal))
            return TRUE;
        if (cli_interrupt_now_ms() >= until_ms) {
            g_propagate_error(error, g_steal_pointer(&refusal));
            return FALSE;
        }
        if (!said) {
            job_step("waiting until the cluster can be disarmed");
            printf("waiting up to %d min to disarm the cluster for a reload of corosync (%s)\n",
                (int)(patience_ms / 60000), refusal->message);
            fflush(stdout);
        }
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + RETRY_MS)) {
            g_set_error(
                error, CLI_ERROR, CLI_EXIT_INTERRUPTED, TITLE ": interrupted before corosync's key was changed");
            return FALSE;
        }
    }
}

gboolean cli_rekey_guard_lower(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(TITLE, error);
    if (!result || !is_ours(result->view->disarm))
        return result != NULL;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_ARM;
    return cli_client_request(&request, NULL, TITLE, error);
}
