/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What speaks against a copy, before anything is begun. */
#include "agent/disk/dk_check.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define GIB (G_GUINT64_CONSTANT(1) << 30)

static void test_image(void **state G_GNUC_UNUSED)
{
    static const char chain[] =
        "[{\"virtual-size\": 100, \"actual-size\": 10, \"backing-filename\": \"golden\", \"snapshots\": []},"
        " {\"virtual-size\": 100, \"actual-size\": 30}]";
    const DkDisk disk = {.target = "vda", .path = "/srv/a"};
    g_auto(IoImage) image = {0};
    g_autofree char *remark = NULL;
    assert_true(io_image_parse(chain, &image, NULL));
    assert_int_equal(image.size_bytes, 100);
    assert_int_equal(image.held_bytes, 40);
    g_autofree char *why = dk_check_image(&disk, &image, &remark);
    assert_non_null(strstr(why, "snapshots"));
    image.snapshots = FALSE;
    g_autofree char *none = dk_check_image(&disk, &image, &remark);
    assert_null(none);
    assert_non_null(strstr(remark, "golden"));
    g_auto(IoImage) server = {0};
    assert_true(io_image_parse("[{\"virtual-size\": 100}]", &server, NULL)); /* nobody knows what it holds */
    assert_int_equal(server.held_bytes, 100);
    assert_false(io_image_parse("{}", &server, NULL));
    assert_false(io_image_parse("[]", &server, NULL));
}

static void test_what_an_image_holds(void **state G_GNUC_UNUSED)
{
    static const char info[] =
        "[{\"virtual-size\": 1000, \"actual-size\": 0, \"cluster-size\": 131072, \"format-specific\": "
        "{\"data\": {\"refcount-bits\": 16, \"compression-type\": \"zstd\", \"extended-l2\": true, \"bitmaps\": []}}}]";
    const DkDisk disk = {.target = "vda"};
    g_auto(IoImage) image = {0};
    assert_true(io_image_parse(info, &image, NULL));
    assert_string_equal(
        image.options, "cluster_size=131072,refcount_bits=16,compression_type=zstd,lazy_refcounts=off,extended_l2=on");
    io_image_take_measure(&image, "{\"required\": 800}");
    assert_int_equal(image.held_bytes, 800);
    io_image_take_measure(&image, NULL);
    assert_int_equal(image.held_bytes, 1000);
    assert_null(dk_check_bitmaps(&disk, &image, "qcow2"));
    g_autofree char *why = dk_check_bitmaps(&disk, &image, "raw");
    assert_non_null(strstr(why, "bitmaps"));
}

static void test_image_of_a_running_vm(void **state G_GNUC_UNUSED)
{
    static const char blocks[] =
        "{\"return\": [{\"device\": \"empty drive\"},"
        " {\"inserted\": {\"image\": {\"filename\": \"/srv/a\", \"virtual-size\": 100, \"actual-size\": 10,"
        "  \"backing-image\": {\"filename\": \"/srv/golden\", \"virtual-size\": 100, \"actual-size\": 30}}}},"
        " {\"inserted\": {\"image\": {\"virtual-size\": 50, \"actual-size\": 70, \"snapshots\": [{}],"
        "  \"filename\": \"json:{\\\"backing\\\": null, \\\"file\\\": {\\\"filename\\\": \\\"/srv/b\\\"}}\"}}}]}";
    g_auto(IoImage) a = {0}, b = {0}, none = {0};
    assert_true(io_image_parse_running(blocks, "/srv/a", &a, NULL));
    assert_int_equal(a.held_bytes, 40);
    assert_false(a.snapshots);
    assert_true(io_image_parse_running(blocks, "/srv/b", &b, NULL));
    assert_int_equal(b.held_bytes, 50);
    assert_true(b.snapshots);
    assert_false(io_image_parse_running(blocks, "/srv/c", &none, NULL));
    assert_false(io_image_parse_running("{\"error\": {}}", "/srv/a", &none, NULL));
}

static void test_both_definitions_name_the_disk(void **state G_GNUC_UNUSED)
{
    const DkDisk a = {.name = "/srv/a", .own = TRUE}, b = {.name = "/srv/b", .own = TRUE};
    g_autofree char *attached = dk_check_defined("vdb", &a, NULL), *pending = dk_check_defined("vdb", NULL, &a);
    g_autofree char *changed = dk_check_defined("vdb", &a, &b);
    assert_null(dk_check_defined("vdb", &a, &a));
    assert_non_null(strstr(attached, "not in its definition"));
    assert_non_null(strstr(pending, "until its next start"));
    assert_non_null(strstr(changed, "will be /srv/b"));
}

static void test_room(void **state G_GNUC_UNUSED)
{
    const IoImage image = {.size_bytes = 100 * GIB, .held_bytes = 10 * GIB};
    char *remark = NULL;
    assert_null(dk_check_room(&image, 200 * GIB, 1000 * GIB, &remark));
    assert_null(remark);
    assert_null(dk_check_room(&image, 100 * GIB, 1000 * GIB, &remark)); /* thin it fits; 50 GiB stay free */
    assert_non_null(remark);
    g_free(remark);
    g_autofree char *why = dk_check_room(&image, 55 * GIB, 1000 * GIB, &remark);
    assert_non_null(why);
    assert_null(remark);
}

