/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_task.h"

#include "agent/wire/wire_result.h"
#include "agent/wire/wire_text.h"

#include <string.h>

void wire_task_free(WireTask *task)
{
    if (!task)
        return;
    g_free(task->node);
    g_free(task->name);
    g_free(task->text);
    g_free(task);
}

void wire_task_put(const WireTask *task, Hactl__Task *ret_message)
{
    hactl__task__init(ret_message);
    ret_message->id = task->id;
    ret_message->node = task->node;
    ret_message->name = task->name;
    ret_message->text = task->text && *task->text ? task->text : NULL;
    ret_message->timeout_s = task->timeout_s;
    ret_message->exit_code = task->exit_code;
}

WireTask *wire_task_take(const Hactl__Task *message, GError **error)
{
    const char *text = message->text;
    if (!wire_text_node("task.node", message->node, error) ||
        !wire_text_label("task.name", message->name, WIRE_LABEL_MAX, error) ||
        !wire_text_at_most("task.timeout_s", message->timeout_s, WIRE_TASK_TIMEOUT_MAX_S, error) ||
        (text && !wire_text_content("task.text", (const guint8 *)text, strlen(text), error)))
        return NULL;
    WireTask *task = g_new0(WireTask, 1);
    *task = (WireTask){
        .id = message->id,
        .node = g_strdup(message->node),
        .name = g_strdup(message->name),
        .text = g_strdup(text),
        .timeout_s = message->timeout_s,
        .exit_code = message->exit_code,
    };
    return task;
}

GBytes *wire_task_result_build(const WireTask *task)
{
    Hactl__Task message;
    Hactl__Result result = HACTL__RESULT__INIT;
    wire_task_put(task, &message);
    result.task = &message;
    return wire_result_pack(&result, TRUE);
}
