/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_remedy.h"

#include <string.h>

#include "agent/core/util/ha_vm_name.h"
#include "agent/core/util/ha_wording.h"

/* Control characters, which no name contains. */
#define COMMAND "\001"
#define SUBJECT "\002"

HaRemedy ha_remedy(const char *format, ...)
{
    g_autoptr(GString) marked = g_string_new(format);
    g_string_replace(marked, "`", COMMAND, 0);
    g_string_replace(marked, "{}", SUBJECT, 0);
    va_list args;
    va_start(args, format);
    HaRemedy remedy = {g_strdup_vprintf(marked->str, args), FALSE, FALSE};
    va_end(args);
    return remedy;
}

HaRemedy ha_remedy_received(const char *text)
{
    return (HaRemedy){g_strdelimit(g_strdup(text ? text : ""), COMMAND SUBJECT, ' '), TRUE, ha_wording_no_action(text)};
}

HaRemedy ha_remedy_no_action(HaRemedy remedy)
{
    remedy.no_action = TRUE;
    return remedy;
}

HaRemedy ha_remedy_join(HaRemedy first, HaRemedy second)
{
    g_autofree char *a = first.marked, *b = second.marked;
    return (HaRemedy){g_strconcat(a, b, NULL), first.received || second.received, first.no_action};
}

char *ha_remedy_finish(HaRemedy remedy, const char *subject, GPtrArray **ret_commands)
{
    g_autofree char *marked = remedy.marked, *typed = ha_vm_name_typed(subject ? subject : "");
    g_autoptr(GString) text = g_string_new(marked);
    g_string_replace(text, SUBJECT, typed, 0);
    g_auto(GStrv) parts = g_strsplit(text->str, COMMAND, -1); /* words and commands alternate */
    if (ret_commands)
        *ret_commands = remedy.received ? NULL : g_ptr_array_new_with_free_func(g_free);
    for (guint i = 1; ret_commands && *ret_commands && i < g_strv_length(parts); i += 2)
        g_ptr_array_add(*ret_commands, g_strdup(parts[i]));
    return g_strjoinv("'", parts);
}

const char *ha_remedy_split(const char *text, HaSplit at, char **ret_what)
{
    text = text ? text : "";
    const char *mark = at == HA_SPLIT_FIRST ? strstr(text, "; ") : g_strrstr(text, "; ");
    *ret_what = mark ? g_strndup(text, (gsize)(mark - text)) : g_strdup(text);
    return mark ? mark + 2 : "";
}
