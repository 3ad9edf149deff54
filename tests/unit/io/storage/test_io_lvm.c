/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names of LVM pools, what hosts probe for them, and the activation of their volumes. */
#include "agent/core/settings/ha_lvm.h"
#include "agent/base/io_run.h"
#include "agent/definition/io_definition.h"
#include "agent/io/storage/io_lvm.h"
#include "agent/local/io_storage_way.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/lvm_bench.h"

#include <sys/stat.h>
#include <unistd.h>

#define DISK(path, more) "<disk type='block' device='disk'><source dev='" path "'/>" more "</disk>"
#define DOMAIN_WITH(disks)                                                                                             \
    "<domain type='kvm'><name>web1</name><uuid>6d616368-696e-4573-8000-000000000001</uuid><memory>65536</memory>"      \
    "<devices>" disks "</devices></domain>"

static const char XML[] = DOMAIN_WITH(DISK("/dev/hactl-pool-san/a", "") DISK("/dev/vg0/other", "") DISK(
    "/dev/mapper/hactl--pool--san-b--1", "<backingStore><source dev='/dev/hactl-pool-san/a'/></backingStore>"));

static void paths_name_their_pool(void **state)
{
    static const char *const others[] = {NULL, "", "/dev/vg0/a", "/dev/hactl-pool-san", "/dev/hactl-pool-san/",
        "/dev/hactl-pool-/a", "/dev/hactl-pool-san/../sda", "/dev/hactl-pool-san/--force", "/dev/hactl-pool-s\"n/a",
        "/dev/mapper/hactl--pool--san-a-cow", "/srv/dev/hactl-pool-san/a"};
    g_autofree char *mapping = ha_lvm_mapping("my-san", "vm-a--b"), *path = g_strconcat("/dev/mapper/", mapping, NULL);
    g_autofree char *pool = NULL, *volume = NULL;
    assert_string_equal(mapping, "hactl--pool--my--san-vm--a----b");
    assert_true(ha_lvm_parse(path, &pool, &volume));
    assert_string_equal(pool, "my-san");
    assert_string_equal(volume, "vm-a--b");
    for (gsize i = 0; i < G_N_ELEMENTS(others); i++)
        assert_false(ha_lvm_parse(others[i], NULL, NULL));
}

static void any_vm_gets_a_valid_volume_name(void **state)
{
    g_autofree char *plain = ha_lvm_volume_name("web-1", "vda", 1);
    g_autofree char *odd = ha_lvm_volume_name("a_rimage/é x", "vda", 2);
    assert_string_equal(plain, "vm-web-1-vda");
    assert_string_equal(odd, "vm-a.rimage....x-vda.2");
}

static gboolean is_shared(const char *path)
{
    return TRUE;
}

static gboolean has(const GPtrArray *keys, const char *key)
{
    return g_ptr_array_find_with_equal_func((GPtrArray *)keys, key, g_str_equal, NULL);
}

static void hosts_probe_the_lun_instead_of_the_volumes(void **state)
{
    g_autoptr(HaNeeds) needs = io_definition_parse(XML, strlen(XML), is_shared, NULL);
    g_auto(IoStorageWay) way = {0};
    assert_non_null(needs);
    assert_int_equal(needs->disk_pools->len, 2);
    assert_true(has(needs->disk_pools, "block:/dev/hactl-pool-san") && has(needs->disk_pools, "block:/dev/vg0/other"));
    assert_true(has(needs->storage, "program:lvm"));
    assert_true(has(needs->disks, "/dev/mapper/hactl--pool--san-a")); /* as it is called while it is active */
    io_storage_way("block:/dev/hactl-pool-san", &way);
    assert_string_equal(way.path, "/var/lib/hactl/lvm/san");
    assert_int_equal(way.type, S_IFBLK);
}

/* The tools note their words, and fail as often as the file `failures` has lines. */
static void put_host(void)
{
    static const char script[] = "#!/bin/sh\n"
                                 "[ \"$2\" != --devices ] || { first=$1; shift 5; set -- \"$first\" \"$@\"; }\n"
                                 "echo \"$*\" >>\"$ROOT/log\"\n"
                                 "[ -s \"$ROOT/failures\" ] || exit 0\n"
                                 "sed -i 1d \"$ROOT/failures\"\n"
                                 "printf '  WARNING: noise.\\n  Checksum error.\\n  Gave up\\n' >&2; exit 5\n";
    g_autofree char *link = in_root("var/lib/hactl/lvm/san"), *lun = in_root("lun");
    put("bin/lvm", script);
    put("bin/dmsetup", script);
    put("lun", "");
    put("log", "");
    put("var/lib/hactl/lvm/.keep", "");
    assert_int_equal(symlink(lun, link), 0);
}

