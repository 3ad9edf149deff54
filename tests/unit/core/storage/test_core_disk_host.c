/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The leader records which host has a VM's local disks, and plans with those of the running domain. vm1 runs on node1.
 */
#include "agent/core/storage/ha_disk_host.h"

#include <string.h>

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ground/ha_ground_stale.h"
#include "tests/unit/support/core_bench.h"

#define IMAGES "/srv/a%20b.img=7-1.5"

static void node1_reports(Bench *bench, const char *id, const char *text)
{
    GPtrArray *facts = fixture_report(bench->world, "node1")->facts;
    g_ptr_array_add(facts, ha_fact_new(id, "vm1", text, 0));
    ha_facts_sort(facts);
    give_report(bench, "node1");
}

static const HaChange *recorded(const Bench *bench)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    const HaChange *change = write ? write->changes->pdata[0] : NULL;
    return change && change->kind == HA_CHANGE_DISK_HOST_SET ? change : NULL;
}

static void the_host_that_runs_it_is_recorded(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    node1_reports(&bench, HA_GROUND_LOCAL_IMAGES, IMAGES);
    const char *record = recorded(&bench)->value;
    g_autofree char *node = ha_disk_host_node(record),
                    *identity = ha_disk_host_identity(ha_disk_host_images(record), "/srv/a b.img");
    assert_string_equal(node, "node1");
    assert_string_equal(identity, "7-1.5");
    assert_null(ha_disk_host_identity(ha_disk_host_images(record), "/srv/a"));
    bench_free(&bench);
}

static void only_a_wrong_record_is_written(void **state G_GNUC_UNUSED)
{
    for (guint right = 0; right <= 1; right++) {
        Bench bench = bench_leading();
        fixture_needs(bench.world, "vm1")->local_disk = g_strdup("/srv/a b.img");
        tell_needs(&bench);
        fixture_vm(bench.world, "vm1")->disk_host = ha_disk_host_format(right ? "node1" : "node2", 5, IMAGES);
        give_config(&bench);
        assert_null(recorded(&bench)); /* its host has not listed the images yet */
        node1_reports(&bench, HA_GROUND_LOCAL_IMAGES, IMAGES);
        assert_int_equal(recorded(&bench) == NULL, right);
        bench_free(&bench);
    }
}

static void the_record_goes_with_the_last_local_disk(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->disk_host = ha_disk_host_format("node1", 5, IMAGES);
    give_config(&bench);
    assert_non_null(recorded(&bench));
    assert_null(recorded(&bench)->value);
    bench_free(&bench);
}

static void an_attached_disk_counts_and_a_missing_mount_does_not(void **state G_GNUC_UNUSED)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    HaReport *report = fixture_report(view, "node1");
    g_ptr_array_add(((HaReportVm *)ha_report_find_vm(report, "vm1"))->disks, g_strdup("/srv/a b.img"));
    assert_null(ha_ground_local_disk(view, fixture_vm(view, "vm1")));
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_LOCAL_IMAGES, "vm1", IMAGES, 0));
    assert_string_equal(ha_ground_local_disk(view, fixture_vm(view, "vm1")), "/srv/a b.img");

    g_ptr_array_set_size(report->facts, 0);
    fixture_needs(view, "vm1")->local_disk = g_strdup("/nfs/a.img");
    assert_string_equal(ha_ground_local_disk(view, fixture_vm(view, "vm1")), "/nfs/a.img");
    HaReportStorage *pool = ha_report_storage_new("file:/nfs", TRUE, NULL);
    pool->shared = TRUE;
    g_ptr_array_add(report->storage, pool);
    assert_null(ha_ground_local_disk(view, fixture_vm(view, "vm1")));
    ha_view_free(view);
}

static void a_copy_keeps_the_targets_reserve(void **state G_GNUC_UNUSED)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    HaReport *from = fixture_report(view, "node1"), *to = fixture_report(view, "node2");
    HaReportStorage *pool = ha_report_storage_new("file:/srv", TRUE, NULL);
    g_ptr_array_add(to->storage, pool);
    g_ptr_array_add(from->facts, ha_fact_new(HA_GROUND_LOCAL, "vm1", "64 /srv\n64 /srv\n", 128));
    pool->total_bytes = (guint64)1000 << 20;
    pool->free_bytes = (guint64)178 << 20;
    assert_null(ha_ground_local_lack(from, to, fixture_needs(view, "vm1")));
    pool->free_bytes = (guint64)177 << 20;
    g_autofree char *lack = ha_ground_local_lack(from, to, fixture_needs(view, "vm1"));
    assert_non_null(strstr(lack, "needs 128 MiB"));
    assert_false(ha_ground_local_fills(from, to, "vm1"));
    pool->free_bytes = (guint64)24 << 20;
    assert_true(ha_ground_local_fills(from, to, "vm1"));
    ha_view_free(view);
}

static void assert_refused(Bench *bench, HaRequestKind kind, const char *text)
{
    ask(bench, kind, NULL, "vm1");
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(answer);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, text));
}

static void no_stop_with_outdated_images_and_no_start_during_a_copy(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    node1_reports(&bench, HA_GROUND_STALE, "vda=/srv/top.qcow2");
    assert_refused(&bench, HA_REQUEST_VM_STOP, "outdated disk images");
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    node1_reports(&bench, HA_GROUND_BUSY_OFF, "vda");
    assert_refused(&bench, HA_REQUEST_VM_START, "hactl storage cancel vm1");
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_host_that_runs_it_is_recorded),
        cmocka_unit_test(only_a_wrong_record_is_written),
        cmocka_unit_test(the_record_goes_with_the_last_local_disk),
        cmocka_unit_test(an_attached_disk_counts_and_a_missing_mount_does_not),
        cmocka_unit_test(a_copy_keeps_the_targets_reserve),
        cmocka_unit_test(no_stop_with_outdated_images_and_no_start_during_a_copy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
