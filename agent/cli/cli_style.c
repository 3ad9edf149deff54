/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_style.h"

#include "agent/cli/cli_screen.h"

#include <langinfo.h>
#include <locale.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

static gboolean plain; /* the locale is "C": text is UTF-8 all the same, and block characters are not asked for */

void cli_style_locale(void)
{
    setlocale(LC_ALL, "");
    setlocale(LC_NUMERIC, "C");
    plain = g_str_equal(setlocale(LC_CTYPE, NULL), "C");
    if (plain)
        setlocale(LC_CTYPE, "C.UTF-8");
}

void cli_style_resize(int fd, CliStyle *style)
{
    struct winsize size = {0};
    if (!style->tty)
        return;
    gboolean known = ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    style->width = known ? size.ws_col : 80;
    style->height = known && size.ws_row > 0 ? size.ws_row : 24;
}

void cli_style_detect(int fd, CliStyle *ret_style)
{
    const char *no_color = g_getenv("NO_COLOR");
    const char *term = g_getenv("TERM");
    CliStyle style = {0};
    style.tty = isatty(fd) && term && !g_str_equal(term, "dumb");
    style.colour = style.tty && !(no_color && *no_color);
    style.utf8 = style.tty && !plain && g_str_equal(nl_langinfo(CODESET), "UTF-8");
    cli_style_resize(fd, &style);
    *ret_style = style;
}

const char *cli_style_on(const CliStyle *style, CliColour colour)
{
    static const char *const sequences[CLI_COLOURS] = {
        [CLI_PLAIN] = "",
        [CLI_BOLD] = "[1m",
        [CLI_DIM] = "[2m",
        [CLI_GOOD] = "[32m",
        [CLI_WARN] = "[33m",
        [CLI_BAD] = "[1;31m",
    };
    static char text[CLI_COLOURS][32];
    if (!style->colour || colour == CLI_PLAIN)
        return "";
    g_snprintf(text[colour], sizeof text[colour], "%s%s", cli_screen_escape(), sequences[colour]);
    return text[colour];
}

const char *cli_style_off(const CliStyle *style, CliColour colour)
{
    static char text[32];
    if (!style->colour || colour == CLI_PLAIN)
        return "";
    g_snprintf(text, sizeof text, "%s[0m", cli_screen_escape());
    return text;
}

void cli_style_append(const CliStyle *style, GString *out, CliColour colour, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_string_append(out, cli_style_on(style, colour));
    g_string_append_vprintf(out, format, arguments);
    g_string_append(out, cli_style_off(style, colour));
    va_end(arguments);
}
