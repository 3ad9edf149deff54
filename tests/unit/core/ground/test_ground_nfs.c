/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What an admin is told of the NFS mounts that his VMs lie on. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ha_leases.h"
#include "tests/unit/core_fixture.h"

static void mounts(HaView *view, const char *node, const char *words, gint64 lease_s)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_GROUND_NFS, "/srv/vms", words, lease_s));
}

static void assert_concern(const HaFinding *concern, HaFindingSeverity severity, const char *text, const char *remedy)
{
    assert_int_equal(concern->severity, severity);
    if (!strstr(concern->text, text) || !strstr(concern->remedy, remedy))
        fail_msg("%s; %s", concern->text, concern->remedy);
}

static void hosts_that_agree_share_a_note(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(4);
    mounts(view, "node1", HA_NFS_LEASE, 90);
    mounts(view, "node2", HA_NFS_LEASE, 0);
    mounts(view, "node3", HA_NFS_LEASE, 90);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 2);
    assert_concern(concerns->pdata[0], HA_FINDING_NOTE, "/srv/vms on node1, node3 has a lease of 90 s", "lease-time=");
    assert_concern(
        concerns->pdata[1], HA_FINDING_NOTE, "on node2 has a lease that this kernel does not", "lease-time=");
}

static void nfsv3_locks_and_soft_mounts_are_warnings(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    mounts(view, "node1", HA_NFS_NLM " " HA_NFS_SOFT, 0);
    mounts(view, "node2", HA_NFS_LOCAL " " HA_NFS_SOFTERR, 0);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 4);
    assert_concern(concerns->pdata[0], HA_FINDING_WARNING, "on node1 uses NFSv3 with network locks", "vers=4.2");
    assert_concern(concerns->pdata[1], HA_FINDING_WARNING, "on node1 has the option soft:", "hard");
    assert_concern(concerns->pdata[2], HA_FINDING_WARNING, "on node2 has the option softerr:", "hard");
    assert_concern(concerns->pdata[3], HA_FINDING_NOTE, "on node2 keeps locks local", "another host");
}

static void the_note_says_which_time_applies(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    mounts(view, "node1", HA_NFS_LEASE " " HA_NFS_ENDS, 180);
    g_autoptr(GPtrArray) on = ha_ground_judge(view);
    assert_concern(on->pdata[0], HA_FINDING_NOTE, "start within seconds", "nothing");
    ha_config_add_setting(view->config->properties, "hactl-nfs-release", "false");
    ha_config_sort(view->config);
    g_autoptr(GPtrArray) off = ha_ground_judge(view);
    assert_concern(off->pdata[0], HA_FINDING_NOTE, "start about 180 s after", "hactl-nfs-release");
}

static void is_client(HaView *view, const char *node)
{
    g_ptr_array_add(fixture_report(view, node)->facts,
        ha_fact_new(HA_NFS_CLIENT_FACT, "/srv/my vms", "2 10.0.3.9 2049 10.0.3.3 Linux NFSv4.2 node3", 0));
}

static gboolean is_listed(const HaView *view, const HaFailovers *failovers, const char *path)
{
    g_autofree char *text = ha_leases_text(view, failovers), *node = ha_leases_host(text, "web 1");
    g_autoptr(HaNfsClient) client = node ? ha_leases_client(text, node, path) : NULL;
    return client && g_str_equal(client->owner, "Linux NFSv4.2 node3");
}

static void a_lease_is_listed_only_while_its_host_is_lost(void **state G_GNUC_UNUSED)
{
    static const char image[] = "/srv/my vms/a.img";
    g_autoptr(HaView) view = fixture_new(3);
    g_autoptr(HaFailovers) failovers = ha_failovers_new();
    HaFailover *failover = ha_failovers_suspect(failovers, "node3", 0, view->now_s * 1000);
    HaFailoverVm *vm = ha_failover_vm(failover, "web 1");
    is_client(view, "node3");
    assert_false(is_listed(view, failovers, image));
    g_ptr_array_remove_index(view->members, 2);
    ha_view_drop_absent(view);
    assert_true(is_listed(view, failovers, image));
    assert_false(is_listed(view, failovers, "/srv/my vms2/a.img"));
    vm->recovered_ms = 1;
    assert_false(is_listed(view, failovers, image));
    vm->recovered_ms = 0;
    failover->rebooted = TRUE;
    assert_false(is_listed(view, failovers, image));
    failover->rebooted = FALSE;
    is_client(view, "node2"); /* under the same name */
    assert_false(is_listed(view, failovers, image));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hosts_that_agree_share_a_note),
        cmocka_unit_test(nfsv3_locks_and_soft_mounts_are_warnings),
        cmocka_unit_test(the_note_says_which_time_applies),
        cmocka_unit_test(a_lease_is_listed_only_while_its_host_is_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
