/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which DRBD devices could split. The output of drbdsetup is written after the sources of drbd-utils. */
#include "agent/core/model/ha_fact.h"
#include "agent/io/storage/io_drbd_split.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/lvm_bench.h"

#include <unistd.h>

#define VOLUME(minor, options)                                                                                         \
    "        volume 0 {\n            device\t\t\tminor " #minor ";\n            disk\t\t\t\"/dev/sdb\";\n"             \
    "            meta-disk\t\t\tinternal;\n            disk {\n                size            \t0s; # bytes, "        \
    "default\n" options "            }\n        }\n"

#define NET_8(protocol) "    net {\n        protocol        \t" protocol "; # default\n    }\n"
#define DRBD_8(net, fencing)                                                                                           \
    "resource r0 {\n    options {\n        cpu-mask        \t\"\"; # default\n    }\n" net                             \
    "    _remote_host {\n        address\t\t\tipv4 10.0.0.2:7789;\n    }\n"                                            \
    "    _this_host {\n" VOLUME(7, "fencing         \t" fencing ";\n") "    }\n}\n"

#define PEER(protocol, fencing)                                                                                        \
    "    connection {\n        _peer_node_id 1;\n        path {\n            _this_host ipv6 [fd00::1]:7789;\n"        \
    "        }\n        _cstate Connected;\n        net {\n            protocol        \t" protocol ";\n"              \
    "            shared-secret   \t\"a\\\"; } # fencing resource-and-stonith;\";\n"                                    \
    "            _unknown tls           ;\t# not supported by kernel\n            fencing         \t" fencing ";\n"    \
    "        }\n        volume 0 {\n            disk {\n                c-max-rate\t102400k;\n            }\n"         \
    "        }\n    }\n"
#define RESOURCE_9(name, minor, quorum, peers)                                                                         \
    "resource \"" name "\" {\n    options {\n        quorum          \t" quorum ";\n    }\n"                           \
    "    _this_host {\n        node-id\t\t\t0;\n" VOLUME(minor, "") "    }\n" peers "}\n\n"
#define DRBD_9(quorum, peers) RESOURCE_9("r0", 7, quorum, peers)

#define FENCED PEER("C", "resource-and-stonith")
#define UNFENCED PEER("C", "dont-care")

static void settings_are_judged(void **state)
{
    static const char *const rows[][2] = {
        {DRBD_8(NET_8("C"), "resource-and-stonith"), NULL},
        {DRBD_8(NET_8("C"), "resource-only"), "r0 has fencing resource-only"},
        {DRBD_8(NET_8("C"), "dont-care"), "r0 has fencing dont-care"},
        {DRBD_8(NET_8("A"), "resource-and-stonith"), "r0 uses protocol A"},
        {DRBD_8("", "resource-and-stonith"), "r0 has no connection"},
        {DRBD_9("off", FENCED FENCED), NULL},
        {DRBD_9("off", FENCED UNFENCED), "r0 has fencing dont-care"},
        {DRBD_9("majority", UNFENCED UNFENCED), NULL},
        {DRBD_9("all", UNFENCED), NULL},
        {DRBD_9("2", UNFENCED UNFENCED), NULL},
        {DRBD_9("2", UNFENCED UNFENCED UNFENCED), "no majority quorum"},
        {DRBD_9("1", UNFENCED), "no majority quorum"},
        {DRBD_9("majority", FENCED PEER("B", "resource-and-stonith")), "r0 uses protocol B"},
        {DRBD_9("majority", ""), "r0 has no connection"},
        {RESOURCE_9("other", 70, "off", UNFENCED) DRBD_9("off", FENCED), NULL},
        {RESOURCE_9("other", 70, "off", FENCED) DRBD_9("off", UNFENCED), "r0 has fencing"},
        {RESOURCE_9("other", 70, "off", FENCED), "no resource has it"},
        {"# No currently configured DRBD found.\n", "no resource has it"},
        {DRBD_9("off", FENCED) "}", "not understood"},
        {"{{{{", "not understood"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_says(io_drbd_split_judge(rows[i][0], 7), rows[i][1]);
}

static void output_that_was_cut_off_is_refused(void **state)
{
    static const char whole[] = DRBD_9("off", FENCED UNFENCED);
    for (gsize length = 0; length < sizeof whole - 1; length++) {
        g_autofree char *part = g_strndup(whole, length), *why = io_drbd_split_judge(part, 7);
        assert_non_null(why);
    }
}

static void put_link(const char *path, const char *target)
{
    g_autofree char *full = in_root(path);
    put(path, "");
    assert_int_equal(g_unlink(full), 0);
    assert_int_equal(symlink(target, full), 0);
}

static char *ask(const char *path)
{
    g_autofree char *full = in_root(path);
    return io_drbd_split_ask(root, full);
}

static void put_drbdsetup(const char *output)
{
    put("show", output);
    put("bin/drbdsetup", "#!/bin/sh\n[ \"$*\" = 'show all --show-defaults' ] && cat \"$ROOT/show\"\n");
}

static void drbd_is_found_below_links_and_other_devices(void **state)
{
    static const char *const paths[] = {
        "dev/drbd7", "dev/drbd/by-res/r0/0", "dev/dm-1", "dev/md0", "dev/md0p1", "dev/loop3"};
    put_link("dev/drbd/by-res/r0/0", "../../../drbd7");
    put_attribute("dm-1", "slaves/drbd7", "");
    put_attribute("md0", "slaves/sda", "");
    put_attribute("md0", "slaves/dm-1", "");
    put_attribute("md0", "md0p1/partition", "1\n");
    put_link("sys/class/block/md0p1", "md0/md0p1");
    put_attribute("loop3", "loop/backing_file", "/dev/drbd7\n");
    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++) {
        put_drbdsetup(DRBD_9("off", UNFENCED));
        assert_says(ask(paths[i]), "r0 has fencing dont-care");
        put_drbdsetup(DRBD_9("off", FENCED));
        assert_says(ask(paths[i]), NULL);
    }
    put("bin/drbdsetup", "#!/bin/sh\nexit 20\n");
    assert_says(ask("dev/dm-1"), "cannot read the settings of /dev/drbd7");
    assert_says(ask("dev/sda"), NULL);
}

static void existing_pools_are_reported(void **state)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    g_autofree char *pools = in_root("lvm"), *drbd = in_root("dev/drbd7"), *disk = in_root("dev/sda");
    put("dev/drbd7", "");
    put("dev/sda", "");
    put_link("lvm/mirror", drbd);
    put_link("lvm/san", disk);
    put_link("lvm/down", "../dev/drbd8");
    put_drbdsetup(DRBD_8(NET_8("A"), "dont-care"));
    io_drbd_split_look_in(root, pools, facts);
    assert_int_equal(facts->len, 1);
    assert_string_equal(((const HaFact *)facts->pdata[0])->subject, "mirror");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(settings_are_judged),
        cmocka_unit_test(output_that_was_cut_off_is_refused),
        BENCH_TEST(drbd_is_found_below_links_and_other_devices),
        BENCH_TEST(existing_pools_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
