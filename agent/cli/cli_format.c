/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_format.h"

#include "agent/cli/cli_error.h"

#include <string.h>

#define DAY_S (24 * 3600)
#define MIB_MAX (64ull * 1024 * 1024) /* 64 TiB: more than QEMU takes */

static char *scaled(double value, const char *const *units, guint n_units)
{
    guint unit = 0;
    while (value >= 1024 && unit + 1 < n_units) {
        value /= 1024;
        unit++;
    }
    return unit == 0 || value >= 10 ? g_strdup_printf("%.0f %s", value, units[unit])
                                    : g_strdup_printf("%.1f %s", value, units[unit]);
}

char *cli_format_mib(guint64 mib)
{
    static const char *const units[] = {"MiB", "GiB", "TiB", "PiB"};
    return scaled((double)mib, units, G_N_ELEMENTS(units));
}

char *cli_format_rate(guint64 bytes_per_s)
{
    static const char *const units[] = {"B/s", "KiB/s", "MiB/s", "GiB/s"};
    return scaled((double)bytes_per_s, units, G_N_ELEMENTS(units));
}

char *cli_format_permille(guint32 permille)
{
    if (permille == 0 || permille >= 100)
        return g_strdup_printf("%u %%", (permille + 5) / 10);
    return g_strdup_printf("%u.%u %%", permille / 10, permille % 10);
}

char *cli_format_duration(gint64 ms)
{
    ms = MAX(ms, 0);
    guint64 s = (guint64)ms / 1000;
    if (ms < 10000)
        return g_strdup_printf("%u.%u s", (guint)s, (guint)(ms % 1000) / 100);
    if (s < 60)
        return g_strdup_printf("%u s", (guint)s);
    if (s < 3600)
        return g_strdup_printf("%u min %02u s", (guint)(s / 60), (guint)(s % 60));
    if (s < DAY_S)
        return g_strdup_printf("%u h %02u min", (guint)(s / 3600), (guint)(s / 60 % 60));
    return g_strdup_printf("%" G_GUINT64_FORMAT " d %02u h", s / DAY_S, (guint)(s / 3600 % 24));
}

char *cli_format_clock(gint64 time_s, gint64 now_s)
{
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(time_s);
    if (!time)
        return g_strdup_printf("@%" G_GINT64_FORMAT, time_s);
    gboolean near = time_s <= now_s + DAY_S && now_s - time_s < DAY_S;
    return g_date_time_format(time, near ? "%H:%M:%S" : "%Y-%m-%d %H:%M:%S");
}

guint32 cli_format_share(guint64 done, guint64 total)
{
    return total == 0 ? 0 : done >= total ? 1000 : (guint32)((double)done / (double)total * 1000);
}

char *cli_format_bar(guint32 permille, guint cells, gboolean utf8)
{
    guint full = MIN(permille, 1000) * cells / 1000;
    GString *bar = g_string_new("[");
    for (guint i = 0; i < cells; i++)
        g_string_append(bar, i < full ? (utf8 ? "█" : "#") : (utf8 ? "·" : "-"));
    g_string_append_c(bar, ']');
    return g_string_free(bar, FALSE);
}

static guint columns_of(gunichar c)
{
    return g_unichar_iszerowidth(c) ? 0 : g_unichar_iswide(c) ? 2 : 1;
}

guint cli_format_width(const char *text)
{
    guint width = 0;
    for (const char *at = text; *at; at = g_utf8_next_char(at))
        width += columns_of(g_utf8_get_char(at));
    return width;
}

char *cli_format_fit(const char *text, guint columns)
{
    if (columns == 0 || cli_format_width(text) <= columns)
        return g_strdup(text);
    guint width = 0;
    const char *at = text;
    while (width + columns_of(g_utf8_get_char(at)) < columns) {
        width += columns_of(g_utf8_get_char(at));
        at = g_utf8_next_char(at);
    }
    return g_strdup_printf("%.*s~", (int)(at - text), text);
}

char *cli_format_wrap(const char *text, guint column, guint indent, guint columns)
{
    if (columns == 0)
        return g_strdup(text);
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    GString *out = g_string_new(words[0]);
    guint at = column + (words[0] ? cli_format_width(words[0]) : 0);
    for (guint i = 1; words[0] && words[i]; i++) {
        guint width = cli_format_width(words[i]);
        gboolean breaks = at + 1 + width > columns;
        if (breaks)
            g_string_append_printf(out, "\n%*s%s", (int)indent, "", words[i]);
        else
            g_string_append_printf(out, " %s", words[i]);
        at = (breaks ? indent : at + 1) + width;
    }
    return g_string_free(out, FALSE);
}