static void assert_log(const char *expected)
{
    g_autofree char *path = in_root("log"), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    assert_string_equal(text, expected);
    put("log", "");
}

#define ACTIVATE(volume) "lvchange --activate y --ignoreactivationskip hactl-pool-san/" volume "\n"

static void a_start_activates_and_refreshes(void **state)
{
    put_host();
    put_mapping("dm-1", "hactl--pool--san-b--1\n", "LVM-x\n");
    put_mapping("dm-2", "hactl--pool--other-a\n", "LVM-y\n");
    assert_true(io_lvm_prepare(root, XML, NULL));
    assert_log(ACTIVATE("a") ACTIVATE("b-1") "lvchange --refresh hactl-pool-san/b-1\n");
    assert_true(io_lvm_release(root, XML, NULL));
    assert_log("remove hactl--pool--san-b--1\n");
}

static void a_start_fails_with_the_cause(void **state)
{
    g_autoptr(GError) unknown = NULL, error = NULL;
    assert_false(io_lvm_prepare(root, XML, &unknown));
    assert_says(g_strdup(unknown->message), "this host knows no LVM pool san");
    put_host();
    put("failures", "1\n");
    assert_true(io_lvm_activate_path(root, "/dev/hactl-pool-san/a", NULL));
    assert_log(ACTIVATE("a") ACTIVATE("a"));
    put("failures", "1\n2\n3\n");
    assert_false(io_lvm_prepare(root, XML, &error));
    assert_string_equal(error->message, "cannot activate hactl-pool-san/a: lvchange failed: Checksum error, Gave up");
}

static void a_release_goes_on_after_a_failure(void **state)
{
    g_autoptr(GError) error = NULL;
    put_host();
    put_mapping("dm-1", "hactl--pool--san-a\n", "LVM-x\n");
    put_mapping("dm-2", "hactl--pool--san-b--1\n", "LVM-y\n");
    put("failures", "1\n");
    assert_false(io_lvm_release(root, XML, &error));
    assert_says(g_strdup(error->message), "cannot deactivate hactl-pool-san/a");
    assert_log("remove hactl--pool--san-a\nremove hactl--pool--san-b--1\n");
}

static void a_loan_leaves_a_volume_as_it_was(void **state)
{
    put_host();
    IoLvmLoan *loan = io_lvm_borrow(root, "/dev/hactl-pool-san/a", NULL);
    put_mapping("dm-1", "hactl--pool--san-a\n", "LVM-x\n");
    io_lvm_return(loan);
    assert_log(ACTIVATE("a") "remove hactl--pool--san-a\n");
    io_lvm_return(io_lvm_borrow(root, "/dev/hactl-pool-san/a", NULL));
    io_lvm_return(io_lvm_borrow(root, "/srv/a.qcow2", NULL));
    assert_log("");
}

static int run_hook(const char *operation, const char *xml)
{
    static const char hook[] = HA_SOURCE_DIR "/agent/hook/qemu.d/hactl-lvm";
    const char *const argv[] = {hook, "web1", operation, "begin", "-", NULL};
    g_autoptr(IoRun) run = io_run(argv, xml, IO_RUN_QUICK_MS);
    assert_string_equal(run->out, "");
    return run->exit_code;
}

static void the_hook_fails_only_the_start_of_a_domain_with_volumes(void **state)
{
    put("log", "");
    put("bin/hactl", "#!/bin/sh\ngrep -q '</domain>' && echo \"$*\" | tee -a \"$ROOT/log\"; exit 127\n");
    put("bin/logger", "#!/bin/sh\n");
    assert_int_equal(run_hook("prepare", DOMAIN_WITH(DISK("/dev/vg0/a", ""))), 0);
    assert_int_equal(run_hook("reconnect", XML), 0);
    assert_log("");
    assert_int_equal(run_hook("prepare", XML), 1);
    assert_int_equal(run_hook("release", XML), 0);
    assert_log("__task lvm-prepare\n__task lvm-release\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(paths_name_their_pool),
        cmocka_unit_test(any_vm_gets_a_valid_volume_name),
        cmocka_unit_test(hosts_probe_the_lun_instead_of_the_volumes),
        BENCH_TEST(a_start_activates_and_refreshes),
        BENCH_TEST(a_start_fails_with_the_cause),
        BENCH_TEST(a_release_goes_on_after_a_failure),
        BENCH_TEST(a_loan_leaves_a_volume_as_it_was),
        BENCH_TEST(the_hook_fails_only_the_start_of_a_domain_with_volumes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
