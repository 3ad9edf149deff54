/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who may change an LVM pool's volume group, what may be removed, and which LUNs are refused. */
#include "agent/base/io_run.h"
#include "agent/ops/pool/cli_lvm_hosts.h"
#include "agent/ops/pool/cli_lvm_lun.h"
#include "agent/ops/pool/cli_lvm_turn.h"
#include "agent/ops/pool/cli_pool_kind.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/core/model/ha_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/loop_device.h"
#include "tests/unit/support/lvm_bench.h"

#include <fcntl.h>
#include <gio/gio.h>
#include <sys/stat.h>
#include <unistd.h>

#define MIB (G_GUINT64_CONSTANT(1) << 20)
#define GROUP "  hactl-pool-san|G-1|other,hactl-cluster=prod|7|1048576|104857600|10485760"

static const char REPORT[] = GROUP "|a|A-1|3145728|/dev/dm-0:0-1\n" GROUP "|a|A-1|3145728|/dev/dm-0:9-9\n" GROUP
                                   "|b|B-1|1048576|/dev/dm-0:2-2\n";

/* ---- the group ---- */

static void reports_are_read(void **state)
{
    g_autoptr(CliLvmGroup) group = cli_lvm_group_parse(REPORT, NULL), empty = cli_lvm_group_parse(GROUP "\n", NULL);
    g_autoptr(CliLvmGroup) none = cli_lvm_group_parse("", NULL);
    assert_string_equal(group->cluster, "prod");
    assert_int_equal(group->version, 7);
    assert_int_equal(group->volumes->len, 2);
    assert_string_equal(cli_lvm_group_find(group, "a")->extents->pdata[1], "/dev/dm-0:9-9");
    assert_says(cli_lvm_group_lacks(group, "san", 10 * MIB), NULL);
    assert_says(cli_lvm_group_lacks(group, "san", 10 * MIB + 1), "not enough free space");
    assert_says(cli_lvm_group_lacks(group, "san", G_MAXUINT64), "not enough free space");
    assert_int_equal(empty->free_bytes, 10 * MIB);
    assert_null(none->name);
    assert_null(cli_lvm_group_parse("Reading all physical volumes\n", NULL));
    assert_null(cli_lvm_group_parse(GROUP "\n  vg0|G-2||1|1|1|1\n", NULL));
}

static void a_volume_is_identified_by_its_uuid(void **state)
{
    HaPoolSpec pool = {.name = "san", .kind = HA_POOL_KIND_LVM, .source = root};
    put("report", REPORT);
    put("bin/lvm", "#!/bin/sh\ncat \"$ROOT/report\"\n");
    assert_says(cli_volume_identity(&pool, "/dev/hactl-pool-san/b"), "B-1");
    assert_says(cli_volume_identity(&pool, "/dev/hactl-pool-san/c"), NULL);
    put("bin/lvm", "#!/bin/sh\nexit 5\n");
    assert_says(cli_volume_identity(&pool, "/dev/hactl-pool-san/b"), NULL);
}

/* ---- the hosts ---- */

#define LEFT "<node_state uname='node2' expected='down'><lrm/></node_state>"
#define FENCED "<node_state uname='node2' expected='down'/>"
#define LOST ""
#define MEMBER NULL

/* This host is node1. @other: what the CIB has of node2. */
static CliLvmHosts *hosts_with(const char *other)
{
    Hactl__ViewNode one = HACTL__VIEW_NODE__INIT, two = HACTL__VIEW_NODE__INIT, *nodes[] = {&one, &two};
    Hactl__View view = HACTL__VIEW__INIT;
    g_autofree char *cib = g_strconcat("<xpath-query><crm_config/>", other ? other : FENCED, "</xpath-query>", NULL);
    one.node = view.self = "node1";
    two.node = "node2";
    one.state = HA_NODE_ONLINE;
    one.heard = one.runs_tasks = two.runs_tasks = view.quorate = view.pacemaker = TRUE;
    two.heard = !other;
    view.nodes = nodes;
    view.n_nodes = 2;
    return cli_lvm_hosts_new(&view, io_xml_parse_whole(cib));
}

