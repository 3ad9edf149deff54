/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_typed.h"

#include <string.h>

#define SHOWN_MAX 60u /* bytes of a value that a message shows */
#define MINUTE_MS (60.0 * 1000)
#define HOUR_MS (60 * MINUTE_MS)
#define DAY_MS (24 * HOUR_MS)
#define BYTES_PER_MIB (1024.0 * 1024)
#define NUMBER_MAX 9e15 /* a double is exact up to here */

/* ---- what means nothing ---- */

/* Blanks that a word processor or a web page leaves: no-break ones, those of no width, a byte-order mark. */
static const char *const blanks[] = {" ", "\t", "\r", "\n", "\v", "\f", "\xc2\xa0", "\xe2\x80\xaf", "\xe2\x80\x87",
    "\xe2\x80\x8b", "\xef\xbb\xbf", NULL};

static const char *const quotes[][2] = {{"\"", "\""}, {"'", "'"}, {"\xe2\x80\x9c", "\xe2\x80\x9d"},
    {"\xe2\x80\x9e", "\xe2\x80\x9c"}, {"\xe2\x80\x98", "\xe2\x80\x99"}};

static gsize blank_at(const char *text)
{
    for (guint i = 0; blanks[i]; i++)
        if (g_str_has_prefix(text, blanks[i]))
            return strlen(blanks[i]);
    return 0;
}

static void chop_blanks(char *text)
{
    for (gsize i = 0; blanks[i]; i++)
        if (g_str_has_suffix(text, blanks[i])) {
            text[strlen(text) - strlen(blanks[i])] = '\0';
            i = (gsize)-1;
        }
}

static const char *skip_blanks(const char *text)
{
    for (gsize len; (len = blank_at(text));)
        text += len;
    return text;
}

char *ha_typed_trim(const char *text)
{
    char *copy = g_strdup(skip_blanks(text));
    chop_blanks(copy);
    return copy;
}

char *ha_typed_clean(const char *text)
{
    g_autofree char *bare = ha_typed_trim(text);
    for (guint i = 0; i < G_N_ELEMENTS(quotes); i++) {
        gsize open = strlen(quotes[i][0]), close = strlen(quotes[i][1]);
        if (strlen(bare) < open + close || !g_str_has_prefix(bare, quotes[i][0]) ||
            !g_str_has_suffix(bare, quotes[i][1]))
            continue;
        bare[strlen(bare) - close] = '\0';
        return ha_typed_trim(bare + open);
    }
    return g_steal_pointer(&bare);
}

/* ---- in messages ---- */

char *ha_typed_shown(const char *text)
{
    GString *clean = g_string_new(NULL);
    while (*text && clean->len < SHOWN_MAX) {
        const char *next = text + 1;
        while ((*next & 0xc0) == 0x80)
            next++;
        gssize len = next - text;
        if (g_utf8_validate(text, len, NULL) && !g_unichar_iscntrl(g_utf8_get_char(text)))
            g_string_append_len(clean, text, len);
        else
            g_string_append_c(clean, '?');
        text = next;
    }
    return g_string_free(clean, FALSE);
}

/* ---- pairs ---- */

char **ha_typed_pairs(const char *text)
{
    g_autofree char *copy = ha_typed_clean(text);
    g_auto(GStrv) words = g_strsplit(g_strdelimit(copy, ",;\t\r\n", ' '), " ", -1);
    GPtrArray *pairs = g_ptr_array_new();
    gboolean open = FALSE; /* the last one has its = and no value yet */
    for (guint i = 0; words[i]; i++) {
        const char *word = words[i], *equals = strchr(word, '=');
        char *last = pairs->len ? pairs->pdata[pairs->len - 1] : NULL;
        if (!*word)
            continue;
        if (last && (open || equals == word || (!equals && strchr(last, '=')))) {
            pairs->pdata[pairs->len - 1] = g_strconcat(last, open || equals == word ? "" : " ", word, NULL);
            g_free(last);
        } else {
            g_ptr_array_add(pairs, g_strdup(word));
        }
        open = equals && !equals[1];
    }
    g_ptr_array_add(pairs, NULL);
    return (char **)g_ptr_array_free(pairs, FALSE);
}

/* ---- words ---- */

static gboolean is_one_of(const char *word, const char *const *words)
{
    for (; *words; words++)
        if (g_ascii_strcasecmp(word, *words) == 0)
            return TRUE;
    return FALSE;
}

gboolean ha_typed_yes(const char *text, gboolean *ret_yes)
{
    static const char *const yes[] = {"yes", "true", "on", "1", "enabled", "enable", "y", "t", NULL};
    static const char *const no[] = {"no", "false", "off", "0", "disabled", "disable", "n", "f", NULL};
    g_autofree char *word = ha_typed_clean(text);
    if (!is_one_of(word, yes) && !is_one_of(word, no))
        return FALSE;
    *ret_yes = is_one_of(word, yes);
    return TRUE;
}

gboolean ha_typed_never(const char *text)
{
    gboolean yes = TRUE;
    g_autofree char *word = ha_typed_clean(text);
    static const char *const never[] = {"", "never", "none", "-", NULL};
    return is_one_of(word, never) || (ha_typed_yes(word, &yes) && !yes);
}

