/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What an admin is told of the NFS mounts that his VMs lie on. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hosts_that_agree_share_a_note),
        cmocka_unit_test(nfsv3_locks_and_soft_mounts_are_warnings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
