/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Block devices by any link, here and away, against a made-up /sys: one device, one name. */
#include "agent/mount/io_device.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <unistd.h>

#include "tests/unit/support/tree.h"

#define WWN "/dev/disk/by-id/wwn-0x600140"
#define WWN_PART "/dev/disk/by-id/wwn-0x600140-part1"

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *full = g_strconcat(root, "/sys/", path, NULL), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

/* dm-3: an LV; dm-4: a multipath device; sdb with a partition; nvme0n1; rbd0 has no name of its own. */
static char *host_new(void)
{
    char *root = g_dir_make_tmp("hactl-device-XXXXXX", NULL);
    g_autofree char *part = g_strconcat(root, "/sys/class/block/sdb1", NULL);
    put(root, "class/block/dm-3/dm/name", "my--vg-web1\n");
    put(root, "class/block/dm-3/dm/uuid", "LVM-ABCDEF\n");
    put(root, "class/block/dm-4/dm/name", "mpatha\n");
    put(root, "class/block/dm-4/dm/uuid", "mpath-3600140\n");
    put(root, "class/block/dm-5/dm/name", "mpathb\n");
    put(root, "class/block/dm-5/dm/uuid", "mpath-eui.0025\n");
    put(root, "class/block/dm-6/dm/name", "mpatha-part1\n");
    put(root, "class/block/dm-6/dm/uuid", "part1-mpath-3600140\n");
    put(root, "class/block/dm-7/dm/name", "mpathc\n");
    put(root, "class/block/dm-7/dm/uuid", "mpath-200173\n");
    put(root, "class/block/dm-8/dm/name", "mpathd\n");
    put(root, "class/block/dm-8/dm/uuid", "mpath-ST4000_X\n");
    put(root, "class/block/sdc/device/wwid", "eui.00173\n");
    put(root, "devices/sdb/device/wwid", "naa.600140\n");
    put(root, "devices/sdb/sdb1/partition", "1\n");
    put(root, "class/block/sdb/device/wwid", "naa.600140\n");
    put(root, "class/block/nvme0n1/wwid", "eui.0025\n");
    put(root, "class/block/rbd0/size", "1\n");
    assert_int_equal(symlink("../../devices/sdb/sdb1", part), 0);
    return root;
}

static void one_name_for_each_device(void **state)
{
    static const struct {
        const char *written, *node, *name;
    } cases[] = {
        {"/dev/my-vg/web1", "/dev/dm-3", "/dev/mapper/my--vg-web1"},
        {"/dev/my-vg/web1", "/dev/my-vg/web1", "/dev/mapper/my--vg-web1"}, /* another host has it active */
        {"/dev/mapper/my--vg-web1", "/dev/mapper/my--vg-web1", "/dev/mapper/my--vg-web1"},
        {"/dev/disk/by-id/dm-name-my--vg-web1", "/dev/disk/by-id/dm-name-my--vg-web1", "/dev/mapper/my--vg-web1"},
        {"/dev/mapper/mpatha", "/dev/dm-4", WWN},
        {"/dev/mapper/mpathb", "/dev/dm-5", "/dev/disk/by-id/nvme-eui.0025"},
        {"/dev/mapper/mpatha-part1", "/dev/dm-6", WWN "-part1"},
        {"/dev/mapper/mpathc", "/dev/dm-7", "/dev/disk/by-id/scsi-200173"},
        {"/dev/sdc", "/dev/sdc", "/dev/disk/by-id/scsi-200173"},
        {"/dev/mapper/mpathd", "/dev/dm-8", "/dev/disk/by-id/dm-uuid-mpath-ST4000_X"},
        {"/dev/disk/by-id/dm-uuid-mpath-eui.0025", "/dev/disk/by-id/dm-uuid-mpath-eui.0025",
            "/dev/disk/by-id/nvme-eui.0025"},
        {"/dev/disk/by-id/dm-uuid-part1-mpath-3600140", "/dev/disk/by-id/dm-uuid-part1-mpath-3600140", WWN "-part1"},
        {"/dev/disk/by-id/dm-uuid-LVM-AB", "/dev/disk/by-id/dm-uuid-LVM-AB", "/dev/disk/by-id/dm-uuid-LVM-AB"},
        {WWN, "/dev/dm-4", WWN},
        {WWN, "/dev/sdb", WWN},
        {WWN, WWN, WWN},
        {"/dev/disk/by-id/scsi-3600140", "/dev/disk/by-id/scsi-3600140", WWN},
        {"/dev/disk/by-path/ip-10.0.0.1:3260-iscsi-iqn.a:b-lun-1", "/dev/sdb", WWN},
        {WWN "-part1", "/dev/sdb1", WWN "-part1"},
        {WWN "-part1", WWN "-part1", WWN "-part1"},
        {"/dev/disk/by-id/nvme-eui.0025", "/dev/nvme0n1", "/dev/disk/by-id/nvme-eui.0025"},
        {"/dev/rbd/pool/web1", "/dev/rbd0", "/dev/rbd/pool/web1"}, /* rbd0 is the next image's tomorrow */
        {"/dev/drbd/by-res/web1/0", "/dev/drbd1000", "/dev/drbd1000"},
        {"/dev/vdb", "/dev/vdb", "/dev/vdb"},
        {"/srv/web1.img", "/srv/images/web1.img", "/srv/images/web1.img"},
        {"/srv/web1", "/dev/dm-3", "/dev/mapper/my--vg-web1"},
    };
    char *root = host_new();
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *name = io_device_name(root, cases[i].written, cases[i].node);
        if (g_strcmp0(name, cases[i].name) != 0)
            fail_msg("%s, %s: %s, not %s", cases[i].written, cases[i].node, name, cases[i].name);
    }
    remove_tree(root);
    g_free(root);
}

