/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_text.h"

#include <string.h>

#define BOM "\xef\xbb\xbf"

/* UTF-16 has no other sign when the mark is missing, and XML begins with "<". */
static const char *wide_encoding(const char *data, gsize len, gsize *ret_skip)
{
    static const struct {
        const char *begins, *encoding;
        gsize skip;
    } rows[] = {
        {"\xff\xfe", "UTF-16LE", 2}, {"\xfe\xff", "UTF-16BE", 2}, {"<\0", "UTF-16LE", 0}, {"\0<", "UTF-16BE", 0}};

    for (gsize i = 0; len >= 2 && i < G_N_ELEMENTS(rows); i++) {
        if (memcmp(data, rows[i].begins, 2) == 0) {
            *ret_skip = rows[i].skip;
            return rows[i].encoding;
        }
    }
    return NULL;
}

/* The XML declaration at the front of @text. Returns: its length, 0 when there is none; @ret_encoding: nullable. */
static gsize declaration(const char *text, gsize len, char **ret_encoding)
{
    const char *end = len > 6 && strncmp(text, "<?xml ", 6) == 0 ? g_strstr_len(text, (gssize)len, "?>") : NULL;

    *ret_encoding = NULL;
    if (end == NULL)
        return 0;
    const char *word = g_strstr_len(text, end - text, "encoding");
    const char *open = word ? word + strlen("encoding") : NULL;
    while (open && open < end && *open != '"' && *open != '\'')
        open++;
    const char *close = open && open < end ? memchr(open + 1, *open, (gsize)(end - open - 1)) : NULL;
    if (close)
        *ret_encoding = g_strndup(open + 1, (gsize)(close - open) - 1);
    return (gsize)(end - text) + 2;
}

static char *not_utf8(const char *text, gsize len)
{
    const char *bad = text;
    guint line = 1;

    g_utf8_validate_len(text, len, &bad);
    for (const char *c = text; c < bad; c++)
        line += *c == '\n';
    return g_strdup_printf("is not valid UTF-8: line %u has the byte 0x%02X; save it as UTF-8, or declare its encoding "
                           "in its first line, as in <?xml version='1.0' encoding='ISO-8859-1'?>",
        line, (guint)(guchar)*bad);
}

static GBytes *convert(const char *text, gsize len, const char *encoding, char **ret_why)
{
    g_autoptr(GError) error = NULL;
    gsize new_len = 0;
    g_autofree char *new = g_convert(text, (gssize)len, "UTF-8", encoding, NULL, &new_len, &error);
    g_autofree char *declared = NULL;

    if (new == NULL || !g_utf8_validate_len(new, new_len, NULL)) {
        *ret_why = g_strdup_printf("cannot be read in its declared encoding %.32s: %s; save it as UTF-8", encoding,
            error ? error->message : "the result is not valid text");
        return NULL;
    }
    gsize skip = declaration(new, new_len, &declared); /* it would name the old encoding */
    return g_bytes_new(new + skip, new_len - skip);
}

/* Is the declaration wrong of text that is UTF-8? An editor may have changed the one alone. */
static gboolean is_stale(const char *encoding, const char *text, gsize len)
{
    gboolean plain = TRUE;

    if (encoding == NULL || g_ascii_strcasecmp(encoding, "UTF-8") == 0)
        return FALSE;
    for (gsize i = 0; i < len && plain; i++)
        plain = (guchar)text[i] < 0x80;
    return !plain || g_ascii_strncasecmp(encoding, "UTF-", 4) == 0 || g_ascii_strncasecmp(encoding, "UCS-", 4) == 0;
}

GBytes *io_definition_text(const char *data, gsize len, char **ret_why)
{
    gsize skip = 0;
    const char *wide = wide_encoding(data, len, &skip);
    g_autofree char *encoding = NULL;

    if (wide)
        return convert(data + skip, len - skip, wide, ret_why);
    if (len >= strlen(BOM) && memcmp(data, BOM, strlen(BOM)) == 0)
        skip = strlen(BOM);
    while (skip < len && g_ascii_isspace(data[skip]))
        skip++;
    const char *text = data + skip;
    gsize text_len = len - skip, declared = declaration(text, text_len, &encoding);
    if (g_utf8_validate_len(text, text_len, NULL)) {
        gsize cut = is_stale(encoding, text, text_len) ? declared : 0;
        return g_bytes_new(text + cut, text_len - cut);
    }
    if (encoding && g_ascii_strcasecmp(encoding, "UTF-8") != 0)
        return convert(text, text_len, encoding, ret_why);
    *ret_why = not_utf8(text, text_len);
    return NULL;
}