static void an_absent_host_counts_by_how_it_left(void **state)
{
    static const struct {
        const char *other;
        CliLvmHolder holder;
        const char *obstacle, *user;
    } rows[] = {
        {MEMBER, CLI_LVM_HOLDER_ASK, NULL, NULL},
        {FENCED, CLI_LVM_HOLDER_GONE, NULL, NULL},
        {LEFT, CLI_LVM_HOLDER_AWAY, NULL, "node2 is not in the cluster"},
        {LOST, CLI_LVM_HOLDER_AWAY, "node2 is lost and has not been fenced", "node2 is not in the cluster"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliLvmHosts) hosts = hosts_with(rows[i].other);
        assert_int_equal(cli_lvm_hosts_holder(hosts, &(CliLvmMark){.node = "node2"}), rows[i].holder);
        assert_int_equal(cli_lvm_hosts_holder(hosts, &(CliLvmMark){.node = "node1"}), CLI_LVM_HOLDER_GONE);
        assert_int_equal(cli_lvm_hosts_holder(hosts, &(CliLvmMark){0}), CLI_LVM_HOLDER_GONE);
        assert_says(cli_lvm_hosts_obstacle(hosts), rows[i].obstacle);
        assert_says(cli_lvm_hosts_user(hosts, "san", "a", FALSE), rows[i].user);
        assert_says(cli_lvm_hosts_user(hosts, "san", "a", TRUE), NULL);
        assert_int_equal(cli_lvm_hosts_abandoned(hosts, "hactl-unfinished-1"), !rows[i].user);
        assert_false(cli_lvm_hosts_abandoned(hosts, "a"));
        hosts->joined = FALSE;
        assert_says(cli_lvm_hosts_obstacle(hosts), "Pacemaker does not have this host online");
    }
}

static void active_volumes_are_kept(void **state)
{
    g_autoptr(CliLvmHosts) hosts = hosts_with(MEMBER);
    CliLvmHost *host = hosts->all->pdata[1];
    g_autoptr(GString) again = g_string_new(NULL);
    static const char answer[] = "a 1048576 LVM-G1A1\nhactl-unfinished-1 1048576 LVM-G1U1\n";
    assert_true(cli_lvm_hosts_take(host, answer));
    cli_lvm_hosts_format(host->mappings, again);
    assert_string_equal(again->str, answer);
    assert_says(cli_lvm_hosts_user(hosts, "san", "a", TRUE), "active on node2");
    assert_says(cli_lvm_hosts_user(hosts, "san", "b", FALSE), NULL);
    assert_false(cli_lvm_hosts_abandoned(hosts, "hactl-unfinished-1"));
    assert_false(cli_lvm_hosts_take(host, "a big LVM-G1A1\n"));
}

static void a_stale_mapping_stops_allocation(void **state)
{
    static const char *const rows[][2] = {
        {"a 3145728 LVM-G1A1\n", NULL}, {"a 1048576 LVM-G1A1\n", NULL}, /* not refreshed since it grew */
        {"a 4194304 LVM-G1A1\n", "a was removed or shrunk"},            /* shrunk */
        {"b 1048576 LVM-G1B0\n", "remove hactl--pool--san-b"},          /* an earlier volume of this name */
    };
    g_autoptr(CliLvmGroup) group = cli_lvm_group_parse(REPORT, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliLvmHosts) hosts = hosts_with(MEMBER);
        assert_true(cli_lvm_hosts_take(hosts->all->pdata[1], rows[i][0]));
        assert_says(cli_lvm_hosts_stale(hosts, "san", group), rows[i][1]);
    }
}

/* ---- the mark, with Pacemaker's own cibadmin ---- */

static gboolean swap(const char *from, const char *to)
{
    gboolean swapped = FALSE;
    assert_true(cli_lvm_mark_swap("san", from, to, &swapped, NULL));
    return swapped;
}

static CliLvmMark mark_now(void)
{
    g_autoptr(xmlDoc) cib = cli_lvm_mark_query(NULL);
    assert_non_null(cib);
    return cli_lvm_mark_parse(cib, "san");
}

