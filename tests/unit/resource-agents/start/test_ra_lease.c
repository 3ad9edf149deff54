/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Ending a fenced host's NFS lease, from hactld's pings to the resource agent's request. The test runs in namespaces of
 * its own. The other host is a further network namespace behind a bridge, and a thread plays the server.
 */
#include <sched.h>
#include <sys/mount.h>

#include "agent/base/io_run.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground_lease.h"
#include "agent/core/ha_leases.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/io/host/io_nfs.h"
#include "agent/local/io_ping.h"
#include "resource-agents/start/ra_lease.h"
#include "tests/unit/support/core_fixture.h"
#include "tests/unit/support/nfs_server.h"
#include "tests/unit/support/ra_world.h"

#define SKIPPED 77
#define OWNER "Linux NFSv4.2 node2"
#define V4 "192.0.2.2"
#define V6 "2001:db8::2"
#define CUT "qemu+tcp://198.51.100.2/%s" /* the cluster network has no route */
#define ENDED "42 43 44 57 "

#define NETWORK                                                                                                        \
    "ip netns add node2; ip link add switch up type bridge mcast_snooping 0;"                                          \
    "ip link add nic type veth peer port1; ip link add port2 type veth peer nic netns node2;"                          \
    "for port in port1 port2; do ip link set $port master switch up; done; ip link set nic up;"                        \
    "ip -n node2 link set nic up; ip address add 192.0.2.1/24 dev nic; ip address add 2001:db8::1/64 dev nic nodad;"   \
    "ip -n node2 address add " V4 "/24 dev nic; ip -n node2 address add " V6 "/64 dev nic nodad"
#define NO_NETWORK "ip link delete port2; ip link delete nic; ip link delete switch; ip netns delete node2"
#define FIREWALL(rule)                                                                                                 \
    "ip netns exec node2 nft 'add table inet t; add chain inet t c { type filter hook input priority 0; };"            \
    "add rule inet t c icmpv6 type nd-neighbor-solicit accept; add rule inet t c " rule "'"
#define DROP FIREWALL("drop")
#define REJECT FIREWALL("reject with icmpx admin-prohibited")
#define NO_ARP "; ip neighbor replace " V4 " dev nic lladdr $(ip -n node2 -br link show nic | awk '{ print $3 }')"
#define ISOLATE "for port in port1 port2; do bridge link set dev $port isolated on; done"
#define OFF "ip link set port2 nomaster"
#define NOTHING "true"

static void shell(const char *script)
{
    g_autoptr(IoRun) run = io_run((const char *const[]){"sh", "-ec", script, NULL}, NULL, IO_RUN_QUICK_MS);

    if (run->error)
        fail_msg("%s: %s", script, run->error);
}

static void await_answer(const char *address)
{
    g_autoptr(GPtrArray) addresses = g_ptr_array_new();

    g_ptr_array_add(addresses, (char *)address);
    for (gint64 end_us = g_get_monotonic_time() + G_TIME_SPAN_MINUTE; g_get_monotonic_time() < end_us;) {
        g_autoptr(GPtrArray) answering = io_ping_answering(addresses);
        if (answering->len)
            return;
    }
    fail_msg("%s does not answer", address);
}

static HaView *view_with_mount(const char *point, guint16 port, const char *address)
{
    HaView *view = fixture_new(2);
    GPtrArray *facts = fixture_report(view, "node2")->facts;
    g_autofree char *client = g_strdup_printf("2 " NFS_SERVER_ADDRESS " %u %s " OWNER, port, address);

    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_NFS, point, HA_NFS_LEASE, 90));
    g_ptr_array_add(facts, ha_fact_new(HA_NFS_CLIENT_FACT, point, client, 0));
    return view;
}

/* ---- hactld ---- */

