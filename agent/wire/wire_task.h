/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_task - a step of a setup command that one host runs as root (agent/cli/cli_remote.h), and its result. */
#ifndef WIRE_TASK_H
#define WIRE_TASK_H

#include "agent/core/util/ha_types.h"
#include "proto/hactl.pb-c.h"

#define WIRE_TASK_FACT "tasks" /* in the report of a hactld that runs them */
#define WIRE_TASK_BYTES_MAX HA_DEFINITION_BYTES_MAX
#define WIRE_TASK_TIMEOUT_MAX_S 3600u

typedef struct {
    guint64 id;
    char *node, *name;
    char
        *text; /* nullable. An order's input; a result's output, or its error if exit_code is not 0. May hold secrets */
    guint32 timeout_s; /* of an order */
    guint32 exit_code; /* of a result: one of hactl's */
} WireTask;

void wire_task_free(WireTask *task);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(WireTask, wire_task_free)

/** wire_task_put - @ret_message: borrows from @task. */
void wire_task_put(const WireTask *task, Hactl__Task *ret_message);
/** wire_task_take - Returns: (transfer full); NULL with WIRE_ERROR. */
WireTask *wire_task_take(const Hactl__Task *message, GError **error);
/** wire_task_result_build - Returns: (transfer full) the frame that gives a client the result @task. */
GBytes *wire_task_result_build(const WireTask *task);

#endif
