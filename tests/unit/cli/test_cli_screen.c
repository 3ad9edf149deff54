/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What reaches the terminal (agent/cli/cli_screen.h). The program itself: test_cli_live.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_format.h"
#include "agent/cli/cli_screen.h"

#include <string.h>

static const struct {
    const char *text, *terminal, *pipe;
} rows[] = {
    {"web1 on node1\n\tover\n", "web1 on node1\n\tover\n", NULL},
    {"größe 数 é", "größe 数 é", NULL},
    {"a\033[2Jb", "a<U+001B>[2Jb", NULL},
    {"a\033]0;title\a", "a<U+001B>]0;title<U+0007>", NULL},
    {"a\b\177", "a<U+0008><U+007F>", NULL},
    {"c1 \xc2\x9b"
     "31m",
        "c1 <U+009B>31m", NULL},
    {"c1 \x9b"
     "31m",
        "c1 <9B>31m", NULL},
    {"line\r\n", "line\n", NULL},
    {"vm\xe2\x80\xae"
     "1",
        "vm<U+202E>1",
        "vm\xe2\x80\xae"
        "1"},
    {"half \xe2\x80", "half <E2><80>", NULL},
};

static char *filter(const char *text, gboolean terminal, gsize step)
{
    CliScreen screen = {.terminal = terminal};
    GString *out = g_string_new(NULL);
    for (gsize i = 0; i < strlen(text); i += step)
        cli_screen_filter(&screen, text + i, MIN(step, strlen(text) - i), FALSE, out);
    cli_screen_filter(&screen, "", 0, TRUE, out);
    return g_string_free(out, FALSE);
}

/* In whatever pieces it comes. */
static void foreign_text_stays_text(void **state)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        for (gsize step = 1; step < 9; step++) {
            g_autofree char *terminal = filter(rows[i].text, TRUE, step), *pipe = filter(rows[i].text, FALSE, step);
            assert_string_equal(terminal, rows[i].terminal);
            assert_string_equal(pipe, rows[i].pipe ? rows[i].pipe : rows[i].terminal);
        }
}

static void a_line_is_clean(void **state)
{
    static const struct {
        const char *text, *clean;
    } lines[] = {{"a\n b", "a b"}, {"a \n  b", "a b"}, {"a  b", "a  b"}, {"\033a\033", "a"},
        {"x\xe2\x81\xa6y", "x<U+2066>y"}, {" a", " a"}};
    for (guint i = 0; i < G_N_ELEMENTS(lines); i++) {
        g_autofree char *clean = cli_format_clean(lines[i].text);
        assert_string_equal(clean, lines[i].clean);
    }
    g_autofree char *several = cli_format_lines("a\033[2J\n  -> b\n");
    assert_string_equal(several, "a [2J\n  -> b\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(foreign_text_stays_text),
        cmocka_unit_test(a_line_is_clean),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
