/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_off.h"

#include "agent/core/util/ha_vm_name.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <gio/gio.h>
#include <glib/gstdio.h>

#define LEFT_MAX_MS (24 * 3600 * (gint64)1000)
#define AGENT_MORE_MS 30000 /* the agent ends by itself, with the guest's time */

struct IoOff {
    char *dir;
    IoAgents *agents;
};

static void on_asked(const char *vm, const IoToolResult *result)
{
    if (result->error)
        g_warning("cannot ask the guest of %s to shut down: %s", vm, result->error);
}

IoOff *io_off_new(const char *dir, const char *agent)
{
    IoOff *off = g_new0(IoOff, 1);
    off->dir = g_strdup(dir);
    off->agents = io_agents_new(agent, IO_OFF_AGENTS_MAX, on_asked);
    return off;
}

void io_off_free(IoOff *off)
{
    if (!off)
        return;
    io_agents_free(off->agents);
    g_free(off->dir);
    g_free(off);
}

static gboolean remove_mark(const char *path, GError **error)
{
    if (g_unlink(path) == 0 || errno == ENOENT)
        return TRUE;
    int saved = errno;
    g_set_error(error, G_IO_ERROR, g_io_error_from_errno(saved),
        "removing the marker file %s failed: %s; remove it by hand", path, g_strerror(saved));
    return FALSE;
}

gboolean io_off_ask(IoOff *off, const char *vm, const char *definition, gint64 left_ms, GError **error)
{
    if (!ha_vm_name_check(vm)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, "\"%.64s\" is not a valid VM name", vm);
        return FALSE;
    }
    g_autofree char *path = st_file_of(off->dir, vm);
    if (left_ms < 0)
        return remove_mark(path, error);
    left_ms = MIN(left_ms, LEFT_MAX_MS);
    g_autofree char *text = g_strdup_printf("%" G_GINT64_FORMAT "\n", g_get_monotonic_time() + left_ms * 1000);
    g_mkdir_with_parents(off->dir, 0755); /* where that fails the next line says why */
    if (!g_file_set_contents(path, text, -1, error))
        return FALSE;
    if (left_ms > 0 && io_agents_can_call(off->agents, vm))
        io_agents_call(off->agents, &(IoAgentCall){"shutdown", vm, definition, (guint)left_ms + AGENT_MORE_MS, {NULL}});
    return TRUE;
}

gboolean io_off_busy(const IoOff *off)
{
    return io_agents_busy(off->agents);
}
