/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_subnet.h"

#include <string.h>

/* ---- addresses: the core calls no resolver, and none of libc's readers of addresses is needed for two forms ---- */

typedef struct {
    guint8 bytes[16];
    guint n; /* 4, 16 */
} Address;

static gboolean read_part(const char *text, guint base, guint64 max, guint64 *ret_value)
{
    return *text && strlen(text) <= 4 && g_ascii_string_to_unsigned(text, base, 0, max, ret_value, NULL);
}

static gboolean read_v4(const char *text, guint8 *ret_bytes)
{
    g_auto(GStrv) parts = g_strsplit(text, ".", 5);
    guint64 value = 0;

    if (g_strv_length(parts) != 4)
        return FALSE;
    for (guint i = 0; i < 4; i++) {
        if (!read_part(parts[i], 10, 255, &value))
            return FALSE;
        ret_bytes[i] = (guint8)value;
    }
    return TRUE;
}

/* @text: "" or groups between colons. Returns: how many bytes; -1: it is malformed, or too long. */
static int read_groups(const char *text, guint8 *ret_bytes)
{
    g_auto(GStrv) parts = g_strsplit(text, ":", 9);
    guint n = g_strv_length(parts);
    guint64 value = 0;

    if (n > 8)
        return -1;
    for (guint i = 0; i < n; i++) {
        if (!read_part(parts[i], 16, 0xffff, &value))
            return -1;
        ret_bytes[2 * i] = (guint8)(value >> 8);
        ret_bytes[2 * i + 1] = (guint8)(value & 0xff);
    }
    return (int)(2 * n);
}

static gboolean read_v6(const char *text, guint8 *ret_bytes)
{
    const char *gap = strstr(text, "::");
    g_autofree char *head = gap ? g_strndup(text, (gsize)(gap - text)) : g_strdup(text);
    guint8 tail[16] = {0};
    int before = read_groups(head, ret_bytes);
    int after = gap ? read_groups(gap + 2, tail) : 0;

    if (before < 0 || after < 0 || (gap ? before + after > 14 : before != 16))
        return FALSE;
    memset(ret_bytes + before, 0, (gsize)(16 - before));
    memcpy(ret_bytes + 16 - after, tail, (gsize)after);
    return TRUE;
}

static gboolean read_address(const char *text, Address *ret_address)
{
    ret_address->n = strchr(text, ':') ? 16 : 4;
    return ret_address->n == 16 ? read_v6(text, ret_address->bytes) : read_v4(text, ret_address->bytes);
}

/* ---- the two forms ---- */

static gboolean read_subnet(const char *text, Address *ret_address, guint *ret_bits)
{
    g_auto(GStrv) parts = g_strsplit(text, "/", 3);
    guint64 bits = 0;

    if (g_strv_length(parts) != 2 || !read_address(parts[0], ret_address) ||
        !read_part(parts[1], 10, ret_address->n * 8, &bits))
        return FALSE;
    *ret_bits = (guint)bits;
    return bits > 0;
}

static gboolean is_card(const char *text)
{
    return *text && strlen(text) <= HA_SUBNET_CARD_MAX && strpbrk(text, "/: \t") == NULL && strcmp(text, ".") != 0 &&
           strcmp(text, "..") != 0;
}

gboolean ha_subnet_fits(const char *text)
{
    Address address;
    guint bits = 0;

    return strchr(text, '/') ? read_subnet(text, &address, &bits) : is_card(text) && !read_address(text, &address);
}

static gboolean same_bits(const Address *a, const Address *b, guint bits)
{
    guint whole = bits / 8, rest = bits % 8;
    guint8 mask = (guint8)(0xff00 >> rest);

    return a->n == b->n && memcmp(a->bytes, b->bytes, whole) == 0 &&
           (rest == 0 || ((a->bytes[whole] ^ b->bytes[whole]) & mask) == 0);
}

gboolean ha_subnet_has(const char *subnet, const char *card, const char *address)
{
    g_autofree char *plain = g_strndup(address, strcspn(address, "%"));
    Address network, one;
    guint bits = 0;

    if (!strchr(subnet, '/'))
        return strcmp(subnet, card) == 0;
    return read_subnet(subnet, &network, &bits) && read_address(plain, &one) && same_bits(&network, &one, bits);
}
