/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_probe.h"

#include <string.h>

/* It stands in the CIB between blanks, and in a request's first line. */
static gboolean is_plain(const char *text)
{
    if (!*text || strlen(text) > HA_PROBE_BYTES_MAX)
        return FALSE;
    for (const char *p = text; *p; p++)
        if (!g_ascii_isgraph(*p) || strchr(",\"'<>\\", *p))
            return FALSE;
    return TRUE;
}

/* "[ADDRESS:]PORT", without the path. */
static gboolean read_place(const char *text, HaProbe *probe)
{
    const char *colon = strrchr(text, ':'), *digits = colon ? colon + 1 : text;
    gsize len = colon ? (gsize)(colon - text) : 0;
    gboolean bracketed = len > 2 && text[0] == '[' && text[len - 1] == ']';
    guint64 port = 0;
    if (!g_ascii_string_to_unsigned(digits, 10, 1, G_MAXUINT16, &port, NULL) || (colon && !len) ||
        (!bracketed && colon && colon != strchr(text, ':')))
        return FALSE;
    probe->port = (guint16)port;
    probe->address = !len ? NULL : bracketed ? g_strndup(text + 1, len - 2) : g_strndup(text, len);
    return TRUE;
}

static gboolean read_network(const char *text, HaProbe *probe)
{
    gboolean http = g_str_has_prefix(text, "http:");
    const char *rest = text + strlen(http ? "http:" : "tcp:"), *slash = http ? strchr(rest, '/') : NULL;
    g_autofree char *place = slash ? g_strndup(rest, (gsize)(slash - rest)) : g_strdup(rest);
    if (!read_place(place, probe))
        return FALSE;
    probe->kind = http ? HA_PROBE_HTTP : HA_PROBE_TCP;
    probe->path = http ? g_strdup(slash ? slash : "/") : NULL;
    return TRUE;
}

gboolean ha_probe_parse(const char *text, HaProbe *ret_probe)
{
    HaProbe probe = {0};
    gboolean ok = text && is_plain(text);
    if (ok && strcmp(text, "panic") == 0)
        probe.kind = HA_PROBE_PANIC;
    else if (ok && (g_str_has_prefix(text, "tcp:") || g_str_has_prefix(text, "http:")))
        ok = read_network(text, &probe);
    else
        ok = ok && strcmp(text, "agent") == 0;
    if (ok)
        *ret_probe = probe;
    return ok;
}

void ha_probe_clear(HaProbe *probe)
{
    g_clear_pointer(&probe->address, g_free);
    g_clear_pointer(&probe->path, g_free);
}

gboolean ha_probe_check(const char *text)
{
    g_auto(HaProbe) probe = {0};
    return ha_probe_parse(text, &probe);
}

gboolean ha_probe_is_network(const char *text)
{
    return g_str_has_prefix(text, "tcp:") || g_str_has_prefix(text, "http:");
}