static void names_that_do_not_last_are_known(void **state)
{
    static const char *const fleeting[] = {"/dev/sdb", "/dev/sdaa1", "/dev/dm-4", "/dev/nvme0n1", "/dev/nvme1n1p2",
        "/dev/loop3", "/dev/../dev/vda", "/dev/mapper/mpatha", "/dev/mapper/mpathab-part1",
        "/dev/disk/by-path/ip-10.0.0.1:3260-iscsi-iqn.a:b-lun-1"};
    static const char *const lasting[] = {WWN, WWN_PART, "/dev/vg0/web1", "/dev/mapper/vg0-web1", "/dev/drbd0",
        "/dev/rbd/vms/web1", "/dev/disk/by-partuuid/0123", "/dev/mapper/web", "/srv/vms/sdb"};

    for (gsize i = 0; i < G_N_ELEMENTS(fleeting); i++)
        if (!io_device_is_fleeting(fleeting[i]))
            fail_msg("%s", fleeting[i]);
    for (gsize i = 0; i < G_N_ELEMENTS(lasting); i++)
        if (io_device_is_fleeting(lasting[i]))
            fail_msg("%s", lasting[i]);
}

static void one_identity_by_each_way_to_a_disk(void **state)
{
    static const struct {
        const char *raw;
        guint partition;
        const char *identity;
    } cases[] = {
        {"", 0, NULL},
        {"scsi ", 0, NULL},
        {"scsi naa.600140", 0, "naa.600140"},
        {"dm mpath-3600140", 0, "naa.600140"},
        {"scsi naa.600140", 1, "naa.600140-part1"},
        {"dm part1-mpath-3600140", 0, "naa.600140-part1"},
        {"scsi t10.ATA     My Disk    S1  ", 0, "t10.ATA_My_Disk_S1"},
        {"dm mpath-1ATA_My_Disk_S1", 0, "t10.ATA_My_Disk_S1"},
        {"nvme eui.0025", 0, "eui.0025"},
        {"dm mpath-eui.0025", 0, "eui.0025"},
        {"dm LVM-ABCDEF", 0, "LVM-ABCDEF"},
        {"dm CRYPT-LUKS2-0123-web-1", 0, "CRYPT-LUKS2-0123"},
        {"rbd f5/2/10ab", 0, "rbd-f5/2/10ab"},
        {"loop 77", 2, "loop-77-part2"},
        {"drbd", 0, "drbd"},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *identity = io_device_identity(cases[i].raw, cases[i].partition);
        if (g_strcmp0(identity, cases[i].identity) != 0)
            fail_msg("%s is \"%s\"", cases[i].raw, identity ? identity : "(none)");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_name_for_each_device),
        cmocka_unit_test(names_that_do_not_last_are_known),
        cmocka_unit_test(one_identity_by_each_way_to_a_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
