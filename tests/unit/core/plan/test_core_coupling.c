/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plans under an admin's colocation and order constraints (agent/core/plan/ha_coupling.h). */
#include <string.h>

#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/rules/ha_host_leaves.h"
#include "agent/core/rules/ha_move_idle.h"
#include "agent/core/util/ha_sorted.h"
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

static void assert_says(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("\"%s\" lacks \"%s\"", text ? text : "", part);
}

static void evacuate(HaView *view, HaEvacuation policy)
{
    HaGroup *group = ha_group_new("kin");

    group->evacuation = policy;
    ha_sorted_put(view->config->groups, group);
    fixture_vm(view, "web")->group = g_strdup("kin");
    fixture_vm(view, "db")->group = g_strdup("kin");
    fixture_node(view, "node1")->imposed = (HaWish){.kind = HA_WISH_DRAIN, .hardware = TRUE};
    fixture_node(view, "node1")->grade = HA_GRADE_FAILING;
}

static void no_vm_leaves_a_host_in_maintenance_mode(void **state)
{
    g_autoptr(HaView) view = view_with("node2");

    evacuate(view, HA_EVACUATE_STOP);
    fixture_node(view, "node1")->imposed = (HaWish){0};
    fixture_node(view, "node1")->maintenance = TRUE;
    g_autoptr(HaPlan) drain = ha_plan_drain(view, &LIMITS, "node1", &(HaPermit){.restart = TRUE}, NULL);
    g_autoptr(HaPlan) away = ha_plan_migrate(view, &LIMITS, "web", "node3", NULL);
    fixture_node(view, "node1")->grade = HA_GRADE_HEALTHY;
    g_autoptr(HaPlan) toward = ha_plan_migrate(view, &LIMITS, "db", "node1", NULL);
    const HaPlanMove *moves[] = {move_of(drain, "web"), move_of(away, "web"), move_of(toward, "db")};
    for (gsize i = 0; i < G_N_ELEMENTS(moves); i++) {
        assert_int_equal(moves[i]->block, HA_BLOCK_NODE_MAINTENANCE);
        assert_says(moves[i]->remedy, "'crm_attribute --node node1 --name maintenance --delete'");
    }
    assert_false(ha_plan_can_leave(view, "web"));
    assert_false(ha_host_leaves_may_stop(view, "web"));
}

/* @nodes: separated by spaces; nullable. */
static GPtrArray *ties_of(const char *nodes)
{
    GPtrArray *ties = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_tie_free);
    g_auto(GStrv) names = g_strsplit(nodes ? nodes : "", " ", -1);

    for (char **name = names; *name; name++)
        g_ptr_array_add(ties, ha_config_tie_new(*name, "where"));
    return ties;
}

