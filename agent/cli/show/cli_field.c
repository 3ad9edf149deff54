/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_show.h"

#include "agent/cli/cli_format.h"

char *cli_show_wrap(const CliStyle *style, const char *text, guint indent)
{
    g_autofree char *clean = cli_format_clean(text);
    return cli_format_wrap(clean, indent, indent, style->width);
}

void cli_show_field_at(const CliStyle *style, GString *out, guint column, const char *name, const char *value)
{
    if (!value)
        return;
    g_autofree char *clean = cli_show_wrap(style, value, column);
    cli_style_append(style, out, CLI_BOLD, "%-*s", (int)column - 1, name);
    g_string_append_printf(out, " %s\n", clean);
}

void cli_show_field(const CliStyle *style, GString *out, const char *name, const char *value)
{
    cli_show_field_at(style, out, 14, name, value);
}
