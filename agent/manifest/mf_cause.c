/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/manifest/mf_cause.h"

#include <string.h>

/* ---- a character that begins nothing ---- */

static const char *at_mark(GStrv lines, MfMark mark)
{
    const char *at = mark.line <= g_strv_length(lines) ? lines[mark.line - 1] : "";
    for (guint column = 1; *at && column < mark.column; column++)
        at = g_utf8_next_char(at);
    return at;
}

static const char *bad_character(const char *at)
{
    if (*at == '\t')
        return "found a tab, which YAML does not allow here; use spaces instead";
    return *at == '`'
               ? "found a \"`\", perhaps copied from a Markdown page; remove the line, or put the value in quotes"
               : NULL;
}

/* ---- "tier:1" ---- */

char *mf_cause_unspaced(const char *text)
{
    gsize key = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-");
    const char *value = text + key + 1;
    if (key == 0 || text[key] != ':' || !*value || *value == ' ' || *value == '/') /* of an address */
        return NULL;
    return g_strdup_printf(
        "missing space after the colon; write \"%.*s: %.*s\"", (int)key, text, (int)strcspn(value, " ,}\n\r"), value);
}

/* ---- lines ---- */

static gsize indent_of(const char *line)
{
    return strspn(line, " ");
}

/* Neither empty nor a comment. */
static gboolean has_content(const char *line)
{
    const char *at = line + indent_of(line);
    return *at && *at != '#' && *at != '\r';
}

/* Returns: the index of the last line with content before @line; -1: there is none. */
static gint line_before(GStrv lines, guint line)
{
    for (gint i = (gint)line - 1; i >= 0; i--)
        if (has_content(lines[i]))
            return i;
    return -1;
}

/* "db:", "xml: |": what follows may lie deeper. */
static gboolean opens(const char *line)
{
    g_autofree char *text = g_strdup(line);
    char *comment = strstr(text, " #");
    if (comment)
        *comment = '\0';
    g_strchomp(text);
    gsize len = strlen(text);
    return len > 0 && strchr(":|>-+", text[len - 1]);
}

/* Where the keys begin that the line @line, which lies at @indent, ends or goes on. Returns: a column from 0; -1: it
 * begins in one of theirs. */
static gint column_around(GStrv lines, guint line, gsize indent)
{
    g_autoptr(GArray) columns = g_array_new(FALSE, FALSE, sizeof(gsize)); /* of the mappings around the present line */
    gint left = -1;
    for (guint i = 0; i <= line; i++) {
        gsize own = i == line ? indent : indent_of(lines[i]);
        if (!has_content(lines[i]))
            continue;
        left = -1;
        while (columns->len && g_array_index(columns, gsize, columns->len - 1) > own) {
            left = (gint)g_array_index(columns, gsize, columns->len - 1);
            g_array_set_size(columns, columns->len - 1);
        }
        if (columns->len && g_array_index(columns, gsize, columns->len - 1) == own)
            left = -1;
        else
            g_array_append_val(columns, own);
    }
    return left;
}

static char *other_indent(GStrv lines, guint line)
{
    gsize indent = indent_of(lines[line]);
    gint before = line_before(lines, line);
    if (before < 0)
        return NULL;
    if (indent > indent_of(lines[before]) && !opens(lines[before]))
        return g_strdup_printf("unexpected indentation: this line is indented by %u, but the previous line, indented "
                               "by %u, already has a value; indent all keys of one level equally",
            (guint)indent, (guint)indent_of(lines[before]));
    gint around = column_around(lines, line, indent);
    return around < 0 ? NULL
                      : g_strdup_printf("inconsistent indentation: this line is indented by %u, but the block that it "
                                        "continues by %d; indent all keys of one level equally",
                            (guint)indent, around);
}

char *mf_cause_find(const char *text, gsize len, MfMark *mark)
{
    g_autofree char *copy = g_strndup(text, len);
    g_auto(GStrv) lines = g_strsplit(copy, "\n", -1);
    const char *character = bad_character(at_mark(lines, *mark));
    if (character)
        return g_strdup(character);
    guint n = g_strv_length(lines), line = MIN(mark->line, n) - 1;
    while (line > 0 && !has_content(lines[line])) /* it gives up at the end of the text, or before the next key */
        line--;
    gint suspects[] = {line_before(lines, line), (gint)line};
    for (guint i = 0; i < G_N_ELEMENTS(suspects); i++) {
        const char *at = suspects[i] < 0 ? "" : lines[suspects[i]] + indent_of(lines[suspects[i]]);
        char *cause = mf_cause_unspaced(at + (g_str_has_prefix(at, "- ") ? 2 : 0));
        if (!cause)
            continue;
        *mark = (MfMark){(guint)suspects[i] + 1, (guint)indent_of(lines[suspects[i]]) + 1};
        return cause;
    }
    char *cause = other_indent(lines, line);
    if (cause)
        *mark = (MfMark){line + 1, (guint)indent_of(lines[line]) + 1};
    return cause;
}
