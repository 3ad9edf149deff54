/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plans under an admin's colocation and order constraints (agent/core/plan/ha_coupling.h). */
#include <string.h>

#include "agent/core/plan/ha_coupling.h"
#include "tests/unit/support/core_fixture.h"

static const HaLimits LIMITS = {2, 4, 2, 1, 1};

/* web runs on node1, and db on @db_host. */
static HaView *view_with(const char *db_host)
{
    HaView *view = fixture_new(3);

    fixture_add(view, "web", "node1", 2048);
    fixture_add(view, "db", db_host, 1024);
    return view;
}

static void colocate(HaView *view, HaCouplingKind kind)
{
    ha_config_vm_couple(fixture_vm(view, "web"), kind, "pair", "db");
    ha_config_vm_couple(fixture_vm(view, "db"), kind, "pair", "web");
}

static const HaPlanMove *move_of(const HaPlan *plan, const char *vm)
{
    for (guint i = 0; i < plan->moves->len; i++)
        if (g_str_equal(((const HaPlanMove *)plan->moves->pdata[i])->vm, vm))
            return plan->moves->pdata[i];
    fail_msg("the plan lacks %s", vm);
    return NULL;
}

static void colocated_vms_get_the_same_target(void **state)
{
    g_autoptr(HaView) view = view_with("node1");
    g_autoptr(HaPlan) spread = ha_plan_drain(view, &LIMITS, "node1", NULL, NULL);
    colocate(view, HA_COUPLING_WITH);
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &LIMITS, "node1", NULL, NULL);

    assert_string_not_equal(move_of(spread, "web")->to, move_of(spread, "db")->to);
    assert_int_equal(plan->n_blocked, 0);
    assert_string_equal(move_of(plan, "web")->to, move_of(plan, "db")->to);
}

static void colocated_vms_return_to_a_host_that_is_still_in_standby(void **state)
{
    g_autoptr(HaView) view = view_with("node1");

    colocate(view, HA_COUPLING_WITH);
    fixture_vm(view, "web")->home = g_strdup("node2");
    fixture_node(view, "node2")->standby = TRUE;
    g_autoptr(HaPlan) plan = ha_plan_return(view, &LIMITS, "node2", NULL);
    assert_int_equal(move_of(plan, "web")->block, HA_BLOCK_NONE);
}

static void a_vm_stays_with_a_partner_that_cannot_migrate(void **state)
{
    g_autoptr(HaView) view = view_with("node1");

    colocate(view, HA_COUPLING_WITH);
    fixture_says(view, "node1", "db", HA_VM_PAUSED, 1024);
    g_autoptr(HaPlan) plan = ha_plan_migrate(view, &LIMITS, "web", "node2", NULL);
    assert_non_null(strstr(move_of(plan, "web")->detail, "pair keeps it with db, which cannot migrate live"));
}

static void the_host_of_a_vm_that_is_kept_apart_is_no_target(void **state)
{
    g_autoptr(HaView) view = view_with("node2");

    colocate(view, HA_COUPLING_APART);
    g_autoptr(HaPlan) refused = ha_plan_migrate(view, &LIMITS, "web", "node2", NULL);
    g_autoptr(HaPlan) accepted = ha_plan_migrate(view, &LIMITS, "web", "node3", NULL);
    assert_int_equal(move_of(refused, "web")->block, HA_BLOCK_NODE_BANNED);
    assert_non_null(strstr(move_of(refused, "web")->remedy, "pcs constraint delete pair"));
    assert_int_equal(accepted->n_blocked, 0);
}

static void a_vm_on_top_of_another_resource_moves_only_by_a_restart(void **state)
{
    g_autoptr(HaView) view = view_with("node2");

    ha_config_vm_couple(fixture_vm(view, "web"), HA_COUPLING_ON_TOP, "first-ip", "ip");
    g_autoptr(HaPlan) live = ha_plan_migrate(view, &LIMITS, "web", NULL, NULL);
    g_autoptr(HaPlan) permitted = ha_plan_drain(view, &LIMITS, "node1", &(HaPermit){.restart = TRUE}, NULL);
    assert_int_equal(move_of(live, "web")->block, HA_BLOCK_ORDERED);
    assert_int_equal(permitted->n_blocked, 0);
    assert_int_equal(move_of(permitted, "web")->mode, HA_MOVE_RESTART);
}

static void a_standby_that_would_restart_a_vm_needs_a_permit(void **state)
{
    static const struct {
        const char *ip_host, *drained;
        gboolean hardware, restart, blocked;
    } rows[] = {
        {"node1", "node1", .blocked = TRUE},
        {"node3", "node3", .blocked = TRUE},
        {"node3", "node1", .blocked = FALSE},
        {"node1", "node1", .restart = TRUE},
        {"node1", "node1", .hardware = TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = view_with("node2");
        HaConfigCoupling *order = ha_config_vm_couple(fixture_vm(view, "web"), HA_COUPLING_AFTER, "first-ip", "ip");
        order->node = g_strdup(rows[i].ip_host);
        if (rows[i].hardware)
            fixture_node(view, "node1")->imposed = (HaWish){.kind = HA_WISH_DRAIN, .hardware = TRUE};
        g_autoptr(HaPlan) plan =
            ha_plan_drain(view, &LIMITS, rows[i].drained, &(HaPermit){.restart = rows[i].restart}, NULL);

        assert_int_equal(plan->n_blocked, rows[i].blocked);
        assert_int_equal(move_of(plan, "web")->block, rows[i].blocked ? HA_BLOCK_ORDERED : HA_BLOCK_NONE);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(colocated_vms_get_the_same_target),
        cmocka_unit_test(colocated_vms_return_to_a_host_that_is_still_in_standby),
        cmocka_unit_test(a_vm_stays_with_a_partner_that_cannot_migrate),
        cmocka_unit_test(the_host_of_a_vm_that_is_kept_apart_is_no_target),
        cmocka_unit_test(a_vm_on_top_of_another_resource_moves_only_by_a_restart),
        cmocka_unit_test(a_standby_that_would_restart_a_vm_needs_a_permit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
