/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_window.h"

#include <string.h>

#include "agent/core/util/ha_typed.h"

#define DAYS 7u
#define EVERY_DAY ((1u << DAYS) - 1u)
#define WEEK_MIN (DAYS * HA_QUIET_DAY_MIN)
#define EPOCH_DAY 3u /* 1 January 1970 was a Thursday */

/* ---- reading ---- */

static const char *const names[DAYS] = {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};

/* Moves *at past a day's name. */
static gboolean take_day(const char **at, guint *ret_day)
{
    gsize len = 0;
    while (g_ascii_isalpha((*at)[len]))
        len++;
    for (guint day = 0; len >= 3 && day < DAYS; day++)
        if (len <= strlen(names[day]) && g_ascii_strncasecmp(*at, names[day], len) == 0) {
            *at += len;
            *ret_day = day;
            return TRUE;
        }
    return FALSE;
}

/* "sat", "mon-fri". */
static gboolean take_days(const char **at, guint *days)
{
    guint first, last;
    if (!take_day(at, &first))
        return FALSE;
    last = first;
    if (**at == '-') {
        (*at)++;
        if (!take_day(at, &last))
            return FALSE;
    }
    for (guint day = first; *days |= 1u << day, day != last;)
        day = (day + 1) % DAYS;
    *at += strspn(*at, " \t,");
    return TRUE;
}

static gboolean take_part(const char *text, HaWindow *window)
{
    guint days = 0;
    text += strspn(text, " \t");
    while (g_ascii_isalpha(*text))
        if (!take_days(&text, &days))
            return FALSE;
    HaQuiet hours;
    if (window->n == HA_WINDOW_PARTS_MAX || !ha_quiet_parse(*text ? text : "0:00-24:00", &hours) || !hours.n)
        return FALSE;
    window->parts[window->n].days = days ? days : EVERY_DAY;
    window->parts[window->n++].hours = hours;
    return TRUE;
}

/* The last word, cut off. */
static void take_zone(char *text, HaWindow *window)
{
    g_strchomp(text);
    char *word = text + strlen(text);
    while (word > text && !strchr(" \t;,", word[-1]))
        word--;
    if (!ha_zone_is_name(word))
        return;
    memcpy(window->zone_name, word, strlen(word) + 1);
    *word = '\0';
    g_strchomp(text);
}

gboolean ha_window_parse(const char *text, HaWindow *ret_window)
{
    g_autofree char *clean = text ? ha_typed_clean(text) : NULL;
    HaWindow window = {0};
    if (!clean)
        return FALSE;
    take_zone(clean, &window);
    g_auto(GStrv) parts = g_strsplit(clean, ";", -1);
    for (guint i = 0; parts[i] && !ha_typed_never(clean); i++)
        if (*g_strstrip(parts[i]) && !take_part(parts[i], &window))
            return FALSE;
    *ret_window = window;
    return TRUE;
}

/* ---- the week ---- */

static guint minute_of_week(const HaZone *zone, gint64 at_s)
{
    gint64 local_s = ha_zone_local_s(zone, at_s), days = local_s / 86400;
    return (guint)((days + EPOCH_DAY) % DAYS) * HA_QUIET_DAY_MIN + (guint)(local_s / 60 % HA_QUIET_DAY_MIN);
}

/* Hours that pass midnight belong to the day on which they begin. */
static gboolean is_open(const HaWindow *window, guint minute)
{
    guint day = minute / HA_QUIET_DAY_MIN, of_day = minute % HA_QUIET_DAY_MIN;
    guint today = 1u << day, yesterday = 1u << (day + DAYS - 1) % DAYS;
    for (guint i = 0; i < window->n; i++)
        for (guint j = 0; j < window->parts[i].hours.n; j++) {
            guint from = window->parts[i].hours.ranges[j].from_min, to = window->parts[i].hours.ranges[j].to_min;
            gboolean passes = from > to, begun = of_day >= from && (passes || of_day < to);
            if ((begun && (window->parts[i].days & today)) ||
                (passes && of_day < to && (window->parts[i].days & yesterday)))
                return TRUE;
        }
    return FALSE;
}

static gboolean lacks_zone(const HaWindow *window)
{
    return *window->zone_name && !window->zone;
}

char *ha_window_lacks_zone(const HaWindow *window)
{
    return lacks_zone(window) ? g_strdup_printf("time zone %s is unknown on the leader; run 'timedatectl "
                                                "list-timezones' on the leader to list the valid zones",
                                    window->zone_name)
                              : NULL;
}

/* Minute by minute, since hours are skipped and repeated when clocks are changed. */
gint64 ha_window_left_s(const HaWindow *window, gint64 now_s)
{
    guint n = 0;
    while (n < WEEK_MIN && !lacks_zone(window) && is_open(window, minute_of_week(window->zone, now_s + (gint64)n * 60)))
        n++;
    return n ? (gint64)n * 60 - now_s % 60 : 0;
}

gint64 ha_window_next_s(const HaWindow *window, gint64 now_s, gint64 length_s)
{
    gint64 at_s = now_s;
    for (guint n = 0; n <= WEEK_MIN; n++) {
        gint64 left_s = ha_window_left_s(window, at_s);
        if (left_s && left_s >= length_s)
            return at_s;
        at_s += left_s ? left_s : 60 - at_s % 60;
        if (at_s > now_s + 2 * (gint64)WEEK_MIN * 60)
            return 0;
    }
    return 0;
}

static char *time_text(const HaZone *zone, gint64 at_s)
{
    guint minute = minute_of_week(zone, at_s), of_day = minute % HA_QUIET_DAY_MIN;
    return g_strdup_printf(
        "%.3s %02u:%02u %s", names[minute / HA_QUIET_DAY_MIN], of_day / 60, of_day % 60, zone ? zone->name : "UTC");
}

char *ha_window_text(const HaWindow *window, gint64 at_s)
{
    g_autofree char *utc = time_text(NULL, at_s), *local = window->zone ? time_text(window->zone, at_s) : NULL;
    return local ? g_strdup_printf("%s, which is %s", local, utc) : g_steal_pointer(&utc);
}
