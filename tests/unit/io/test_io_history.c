/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events that outlive restarts, power cuts and bad disks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/io/io_history.h"
#include "agent/io/io_history_file.h"
#include "agent/io/io_note_json.h"
#include "tests/unit/support/io_loop.h"
#include "tests/unit/support/tree.h"

#define PATIENCE_MS 30000

typedef struct {
    char *dir;
    IoHistory *history;
    HaHistory *known;
    GPtrArray *newest, *read;
    GString *told;
} Bench;

static Bench *the_bench; /* of the case that runs */

static void on_loaded(HaHistory *known, GPtrArray *newest, gpointer data)
{
    Bench *bench = data;
    bench->known = known;
    bench->newest = newest;
}

static void on_told(const char *text, gpointer data)
{
    g_string_append_printf(((Bench *)data)->told, "%s\n", text);
}

static const IoHistoryHandler handler = {on_loaded, on_told};

static gboolean is_loaded(void)
{
    return the_bench->known != NULL;
}

static void bench_open(Bench *bench)
{
    bench->told = g_string_new(NULL);
    bench->history = io_history_new(bench->dir, 1 << 20, &handler, bench);
    assert_true(io_loop_until(is_loaded, PATIENCE_MS));
}

static void bench_close(Bench *bench)
{
    io_history_free(bench->history);
    ha_history_free(bench->known);
    g_clear_pointer(&bench->newest, g_ptr_array_unref);
    g_clear_pointer(&bench->read, g_ptr_array_unref);
    g_string_free(bench->told, TRUE);
    *bench = (Bench){.dir = bench->dir};
}

static int setup(void **state)
{
    Bench *bench = g_new0(Bench, 1);
    g_autofree char *root = g_dir_make_tmp("hactl-history-XXXXXX", NULL);
    bench->dir = g_build_filename(root, "events", NULL);
    *state = the_bench = bench;
    return 0;
}

static int teardown(void **state)
{
    Bench *bench = *state;
    g_autofree char *root = g_path_get_dirname(bench->dir);
    remove_tree(root);
    g_free(bench->dir);
    g_free(bench);
    return 0;
}

static void add(const Bench *bench, guint n)
{
    HaNote *note = ha_note_new(HA_NOTE_GROUP);
    note->id = (G_GUINT64_CONSTANT(7) << 32) + n;
    note->time_s = g_get_real_time() / G_USEC_PER_SEC - 1000 + n;
    note->text = g_strdup_printf("line one\n\"%u\" \xc3\xa4", n);
    ha_note_changed(note, "groups.web", g_strdup("tier 3 -> 2"));
    io_history_add(bench->history, note);
    ha_note_free(note);
}

static void on_read(GPtrArray *notes, gpointer data)
{
    ((Bench *)data)->read = notes;
}

static gboolean is_read(void)
{
    return the_bench->read != NULL;
}

static gboolean is_told(void)
{
    return the_bench->told->len > 0;
}

static guint read_all(Bench *bench, guint max, gboolean oldest)
{
    g_clear_pointer(&bench->read, g_ptr_array_unref);
    io_history_read(bench->history, NULL, NULL, NULL, max, oldest, on_read, bench);
    assert_true(io_loop_until(is_read, PATIENCE_MS));
    return bench->read->len;
}

static char *part(const Bench *bench, guint n)
{
    g_autofree char *name = g_strdup_printf("%08u.jsonl", n);
    return g_build_filename(bench->dir, name, NULL);
}

static void append(const char *path, const char *text, gsize len)
{
    FILE *file = fopen(path, "a");
    assert_non_null(file);
    assert_int_equal(fwrite(text, 1, len, file), len);
    assert_int_equal(fclose(file), 0);
}

/* ---- cases ---- */

static void events_outlive_the_program(void **state)
{
    Bench *bench = *state;
    bench_open(bench);
    assert_int_equal(bench->newest->len, 0);
    for (guint i = 1; i <= 5; i++)
        add(bench, i);
    assert_int_equal(read_all(bench, 2, FALSE), 2); /* written or not */
    assert_int_equal((guint32)((const HaNote *)bench->read->pdata[1])->id, 5);
    bench_close(bench);

    bench_open(bench);
    assert_int_equal(ha_history_len(bench->known), 5);
    assert_int_equal(bench->newest->len, 5);
    const HaNote *note = bench->newest->pdata[0];
    assert_int_equal((guint32)note->id, 1);
    assert_int_equal(note->kind, HA_NOTE_GROUP);
    assert_string_equal(note->text, "line one\n\"1\" \xc3\xa4");
    assert_string_equal(note->changes->pdata[0], "groups.web: tier 3 -> 2");
    assert_string_equal(bench->told->str, "");
    assert_int_equal(read_all(bench, 2, TRUE), 2);
    assert_int_equal((guint32)((const HaNote *)bench->read->pdata[1])->id, 2);
    bench_close(bench);
}

/* A power cut leaves the beginning of a line, or zeros where it was to be. */
static void a_torn_line_costs_itself_alone(void **state)
{
    Bench *bench = *state;
    const struct {
        const char *text;
        gsize len;
    } tails[] = {{"{\"id\":30064771", 14}, {"\0\0\0\0\0\0", 6}, {"{\"id\":3,\"time_s\":5,\"kind\":\"gr\0\0", 32}};
    for (guint i = 0; i < G_N_ELEMENTS(tails); i++) {
        bench_open(bench);
        add(bench, 2 * i + 1);
        bench_close(bench);
        g_autofree char *path = part(bench, 1);
        append(path, tails[i].text, tails[i].len);
        bench_open(bench);
        assert_int_equal(ha_history_len(bench->known), 2 * i + 1);
        assert_non_null(strstr(bench->told->str, "was incomplete"));
        add(bench, 2 * i + 2);
        assert_int_equal(read_all(bench, 100, FALSE), 2 * i + 2);
        bench_close(bench);
    }
    bench_open(bench);
    assert_string_equal(bench->told->str, ""); /* mended, and said once */
    bench_close(bench);
}

