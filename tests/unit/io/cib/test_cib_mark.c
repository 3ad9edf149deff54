/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A move's mark in a CIB that Pacemaker validates. */
#include "tests/unit/support/cib_lab.h"
#include "agent/io/cib/io_cib_location.h"

static void a_mark_is_written_and_removed_whole(void **state)
{
    const Lab *lab = *state;
    HaChange *change = ha_change_new(HA_CHANGE_PIN_SET, "vm2", "node3", NULL);
    change->name = ha_mark_format(7, "node1", "node3");
    g_autoptr(HaConfig) marked = apply(lab, change);
    const HaConfigVm *vm = ha_config_find_vm(marked, "vm2");
    assert_int_equal(vm->mark.id, 7);
    assert_string_equal(vm->mark.from, "node1");
    assert_string_equal(vm->pin, "node3");
    assert_absent(lab, "//*[@id='hactl-pin-vm2']");

    g_autoptr(HaConfig) cleared = apply(lab, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm2", NULL, NULL));
    assert_null(ha_config_find_vm(cleared, "vm2")->pin);
    assert_absent(lab, "//*[starts-with(@id, 'hactl-moving') or starts-with(@id, 'hactl-toward')]");
}

static void only_mandatory_constraints_of_an_admin_couple_a_vm(void **state)
{
    static const struct {
        const char *constraint;
        gboolean coupled;
    } rows[] = {
        {"<rsc_order id='o' first='vm2' then='ip'/>", TRUE},
        {"<rsc_order id='o' first='vm2' then='ip' kind='Optional'/>", FALSE},
        {"<rsc_order id='o'><resource_set id='s'><resource_ref id='vm2'/></resource_set></rsc_order>", TRUE},
        {"<rsc_colocation id='c' rsc='ip' with-rsc='vm2' score='-INFINITY'/>", TRUE},
        {"<rsc_colocation id='c' rsc='ip' with-rsc='vm2' score='100'/>", FALSE},
        {"<rsc_colocation id='hactl-c' rsc='vm2' with-rsc='pool' score='INFINITY'/>", FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(
            "<cib><configuration><constraints>%s</constraints></configuration></cib>", rows[i].constraint);
        xmlDoc *cib = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);
        g_autoptr(GHashTable) vms =
            g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)ha_config_vm_free);
        HaConfigVm *vm = ha_config_vm_new("vm2");
        g_hash_table_insert(vms, vm->name, vm);
        io_cib_location_decode(xmlDocGetRootElement(cib), vms);
        assert_int_equal(vm->coupled, rows[i].coupled);
        xmlFreeDoc(cib);
    }
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_mark_is_written_and_removed_whole, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(only_mandatory_constraints_of_an_admin_couple_a_vm, lab_setup, lab_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
