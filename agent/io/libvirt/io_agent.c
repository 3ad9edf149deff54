/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_agent.h"

#include "agent/core/util/ha_vm_name.h"

struct IoAgents {
    char *path;
    guint max;
    IoAgentDone done;
    GHashTable *running; /* VM -> Running* */
};

typedef struct {
    IoAgents *agents;
    char *vm;     /* the table's key */
    IoTool *tool; /* NULL once it has ended */
} Running;

GStrv io_agent_command(const char *path, const IoAgentCall *call)
{
    g_autoptr(GStrvBuilder) argv = g_strv_builder_new();
    g_autofree char *id = ha_vm_name_id(call->vm), *instance = g_strconcat("OCF_RESOURCE_INSTANCE=", id, NULL);
    g_autofree char *name = g_strconcat("OCF_RESKEY_name=", call->vm, NULL);
    g_autofree char *hash = g_strconcat("OCF_RESKEY_definition=", call->definition, NULL);
    g_autofree char *timeout = g_strdup_printf("OCF_RESKEY_CRM_meta_timeout=%u", call->timeout_ms);
    g_strv_builder_addv(argv, (const char **)call->env);
    g_strv_builder_add_many(argv, instance, name, hash, timeout, path, call->action, NULL);
    return g_strv_builder_end(argv);
}

static void running_free(gpointer data)
{
    g_clear_pointer(&((Running *)data)->tool, io_tool_cancel);
    g_free(data);
}

IoAgents *io_agents_new(const char *path, guint max, IoAgentDone done)
{
    IoAgents *agents = g_new(IoAgents, 1);
    *agents =
        (IoAgents){g_strdup(path), max, done, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, running_free)};
    return agents;
}

void io_agents_free(IoAgents *agents)
{
    g_hash_table_unref(agents->running);
    g_free(agents->path);
    g_free(agents);
}

static void on_done(const IoToolResult *result, gpointer data)
{
    Running *running = data;
    running->tool = NULL;
    running->agents->done(running->vm, result);
    g_hash_table_remove(running->agents->running, running->vm);
}

gboolean io_agents_can_call(const IoAgents *agents, const char *vm)
{
    return !g_hash_table_contains(agents->running, vm) && g_hash_table_size(agents->running) < agents->max;
}

void io_agents_call(IoAgents *agents, const IoAgentCall *call)
{
    g_auto(GStrv) argv = io_agent_command(agents->path, call);
    Running *running = g_new(Running, 1);
    *running = (Running){.agents = agents, .vm = g_strdup(call->vm)};
    running->tool = io_tool_run((const char *const *)argv, NULL, call->timeout_ms, on_done, running);
    g_hash_table_insert(agents->running, running->vm, running);
}

gboolean io_agents_busy(const IoAgents *agents)
{
    return g_hash_table_size(agents->running) > 0;
}
