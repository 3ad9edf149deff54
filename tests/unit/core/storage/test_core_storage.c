/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One storage, seen by several hosts (ha_pool_fault.h, ha_pool_known.h), and by one host over time (ha_pool_trend.h).
 */
#include <string.h>

#include "agent/core/model/ha_pool_fault.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/storage/ha_pool_known.h"
#include "agent/core/storage/ha_pool_trend.h"
#include "tests/unit/support/core_fixture.h"

#define KEY "file:/srv/vms"
#define GIB ((guint64)1 << 30)

/* ---- hosts ---- */

typedef struct {
    gboolean shared, read_only;
    guint64 inode;
    gint64 born_s;
    guint64 gib;
    HaPoolFault fault;
} Host;

#define NFS TRUE, FALSE, 2, 1000, 100
#define OTHER_NFS TRUE, FALSE, 2, 2000, 100
#define LARGER_NFS TRUE, FALSE, 2, 0, 200
#define EMPTY_MOUNT_POINT FALSE, FALSE, 917506, 500, 20

static HaReportStorage *said_by(const Host *host)
{
    HaReportStorage *storage = ha_report_storage_new(KEY, TRUE, NULL);
    storage->shared = host->shared;
    storage->read_only = host->read_only;
    storage->inode = host->inode;
    storage->born_s = host->born_s;
    storage->total_bytes = host->gib * GIB;
    return storage;
}

static void who_sees_another_storage_is_found(void **state)
{
    static const Host cases[][4] = {
        {{NFS, HA_POOL_SOUND}, {NFS, HA_POOL_SOUND}, {NFS, HA_POOL_SOUND}},
        {{NFS, HA_POOL_SOUND}, {EMPTY_MOUNT_POINT, HA_POOL_FOREIGN}},
        {{NFS, HA_POOL_SOUND}, {EMPTY_MOUNT_POINT, HA_POOL_FOREIGN}, {EMPTY_MOUNT_POINT, HA_POOL_FOREIGN}},
        {{NFS, HA_POOL_SOUND}, {NFS, HA_POOL_SOUND}, {OTHER_NFS, HA_POOL_FOREIGN}},
        {{LARGER_NFS, HA_POOL_FOREIGN}, {NFS, HA_POOL_SOUND}, {NFS, HA_POOL_SOUND}},
        /* the host that exports it */
        {{NFS, HA_POOL_SOUND}, {FALSE, FALSE, 2, 1000, 100, HA_POOL_SOUND}},
        /* nobody can tell which one is meant */
        {{NFS, HA_POOL_SOUND}, {OTHER_NFS, HA_POOL_SOUND}},
        {{NFS, HA_POOL_SOUND}, {OTHER_NFS, HA_POOL_SOUND}, {EMPTY_MOUNT_POINT, HA_POOL_FOREIGN}},
        /* each host has images of its own there */
        {{EMPTY_MOUNT_POINT, HA_POOL_SOUND}, {FALSE, FALSE, 11, 600, 30, HA_POOL_SOUND}},
        {{NFS, HA_POOL_SOUND}, {TRUE, TRUE, 2, 1000, 100, HA_POOL_READ_ONLY}},
        /* images that nobody is to write to */
        {{TRUE, TRUE, 2, 1000, 100, HA_POOL_SOUND}, {TRUE, TRUE, 2, 1000, 100, HA_POOL_SOUND}},
        /* a kernel that does not know when a directory was made, and blocks of another size */
        {{NFS, HA_POOL_SOUND}, {TRUE, FALSE, 2, 0, 101, HA_POOL_SOUND}, {NFS, HA_POOL_SOUND}},
    };

    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GPtrArray) said = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_storage_free);
        for (guint k = 0; k < G_N_ELEMENTS(cases[i]) && cases[i][k].inode; k++)
            g_ptr_array_add(said, said_by(&cases[i][k]));
        ha_pool_fault_judge(said);
        for (guint k = 0; k < said->len; k++)
            if (((HaReportStorage *)said->pdata[k])->fault != cases[i][k].fault)
                fail_msg("case %u, host %u: fault %d", i, k, (int)((HaReportStorage *)said->pdata[k])->fault);
    }
}

static void give(HaView *view, const char *node, guint32 id, const Host *host)
{
    HaReport *report = ha_report_new(node, id);
    const HaReport *old = fixture_report(view, node);
    report->libvirt = HA_LIBVIRT_OK;
    report->cores = old->cores;
    report->mem_total_bytes = old->mem_total_bytes;
    g_ptr_array_add(report->bridges, g_strdup("br0"));
    g_ptr_array_add(report->storage, said_by(host));
    ha_view_put_report(view, report);
}

static void no_vm_is_placed_there(void **state)
{
    static const Host right = {NFS, 0}, empty = {EMPTY_MOUNT_POINT, 0};
    HaView *view = fixture_new(3);
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autofree char *detail = NULL;
    fixture_add(view, "vm1", NULL, 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->storage, g_strdup(KEY));
    give(view, "node1", 1, &right);
    give(view, "node2", 2, &empty);
    assert_int_equal(ha_place_check(view, "vm1", "node1", promises, NULL, NULL), HA_BLOCK_NONE);
    assert_int_equal(ha_place_check(view, "vm1", "node2", promises, NULL, &detail), HA_BLOCK_NODE_STORAGE);
    assert_non_null(strstr(detail, "check that it is mounted"));
    give(view, "node2", 2, &right);
    assert_int_equal(ha_place_check(view, "vm1", "node2", promises, NULL, NULL), HA_BLOCK_NONE);
    ha_view_free(view);
}

