/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Volumes in a directory pool, with the real qemu-img. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"
#include "agent/cli/cli_cleanup.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/pool/cli_pool_file.h"
#include "agent/ops/pool/cli_volume.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#define MIB (G_GUINT64_CONSTANT(1) << 20)
#define SUCCEEDS(...) assert_null(run((const char *const[]){__VA_ARGS__, NULL}))

static char *home; /* the working directory, which holds the pool and the sources */
static HaPoolSpec *pool;

/* Returns: NULL if it succeeded. */
static char *run(const char *const *argv)
{
    g_autoptr(IoRun) done = io_run(argv, NULL, IO_RUN_QUICK_MS);
    return g_strdup(done->error);
}

static int set_up(void **state)
{
    home = g_dir_make_tmp("hactl-volume-XXXXXX", NULL);
    pool = ha_pool_spec_new("nas", HA_POOL_KIND_DIR);
    pool->path = g_build_filename(home, "a <pool>, it's", NULL);
    pool->id = g_strdup("1");
    g_setenv(IO_USER_QEMU_CONF_ENV, "qemu.conf", TRUE);
    gboolean created = FALSE;
    return chdir(home) || g_mkdir(pool->path, 0755) ||
           !g_file_set_contents("qemu.conf", "user = \"+0\"\ngroup = \"+0\"\n", -1, NULL) ||
           !cli_pool_file_mark(pool, &created, NULL) || !created;
}

static int tear_down(void **state)
{
    assert_int_equal(chdir("/"), 0);
    SUCCEEDS("rm", "-r", home);
    g_free(home);
    ha_pool_spec_free(pool);
    return 0;
}

static guint count_images(void)
{
    g_autoptr(GDir) directory = g_dir_open(pool->path, 0, NULL);
    guint n = 0;
    for (const char *name = NULL; (name = g_dir_read_name(directory));)
        n += !g_str_has_prefix(name, ".hactl-pool-");
    return n;
}

static void assert_fails(gboolean ok, GError **error, const char *part)
{
    assert_false(ok);
    if ((*error)->domain != CLI_ERROR || !g_str_has_prefix((*error)->message, "t: ") ||
        !strstr((*error)->message, part))
        fail_msg("expected \"%s\" in \"%s\"", part, (*error)->message);
    g_clear_error(error);
}

static void assert_size(const char *path, guint64 size_bytes)
{
    const char *argv[] = {"qemu-img", "info", "--output=json", path, NULL};
    g_autofree char *info = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);
    g_autofree char *wanted = g_strdup_printf("\"virtual-size\": %" G_GUINT64_FORMAT ",", size_bytes);
    assert_non_null(strstr(info, wanted));
}

static void nothing_is_overwritten(void **state)
{
    g_autoptr(CliVolume) first = cli_volume_create(pool, "../web 1", "vda", 2 * MIB, "t", NULL);
    g_autoptr(CliVolume) second = cli_volume_create(pool, "../web 1", "vda", MIB, "t", NULL);
    assert_string_equal(first->path + strlen(pool->path), "/_._web_1-vda.qcow2");
    assert_string_equal(second->path + strlen(pool->path), "/_._web_1-vda-2.qcow2");
    assert_size(first->path, 2 * MIB);

    g_autofree char *xml = cli_volume_disk_xml(first, "vda", "virtio");
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    assert_string_equal(io_xml_attr(io_xml_child(io_xml_root(doc), "source"), "file"), first->path);

    assert_int_equal(g_rename(first->path, second->path), 0);
    cli_volume_discard(second, "t");
    assert_size(second->path, 2 * MIB);
    assert_int_equal(g_rename(second->path, first->path), 0);
    cli_volume_discard(first, "t");
    assert_int_equal(count_images(), 0);
}

static void an_import_keeps_the_content(void **state)
{
    GError *error = NULL;
    assert_true(g_file_set_contents("a:b, c.IMG", "boot sector", -1, NULL));
    g_autoptr(CliVolume) disk = cli_volume_import(pool, "web1", "vda", "a:b, c.IMG", NULL, 4 * MIB, "t", NULL);
    g_autoptr(CliVolume) seed = cli_volume_copy_raw(pool, "web1", "seed", "a:b, c.IMG", "t", NULL);
    assert_string_equal(seed->format, "raw");
    SUCCEEDS("qemu-img", "compare", "./a:b, c.IMG", disk->path);
    SUCCEEDS("cmp", "-n", "11", "a:b, c.IMG", seed->path);
    assert_size(disk->path, 4 * MIB);
    assert_true(cli_volume_grow(pool, disk->path, "qcow2", 8 * MIB, FALSE, "t", NULL));
    assert_fails(cli_volume_grow(NULL, disk->path, "qcow2", MIB, FALSE, "t", &error), &error, "cannot grow");
    assert_size(disk->path, 8 * MIB);
}

