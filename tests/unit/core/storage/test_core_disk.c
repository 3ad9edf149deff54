/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two VMs with one writable disk: by whatever spelling, refused when it is handed over, and found where it is so. */
#include <string.h>

#include "agent/core/requests/ha_define.h"
#include "agent/core/storage/ha_disk.h"
#include "tests/unit/support/core_bench.h"

static void the_same_disk_by_other_words(void **state)
{
    static const struct {
        const char *a, *b;
        gboolean same;
    } cases[] = {
        {"/srv/a.img", "/srv/a.img", TRUE},
        {"/srv/a.img", "/srv/b.img", FALSE},
        {"nbd://10.0.0.1:10809/shop", "nbd://10.0.0.1:10809/shop", TRUE},
        {"nbd://10.0.0.1:10809/shop", "nbd://10.0.0.1:10810/shop", FALSE},
        {"nbd://10.0.0.1:10809/shop", "nbd://10.0.0.1:10809/shop2", FALSE},
        {"rbd:///pool/a", "rbd://mon1,mon2/pool/a", TRUE},
        {"rbd://mon2,mon3/pool/a", "rbd://mon1,mon2/pool/a", TRUE},
        {"rbd://mon3/pool/a", "rbd://mon1,mon2/pool/a", FALSE},
        {"rbd://mon/pool/a", "rbd://mon1/pool/a", FALSE},
        {"rbd:///pool/a", "iscsi:///pool/a", FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++)
        if (ha_disk_same(cases[i].a, cases[i].b) != cases[i].same ||
            ha_disk_same(cases[i].b, cases[i].a) != cases[i].same)
            fail_msg("%s and %s", cases[i].a, cases[i].b);
}

static void a_definition_with_anothers_disk_is_refused(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", "node2", 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->disks, g_strdup("/srv/a.img"));
    g_autoptr(HaNeeds) copy = ha_needs_new();
    g_ptr_array_add(copy->disks, g_strdup("/srv/b.img"));
    g_ptr_array_add(copy->disks, g_strdup("/srv/a.img"));

    g_autofree char *refusal = ha_disk_refusal(view, "vm3", copy, NULL);
    assert_non_null(strstr(refusal, "/srv/a.img, a disk of vm1"));
    assert_null(ha_disk_refusal(view, "vm1", copy, NULL)); /* its own */
    assert_null(ha_disk_refusal(view, "vm3", copy, copy)); /* so already: another change passes */
    ha_view_free(view);
}

/* Linked clones, and their template as a VM: in both orders. */
static void many_read_one_image_and_nobody_writes_to_it(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "clone1", "node1", 512);
    g_ptr_array_add(fixture_needs(view, "clone1")->disks, g_strdup("read:nbd://s:10809/golden"));
    g_autoptr(HaNeeds) clone2 = ha_needs_new(), golden = ha_needs_new();
    g_ptr_array_add(clone2->disks, g_strdup("nbd://s:10809/clone2"));
    g_ptr_array_add(clone2->disks, g_strdup("read:nbd://s:10809/golden"));
    g_ptr_array_add(golden->disks, g_strdup("nbd://s:10809/golden"));

    assert_null(ha_disk_refusal(view, "clone2", clone2, NULL));
    g_autofree char *refusal = ha_disk_refusal(view, "golden", golden, NULL);
    assert_non_null(strstr(refusal, "golden would write to nbd://s:10809/golden, a backing image of clone1"));

    fixture_add(view, "golden", "node2", 512);
    g_ptr_array_add(fixture_needs(view, "golden")->disks, g_strdup("nbd://s:10809/golden"));
    g_autofree char *other = ha_disk_refusal(view, "clone2", clone2, NULL);
    assert_non_null(strstr(other, "clone2 uses the backing image nbd://s:10809/golden, which is written to by golden"));
    assert_null(ha_disk_refusal(view, "clone2", clone2, clone2)); /* so already */
    g_autoptr(GPtrArray) uses = ha_disk_uses(view);
    assert_int_equal(uses->len, 2);
    for (guint i = 0; i < uses->len; i++)
        assert_non_null(((const HaDiskUse *)uses->pdata[i])->other);
    ha_view_free(view);
}

