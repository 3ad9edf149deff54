/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The NFS mounts that VMs lie on, out of /proc/self/mountstats. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/base/io_run.h"
#include "agent/io/host/io_nfs.h"
#include "agent/mount/io_mount_dlm.h"

#include <unistd.h>

#define NFS(point, type, options)                                                                                      \
    "device nas:/export mounted on " point " with fstype " type " statvers=1.1\n"                                      \
    "\topts:\trw," options ",proto=tcp,timeo=600,retrans=2,sec=sys\n\tage:\t4711\n"
#define V4(lease) "\tnfsv4:\tbm0=0xfdffbfff,bm1=0xf9be3e,bm2=0x60800,acl=0x3,sessions,pnfs=not configured" lease "\n"

static const char *const MOUNTSTATS[] = {
    "device /dev/vda1 mounted on / with fstype ext4\n",
    "device systemd-1 mounted on /srv/vms with fstype autofs\n",
    NFS("/srv/vms", "nfs4", "vers=4.2,hard,local_lock=none") V4(",lease_time=420,lease_expired=0"),
    "device tmpfs mounted on /srv/vms/scratch with fstype tmpfs\n",
    NFS("/srv/old\\040kernel", "nfs4", "vers=4.0,softerr,softreval") V4(""),
    NFS("/srv/v3", "nfs", "vers=3,soft,mountvers=3,local_lock=none"),
    NFS("/srv/nolock", "nfs", "vers=3,hard,softreval,nolock,local_lock=all"),
    NFS("/srv/posix", "nfs", "vers=3,hard,local_lock=posix"),
    NFS("/srv/flock", "nfs", "vers=3,hard,local_lock=flock"),
    NULL,
};

static void each_disk_names_its_mount(void **state)
{
    static const struct {
        const char *disk, *point, *words; /* point NULL: no fact */
        gint64 lease_s;
    } rows[] = {
        {"/srv/vms/web1.qcow2", "/srv/vms", "lease", 420},
        {"read:/srv/vms/base/debian.qcow2", "/srv/vms", "lease", 420},
        {"/srv/old kernel/a.img", "/srv/old kernel", "lease softerr", 0},
        {"/srv/v3/a.img", "/srv/v3", "nlm soft", 0},
        {"/srv/nolock/a.img", "/srv/nolock", "local", 0},
        {"/srv/posix/a.img", "/srv/posix", "local", 0},
        {"/srv/flock/a.img", "/srv/flock", "nlm", 0},
        {"/srv/vms/scratch/a.img", NULL},
        {"/srv/vms2/a.img", NULL},
        {"nbd://nas:10809/a", NULL},
    };
    g_autofree char *mountstats = g_strjoinv("", (char **)MOUNTSTATS);

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");
        g_autoptr(GPtrArray) facts = ha_facts_new();

        g_ptr_array_add(hk_places_add(places, "web1", "1", HK_PLACE_HERE, NULL)->disks, g_strdup(rows[i].disk));
        g_ptr_array_add(hk_places_add(places, "web2", "2", HK_PLACE_AWAY, "node2")->disks, g_strdup(rows[i].disk));
        io_nfs_find(places, &(IoNfsHost){mountstats, "", "node1", ""}, facts);
        assert_int_equal(facts->len, rows[i].point ? 1 : 0);
        if (rows[i].point == NULL)
            continue;
        const HaFact *fact = ha_facts_find(facts, HA_GROUND_NFS, rows[i].point);
        assert_non_null(fact);
        assert_string_equal(fact->text, rows[i].words);
        assert_int_equal(fact->value, rows[i].lease_s);
    }
}

