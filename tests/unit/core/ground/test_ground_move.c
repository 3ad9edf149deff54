/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a live move would fail for, or should be known before it: rows "mtu", "certificates", "migration-ports",
 * "postcopy" and "versions". A start needs none of it. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground_postcopy.h"
#include "agent/core/model/ha_certificates.h"
#include "agent/core/model/ha_versions.h"
#include "agent/core/plan/ha_plan.h"
#include "tests/unit/support/core_fixture.h"

static void say(HaView *view, const char *node, const char *id, const char *subject, const char *text, gint64 value)
{
    GPtrArray *facts = fixture_report(view, node)->facts;
    g_ptr_array_add(facts, ha_fact_new(id, subject, text, value));
    ha_facts_sort(facts);
}

static void hypervisor(HaView *view, const char *node, const char *text)
{
    HaReport *report = fixture_report(view, node);
    g_free(report->hypervisor);
    report->hypervisor = g_strdup(text);
}

/* ---- each refusal, in its words ---- */

static void sends_large_packets(HaView *view)
{
    g_ptr_array_add(fixture_needs(view, "web1")->mtus, g_strdup("br0 9000"));
    say(view, "node2", "mtu", "br0", "eth1", 1500);
}

static void sends_packets_that_fit(HaView *view)
{
    g_ptr_array_add(fixture_needs(view, "web1")->mtus, g_strdup("br0 9000"));
    say(view, "node2", "mtu", "br0", "eth1", 9000);
}

static void target_has_ended(HaView *view)
{
    say(view, "node2", HA_CERTIFICATES, HA_CERTIFICATES_TAKES,
        "/etc/pki/libvirt/servercert.pem: it ended on 2026-01-31", 0);
}

static void source_has_ended(HaView *view)
{
    say(view, "node1", HA_CERTIFICATES, HA_CERTIFICATES_SENDS,
        "/etc/pki/libvirt/clientcert.pem: it was not signed by the authority in /etc/pki/CA/cacert.pem", 0);
    say(view, "node1", HA_CERTIFICATES, HA_CERTIFICATES_KEYLESS, NULL, 0);
}

static void target_is_deaf(HaView *view)
{
    say(view, "node2", HA_CERTIFICATES, HA_CERTIFICATES_CLOSED, NULL, 0);
}

static void all_ports_taken(HaView *view)
{
    say(view, "node2", HA_GROUND_PORTS, "", "49152-49215", 0);
}

static void ports_free(HaView *view)
{
    say(view, "node2", HA_GROUND_PORTS, "", "49152-49215", 1);
}

static void firewall(HaView *view)
{
    ports_free(view);
    say(view, "node1", HA_GROUND_PORTS, "node2", "10.0.0.2 port 49215: no answer", 0);
}

static void firewall_elsewhere(HaView *view)
{
    say(view, "node1", HA_GROUND_PORTS, "node3", "10.0.0.3 port 49215: no answer", 0);
}

static void no_postcopy(HaView *view)
{
    say(view, "node2", HA_GROUND_POSTCOPY, "", "QEMU runs as qemu; sysctl", 0);
}

static void each_refusal_has_its_words(void **state G_GNUC_UNUSED)
{
    static const struct {
        void (*spoil)(HaView *view);
        const char *want; /* NULL: it can */
    } rows[] = {
        {sends_large_packets,
            "br0 has MTU 1500 on node2, but the VM's network interface has MTU 9000, so large packets would be lost; "
            "on node2, run 'ip link set eth1 mtu 9000' and set the same MTU in the host's network configuration"},
        {sends_packets_that_fit, NULL},
        {target_has_ended,
            "node2's certificate /etc/pki/libvirt/servercert.pem: it ended on 2026-01-31; have the certificate "
            "authority renew the certificate, install it, then run 'hactl pki keep' on node2"},
        {source_has_ended, "node1's certificate /etc/pki/libvirt/clientcert.pem: it was not signed by the authority in "
                           "/etc/pki/CA/cacert.pem; run 'hactl join HOST' on node1 to fetch the certificate "
                           "authorities from another host"},
        {target_is_deaf,
            "libvirt on node2 is not listening for connections from the other hosts; run 'hactl pki keep' on node2"},
        {all_ports_taken, "all migration ports on node2 (TCP 49152-49215) are in use; run 'ss -ltnp' on node2 to see "
                          "what is using them, or raise migration_port_max in /etc/libvirt/qemu.conf"},
        {ports_free, NULL},
        {firewall, "node1 cannot reach the migration ports of node2, TCP 49152-49215 (10.0.0.2 port 49215: no answer); "
                   "open them in the firewall of node2 and in any firewall between the hosts"},
        {firewall_elsewhere, NULL},
        {no_postcopy, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = fixture_new(3);
        fixture_add(view, "web1", "node1", 1024);
        rows[i].spoil(view);
        HaGroundMove move = {
            view, fixture_report(view, "node1"), fixture_report(view, "node2"), fixture_needs(view, "web1")};
        g_autofree char *why = ha_ground_forbids_move(&move);
        if (g_strcmp0(why, rows[i].want) != 0)
            fail_msg("row %u: \"%s\", not \"%s\"", i, why, rows[i].want);
        HaBlock want = rows[i].want ? HA_BLOCK_NODE_MOVE : HA_BLOCK_NONE;
        g_autoptr(HaPromises) none = ha_promises_new();
        assert_int_equal(ha_place_check(view, "web1", "node2", none, NULL, NULL), want);
        assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), want);
        assert_int_equal(ha_place_allows(view, "web1", "node2"), want == HA_BLOCK_NONE);
        ha_promises_start(none, TRUE);
        assert_int_equal(ha_place_check(view, "web1", "node2", none, NULL, NULL), HA_BLOCK_NONE);
        assert_int_equal(ha_place_check_fixed(view, "web1", "node2", NULL), HA_BLOCK_NONE);
    }
}

