/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_remote.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"

#define RETURN_S 15 /* after the task's own timeout, for its result to arrive */

char *cli_remote_lacking(const Hactl__View *view, gboolean (*able)(const Hactl__ViewNode *node), const char *lack)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!node->heard || able(node))
            continue;
        if (!node->agent || !node->report)
            return g_strdup_printf(
                "hactld on %s is not responding; run 'systemctl start hactld' on that host", node->node);
        return g_strdup_printf("%s runs hactl %s, which %s; upgrade that host first", node->node,
            node->report->version ? node->report->version : "(an older version)", lack);
    }
    return NULL;
}

static gboolean runs_tasks(const Hactl__ViewNode *node)
{
    return node->runs_tasks;
}

char *cli_remote_unable(const Hactl__View *view)
{
    return cli_remote_lacking(view, runs_tasks, "is too old for this command");
}

static WireResult *receive(const char *title, const Hactl__Call *call, GError **error)
{
    const Hactl__Task *task = call->task;
    g_autoptr(CliClient) client = cli_client_open(call, error);
    g_autoptr(CliBusy) busy = cli_busy_new(title, task->timeout_s);
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)(task->timeout_s + RETURN_S) * 1000;
    WireResult *result = NULL;
    cli_busy_with(busy, task->node);
    switch (client ? cli_client_receive(client, until_ms, &result, error) : CLI_RECEIVE_LOST) {
    case CLI_RECEIVE_RESULT:
        return result;
    case CLI_RECEIVE_TIMEOUT:
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s did not respond within %u s; check that host with 'hactl status', then run the same command again",
            task->node, task->timeout_s);
        break;
    case CLI_RECEIVE_INTERRUPTED:
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "interrupted while waiting for %s; run the same command again to finish it", task->node);
        break;
    case CLI_RECEIVE_LOST:
    case CLI_RECEIVE_BAD:
        break;
    }
    g_prefix_error(error, "%s: ", title);
    return NULL;
}

gboolean cli_remote_run(const char *title, const char *node, const char *task, const char *input, guint timeout_s,
    char **ret_output, GError **error)
{
    const WireTask order = {.node = (char *)node, .name = (char *)task, .text = (char *)input, .timeout_s = timeout_s};
    Hactl__Task message;
    Hactl__Call call = HACTL__CALL__INIT;
    wire_task_put(&order, &message);
    call.kind = HACTL__CALL_KIND__CALL_TASK;
    call.task = &message;
    g_autoptr(WireResult) result = receive(title, &call, error);
    if (!result || !cli_error_check_answer(result->answer, title, error))
        return FALSE;
    if (!result->task) {
        cli_client_set_mismatch(title, error);
        return FALSE;
    }
    const char *text = result->task->text ? result->task->text : "";
    guint32 code = result->task->exit_code;
    if (code) {
        g_set_error(
            error, CLI_ERROR, code <= CLI_EXIT_TIMEOUT ? (int)code : CLI_EXIT_FAILED, "%s: %s: %s", title, node, text);
        return FALSE;
    }
    if (ret_output)
        *ret_output = g_strdup(text);
    return TRUE;
}