static void only_one_of_two_writers_gets_the_mark(void **state)
{
    g_autofree char *file = in_root("cib.xml");
    put("cib.xml", "<cib validate-with='pacemaker-3.0' epoch='1' num_updates='0' admin_epoch='0'><configuration>"
                   "<crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>");
    g_setenv("CIB_file", file, TRUE);
    assert_true(swap(NULL, "held 1 node1"));
    assert_false(swap(NULL, "held 2 node2"));
    assert_false(swap("free 0", "held 2 node2"));
    g_auto(CliLvmMark) held = mark_now();
    assert_string_equal(held.token, "1");
    assert_string_equal(held.node, "node1");
    assert_true(swap("held 1 node1", "free 9"));
    g_auto(CliLvmMark) freed = mark_now();
    assert_true(!freed.node && freed.version == 9);

    g_autoptr(IoRun) run = io_run(
        (const char *const[]){"crm_attribute", "--name", "hactl-lvm-san", "--delete", NULL}, NULL, IO_RUN_QUICK_MS);
    g_auto(CliLvmMark) emptied = mark_now();
    assert_string_equal(emptied.text, "");
    assert_true(swap("", "free 0"));
    swap("free 0", NULL);
    g_auto(CliLvmMark) gone = mark_now();
    assert_null(gone.text);
    g_unsetenv("CIB_file");
}

/* ---- the turn ---- */

static gboolean has_ended(const char *token)
{
    gboolean ended = FALSE;
    assert_true(cli_lvm_turn_await(root, "san", token, 0, &ended, NULL));
    return ended;
}

static IoRun *start_in(const GStrv before, const char *script)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_addv(builder, (const char **)before);
    g_strv_builder_add_many(builder, "sh", "-c", script, NULL);
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    return io_run_start((const char *const *)argv, NULL, IO_RUN_QUICK_MS);
}

static void a_turn_lasts_as_long_as_its_last_process(void **state)
{
    g_autofree char *fifo = in_root("fifo");
    g_autoptr(GError) error = NULL;
    assert_true(has_ended("from before a reboot"));
    CliLvmTurn *turn = cli_lvm_turn_take(root, "san", NULL);
    g_autofree char *token = g_strdup(turn->token);
    g_auto(GStrv) before = g_strdupv(turn->before);
    assert_false(has_ended(token));
    assert_true(has_ended("an earlier one"));

    assert_int_equal(mkfifo(fifo, 0600), 0);
    g_autoptr(IoRun) child = start_in(before, "cat \"$ROOT/fifo\"");
    int fd = open(fifo, O_WRONLY | O_CLOEXEC); /* returns when the child runs */
    cli_lvm_turn_free(turn);
    assert_false(has_ended(token));
    assert_null(cli_lvm_turn_take(root, "san", &error));
    assert_true(g_error_matches(error, G_IO_ERROR, G_IO_ERROR_BUSY));
    gboolean ended = TRUE;
    assert_true(cli_lvm_turn_await(root, "san", token, 500, &ended, NULL));
    assert_false(ended);
    close(fd);
    assert_true(cli_lvm_turn_await(root, "san", token, 600000, &ended, NULL));
    assert_true(ended);
    io_run_wait(child);
    assert_null(child->error);
    assert_true(has_ended(token));

    g_autoptr(IoRun) late = start_in(before, "echo ran");
    io_run_wait(late);
    assert_string_equal(late->out, "");
    assert_says(g_strdup(late->error), "the lock on the volume group was lost");
}

/* ---- the LUN ---- */

