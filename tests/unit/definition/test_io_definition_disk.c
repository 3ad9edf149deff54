/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static gboolean is_shared(const char *path G_GNUC_UNUSED)
{
    return TRUE;
}

static HaNeeds *parse(const char *disks)
{
    g_autofree char *xml = g_strdup_printf(
        "<domain><name>a</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid><memory>1</memory><devices>%s"
        "</devices></domain>",
        disks);
    g_autoptr(GError) error = NULL;
    HaNeeds *needs = io_definition_parse(xml, strlen(xml), is_shared, &error);
    if (needs == NULL)
        fail_msg("%s", error->message);
    return needs;
}

static void one_spelling_for_each_disk(void **state)
{
    static const struct {
        const char *disk, *name;
    } cases[] = {
        {"<disk><source file='/nowhere//x/../a.img'/></disk>", "/nowhere/a.img"},
        {"<disk type='network'><source protocol='nbd' name='s'><host name='Store'/></source></disk>",
            "nbd://store:10809/s"},
        {"<disk type='network'><source protocol='nbd' name='/s'><host name='store' port='10809'/></source></disk>",
            "nbd://store:10809/s"},
        {"<disk type='network'><source protocol='iscsi' name='iqn.a:b'><host name='s'/></source></disk>",
            "iscsi://s:3260/iqn.a:b/0"},
        {"<disk type='network'><source protocol='rbd' name='p/a'/></disk>", "rbd:///p/a"},
        {"<disk type='network'><source protocol='rbd' name='p/a'><host name='m2' port='3300'/><host name='m1'/>"
         "</source></disk>",
            "rbd://m1,m2/p/a"},
        {"<disk><source file='/a'/><readonly/></disk>", NULL},
        {"<disk><source file='/a'/><shareable/></disk>", NULL},
        {"<disk device='cdrom'><source file='/a'/></disk>", NULL},
        {"<disk><target dev='vda'/></disk>", NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(HaNeeds) needs = parse(cases[i].disk);

        assert_int_equal(needs->disks->len, cases[i].name ? 1 : 0);
        if (cases[i].name)
            assert_string_equal(needs->disks->pdata[0], cases[i].name);
    }
}

#define FORMAT "<format type='qcow2'/>"

static void what_a_disk_is_based_on_is_read(void **state)
{
    static const struct {
        const char *disk, *names; /* joined by blanks */
    } cases[] = {
        {"<disk><source file='/c.qcow2'/><backingStore/></disk>", "/c.qcow2"},
        {"<disk><source file='/c.qcow2'/><backingStore type='file'>" FORMAT "<source file='/b.qcow2'/>"
         "<backingStore type='block'>" FORMAT "<source dev='/dev/vg/golden'/><backingStore/></backingStore>"
         "</backingStore></disk>",
            "/c.qcow2 read:/b.qcow2 read:/dev/mapper/vg-golden"},
        {"<disk type='network'><source protocol='nbd' name='c'><host name='s'/></source><backingStore type='network'>"
         "<source protocol='rbd' name='p/golden'/></backingStore></disk>",
            "nbd://s:10809/c read:rbd:///p/golden"},
        {"<disk><source file='/golden.img'/><transient/></disk>", "read:/golden.img"},
        {"<disk><source file='/c.qcow2'/><readonly/><backingStore type='file'><source "
         "file='/b'/></backingStore></disk>",
            ""},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(HaNeeds) needs = parse(cases[i].disk);
        g_ptr_array_add(needs->disks, NULL);
        g_autofree char *names = g_strjoinv(" ", (char **)needs->disks->pdata);
        assert_string_equal(names, cases[i].names);
    }
}

static void a_symbolic_link_is_followed(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-disk-XXXXXX", NULL);
    g_autofree char *link = g_build_filename(dir, "link", NULL);
    g_autofree char *disk = g_strdup_printf("<disk><source file='%s/a.img'/></disk>", link);

    assert_int_equal(symlink("/nowhere/images", link), 0);
    g_autoptr(HaNeeds) needs = parse(disk);
    assert_string_equal(needs->disks->pdata[0], "/nowhere/images/a.img");
    unlink(link);
    rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_spelling_for_each_disk),
        cmocka_unit_test(what_a_disk_is_based_on_is_read),
        cmocka_unit_test(a_symbolic_link_is_followed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
