/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_quiet.h"

#include <string.h>

#include "agent/core/util/ha_typed.h"

/* Moves *at past the first of @words that it begins with, and past blanks. */
static gboolean skip_word(const char **at, const char *const *words)
{
    for (; *words; words++) {
        gsize len = strlen(*words);
        if (g_ascii_strncasecmp(*at, *words, len) != 0)
            continue;
        *at += len;
        *at += strspn(*at, " \t");
        return TRUE;
    }
    return FALSE;
}

/* At most two digits. */
static gboolean take_two(const char **at, guint *ret_number)
{
    guint number = 0, n = 0;
    for (; n < 2 && g_ascii_isdigit(**at); n++, (*at)++)
        number = number * 10 + (guint)(**at - '0');
    *ret_number = number;
    return n > 0;
}

/* "6", "06:30", "6.30", "0630", "6h30", "10:30 pm", "24:00" */
static gboolean take_minute(const char **at, guint *ret_minute)
{
    static const char *const morning[] = {"am", "a.m.", NULL}, *const evening[] = {"pm", "p.m.", NULL};
    static const char *const clock[] = {"uhr", "h", NULL};
    guint hour, minute = 0;
    if (!take_two(at, &hour))
        return FALSE;
    if (**at && strchr(":.hH", **at) && g_ascii_isdigit((*at)[1]))
        (*at)++;
    if (g_ascii_isdigit(**at)) {
        const char *begin = *at;
        if (!take_two(at, &minute) || *at - begin != 2)
            return FALSE;
    }
    if (g_str_has_prefix(*at, ":00")) /* seconds */
        *at += 3;
    *at += strspn(*at, " \t");
    gboolean am = skip_word(at, morning), pm = !am && skip_word(at, evening);
    if (!am && !pm)
        skip_word(at, clock);
    if (hour > 24 || minute > 59 || (hour == 24 && minute) || ((am || pm) && (hour < 1 || hour > 12)))
        return FALSE;
    hour = am || pm ? hour % 12 + (pm ? 12 : 0) : hour;
    *ret_minute = hour * 60 + minute;
    return TRUE;
}

gboolean ha_quiet_parse(const char *text, HaQuiet *ret_quiet)
{
    static const char *const to[] = {"-", "\xe2\x80\x93", "\xe2\x80\x94", "to", "until", "till", NULL};
    static const char *const next[] = {",", ";", "+", "&", "and", "utc", "gmt", "z", NULL};
    HaQuiet quiet = {0};
    if (!text)
        return FALSE;
    g_autofree char *clean = ha_typed_clean(text);
    const char *at = clean;
    if (g_ascii_strcasecmp(clean, "always") == 0)
        quiet = ha_quiet_always();
    else if (!ha_typed_never(clean))
        do {
            guint from, until;
            if (quiet.n == HA_QUIET_RANGES_MAX || !take_minute(&at, &from) || !skip_word(&at, to) ||
                !take_minute(&at, &until))
                return FALSE;
            quiet.ranges[quiet.n].from_min = from % HA_QUIET_DAY_MIN;
            quiet.ranges[quiet.n++].to_min = until;
            while (skip_word(&at, next))
                ;
        } while (*at);
    *ret_quiet = quiet;
    return TRUE;
}

HaQuiet ha_quiet_always(void)
{
    return (HaQuiet){.n = 1, .ranges = {{0, HA_QUIET_DAY_MIN}}};
}

gboolean ha_quiet_now(const HaQuiet *quiet, gint64 now_s)
{
    guint minute = (guint)(now_s / 60 % HA_QUIET_DAY_MIN);
    for (guint i = 0; i < quiet->n; i++) {
        guint from = quiet->ranges[i].from_min, to = quiet->ranges[i].to_min;
        if (from <= to ? minute >= from && minute < to : minute >= from || minute < to)
            return TRUE;
    }
    return FALSE;
}
