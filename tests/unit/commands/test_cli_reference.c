/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The manual agrees with the table of commands: the generated pages are current, and every documented command parses.
 * With HACTL_UPDATE_GOLDEN in the environment the generated pages are written instead (the build target "reference").
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/show/cli_problem_help.h"
#include "agent/commands/cli_verbs.h"

#include <string.h>

#define MAN_BEGIN ".\\\" BEGIN generated"
#define MAN_END ".\\\" END generated"

static char *read_page(const char *name)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, name, NULL);
    char *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    return text;
}

/* The pages are the same whatever prefix hactl is built for. */
static void assert_page(const char *name, GString *wanted)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, name, NULL);
    g_string_replace(wanted, HACTL_DOC_DIR, "/usr/share/doc/hactl", 0);
    if (g_getenv("HACTL_UPDATE_GOLDEN"))
        assert_true(g_file_set_contents(path, wanted->str, -1, NULL));
    g_autofree char *text = read_page(name);
    if (strcmp(text, wanted->str) != 0)
        fail_msg("%s is outdated; build the target \"reference\"", name);
}

static char *replaced(const char *text, const char *pattern, const char *by)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_MULTILINE, 0, NULL);
    return g_regex_replace(regex, text, -1, 0, by, 0, NULL);
}

/* ---- the generated pages ---- */

typedef struct {
    char *(*escape)(const char *text);
    const char *chapter, *command, *paragraph; /* for printf; a command has its name and its usage */
    const char *literal_begin, *literal_end;
    const char *options_begin, *option, *options_end;
} Format;

static char *escape_markdown(const char *text)
{
    g_autofree char *plain = replaced(text, "[|*<\\\\]", "\\\\\\0");
    g_autofree char *linked = replaced(plain, HACTL_DOC_DIR "/([\\w-]+\\.md)", "[\\1](\\1)");
    return replaced(linked, "(?<![\\w])'([^']+)'(?![\\w])", "`\\1`");
}

static char *escape_roff(const char *text)
{
    g_autofree char *plain = replaced(text, "\\\\", "\\\\e");
    return replaced(plain, "^[.']", "\\\\&\\0");
}

static const Format markdown = {escape_markdown, "\n## %s\n", "\n### hactl %s\n\n    hactl %s\n", "\n%s\n", "\n```\n",
    "```\n", "\n| Option | Meaning |\n|---|---|\n", "| `%s` | %s |\n", ""};
static const Format mdoc = {escape_roff, "", ".Ss hactl %.0s%s\n", "%s\n.Pp\n", ".Bd -literal -offset indent\n",
    ".Ed\n.Pp\n", ".Bl -tag -width Ds\n", ".It Cm \\&%s\n%s\n", ".El\n.Pp\n"};

#pragma GCC diagnostic ignored "-Wformat-nonliteral" /* the formats are those above */

static void append_literal(const Format *format, const char *lines, GString *out)
{
    g_autofree char *text = format == &mdoc ? escape_roff(lines) : g_strdup(lines);
    g_string_append_printf(out, "%s%s%s", format->literal_begin, text, format->literal_end);
}

static void append_about(const Format *format, const char *about, GString *out)
{
    g_auto(GStrv) lines = g_strsplit(about, "\n", -1);
    for (char **line = lines; *line;) {
        g_autoptr(GString) literal = g_string_new(NULL);
        for (; *line && g_str_has_prefix(*line, "  "); line++)
            g_string_append_printf(literal, "%s\n", *line + 2);
        g_autofree char *text = literal->len ? NULL : format->escape(*line++);
        if (text)
            g_string_append_printf(out, format->paragraph, text);
        else
            append_literal(format, literal->str, out);
    }
}

static void append_options(const Format *format, const CliOption *rows, GString *out)
{
    g_string_append(out, format->options_begin);
    for (const CliOption *row = rows; row->name; row++) {
        g_autofree char *spelling = cli_option_spelling(row), *help = format->escape(row->help);
        g_autofree char *escaped = format->escape(spelling);
        g_string_append_printf(out, format->option, escaped, help);
    }
    g_string_append(out, format->options_end);
}

