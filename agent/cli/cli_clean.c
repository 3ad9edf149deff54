/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_screen.h"

#include <string.h>

char *cli_format_clean(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *clean = g_string_new(NULL);
    gboolean made = FALSE; /* the last blank stands for what was there */
    for (const char *at = valid; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        gboolean control = g_unichar_iscntrl(c), blank = clean->len > 0 && clean->str[clean->len - 1] == ' ';
        if (control && clean->len > 0 && !blank)
            g_string_append_c(clean, ' ');
        else if (cli_screen_turns(c))
            g_string_append_printf(clean, "<U+%04X>", c);
        else if (!control && !(made && c == ' '))
            g_string_append_unichar(clean, c);
        made = control || (made && c == ' ');
    }
    while (clean->len > 0 && clean->str[clean->len - 1] == ' ')
        g_string_truncate(clean, clean->len - 1);
    return g_string_free(clean, FALSE);
}

char *cli_format_lines(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        gsize blanks = strspn(lines[i], " ");
        g_autofree char *line = lines[i], *clean = cli_format_clean(line + blanks);
        lines[i] = g_strdup_printf("%*s%s", (int)blanks, "", clean);
    }
    return g_strjoinv("\n", lines);
}
