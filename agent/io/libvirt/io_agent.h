/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_agent - call ocf:hactl:vm for the actions that Pacemaker does not know: shutdown, settle, move and send. */
#pragma once

#include "agent/base/io_tool.h"

#define IO_AGENT_PATH "/usr/lib/ocf/resource.d/hactl/vm"
#define IO_AGENT_PROPER "/usr/lib/hactl/ocf-vm" /* the program that it starts */

typedef struct {
    const char *action, *vm;
    const char *definition; /* nullable: its hash */
    guint timeout_ms;
    const char *env[4]; /* further NAME=VALUE words, ended by NULL */
} IoAgentCall;

/** io_agent_command - Returns: (transfer full) the argv for io_run or io_tool_run. */
GStrv io_agent_command(const char *path, const IoAgentCall *call);

/* The calls that are running in the background, at most one for each VM. */
typedef struct IoAgents IoAgents;
typedef void (*IoAgentDone)(const char *vm, const IoToolResult *result);

/** io_agents_new - @path: copied. @max: calls at once. io_agents_free kills the running ones. */
IoAgents *io_agents_new(const char *path, guint max, IoAgentDone done);
void io_agents_free(IoAgents *agents);

/** io_agents_can_call - FALSE while a call for @vm, or the maximum number of calls, is running. */
gboolean io_agents_can_call(const IoAgents *agents, const char *vm);
/** io_agents_call - start one; io_agents_can_call must hold. */
void io_agents_call(IoAgents *agents, const IoAgentCall *call);
gboolean io_agents_busy(const IoAgents *agents);
