/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_excerpt.h"

#include <string.h>
#include <time.h>

#define AHEAD_MAX_S 86400 /* a time further in the future is last year's */

static const char *next_line(const char *line)
{
    const char *end = strchr(line, '\n');
    return end ? end + 1 : line + strlen(line);
}

/* strptime's month names would depend on the locale. Returns: Unix time; -1 if the line begins otherwise. */
static gint64 time_of(const char *line, gint64 now_s)
{
    static const char months[][5] = {
        "Jan ", "Feb ", "Mar ", "Apr ", "May ", "Jun ", "Jul ", "Aug ", "Sep ", "Oct ", "Nov ", "Dec "};
    const time_t now = (time_t)now_s;
    struct tm today, stamp = {.tm_isdst = -1};
    while (stamp.tm_mon < 12 && strncmp(line, months[stamp.tm_mon], 4) != 0)
        stamp.tm_mon++;
    if (stamp.tm_mon == 12 || !strptime(line + 4, "%d %T", &stamp) || !localtime_r(&now, &today))
        return -1;
    stamp.tm_year = today.tm_year;
    struct tm year_before = stamp;
    year_before.tm_year--;
    gint64 time_s = mktime(&stamp);
    return time_s > now_s + AHEAD_MAX_S ? mktime(&year_before) : time_s;
}

const char *cli_excerpt_since(const char *log, gint64 since_s, gint64 now_s)
{
    gboolean dated = FALSE;
    const char *line = log;
    for (; *line; line = next_line(line)) {
        gint64 time_s = time_of(line, now_s);
        if (time_s >= since_s)
            return line;
        dated |= time_s >= 0;
    }
    return dated ? line : log;
}

const char *cli_excerpt_tail(const char *log, gsize bytes_max)
{
    gsize len = strlen(log);
    return len < bytes_max ? log : next_line(log + len - bytes_max);
}

static char *matches_of(const char *pattern, const char *text)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW | G_REGEX_MULTILINE | G_REGEX_NEWLINE_LF, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    GString *out = g_string_new(NULL);
    for (g_regex_match(regex, text, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_autofree char *line = g_match_info_fetch(match, 0);
        g_string_append_printf(out, "%s\n", g_strchomp(line));
    }
    return g_string_free(out, FALSE);
}

/* An argument can span lines, so the command line's end cannot be recognized. The same directory can also hold logs
 * of the guests' consoles. */
char *cli_excerpt_qemu(const char *log)
{
    return matches_of("^(?:[\\d-]{10} [\\d:.]{12}\\+0000: |[\\d-]{10}T[\\d:.]{15}Z |qemu[\\w-]*: |KVM[: ]).*", log);
}

char *cli_excerpt_settings(const char *conf)
{
    return matches_of("^[ \\t]*[^#;\\s][^#\\n]*", conf);
}