static void test_others(void **state G_GNUC_UNUSED)
{
    g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");
    HkPlace *own = hk_places_add(places, "web1", "aaaa", HK_PLACE_HERE, NULL);
    HkPlace *clone = hk_places_add(places, "web2", "bbbb", HK_PLACE_AWAY, "node2");
    g_ptr_array_add(own->disks, g_strdup("/srv/a/web1"));
    g_ptr_array_add(clone->disks, g_strdup("/srv/a/web2"));
    assert_null(dk_check_others(places, "AAAA", "/srv/a/web1", "/srv/b/web1"));
    g_autofree char *taken = dk_check_others(places, "aaaa", "/srv/a/web1", "/srv/a/web2");
    assert_non_null(strstr(taken, "web2 already uses"));
    g_ptr_array_add(clone->disks, g_strdup("read:/srv/a/web1"));
    g_autofree char *based = dk_check_others(places, "aaaa", "/srv/a/web1", "/srv/b/web1");
    assert_non_null(strstr(based, "has the backing file"));
}

/* Whoever forces it would copy a disk onto itself, or onto the guest's other one. */
static void test_own(void **state G_GNUC_UNUSED)
{
    DkDisk system = {.target = "vda", .name = "nbd://san:10809/web1"}, data = {.target = "vdb", .name = "/dev/vg/data"};
    DkDisk unknown = {.target = "vdc"};
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    g_ptr_array_add(all, &unknown);
    g_ptr_array_add(all, &system);
    g_ptr_array_add(all, &data);
    g_autofree char *first = dk_check_own(all, "nbd://san:10809/web1"), *second = dk_check_own(all, "/dev/vg/data");
    assert_string_equal(first, "the target is already the VM's disk vda; choose another target");
    assert_string_equal(second, "the target is already the VM's disk vdb; choose another target");
    assert_null(dk_check_own(all, "/dev/vg/other"));
}

static void test_disk(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) none = g_ptr_array_new();
    DkDisk disk = {.target = "vda", .address = "/srv/a", .format = "raw", .own = TRUE};
    assert_null(dk_check_disk("vda", &disk, none));
    disk.format = "vmdk";
    g_autofree char *format = dk_check_disk("vda", &disk, none);
    assert_non_null(strstr(format, "vmdk"));
    disk.encrypted = TRUE;
    g_autofree char *secret = dk_check_disk("vda", &disk, none);
    assert_non_null(strstr(secret, "encrypted"));
    disk.own = FALSE;
    g_autofree char *shared = dk_check_disk("vda", &disk, none);
    assert_non_null(strstr(shared, "CD-ROM"));
    g_autofree char *missing = dk_check_disk("vdz", NULL, none);
    assert_non_null(strstr(missing, "its disks are: none"));
}

static void test_host(void **state G_GNUC_UNUSED)
{
    HaReportStorage here = {.ok = TRUE, .shared = TRUE, .inode = 7, .born_s = 9, .total_bytes = GIB}, there = here;
    assert_null(dk_check_host("/srv/b", &here, "node2", &there, FALSE));
    there.inode = 2;
    g_autofree char *other = dk_check_host("/srv/b", &here, "node2", &there, FALSE);
    assert_non_null(strstr(other, "not the same storage"));
    there.shared = FALSE;
    g_autofree char *local = dk_check_host("/srv/b", &here, "node2", &there, FALSE);
    assert_non_null(strstr(local, "--allow-local-disk"));
    assert_null(dk_check_host("/srv/b", &here, "node2", &there, TRUE));
    there.ok = FALSE;
    g_autofree char *lost = dk_check_host("/srv/b", &here, "node2", &there, TRUE);
    assert_non_null(lost);
    assert_null(dk_check_size(512, 512, "x"));
    g_autofree char *size = dk_check_size(512, 1024, "x");
    assert_non_null(size);
}

static void test_device(void **state G_GNUC_UNUSED)
{
    g_autofree char *other = dk_check_device("/dev/vg0/web", "LVM-a", "node2", "LVM-b", NULL);
    g_autofree char *missing = dk_check_device("/dev/vg0/web", "LVM-a", "node2", "", "No such file");
    assert_true(g_pattern_match_simple("* on node2 (*) is not the same disk *", other));
    assert_non_null(strstr(missing, "on node2: No such file"));
    assert_null(dk_check_device("/dev/vg0/web", "LVM-a", "node2", "LVM-a", NULL));
    assert_null(dk_check_device("/dev/vg0/web", "LVM-a", "node2", "", NULL)); /* an earlier hactld says no name */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_device),
        cmocka_unit_test(test_image),
        cmocka_unit_test(test_image_of_a_running_vm),
        cmocka_unit_test(test_what_an_image_holds),
        cmocka_unit_test(test_both_definitions_name_the_disk),
        cmocka_unit_test(test_room),
        cmocka_unit_test(test_others),
        cmocka_unit_test(test_own),
        cmocka_unit_test(test_disk),
        cmocka_unit_test(test_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
