/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_outside.h"

#include "agent/base/io_transient.h"

IoTool *hd_outside_run(
    const char *option, const char *const *words, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add(builder, "hactl");
    g_strv_builder_addv(builder, (const char **)words);
    g_auto(GStrv) command = g_strv_builder_end(builder);
    const IoTransient unit = {.wait = TRUE, .options = {option}, .fallback = IO_TRANSIENT_CHILD};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const *)command);
    return io_tool_run((const char *const *)argv, input, timeout_ms, done, data);
}
