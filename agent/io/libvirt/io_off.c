/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_off.h"

#include "agent/core/model/ha_vm_name.h"
#include "agent/base/io_tool.h"

#include <errno.h>
#include <gio/gio.h>
#include <glib/gstdio.h>

#define LEFT_MAX_MS (24 * 3600 * (gint64)1000)
#define AGENT_MORE_MS 30000 /* the agent ends by itself, with the guest's time */

struct IoOff {
    char *dir, *agent;
    GPtrArray *calls; /* Call* */
};

typedef struct {
    IoOff *off;
    char *vm;
    IoTool *tool;
} Call;

static void call_free(gpointer data)
{
    Call *call = data;
    g_free(call->vm);
    g_free(call);
}

IoOff *io_off_new(const char *dir, const char *agent)
{
    IoOff *off = g_new0(IoOff, 1);
    off->dir = g_strdup(dir);
    off->agent = g_strdup(agent);
    off->calls = g_ptr_array_new_with_free_func(call_free);
    return off;
}

void io_off_free(IoOff *off)
{
    if (!off)
        return;
    for (guint i = 0; i < off->calls->len; i++)
        io_tool_cancel(((const Call *)off->calls->pdata[i])->tool);
    g_ptr_array_unref(off->calls);
    g_free(off->dir);
    g_free(off->agent);
    g_free(off);
}

static void on_done(const IoToolResult *result, gpointer data)
{
    Call *call = data;
    if (result->error)
        g_warning("cannot ask the guest of %s to shut down: %s", call->vm, result->error);
    g_ptr_array_remove_fast(call->off->calls, call);
}

static gboolean is_asked(const IoOff *off, const char *vm)
{
    for (guint i = 0; i < off->calls->len; i++)
        if (g_str_equal(((const Call *)off->calls->pdata[i])->vm, vm))
            return TRUE;
    return FALSE;
}

static void call_agent(IoOff *off, const char *vm, const char *definition, gint64 left_ms)
{
    g_autofree char *id = ha_vm_name_id(vm), *instance = g_strdup_printf("OCF_RESOURCE_INSTANCE=%s", id);
    g_autofree char *name = g_strdup_printf("OCF_RESKEY_name=%s", vm);
    g_autofree char *hash = g_strdup_printf("OCF_RESKEY_definition=%s", definition ? definition : "");
    g_autofree char *timeout =
        g_strdup_printf("OCF_RESKEY_CRM_meta_timeout=%" G_GINT64_FORMAT, left_ms + AGENT_MORE_MS);
    const char *const argv[] = {"env", instance, name, hash, timeout, off->agent, "shutdown", NULL};
    Call *call = g_new0(Call, 1);
    call->off = off;
    call->vm = g_strdup(vm);
    g_ptr_array_add(off->calls, call);
    call->tool = io_tool_run(argv, NULL, (guint)(left_ms + AGENT_MORE_MS), on_done, call);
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
    g_autofree char *id = ha_vm_name_id(vm), *path = g_build_filename(off->dir, id, NULL);
    if (left_ms < 0)
        return remove_mark(path, error);
    left_ms = MIN(left_ms, LEFT_MAX_MS);
    g_autofree char *text = g_strdup_printf("%" G_GINT64_FORMAT "\n", g_get_monotonic_time() + left_ms * 1000);
    g_mkdir_with_parents(off->dir, 0755); /* where that fails the next line says why */
    if (!g_file_set_contents(path, text, -1, error))
        return FALSE;
    if (left_ms > 0 && !is_asked(off, vm) && off->calls->len < IO_OFF_AGENTS_MAX)
        call_agent(off, vm, definition, left_ms);
    return TRUE;
}

gboolean io_off_busy(const IoOff *off)
{
    return off->calls->len > 0;
}
