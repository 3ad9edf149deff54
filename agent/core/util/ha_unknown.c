/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_unknown.h"

#include "agent/core/util/ha_nearest.h"

#include <string.h>

static const char *hidden_word(gunichar c)
{
    switch (c) {
    case 0x00A0:
    case 0x202F:
        return "a no-break space";
    case 0x200B:
        return "a zero-width space";
    case 0xFEFF:
        return "a byte-order mark";
    case 0x00AD:
        return "a soft hyphen";
    default:
        if (c != ' ' && g_unichar_isspace(c))
            return "a non-standard space character";
        return g_unichar_type(c) == G_UNICODE_FORMAT ? "an invisible character" : NULL;
    }
}

char *ha_unknown_hidden(const char *name)
{
    for (const char *at = name; *at; at = g_utf8_next_char(at)) {
        const char *word = hidden_word(g_utf8_get_char(at));
        if (word)
            return g_strdup_printf("%s (U+%04X)", word, g_utf8_get_char(at));
    }
    return NULL;
}

/* As a reader has it. Returns: (transfer full). */
static char *seen(const char *name)
{
    GString *text = g_string_new(NULL);
    for (const char *at = name; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (g_unichar_isspace(c))
            g_string_append_c(text, ' ');
        else if (!hidden_word(c))
            g_string_append_unichar(text, c);
    }
    return g_strstrip(g_string_free(text, FALSE));
}

/* "web3" is another VM than web1, and no slip. Returns: (transfer full). */
static char *without_digits(const char *name)
{
    GString *text = g_string_new(NULL);
    for (; *name; name++)
        if (!g_ascii_isdigit(*name))
            g_string_append_c(text, *name);
    return g_string_free(text, FALSE);
}

static gboolean is_slip(const char *typed, const char *near)
{
    g_autofree char *a = without_digits(typed), *b = without_digits(near);
    return strcmp(a, b) != 0 && strlen(typed) > 3 * ha_word_distance(typed, near); /* "db" is not nearly "web" */
}

const char *ha_unknown_meant(const char *typed, const GPtrArray *names)
{
    g_autofree char *read = seen(typed);
    g_autoptr(GPtrArray) words = g_ptr_array_new();
    for (guint i = 0; i < names->len; i++) {
        g_autofree char *own = seen(names->pdata[i]);
        if (strcmp(own, read) == 0 && strcmp(names->pdata[i], typed) != 0)
            return names->pdata[i];
        g_ptr_array_add(words, names->pdata[i]);
    }
    g_ptr_array_add(words, NULL);
    const char *near = ha_nearest(typed, (const char *const *)words->pdata);
    return near && is_slip(typed, near) ? near : NULL;
}

GPtrArray *ha_unknown_names(const GPtrArray *named)
{
    GPtrArray *names = g_ptr_array_sized_new(named->len);
    for (guint i = 0; i < named->len; i++)
        g_ptr_array_add(names, *(char **)named->pdata[i]);
    return names;
}

char *ha_unknown_text(const char *kind, const char *list, const char *typed, const GPtrArray *names)
{
    const char *meant = ha_unknown_meant(typed, names);
    g_autofree char *hidden = ha_unknown_hidden(typed);
    return g_strdup_printf("no %s named %s%s%s; %s%s%s 'hactl %s list' to see the %ss", kind, typed,
        hidden ? ", which contains " : "", hidden ? hidden : "", meant ? "did you mean " : "", meant ? meant : "",
        meant ? "? Run" : "run", list, kind);
}
