/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a drain leaves behind: homes that an undrain keeps, VMs that are not shut down in vain, a guest's own time. */
#include <string.h>

#include "agent/core/rules/ha_guest_off.h"
#include "tests/unit/support/core_bench.h"

static void in_group(HaView *view, const char *vm, HaEvacuation evacuation)
{
    HaGroup *group = ha_group_new(vm);
    group->evacuation = evacuation;
    g_ptr_array_add(view->config->groups, group);
    fixture_vm(view, vm)->group = g_strdup(vm);
}

static void nobody_is_shut_down_in_vain(void **state)
{
    HaLimits limits = {2, 4, 2, 1, 1};
    for (guint held = 0; held < 2; held++) {
        HaView *view = fixture_new(3);
        fixture_add(view, "vm1", "node1", 512);
        fixture_add(view, "vm2", "node1", 512);
        in_group(view, "vm1", held ? HA_EVACUATE_NEVER : HA_EVACUATE_LIVE);
        in_group(view, "vm2", HA_EVACUATE_STOP);
        g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
        assert_int_equal(plan->stops->len, held ? 0 : 1);
        assert_int_equal(plan->n_blocked, held ? 2 : 0);
        if (held)
            assert_int_equal(((const HaPlanMove *)plan->moves->pdata[1])->block, HA_BLOCK_LAST);
        ha_view_free(view);
    }
}

/* An admin's drain is more than what failing hardware has begun. */
static void the_plan_names_what_it_stops_on_failing_hardware(void **state)
{
    Bench bench = bench_leading();
    in_group(bench.world, "vm2", HA_EVACUATE_STOP);
    give_config(&bench);
    HaConfigNode *node = (HaConfigNode *)ha_config_find_node(bench.core->view->config, "node1");
    node->imposed = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1, .hardware = TRUE};
    g_autoptr(HaPlan) by_itself = ha_core_plan_drain(bench.core, "node1", NULL);
    assert_int_equal(by_itself->stops->len, 0);
    g_autoptr(HaPlan) asked = ha_core_plan_asked(bench.core, "node1", NULL);
    assert_int_equal(asked->stops->len, 1);
    assert_true(ha_node_wish(node)->hardware);
    bench_free(&bench);
}

static const HaChange *undrain(Bench *bench, gboolean returning)
{
    HaRequest *request = ha_request_new(HA_REQUEST_UNDRAIN, 7);
    request->node = g_strdup("node2");
    request->returning = returning;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    const HaChange *wish = NULL;
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        assert_int_not_equal(change->kind, HA_CHANGE_HOME_CLEAR);
        wish = change->kind == HA_CHANGE_WISH_SET ? change : wish;
    }
    return wish;
}

static void a_return_can_be_asked_for_later(void **state)
{
    Bench bench = bench_leading();
    HaConfigNode *node = fixture_node(bench.world, "node2");
    fixture_vm(bench.world, "vm1")->home = g_strdup("node2");
    node->standby = TRUE;
    give_config(&bench);
    const HaChange *wish = undrain(&bench, FALSE);
    assert_non_null(wish);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    ha_wish_parse(wish->value, &node->wish);
    assert_true(node->wish.stays && node->wish.kind == HA_WISH_NONE);
    node->standby = FALSE;
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_null(undrain(&bench, FALSE)); /* nothing more to do */
    wish = undrain(&bench, TRUE);
    assert_non_null(wish);
    assert_true(g_str_has_prefix(wish->value, "return"));
    bench_free(&bench);
}

/* They would leave it again at once; the leader would begin nothing, and say nothing. */
static void none_return_to_failing_hardware(void **state)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    HaConfigNode *node = fixture_node(bench.world, "node2");
    HaAlert *alert =
        ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "1 uncorrected error");
    alert->since_s = bench.now_ms / 1000;
    g_ptr_array_add(node->alerts, alert);
    fixture_vm(bench.world, "vm1")->home = g_strdup("node2");
    node->standby = TRUE;
    node->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    assert_null(undrain(&bench, TRUE));
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "memory DIMM 8: 1 uncorrected error"));
    assert_non_null(strstr(answer->text, "hactl alert clear node2"));
    bench_free(&bench);
}

/* No mark without an end: what an undrain noted goes with the last VM that had its home there. */
static void what_an_undrain_noted_is_forgotten(void **state)
{
    Bench bench = bench_leading();
    HaConfigNode *node = fixture_node(bench.world, "node2");
    node->wish.stays = TRUE;
    fixture_vm(bench.world, "vm1")->home = g_strdup("node2");
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->home, g_free);
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, HA_CHANGE_WISH_CLEAR);
    assert_string_equal(change->node, "node2");
    bench_free(&bench);
}

static void a_guest_has_the_time_of_its_group(void **state)
{
    HaView *view = fixture_new(1);
    fixture_add(view, "vm1", "node1", 512);
    in_group(view, "vm1", HA_EVACUATE_LIVE);
    ((HaGroup *)ha_config_find_group(view->config, "vm1"))->shutdown_s = 3600;
    HaChange *change = ha_guest_off_change(view, "vm1", "admin", NULL, NULL);
    HaOff off;
    ha_off_parse(change->value, &off);
    assert_int_equal(off.until_s - off.since_s, 3600);
    ha_off_clear(&off);
    ha_change_free(change);
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nobody_is_shut_down_in_vain),
        cmocka_unit_test(the_plan_names_what_it_stops_on_failing_hardware),
        cmocka_unit_test(a_return_can_be_asked_for_later),
        cmocka_unit_test(none_return_to_failing_hardware),
        cmocka_unit_test(what_an_undrain_noted_is_forgotten),
        cmocka_unit_test(a_guest_has_the_time_of_its_group),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
