/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Steps of setup commands that another host has to run (agent/cli/cli_remote.h). `hactl __task` does the work outside
 * hactld's service, which may not write below /etc. Input and output can hold keys, so they are never logged. */
#include "agent/daemon/hd_pending.h"

#include "agent/base/io_tool.h"
#include "agent/daemon/hd_outside.h"

#include <string.h>

#define EXIT_FAILED 1
#define EXIT_TIMEOUT 10
#define ERROR_PREFIX "hactl: "

typedef struct {
    WireTask *task;
    IoControlClient *client;
    gboolean lost; /* its host has been unclean */
} Waiting;

/* The client decides how long it waits. Unlike a request, a task does not depend on the leader. */
struct HdTasks {
    GArray *waiting; /* Waiting */
};

typedef struct {
    HdDaemon *daemon;
    WireTask *task;
} Running;

static char *error_of(const IoToolResult *result)
{
    const char *own = g_strrstr(result->err, ERROR_PREFIX);
    gboolean explained = own && result->outcome == IO_TOOL_EXITED;
    return wire_text_repair_prose(explained ? own + strlen(ERROR_PREFIX) : result->error);
}

static void on_done(const IoToolResult *result, gpointer data)
{
    g_autofree Running *running = data;
    g_autoptr(WireTask) task = running->task;
    g_free(task->text);
    task->exit_code = EXIT_FAILED;
    if (result->error) {
        task->exit_code = result->outcome == IO_TOOL_EXITED ? (guint32)result->exit_code : EXIT_FAILED;
        task->text = g_strchomp(error_of(result));
    } else if (strlen(result->out) > WIRE_TASK_BYTES_MAX || !g_utf8_validate(result->out, -1, NULL)) {
        task->text = g_strdup("the output of this step is too large, or is not text");
    } else {
        task->exit_code = 0;
        task->text = g_strdup(result->out);
    }
    hd_cast(running->daemon, wire_cast_task(WIRE_CAST_TASK_RESULT, task));
}

static void take_task(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const WireTask *task = cast->task;
    if (!g_str_equal(task->node, daemon->self))
        return;
    guint timeout_s = MAX(task->timeout_s, 1);
    g_autofree char *limit = g_strdup_printf("--property=RuntimeMaxSec=%u", timeout_s);
    const char *const words[] = {"__task", "--", task->name, NULL};
    g_autoptr(GBytes) input = task->text ? g_bytes_new(task->text, strlen(task->text)) : NULL;
    Running *running = g_new0(Running, 1);
    *running = (Running){daemon, g_steal_pointer(&cast->task)};
    hd_outside_run(limit, words, input, timeout_s * 1000, on_done, running);
}

static void take_result(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    GArray *waiting = daemon->own.task->waiting;
    for (guint i = 0; i < waiting->len; i++) {
        const Waiting one = g_array_index(waiting, Waiting, i);
        if (one.task->id != cast->task->id)
            continue;
        g_array_remove_index(waiting, i);
        hd_send_last(one.client, wire_task_result_build(cast->task));
        return;
    }
}

static void call_task(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    const HaReport *report = ha_view_report(ha_core_view(daemon->core), call->task->node);
    if (!report || !ha_facts_find(report->facts, WIRE_TASK_FACT, "")) {
        g_autofree char *why =
            report ? g_strdup_printf("hactl on %s is too old for this command; upgrade that host first", report->node)
                   : g_strdup_printf(
                         "hactld on %s is not responding; run 'systemctl start hactld' on that host", call->task->node);
        hd_answer_now(client, HA_ANSWER_REFUSED, why);
        return;
    }
    Waiting one = {g_steal_pointer(&call->task), client, FALSE};
    one.task->id = hd_new_id();
    g_array_append_val(daemon->own.task->waiting, one);
    hd_cast(daemon, wire_cast_task(WIRE_CAST_TASK, one.task));
}

/* A host that is only cut off may still be at work, so the wait ends with its fencing. */
static void config_changed(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    GArray *waiting = daemon->own.task->waiting;
    for (guint i = 0; view->config && i < waiting->len;) {
        Waiting *one = &g_array_index(waiting, Waiting, i);
        const HaConfigNode *node = ha_config_find_node(view->config, one->task->node);
        one->lost |= node && node->state == HA_NODE_UNCLEAN;
        if (!one->lost || !node || node->state != HA_NODE_OFFLINE || ha_view_report(view, one->task->node)) {
            i++;
            continue;
        }
        WireTask result = *one->task;
        result.exit_code = EXIT_TIMEOUT;
        result.text = (char *)"the host failed during this step; check it with 'hactl status', then run the same "
                              "command again";
        IoControlClient *client = one->client;
        GBytes *answer = wire_task_result_build(&result);
        g_array_remove_index(waiting, i);
        hd_send_last(client, answer);
    }
}

static void client_gone(HdDaemon *daemon, IoControlClient *client)
{
    GArray *waiting = daemon->own.task->waiting;
    for (guint i = waiting->len; i-- > 0;)
        if (g_array_index(waiting, Waiting, i).client == client)
            g_array_remove_index(waiting, i);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    g_ptr_array_add(report->facts, ha_fact_new(WIRE_TASK_FACT, "", NULL, 1));
}

static void waiting_clear(gpointer data)
{
    wire_task_free(((Waiting *)data)->task);
}

static void start(HdDaemon *daemon)
{
    daemon->own.task->waiting = g_array_new(FALSE, FALSE, sizeof(Waiting));
    g_array_set_clear_func(daemon->own.task->waiting, waiting_clear);
}

static void stop(HdDaemon *daemon)
{
    g_array_unref(daemon->own.task->waiting);
}

const HdPart hd_part_task = {
    .size = sizeof(struct HdTasks),
    .start = start,
    .stop = stop,
    .fill_report = fill_report,
    .config_changed = config_changed,
    .client_gone = client_gone,
    .casts = {{WIRE_CAST_TASK, take_task}, {WIRE_CAST_TASK_RESULT, take_result}},
    .calls = {{HACTL__CALL_KIND__CALL_TASK, call_task}},
};