static void bad_input_leaves_no_file(void **state)
{
    GError *error = NULL;
    SUCCEEDS("qemu-img", "create", "-f", "qcow2", "base", "2M");
    SUCCEEDS("qemu-img", "create", "-f", "qcow2", "-b", "base", "-F", "qcow2", "overlay");
    SUCCEEDS("qemu-img", "create", "-f", "qcow2", "-o", "data_file=data", "split", "2M");
    SUCCEEDS("touch", "empty");
    static const char *const rows[][2] = {{"none", "No such file"}, {"overlay", "backing file"}, {"split", "data file"},
        {"empty", "is empty"}, {"base", "shrunk"}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_fails(
            cli_volume_import(pool, "a", "vda", rows[i][0], NULL, MIB, "t", &error) != NULL, &error, rows[i][1]);
    assert_fails(cli_volume_create(pool, "a", "vda", MIB << 36, "t", &error) != NULL, &error, "in total");
    assert_fails(cli_volume_room(pool, MIB << 36, "t", &error), &error, "not enough space");
    g_autofree char *outside = g_build_filename(pool->path, "..", "base", NULL);
    assert_fails(cli_volume_remove(pool, outside, NULL, "t", &error), &error, "not in pool");
    assert_int_equal(count_images(), 0);
}

static void a_bare_mount_point_stays_empty(void **state)
{
    GError *error = NULL;
    assert_true(cli_pool_file_unmark(pool, NULL));
    assert_fails(cli_volume_create(pool, "a", "vda", MIB, "t", &error) != NULL, &error, "not mounted");
    assert_false(cli_pool_file_test(pool, NULL));
    assert_false(cli_pool_file_inspect(pool, NULL));
    assert_int_equal(count_images(), 0);
}

/* Removing a logical volume waits for hactld. */
static void a_cleanup_sets_the_interrupt_aside(void **state)
{
    cli_interrupt_catch();
    assert_int_equal(raise(SIGINT), 0);
    CliCleanup cleanup = cli_cleanup_begin();
    assert_false(cli_interrupt_pending());
    cli_cleanup_end(&cleanup);
    assert_true(cli_interrupt_pending());

    assert_true(cli_cleanup_begin().interrupted);
    CliCleanup undisturbed = cli_cleanup_begin();
    cli_cleanup_end(&undisturbed);
    assert_false(cli_interrupt_pending());
}

/* The last test: the signal stays pending. */
static void an_interrupted_copy_is_removed(void **state)
{
    GError *error = NULL;
    SUCCEEDS("truncate", "-s", "1M", "source");
    cli_interrupt_catch();
    assert_int_equal(raise(SIGINT), 0);
    assert_fails(cli_volume_import(pool, "a", "vda", "source", "raw", 0, "t", &error) != NULL, &error, "interrupted");
    assert_int_equal(count_images(), 0);
}

/* ext4 and XFS give the new file the old one's inode number. */
static void a_later_file_of_the_same_name_is_kept(void **state)
{
    int mount_id = 0;
    if (name_to_handle_at(AT_FDCWD, home, &(struct file_handle){0}, &mount_id, 0) != 0 && errno != EOVERFLOW)
        skip(); /* a container's overlayfs, which cannot be a pool */
    GError *error = NULL;
    g_autoptr(CliVolume) volume = cli_volume_create(pool, "web1", "vda", MIB, "t", NULL);
    assert_int_equal(g_unlink(volume->path), 0);
    SUCCEEDS("qemu-img", "create", "-f", "qcow2", volume->path, "2M");
    assert_fails(cli_volume_remove(pool, volume->path, volume->identity, "t", &error), &error, "not the expected");
    assert_size(volume->path, 2 * MIB);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_later_file_of_the_same_name_is_kept, set_up, tear_down),
        cmocka_unit_test_setup_teardown(nothing_is_overwritten, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_import_keeps_the_content, set_up, tear_down),
        cmocka_unit_test_setup_teardown(bad_input_leaves_no_file, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_bare_mount_point_stays_empty, set_up, tear_down),
        cmocka_unit_test(a_cleanup_sets_the_interrupt_aside),
        cmocka_unit_test_setup_teardown(an_interrupted_copy_is_removed, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