static void luns_that_are_part_of_something_are_refused(void **state)
{
    put_attribute("sdb", "device/wwid", "naa.1\n");
    assert_says(cli_lvm_lun_layout(root, "sdb", "san"), NULL);
    put_attribute("sdc", "device/wwid", "naa.1\n");
    assert_says(cli_lvm_lun_layout(root, "sdb", "san"), "one of several paths");
    put_mapping("dm-0", "mpatha\n", "mpath-31\n");
    put_attribute("sdb", "holders/dm-0", "");
    assert_says(cli_lvm_lun_layout(root, "sdb", "san"), "use /dev/disk/by-id/dm-uuid-mpath-31");
    assert_says(cli_lvm_lun_name(root, "/nowhere/dm-0"), "/dev/disk/by-id/dm-uuid-mpath-31");

    put_mapping("dm-1", "hactl--pool--san-a\n", "LVM-x\n");
    put_attribute("dm-0", "holders/dm-1", "");
    assert_says(cli_lvm_lun_layout(root, "dm-0", "san"), NULL);
    assert_says(cli_lvm_lun_layout(root, "dm-0", "other"), "in use by /dev/mapper/hactl--pool--san-a");
    assert_says(cli_lvm_lun_layout(root, "dm-1", "san"), "a logical volume");

    put_attribute("sda", "sda1/partition", "1\n");
    put_attribute("sda1", "partition", "1\n");
    assert_says(cli_lvm_lun_layout(root, "sda", "san"), "has the partition sda1");
    assert_says(cli_lvm_lun_layout(root, "sda1", "san"), "is a partition");
}

static void luns_with_data_are_refused(void **state)
{
    static const struct {
        off_t size, at;
        const char *data, *why;
    } rows[] = {
        {64 * MIB, 0, "", NULL},
        {32 * MIB, 0, "", "smaller than 64 MiB"},
        {64 * MIB, 4086, "SWAP-SPACE", "holds data (swap)"},
        {64 * MIB, 16 * MIB - 1, "x", "data of an unknown kind"},
        {64 * MIB, 64 * MIB - 1, "x", "data of an unknown kind"},
    };
    g_autofree char *path = in_root("lun");
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600), direct = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
    if (direct < 0)
        skip(); /* an old kernel's tmpfs */
    close(direct);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_true(ftruncate(fd, 0) == 0 && ftruncate(fd, rows[i].size) == 0);
        assert_int_equal(pwrite(fd, rows[i].data, strlen(rows[i].data), rows[i].at), strlen(rows[i].data));
        assert_says(cli_lvm_lun_content(path), rows[i].why);
    }
    assert_int_equal(fcntl(fd, F_OFD_SETLK, &(struct flock){.l_type = F_RDLCK, .l_start = 100, .l_len = 1}), 0);
    assert_says(cli_lvm_lun_content(path), "locked by a running VM");
    close(fd);
}

/* A blank LUN that passes every other check, with the name of a DRBD device. */
static void drbd_that_could_split_is_refused(void **state)
{
    g_auto(LoopDevice) loop = {.fd = -1};
    g_autofree char *path = in_root("drbd7");
    HaPoolSpec pool = {.name = "mirror", .kind = HA_POOL_KIND_LVM, .source = path};
    g_autoptr(GError) error = NULL;
    struct stat device;
    if (!loop_device_attach(&loop, "", 0) || fstat(loop.fd, &device) != 0 ||
        mknod(path, S_IFBLK | 0600, device.st_rdev) != 0)
        skip();
    assert_true(truncate(loop.file, 64 * MIB) == 0 && ioctl(loop.fd, LOOP_SET_CAPACITY, 0) == 0);
    put("bin/lvm", "#!/bin/sh\n");
    put("bin/drbdsetup",
        "#!/bin/sh\necho 'resource r0 { net { protocol A; } _this_host { volume 0 { device minor 7; } } }'\n");
    assert_false(cli_pool_kind_lvm.inspect(&pool, &error));
    assert_non_null(strstr(error->message, "uses protocol A"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reports_are_read),
        BENCH_TEST(a_volume_is_identified_by_its_uuid),
        cmocka_unit_test(an_absent_host_counts_by_how_it_left),
        cmocka_unit_test(active_volumes_are_kept),
        cmocka_unit_test(a_stale_mapping_stops_allocation),
        BENCH_TEST(only_one_of_two_writers_gets_the_mark),
        BENCH_TEST(a_turn_lasts_as_long_as_its_last_process),
        BENCH_TEST(luns_that_are_part_of_something_are_refused),
        BENCH_TEST(luns_with_data_are_refused),
        BENCH_TEST(drbd_that_could_split_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
