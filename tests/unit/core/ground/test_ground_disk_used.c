/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host that has a VM's disk mounted. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_disk_used.h"
#include "tests/unit/support/core_fixture.h"

#define MOUNTED "has /dev/vg/web mounted at /mnt; umount /mnt"

/* @runs_on: nullable: it is off. */
static HaView *view_with(const char *runs_on, const char *text, gint64 value)
{
    HaView *view = fixture_new(3);
    fixture_add(view, "web1", runs_on, 1024);
    HaReport *report = fixture_report(view, "node2");
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_USED, "web1", text, value));
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_USED, "gone", text, value));
    ha_facts_sort(report->facts);
    return view;
}

static void check(HaView *view, HaFindingSeverity severity, const char *text, const char *remedy, const char *against)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_string_equal(concern->subject, "web1");
    assert_int_equal(concern->severity, severity);
    assert_non_null(strstr(concern->text, text));
    assert_string_equal(concern->remedy, remedy);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_autofree char *why = ha_ground_forbids(view, fixture_report(view, node), fixture_needs(view, "web1"));
        if (g_strcmp0(why, against) != 0)
            fail_msg("%s: %s", node, why ? why : "may start");
    }
}

static void no_host_starts_a_vm_whose_disk_is_mounted(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) off = view_with(NULL, MOUNTED, 1), running = view_with("node1", MOUNTED, 1);
    assert_true(ha_ground_used_any(off));
    check(off, HA_FINDING_WARNING,
        "node2 has /dev/vg/web mounted at /mnt: the VM will not start until the host releases the disk",
        "on node2: umount /mnt", "node2 has /dev/vg/web mounted at /mnt; on node2: umount /mnt");
    check(running, HA_FINDING_ERROR, "two writers will corrupt the disk", "on node2: umount /mnt", NULL);
}

static void one_that_only_sees_it_is_a_note(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view =
        view_with(NULL, "sees into /dev/sde, whose volume group g is active there; vgchange -an g", 0);
    check(view, HA_FINDING_NOTE, "the host does not write to the disk", "on node2: vgchange -an g", NULL);
    g_autoptr(HaView) sound = fixture_new(2);
    assert_false(ha_ground_used_any(sound));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_host_starts_a_vm_whose_disk_is_mounted),
        cmocka_unit_test(one_that_only_sees_it_is_a_note),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
