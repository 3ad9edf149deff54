/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Devices are those of a made-up sysfs; connections are this process's own, on loopback. */
#include "agent/io/storage/io_flow.h"

#include "tests/unit/support/tree.h"

#include <arpa/inet.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define SECTOR_BYTES 512
#define SHARED_US 250000 /* io_tcp.c keeps its list of sockets for a little less */
#define OSD_PORT 6800
#define SDA "host2/target2:0:0/2:0:0:0/block/sda"
#define SDB "host2/target2:0:0/2:0:0:1/block/sdb"
#define SDC "host3/target3:0:0/3:0:0:0/block/sdc"

static char *sysfs;

static guint64 bytes_of(IoFlow *flow)
{
    g_autoptr(GArray) counters = io_flow_read(flow, NULL);
    guint64 bytes = 0;

    assert_non_null(counters);
    for (guint i = 0; i < counters->len; i++)
        bytes += g_array_index(counters, HaFlowCounter, i).bytes;
    return bytes;
}

/* ---- block devices ---- */

static char *place_for(const char *device, const char *name)
{
    char *path = g_build_filename(sysfs, device, name, NULL);
    g_autofree char *dir = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    return path;
}

static void put(const char *device, const char *name, const char *text)
{
    g_autofree char *path = place_for(device, name);

    assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* Half of @sectors were read, half written. */
static void put_stat(const char *device, guint sectors, guint in_flight)
{
    g_autofree char *text = g_strdup_printf("  7 7 %u 7  7 7 %u 7  %u 7 7\n", sectors / 2, sectors / 2, in_flight);

    put(device, "stat", text);
}

static void put_link(const char *device, const char *dir, const char *to)
{
    g_autofree char *base = g_path_get_basename(to), *name = g_build_filename(dir, base, NULL);
    g_autofree char *path = place_for(device, name), *target = g_build_filename(sysfs, to, NULL);

    assert_int_equal(symlink(target, path), 0);
}

static void map(const char *device, const char *uuid, const char *below)
{
    put(device, "dm/uuid", uuid);
    put_link(device, "slaves", below);
    put_link(below, "holders", device);
}

static guint64 sectors_for(const char *device)
{
    g_autofree char *dir = g_build_filename(sysfs, device, NULL);
    g_autoptr(IoFlow) flow = io_flow_new_device(dir);

    return bytes_of(flow) / SECTOR_BYTES;
}

static void a_volume_has_the_progress_of_its_only_lun(void **state)
{
    put_stat(SDA, 2, 0);
    put_stat(SDC, 4, 0);
    put_stat("dm-5", 8, 0);
    put(SDA "/sda1", "partition", "1\n");
    map("dm-5", "LVM-a\n", SDA "/sda1");
    assert_int_equal(sectors_for("dm-5"), 2);
    map("dm-5", "LVM-a\n", SDC);
    assert_int_equal(sectors_for("dm-5"), 8);
}

static void a_lun_with_requests_in_flight_waits_for_the_others_of_its_target(void **state)
{
    put_stat(SDA, 2, 0);
    put_stat(SDB, 4, 9);
    put_stat(SDC, 8, 9);
    assert_int_equal(sectors_for(SDA), 2);
    put_stat(SDA, 2, 1);
    assert_int_equal(sectors_for(SDA), 2 + 4);
}

static void the_paths_of_multipath_devices_do_not_count(void **state)
{
    put_stat(SDA, 2, 0);
    put_stat(SDB, 4, 9);
    put_stat("dm-0", 16, 1);
    put_stat("dm-1", 32, 9);
    map("dm-0", "mpath-a\n", SDA);
    map("dm-1", "mpath-b\n", SDB);
    map("dm-5", "LVM-a\n", "dm-0");
    assert_int_equal(sectors_for("dm-5"), 16);
    put_stat(SDA, 2, 1);
    assert_int_equal(sectors_for("dm-5"), 16 + 32);
}

/* ---- file servers ---- */

static void pass(int from, int to, gsize len)
{
    g_autofree char *data = g_malloc0(len);

    assert_int_equal(write(from, data, len), len);
    assert_int_equal(recv(to, data, len, MSG_WAITALL), len);
}

static IoFlow *flow_of_nfs(const char *address, guint port)
{
    g_autofree char *table = g_strdup_printf(
        "20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n"
        "30 20 0:40 / /srv/my\\040vms rw - autofs systemd-1 rw,fd=50\n"
        "31 30 0:41 / /srv/my\\040vms rw shared:9 - nfs4 nas:/vms rw,vers=4.2,port=%u,clientaddr=127.0.0.1,addr=%s\n"
        "32 20 0:42 / /srv rw - tmpfs tmpfs rw\n",
        port, address);

    return io_flow_new_mount(table, "/srv/my vms/web1");
}

static void an_nfs_mount_has_the_connections_to_its_server(void **state)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    int listener = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);

    assert_int_equal(bind(listener, (struct sockaddr *)&address, len) || listen(listener, 1), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&address, &len), 0);
    assert_int_equal(connect(client, (struct sockaddr *)&address, len), 0);
    int server = accept(listener, NULL, NULL);
    g_autoptr(IoFlow) flow = flow_of_nfs("127.0.0.1", ntohs(address.sin_port));
    g_autoptr(IoFlow) other = flow_of_nfs("127.0.0.2", ntohs(address.sin_port));
    guint64 before = bytes_of(flow);

    pass(client, server, 3000);
    pass(server, client, 500); /* also acknowledges */
    g_usleep(SHARED_US);
    assert_int_equal(bytes_of(flow) - before, 3500);
    assert_int_equal(bytes_of(other), 0);
    close(client);
    close(server);
    close(listener);
}

