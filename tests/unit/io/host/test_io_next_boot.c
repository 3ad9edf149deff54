/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host would lack after its next boot, by what systemd, open-iscsi and Pacemaker say. */
#include "agent/io/host/io_next_boot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <unistd.h>

#include "agent/core/model/ha_fact.h"
#include "tests/unit/support/tree.h"

static void expect(const GPtrArray *facts, const char *const *parts)
{
    guint n = 0;
    while (parts[n])
        n++;
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        if (i >= n || !strstr(fact->text, parts[i]) || !strstr(fact->text, "; "))
            fail_msg("fact %u: %s: %s", i, fact->subject, fact->text);
    }
    assert_int_equal(facts->len, n);
}

#define UNIT(ID, LOADED, STATE) "Id=" ID "\nLoadState=" LOADED "\nUnitFileState=" STATE "\n\n"

static void daemons_that_are_not_enabled(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *shown;
        const char *parts[4];
    } cases[] = {
        {UNIT("pacemaker.service", "loaded", "enabled") UNIT("hactld.service", "loaded", "enabled")
                UNIT("libvirtd.service", "loaded", "enabled") UNIT("virtqemud.service", "not-found", ""),
            {NULL}},
        {UNIT("pacemaker.service", "loaded", "disabled") UNIT("hactld.service", "loaded", "masked"),
            {"systemctl enable pacemaker", "systemctl enable hactld", NULL}},
        {UNIT("libvirtd.service", "loaded", "disabled") UNIT("libvirtd.socket", "loaded", "enabled"), {NULL}},
        {UNIT("libvirtd.service", "not-found", "") UNIT("virtqemud.service", "loaded", "disabled")
                UNIT("virtqemud.socket", "loaded", "disabled"),
            {"systemctl enable virtqemud.service", NULL}},
        {"", {NULL}},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GPtrArray) facts = ha_facts_new();
        io_next_boot_units(cases[i].shown, facts);
        expect(facts, cases[i].parts);
    }
}

#define MOUNT(WHERE, TYPE, FRAGMENT, WANTED)                                                                           \
    "Where=" WHERE "\nType=" TYPE "\nRequiredBy=\nWantedBy=" WANTED "\nTriggeredBy=\nFragmentPath=" FRAGMENT "\n\n"
#define FSTAB "/run/systemd/generator/x.mount"

static void mounts_that_nobody_wrote_down(void **state G_GNUC_UNUSED)
{
    static const char shown[] = MOUNT("/", "ext4", "", "") MOUNT("/srv", "ext4", FSTAB, "local-fs.target")
        MOUNT("/srv/hand", "nfs4", "", "") MOUNT("/srv/noauto", "nfs4", FSTAB, "")
            MOUNT("/srv/cluster", "ocfs2", "", "") MOUNT("/auto", "autofs", "", "") MOUNT("/auto/vms", "nfs4", "", "")
                MOUNT("/tank", "zfs", "", "") MOUNT("/srv/gfs", "gfs2", "", "");
    static const char cib[] =
        "<primitive type=\"Filesystem\"><nvpair name=\"directory\" value=\"/srv/cluster\"/></primitive>"
        "<primitive type=\"Filesystem\"><nvpair name=\"directory\" value=\"/srv/gfs/\"/></primitive>";
    static const char *const paths[] = {"/srv/vms", "/var/lib/libvirt/images", "/srv/hand/vms", "/srv/noauto",
        "/srv/handy", "/srv/cluster/a", "/auto/vms", "/tank/vms", "/srv/gfs"};
    g_autoptr(GPtrArray) list = g_ptr_array_new(), facts = ha_facts_new();
    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++)
        g_ptr_array_add(list, (gpointer)paths[i]);
    io_next_boot_mounts(shown, cib, list, facts);
    expect(facts, (const char *const[]){"/srv/hand, which holds VM disks, will be missing: it was mounted manually",
                      "/srv/noauto, which holds VM disks, will be missing: it is not mounted automatically", NULL});
}

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *full = g_build_filename(root, path, NULL), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

static void put_disk(const char *root, const char *kernel, const char *session)
{
    g_autofree char *link =
        g_strdup_printf("../../devices/platform/host2/%s/target2:0:0/2:0:0:1/block/%s", session, kernel);
    g_autofree char *dir = g_build_filename(root, "sys/class/block", NULL), *path = g_build_filename(dir, kernel, NULL);
    g_mkdir_with_parents(dir, 0755);
    assert_int_equal(symlink(link, path), 0);
}

/* Debian's open-iscsi logs in by hand unless it is told otherwise. */
static void logins_that_were_typed(void **state G_GNUC_UNUSED)
{
    g_autofree char *root = g_dir_make_tmp("hactl-boot-XXXXXX", NULL);
    put(root, "sys/class/iscsi_session/session1/targetname", "iqn.2026-01.example:a\n");
    put(root, "sys/class/iscsi_session/session2/targetname", "iqn.2026-01.example:b\n");
    put(root, "sys/class/iscsi_session/session3/targetname", "iqn.2026-01.example:firmware\n");
    put(root, "etc/iscsi/nodes/iqn.2026-01.example:a/10.0.0.9,3260,1/default", "node.startup = manual\n");
    put(root, "etc/iscsi/nodes/iqn.2026-01.example:b/10.0.0.9,3260,1", "node.startup = automatic\n");
    put_disk(root, "sdb", "session1");
    put_disk(root, "sdc", "session2");
    put_disk(root, "sdd", "session3");
    put(root, "sys/class/block/dm-4/slaves/sdb/x", "");
    g_autoptr(GPtrArray) kernels = g_ptr_array_new(), facts = ha_facts_new();
    static const char *const names[] = {"sdc", "sdd", "dm-4", "nbd0"};
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++)
        g_ptr_array_add(kernels, (gpointer)names[i]);
    io_next_boot_iscsi(root, kernels, facts);
    expect(facts, (const char *const[]){"iscsiadm -m node -T iqn.2026-01.example:a -o update", NULL});
    remove_tree(root);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(daemons_that_are_not_enabled),
        cmocka_unit_test(mounts_that_nobody_wrote_down),
        cmocka_unit_test(logins_that_were_typed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
