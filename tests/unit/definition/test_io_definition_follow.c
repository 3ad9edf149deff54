/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A snapshot, a block copy, a commit back: the next start finds the image that the guest wrote to last. */
#include "agent/definition/io_definition_follow.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define DOMAIN(disks) "<domain><name>web</name><devices>" disks "</devices></domain>"
#define DISK(format, file)                                                                                             \
    "<disk type='file' device='disk'><driver name='qemu' type='" format "' cache='none'/><source file='" file          \
    "'/><target dev='vda'/></disk>"
#define LIVE(format, file)                                                                                             \
    "<disk type='file' device='disk'><driver name='qemu' type='" format "'/><source file='" file                       \
    "' index='3'/><backingStore type='file'><source file='/srv/web.img'/></backingStore><target dev='vda'/></disk>"

static void test_snapshot_and_back(void **state)
{
    const char *base = DOMAIN(DISK("raw", "/srv/web.img"));
    g_autofree char *words = NULL;
    g_autofree char *overlay = io_definition_follow(base, base, DOMAIN(LIVE("qcow2", "/srv/web.s1")), &words);

    assert_non_null(overlay);
    assert_string_equal(words, "vda=/srv/web.s1");
    assert_non_null(strstr(overlay, "<source file=\"/srv/web.s1\"/>"));
    assert_non_null(strstr(overlay, "type=\"qcow2\" cache=\"none\""));
    assert_null(strstr(overlay, "backingStore"));

    assert_null(io_definition_follow(overlay, overlay, DOMAIN(LIVE("qcow2", "/srv/web.s1")), NULL));
    g_autofree char *back = io_definition_follow(overlay, overlay, DOMAIN(LIVE("raw", "/srv/web.img")), NULL);
    assert_non_null(strstr(back, "<source file=\"/srv/web.img\"/>"));
    assert_non_null(strstr(back, "type=\"raw\" cache=\"none\""));
}

static void test_moved_to_a_server(void **state)
{
    const char *base = DOMAIN(DISK("raw", "/srv/web.img"));
    g_autofree char *moved = io_definition_follow(base, base,
        DOMAIN("<disk type='network' device='disk'><driver name='qemu' type='raw'/><source protocol='nbd' name='w'>"
               "<host name='store' port='10809'/></source><target dev='vda'/></disk>"),
        NULL);

    assert_non_null(strstr(moved, "<disk type=\"network\""));
    assert_non_null(strstr(moved, "<host name=\"store\" port=\"10809\"/>"));
}

static void test_what_is_left_alone(void **state)
{
    const char *base = DOMAIN(DISK("raw", "/srv/web.img"));

    assert_null(io_definition_follow(base, base, DOMAIN(LIVE("raw", "/srv/web.img")), NULL));
    /* an admin gave it another disk for its next start */
    assert_null(
        io_definition_follow(DOMAIN(DISK("raw", "/srv/new.img")), base, DOMAIN(LIVE("qcow2", "/srv/web.s1")), NULL));
    assert_null(io_definition_follow(DOMAIN("<disk device='cdrom'><source file='/a'/><target dev='sda'/></disk>"),
        DOMAIN("<disk device='cdrom'><source file='/a'/><target dev='sda'/></disk>"),
        DOMAIN("<disk device='cdrom'><source file='/b'/><target dev='sda'/></disk>"), NULL));
    assert_null(io_definition_follow(base, base, "no XML", NULL));
}

#define OVER(target, file, below)                                                                                      \
    "<disk type='file' device='disk'><source file='" file "'/>" below "<target dev='" target "'/></disk>"
#define BELOW(file, below) "<backingStore type='file'><source file='" file "'/>" below "</backingStore>"

/* The definition has the moved image, and the domain's mark is still the old one. */
static void test_snapshot_right_after_a_move(void **state)
{
    const char *started = DOMAIN(OVER("vda", "/old", "")), *next = DOMAIN(OVER("vda", "/new", ""));
    const char *live = DOMAIN(OVER("vda", "/new.s2", BELOW("/new.s1", BELOW("/new", ""))));
    g_autofree char *words = NULL, *followed = io_definition_follow(next, started, live, &words);

    assert_string_equal(words, "vda=/new.s2");
    assert_null(io_definition_follow_conflicts(next, started, live));
    assert_null(io_definition_follow(next, started, next, NULL));
    assert_null(io_definition_follow_conflicts(next, started, next));
}