static void the_hosts_own_name_never_reaches_the_server(void **state)
{
    NfsServer server = {.kind = NFS_FREEBSD};
    g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");
    g_autoptr(GPtrArray) facts = ha_facts_new();

    nfs_server_start(&server);
    g_ptr_array_add(hk_places_add(places, "web1", "1", HK_PLACE_HERE, NULL)->disks, g_strdup("/srv/vms/a"));
    g_autofree char *text = hk_places_format(places);
    g_autofree char *stats = g_strdup_printf("device nas:/ mounted on /srv/vms with fstype nfs4 statvers=1.1\n"
                                             "\topts:\trw,vers=4.2,proto=tcp,port=%u,clientaddr=192.0.2.1\n",
        server.port);
    assert_true(mount("none", "/var/lib", "tmpfs", 0, NULL) == 0 && g_mkdir(ST_LIB, 0700) == 0);
    assert_true(st_file_write(ST_PLACES, text, NULL));
    assert_true(mount("none", "/proc", "tmpfs", 0, NULL) == 0 && g_mkdir("/proc/self", 0700) == 0);
    g_file_set_contents("/proc/self/mountstats", stats, -1, NULL);
    g_file_set_contents("/proc/self/mounts", "nas:/ /srv/vms nfs4 rw,addr=" NFS_SERVER_ADDRESS " 0 0\n", -1, NULL);
    io_nfs_look(facts);
    assert_true(umount("/proc") == 0 && umount("/var/lib") == 0);
    nfs_server_saw(&server, "");
    ha_facts_sort(facts);
    assert_non_null(ha_facts_find(facts, HA_NFS_CLIENT_FACT, "/srv/vms"));
}

static void hactld_reports_who_answers(void **state)
{
    g_autoptr(HaView) fixture = view_with_mount("/srv/vms", 2049, V4);
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    g_autofree gpointer own = g_malloc0(hd_part_nfs.size);
    HaSettings settings;

    ha_settings_init(&settings);
    HdDaemon daemon = {.core = ha_core_new(&settings, "node1", 1), .own.nfs = own};
    HaView *view = (HaView *)ha_core_view(daemon.core), empty = *view;
    *view = *fixture;
    shell(NETWORK);
    hd_part_nfs.start(&daemon);
    for (gint64 end_ms = hd_now_ms() + 60000; report->facts->len == 0 && hd_now_ms() < end_ms; g_usleep(10000)) {
        hd_part_nfs.tick(&daemon);
        g_main_context_iteration(NULL, FALSE);
        hd_part_nfs.fill_report(&daemon, report);
    }
    hd_part_nfs.stop(&daemon);
    shell(NO_NETWORK);
    *view = empty;
    ha_core_free(daemon.core);
    assert_non_null(ha_facts_find(report->facts, HA_NFS_ANSWERS_FACT, V4));
}

/* ---- a failover ---- */

typedef struct {
    const char *name;
    const char *before, *then; /* scripts: in normal operation, and when the host is lost */
    const char *operations;    /* that reach the server */
    NfsKind kind;
    const char *address, *peers, *vm, *uri; /* NULL: V4, a fenced node2, web1, CUT */
    gboolean unlocked, unwatched, release_off, writes;
    const char *locker; /* of an RBD image; NULL: a process at V4 */
    gboolean shared_address;
} Row;

/* Returns: (transfer full) what hactld tells the resource agent after one round of pings and the loss of node2. */
static char *leases_after_loss(const Row *row, const char *point, guint16 port)
{
    g_autoptr(HaView) view = view_with_mount(point, port, row->address ? row->address : V4);
    g_autoptr(HaFailovers) failovers = ha_failovers_new();
    g_autoptr(GPtrArray) answers = ha_ground_lease_answers_new();
    HaReport *own = fixture_report(view, "node1");

    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_RBD_ADDRESS_FACT, V4, NULL, 0));
    ha_facts_sort(fixture_report(view, "node2")->facts);
    if (row->shared_address)
        g_ptr_array_add(own->facts, ha_fact_new(HA_RBD_ADDRESS_FACT, V4, NULL, 0));
    if (row->release_off)
        ha_config_add_setting(view->config->properties, "hactl-nfs-release", "false");
    g_autoptr(GPtrArray) targets = ha_ground_lease_targets(view), answering = io_ping_answering(targets);
    ha_ground_lease_note(answers, view, answering);
    g_ptr_array_remove_index(view->members, 1);
    ha_view_drop_absent(view);
    fixture_node(view, "node2")->state = HA_NODE_OFFLINE;
    ha_failover_vm(ha_failovers_suspect(failovers, "node2", 0, view->now_s * 1000), row->vm ? row->vm : "web1");
    ha_ground_lease_fill(answers, view, own->facts);
    ha_facts_sort(own->facts);
    if (row->writes) {
        g_ptr_array_add(own->beats, ha_report_beat_new("file:/srv/vms", "node2"));
        ((HaReportBeat *)own->beats->pdata[0])->moves = TRUE;
    }
    return ha_leases_text(view, failovers);
}

