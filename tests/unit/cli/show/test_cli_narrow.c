/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plans, the history and the screen of `status --watch` on small terminals. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_show.h"
#include "tests/unit/support/cli_fixture.h"

#include <string.h>

#define LONG_TEXT "the least full suitable host, memory 50.0 % full after migration"

static const guint widths[] = {50, 80};

/* Returns: how many lines it has. */
static guint assert_fits(const GString *out, guint width)
{
    g_auto(GStrv) lines = g_strsplit(out->str, "\n", -1);
    for (char **line = lines; *line; line++)
        if (cli_format_width(*line) > width)
            fail_msg("wider than %u columns: %s", width, *line);
    return g_strv_length(lines) - 1;
}

static void assert_matches(const GString *out, const char *pattern)
{
    if (!g_regex_match_simple(pattern, out->str, G_REGEX_MULTILINE, 0))
        fail_msg("no match for %s in:\n%s", pattern, out->str);
}

static void a_plan_has_its_reasons_below_the_rows(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_new();
    cli_fixture_move(f, "database-1", "node3", "node1")->detail = (char *)LONG_TEXT;
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < G_N_ELEMENTS(widths); i++) {
        cli_show_plan(&(CliStyle){.tty = TRUE, .width = widths[i]}, "drain node3", &f->plan, g_string_truncate(out, 0));
        assert_in_range(assert_fits(out, widths[i]), 4, widths[i] < 80 ? 5 : 4);
        assert_matches(out, "database-1 +node3 +node1 +live .*\n +the least full suitable host");
    }
    cli_show_plan(&(CliStyle){0}, "drain node3", &f->plan, g_string_truncate(out, 0));
    assert_matches(out, "DOWNTIME +REASON\n.*0.5 s +" LONG_TEXT "$");
}

static void the_history_leaves_out_columns(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_new();
    for (guint i = 1; i <= 2; i++) {
        Hactl__Note *note = cli_fixture_note(f, i, i == 1 ? HA_NOTE_MOVE_FAILED : HA_NOTE_MOVE_LANDED);
        note->vm = (char *)"database-1";
        note->from = (char *)"node3";
        note->to = (char *)"node1";
        note->text = i == 1 ? (char *)"hook 10-backup failed: a backup is running" : NULL;
    }
    g_autoptr(GPtrArray) ended = cli_moves_ended(f->view.notes, f->view.n_notes);
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < G_N_ELEMENTS(widths); i++) {
        cli_moves_history(
            &(CliStyle){.tty = TRUE, .width = widths[i]}, ended, f->view.time_s, g_string_truncate(out, 0));
        assert_in_range(assert_fits(out, widths[i]), 4, widths[i] < 80 ? 5 : 4);
        assert_matches(out, "database-1 .*node1 .*failed.*\n +hook 10-backup failed");
    }
    cli_moves_history(&(CliStyle){0}, ended, f->view.time_s, g_string_truncate(out, 0));
    assert_matches(out, "EXPECTED +DOWNTIME +SENT +PASSES +REMARK$");
}

static void the_history_says_why_a_migration_was_canceled(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_new();
    Hactl__Note *note = cli_fixture_note(f, 1, HA_NOTE_MOVE_CANCELLED);
    note->vm = (char *)"db";
    note->text = (char *)"it moves later: a backup job is running";
    g_autoptr(GPtrArray) ended = cli_moves_ended(f->view.notes, f->view.n_notes);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_history(&(CliStyle){.tty = TRUE, .width = 80}, ended, f->view.time_s, out);
    assert_matches(out, "canceled.*\n +a backup job is running$");
}

static void the_screen_shows_progress_first_and_says_what_is_cut(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 256);
    f->view.vms[0]->state = f->view.vms[1]->state = HA_VM_IO_ERROR;
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < G_N_ELEMENTS(widths); i++) {
        CliStyle style = {.tty = TRUE, .width = widths[i], .height = 14};
        cli_show_screen(&style, &f->view, g_string_truncate(out, 0));
        assert_int_equal(assert_fits(out, widths[i]), style.height - 1);
        assert_matches(out, "2 problems, listed below\n\nMigrations\n.*\n  vm5 .* 50 %");
        assert_matches(out, "^[0-9]+ more lines: see 'hactl status'; q quits\n\\z");
        style.height = 100;
        cli_show_screen(&style, &f->view, g_string_truncate(out, 0));
        assert_fits(out, widths[i]);
        assert_matches(out, "^  node3 +online .*1.0 GiB of 8.0 GiB");
        assert_null(strstr(out->str, "more lines"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_has_its_reasons_below_the_rows),
        cmocka_unit_test(the_history_leaves_out_columns),
        cmocka_unit_test(the_history_says_why_a_migration_was_canceled),
        cmocka_unit_test(the_screen_shows_progress_first_and_says_what_is_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
