/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In a large cluster each VM is probed where it runs and where it is about to go, and nowhere else. */
#include "tests/unit/support/core_bench.h"

#include "agent/core/model/ha_discovery.h"

/* "vm1=node1+node2 vm2=* limit": each VM's hosts, * for all of them. Other changes are left out. */
static void assert_changes(const GPtrArray *changes, const char *expected)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_PROBES_LIMIT || change->kind == HA_CHANGE_PROBES_FREE)
            g_string_append(text, change->kind == HA_CHANGE_PROBES_LIMIT ? "limit " : "free ");
        if (change->kind == HA_CHANGE_PROBE_HOSTS_SET)
            g_string_append_printf(text, "%s=%s%s%s ", change->vm, change->node ? change->node : "*",
                change->value ? "+" : "", change->value ? change->value : "");
    }
    assert_string_equal(g_strchomp(text->str), expected);
}

static void assert_keeps(const HaView *view, const char *expected)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    ha_discovery_keep(view, changes);
    assert_changes(changes, expected);
}

static void assert_follows(const HaView *view, HaChange *change, const char *expected)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, change);
    ha_discovery_follow(view, changes);
    assert_changes(changes, expected);
}

static void set_property(HaView *view, const char *name, const char *value)
{
    ha_config_add_setting(view->config->properties, name, value);
    ha_config_sort(view->config);
}

/* vm1 runs on node1, and is probed on @on and @also. */
static HaView *limited(const char *on, const char *also)
{
    HaView *view = fixture_new(3);
    HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
    vm->probe_on = g_strdup(on);
    vm->probe_also = g_strdup(also);
    view->config->probes_limited = TRUE;
    return view;
}

