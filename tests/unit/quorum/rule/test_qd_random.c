/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Random faults of hosts, networks, daemons and disks: never two sides, and all together when everything is mended. */
#include "tests/unit/quorum/rule/qd_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define FAULTS 25u

static void cut_at_random(QcCluster *cluster)
{
    char parts[9] = {0};
    for (guint i = 0; i < cluster->n; i++)
        parts[i] = (char)('1' + qc_random(cluster, 2));
    qc_parts(cluster, parts);
}

static void mend_network(QcCluster *cluster)
{
    char parts[9] = {0};
    memset(parts, '1', cluster->n);
    qc_parts(cluster, parts);
}

static void fault(QcCluster *cluster)
{
    guint host = (guint)qc_random(cluster, cluster->n);
    gint64 ms = 50 + (gint64)(qc_random(cluster, 400) * qc_random(cluster, 100));
    switch (qc_random(cluster, 10)) {
    case 0:
        qc_power(cluster, host, !cluster->hosts[host].on);
        break;
    case 1:
    case 2:
        cut_at_random(cluster);
        break;
    case 3:
        mend_network(cluster);
        break;
    case 4:
        qc_kill(cluster, host, ms);
        break;
    case 5:
    case 6:
        qc_freeze(cluster, host, 2 * ms);
        break;
    case 7:
        cluster->hosts[host].disk = (QcDisk)qc_random(cluster, 3);
        break;
    case 8:
        for (guint i = 0; i < cluster->n; i++)
            cluster->hosts[i].disk = QC_DISK_WELL;
        break;
    case 9:
        qd_rule_weigh(&cluster->hosts[host].rule, (guint32)qc_random(cluster, 5));
        break;
    }
}

static QcCluster *trouble(guint64 seed, gboolean no_kill, guint32 lease_cut_ms)
{
    QcCluster *cluster = qc_new(2 * (1 + (guint)(seed % 5 / 2)), seed);
    cluster->no_kill = no_kill;
    cluster->lease_cut_ms = lease_cut_ms;
    cluster->faults_permille = seed % 3 == 0 ? 30 : 0;
    for (guint i = 0; i < FAULTS && !*cluster->broken; i++) {
        fault(cluster);
        qc_run(cluster, (gint64)(qc_random(cluster, 120) * qc_random(cluster, 120)));
    }
    return cluster;
}

static void mend(QcCluster *cluster)
{
    cluster->faults_permille = 0;
    for (guint i = 0; i < cluster->n; i++) {
        cluster->hosts[i].disk = QC_DISK_WELL;
        qc_power(cluster, i, TRUE);
    }
    mend_network(cluster);
}

static void never_two_sides(void **state)
{
    for (guint64 seed = 1; seed <= 100; seed++) {
        g_autofree QcCluster *cluster = trouble(seed, FALSE, 0);
        if (*cluster->broken)
            fail_msg("seed %u: %s", (guint)seed, cluster->broken);
        mend(cluster);
        qc_run(cluster, 60000);
        if (qc_quorate(cluster) != (QdNodes)((1u << cluster->n) - 1))
            fail_msg("seed %u: everything is mended, and only %x are quorate", (guint)seed, qc_quorate(cluster));
        assert_string_equal(cluster->broken, "");
    }
}

/* One half, all in order, is quorate before long, whatever happened before. */
static void one_side_whenever_possible(void **state)
{
    for (guint64 seed = 1; seed <= 40; seed++) {
        g_autofree QcCluster *cluster = trouble(seed, FALSE, 0);
        mend(cluster);
        qc_parts(cluster, cluster->n == 2 ? "12" : cluster->n == 4 ? "1212" : "121212");
        qc_run(cluster, 90000);
        if (__builtin_popcount(qc_quorate(cluster)) != (int)cluster->n / 2)
            fail_msg("seed %u: two halves, and %x are quorate", (guint)seed, qc_quorate(cluster));
        assert_string_equal(cluster->broken, "");
    }
}

/* The test would notice an error: a rule without its timer, or with leases that end before corosync forgets. */
static gboolean is_found(gboolean no_kill, guint32 lease_cut_ms)
{
    for (guint64 seed = 1; seed <= 1000; seed++) {
        g_autofree QcCluster *cluster = trouble(seed, no_kill, lease_cut_ms);
        if (*cluster->broken) {
            printf("seed %u: %s\n", (guint)seed, cluster->broken);
            return TRUE;
        }
    }
    return FALSE;
}

static void seeded_errors_are_found(void **state)
{
    assert_true(is_found(TRUE, 0));
    assert_true(is_found(FALSE, 2500));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(never_two_sides),
        cmocka_unit_test(one_side_whenever_possible),
        cmocka_unit_test(seeded_errors_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
