/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What disks are based on by their own headers: images of this test's own, as qemu-img makes them. */
#include "agent/image/io_images.h"

#include <glib/gstdio.h>
#include <sys/stat.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/tree.h"

static void names_are_those_of_definitions(void **state)
{
    static const char *const cases[][2] = {
        {"/srv/x/../golden.img", "/srv/golden.img"},
        {"nbd://Store/golden", "nbd://store:10809/golden"},
        {"nbd://10.0.0.1:10810/golden", "nbd://10.0.0.1:10810/golden"},
        {"iscsi://admin%secret@san/iqn.a:b/1", "iscsi://san:3260/iqn.a:b/1"},
        {"rbd:pool/golden:mon_host=a", "rbd:///pool/golden"},
        {"json:{\"driver\":\"nbd\"}", NULL},
        {"golden.img", NULL},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *name = io_images_name(cases[i][0]);
        if (g_strcmp0(name, cases[i][1]) != 0)
            fail_msg("%s is %s", cases[i][0], name ? name : "(none)");
    }
}

static void make(const char *dir, const char *name, const char *based_on, const char *format)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    const char *argv[] = {
        "qemu-img", "create", "-q", "-u", "-f", "qcow2", "-b", based_on, "-F", format, path, "1M", NULL};
    int status = 1;

    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
    assert_int_equal(status, 0);
}

static void a_header_tells_its_whole_chain(void **state)
{
    g_autofree char *tool = g_find_program_in_path("qemu-img"), *dir = g_dir_make_tmp("hactl-images-XXXXXX", NULL);
    g_autofree char *xml = g_strdup_printf("<domain><devices><disk type='file'><driver type='qcow2'/><source file='%s/"
                                           "top.qcow2'/></disk></devices></domain>",
        dir);
    g_autofree char *middle = g_strdup_printf("read:%s/middle.qcow2", dir);

    if (tool == NULL)
        skip();
    make(dir, "middle.qcow2", "nbd://store/golden", "raw");
    make(dir, "top.qcow2", "middle.qcow2", "qcow2");
    assert_true(io_images_asks(xml));
    g_autoptr(GPtrArray) names = io_images_read(xml);
    assert_int_equal(names->len, 2);
    assert_string_equal(names->pdata[0], middle);
    assert_string_equal(names->pdata[1], "read:nbd://store:10809/golden");

    g_autofree char *partial =
        g_strdup_printf("<domain><devices><disk type='file'><driver type='qcow2'/><source file='/a'/><readonly/>"
                        "<backingStore type='file'><format type='qcow2'/><source file='%s/top.qcow2'/></backingStore>"
                        "</disk></devices></domain>",
            dir);
    g_autoptr(GPtrArray) all = io_images_read_all(partial);
    assert_false(io_images_asks(partial));
    assert_int_equal(all->len, 2);
    assert_string_equal(all->pdata[0], middle);
    remove_tree(dir);
}

static void storage_that_hangs_gives_no_chain(void **state)
{
    g_autofree char *tool = g_find_program_in_path("qemu-img"), *dir = g_dir_make_tmp("hactl-images-XXXXXX", NULL);
    g_autofree char *path = g_build_filename(dir, "top.qcow2", NULL);
    g_autofree char *xml = g_strdup_printf(
        "<domain><devices><disk type='file'><driver type='qcow2'/><source file='%s'/></disk></devices></domain>", path);

    if (tool == NULL)
        skip();
    g_autoptr(GPtrArray) missing = io_images_read(xml);
    assert_int_equal(missing->len, 0);
    assert_int_equal(mkfifo(path, 0600), 0); /* opening it blocks */
    assert_null(io_images_read(xml));
    remove_tree(dir);
}

static void images_on_nfs_are_opened_directly(void **state)
{
    g_autofree char *options = io_images_direct("/srv/vms/a,b.qcow2", "qcow2");

    assert_string_equal(
        options, "driver=qcow2,file.driver=file,file.cache.direct=on,file.filename=/srv/vms/a,,b.qcow2");
}

static void a_chain_that_is_given_is_not_looked_for(void **state)
{
    assert_false(io_images_asks("<domain><devices><disk type='file'><driver type='qcow2'/><source file='/a'/>"
                                "<backingStore/></disk><disk type='file'><driver type='raw'/><source file='/b'/></disk>"
                                "</devices></domain>"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_are_those_of_definitions),
        cmocka_unit_test(a_header_tells_its_whole_chain),
        cmocka_unit_test(storage_that_hangs_gives_no_chain),
        cmocka_unit_test(images_on_nfs_are_opened_directly),
        cmocka_unit_test(a_chain_that_is_given_is_not_looked_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
