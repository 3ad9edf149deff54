/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_transient.h"

#include "agent/base/io_run.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define RUN "systemd-run|--quiet|--collect|"

static void test_command_lines(void **state)
{
    static const struct {
        IoTransient unit;
        const char *words[8];
        gboolean systemd;
        const char *expected;
    } rows[] = {
        {{0}, {"hactl"}, TRUE, RUN "hactl"},
        {{.name = "u", .description = "5% of $A", .wait = TRUE, .options = {"--nice=1", NULL, "--property=After=a b"}},
            {"hactl"}, TRUE, RUN "--wait|--pipe|--unit=u|--description=5% of $A|--nice=1|--property=After=a b|hactl"},
        {{0}, {"hactl", "$A", "a${B}c", "$$", "d$"}, TRUE, RUN "hactl|$$A|a$${B}c|$$$$|d$$"},
        {{0}, {"hactl", "%n", "a b", "größe", "", "\\'\"", ";"}, TRUE, RUN "hactl|%n|a b|größe||\\'\"|;"},
        {{0}, {"A=$B %n ö", "/a=$b", "C=$D"}, TRUE, RUN "--setenv=A=$B %n ö|/a=$b|C=$$D"},
        {{.fallback = IO_TRANSIENT_SILENT}, {"hactl", "$A"}, TRUE, RUN "hactl|$$A"},
        {{.fallback = IO_TRANSIENT_REQUIRED}, {"hactl", "$A"}, FALSE, RUN "hactl|$$A"},
        {{.name = "u", .fallback = IO_TRANSIENT_CHILD}, {"hactl", "$A"}, FALSE, "hactl|$A"},
        {{.fallback = IO_TRANSIENT_DETACHED}, {"hactl", "$A"}, FALSE, "setsid|--fork|env|hactl|$A"},
        {{.fallback = IO_TRANSIENT_SILENT}, {"A=b", "hactl", "$A"}, FALSE,
            "setsid|--fork|sh|-c|exec env \"$@\" </dev/null >/dev/null 2>&1|sh|A=b|hactl|$A"},
    };

    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(GStrv) argv = io_transient_command_for(&rows[i].unit, rows[i].words, rows[i].systemd);
        g_autofree char *line = g_strjoinv("|", argv);
        assert_string_equal(line, rows[i].expected);
    }
}

static void test_words_arrive_without_systemd(void **state)
{
    const char *const words[] = {"A=$B %n ö", "sh", "-c", "printf '%s|%s' \"$A\" \"$0\"", "${C} 5% ü", NULL};
    g_auto(GStrv) argv = io_transient_command_for(&(IoTransient){.fallback = IO_TRANSIENT_CHILD}, words, FALSE);
    g_autofree char *out = io_run_output((const char *const *)argv, NULL, IO_RUN_QUICK_MS, NULL);

    assert_non_null(out);
    assert_string_equal(out, "$B %n ö|${C} 5% ü");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_command_lines),
        cmocka_unit_test(test_words_arrive_without_systemd),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
