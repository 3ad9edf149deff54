/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt computes a common processor only for those who may change it. So hactld asks for viewers and operators. */
#include "agent/daemon/hd_daemon.h"

#include "agent/definition/io_definition.h"
#include "agent/base/io_tool.h"

#include <string.h>

#define ASK_MS 30000U /* below HD_REQUEST_MS */

typedef struct {
    HdDaemon *daemon;
    guint64 id;
} Question;

static void answer(IoControlClient *client, const IoToolResult *result)
{
    if (result->error) {
        hd_answer_now(client, HA_ANSWER_REFUSED, result->err && *result->err ? result->err : result->error);
        return;
    }
    g_autoptr(GBytes) text = g_bytes_new(result->out, strlen(result->out));
    g_autofree char *hash = io_definition_hash(result->out, strlen(result->out));
    g_autoptr(GBytes) frame = wire_definition_build(hash, text);
    io_control_send(client, frame);
    io_control_finish(client);
}

static void on_asked(const IoToolResult *result, gpointer data)
{
    g_autofree Question *question = data;
    HdPending *pending = hd_take_pending(question->daemon, question->id);
    question->daemon->baseline_runs = FALSE;
    if (!pending)
        return;
    if (pending->client)
        answer(pending->client, result);
    hd_pending_free(pending);
}

void hd_baseline_call(HdDaemon *daemon, IoControlClient *client)
{
    static const char *const argv[] = {"hactl", "__baseline", NULL};
    if (daemon->baseline_runs) {
        hd_answer_now(
            client, HA_ANSWER_REFUSED, "libvirt is already computing a CPU baseline for another caller; try again");
        return;
    }
    Question *question = g_new0(Question, 1);
    *question = (Question){daemon, hd_new_id()};
    daemon->baseline_runs = TRUE;
    hd_wait(daemon, client, question->id);
    io_tool_run(argv, NULL, ASK_MS, on_asked, question);
}
