/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host finds out about its networks, from a /sys of the test's own. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <unistd.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_tap.h"
#include "agent/io/host/io_uplink.h"
#include "tests/unit/support/tree.h"

typedef struct {
    char *root;
} Sys;

static void put(const Sys *sys, const char *interface, const char *file, const char *text)
{
    g_autofree char *path = g_build_filename(sys->root, "sys/class/net", interface, file, NULL);
    g_autofree char *dir = g_path_get_dirname(path);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* @carrier: nullable: what is down has none to tell. */
static void interface_put(const Sys *sys, const char *name, const char *flags, const char *carrier)
{
    put(sys, name, "flags", flags);
    if (carrier)
        put(sys, name, "carrier", carrier);
}

static void port_put(const Sys *sys, const char *bridge, const char *port, const char *state)
{
    g_autofree char *file = g_strconcat("brif/", port, NULL);
    g_autofree char *master = g_build_filename(sys->root, "sys/class/net", port, "master", NULL);
    g_autofree char *target = g_strconcat("../", bridge, NULL);
    put(sys, bridge, file, "");
    put(sys, port, "brport/state", state);
    assert_int_equal(symlink(target, master), 0);
}

static int setup(void **state)
{
    Sys *sys = g_new0(Sys, 1);
    sys->root = g_dir_make_tmp("hactl-net-XXXXXX", NULL);
    assert_non_null(sys->root);
    *state = sys;
    put(sys, "br0", "bridge/name", "");
    interface_put(sys, "br0", "0x1003\n", "1\n");
    interface_put(sys, "eth0", "0x1003\n", "1\n");
    port_put(sys, "br0", "eth0", "3\n");
    interface_put(sys, "vnet0", "0x1003\n", "1\n");
    put(sys, "vnet0", "tun_flags", "0x1002\n");
    port_put(sys, "br0", "vnet0", "3\n");
    return 0;
}

static int teardown(void **state)
{
    Sys *sys = *state;
    remove_tree(sys->root);
    g_free(sys->root);
    g_free(sys);
    return 0;
}

/* Returns: (transfer full) why @name leads nowhere; NULL: it leads out. */
static char *why_not(const Sys *sys, const char *name)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    io_uplink_read(sys->root, facts);
    ha_facts_sort(facts);
    const HaFact *fact = ha_facts_find(facts, "uplink", name);
    assert_non_null(fact);
    assert_true(fact->value ? !fact->text : fact->text != NULL);
    return g_strdup(fact->text);
}

static void a_card_with_a_carrier_leads_out(void **state)
{
    const Sys *sys = *state;
    assert_null(why_not(sys, "br0"));
    interface_put(sys, "eth0", "0x1003\n", "0\n");
    g_autofree char *unplugged = why_not(sys, "br0");
    assert_string_equal(unplugged, "eth0 has no carrier");
    put(sys, "eth0", "flags", "0x1002\n");
    g_autofree char *down = why_not(sys, "br0");
    assert_string_equal(down, "eth0 is down");
}

static void a_second_card_is_enough(void **state)
{
    const Sys *sys = *state;
    interface_put(sys, "eth0", "0x1003\n", "0\n");
    interface_put(sys, "eth1", "0x1003\n", "1\n");
    port_put(sys, "br0", "eth1", "3\n");
    assert_null(why_not(sys, "br0"));
    put(sys, "eth1", "brport/state", "4\n"); /* by the spanning tree */
    g_autofree char *blocked = why_not(sys, "br0");
    assert_non_null(blocked);
}

static void vms_alone_are_no_way_out(void **state)
{
    const Sys *sys = *state;
    g_autofree char *port = g_build_filename(sys->root, "sys/class/net/br0/brif/eth0", NULL);
    g_unlink(port);
    g_autofree char *why = why_not(sys, "br0");
    assert_string_equal(why, "no network interface is attached to the bridge");
}

static void a_bridge_that_is_down_passes_nothing(void **state)
{
    const Sys *sys = *state;
    put(sys, "br0", "flags", "0x1002\n");
    g_autofree char *why = why_not(sys, "br0");
    assert_string_equal(why, "the bridge is down");
}

static const char domain[] =
    "<domain type='kvm'><name>web1</name><devices>"
    "<interface type='bridge'><source bridge='br0'/><target dev='vnet0'/></interface>"
    "<interface type='network'><source network='lan' bridge='br0'/><target dev='vnet1'/></interface>"
    "<interface type='bridge'><source bridge='ovs0'/><virtualport type='openvswitch'/><target dev='vnet2'/></interface>"
    "<interface type='direct'><source dev='eth1' mode='bridge'/><target dev='macvtap0'/></interface>"
    "</devices></domain>";

static void cards_outside_their_bridge_are_found(void **state)
{
    const Sys *sys = *state;
    g_autoptr(GPtrArray) facts = ha_facts_new();
    io_tap_read(sys->root, "web1", domain, facts);
    assert_int_equal(facts->len, 1); /* vnet0 is where it belongs */
    const HaFact *fact = facts->pdata[0];
    assert_string_equal(fact->subject, "vnet1 web1");
    assert_string_equal(fact->text, "br0");
}

static void a_bond_names_what_lies_on_it(void **state)
{
    const Sys *sys = *state;
    g_autoptr(GPtrArray) facts = ha_facts_new();
    put(sys, "bond1", "bonding/mode", "802.3ad 4\n");
    put(sys, "bond1", "upper_bond1.7", "");
    put(sys, "bond1.7", "upper_br7", "");
    io_uplink_read(sys->root, facts);
    ha_facts_sort(facts);
    assert_string_equal(ha_facts_find(facts, HA_BOND_CARRIES, "bond1")->text, "bond1.7 br7");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_bond_names_what_lies_on_it, setup, teardown),
        cmocka_unit_test_setup_teardown(a_card_with_a_carrier_leads_out, setup, teardown),
        cmocka_unit_test_setup_teardown(a_second_card_is_enough, setup, teardown),
        cmocka_unit_test_setup_teardown(vms_alone_are_no_way_out, setup, teardown),
        cmocka_unit_test_setup_teardown(a_bridge_that_is_down_passes_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(cards_outside_their_bridge_are_found, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
