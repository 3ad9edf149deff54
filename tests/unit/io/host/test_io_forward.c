/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A bridge's forwarding table, in a made-up /sys. */
#include "agent/io/host/io_forward.h"

#include <linux/if_bridge.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/tree.h"

#define MAC "52:54:00:0a:0b:0c"

static char *root;

static void put(const char *name, const void *data, gssize len)
{
    g_autofree char *path = g_build_filename(root, "sys/class/net", name, NULL), *dir = g_path_get_dirname(path);
    g_mkdir_with_parents(dir, 0700);
    assert_true(g_file_set_contents(path, data, len, NULL));
}

static void put_port(const char *name, const char *port_no, gboolean guests)
{
    g_autofree char *number = g_strdup_printf("%s/brport/port_no", name), *in = g_strdup_printf("br0/brif/%s", name);
    g_autofree char *carrier = g_strdup_printf("%s/carrier", name), *tun = g_strdup_printf("%s/tun_flags", name);
    put(number, port_no, -1);
    put(in, "", 0);
    put(carrier, "1\n", -1);
    if (guests)
        put(tun, "0x1002\n", -1);
}

static void put_entry(guint8 port, gboolean local)
{
    struct __fdb_entry entries[2] = {{.port_no = 1}, {.port_no = port, .is_local = local}};
    const guint8 mac[] = {0x52, 0x54, 0, 0x0a, 0x0b, 0x0c};
    memcpy(entries[1].mac_addr, mac, 6);
    put("br0/brforward", entries, sizeof entries);
}

static int set_up(void **state G_GNUC_UNUSED)
{
    root = g_dir_make_tmp("test_io_forward.XXXXXX", NULL);
    put("br0/bridge/ageing_time", "30000\n", -1);
    put_port("eth0", "0x1\n", FALSE);
    put_port("vnet3", "0x2\n", TRUE);
    return 0;
}

static int tear_down(void **state G_GNUC_UNUSED)
{
    remove_tree(root);
    g_free(root);
    return 0;
}

static void frames_go_out_or_in(void **state G_GNUC_UNUSED)
{
    g_autofree char *port = NULL, *own = NULL;
    put_entry(1, FALSE);
    assert_int_equal(io_forward_look(root, "br0", MAC, NULL), IO_FORWARD_OUTWARD);
    assert_int_equal(io_forward_look(root, "br0", "52:54:00:0a:0b:0d", NULL), IO_FORWARD_UNHEARD);
    put_entry(2, FALSE);
    assert_int_equal(io_forward_look(root, "br0", MAC, &port), IO_FORWARD_INWARD);
    assert_string_equal(port, "vnet3");
    put_entry(1, TRUE);
    assert_int_equal(io_forward_look(root, "br0", MAC, &own), IO_FORWARD_INWARD);
}

static void who_cannot_know_says_nothing(void **state G_GNUC_UNUSED)
{
    put_entry(2, FALSE);
    assert_int_equal(io_forward_look(root, "br9", MAC, NULL), IO_FORWARD_BLIND);
    assert_int_equal(io_forward_look(root, "br0", "no address", NULL), IO_FORWARD_BLIND);
    put("br0/bridge/ageing_time", "0\n", -1);
    assert_int_equal(io_forward_look(root, "br0", MAC, NULL), IO_FORWARD_BLIND);
    put("br0/bridge/ageing_time", "30000\n", -1);
    put("eth0/brport/learning", "0\n", -1);
    assert_int_equal(io_forward_look(root, "br0", MAC, NULL), IO_FORWARD_BLIND);
    put("eth0/brport/learning", "1\n", -1);
    put("eth0/carrier", "0\n", -1);
    assert_int_equal(io_forward_look(root, "br0", MAC, NULL), IO_FORWARD_BLIND);
}

static GPtrArray *strings(const char *one, const char *two)
{
    GPtrArray *array = g_ptr_array_new();
    g_ptr_array_add(array, (gpointer)one);
    if (two)
        g_ptr_array_add(array, (gpointer)two);
    return array;
}

static void a_guest_is_known_when_all_its_cards_are(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) bridges = strings("br9", "br0"), one = strings(MAC, NULL),
                         two = strings(MAC, "52:54:00:0a:0b:0d");
    g_autofree char *none = NULL, *where = NULL;
    put_entry(1, FALSE);
    assert_int_equal(io_forward_guest(root, bridges, one, &none), IO_FORWARD_OUTWARD);
    assert_null(none);
    assert_int_equal(io_forward_guest(root, bridges, two, &where), IO_FORWARD_UNHEARD);
    assert_string_equal(where, "br0");
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(frames_go_out_or_in),
        TEST(who_cannot_know_says_nothing),
        TEST(a_guest_is_known_when_all_its_cards_are),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
