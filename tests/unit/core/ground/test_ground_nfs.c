/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What an admin is told of the NFS mounts that his VMs lie on. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground_lease.h"
#include "agent/core/ha_leases.h"
#include "tests/unit/support/core_fixture.h"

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

static void other_file_systems_say_how_long_a_failover_waits(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *type;
        gint64 local;
        const char *text, *remedy;
    } rows[] = {
        {"ceph", HA_LOCKS_SHARED, "the CephFS mount /srv/vms on node1, node2: Ceph keeps", "RBD pool"},
        {"gfs2", HA_LOCKS_SHARED, "when that host has been fenced", "nothing to do"},
        {"ocfs2", HA_LOCKS_LOCAL, "the OCFS2 mount /srv/vms on node1, node2: its locks are local", "never open"},
        {"cifs", HA_LOCKS_LOCAL, "the SMB mount /srv/vms on node1, node2: the server waits", "never open"},
        {"cifs", HA_LOCKS_UNFIT_SMB, "lacks the option nobrl or hard", "/etc/fstab"},
        {"gfs2", HA_LOCKS_BROKEN_DLM, "the GFS2 mount /srv/vms on node1, node2 would hang", "ln -s"},
        {"lustre", HA_LOCKS_SHARED, "the lustre mount /srv/vms on node1, node2: hactl does not know",
            "test a failover"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = fixture_new(2);
        for (guint k = 0; k < 2; k++)
            g_ptr_array_add(fixture_report(view, k ? "node2" : "node1")->facts,
                ha_fact_new(HA_GROUND_LOCKS, "/srv/vms", rows[i].type, rows[i].local));
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(concerns->len, 1);
        assert_concern(concerns->pdata[0],
            rows[i].local == HA_LOCKS_UNFIT_SMB    ? HA_FINDING_WARNING
            : rows[i].local == HA_LOCKS_BROKEN_DLM ? HA_FINDING_ERROR
                                                   : HA_FINDING_NOTE,
            rows[i].text, rows[i].remedy);
    }
}

#define POINT "/srv/my vms"

/* @id: nullable: the host reports no client. */
static void is_client(HaView *view, guint n, const char *id, const char *name)
{
    g_autofree char *node = g_strdup_printf("node%u", n);
    g_autofree char *text = g_strdup_printf("2 10.0.3.9 2049 10.0.3.%u Linux NFSv4.2 %s", n, name ? name : node);
    GPtrArray *facts = fixture_report(view, node)->facts;

    g_ptr_array_set_size(facts, 0);
    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_NFS, POINT, HA_NFS_LEASE, 180));
    if (id)
        g_ptr_array_add(facts, ha_fact_new(id, POINT, text, 0));
    ha_facts_sort(facts);
}

static void gets_answer(HaView *view, const char *node, const char *address)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_NFS_ANSWERS_FACT, address, NULL, 0));
    ha_facts_sort(fixture_report(view, node)->facts);
}

static void assert_note(const HaView *view, const char *text, const char *remedy)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    assert_concern(concerns->pdata[0], HA_FINDING_NOTE, text, remedy);
}

static void the_note_says_which_time_applies(void **state G_GNUC_UNUSED)
{
    static const char waits[] = "start about 180 s after";
    g_autoptr(HaView) view = fixture_new(2);
    is_client(view, 1, HA_NFS_CLIENT_FACT, NULL);
    is_client(view, 2, NULL, NULL);
    assert_note(view, waits, "node2 does not report its NFS client name");
    is_client(view, 2, HA_NFS_CLIENT_FACT, "node1");
    assert_note(view, waits, "node2 has the same NFS client name");
    is_client(view, 2, HA_NFS_CLIENT_FACT_1_0, NULL);
    assert_note(view, waits, "node2 still runs hactl 1.0.0");
    is_client(view, 2, HA_NFS_CLIENT_FACT, NULL);
    gets_answer(view, "node2", "10.0.3.1");
    assert_note(view, waits, "lease of node2: node1 gets no answer when it pings 10.0.3.2");
    gets_answer(view, "node1", "10.0.3.2");
    assert_note(view, "cannot be tested while the host runs", "nothing");
    ha_config_add_setting(view->config->properties, "hactl-nfs-release", "false");
    ha_config_sort(view->config);
    assert_note(view, waits, "hactl-nfs-release is false");
}

