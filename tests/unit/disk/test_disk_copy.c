/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A job survives its file, and only what was made for it is ever removed. */
#include "agent/core/ground/ha_ground_busy.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_report.h"
#include "agent/disk/dk_state.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

typedef struct {
    char *dir;
} World;

static int set_up(void **state)
{
    World *world = g_new0(World, 1);
    world->dir = g_dir_make_tmp("disk-XXXXXX", NULL);
    *state = world;
    return world->dir ? 0 : -1;
}

static int tear_down(void **state)
{
    World *world = *state;
    const char *argv[] = {"rm", "-rf", world->dir, NULL};
    gboolean ok = g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL);
    g_free(world->dir);
    g_free(world);
    return ok ? 0 : -1;
}

static char *put(const World *world, const char *name, const char *text)
{
    char *path = g_build_filename(world->dir, name, NULL);
    assert_true(g_file_set_contents(path, text, -1, NULL));
    return path;
}

static DkCopy *job_new(const char *from_path, const char *to_path)
{
    DkCopy *job = g_new0(DkCopy, 1);
    struct stat file = {0};
    *job = (DkCopy){
        .id = g_strdup("one"),
        .vm = g_strdup("Büro (2).example.org"),
        .uuid = g_strdup("c7a5fdbd-cdaf-9455-926a-d65c16db1809"),
        .node = g_strdup("node1"),
        .by = g_strdup("anna@node1"),
        .disk = g_strdup("vda"),
        .from = g_strdup("/srv/a/x=y.img"),
        .to = g_strdup("/srv/b/x=y.img"),
        .from_path = g_strdup(from_path),
        .to_path = g_strdup(to_path),
        .from_address = g_strdup("/srv/a"),
        .to_address = g_strdup("/srv/b"),
        .xml = g_strdup("<disk>\n  <a b='c'/>\n</disk>"),
        .format = g_strdup("qcow2"),
        .size_bytes = G_GUINT64_CONSTANT(5) << 40,
        .made = TRUE,
        .begun = TRUE,
        .source = DK_SOURCE_REMOVE,
    };
    if (from_path && stat(from_path, &file) == 0)
        job->from_inode = file.st_ino;
    return job;
}

static void test_text(void **state G_GNUC_UNUSED)
{
    g_autoptr(DkCopy) job = job_new(NULL, "/srv/b/x");
    g_autofree char *text = dk_copy_format(job);
    g_autoptr(DkCopy) back = dk_copy_parse(text, NULL);
    assert_non_null(back);
    g_autofree char *again = dk_copy_format(back);
    assert_string_equal(text, again);
    assert_string_equal(back->xml, job->xml);
    assert_null(back->from_path);
    assert_int_equal(back->source, DK_SOURCE_REMOVE);
    job->begun = FALSE;
    g_autofree char *note = dk_copy_note(job);
    g_autoptr(DkCopy) theirs = dk_copy_parse(note, NULL);
    assert_true(theirs->begun); /* no other host begins it anew */
    assert_false(job->begun);
    assert_null(dk_copy_parse("[disk]\nid=1\n", NULL));
    assert_null(dk_copy_parse("garbage", NULL));
}

static void test_file(void **state)
{
    const World *world = *state;
    g_autofree char *dir = g_build_filename(world->dir, "jobs", NULL);
    g_autoptr(DkCopy) job = job_new(NULL, NULL);
    GError *error = NULL;
    assert_null(dk_copy_read(dir, job->vm, &error));
    assert_null(error); /* none is no error */
    assert_true(dk_copy_write(dir, job, NULL));
    g_autoptr(DkCopy) back = dk_copy_read(dir, job->vm, NULL);
    assert_string_equal(back->id, "one");
    g_autofree char *text = dk_copy_format(job), *unfinished = put(world, "jobs/web.A1B2C3", text);
    dk_copy_remove(dir, job->vm, "another");
    g_autoptr(GPtrArray) list = dk_copy_list(dir);
    assert_int_equal(list->len, 1);
    dk_copy_remove(dir, job->vm, "one");
    g_autoptr(GPtrArray) none = dk_copy_list(dir);
    assert_int_equal(none->len, 0);
}

static void test_lock(void **state)
{
    const World *world = *state;
    int lock = dk_copy_lock(world->dir, "web1");
    assert_true(lock >= 0);
    assert_true(dk_copy_is_locked(world->dir, "web1"));
    assert_int_equal(dk_copy_lock(world->dir, "web1"), -1);
    close(lock);
    assert_false(dk_copy_is_locked(world->dir, "web1"));
}

static void test_target(void **state)
{
    const World *world = *state;
    g_autofree char *taken = put(world, "web1.img", "another VM's");
    g_autofree char *path = dk_file_make(world->dir, "web1.img", "one", NULL, NULL);
    g_autoptr(DkCopy) job = job_new(NULL, path);
    assert_true(g_str_has_suffix(path, "/web1-2.img"));
    assert_true(dk_file_drop(job, NULL));
    assert_false(g_file_test(path, G_FILE_TEST_EXISTS));
    assert_true(g_file_test(taken, G_FILE_TEST_EXISTS));
    assert_true(dk_file_drop(job, NULL)); /* twice is once */
}