static void try_row(const World *world, const Row *row)
{
    g_autofree char *image = g_build_filename(world->dir, "web1.img", NULL);
    g_autofree char *xml =
        g_strdup_printf("<domain><devices><disk><source file='%s'/></disk></devices></domain>", image);
    RaEnv env = {.vm = (char *)"web1",
        .run_dir = world->dir,
        .peers = (char *)(row->peers ? row->peers : "node2-"),
        .migration_uri = (char *)(row->uri ? row->uri : CUT)};
    g_autofree char *leases = ra_env_path(&env, ST_LEASES), *watched = ra_env_path(&env, ST_LOCKS_WATCHED);
    NfsServer server = {.kind = row->kind, .owner = OWNER, .lock_fd = open(image, O_RDWR | O_CREAT | O_CLOEXEC, 0600)};

    print_message("%s\n", row->name);
    assert_int_equal(fcntl(server.lock_fd, F_SETLK, &(struct flock){.l_type = row->unlocked ? F_UNLCK : F_WRLCK}), 0);
    nfs_server_start(&server);
    shell(NETWORK);
    await_answer(row->address ? row->address : V4);
    shell(row->before);
    g_autofree char *text = leases_after_loss(row, world->dir, server.port);
    shell(row->then);
    assert_true(st_file_write(leases, text, NULL) && st_file_write(watched, "", NULL));
    if (row->unwatched)
        assert_int_equal(unlink(watched), 0);
    env.end_us = g_get_monotonic_time() + 2 * G_TIME_SPAN_SECOND; /* limits only the wait for the heartbeat */
    gboolean ended = ra_lease_end(&env, xml);
    shell(NO_NETWORK);
    nfs_server_saw(&server, row->operations);
    assert_int_equal(ended, *row->operations && row->kind != NFS_KEEPS);
    close(server.lock_fd);
}

static void try_rows(const World *world, const Row *rows, gsize n)
{
    for (gsize i = 0; i < n; i++)
        try_row(world, &rows[i]);
}

static void a_lease_has_ended_when_its_lock_is_gone(void **state)
{
    static const Row rows[] = {
        {"Linux", NOTHING, OFF, ENDED, .kind = NFS_LINUX},
        {"FreeBSD, IPv6", NOTHING, OFF, ENDED, .kind = NFS_FREEBSD, .address = V6},
        {"a server that keeps the lock", NOTHING, OFF, ENDED, .kind = NFS_KEEPS},
        {"a firewall that allows pings", FIREWALL("meta l4proto tcp drop"), OFF, ENDED, .kind = NFS_LINUX},
    };
    try_rows(*state, rows, G_N_ELEMENTS(rows));
}

static void only_a_dead_holder_loses_its_lease(void **state)
{
    static const Row rows[] = {
        {"a member", NOTHING, OFF, "", .peers = "node2"},
        {"it answers in the cluster network", NOTHING, OFF, "", .uri = "qemu+tcp://127.0.0.1/%s"},
        {"it answers in the storage network", NOTHING, NOTHING, "", .kind = NFS_FREEBSD},
        {"it ran another VM", NOTHING, OFF, "", .vm = "web2"},
        {"it has mounted the export again", NOTHING, OFF, "", .unlocked = TRUE},
        {"hactld has left an old list behind", NOTHING, OFF, "", .unwatched = TRUE},
        {"hactl-nfs-release=false", NOTHING, OFF, "", .release_off = TRUE},
    };
    try_rows(*state, rows, G_N_ELEMENTS(rows));
}

static void a_firewall_does_not_make_a_host_look_dead(void **state)
{
    static const Row rows[] = {
        {"libvirt's port is dropped", FIREWALL("tcp dport 16509 drop"), NOTHING, "", .address = V4},
        {"all is dropped", DROP NO_ARP, NOTHING, "", .address = V4},
        {"all is rejected", REJECT NO_ARP, NOTHING, "", .address = V4},
        {"isolated ports", ISOLATE, NOTHING, "", .address = V4},
        {"all is dropped since the loss", NOTHING, DROP, "", .address = V4},
        {"all is dropped since the loss, IPv6", NOTHING, DROP, "", .address = V6},
        {"all is rejected since the loss", NOTHING, REJECT NO_ARP, "", .address = V4},
        {"no route since the loss", NOTHING, "ip address flush dev nic", "", .address = V4},
        {"isolated ports since the loss", NOTHING, ISOLATE, "", .writes = TRUE},
    };
    try_rows(*state, rows, G_N_ELEMENTS(rows));
}