/* ---- amounts ---- */

typedef struct {
    const char *names; /* separated by blanks, in small letters */
    double factor;
} Unit;

static const Unit times[] = {
    {"ms msec msecs millisecond milliseconds", 1},
    {"s sec secs second seconds", 1000},
    {"m min mins minute minutes", MINUTE_MS},
    {"h hr hrs hour hours", HOUR_MS},
    {"d day days", DAY_MS},
    {"w week weeks", 7 * DAY_MS},
    {NULL, 0},
};

static const Unit sizes[] = {
    {"b byte bytes", 1},
    {"k kb kib", 1024},
    {"m mb mib", BYTES_PER_MIB},
    {"g gb gib", 1024 * BYTES_PER_MIB},
    {"t tb tib", 1024 * 1024 * BYTES_PER_MIB},
    {NULL, 0},
};

/* Networks are sold by the thousand. */
static const Unit bits[] = {
    {"kbit", 1e3 / 8},
    {"mbit", 1e6 / 8},
    {"gbit", 1e9 / 8},
    {NULL, 0},
};

static double factor_of(const Unit *units, const char *name)
{
    for (; units->names; units++) {
        g_auto(GStrv) names = g_strsplit(units->names, " ", -1);
        if (is_one_of(name, (const char *const *)names))
            return units->factor;
    }
    return 0;
}

/* "MiB/s", "Mbit/s". "Mb/s" and "Mbps" mean bits to some and bytes to others. */
static double rate_factor(char *name)
{
    gsize len = strlen(name);
    gboolean a_second = g_str_has_suffix(name, "/s");
    if (a_second)
        name[len - 2] = '\0';
    double factor = factor_of(bits, name);
    gboolean doubtful = len > 1 && strchr(name, 'b') && !g_str_has_suffix(name, "ib") && !strchr(name, 'B');
    return factor > 0 ? factor : doubtful ? 0 : factor_of(sizes, name);
}

/* Digits, perhaps with a point and more of them; moves *at past them. */
static gboolean take_digits(const char **at, double *ret_number)
{
    double number = 0, part = 1;
    const char *begin = *at;
    for (; g_ascii_isdigit(**at); (*at)++)
        number = number * 10 + (**at - '0');
    if (*at == begin)
        return FALSE;
    if (**at == '.' && g_ascii_isdigit((*at)[1]))
        for ((*at)++; g_ascii_isdigit(**at); (*at)++)
            number += (**at - '0') * (part /= 10);
    *ret_number = number;
    return TRUE;
}

/* Letters up to the next blank or digit; moves *at past them. */
static char *take_unit(const char **at)
{
    const char *begin = *at = skip_blanks(*at);
    while (g_ascii_isalpha(**at) || **at == '/')
        (*at)++;
    return g_strndup(begin, (gsize)(*at - begin));
}

static double factor_for(HaTypedUnit unit, char *name)
{
    switch (unit) {
    case HA_TYPED_COUNT:
        return 0;
    case HA_TYPED_TIME_MS:
    case HA_TYPED_TIME_S:
        return factor_of(times, name);
    case HA_TYPED_MIB:
        return factor_of(sizes, name);
    case HA_TYPED_MIBPS:
        return rate_factor(name);
    }
    g_assert_not_reached();
}

/* Of one of @unit, in what factor_for() counts in. */
static double own_factor(HaTypedUnit unit)
{
    return unit == HA_TYPED_TIME_S ? 1000 : unit == HA_TYPED_MIB || unit == HA_TYPED_MIBPS ? BYTES_PER_MIB : 1;
}

/* A number behind hours is minutes: "1h30". */
static double bare_factor(HaTypedUnit unit, double last)
{
    return last == 0 ? own_factor(unit) : last == HOUR_MS ? MINUTE_MS : last == MINUTE_MS ? 1000 : 0;
}

gboolean ha_typed_number(const char *text, HaTypedUnit unit, guint64 *ret_number)
{
    g_autofree char *bare = ha_typed_clean(text);
    const char *at = bare + (*bare == '+');
    double sum = 0, last = 0;
    do {
        double number;
        if (!take_digits(&at, &number))
            return FALSE;
        g_autofree char *name = take_unit(&at);
        double factor = *name ? factor_for(unit, name) : bare_factor(unit, last);
        /* from the largest unit down, and sums of times alone */
        if (factor == 0 || (last > 0 && (factor >= last || own_factor(unit) == BYTES_PER_MIB)))
            return FALSE;
        sum += number * factor;
        last = factor;
        at = skip_blanks(at);
    } while (*at);
    double amount = sum / own_factor(unit);
    if (amount > NUMBER_MAX || (unit == HA_TYPED_COUNT && amount != (double)(guint64)amount))
        return FALSE;
    *ret_number = amount > 0 ? MAX((guint64)(amount + 0.5), 1) : 0;
    return TRUE;
}

/* ---- for a shell ---- */

char *ha_typed_path(const char *path)
{
    for (const char *at = path; *at; at++)
        if (!g_ascii_isalnum(*at) && !strchr("/._-+:@%", *at))
            return g_shell_quote(path);
    return g_strdup(path);
}
