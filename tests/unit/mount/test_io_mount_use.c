/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disks a host itself uses, against a made-up /proc and /sys. */
#include "agent/mount/io_mount_use.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <unistd.h>

#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_disk_used.h"
#include "tests/unit/support/tree.h"

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *full = g_build_filename(root, path, NULL), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

static void put_link(const char *root, const char *path, const char *target)
{
    g_autofree char *full = g_build_filename(root, path, NULL), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_int_equal(symlink(target, full), 0);
}

static void put_disk(const char *root, const char *kernel, const char *number)
{
    g_autofree char *dir = g_strdup_printf("sys/devices/%s/size", kernel),
                    *to = g_strconcat("../../devices/", kernel, NULL);
    g_autofree char *name = g_path_get_basename(kernel), *class = g_strconcat("sys/class/block/", name, NULL);
    g_autofree char *block = g_strconcat("sys/dev/block/", number, NULL);
    put(root, dir, "8\n");
    put_link(root, class, to);
    put_link(root, block, to);
}

/* sda1 is /; sdb1, of a LUN, is mounted; dm-3, the LV vg-web, is mounted by a loop-free path; loop0 lies on a file; md0
 * writes to sdc, md1 has only looked at sdd; dm-5 is a guest's volume on sde; dm-6 swaps. */
static char *host_new(void)
{
    char *root = g_dir_make_tmp("hactl-use-XXXXXX", NULL);
    put_disk(root, "sda", "8:0");
    put_disk(root, "sda/sda1", "8:1");
    put(root, "sys/devices/sda/sda1/partition", "1\n");
    put_disk(root, "sdb", "8:16");
    put_disk(root, "sdb/sdb1", "8:17");
    put(root, "sys/devices/sdb/sdb1/partition", "1\n");
    put(root, "sys/devices/sdb/device/wwid", "naa.600140\n");
    put_disk(root, "dm-3", "254:3");
    put(root, "sys/devices/dm-3/dm/name", "vg-web\n");
    put(root, "sys/devices/dm-3/dm/uuid", "LVM-A\n");
    put_link(root, "sys/devices/dm-3/slaves/sda", "../../sda");
    put_disk(root, "loop0", "7:0");
    put(root, "sys/devices/loop0/loop/backing_file", "/srv/vms/db disk.img\n");
    put_disk(root, "loop1", "7:1");
    put(root, "sys/devices/loop1/loop/backing_file", "/srv/iso/debian.iso\n");
    put_disk(root, "sdc", "8:32");
    put_disk(root, "sdd", "8:48");
    put_disk(root, "sde", "8:64");
    put_disk(root, "md0", "9:0");
    put(root, "sys/devices/md0/md/array_state", "clean\n");
    put_link(root, "sys/devices/md0/slaves/sdc", "../../sdc");
    put_disk(root, "md1", "9:1");
    put(root, "sys/devices/md1/md/array_state", "read-auto\n");
    put_link(root, "sys/devices/md1/slaves/sdd", "../../sdd");
    put_disk(root, "dm-5", "254:5");
    put(root, "sys/devices/dm-5/dm/name", "my--guest-root\n");
    put(root, "sys/devices/dm-5/dm/uuid", "LVM-B\n");
    put_link(root, "sys/devices/dm-5/slaves/sde", "../../sde");
    put(root, "proc/1/mountinfo",
        "20 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n"
        "21 20 0:20 / /proc rw - proc proc rw\n"
        "22 20 8:17 / /mnt/web\\040rescue rw - xfs /dev/sdb1 rw\n"
        "23 20 254:3 / /mnt/early ro - ext4 /dev/mapper/vg-web ro,relatime\n"
        "27 20 254:3 / /mnt/lv rw - ext4 /dev/mapper/vg-web rw\n"
        "24 20 7:0 / /mnt/db ro - ext4 /dev/loop0 ro\n"
        "26 20 254:3 / /mnt/look ro - ext4 /dev/mapper/vg-web ro\n"
        "25 20 7:1 / /mnt/iso ro - iso9660 /dev/loop1 ro\n"
        "half a line\n");
    put(root, "proc/swaps",
        "Filename\tType\tSize\tUsed\tPriority\n/dev/sdf\tpartition\t1\t0\t-2\n/swap\tfile\t1\t0\t-3\n");
    put_disk(root, "sdf", "8:80");
    return root;
}

