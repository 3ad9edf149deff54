/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of shared files: what the docs say of it, and how the files are written. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/state/st_file.h"

static const struct {
    const char *path, *writer, *readers, *lifetime;
} rows[] = {
#define ROW(path, directory, name, writer, readers, lifetime) {path, writer, readers, lifetime},
#include "agent/state/st_file_rows.h"
#undef ROW
};

static void the_docs_have_the_table(void **state)
{
    g_autofree char *page = st_file_read(HA_SOURCE_DIR "/docs/internals/architecture.md");
    assert_non_null(page);
    const char *head = strstr(page, "| Path | Writer | Readers | Lifetime |");
    assert_non_null(head);
    g_auto(GStrv) lines = g_strsplit(head, "\n", -1);
    char **line = lines + 2;
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++, line++) {
        g_autofree char *row =
            g_strdup_printf("| `%s` | %s | %s | %s |", rows[i].path, rows[i].writer, rows[i].readers, rows[i].lifetime);
        if (!*line || !g_str_has_prefix(*line, row))
            fail_msg("docs/internals/architecture.md: row %u does not begin with: %s", i + 1, row);
    }
    assert_string_equal(*line, "");
}

static void no_two_rows_have_the_same_path(void **state)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        for (guint j = 0; j < i; j++)
            assert_string_not_equal(rows[i].path, rows[j].path);
}

static void the_run_directory_can_be_moved(void **state)
{
    g_autofree char *inside = st_file_below("/tmp/run", ST_REFUSED),
                    *beside = st_file_below("/tmp/run", ST_CARRIED_AWAKE);
    assert_string_equal(inside, "/tmp/run/refused");
    assert_string_equal(beside, "/tmp/run-carried");
}

static GStatBuf stat_of(const char *path)
{
    GStatBuf found;
    assert_int_equal(g_stat(path, &found), 0);
    return found;
}

static void a_file_is_written_only_when_its_text_changes(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("st_file.XXXXXX", NULL), *path = g_build_filename(dir, "pools", NULL);
    g_autofree char *cache = NULL;
    assert_true(st_file_update(path, &cache, "", NULL));
    assert_null(st_file_read(path));
    assert_true(st_file_update(path, &cache, "one\n", NULL));
    GStatBuf first = stat_of(path);
    assert_int_equal(first.st_mode & 0777, 0600);
    g_clear_pointer(&cache, g_free); /* as after a restart */
    assert_true(st_file_update(path, &cache, "one\n", NULL));
    assert_int_equal(stat_of(path).st_ino, first.st_ino);
    assert_int_equal(g_unlink(path), 0);
    assert_int_equal(g_rmdir(dir), 0);

    /* A write that failed is tried again. */
    g_autoptr(GError) error = NULL;
    assert_false(st_file_update(path, &cache, "two\n", &error));
    assert_non_null(error);
    assert_string_equal(st_file_text(path, &cache), "one\n");
    assert_int_equal(g_mkdir(dir, 0700), 0);
    assert_true(st_file_update(path, &cache, "two\n", NULL));
    g_autofree char *text = st_file_read(path);
    assert_string_equal(text, "two\n");
    assert_int_equal(g_unlink(path), 0);
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_docs_have_the_table),
        cmocka_unit_test(no_two_rows_have_the_same_path),
        cmocka_unit_test(the_run_directory_can_be_moved),
        cmocka_unit_test(a_file_is_written_only_when_its_text_changes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