static void other_shared_mounts_say_how_they_lock(void **state)
{
    static const struct {
        const char *type, *options;
        gint64 local; /* -1: no fact */
        gboolean broken_dlm;
    } rows[] = {
        {"ceph", "rw,name=hosts", 0},
        {"gfs2", "rw,relatime", 0},
        {"gfs2", "rw,localflocks", 1},
        {"ocfs2", "rw,heartbeat=none,cluster_stack=pcmk,coherency=full", 0},
        {"ocfs2", "rw,heartbeat=local,coherency=full", 1},
        {"cifs", "rw,vers=3.1.1,hard,nobrl", HA_LOCKS_LOCAL},
        {"cifs", "rw,vers=3.1.1,soft,nobrl", HA_LOCKS_UNFIT_SMB},
        {"smb3", "rw,vers=3.1.1,hard", HA_LOCKS_UNFIT_SMB},
        {"gfs2", "rw,rgrplvb", HA_LOCKS_BROKEN_DLM, TRUE},
        {"ocfs2", "rw,cluster_stack=pcmk", HA_LOCKS_BROKEN_DLM, TRUE},
        {"ocfs2", "rw,heartbeat=local", HA_LOCKS_LOCAL, TRUE},
        {"ceph", "rw", HA_LOCKS_SHARED, TRUE},
        {"xfs", "rw", -1},
        {"autofs", "rw", -1},
    };
    g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");

    g_ptr_array_add(hk_places_add(places, "web1", "1", HK_PLACE_HERE, NULL)->disks, g_strdup("/srv/my vms/a"));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *stats = g_strdup_printf("device x mounted on /srv/my\\040vms with fstype %s\n", rows[i].type);
        g_autofree char *mounts = g_strdup_printf("x /srv/my\\040vms %s %s 0 0\n", rows[i].type, rows[i].options);
        g_autoptr(GPtrArray) facts = ha_facts_new();

        io_nfs_find(places, &(IoNfsHost){stats, mounts, "node1", "", rows[i].broken_dlm}, facts);
        assert_int_equal(facts->len, rows[i].local >= 0);
        if (rows[i].local < 0)
            continue;
        const HaFact *fact = ha_facts_find(facts, HA_GROUND_LOCKS, "/srv/my vms");
        assert_string_equal(fact->text, rows[i].type);
        assert_int_equal(fact->value, rows[i].local);
    }
}

static void dlm_is_broken_if_its_helper_lacks_the_library(void **state)
{
    static const char program[] = "\177ELF\0\0libstonithd.so.26\0dlopen";
    g_autofree char *root = g_dir_make_tmp("hactl-dlm-XXXXXX", NULL);
    g_autofree char *sbin = g_strconcat(root, "/usr/sbin", NULL),
                    *lib = g_strconcat(root, "/usr/lib/x86_64-linux-gnu", NULL);
    g_autofree char *helper = g_strconcat(sbin, "/dlm_stonith", NULL);
    g_autofree char *wanted = g_strconcat(lib, "/libstonithd.so.26", NULL),
                    *newer = g_strconcat(lib, "/libstonithd.so.56", NULL);

    assert_int_equal(g_mkdir_with_parents(sbin, 0700) | g_mkdir_with_parents(lib, 0700), 0);
    assert_false(io_mount_dlm_is_broken(root));
    assert_true(g_file_set_contents(helper, program, sizeof program, NULL) && g_file_set_contents(newer, "", 0, NULL));
    assert_true(io_mount_dlm_is_broken(root));
    assert_int_equal(symlink("libstonithd.so.56", wanted), 0);
    assert_false(io_mount_dlm_is_broken(root));
    assert_int_equal(unlink(newer), 0);
    assert_true(io_mount_dlm_is_broken(root));
    io_run_free(io_run((const char *const[]){"rm", "-r", root, NULL}, NULL, IO_RUN_QUICK_MS));
}

static void a_client_is_reported_if_its_lease_can_be_ended(void **state)
{
    static const char *const rows[][4] = {
        {"vers=4.2", "node1", "", "2 10.0.3.9 2049 10.0.3.1 Linux NFSv4.2 node1"},
        {"vers=4.1,port=2050", "node1", "abc", "1 10.0.3.9 2050 10.0.3.1 Linux NFSv4.1 abc/node1"},
        {"vers=4.2,sec=krb5i", "node1", "", NULL},
        {"vers=4.2,clientaddr=0.0.0.0", "node1", "", NULL},
        {"vers=4.0", "node1", "", NULL},
    };
    static const char mounts[] = "nas:/export /srv/my\\040vms nfs4 rw,clientaddr=10.0.3.1,addr=10.0.3.9 0 0\n";
    g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");

    g_ptr_array_add(hk_places_add(places, "web1", "1", HK_PLACE_HERE, NULL)->disks, g_strdup("/srv/my vms/a"));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *stats = g_strdup_printf(NFS("/srv/my\\040vms", "nfs4", "%s,clientaddr=10.0.3.1"), rows[i][0]);
        g_autoptr(GPtrArray) facts = ha_facts_new();

        io_nfs_find(places, &(IoNfsHost){stats, mounts, rows[i][1], rows[i][2]}, facts);
        ha_facts_sort(facts);
        const HaFact *client = ha_facts_find(facts, HA_NFS_CLIENT_FACT, "/srv/my vms");
        assert_int_equal(g_strcmp0(client ? client->text : NULL, rows[i][3]), 0);
        assert_string_equal(ha_facts_find(facts, HA_GROUND_NFS, "/srv/my vms")->text, "lease");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_disk_names_its_mount),
        cmocka_unit_test(other_shared_mounts_say_how_they_lock),
        cmocka_unit_test(dlm_is_broken_if_its_helper_lacks_the_library),
        cmocka_unit_test(a_client_is_reported_if_its_lease_can_be_ended),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