static void only_a_large_cluster_is_limited(void **state)
{
    static const struct {
        const char *name, *value;
        guint n_added;
        gboolean already, is;
    } rows[] = {
        {NULL, NULL, 100, FALSE, FALSE},
        {NULL, NULL, 101, FALSE, TRUE},
        {NULL, NULL, 0, TRUE, TRUE},
        {"hactl-probes", "limited", 0, FALSE, TRUE},
        {"hactl-probes", " All ", 1000, TRUE, FALSE},
        {"hactl-probes", "nonsense", 1000, FALSE, TRUE},
        {"symmetric-cluster", "false", 1000, TRUE, FALSE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = fixture_new(3);
        view->config->probes_limited = rows[i].already;
        if (rows[i].name)
            set_property(view, rows[i].name, rows[i].value);
        assert_int_equal(ha_discovery_is_limited(view, rows[i].n_added), rows[i].is);
    }
}

static void every_host_has_to_be_new_enough(void **state)
{
    g_autoptr(HaView) view = limited("node1", NULL);
    HaReport *report = fixture_report(view, "node3");
    g_free(report->version);
    report->version = g_strdup("0.9.0");
    assert_keeps(view, "free");

    g_autoptr(HaView) unheard = fixture_new(3);
    g_ptr_array_add(unheard->config->nodes, ha_config_node_new("node4"));
    assert_false(ha_discovery_is_limited(unheard, 1000));
    unheard->config->probes_limited = TRUE;
    assert_true(ha_discovery_is_limited(unheard, 0));
}

static void the_hosts_follow_the_vm(void **state)
{
    static const struct {
        const char *on, *also, *changes;
    } rows[] = {
        {"node1", NULL, ""},
        {"node2", "node1", ""},
        {NULL, NULL, "vm1=node1"},
        {NULL, "node1", "vm1=node1"},
        {"-", NULL, "vm1=node1"},
        {"node2", "node3", "vm1=node1+node2"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = limited(rows[i].on, rows[i].also);
        assert_keeps(view, rows[i].changes);
    }
}

static void a_stopped_vm_that_an_admin_started_is_not_looked_for(void **state)
{
    g_autoptr(HaView) view = limited("node1", NULL);
    fixture_add(view, "vm2", NULL, 512)->wanted_running = FALSE;
    assert_keeps(view, "vm2=-");
    fixture_vm(view, "vm2")->probe_on = g_strdup("-");
    fixture_says(view, "node3", "vm2", HA_VM_RUNNING, 512);
    assert_keeps(view, "");
}

static void a_second_copy_is_looked_for_everywhere(void **state)
{
    g_autoptr(HaView) view = limited("node1", NULL);
    fixture_says(view, "node3", "vm1", HA_VM_RUNNING, 512);
    assert_keeps(view, "vm1=*");
    g_clear_pointer(&fixture_vm(view, "vm1")->probe_on, g_free);
    assert_keeps(view, "");
}

static void old_attributes_do_not_come_back_into_force(void **state)
{
    g_autoptr(HaView) view = limited("node2", NULL);
    view->config->probes_limited = FALSE;
    set_property(view, "hactl-probes", "limited");
    assert_keeps(view, "vm1=node1+node2 limit");
    fixture_place(view, "vm1", "node1")->pending = HA_OP_STOP;
    assert_keeps(view, "vm1=* limit");
}

static void the_record_of_a_migration_to_a_host_that_has_forgotten_it_must_go(void **state)
{
    g_autoptr(HaView) view = limited("node1", NULL);
    const HaConfigVm *vm = fixture_vm(view, "vm1");
    assert_null(ha_discovery_misleads(view, vm));
    fixture_place(view, "vm1", "node2")->left_for = g_strdup("node3");
    assert_string_equal(ha_discovery_misleads(view, vm), "node1");
    fixture_place(view, "vm1", "node1")->pending = HA_OP_STOP;
    assert_null(ha_discovery_misleads(view, vm));
    fixture_place(view, "vm1", "node1")->pending = HA_OP_NONE;
    fixture_place(view, "vm1", "node3");
    assert_null(ha_discovery_misleads(view, vm));
}

static HaChange *pin_to(const char *node)
{
    return ha_change_new(HA_CHANGE_PIN_SET, "vm1", node, NULL);
}

static void a_target_is_probed_before_the_migration_and_never_during_it(void **state)
{
    g_autoptr(HaView) view = limited("node1", "node2");
    assert_follows(view, pin_to("node2"), "");
    assert_follows(view, pin_to("node3"), "vm1=node3+node1");
    fixture_place(view, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    assert_follows(view, pin_to("node3"), "");
    fixture_place(view, "vm1", "node1")->pending = HA_OP_NONE;
    fixture_says(view, "node3", "vm1", HA_VM_INCOMING, 512);
    assert_follows(view, pin_to("node3"), "");
}

static HaChange *addition(void)
{
    return ha_change_new(HA_CHANGE_VM_ADD, "new", NULL, NULL);
}

static void a_new_vm_is_probed_if_it_may_be_running(void **state)
{
    g_autoptr(HaView) view = limited("node1", NULL);
    assert_follows(view, addition(), "new=-");
    fixture_age(view, "node2", HA_REPORT_STALE_MS + 1);
    assert_follows(view, addition(), "");
    fixture_age(view, "node2", 0);
    fixture_says(view, "node2", "new", HA_VM_RUNNING, 512);
    assert_follows(view, addition(), "");
}

static void the_write_that_makes_a_cluster_large_limits_it(void **state)
{
    g_autoptr(HaView) view = fixture_new(3);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", NULL, 512);
    assert_follows(view, addition(), "");
    set_property(view, "hactl-probes", "limited");
    g_ptr_array_add(changes, addition());
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_VM_REMOVE, "vm2", NULL, NULL));
    ha_discovery_follow(view, changes);
    assert_changes(changes, "new=- vm1=node1 limit");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_large_cluster_is_limited),
        cmocka_unit_test(every_host_has_to_be_new_enough),
        cmocka_unit_test(the_hosts_follow_the_vm),
        cmocka_unit_test(a_stopped_vm_that_an_admin_started_is_not_looked_for),
        cmocka_unit_test(a_second_copy_is_looked_for_everywhere),
        cmocka_unit_test(old_attributes_do_not_come_back_into_force),
        cmocka_unit_test(the_record_of_a_migration_to_a_host_that_has_forgotten_it_must_go),
        cmocka_unit_test(a_target_is_probed_before_the_migration_and_never_during_it),
        cmocka_unit_test(a_new_vm_is_probed_if_it_may_be_running),
        cmocka_unit_test(the_write_that_makes_a_cluster_large_limits_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
