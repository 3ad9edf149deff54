/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The leader orders exactly the VMs of a clone's pool with that clone, and harmful constraints are named. */
#include "tests/unit/support/core_bench.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/plan/ha_power_on.h"
#include "agent/core/plan/ha_update_plan.h"
#include "agent/core/rules/ha_clone_kept.h"
#include "agent/core/settings/ha_pool_spec.h"

/* `in` has a disk on the clone's file system, `out` does not. */
static HaView *cluster(gboolean pooled)
{
    HaView *view = fixture_new(3);
    fixture_add(view, "in", "node1", 512);
    fixture_add(view, "out", "node1", 512);
    g_ptr_array_add(fixture_needs(view, "in")->storage, g_strdup("file:/srv/gfs"));
    g_ptr_array_add(fixture_needs(view, "out")->storage, g_strdup("file:/srv/gfs2"));
    g_ptr_array_add(view->config->clones, ha_clone_new("fs", "/srv/gfs", 1));
    if (pooled)
        ha_config_add_setting(
            view->config->properties, HA_POOL_PROPERTY "gfs", "kind=clone source=fs path=/srv/gfs id=1");
    ha_config_sort(view->config);
    return view;
}

static void order(HaView *view, const char *vm, const char *constraint, guint forms)
{
    g_ptr_array_add(view->config->clone_orders, ha_clone_order_new(vm, "fs", constraint, forms));
    ha_config_sort(view->config);
}

/* @expected: "+in -out". */
static void assert_changes(const HaView *view, const char *expected)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GString) text = g_string_new(NULL);
    ha_clone_kept_changes(view, changes);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        g_string_append_printf(text, "%c%s ", change->kind == HA_CHANGE_CLONE_ORDER_SET ? '+' : '-', change->vm);
    }
    assert_string_equal(g_strchomp(text->str), expected);
}

static void only_the_pools_vms_are_ordered(void **state)
{
    g_autoptr(HaView) view = cluster(TRUE);
    order(view, "in", "admins", HA_CLONE_LIVE);
    assert_changes(view, "+in");
    order(view, "in", "hactl-clone-stop", HA_CLONE_STOP_MANDATORY);
    assert_changes(view, "");
    order(view, "out", "hactl-clone-out", HA_CLONE_LIVE);
    assert_changes(view, "-out");
    order(view, "in", "hactl-clone-altered", HA_CLONE_START_MANDATORY);
    assert_changes(view, "+in -out");
}

static void it_stays_while_a_definition_is_unknown_and_goes_with_the_pool(void **state)
{
    for (gboolean pooled = FALSE; pooled <= TRUE; pooled++) {
        g_autoptr(HaView) view = cluster(pooled);
        order(view, "in", "hactl-clone-in", HA_CLONE_LIVE);
        fixture_vm(view, "in")->definition[0] = 'x';
        assert_changes(view, pooled ? "" : "-in");
    }
}

/* Returns: (transfer full) the findings, a line each. */
static char *findings_of(const HaView *view)
{
    g_autoptr(GPtrArray) findings = ha_ground_judge(view);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *one = findings->pdata[i];
        if (g_str_equal(one->id, "clone-order"))
            g_string_append_printf(text, "%s: %s; %s\n", one->subject, one->text, one->remedy);
    }
    return g_string_free(text, FALSE);
}

static void assert_findings(const HaView *view, const char *pattern)
{
    g_autofree char *text = findings_of(view);
    if (!g_regex_match_simple(pattern, text, G_REGEX_ANCHORED | G_REGEX_DOLLAR_ENDONLY, 0))
        fail_msg("'%s' does not match '%s'", text, pattern);
}

static void harmful_forms_are_named_once(void **state)
{
    g_autoptr(HaView) view = cluster(FALSE);
    order(view, "in", "soft", HA_CLONE_START_OPTIONAL | HA_CLONE_STOP_OPTIONAL);
    assert_findings(view, "soft: .*unmount does not wait.*--clone fs.*\n$");
    order(view, "in", "hactl-clone-in", HA_CLONE_LIVE);
    assert_findings(view, "soft: .*loop.*\n$");
    g_ptr_array_set_size(view->config->clone_orders, 0);
    order(view, "in", "good", HA_CLONE_LIVE);
    assert_findings(view, "$");
    order(view, "in", "hard", HA_CLONE_START_MANDATORY | HA_CLONE_STOP_MANDATORY);
    order(view, "out", "hard", HA_CLONE_START_MANDATORY | HA_CLONE_STOP_MANDATORY);
    assert_findings(view, "hard: .*restarts the VM.*cibadmin --delete.*\n$");
}

static void a_pool_without_its_clone_is_named(void **state)
{
    g_autoptr(HaView) view = cluster(TRUE);
    assert_findings(view, "$");
    g_ptr_array_set_size(view->config->clones, 0);
    assert_findings(view, "gfs: .*no longer exists.*pool remove gfs.*\n$");
    assert_changes(view, "");
}

static void an_update_does_not_wait_for_the_mount_of_a_host_in_standby(void **state)
{
    g_autoptr(HaView) view = cluster(TRUE);
    HaReportStorage *storage = g_new0(HaReportStorage, 1);
    *storage = (HaReportStorage){.key = g_strdup("file:/srv/gfs"), .reason = g_strdup("not mounted")};
    g_ptr_array_add(fixture_report(view, "node2")->storage, storage);
    fixture_vm(view, "in")->home = g_strdup("node2");
    for (gboolean standby = FALSE; standby <= TRUE; standby++) {
        fixture_node(view, "node2")->standby = standby;
        g_autoptr(GPtrArray) faults = ha_update_faults(view, "node2");
        assert_int_equal(faults->len, standby ? 0 : 2);
    }
}

static void after_a_shutdown_a_vm_waits_for_the_mount(void **state)
{
    g_autoptr(HaView) view = cluster(TRUE);
    fixture_vm(view, "in")->parked = g_strdup(HA_SHUTDOWN_PARKED);
    fixture_vm(view, "in")->wanted_running = FALSE;
    for (gboolean mounted = FALSE; mounted <= TRUE; mounted++) {
        for (guint i = 0; i < view->config->nodes->len; i++) {
            HaReport *report = fixture_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
            HaReportStorage *storage = g_new0(HaReportStorage, 1);
            *storage = (HaReportStorage){.key = g_strdup("file:/srv/gfs"), .ok = TRUE, .shared = mounted};
            g_ptr_array_set_size(report->storage, 0);
            g_ptr_array_add(report->storage, storage);
        }
        g_autoptr(HaPowerOn) next = ha_power_on_next(view, FALSE);
        assert_int_equal(next->vms->len, 1);
        assert_int_equal(next->wait == HA_POWER_ON_STORAGE, !mounted);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_pools_vms_are_ordered),
        cmocka_unit_test(it_stays_while_a_definition_is_unknown_and_goes_with_the_pool),
        cmocka_unit_test(an_update_does_not_wait_for_the_mount_of_a_host_in_standby),
        cmocka_unit_test(after_a_shutdown_a_vm_waits_for_the_mount),
        cmocka_unit_test(harmful_forms_are_named_once),
        cmocka_unit_test(a_pool_without_its_clone_is_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