/* A domain that was never handed over. */
static void what_runs_past_the_cluster_counts_too(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->disks, g_strdup("/srv/a.img"));
    fixture_says(view, "node2", "old", HA_VM_RUNNING, 512);
    const HaReportVm *old = ha_report_find_vm(fixture_report(view, "node2"), "old");
    g_ptr_array_add(old->disks, g_strdup("/srv/b.img"));
    g_autoptr(HaNeeds) copy = ha_needs_new();
    g_ptr_array_add(copy->disks, g_strdup("/srv/b.img"));

    g_autofree char *refusal = ha_disk_refusal(view, "new", copy, NULL);
    assert_non_null(strstr(refusal, "/srv/b.img, a disk of old"));
    assert_null(ha_disk_refusal(view, "old", copy, NULL)); /* that one itself is handed over */

    g_ptr_array_add(old->disks, g_strdup("/srv/a.img"));
    g_autoptr(GPtrArray) uses = ha_disk_uses(view);
    const HaDiskUse *first = uses->pdata[0];
    assert_string_equal(first->disk, "/srv/a.img");
    assert_string_equal(first->other, strcmp(first->vm, "vm1") == 0 ? "old" : "vm1");

    /* virsh attach-disk: no definition says so */
    fixture_add(view, "vm2", "node2", 512);
    g_ptr_array_add(ha_report_find_vm(fixture_report(view, "node2"), "vm2")->disks, g_strdup("/srv/c.img"));
    g_ptr_array_add(fixture_needs(view, "vm1")->disks, g_strdup("/srv/c.img"));
    g_autoptr(GPtrArray) more = ha_disk_uses(view);
    const HaDiskUse *last = more->pdata[more->len - 1];
    assert_string_equal(last->disk, "/srv/c.img");
    assert_string_equal(last->other, strcmp(last->vm, "vm1") == 0 ? "vm2" : "vm1");
    ha_view_free(view);
}

/* vm edit took the disk from vm1, which writes to it until it is started anew. */
static void a_disk_is_free_when_its_vm_has_been_restarted(void **state)
{
    HaView *view = fixture_new(2);
    HaConfigVm *vm1 = fixture_add(view, "vm1", "node1", 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->disks, g_strdup("/srv/a.img"));
    HaReportVm *said = (HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "vm1");
    said->definition = g_strdup(vm1->definition);
    g_free(vm1->definition);
    vm1->definition = g_strnfill(64, 'b');
    g_autoptr(HaNeeds) other = ha_needs_new();
    g_ptr_array_add(other->disks, g_strdup("/srv/a.img"));

    g_autofree char *refusal = ha_disk_refusal(view, "vm2", other, NULL);
    assert_non_null(strstr(refusal, "/srv/a.img, a disk of vm1"));
    g_free(said->definition);
    said->definition = g_strdup(vm1->definition);
    assert_null(ha_disk_refusal(view, "vm2", other, NULL));
    ha_view_free(view);
}

static void what_is_so_already_is_found(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", "node2", 512);
    fixture_add(view, "vm3", "node2", 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->disks, g_strdup("rbd:///pool/a"));
    g_ptr_array_add(fixture_needs(view, "vm2")->disks, g_strdup("rbd://mon1/pool/b"));
    g_ptr_array_add(fixture_needs(view, "vm3")->disks, g_strdup("rbd://mon1/pool/a"));
    g_autoptr(GPtrArray) uses = ha_disk_uses(view);
    guint found = 0;
    for (guint i = 0; i < uses->len; i++) {
        const HaDiskUse *use = uses->pdata[i];
        if (!use->other)
            continue;
        found++;
        assert_string_equal(use->other, strcmp(use->vm, "vm1") == 0 ? "vm3" : "vm1");
    }
    assert_int_equal(found, 2);
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_disk_by_other_words),
        cmocka_unit_test(a_definition_with_anothers_disk_is_refused),
        cmocka_unit_test(many_read_one_image_and_nobody_writes_to_it),
        cmocka_unit_test(what_runs_past_the_cluster_counts_too),
        cmocka_unit_test(a_disk_is_free_when_its_vm_has_been_restarted),
        cmocka_unit_test(what_is_so_already_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
