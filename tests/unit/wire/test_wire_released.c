/* SPDX-License-Identifier: GPL-2.0-or-later */
/* No value is sent that the decoders of hactl 1.0 would reject. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/ha_core.h"
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_device.h"
#include "agent/core/model/ha_fence_device.h"
#include "agent/core/model/ha_group.h"
#include "agent/core/model/ha_guest.h"
#include "agent/core/model/ha_job.h"
#include "agent/core/model/ha_note.h"
#include "agent/core/model/ha_report.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/settings/ha_ladder.h"
#include "agent/core/settings/ha_manifest.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/core/settings/ha_transport.h"
#include "agent/core/util/ha_types.h"
#include "agent/wire/wire_block.h"
#include "agent/wire/wire_control.h"
#include "tests/unit/support/wire_samples.h"

#define BLOCKS_RELEASED 36U
#define END(end) #end, end

/* The bounds that 1.0 checks. Never raise one; add only the number of values that are kept from it in another way. */
static const struct {
    const char *name;
    guint now, released;
} bounds[] = {
    {END(HA_AFFINITIES), 3},
    {END(HA_ALERTS), 2},
    {END(HA_APART_BYS), 2},
    {END(HA_APPLY_KINDS), 5},
    {END(HA_BALANCES), 3},
    {END(HA_DEVICE_MEMORIES), 3},
    {END(HA_DRAIN_STATES), 6},
    {END(HA_ENDS), 4},
    {END(HA_EVACUATIONS), 4},
    {END(HA_FENCE_GAPS), 8},
    {END(HA_FENCE_OUTCOMES), 3},
    {END(HA_FENCE_STATES), 4},
    {END(HA_FINDING_SEVERITIES), 3},
    {END(HA_GUEST_STATES), 4},
    {END(HA_HEALTH_DUMPS), 2},
    {END(HA_JOB_STATES), 5},
    {END(HA_LADDERS), 5},
    {END(HA_MOVE_STATES), 9},
    {END(HA_NODE_STATES), 3},
    {END(HA_NOTES), 53},
    {END(HA_ON_SHUTDOWNS), 2},
    {END(HA_ON_STORAGE_LOSSES), 3},
    {END(HA_ON_UNHEALTHIES), 2},
    {END(HA_POOL_FAULTS), 3},
    {END(HA_POOL_KINDS), 4 + 1}, /* PoolSpec.newer_kind */
    {END(HA_READIES), 3},
    {END(HA_REASONS), 5},
    {END(HA_ROLES), 3},
    {END(HA_RULE_STRENGTHS), 2},
    {END(HA_TRANSPORTS), 6},
    {END(HA_VM_STATES), 9},
    /* 'hactl config' needs Report.knows_config, 'hactl rule' needs knows_rules, and JOB_CANCELED is never sent */
    {END(HA_REQUESTS), 42 + 2 + 2 + 1},
};

static void no_enum_has_grown(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(bounds); i++)
        if (bounds[i].now != bounds[i].released)
            fail_msg("%s has changed; send a released value, and the new one in a new field", bounds[i].name);
    assert_int_equal(WIRE_BLOCKS_RELEASED, BLOCKS_RELEASED);
}

/* @as_released: without what this version's decoder adds. */
static WireResult *decode(GBytes *frame, gboolean as_released)
{
    gsize len = 0;
    const guint8 *payload = sample_payload(frame, &len);
    WireResult *result = as_released
                             ? (WireResult *)wire_unpack("Result", &hactl__result__descriptor, payload, len, NULL)
                             : wire_result_decode(payload, len, NULL);
    assert_non_null(result);
    return result;
}

static void every_block_of_a_plan_arrives(void **state)
{
    for (HaBlock block = 0; block < HA_BLOCKS; block++) {
        g_autoptr(HaPlan) plan = ha_plan_new("node3");
        HaPlanMove *move = ha_plan_move_new("web1", "node3");
        move->block = block;
        if (!move->candidates)
            move->candidates = g_ptr_array_new_with_free_func((GDestroyNotify)ha_candidate_free);
        g_ptr_array_add(move->candidates, ha_candidate_new("node1", block, NULL));
        g_ptr_array_add(plan->moves, move);
        g_autoptr(GBytes) frame = wire_plan_build(plan);
        g_autoptr(WireResult) released = decode(frame, TRUE);
        g_autoptr(WireResult) now = decode(frame, FALSE);

        assert_in_range(released->plan->moves[0]->block, block != HA_BLOCK_NONE, BLOCKS_RELEASED - 1);
        assert_in_range(released->plan->moves[0]->candidates[0]->block, block != HA_BLOCK_NONE, BLOCKS_RELEASED - 1);
        assert_int_equal(now->plan->moves[0]->block, block);
        assert_int_equal(now->plan->moves[0]->candidates[0]->block, block);
    }
}

static void every_block_of_compat_arrives(void **state)
{
    g_autoptr(GPtrArray) none = g_ptr_array_new();
    g_autoptr(GPtrArray) cases = g_ptr_array_new();
    g_autoptr(GArray) ways = g_array_new(FALSE, FALSE, sizeof(HaCompatWay));
    HaCompatCase one = {.nodes = none, .vms = none};

    g_ptr_array_add(cases, &one);
    for (one.block = 0; one.block < HA_BLOCKS; one.block++) {
        g_autoptr(GBytes) frame = wire_compat_build(&(HaCompat){.nodes = none, .cases = cases, .ways = ways});
        g_autoptr(WireResult) released = decode(frame, TRUE);
        g_autoptr(WireResult) now = decode(frame, FALSE);

        assert_in_range(released->compat->cases[0]->block, one.block != HA_BLOCK_NONE, BLOCKS_RELEASED - 1);
        assert_int_equal(now->compat->cases[0]->block, one.block);
    }
}

static void a_block_of_a_later_version_leaves_its_stand_in(void **state)
{
    Hactl__ViewVm vm = HACTL__VIEW_VM__INIT, *vms[] = {&vm};
    Hactl__View view = HACTL__VIEW__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;

    view.vms = vms;
    view.n_vms = 1;
    result.view = &view;
    vm.block = HA_BLOCK_ORDERED;
    wire_block_split(&vm.base);
    assert_int_equal(vm.block, HA_BLOCK_NODE_BANNED);
    vm.newer_block = HA_BLOCKS;
    wire_block_join_all(&result);
    assert_int_equal(vm.block, HA_BLOCK_NODE_BANNED);
    vm.newer_block = HA_BLOCK_ORDERED;
    wire_block_join_all(&result);
    assert_int_equal(vm.block, HA_BLOCK_ORDERED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_enum_has_grown),
        cmocka_unit_test(every_block_of_a_plan_arrives),
        cmocka_unit_test(every_block_of_compat_arrives),
        cmocka_unit_test(a_block_of_a_later_version_leaves_its_stand_in),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