static guint count_targets(const HaView *view)
{
    g_autoptr(GPtrArray) targets = ha_ground_lease_targets(view);
    return targets->len;
}

static void nobody_is_pinged_unless_the_property_is_known_to_be_on(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    is_client(view, 1, HA_NFS_CLIENT_FACT, NULL);
    is_client(view, 2, HA_NFS_CLIENT_FACT, NULL);
    is_client(view, 3, HA_NFS_CLIENT_FACT_1_0, NULL);
    assert_int_equal(count_targets(view), 2);
    ha_config_add_setting(view->config->properties, "hactl-nfs-release", "false");
    ha_config_sort(view->config);
    assert_int_equal(count_targets(view), 0);
    ha_view_put_config(view, NULL);
    assert_int_equal(count_targets(view), 0);
}

static gboolean counts(const GPtrArray *answers, const HaView *view)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    ha_ground_lease_fill(answers, view, facts);
    return facts->len > 0;
}

static void an_answer_counts_until_the_host_is_heard_without_one(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    g_autoptr(GPtrArray) answers = ha_ground_lease_answers_new();
    HaReportStorage *pool = ha_report_storage_new("file:" POINT, TRUE, NULL);
    is_client(view, 2, HA_NFS_CLIENT_FACT, NULL);
    g_ptr_array_add(fixture_report(view, "node2")->storage, pool);
    g_autoptr(GPtrArray) all = ha_ground_lease_targets(view), none = g_ptr_array_new();
    assert_false(counts(answers, view));
    ha_ground_lease_note(answers, view, all);
    view->now_ms += 60000;
    ha_ground_lease_note(answers, view, none);
    assert_true(counts(answers, view)); /* its reports ended with the answers */
    fixture_age(view, "node2", 0);
    assert_false(counts(answers, view)); /* a firewall */
    pool->ok = FALSE;
    pool->good_age_ms = 20000;
    assert_false(counts(answers, view)); /* and later the loss of its storage */
    pool->good_age_ms = 58000;
    assert_true(counts(answers, view)); /* the loss of its storage network */
    g_ptr_array_remove_index(view->members, 1);
    ha_view_drop_absent(view);
    ha_ground_lease_note(answers, view, none);
    assert_true(counts(answers, view));
}

static gboolean is_listed(const HaView *view, const HaFailovers *failovers, const char *path)
{
    g_autofree char *text = ha_leases_text(view, failovers), *node = ha_leases_host(text, "web 1");
    g_autoptr(HaNfsClient) client = node ? ha_leases_client(text, node, path) : NULL;
    return client && g_str_equal(client->owner, "Linux NFSv4.2 node3");
}

static void a_lease_is_listed_only_while_its_host_is_lost(void **state G_GNUC_UNUSED)
{
    static const char image[] = POINT "/a.img";
    g_autoptr(HaView) view = fixture_new(3);
    g_autoptr(HaFailovers) failovers = ha_failovers_new();
    HaFailover *failover = ha_failovers_suspect(failovers, "node3", 0, view->now_s * 1000);
    HaFailoverVm *vm = ha_failover_vm(failover, "web 1");
    is_client(view, 3, HA_NFS_CLIENT_FACT_1_0, NULL);
    gets_answer(view, "node1", "10.0.3.3");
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
    view->now_ms += 600000; /* its hactld had ended long before */
    assert_false(is_listed(view, failovers, image));
    view->now_ms -= 600000;
    is_client(view, 2, NULL, NULL);
    assert_false(is_listed(view, failovers, image));
    is_client(view, 2, HA_NFS_CLIENT_FACT, "node3");
    assert_false(is_listed(view, failovers, image));
    g_ptr_array_remove_index(view->members, 1); /* only the hactld of that namesake has ended */
    ha_view_drop_absent(view);
    assert_false(is_listed(view, failovers, image));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hosts_that_agree_share_a_note),
        cmocka_unit_test(other_file_systems_say_how_long_a_failover_waits),
        cmocka_unit_test(nfsv3_locks_and_soft_mounts_are_warnings),
        cmocka_unit_test(the_note_says_which_time_applies),
        cmocka_unit_test(nobody_is_pinged_unless_the_property_is_known_to_be_on),
        cmocka_unit_test(an_answer_counts_until_the_host_is_heard_without_one),
        cmocka_unit_test(a_lease_is_listed_only_while_its_host_is_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