static void append_command(const Format *format, const CliVerb *verb, GString *out)
{
    g_autofree char *usage = g_strchomp(g_strjoin(" ", verb->name, verb->arguments, NULL));
    g_autofree char *summary = g_strconcat(verb->summary, ".", NULL);
    g_string_append_printf(out, format->command, verb->name, usage);
    append_about(format, summary, out);
    if (verb->about)
        append_about(format, verb->about, out);
    if (verb->options)
        append_options(format, verb->options, out);
    append_literal(format, verb->examples, out);
}

static void append_commands(const Format *format, GString *out)
{
    for (CliSubject subject = 0; subject < CLI_SUBJECTS; subject++) {
        g_string_append_printf(out, format->chapter, cli_subject_title(subject));
        for (const CliVerb *const *verb = cli_verbs(); *verb; verb++)
            if ((*verb)->summary && (*verb)->subject == subject)
                append_command(format, *verb, out);
    }
}

static void the_reference_is_current(void **state)
{
    g_autoptr(GString) page =
        g_string_new("# Command reference\n\n"
                     "<!-- Generated from agent/commands by the build target \"reference\". Do not edit. -->\n\n"
                     "`hactl help COMMAND` prints the same text. `man hactl` also lists the exit statuses.\n");
    append_commands(&markdown, page);
    assert_page("docs/commands.md", page);
}

static void the_troubleshooting_page_is_current(void **state)
{
    g_autoptr(GString) page = g_string_new(
        "# Troubleshooting\n\n"
        "<!-- Generated from agent/core/problem/ha_problem*.c by the build target \"reference\". Do not edit. -->\n\n"
        "This page explains every problem that `hactl status`, `hactl check` and `hactl vm add --check` report.\n"
        "Each problem is printed with its ID in brackets, such as `[node-lost]`; in JSON the ID is `kind` or `id`.\n"
        "`hactl help PROBLEM-ID` prints the same text as this page, and `hactl help problems` lists the IDs.\n\n"
        "Follow the remedy that hactl prints after `->` first: it has the actual names filled in. For symptoms\n"
        "without an ID, see the [admin guide](admin-guide.md#troubleshooting).\n");
    for (const HaProblemChapter *chapter = ha_problem_chapters(); chapter->title; chapter++) {
        g_string_append_printf(page, "\n## %s\n\nSee also [%s](%s).\n", chapter->title, chapter->page, chapter->page);
        for (const HaProblem *problem = chapter->problems; problem->id; problem++) {
            g_autofree char *shown = cli_problem_help_shown(problem);
            g_autofree char *text = g_strdup_printf("%s\n\n%s", problem->explanation, shown),
                            *escaped = escape_markdown(text);
            g_string_append_printf(page, "\n### %s\n\n**Problem: %s.** %s\n", problem->id, problem->title, escaped);
        }
    }
    assert_page("docs/troubleshooting.md", page);
}

static void the_man_page_is_current(void **state)
{
    g_autofree char *old = read_page("docs/man/hactl.8");
    const char *begin = strstr(old, MAN_BEGIN), *end = strstr(old, MAN_END);
    assert_true(begin && end);
    g_autoptr(GString) page = g_string_new_len(old, strchr(begin, '\n') + 1 - old);
    append_commands(&mdoc, page);
    g_string_append(page, end);
    g_autofree char *tidy = replaced(page->str, "^\\.Pp\\n(?=\\.(Ss|Bd|Bl|\\\\\"))", ""); /* these leave a gap anyway */
    g_string_assign(page, tidy);
    assert_page("docs/man/hactl.8", page);
}

static void the_man_page_has_every_exit_status(void **state)
{
    static const CliExit exits[] = {CLI_EXIT_DONE, CLI_EXIT_FAILED, CLI_EXIT_USAGE, CLI_EXIT_PARTIAL, CLI_EXIT_UNKNOWN,
        CLI_EXIT_REFUSED, CLI_EXIT_UNREACHABLE, CLI_EXIT_PERMISSION, CLI_EXIT_NOT_QUORATE, CLI_EXIT_NO_PACEMAKER,
        CLI_EXIT_TIMEOUT, CLI_EXIT_WARNINGS, CLI_EXIT_ERRORS, CLI_EXIT_INTERRUPTED};
    g_autofree char *manual = read_page("docs/man/hactl.8");
    for (guint i = 0; i < G_N_ELEMENTS(exits); i++) {
        g_autofree char *item = g_strdup_printf("\n.It %d\n", (int)exits[i]);
        assert_non_null(strstr(manual, item));
    }
}