static void every_cut_leaves_whole_events(void **state)
{
    Bench *bench = *state;
    bench_open(bench);
    for (guint i = 1; i <= 3; i++)
        add(bench, i);
    bench_close(bench);
    g_autofree char *path = part(bench, 1), *text = NULL;
    gsize len = 0;
    assert_true(g_file_get_contents(path, &text, &len, NULL));
    for (gsize cut = 0; cut <= len; cut++) {
        g_autoptr(GPtrArray) told = g_ptr_array_new_with_free_func(g_free);
        g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(IoHistoryLine));
        assert_true(g_file_set_contents(path, text, (gssize)cut, NULL));
        IoHistoryFile *file = io_history_file_new(bench->dir, 1 << 20, 1000);
        io_history_file_mend(file, told);
        g_autoptr(GPtrArray) texts = io_history_file_read(file, told);
        gsize left = 0;
        const char *rest = g_bytes_get_data(texts->pdata[0], &left);
        io_history_file_lines(rest, left, lines);
        guint whole = 0;
        for (gsize i = 0; i < cut; i++)
            whole += text[i] == '\n' || (text[i] == '}' && i + 1 == cut);
        assert_int_equal(lines->len, whole);
        io_history_file_free(file);
    }
}

static void a_foreign_file_is_named_and_left(void **state)
{
    Bench *bench = *state;
    g_autofree char *path = part(bench, 1), *left = NULL;
    assert_int_equal(g_mkdir_with_parents(bench->dir, 0700), 0);
    assert_true(g_file_set_contents(path,
        "\x7f"
        "ELF\0\1\2",
        7, NULL));
    bench_open(bench);
    assert_non_null(strstr(bench->told->str, "contains no events"));
    add(bench, 1);
    assert_int_equal(read_all(bench, 100, FALSE), 1);
    bench_close(bench);
    gsize len = 0;
    assert_true(g_file_get_contents(path, &left, &len, NULL));
    assert_memory_equal(left,
        "\x7f"
        "ELF\0\1\2",
        7);
    bench_open(bench);
    assert_int_equal(ha_history_len(bench->known), 1);
    bench_close(bench);
}

/* A folder that can't be made stands for every disk that can't be written. */
static void a_bad_disk_is_named_and_events_stay_in_memory(void **state)
{
    Bench *bench = *state;
    assert_true(g_file_set_contents(bench->dir, "in the way", -1, NULL));
    bench_open(bench);
    add(bench, 1);
    assert_true(io_loop_until(is_told, PATIENCE_MS));
    assert_non_null(strstr(bench->told->str, "kept in memory only"));
    assert_int_equal(read_all(bench, 100, FALSE), 1);
    bench_close(bench);
}

/* The host that wrote them had its clock years behind, or this one has it years ahead now. */
static void a_wrong_clock_loses_nothing(void **state)
{
    Bench *bench = *state;
    const char line[] = "{\"id\":5,\"time_s\":1000000000,\"kind\":\"leader\"}\n";
    IoHistoryFile *file = io_history_file_new(bench->dir, 8000, 86400);
    assert_true(io_history_file_add(file, line, strlen(line), NULL));
    io_history_file_free(file);
    bench_open(bench);
    assert_int_equal(ha_history_len(bench->known), 1);
    assert_true(ha_history_add(bench->known, 6, 1000000001)); /* what is said now, by the right clock */
    bench_close(bench);
}

static void the_oldest_part_goes(void **state)
{
    Bench *bench = *state;
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(IoHistoryLine));
    IoHistoryFile *file = io_history_file_new(bench->dir, 8000, 86400);
    for (guint i = 1; i <= 1000; i++) {
        g_autofree char *line = g_strdup_printf("{\"id\":%u,\"time_s\":%u,\"kind\":\"leader\"}\n", i, i);
        assert_true(io_history_file_add(file, line, strlen(line), NULL));
    }
    assert_true(io_history_file_cut(file));
    g_autoptr(GPtrArray) texts = io_history_file_read(file, NULL);
    gsize bytes = 0;
    for (guint i = 0; i < texts->len; i++) {
        gsize len = 0;
        const char *text = g_bytes_get_data(texts->pdata[i], &len);
        assert_int_equal(io_history_file_lines(text, len, lines), 0);
        bytes += len;
    }
    assert_in_range(bytes, 6000, 9000);
    assert_int_equal(g_array_index(lines, IoHistoryLine, lines->len - 1).id, 1000);
    assert_int_equal(g_array_index(lines, IoHistoryLine, 0).id, 1000 - lines->len + 1);
    io_history_file_free(file);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(events_outlive_the_program, setup, teardown),
        cmocka_unit_test_setup_teardown(a_torn_line_costs_itself_alone, setup, teardown),
        cmocka_unit_test_setup_teardown(every_cut_leaves_whole_events, setup, teardown),
        cmocka_unit_test_setup_teardown(a_foreign_file_is_named_and_left, setup, teardown),
        cmocka_unit_test_setup_teardown(a_bad_disk_is_named_and_events_stay_in_memory, setup, teardown),
        cmocka_unit_test_setup_teardown(a_wrong_clock_loses_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(the_oldest_part_goes, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
