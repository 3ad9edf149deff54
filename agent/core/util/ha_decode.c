/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_decode.h"

#include <string.h>

typedef enum { BYTES, LITTLE_ENDIAN_16, BIG_ENDIAN_16 } Encoding;

/* @ret_mark: bytes in front of the text. */
static Encoding encoding_of(const char *data, gsize len, gsize *ret_mark)
{
    *ret_mark = 2;
    if (len >= 2 && memcmp(data, "\xff\xfe", 2) == 0)
        return LITTLE_ENDIAN_16;
    if (len >= 2 && memcmp(data, "\xfe\xff", 2) == 0)
        return BIG_ENDIAN_16;
    *ret_mark = len >= 3 && memcmp(data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    if (len >= 2 && data[0] && !data[1])
        return LITTLE_ENDIAN_16;
    if (len >= 2 && !data[0] && data[1])
        return BIG_ENDIAN_16;
    return BYTES;
}

static gunichar unit_at(const char *data, Encoding encoding)
{
    const guint8 *bytes = (const guint8 *)data;
    return encoding == LITTLE_ENDIAN_16 ? (gunichar)(bytes[0] | bytes[1] << 8) : (gunichar)(bytes[0] << 8 | bytes[1]);
}

static void append_letter(GString *text, gunichar letter)
{
    guint more = letter < 0x80 ? 0 : letter < 0x800 ? 1 : letter < 0x10000 ? 2 : 3;
    static const guint8 heads[] = {0, 0xc0, 0xe0, 0xf0};
    g_string_append_c(text, (char)(heads[more] | letter >> 6 * more));
    while (more--)
        g_string_append_c(text, (char)(0x80 | (letter >> 6 * more & 0x3f)));
}

/* Returns: NULL when @data is no UTF-16. */
static GString *from_16(const char *data, gsize len, Encoding encoding)
{
    GString *text = g_string_new(NULL);
    for (gsize at = 0; at + 1 < len; at += 2) {
        gunichar unit = unit_at(data + at, encoding);
        if (unit >= 0xd800 && unit < 0xdc00 && at + 3 < len) {
            at += 2;
            gunichar low = unit_at(data + at, encoding);
            unit = low >= 0xdc00 && low < 0xe000 ? 0x10000 + ((unit - 0xd800) << 10) + (low - 0xdc00) : 0xd800;
        }
        if (unit >= 0xd800 && unit < 0xe000) {
            g_string_free(text, TRUE);
            return NULL;
        }
        append_letter(text, unit);
    }
    return text;
}

char *ha_decode(const char *data, gsize len, gsize *ret_len)
{
    gsize mark = 0;
    Encoding encoding = encoding_of(data, len, &mark);
    GString *text = encoding == BYTES || len % 2 ? NULL : from_16(data + mark, len - mark, encoding);
    if (!text) {
        text = g_string_new(NULL);
        gsize skipped = encoding == BYTES ? mark : 0;
        if (len > skipped)
            g_string_append_len(text, data + skipped, (gssize)(len - skipped));
    }
    *ret_len = text->len;
    return g_string_free(text, FALSE);
}