/* ---- documented commands ---- */

/* @line: what follows "hactl". Returns: (transfer full) why it does not parse; NULL: it does. */
static char *fault_of(const char *line)
{
    g_auto(GStrv) argv = NULL;
    g_auto(CliOptions) options = {0};
    g_autoptr(GError) error = NULL;
    guint words = 0;
    if (!g_shell_parse_argv(line, NULL, &argv, &error))
        return g_strdup(error->message);
    const CliVerb *verb = cli_verb_find(cli_verbs(), argv, &words, &error);
    return verb && cli_verb_parse(verb, argv + words, &options, &error) ? NULL : g_strdup(error->message);
}

/* Commands in @code, which may follow a prompt, sudo or a pipe, and end at a comment, a pipe or a redirection. */
static guint check_commands(const char *where, const char *code, GString *faults)
{
    g_autofree char *joined = replaced(code, "\\\\\\n", " ");
    g_autoptr(GRegex) command =
        g_regex_new("(?:^ *(?:\\w*[$#] )?|[|&] )(?:sudo )?hactl ((?:'[^'\\n]*'|\"[^\"\\n]*\"|[^|&<>;#\\n])+)",
            G_REGEX_MULTILINE, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    guint n = 0;
    for (g_regex_match(command, joined, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL), n++) {
        g_autofree char *line = g_match_info_fetch(match, 1), *fault = fault_of(line);
        if (fault)
            g_string_append_printf(faults, "\n%s: hactl %s: %s", where, line, fault);
    }
    return n;
}

/* The indented and the fenced blocks of a Markdown page, but for those that are marked as text. */
static char *code_of(const char *page)
{
    g_auto(GStrv) lines = g_strsplit(page, "\n", -1);
    GString *code = g_string_new(NULL);
    gboolean fenced = FALSE, text = FALSE;
    for (char **line = lines; *line; line++) {
        const char *bare = *line + strspn(*line, " ");
        if (g_str_has_prefix(bare, "```")) {
            fenced = !fenced;
            text = g_str_has_prefix(bare, "```text");
        } else if (fenced ? !text : g_str_has_prefix(*line, "    ")) {
            g_string_append_printf(code, "%s\n", *line);
        }
    }
    return g_string_free(code, FALSE);
}

static guint check_page(const char *name, GString *faults)
{
    g_autofree char *page = read_page(name), *code = code_of(page);
    return check_commands(name, code, faults);
}

static guint check_pages(const char *folder, GString *faults)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, folder, NULL);
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    guint n = 0;
    for (const char *entry = g_dir_read_name(dir); entry; entry = g_dir_read_name(dir)) {
        g_autofree char *name = g_build_filename(folder, entry, NULL);
        if (g_str_has_suffix(entry, ".md") && strcmp(entry, "commands.md") != 0) /* it has the examples */
            n += check_page(name, faults);
    }
    return n;
}

static void every_documented_command_parses(void **state)
{
    g_autoptr(GString) faults = g_string_new(NULL);
    for (const CliVerb *const *verb = cli_verbs(); *verb; verb++)
        if ((*verb)->examples)
            assert_true(check_commands((*verb)->name, (*verb)->examples, faults) > 0);
    assert_true(check_page("README.md", faults) > 0);
    assert_true(check_pages("docs", faults) + check_pages("docs/internals", faults) > 100);
    if (faults->len)
        fail_msg("%s", faults->str);
}

static void a_wrong_command_is_found(void **state)
{
    g_autoptr(GString) faults = g_string_new(NULL);
    g_autofree char *code = code_of("hactl is prose\n\n    node1# hactl drain node3 \\\n      --fast  # why not\n"
                                    "```\nhactl status | jq . && sudo hactl vm halt web1\n```\n");
    assert_int_equal(check_commands("page", code, faults), 3);
    assert_non_null(strstr(faults->str, "--fast"));
    assert_non_null(strstr(faults->str, "vm halt"));
    assert_null(strstr(faults->str, "hactl status:"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_reference_is_current),
        cmocka_unit_test(the_troubleshooting_page_is_current),
        cmocka_unit_test(the_man_page_is_current),
        cmocka_unit_test(the_man_page_has_every_exit_status),
        cmocka_unit_test(every_documented_command_parses),
        cmocka_unit_test(a_wrong_command_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