static void test_going_back_is_not_overruled(void **state)
{
    const char *started = DOMAIN(OVER("vda", "/s1", "")), *next = DOMAIN(OVER("vda", "/base", ""));
    const char *same = DOMAIN(OVER("vda", "/s1", BELOW("/base", "")));
    const char *later = DOMAIN(OVER("vda", "/s2", BELOW("/s1", BELOW("/base", ""))));
    g_autofree char *conflicts = io_definition_follow_conflicts(next, started, later);

    assert_null(io_definition_follow(next, started, same, NULL));
    assert_null(io_definition_follow_conflicts(next, started, same));
    assert_null(io_definition_follow(next, started, later, NULL));
    assert_string_equal(conflicts, "vda=/s2");
}

static void test_one_disk_follows_and_another_cannot(void **state)
{
    const char *started = DOMAIN(OVER("vda", "/a", "") OVER("vdb", "/b", ""));
    const char *next = DOMAIN(OVER("vda", "/a", "") OVER("vdb", "/other", ""));
    const char *live = DOMAIN(OVER("vda", "/a.s1", BELOW("/a", "")) OVER("vdb", "/b.s1", BELOW("/b", "")));
    g_autofree char *words = NULL, *followed = io_definition_follow(next, started, live, &words);
    g_autofree char *conflicts = io_definition_follow_conflicts(followed, started, live);

    assert_string_equal(words, "vda=/a.s1");
    assert_string_equal(conflicts, "vdb=/b.s1");
}

#define LOGIN "<auth username='libvirt'><secret type='ceph' usage='key'/></auth>"
#define CEPH "<disk type='network'>" LOGIN "<source protocol='rbd' name='vms/web'/><target dev='vda'/></disk>"

static void test_login_goes_with_its_image(void **state)
{
    const char *ceph = DOMAIN(CEPH), *file = DOMAIN(DISK("raw", "/srv/web.img"));
    g_autofree char *away = io_definition_follow(ceph, ceph, file, NULL),
                    *back = io_definition_follow(file, file, ceph, NULL);
    g_autofree char *overlay = io_definition_follow(ceph, ceph,
        DOMAIN("<disk type='file'><source file='/srv/web.s1'/><backingStore type='network'><source protocol='rbd' "
               "name='vms/web'>" LOGIN "</source></backingStore><target dev='vda'/></disk>"),
        NULL);

    assert_null(strstr(away, "<auth"));
    assert_non_null(strstr(back, "<auth"));
    assert_non_null(strstr(overlay, "</auth></source></backingStore>"));
    assert_null(io_definition_follow(overlay, overlay, overlay, NULL));
    g_autofree char *pulled = io_definition_follow(overlay, overlay,
        DOMAIN("<disk type='file'><source file='/srv/web.s1'/><backingStore/><target dev='vda'/></disk>"), NULL);
    assert_null(strstr(pulled, "rbd"));
}

/* `storage move` writes the definition from its own XML, and hactld marks the domain from libvirt's. */
static void test_label_of_the_start_leaves_no_trace(void **state)
{
    static const char before[] = DOMAIN("<disk type='file'><source file='/srv/a'/><target dev='vda'/></disk>");
    g_autofree char *written = io_definition_follow(
        before, before, DOMAIN("<disk type='file'><source file='/srv/b'/><target dev='vda'/></disk>"), NULL);
    g_autofree char *marked = io_definition_follow(before, before,
        DOMAIN("<disk type='file'><source file='/srv/b' index='2'>\n  <seclabel model='dac' relabel='no'/>\n</source>"
               "<target dev='vda'/></disk>"),
        NULL);

    assert_non_null(written);
    assert_string_equal(marked, written);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_login_goes_with_its_image),
        cmocka_unit_test(test_snapshot_and_back),
        cmocka_unit_test(test_snapshot_right_after_a_move),
        cmocka_unit_test(test_going_back_is_not_overruled),
        cmocka_unit_test(test_one_disk_follows_and_another_cannot),
        cmocka_unit_test(test_moved_to_a_server),
        cmocka_unit_test(test_what_is_left_alone),
        cmocka_unit_test(test_label_of_the_start_leaves_no_trace),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