static void a_vm_goes_only_where_its_resource_can_follow(void **state)
{
    static const struct {
        const char *to, *says, *banned, *tied, *restarts;
        gboolean unmanaged, sticky, standby;
    } rows[] = {
        {"node3", .banned = "node2"},
        {"node2", .banned = "node3"},
        {NULL, "which where bans from node2", .banned = "node2 node3"},
        {NULL, "which where binds to node1", .tied = "node1"},
        {NULL, "which where binds to node1", .tied = "node1 node3"},
        {"node3", .tied = "node1", .banned = "node2", .standby = TRUE},
        {NULL, "which is unmanaged on node1", .unmanaged = TRUE},
        {NULL, "which has infinite stickiness on node1", .sticky = TRUE},
        {NULL, "which cannot move without a restart of db", .restarts = "db"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = view_with("node2");
        HaConfigVm *vm = fixture_vm(view, "web");
        HaConfigCoupling *with = ha_config_vm_couple(vm, HA_COUPLING_WITH_RESOURCE, "pair", "ip");
        with->node = g_strdup("node1");
        with->banned = ties_of(rows[i].banned);
        with->tied = ties_of(rows[i].tied);
        with->unmanaged = rows[i].unmanaged;
        with->sticky = rows[i].sticky;
        with->restarts = g_strdup(rows[i].restarts);
        fixture_node(view, "node1")->standby = rows[i].standby;
        g_autoptr(HaPlan) plan = ha_plan_drain(view, &LIMITS, "node1", &(HaPermit){.restart = TRUE}, NULL);
        g_autofree char *way_out = ha_bar_way_out(view, vm);

        assert_int_equal(g_strcmp0(move_of(plan, "web")->to, rows[i].to), 0);
        if (rows[i].to)
            continue;
        assert_says(way_out, "pair keeps it with ip");
        assert_says(way_out, rows[i].says);
        assert_says(move_of(plan, "web")->remedy, "pcs constraint delete pair");
    }
}

static void a_resource_that_cannot_make_way_closes_its_host(void **state)
{
    g_autoptr(HaView) view = view_with("node1");
    HaConfigVm *vm = fixture_vm(view, "web");
    HaConfigCoupling *apart = ha_config_vm_couple(vm, HA_COUPLING_APART_RESOURCE, "pair", "ip");

    apart->node = g_strdup("node2");
    assert_int_equal(ha_bar_constraint(view, vm, "node2", TRUE, NULL), HA_BLOCK_NONE);
    apart->unmanaged = TRUE;
    assert_int_equal(ha_bar_constraint(view, vm, "node2", TRUE, NULL), HA_BLOCK_NODE_BANNED);
    assert_int_equal(ha_bar_constraint(view, vm, "node3", TRUE, NULL), HA_BLOCK_NONE);
}

static void a_migration_that_never_starts_names_the_colocation(void **state)
{
    g_autoptr(HaView) view = view_with("node2");
    HaConfigVm *vm = fixture_vm(view, "web");

    ha_config_vm_couple(vm, HA_COUPLING_WITH_RESOURCE, "pair", "ip");
    vm->pin = g_strdup("node2");
    g_autofree char *text = ha_move_idle_text(vm, FALSE);
    assert_says(text, "pair keeps the VM with ip");
}

static void a_target_needs_memory_for_all_colocated_vms(void **state)
{
    g_autoptr(HaView) view = view_with("node1");
    guint64 capacity, used;

    ha_view_node_mem(view, "node2", &capacity, &used);
    colocate(view, HA_COUPLING_WITH);
    fixture_add(view, "big", "node1", capacity - used - 2048);
    ha_config_vm_couple(fixture_vm(view, "web"), HA_COUPLING_WITH, "pair", "big");
    g_autoptr(HaPlan) plan = ha_plan_migrate(view, &LIMITS, "web", "node2", NULL);
    assert_says(move_of(plan, "web")->detail, "does not fit on node2 too");
}

/* Both VMs stand on the same resource. */
static void an_evacuation_restarts_vms_on_a_resource_only_by_their_policy(void **state)
{
    for (guint restarts = 0; restarts < 2; restarts++) {
        g_autoptr(HaView) view = view_with("node1");
        colocate(view, HA_COUPLING_WITH);
        ha_config_vm_couple(fixture_vm(view, "web"), HA_COUPLING_ON_TOP, "first-ip", "ip");
        ha_config_vm_couple(fixture_vm(view, "db"), HA_COUPLING_ON_TOP, "first-ip", "ip");
        evacuate(view, restarts ? HA_EVACUATE_LIVE_RESTART : HA_EVACUATE_LIVE);
        g_autoptr(HaPlan) plan = ha_plan_drain(view, &LIMITS, "node1", NULL, NULL);
        g_autoptr(HaPlan) advised = ha_plan_drain(view, &LIMITS, "node1", &(HaPermit){.restart = TRUE}, NULL);
        g_autoptr(HaPromises) none = ha_promises_new();
        g_autofree char *way_out = ha_coupling_way_out(view, fixture_vm(view, "web"));

        assert_int_equal(move_of(plan, "web")->block, restarts ? HA_BLOCK_NONE : HA_BLOCK_ORDERED);
        assert_int_equal(ha_plan_can_leave(view, "web") && ha_place_any(view, "web", none), restarts);
        assert_says(way_out, "'hactl drain node1 --restart'");
        assert_says(way_out, "'pcs constraint delete first-ip'");
        const HaPlan *leaving = restarts ? plan : advised;
        assert_int_equal(leaving->n_blocked, 0);
        assert_int_equal(move_of(leaving, "web")->mode, HA_MOVE_RESTART);
        assert_string_equal(move_of(leaving, "web")->to, move_of(leaving, "db")->to);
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
        cmocka_unit_test(no_vm_leaves_a_host_in_maintenance_mode),
        cmocka_unit_test(a_vm_goes_only_where_its_resource_can_follow),
        cmocka_unit_test(a_resource_that_cannot_make_way_closes_its_host),
        cmocka_unit_test(a_migration_that_never_starts_names_the_colocation),
        cmocka_unit_test(a_target_needs_memory_for_all_colocated_vms),
        cmocka_unit_test(an_evacuation_restarts_vms_on_a_resource_only_by_their_policy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
