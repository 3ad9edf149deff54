/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What was copied from another one: a host by its image, a VM by its definition. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground_nvram.h"
#include "tests/unit/support/core_fixture.h"

static void says(HaView *view, const char *node, const char *subject, const char *name)
{
    GPtrArray *facts = fixture_report(view, node)->facts;
    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_COPIED, subject, name, 0));
    ha_facts_sort(facts);
}

static void a_copied_host_is_told(void **state)
{
    g_autoptr(HaView) view = fixture_new(3);
    says(view, "node1", HA_GROUND_COPIED_ISCSI, "iqn.1993-08.org.debian:01:aa");
    says(view, "node2", HA_GROUND_COPIED_ISCSI, "iqn.1993-08.org.debian:01:bb");
    says(view, "node3", HA_GROUND_COPIED_ISCSI, "iqn.1993-08.org.debian:01:aa");
    says(view, "node1", HA_GROUND_COPIED_MACHINE, "1");
    says(view, "node2", HA_GROUND_COPIED_MACHINE, "1");
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 2);
    const HaFinding *initiator = concerns->pdata[0], *machine = concerns->pdata[1];
    assert_string_equal(initiator->subject, "node3");
    assert_int_equal(initiator->severity, HA_FINDING_ERROR);
    assert_non_null(strstr(initiator->text, "the same iSCSI initiator name as node1"));
    assert_string_equal(machine->subject, "node2");
    assert_int_equal(machine->severity, HA_FINDING_NOTE);
}

static void copied_uefi_variables_are_told(void **state)
{
    static const char file[] = "/var/lib/libvirt/qemu/nvram/vm1_VARS.fd";
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", "node2", 512);
    fixture_needs(view, "vm1")->nvram = g_strdup(file);
    fixture_needs(view, "vm2")->nvram = g_strdup("/var/lib/libvirt/qemu/nvram/vm2_VARS.fd");
    g_autoptr(GPtrArray) none = ha_ground_judge(view);
    assert_int_equal(none->len, 0);

    g_autoptr(HaNeeds) copy = ha_needs_new();
    copy->name = g_strdup("vm3");
    copy->nvram = g_strdup(file);
    g_autofree char *warning = ha_ground_nvram_warning(view, copy);
    assert_non_null(strstr(warning, "the same UEFI variables file as vm1"));

    g_free(fixture_needs(view, "vm2")->nvram);
    fixture_needs(view, "vm2")->nvram = g_strdup(file);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    assert_string_equal(((const HaFinding *)concerns->pdata[0])->subject, "vm2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_copied_host_is_told), cmocka_unit_test(copied_uefi_variables_are_told)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