/* Other connections of this machine may use these ports too, so there is only a lower bound. */
static void a_ceph_mount_has_the_connections_to_the_daemons(void **state)
{
    static const char table[] =
        "31 20 0:41 / /srv/vms rw shared:9 - ceph vms@.cephfs=/ rw,name=vms,mon_addr=127.0.0.1\n";
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int listener = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    guint16 port = OSD_PORT;

    do
        address.sin_port = htons(port++);
    while (bind(listener, (struct sockaddr *)&address, sizeof address) != 0 && port < OSD_PORT + 100);
    assert_int_equal(listen(listener, 1) || connect(client, (struct sockaddr *)&address, sizeof address), 0);
    int server = accept(listener, NULL, NULL);
    g_autoptr(IoFlow) flow = io_flow_new_mount(table, "/srv/vms/web1");

    pass(server, client, 3000);
    g_usleep(SHARED_US);
    assert_true(bytes_of(flow) >= 3000);
    close(client);
    close(server);
    close(listener);
}

/* The traffic of the host's own disk says nothing of a pool whose mount is missing. */
static void a_local_directory_has_no_counters(void **state)
{
    g_autoptr(IoFlow) flow = io_flow_new("file:/etc");
    g_autoptr(GArray) counters = io_flow_read(flow, NULL);

    assert_int_equal(counters->len, 0);
}

static int set_up(void **state)
{
    sysfs = g_dir_make_tmp("test_io_flow.XXXXXX", NULL);
    return sysfs == NULL;
}

static int tear_down(void **state)
{
    remove_tree(sysfs);
    g_free(sysfs);
    return 0;
}

static char *peers_of(IoFlow *flow)
{
    g_auto(GStrv) peers = io_flow_peers(flow);

    io_flow_free(flow);
    return g_strjoinv(" ", peers);
}

static void only_storage_over_ip_has_servers(void **state)
{
    static const char table[] = "36 35 0:50 / /srv/vms rw - nfs4 nas:/vms rw,vers=4.2,addr=fd00::7\n";
    static const char *const disks[] = {
        "host7/session1/target7:0:0/7:0:0:1/block/sdd", "host2/rport-2:0-1/target2:0:0/2:0:0:1/block/sde"};

    put("host7/session1/connection1:0/iscsi_connection/connection1:0", "address", "192.0.2.7\n");
    for (gsize i = 0; i < G_N_ELEMENTS(disks); i++) {
        g_autofree char *name = g_strdup_printf("dm-%zu", i), *dir = g_build_filename(sysfs, name, NULL);
        put_stat(disks[i], 0, 0);
        map(name, "mpath-a\n", disks[i]);
        g_autofree char *peers = peers_of(io_flow_new_device(dir));
        assert_string_equal(peers, i ? "" : "192.0.2.7");
    }
    g_autofree char *nfs = peers_of(io_flow_new_mount(table, "/srv/vms/a"));
    g_auto(GStrv) nbd = io_flow_servers("nbd://san:10809");
    assert_string_equal(nfs, "fd00::7");
    assert_string_equal(nbd[0], "san");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_storage_over_ip_has_servers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_volume_has_the_progress_of_its_only_lun, set_up, tear_down),
        cmocka_unit_test_setup_teardown(
            a_lun_with_requests_in_flight_waits_for_the_others_of_its_target, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_paths_of_multipath_devices_do_not_count, set_up, tear_down),
        cmocka_unit_test(an_nfs_mount_has_the_connections_to_its_server),
        cmocka_unit_test(a_ceph_mount_has_the_connections_to_the_daemons),
        cmocka_unit_test(a_local_directory_has_no_counters),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