/* Once it is a disk, a job that somebody still remembers removes it no more. */
static void test_target_that_is_a_disk(void **state)
{
    const World *world = *state;
    g_autofree char *path = dk_file_make(world->dir, "web1.img", "one", NULL, NULL);
    g_autoptr(DkCopy) job = job_new(NULL, path);
    assert_true(dk_file_keep(job, NULL));
    assert_true(dk_file_drop(job, NULL));
    assert_true(g_file_test(path, G_FILE_TEST_EXISTS));
}

static void test_source(void **state)
{
    const World *world = *state;
    g_autofree char *path = put(world, "old.img", "data"), *where = NULL, *again = NULL, *stranger = NULL;
    g_autoptr(DkCopy) job = job_new(path, NULL);
    job->source = DK_SOURCE_RENAME;
    assert_true(dk_file_give_up(job, 0, &where, NULL));
    assert_non_null(strstr(where, "old.img.moved-"));
    assert_true(g_file_test(where, G_FILE_TEST_EXISTS));
    assert_false(g_file_test(path, G_FILE_TEST_EXISTS));
    g_autofree char *other = put(world, "old.img", "another VM's");
    assert_true(dk_file_give_up(job, 0, &again, NULL));
    assert_null(again);
    assert_true(g_file_test(other, G_FILE_TEST_EXISTS));
    job->source = DK_SOURCE_REMOVE;
    assert_true(dk_file_give_up(job, 0, &stranger, NULL));
    assert_true(g_file_test(other, G_FILE_TEST_EXISTS));
}

static void test_state(void **state G_GNUC_UNUSED)
{
    DkState said = {.id = "one", .kind = DK_STATE_FAILED, .done_bytes = 5, .total_bytes = 10, .why = "no; room\nleft"};
    g_autofree char *text = dk_state_format(&said);
    g_auto(DkState) heard = {0};
    assert_true(dk_state_parse(text, &heard));
    assert_int_equal(heard.kind, DK_STATE_FAILED);
    assert_string_equal(heard.why, said.why);
    assert_null(heard.where);
    assert_false(dk_state_parse("", &heard));
}

static void test_time_left(void **state G_GNUC_UNUSED)
{
    assert_int_equal(dk_state_left_ms(&(DkState){.done_bytes = 0, .total_bytes = 100}, 1000), 1000);
    assert_int_equal(dk_state_left_ms(&(DkState){.done_bytes = 25, .total_bytes = 100}, 1000), 3000);
    assert_int_equal(dk_state_left_ms(&(DkState){.done_bytes = 100, .total_bytes = 100}, 4000), 0);
}

static void test_a_clone_is_where_its_template_is(void **state)
{
    const World *world = *state;
    const char *argv[] = {"sh", "-ec",
        "mkdir old new; qemu-img create -q -f qcow2 old/base 1M; qemu-img create -q -f qcow2 new/plain 1M;"
        "qemu-img create -q -f qcow2 -F qcow2 -b ../old/base new/clone; qemu-img create -q -f qcow2 -F qcow2 -b plain "
        "new/near; qemu-img create -q -f qcow2 -F qcow2 -b clone new/deep",
        NULL};
    static const struct {
        const char *image;
        gboolean there;
    } rows[] = {
        {"new/plain", TRUE}, {"new/near", TRUE}, {"new/clone", FALSE}, {"new/deep", FALSE}, {"old/base", FALSE}};
    int status = -1;
    assert_true(
        g_spawn_sync(world->dir, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
    assert_int_equal(status, 0);
    g_autofree char *dir = g_build_filename(world->dir, "new", NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *path = g_build_filename(world->dir, rows[i].image, NULL);
        assert_int_equal(dk_file_chain_is_in(path, "qcow2", dir), rows[i].there);
    }
}

static void test_a_copy_is_reported_from_its_record_to_its_end(void **state)
{
    const World *world = *state;
    static const struct {
        const char *node, *ended_id, *fact;
        gboolean off, runs;
    } rows[] = {
        {"node1", NULL, HA_GROUND_BUSY, .runs = TRUE},
        {"node1", NULL, HA_GROUND_BUSY_OFF, .off = TRUE},
        {"node1", NULL, NULL, .runs = FALSE},
        {"node2", NULL, NULL, .runs = TRUE},
        {"node1", "earlier", HA_GROUND_BUSY, .runs = TRUE},
        {"node1", "one", NULL, .runs = TRUE},
    };
    g_autofree char *copies = g_build_filename(world->dir, "copies", NULL);
    g_autoptr(DkCopy) copy = job_new(NULL, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaReport) report = ha_report_new(rows[i].node, 1);
        copy->off = rows[i].off;
        assert_true(dk_copy_write(copies, copy, NULL));
        if (rows[i].runs)
            g_ptr_array_add(report->vms, ha_report_vm_new(copy->vm));
        if (rows[i].ended_id)
            dk_state_write(world->dir, copy->vm, &(DkState){.id = (char *)rows[i].ended_id, .kind = DK_STATE_MOVED});
        dk_report_fill(copies, world->dir, report);
        assert_int_equal(report->facts->len, rows[i].fact != NULL);
        assert_true(!rows[i].fact || ha_facts_find(report->facts, rows[i].fact, copy->vm));
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {TEST(test_text), TEST(test_file), TEST(test_lock), TEST(test_target),
        TEST(test_target_that_is_a_disk), TEST(test_source), TEST(test_state), TEST(test_time_left),
        TEST(test_a_clone_is_where_its_template_is), TEST(test_a_copy_is_reported_from_its_record_to_its_end)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