/* ---- what the agent is told ---- */

static void what_is_known_is_read_again(void **state)
{
    static const Host host = {NFS, 0};
    g_autoptr(GString) text = g_string_new(NULL);
    HaReportStorage *right = said_by(&host), found = {0};
    ha_pool_known_add(text, right);
    g_free(right->key);
    right->key = g_strdup("file:/srv/my vms");
    right->inode = 77;
    ha_pool_known_add(text, right);

    assert_true(ha_pool_known_find(text->str, KEY, &found));
    assert_int_equal(found.inode, 2);
    assert_int_equal(found.born_s, 1000);
    assert_true(ha_pool_known_find(text->str, "file:/srv/my vms", &found));
    assert_int_equal(found.inode, 77);
    assert_true(ha_pool_fault_same(&found, right));
    assert_false(ha_pool_known_find(text->str, "file:/srv", &found));
    assert_false(ha_pool_known_find("", KEY, &found));
    assert_false(ha_pool_known_find("2 0 0 " KEY "\n-1 x " KEY "\n" KEY "\n", KEY, &found));
    ha_report_storage_free(right);
}

/* ---- one host over time ---- */

static HaReportStorage look(HaPoolTrend *trend, gint64 now_ms, guint32 took_us, guint64 free_bytes)
{
    HaReportStorage said = {.latency_us = took_us, .total_bytes = 1000 * GIB, .free_bytes = free_bytes};
    ha_pool_trend_look(trend, now_ms, &said);
    return said;
}

static void slow_has_to_last(void **state)
{
    HaPoolTrend trend = {0};
    gint64 now_ms = 0;
    for (guint i = 0; i < 20; i++)
        assert_false(look(&trend, now_ms += 10000, i % 5 ? 1000 : 900000, 500 * GIB).slow);
    HaReportStorage said = look(&trend, now_ms += 10000, 1000, 500 * GIB);
    assert_int_equal(said.latency_us, 1000);
    assert_int_equal(said.latency_high_us, 900000);
    guint slow = 0;
    for (guint i = 0; i < 6; i++)
        slow += look(&trend, now_ms += 10000, 300000, 500 * GIB).slow;
    assert_in_range(slow, 1, 4);
    for (guint i = 0; i < 10; i++)
        assert_true(look(&trend, now_ms += 10000, 150000, 500 * GIB).slow); /* neither slow nor quick */
    for (guint i = 0; i < 6; i++)
        said = look(&trend, now_ms += 10000, 2000, 500 * GIB);
    assert_false(said.slow);
}

static void it_is_foreseen_when_a_pool_is_full(void **state)
{
    HaPoolTrend trend = {0};
    gint64 now_ms = 0;
    HaReportStorage said = look(&trend, 0, 1000, 500 * GIB);
    assert_int_equal(said.full_in_s, 0);
    for (guint i = 1; i <= 360; i++) /* an hour, 10 GiB less each: 490 are left for 49 hours */
        said = look(&trend, now_ms += 10000, 1000, 500 * GIB - i * 10 * GIB / 360);
    assert_in_range(said.full_in_s, 48 * 3600, 50 * 3600);
    assert_false(said.filling);
    for (guint i = 1; i <= 360; i++) /* 200 GiB an hour: full in less than two */
        said = look(&trend, now_ms += 10000, 1000, 490 * GIB - i * 200 * GIB / 360);
    assert_in_range(said.full_in_s, 3600, 2 * 3600);
    assert_true(said.filling);
    for (guint i = 0; i < 800; i++) /* it stays as it is */
        said = look(&trend, now_ms += 10000, 1000, 290 * GIB);
    assert_int_equal(said.full_in_s, 0);
    assert_false(said.filling);
    assert_true(look(&trend, now_ms += 10000, 1000, 40 * GIB).filling);
    assert_true(look(&trend, now_ms += 10000, 1000, 60 * GIB).filling);
}

static void a_machine_type_is_never_slow(void **state)
{
    HaPoolTrend trend = {0};
    HaReportStorage said;
    for (guint i = 0; i < HA_POOL_LOOKS; i++) {
        said = (HaReportStorage){.key = (char *)HA_NEEDS_MACHINE "x86_64/q35", .latency_us = 2 * HA_POOL_SLOW_US};
        ha_pool_trend_look(&trend, i * 10000LL, &said);
    }
    assert_false(said.slow);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_sees_another_storage_is_found),
        cmocka_unit_test(no_vm_is_placed_there),
        cmocka_unit_test(what_is_known_is_read_again),
        cmocka_unit_test(slow_has_to_last),
        cmocka_unit_test(it_is_foreseen_when_a_pool_is_full),
        cmocka_unit_test(a_machine_type_is_never_slow),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
