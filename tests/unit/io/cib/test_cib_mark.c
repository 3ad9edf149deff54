/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A move's mark in a CIB that Pacemaker validates. */
#include "tests/unit/support/cib_lab.h"
#include "agent/io/cib/io_cib_coupling.h"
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

static void couplings_are_read_with_their_kind_and_host(void **state)
{
    enum { NONE = -1 };
    static const struct {
        const char *constraints;
        int kind;
        const char *node;
    } rows[] = {
        {"<rsc_colocation id='c' rsc='vm1' with-rsc='vm2' score='INFINITY'/>", HA_COUPLING_WITH, NULL},
        {"<rsc_colocation id='c' rsc='vm2' with-rsc='vm1' score='-INFINITY'/>", HA_COUPLING_APART, NULL},
        {"<rsc_colocation id='c' rsc='vm2' with-rsc='vm1' score='INFINITY' node-attribute='rack'/>", NONE, NULL},
        {"<rsc_colocation id='c' rsc='vm2' with-rsc='vm1' score='100'/>", NONE, NULL},
        {"<rsc_order id='c' first='ip' then='vm2'/>", HA_COUPLING_AFTER, "node3"},
        {"<rsc_order id='c' first='base' then='vm2'/>", HA_COUPLING_AFTER, "node3"},
        {"<rsc_order id='c' first='ip' then='vm2'/><rsc_colocation id='d' rsc='vm2' with-rsc='ip' score='INFINITY'/>",
            HA_COUPLING_ON_TOP, "node3"},
        {"<rsc_order id='c' first='ip' then='vm2' kind='Optional'/>", NONE, NULL},
        {"<rsc_order id='c' first='vm1' then='vm2'/>", NONE, NULL},
        {"<rsc_order id='c' first='vm2' then='ip'/>", NONE, NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(
            "<cib><configuration><resources><group id='base'><primitive id='ip'/></group></resources>"
            "<constraints>%s</constraints></configuration><status><node_state uname='node3'><lrm><lrm_resources>"
            "<lrm_resource id='ip'><lrm_rsc_op id='ip_last_0' operation='start' call-id='5' rc-code='0' op-status='0' "
            "interval='0' transition-key='1:1:0:x'/></lrm_resource></lrm_resources></lrm></node_state></status></cib>",
            rows[i].constraints);
        xmlDoc *cib = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);
        g_autoptr(GHashTable) vms =
            g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)ha_config_vm_free);
        HaConfigVm *other = ha_config_vm_new("vm1"), *vm = ha_config_vm_new("vm2");
        g_hash_table_insert(vms, other->name, other);
        g_hash_table_insert(vms, vm->name, vm);
        io_cib_coupling_decode(xmlDocGetRootElement(cib), vms);
        const HaConfigCoupling *coupling = vm->couplings->len ? vm->couplings->pdata[0] : NULL;
        assert_int_equal(coupling ? (int)coupling->kind : NONE, rows[i].kind);
        assert_int_equal(g_strcmp0(coupling ? coupling->node : NULL, rows[i].node), 0);
        xmlFreeDoc(cib);
    }
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(couplings_are_read_with_their_kind_and_host),
        cmocka_unit_test_setup_teardown(a_mark_is_written_and_removed_whole, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(only_mandatory_constraints_of_an_admin_couple_a_vm, lab_setup, lab_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
