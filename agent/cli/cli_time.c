/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_time.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"

#define DAY_S 86400

/* Local midnight; summer time makes some days shorter. */
static gint64 day_begin(gint64 time_s, gint days)
{
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(time_s);
    g_autoptr(GDateTime) there = g_date_time_add_days(time, days);
    g_autoptr(GDateTime) midnight = g_date_time_new_local(
        g_date_time_get_year(there), g_date_time_get_month(there), g_date_time_get_day_of_month(there), 0, 0, 0);
    return g_date_time_to_unix(midnight);
}

static gint64 day(gint64 time_s, gint days, gboolean end)
{
    return end ? day_begin(time_s, days + 1) - 1 : day_begin(time_s, days);
}

static gboolean take_word(const char *text, gint64 now_s, gboolean end, gint64 *ret_s)
{
    if (g_str_equal(text, "now"))
        *ret_s = now_s;
    else if (g_str_equal(text, "today"))
        *ret_s = day(now_s, 0, end);
    else if (g_str_equal(text, "yesterday"))
        *ret_s = day(now_s, -1, end);
    else
        return FALSE;
    return TRUE;
}

/* "2d", "-2d", "2 d", "2 days ago", "1h30m": so long ago. */
static gboolean take_ago(const char *text, gint64 now_s, gint64 *ret_s)
{
    static const char *const units[][2] = {{"seconds", "s"}, {"second", "s"}, {"secs", "s"}, {"sec", "s"},
        {"minutes", "m"}, {"minute", "m"}, {"mins", "m"}, {"min", "m"}, {"hours", "h"}, {"hour", "h"}, {"days", "d"},
        {"day", "d"}};
    g_autofree char *plain = g_strdup(*text == '-' ? text + 1 : text);
    gint64 ago_s = 0, weeks = 0;
    char unit[8], rest[2];
    if (g_str_has_suffix(plain, " ago"))
        plain[strlen(plain) - 4] = '\0';
    g_autoptr(GString) spelt = g_string_new(plain);
    for (guint i = 0; i < G_N_ELEMENTS(units); i++)
        g_string_replace(spelt, units[i][0], units[i][1], 0);
    g_string_replace(spelt, " ", "", 0);
    gboolean is_weeks = sscanf(spelt->str, "%3" G_GINT64_FORMAT "%7[a-z]%1s", &weeks, unit, rest) == 2 &&
                        (g_str_equal(unit, "w") || g_str_equal(unit, "week") || g_str_equal(unit, "weeks"));
    if (is_weeks && weeks > 0)
        ago_s = weeks * 7 * DAY_S;
    else if (spelt->str[strspn(spelt->str, "0123456789")] == '\0' || !cli_parse_duration(spelt->str, &ago_s, NULL))
        return FALSE; /* a number alone may be a year as well */
    *ret_s = now_s - ago_s;
    return TRUE;
}

static gboolean take_clock(const char *text, gint64 now_s, gint64 *ret_s)
{
    guint hour = 0, minute = 0, second = 0;
    char rest[2];
    gboolean seconds = strlen(text) > 5;
    int n = seconds ? sscanf(text, "%2u:%2u:%2u%1s", &hour, &minute, &second, rest)
                    : sscanf(text, "%2u:%2u%1s", &hour, &minute, rest);
    if (n != (seconds ? 3 : 2) || hour > 23 || minute > 59 || second > 59)
        return FALSE;
    for (gint days = 0; days >= -1; days--) {
        g_autoptr(GDateTime) date = g_date_time_new_from_unix_local(day_begin(now_s, days));
        g_autoptr(GDateTime) time = g_date_time_new_local(g_date_time_get_year(date), g_date_time_get_month(date),
            g_date_time_get_day_of_month(date), (gint)hour, (gint)minute, second);
        *ret_s = g_date_time_to_unix(time);
        if (*ret_s <= now_s)
            break;
    }
    return TRUE;
}

/* "2026-12-01", with " 03:00", "T03:00:05", and an offset or Z behind. */
static gboolean take_date(const char *text, gboolean end, gint64 *ret_s)
{
    gsize len = strlen(text);
    g_autoptr(GTimeZone) local = g_time_zone_new_local();
    g_autoptr(GString) iso = g_string_new(text);
    if (len < 10 || text[4] != '-' || text[7] != '-' || (len > 10 && text[10] != ' ' && text[10] != 'T'))
        return FALSE;
    if (len == 10)
        g_string_append(iso, "T00:00:00");
    else if (len == 16 || (len > 16 && text[16] != ':'))
        g_string_insert(iso, 16, ":00");
    iso->str[10] = 'T';
    g_autoptr(GDateTime) time = g_date_time_new_from_iso8601(iso->str, local);
    if (!time)
        return FALSE;
    *ret_s = g_date_time_to_unix(time);
    if (len == 10 && end)
        *ret_s = day(*ret_s, 0, TRUE);
    return TRUE;
}

static gboolean take_unix(const char *text, gint64 *ret_s)
{
    guint64 time_s = 0;
    if (*text != '@' || !g_ascii_string_to_unsigned(text + 1, 10, 0, G_MAXUINT32, &time_s, NULL))
        return FALSE;
    *ret_s = (gint64)time_s;
    return TRUE;
}

gboolean cli_parse_time(const char *text, gint64 now_s, gboolean end, gint64 *ret_s, GError **error)
{
    g_autofree char *plain = g_strstrip(g_strdup(text));
    if (take_word(plain, now_s, end, ret_s) || take_unix(plain, ret_s) || take_date(plain, end, ret_s) ||
        take_clock(plain, now_s, ret_s) || take_ago(plain, now_s, ret_s))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
        "\"%s\" is not a valid time; specify how long ago (90m, 2h, 2d) or a date or time (2026-12-01, '2026-12-01 "
        "03:00', 03:00, yesterday)",
        text);
    return FALSE;
}
