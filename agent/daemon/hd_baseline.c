/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt computes a common processor only for those who may change it. So hactld asks for viewers and operators. */
#include "agent/daemon/hd_pending.h"

#include "agent/definition/io_definition.h"
#include "agent/base/io_tool.h"

#include <string.h>

#define ASK_MS 30000U /* below HD_REQUEST_MS */

struct HdBaseline {
    guint64 id; /* of the call that is being answered; 0: none */
};

static void answer(IoControlClient *client, const IoToolResult *result)
{
    if (result->error) {
        hd_answer_now(client, HA_ANSWER_REFUSED, result->err && *result->err ? result->err : result->error);
        return;
    }
    g_autoptr(GBytes) text = g_bytes_new(result->out, strlen(result->out));
    g_autofree char *hash = io_definition_hash(result->out, strlen(result->out));
    hd_send_last(client, wire_definition_build(hash, text));
}

static void on_asked(const IoToolResult *result, gpointer data)
{
    HdDaemon *daemon = data;
    IoControlClient *client = hd_end_wait(daemon, daemon->own.baseline->id);
    daemon->own.baseline->id = 0;
    if (client)
        answer(client, result);
}

static void call_baseline(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    static const char *const argv[] = {"hactl", "__baseline", NULL};
    if (daemon->own.baseline->id) {
        hd_answer_now(
            client, HA_ANSWER_REFUSED, "libvirt is already computing a CPU baseline for another caller; try again");
        return;
    }
    daemon->own.baseline->id = hd_wait(daemon, client, hd_new_id())->id;
    io_tool_run(argv, NULL, ASK_MS, on_asked, daemon);
}

const HdPart hd_part_baseline = {
    .size = sizeof(struct HdBaseline), .calls = {{HACTL__CALL_KIND__CALL_BASELINE, call_baseline}}};
