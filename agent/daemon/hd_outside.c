/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_outside.h"

#include "agent/setup/su_service.h"

char *hd_outside_literal(const char *word)
{
    GString *text = g_string_new(word);
    if (su_service_has_systemd())
        g_string_replace(text, "$", "$$", 0);
    return g_string_free(text, FALSE);
}

IoTool *hd_outside_run(
    const char *option, const char *const *words, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    if (su_service_has_systemd())
        g_strv_builder_add_many(builder, "systemd-run", "--quiet", "--collect", "--wait", "--pipe", option, NULL);
    g_strv_builder_add(builder, "hactl");
    for (; *words; words++) {
        g_autofree char *word = hd_outside_literal(*words);
        g_strv_builder_add(builder, word);
    }
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    return io_tool_run((const char *const *)argv, input, timeout_ms, done, data);
}
