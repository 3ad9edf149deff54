/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host finds out for live moves: the MTU behind its bridges, its ports and those of others, userfaultfd. */
#include "agent/core/ground/ha_ground_postcopy.h"
#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_mtu.h"
#include "agent/io/host/io_ports.h"
#include "agent/io/host/io_postcopy.h"
#include "tests/unit/support/tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

static int set_up(void **state)
{
    *state = g_dir_make_tmp("test_io_before_move.XXXXXX", NULL);
    return 0;
}

static int tear_down(void **state)
{
    remove_tree(*state);
    g_free(*state);
    return 0;
}

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *whole = g_strconcat(root, path, NULL), *dir = g_path_get_dirname(whole);
    g_mkdir_with_parents(dir, 0700);
    assert_true(g_file_set_contents(whole, text, -1, NULL));
}

/* ---- MTU ---- */

static void the_smallest_card_of_a_bridge_counts(void **state)
{
    const char *root = *state;
    put(root, "/sys/class/net/br0/bridge/id", "");
    put(root, "/sys/class/net/br0/mtu", "1400\n");
    put(root, "/sys/class/net/br0/brif/eth0/state", "3");
    put(root, "/sys/class/net/br0/brif/bond1/state", "3");
    put(root, "/sys/class/net/br0/brif/vnet0/state", "3");
    put(root, "/sys/class/net/eth0/mtu", "9000\n");
    put(root, "/sys/class/net/bond1/mtu", "1500\n");
    put(root, "/sys/class/net/vnet0/mtu", "1400\n");
    put(root, "/sys/class/net/vnet0/tun_flags", "0x1002");
    put(root, "/sys/class/net/br1/bridge/id", ""); /* among VMs alone: nothing leaves */
    put(root, "/sys/class/net/br1/mtu", "1500\n");
    g_autoptr(GPtrArray) facts = ha_facts_new();
    io_mtu_read(root, facts);
    assert_int_equal(facts->len, 1);
    const HaFact *fact = facts->pdata[0];
    assert_string_equal(fact->id, "mtu");
    assert_string_equal(fact->subject, "br0");
    assert_string_equal(fact->text, "bond1");
    assert_int_equal(fact->value, 1500);
}

/* ---- ports ---- */

#define HEAD "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"

static void ports_are_free_or_not(void **state)
{
    const char *root = *state;
    IoPortRange range = io_ports_range(root);
    assert_int_equal(range.first, 49152);
    assert_int_equal(range.last, 49215);
    put(root, "/etc/libvirt/qemu.conf",
        "#migration_port_min = 1\nmigration_port_min = 50000\nmigration_port_max = 50001\n");
    range = io_ports_range(root);
    assert_int_equal(range.first, 50000);
    assert_int_equal(range.last, 50001);
    put(root, "/proc/net/tcp",
        HEAD "   0: 00000000:C350 00000000:0000 0A 00000000:00000000 00:00000000 00000000\n"
             "   1: 0100007F:C351 0100007F:1F90 06 00000000:00000000 00:00000000 00000000\n");
    assert_true(io_ports_are_free(root, range)); /* the second is only waited for */
    put(root, "/proc/net/tcp6",
        HEAD
        "   0: 00000000000000000000000000000000:C351 00000000000000000000000000000000:0000 0A 00000000:00000000\n");
    assert_false(io_ports_are_free(root, range));
    put(root, "/proc/net/sockstat", "sockets: used 90\nTCP: inuse 1 orphan 0 tw 1 alloc 2 mem 1\n");
    put(root, "/proc/net/sockstat6", "TCP6: inuse 1\n");
    assert_false(io_ports_are_free(root, range));
    put(root, "/proc/net/sockstat6", "TCP6: inuse 0\n");
    assert_true(io_ports_are_free(root, range)); /* fewer sockets than ports */
    put(root, "/etc/libvirt/qemu.conf", "migration_port_min = 50001\nmigration_port_max = 50000\n");
    assert_int_equal(io_ports_range(root).first, 49152); /* libvirt does not start with that */
}

/* A port of this machine that nobody has. */
static guint16 closed_port(int *ret_fd)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    *ret_fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(*ret_fd, (struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(getsockname(*ret_fd, (struct sockaddr *)&address, &len), 0);
    return ntohs(address.sin_port);
}

/* A queue that is full: the kernel drops who comes, as a firewall does. */
static void who_does_not_answer_is_told(void **state G_GNUC_UNUSED)
{
    int fd = -1, waiting[4];
    guint16 port = closed_port(&fd);
    IoPortKnock closed[] = {{"127.0.0.1", NULL}, {"127.0.0.1", NULL}};
    io_ports_knock(closed, 2, port, 2000);
    assert_null(closed[0].why);
    assert_null(closed[1].why);

    assert_int_equal(listen(fd, 0), 0);
    IoPortKnock open = {"127.0.0.1", NULL};
    io_ports_knock(&open, 1, port, 2000);
    assert_null(open.why);

    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK), .sin_port = htons(port)};
    for (guint i = 0; i < G_N_ELEMENTS(waiting); i++) {
        waiting[i] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        (void)!connect(waiting[i], (struct sockaddr *)&address, sizeof address);
    }
    IoPortKnock silent = {"127.0.0.1", NULL};
    io_ports_knock(&silent, 1, port, 300);
    g_autofree char *want = g_strdup_printf("127.0.0.1 port %u: timed out", port);
    assert_string_equal(silent.why, want);
    g_free(silent.why);
    for (guint i = 0; i < G_N_ELEMENTS(waiting); i++)
        close(waiting[i]);
    close(fd);
    io_ports_knock(NULL, 0, port, 300);
}

/* ---- post-copy ---- */

static void postcopy_needs_userfaultfd(void **state)
{
    static const struct {
        const char *conf, *sysctl; /* nullable */
        gint64 can;                /* -1: nothing is told */
    } rows[] = {
        {"user = \"nobody\"\n", NULL, -1},
        {"user = \"nobody\"\n", "1\n", 1},
        {"user = \"nobody\"\n", "0\n", 0},
        {"user = \"root\"\n", "0\n", 1},
        {"user = \"+0\"\n", "0\n", 1},
        {"", "0\n", 0},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GPtrArray) facts = ha_facts_new();
        put(*state, "/etc/libvirt/qemu.conf", rows[i].conf);
        if (rows[i].sysctl)
            put(*state, "/proc/sys/vm/unprivileged_userfaultfd", rows[i].sysctl);
        io_postcopy_read(*state, facts);
        assert_int_equal(facts->len, rows[i].can < 0 ? 0 : 1);
        const HaFact *fact = facts->len ? facts->pdata[0] : NULL;
        assert_true(!fact || fact->value == rows[i].can);
        if (fact && !fact->value)
            assert_non_null(strstr(fact->text, "; run 'sysctl -w vm.unprivileged_userfaultfd=1'"));
    }
    g_autoptr(GPtrArray) facts = ha_facts_new();
    put(*state, "/dev/userfaultfd", "");
    g_autofree char *device = g_strconcat(*state, "/dev/userfaultfd", NULL);
    assert_int_equal(g_chmod(device, 0666), 0);
    io_postcopy_read(*state, facts);
    assert_int_equal(((const HaFact *)facts->pdata[0])->value, 1);
}

#define TREE_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TREE_TEST(the_smallest_card_of_a_bridge_counts),
        TREE_TEST(ports_are_free_or_not),
        cmocka_unit_test(who_does_not_answer_is_told),
        TREE_TEST(postcopy_needs_userfaultfd),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
