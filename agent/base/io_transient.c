/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_transient.h"

#include <string.h>

static void add_option(GStrvBuilder *argv, const char *option, const char *value)
{
    if (!value)
        return;
    g_autofree char *word = g_strconcat(option, "=", value, NULL);
    g_strv_builder_add(argv, word);
}

static void add_argument(GStrvBuilder *argv, const char *argument)
{
    g_autoptr(GString) escaped = g_string_new(argument);
    g_string_replace(escaped, "$", "$$", 0);
    g_strv_builder_add(argv, escaped->str);
}

static void add_service(GStrvBuilder *argv, const IoTransient *unit, const char *const *words)
{
    g_strv_builder_add_many(argv, "systemd-run", "--quiet", "--collect", NULL);
    if (unit->wait)
        g_strv_builder_add_many(argv, "--wait", "--pipe", NULL);
    add_option(argv, "--unit", unit->name);
    add_option(argv, "--description", unit->description);
    for (guint i = 0; i < G_N_ELEMENTS(unit->options); i++)
        if (unit->options[i])
            g_strv_builder_add(argv, unit->options[i]);
    for (; words[1] && **words != '/' && strchr(*words, '='); words++)
        add_option(argv, "--setenv", *words);
    g_strv_builder_add(argv, *words); /* the program's path is not expanded */
    while (*++words)
        add_argument(argv, *words);
}

GStrv io_transient_command_for(const IoTransient *unit, const char *const *words, gboolean systemd)
{
    g_autoptr(GStrvBuilder) argv = g_strv_builder_new();

    g_assert(words[0]);
    switch (systemd ? IO_TRANSIENT_REQUIRED : unit->fallback) {
    case IO_TRANSIENT_REQUIRED:
        add_service(argv, unit, words);
        return g_strv_builder_end(argv);
    case IO_TRANSIENT_CHILD:
        break;
    case IO_TRANSIENT_DETACHED:
        g_strv_builder_add_many(argv, "setsid", "--fork", "env", NULL);
        break;
    case IO_TRANSIENT_SILENT:
        g_strv_builder_add_many(
            argv, "setsid", "--fork", "sh", "-c", "exec env \"$@\" </dev/null >/dev/null 2>&1", "sh", NULL);
        break;
    }
    g_strv_builder_addv(argv, (const char **)words);
    return g_strv_builder_end(argv);
}

GStrv io_transient_command(const IoTransient *unit, const char *const *words)
{
    return io_transient_command_for(unit, words, g_file_test("/run/systemd/system", G_FILE_TEST_IS_DIR));
}
