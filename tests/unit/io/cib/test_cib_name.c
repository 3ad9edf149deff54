/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs whose names are no ids, through every change and back, by Pacemaker's own library and crm_verify. */
#include "tests/unit/support/cib_lab.h"

#include "agent/core/util/ha_vm_name.h"
#include "agent/io/cib/io_cib_name.h"

#define HASH "3333333333333333333333333333333333333333333333333333333333333333"
#define OTHER "4444444444444444444444444444444444444444444444444444444444444444"

static const char *const names[] = {"101-web", "Windows 10", "B\xc3\x9cRO (2)", "c++:1", "it's \"quoted\" & <odd>"};

static HaChange *to_add(const char *vm)
{
    HaChange *add = ha_change_new(HA_CHANGE_VM_ADD, vm, NULL, HASH);
    add->mem_mib = 64;
    add->vcpus = 1;
    add->running = TRUE;
    return add;
}

static const HaConfigVm *vm_of(const HaConfig *config, const char *vm)
{
    const HaConfigVm *found = ha_config_find_vm(config, vm);
    if (!found)
        fail_msg("no VM %s", vm);
    return found;
}

static const HaConfigVm *change(const Lab *lab, HaChange *one, HaConfig **config)
{
    g_autofree char *vm = g_strdup(one->vm);
    g_clear_pointer(config, ha_config_free);
    *config = apply(lab, one);
    return vm_of(*config, vm);
}

static void go_through_everything(const Lab *lab, const char *vm)
{
    g_autofree char *id = ha_vm_name_id(vm), *path = g_strdup_printf("//*[contains(@id, '%s')]", id);
    g_autoptr(HaConfig) config = NULL;
    assert_string_equal(change(lab, to_add(vm), &config)->definition, HASH);
    assert_string_equal(
        change(lab, ha_change_new(HA_CHANGE_PIN_SET, vm, "node2", "live drain since=1 by=a"), &config)->pin, "node2");
    assert_null(change(lab, ha_change_new(HA_CHANGE_PIN_CLEAR, vm, NULL, NULL), &config)->pin);
    assert_string_equal(change(lab, ha_change_new(HA_CHANGE_HOME_SET, vm, "node1", NULL), &config)->home, "node1");
    HaChange *define = ha_change_new(HA_CHANGE_VM_DEFINE, vm, NULL, OTHER);
    define->mem_mib = define->vcpus = 128;
    assert_string_equal(change(lab, define, &config)->definition, OTHER);
    assert_string_equal(change(lab, ha_change_new(HA_CHANGE_PARK, vm, "node1", NULL), &config)->parked, "node1");

    g_autoptr(HaGroup) group = ha_group_new("odd");
    group->affinity = HA_AFFINITY_APART;
    ha_config_free(apply(lab, ha_change_group_set(group)));
    HaChange *join = ha_change_new(HA_CHANGE_VM_GROUP_SET, vm, NULL, NULL);
    join->group = g_strdup("odd");
    assert_string_equal(change(lab, join, &config)->group, "odd");
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_VM_REMOVE, vm, NULL, NULL)));
    assert_absent(lab, path);
}

static void every_change_finds_its_vm(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++)
        go_through_everything(*state, names[i]);
}

/* "Windows_x0020_10" may be a VM's name as well: whoever comes first keeps the id. */
static void two_vms_never_share_a_resource(void **state)
{
    const Lab *lab = *state;
    static const char *const pair[] = {"Windows 10", "Windows_x0020_10"};
    for (guint first = 0; first < 2; first++) {
        g_autoptr(HaConfig) config = apply(lab, to_add(pair[first]));
        assert_non_null(ha_config_find_vm(config, pair[first]));
        assert_null(ha_config_find_vm(config, pair[!first]));
        g_autoptr(GPtrArray) changes = ha_change_list_new();
        g_autoptr(GError) error = NULL;
        g_ptr_array_add(changes, to_add(pair[!first]));
        xmlNode *cib = query(lab);
        assert_null(io_cib_write_changes(cib, 4, changes, &error));
        xmlFreeDoc(cib->doc);
        assert_non_null(strstr(error->message, "already"));
        ha_config_free(apply(lab, ha_change_new(HA_CHANGE_VM_REMOVE, pair[first], NULL, NULL)));
    }
}

/* ---- Pacemaker's account of them ---- */

static void put_into(xmlNode *parent, const char *xml)
{
    assert_non_null(parent);
    xmlDoc *doc = xmlReadDoc(BAD_CAST xml, NULL, NULL, 0);
    xmlAddChild(parent, xmlDocCopyNode(xmlDocGetRootElement(doc), parent->doc, 1));
    xmlFreeDoc(doc);
}

static void history_and_failures_are_the_vms(void **state)
{
    const Lab *lab = *state;
    ha_config_free(apply(lab, to_add("Windows 10")));
    xmlNode *cib = query(lab), *node1 = io_xml_path(cib, "status", "node_state", NULL);
    put_into(io_xml_path(node1, "lrm", "lrm_resources", NULL),
        "<lrm_resource id='Windows_x0020_10'><lrm_rsc_op id='Windows_x0020_10_last_0' operation='start' "
        "operation_key='Windows_x0020_10_start_0' call-id='70' op-status='0' rc-code='0' interval='0' "
        "transition-key='1:1:0:a'/></lrm_resource>");
    put_into(io_xml_path(node1, "transient_attributes", "instance_attributes", NULL),
        "<nvpair id='a' name='fail-count-Windows_x0020_10#monitor_10000' value='2'/>");
    g_autoptr(HaConfig) config = io_cib_decode(cib, NULL);
    const HaConfigVm *vm = vm_of(config, "Windows 10");
    assert_int_equal(vm->places->len, 1);
    const HaConfigPlace *place = vm->places->pdata[0];
    assert_true(place->active);
    assert_int_equal(place->failures, 2);
    xmlFreeDoc(cib->doc);
}

static void a_list_of_resources_names_them(void **state)
{
    const Lab *lab = *state;
    ha_config_free(apply(lab, to_add("Windows 10")));
    ha_config_free(apply(lab, to_add("db1")));
    xmlNode *cib = query(lab);
    g_autofree char *list = io_cib_name_list(cib, "Windows_x0020_10 db1 gone");
    xmlFreeDoc(cib->doc);
    assert_string_equal(list, "\"Windows 10\" db1 gone");
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(every_change_finds_its_vm, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(two_vms_never_share_a_resource, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(history_and_failures_are_the_vms, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(a_list_of_resources_names_them, lab_setup, lab_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