/* A script stands in for Ceph's tool. row->operations is "rm" if the lock is to be broken. */
static void try_rbd_row(const World *world, const Row *row)
{
    const char *xml =
        "<domain><devices><disk type='network'><source protocol='rbd' name='vms/web1'/></disk></devices></domain>";
    RaEnv env = {.vm = (char *)"web1",
        .run_dir = world->dir,
        .peers = (char *)(row->peers ? row->peers : "node2-"),
        .migration_uri = (char *)CUT};
    g_autofree char *leases = ra_env_path(&env, ST_LEASES), *watched = ra_env_path(&env, ST_LOCKS_WATCHED);
    g_autofree char *tool = g_build_filename(world->dir, "rbd", NULL), *log = g_strconcat(tool, ".log", NULL);
    g_autofree char *script = g_strdup_printf("#!/bin/sh\n[ $2 = ls ] || printf $2 >>$0.log\n"
                                              "echo '[{\"id\":\"auto 1\",\"locker\":\"client.4\",\"address\":\"%s\"}]'",
        row->locker ? row->locker : V4 ":0/77");
    g_autofree char *before = g_strdup(g_getenv("PATH")), *path = g_strconcat(world->dir, ":", before, NULL);

    print_message("%s\n", row->name);
    assert_true(g_file_set_contents(tool, script, -1, NULL) && chmod(tool, 0700) == 0 && st_file_write(log, "", NULL));
    shell(NETWORK);
    await_answer(V4);
    g_autofree char *text = leases_after_loss(row, "/srv/vms", 2049);
    shell(row->then);
    assert_true(st_file_write(leases, text, NULL) && st_file_write(watched, "", NULL));
    env.end_us = g_get_monotonic_time() + (row->writes ? 4 : 60) * G_TIME_SPAN_SECOND;
    g_setenv("PATH", path, TRUE);
    ra_lease_end(&env, xml);
    g_setenv("PATH", before, TRUE);
    shell(NO_NETWORK);
    g_autofree char *operations = st_file_read(log);
    assert_string_equal(operations, row->operations);
}

static void only_a_dead_host_loses_its_rbd_lock(void **state)
{
    static const Row rows[] = {
        {"fenced", NOTHING, OFF, "rm"},
        {"hactl-nfs-release is about NFS", NOTHING, OFF, "rm", .release_off = TRUE},
        {"a member", NOTHING, OFF, "", .peers = "node2"},
        {"it answers in the storage network", NOTHING, NOTHING, ""},
        {"it answers only ARP", NOTHING, DROP, ""},
        {"it writes its heartbeat", NOTHING, ISOLATE, "", .writes = TRUE},
        {"it ran another VM", NOTHING, OFF, "", .vm = "web2"},
        {"another machine has the lock", NOTHING, OFF, "", .locker = "192.0.2.3:0/77"},
        {"another host has the address too", NOTHING, OFF, "", .shared_address = TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        try_rbd_row(*state, &rows[i]);
}

static int enter_namespaces(void **state)
{
    assert_int_equal(mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    assert_int_equal(mount("none", "/run", "tmpfs", 0, NULL), 0);
    shell("ip link set lo up");
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_hosts_own_name_never_reaches_the_server),
        cmocka_unit_test(hactld_reports_who_answers),
        WORLD_TEST(a_lease_has_ended_when_its_lock_is_gone),
        WORLD_TEST(only_a_dead_holder_loses_its_lease),
        WORLD_TEST(a_firewall_does_not_make_a_host_look_dead),
        WORLD_TEST(only_a_dead_host_loses_its_rbd_lock),
    };
    g_autofree char *nft = g_find_program_in_path("nft");

    if (nft == NULL || unshare(CLONE_NEWNET | CLONE_NEWNS) < 0) {
        g_printerr("skipped: this test needs root and nft\n");
        return SKIPPED;
    }
    return cmocka_run_group_tests(tests, enter_namespaces, NULL);
}