/* ---- what is only told ---- */

static char *warnings(HaView *view, const char *from, const char *to)
{
    HaGroundMove move = {view, fixture_report(view, from), fixture_report(view, to), fixture_needs(view, "web1")};
    g_autoptr(GPtrArray) said = ha_ground_warns_move(&move);
    g_ptr_array_add(said, NULL);
    return g_strjoinv("\n", (char **)said->pdata);
}

static void a_move_that_can_not_be_taken_back_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    hypervisor(view, "node1", "QEMU 7.2.22, libvirt 9.0.0");
    hypervisor(view, "node2", "QEMU 7.2.7, libvirt 9.0.0");
    g_autofree char *alike = warnings(view, "node1", "node2");
    assert_string_equal(alike, "");
    hypervisor(view, "node2", "QEMU 10.0.13, libvirt 11.3.0");
    g_autofree char *forth = warnings(view, "node1", "node2"), *back = warnings(view, "node2", "node1");
    assert_string_equal(forth, "the VM may be unable to migrate back: node2 has QEMU 10.0, and node1 has the older "
                               "7.2; upgrade node1 before migrating back");
    assert_string_equal(back, "node1 has the older QEMU 7.2, and node2 has 10.0: the migration may fail, in which case "
                              "the VM stays on the source host; upgrade node1 first");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_int_equal(concern->severity, HA_FINDING_NOTE);
    assert_string_equal(concern->subject, "node1");
}

static void a_guest_that_may_have_been_set_to_large_packets_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    say(view, "node1", "mtu", "br0", "eth0", 9000);
    say(view, "node2", "mtu", "br0", "eth1", 1500);
    g_autofree char *forth = warnings(view, "node1", "node2"), *back = warnings(view, "node2", "node1");
    assert_string_equal(forth,
        "br0 has MTU 9000 on node1 but 1500 on node2: a guest that is set to the larger MTU will lose large packets; "
        "on node2, run 'ip link set eth1 mtu 9000' and set the same MTU in the host's network configuration");
    assert_string_equal(back, "");
    g_ptr_array_add(fixture_needs(view, "web1")->mtus, g_strdup("br0 1500"));
    g_autofree char *sized = warnings(view, "node1", "node2");
    assert_string_equal(sized, "");
}

static void a_policy_that_counts_on_postcopy_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    no_postcopy(view);
    g_autofree char *usual = warnings(view, "node1", "node2");
    assert_string_equal(usual, "");
    HaGroup *group = ha_group_new("web");
    g_free(group->migration);
    group->migration = g_strdup("must-finish");
    g_ptr_array_add(view->config->groups, group);
    fixture_vm(view, "web1")->group = g_strdup("web");
    ha_config_sort(view->config);
    g_autofree char *told = warnings(view, "node1", "node2");
    assert_string_equal(told,
        "node2 does not support post-copy, the last step of this VM's migration policy: QEMU runs as qemu; sysctl");
    HaGroundMove move = {view, fixture_report(view, "node1"), fixture_report(view, "node2"),
        fixture_needs(view, "web1"), "transport=parallel"};
    hypervisor(view, "node2", "QEMU 10.0.13, libvirt 11.3.0");
    g_autoptr(GPtrArray) said = ha_ground_warns_move(&move);
    assert_string_equal(said->pdata[0], "transport parallel does not support post-copy, the last step of this VM's "
                                        "migration policy; use --transport plain");
}

/* ---- hactl check and status ---- */

static void hosts_are_told_of(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    sends_large_packets(view);
    firewall(view);
    no_postcopy(view);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 3);
    const HaFinding *ports = concerns->pdata[0], *mtu = concerns->pdata[1], *postcopy = concerns->pdata[2];
    assert_string_equal(ports->id, "migration-ports");
    assert_int_equal(ports->severity, HA_FINDING_ERROR);
    assert_string_equal(ports->text, "no VM can migrate live from the host to node2 (10.0.0.2 port 49215: no answer): "
                                     "the migration ports are blocked");
    assert_string_equal(mtu->id, "mtu");
    assert_string_equal(mtu->subject, "node2");
    assert_int_equal(mtu->severity, HA_FINDING_WARNING);
    assert_non_null(strstr(mtu->text, "1 VM uses a larger MTU (up to 9000)"));
    assert_string_equal(postcopy->id, "postcopy");
    assert_int_equal(postcopy->severity, HA_FINDING_NOTE);
    assert_string_equal(postcopy->remedy, "sysctl");
}

static void versions_are_read(void **state G_GNUC_UNUSED)
{
    HaVersions both = ha_versions_parse("QEMU 7.2.22, libvirt 9.0.0"), none = ha_versions_parse("bhyve 1");
    assert_int_equal(both.qemu, HA_VERSION(7, 2));
    assert_int_equal(both.libvirt, HA_VERSION(9, 0));
    assert_int_equal(none.qemu, 0);
    assert_true(HA_VERSION(10, 0) > HA_VERSION(9, 2));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_refusal_has_its_words),
        cmocka_unit_test(a_move_that_can_not_be_taken_back_is_told),
        cmocka_unit_test(a_guest_that_may_have_been_set_to_large_packets_is_told),
        cmocka_unit_test(a_policy_that_counts_on_postcopy_is_told),
        cmocka_unit_test(hosts_are_told_of),
        cmocka_unit_test(versions_are_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