/* ---- what an admin types, which may be what hactl printed ---- */

typedef struct {
    const char *names[3]; /* nullable behind the first */
    guint64 size;
} Unit;

/* The unit at *at, which moves past it and the blanks around it. Returns: its index; -1: none is there. */
static gint take_unit(const char **at, const Unit *units, guint n)
{
    const char *from = *at + strspn(*at, " ");
    gsize len = 0;
    while (g_ascii_isalpha(from[len]))
        len++;
    g_autofree char *word = g_strndup(from, len);
    for (guint i = 0; len > 0 && i < n; i++) {
        for (guint k = 0; k < G_N_ELEMENTS(units[i].names) && units[i].names[k]; k++) {
            if (g_ascii_strcasecmp(word, units[i].names[k]) != 0)
                continue;
            *at = from + len + strspn(from + len, " ");
            return (gint)i;
        }
    }
    return -1;
}

static const Unit times[] = {
    {{"d"}, DAY_S},
    {{"h"}, 3600},
    {{"m", "min"}, 60},
    {{"s", "sec"}, 1},
};

/* One "NUMBER[UNIT]" at *at, which moves past it. Without its unit it is of the next smaller one: "1h30" is an hour
 * and a half. @unit: of the part before; -1: there is none. Returns: seconds; -1: it is none. */
static gint64 duration_part(const char **at, gint *unit)
{
    if (!g_ascii_isdigit(**at))
        return -1;
    char *end = NULL;
    guint64 number = g_ascii_strtoull(*at, &end, 10);
    gint last = (gint)G_N_ELEMENTS(times) - 1, before = *unit;
    *at = end;
    *unit = *end ? take_unit(at, times, G_N_ELEMENTS(times)) : before < 0 ? last : before + 1;
    if (*unit < 0 || *unit > last || number > 366u * DAY_S)
        return -1;
    return (gint64)number * (gint64)times[*unit].size;
}

gboolean cli_parse_duration(const char *text, gint64 *ret_s, GError **error)
{
    gint64 sum = 0;
    const char *at = text + strspn(text, " ");
    gint unit = -1;
    gboolean wrong = FALSE;
    do {
        gint64 part = duration_part(&at, &unit);
        wrong = part < 0;
        sum += part;
    } while (*at && !wrong && sum <= 366 * (gint64)DAY_S);
    if (wrong || sum < 1 || sum > 366 * (gint64)DAY_S) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "\"%s\" is not a duration between 1 s and 366 d; use a value such as 90s, 5m, 2h, 1h30m or 1d", text);
        return FALSE;
    }
    *ret_s = sum;
    return TRUE;
}

gboolean cli_parse_mib(const char *text, guint64 *ret_mib, GError **error)
{
    static const Unit units[] = {
        {{"M", "MiB"}, 1},
        {{"G", "GiB"}, 1024},
        {{"T", "TiB"}, 1024 * 1024},
    };
    const char *at = text + strspn(text, " ");
    gsize len = strspn(at, "0123456789."); /* of a number without a sign, an exponent or a comma */
    char *end = NULL;
    gdouble number = g_ascii_isdigit(*at) ? g_ascii_strtod(at, &end) : 0;
    const char *rest = end ? end : at;
    gint unit = end == at + len ? take_unit(&rest, units, G_N_ELEMENTS(units)) : -1;
    gdouble mib = unit < 0 ? 0 : number * (gdouble)units[unit].size + 0.5;
    if (unit < 0 || *rest || mib < 1 || mib >= (gdouble)MIB_MAX + 1) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "\"%s\" is not a size between 1 MiB and 64 TiB; use a value such as 512M, 4G or '4 GiB'", text);
        return FALSE;
    }
    *ret_mib = (guint64)mib;
    return TRUE;
}

gboolean cli_parse_yes(const char *text, gboolean *ret_yes, GError **error)
{
    static const char *const words[2][3] = {{"no", "false", "0"}, {"yes", "true", "1"}};
    for (guint i = 0; i < G_N_ELEMENTS(words[0]); i++) {
        for (guint yes = 0; yes < 2; yes++) {
            if (g_str_equal(text, words[yes][i])) {
                *ret_yes = (gboolean)yes;
                return TRUE;
            }
        }
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "\"%s\" is not a valid value; use yes or no", text);
    return FALSE;
}