static void what_the_host_uses_is_found(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *disk, *how, *remedy; /* how NULL: the host leaves it alone */
        gboolean writes;
    } cases[] = {
        {"/dev/disk/by-id/wwn-0x600140", "mounted at /mnt/web rescue", "run umount '/mnt/web rescue'", TRUE},
        {"/dev/disk/by-id/wwn-0x600140-part1", "mounted at /mnt/web rescue", "run umount '/mnt/web rescue'", TRUE},
        {"/dev/mapper/vg-web", "has /dev/mapper/vg-web mounted at /mnt/lv", "run 'umount /mnt/lv'", TRUE},
        {"/dev/mapper/vg-other", NULL, NULL, FALSE},
        {"/dev/sda", "mounted at /", "run 'umount /'", TRUE},
        {"/srv/vms/db disk.img", "mounted read-only at /mnt/db", "run 'umount /mnt/db'", FALSE},
        {"read:/srv/vms/db disk.img", "mounted read-only at /mnt/db", "run 'umount /mnt/db'", FALSE},
        {"/srv/iso/debian.iso", NULL, NULL, FALSE},
        {"/dev/sdc", "has /dev/sdc in its RAID array md0", "run 'mdadm --stop /dev/md0'", TRUE},
        {"/dev/sdd", NULL, NULL, FALSE},
        {"/dev/sde", "has access to /dev/sde, whose volume group my-guest is active",
            "run 'vgchange --activate n my-guest'", FALSE},
        {"/dev/sdf", "swaps to /dev/sdf", "run 'swapoff /dev/sdf'", TRUE},
        {"/swap", NULL, NULL, FALSE},
    };
    g_autofree char *root = host_new();
    g_autoptr(GPtrArray) uses = io_mount_uses(root);
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        const IoMountUse *use = io_mount_use_find(uses, cases[i].disk);
        if (!use != !cases[i].how || (use && !strstr(use->how, cases[i].how)))
            fail_msg("%s: %s", cases[i].disk, use ? use->how : "left alone");
        if (use) {
            assert_string_equal(use->remedy, cases[i].remedy);
            assert_int_equal(use->writes, cases[i].writes);
        }
    }
    remove_tree(root);
}

static void a_vm_is_told_of_once_and_the_worst_first(void **state G_GNUC_UNUSED)
{
    g_autofree char *root = host_new();
    g_autoptr(GPtrArray) uses = io_mount_uses(root), facts = ha_facts_new();
    g_autoptr(HkPlaces) places = hk_places_new("b1", "node1");
    HkPlace *web = hk_places_add(places, "web", "u1", HK_PLACE_AWAY, "node2");
    g_ptr_array_add(web->disks, g_strdup("/dev/sde"));
    g_ptr_array_add(web->disks, g_strdup("/dev/sdc"));
    g_ptr_array_add(hk_places_add(places, "db", "u2", HK_PLACE_HERE, NULL)->disks, g_strdup("/dev/sdd"));
    io_disk_used_find(places, uses, facts);
    assert_int_equal(facts->len, 1);
    const HaFact *fact = facts->pdata[0];
    assert_string_equal(fact->subject, "web");
    assert_string_equal(fact->text, "has /dev/sdc in its RAID array md0; run 'mdadm --stop /dev/md0'");
    assert_int_equal(fact->value, 1);
    remove_tree(root);
}

/* Whatever this machine has mounted: it is read without a fault, and its root is among it or lies on no device. */
static void this_machine_can_be_read(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) uses = io_mount_uses("");
    for (guint i = 0; i < uses->len; i++) {
        const IoMountUse *use = uses->pdata[i];
        assert_true(g_path_is_absolute(use->disk));
        assert_ptr_equal(io_mount_use_find(uses, use->disk), use);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_the_host_uses_is_found),
        cmocka_unit_test(a_vm_is_told_of_once_and_the_worst_first),
        cmocka_unit_test(this_machine_can_be_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
