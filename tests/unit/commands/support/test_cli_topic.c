/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/commands/cli_verbs.h"
#include "agent/commands/support/cli_topic.h"
#include "agent/core/problem/ha_problem.h"

#include <glib/gstdio.h>

static void every_page_exists(void **state)
{
    for (const CliTopic *topic = cli_topics(); topic->page; topic++) {
        g_autofree char *path = g_strdup_printf("%s/docs/%s.md", HA_SOURCE_DIR, topic->page);
        if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
            fail_msg("there is no %s", path);
        assert_non_null(topic->words[0]);
        assert_null(topic->words[CLI_TOPIC_WORDS_MAX]);
    }
}

static void no_word_is_hidden_by_another_meaning(void **state)
{
    g_autofree const char **words = cli_topic_words();
    for (const char **word = words; *word; word++) {
        g_autoptr(GString) out = g_string_new(nullptr);
        const HaProblemChapter *chapter = nullptr;
        char *argv[] = {(char *)*word, nullptr};
        guint used = 0;
        if (cli_help_family(cli_verbs(), *word, out) || cli_verb_find(cli_verbs(), argv, &used, nullptr))
            fail_msg("%s is a command", *word);
        if (ha_problem_find(*word, &chapter))
            fail_msg("%s is a problem's ID", *word);
        if (g_strv_contains(word + 1, *word))
            fail_msg("%s has two pages", *word);
        assert_true(cli_topic_help(*word, "/nowhere", out));
    }
}

static void the_html_page_is_named_if_it_is_installed(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-topic-XXXXXX", nullptr);
    g_autofree char *html = g_build_filename(dir, "html", nullptr);
    g_autofree char *page = g_build_filename(html, "ceph.html", nullptr);
    g_autoptr(GString) out = g_string_new(nullptr);
    assert_int_equal(g_mkdir(html, 0700), 0);
    assert_true(g_file_set_contents(page, "", 0, nullptr));

    assert_false(cli_topic_help("", dir, out));
    assert_false(cli_topic_help("../ceph", dir, out));
    assert_true(cli_topic_help("RBD", dir, out));
    assert_true(cli_topic_help("json", dir, out));
    g_string_replace(out, dir, "/doc", 0);
    assert_string_equal(
        out->str, "Ceph RBD pools:\n  /doc/ceph.md\n  file:///doc/html/ceph.html\nJSON output:\n  /doc/json.md\n");
    assert_int_equal(g_remove(page) | g_rmdir(html) | g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_page_exists),
        cmocka_unit_test(no_word_is_hidden_by_another_meaning),
        cmocka_unit_test(the_html_page_is_named_if_it_is_installed),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
