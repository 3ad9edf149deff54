/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A drain uses its links well: which targets it takes, which VMs share a wave, and what it expects that to take. */
#include "agent/core/model/ha_note.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/plan_fixture.h"

static const guint64 mixed_mib[] = {2048, 1024, 512, 256, 128, 128};

/* As with Pacemaker's migration-limit of 2. */
static HaLimits wide_limits(void)
{
    HaLimits wide = limits;
    wide.moves_per_wave = 8;
    return wide;
}

/* Three hosts of 100 GiB; vm0, vm1, ... run on node3. */
static HaView *view_with(const guint64 *sizes_mib, guint n)
{
    HaView *view = fixture_new(3);
    for (guint i = 0; i < 3; i++)
        ((HaConfigNode *)view->config->nodes->pdata[i])->mem_mib = 102400;
    for (guint i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_add(view, name, "node3", sizes_mib[i]);
    }
    return view;
}

static guint64 sent_mib(const HaView *view, const char *node)
{
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node3", NULL, NULL);
    guint64 sum_mib = 0;
    assert_int_equal(plan->n_blocked, 0);
    for (guint i = 0; i < plan->moves->len; i++)
        sum_mib += g_str_equal(at(plan, i)->to, node) ? at(plan, i)->mem_mib : 0;
    return sum_mib;
}

static void similar_targets_share_the_vms(void **state)
{
    static const struct {
        guint64 vm_mib, resident_mib; /* of each of four VMs; what node2 runs already */
        guint64 to_node2_mib;
    } rows[] = {
        {4, 0, 8}, /* too small to change a host's load */
        {512, 0, 1024},
        {512, 4096, 1024},
        {512, 10240, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        guint64 sizes_mib[] = {rows[i].vm_mib, rows[i].vm_mib, rows[i].vm_mib, rows[i].vm_mib};
        HaView *view = view_with(sizes_mib, G_N_ELEMENTS(sizes_mib));
        if (rows[i].resident_mib)
            fixture_add(view, "resident", "node2", rows[i].resident_mib);
        assert_int_equal(sent_mib(view, "node2"), rows[i].to_node2_mib);
        ha_view_free(view);
    }
}

static void the_targets_get_equal_memory_not_equal_numbers(void **state)
{
    HaView *view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    fixture_add(view, "resident", "node2", 2048);
    assert_int_equal(sent_mib(view, "node1"), 2048);
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node3", NULL, NULL);
    assert_non_null(strstr(move_of(plan, "vm0")->detail, "the least full suitable host"));
    assert_non_null(strstr(move_of(plan, "vm2")->detail, "spreads the migrations over similarly loaded hosts"));
    ha_view_free(view);
}

static void no_rule_is_given_up_for_a_link(void **state)
{
    HaView *view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    fixture_node(view, "node2")->grade = HA_GRADE_DEGRADED;
    assert_int_equal(sent_mib(view, "node2"), 0);
    ha_view_free(view);

    view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    fixture_sites(view, "aba");
    assert_int_equal(sent_mib(view, "node2"), 0);
    ha_view_free(view);

    view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    HaGroup *group = ha_group_new("web");
    group->only_on_strength = HA_RULE_SOFT;
    g_ptr_array_add(group->only_on, g_strdup("node1"));
    ha_sorted_put(view->config->groups, group);
    for (guint i = 0; i < view->config->vms->len; i++)
        ((HaConfigVm *)view->config->vms->pdata[i])->group = g_strdup("web");
    assert_int_equal(sent_mib(view, "node2"), 0);
    ha_view_free(view);
}

static void expect_waves(const HaView *view, const HaLimits *with, const char *expected)
{
    g_autoptr(HaPlan) plan = ha_plan_drain(view, with, "node3", NULL, NULL);
    g_autoptr(GString) waves = g_string_new(NULL);
    for (guint i = 0; i < plan->moves->len; i++)
        g_string_append_printf(waves, "%u", at(plan, i)->wave);
    assert_string_equal(waves->str, expected);
}

static void a_short_wave_takes_vms_of_any_size(void **state)
{
    HaView *view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    HaLimits wide = wide_limits();
    expect_waves(view, &wide, "111111");
    expect_waves(view, &limits, "112233");
    wide.host_mibps = 50;
    expect_waves(view, &wide, "111112");
    wide.host_mibps = 5;
    expect_waves(view, &wide, "111223");
    ha_view_free(view);
}

static void nobody_waits_behind_one_that_may_not_converge(void **state)
{
    HaView *view = view_with((guint64[]){128, 512}, 2);
    HaLimits wide = wide_limits();
    expect_waves(view, &wide, "11");
    HaReportVm *busy = (HaReportVm *)ha_report_find_vm(ha_view_report(view, "node3"), "vm1");
    busy->written_known = TRUE;
    busy->written_bytes_per_s = 200 * HA_MIB;
    expect_waves(view, &wide, "12");
    ha_view_free(view);
}

static void small_ones_go_first_where_the_time_may_run_out(void **state)
{
    static const HaWish wishes[] = {
        {.kind = HA_WISH_DRAIN, .deadline_s = 1},
        {.kind = HA_WISH_DRAIN, .leaving = TRUE},
        {.kind = HA_WISH_DRAIN, .hardware = TRUE},
    };
    HaLimits wide = wide_limits();
    for (gsize i = 0; i < G_N_ELEMENTS(wishes); i++) {
        HaView *view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
        fixture_node(view, "node3")->wish = wishes[i];
        expect_waves(view, &wide, "111223");
        ha_view_free(view);
    }
}

static void add_landed(GPtrArray *notes, const char *to, guint64 mib, guint64 mibps, guint64 after_ms)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_LANDED);
    note->vm = g_strdup_printf("earlier%u", notes->len);
    note->from = g_strdup("node3");
    note->to = g_strdup(to);
    note->value = after_ms;
    note->transfer = ha_transfer_new(note->vm, to);
    note->transfer->setup_ms = 500;
    note->transfer->took_ms = (guint32)(500 + mib * 1000 / mibps);
    note->transfer->sent_bytes = mib * HA_MIB;
    note->transfer->bandwidth_bytes_per_s = mibps * HA_MIB;
    g_ptr_array_add(notes, note);
}

/* Two at a time over 100 MiB/s, each with half of it, and most of them after a wait. */
static void a_drain_is_expected_to_take_what_the_same_one_took(void **state)
{
    HaView *view = view_with(mixed_mib, G_N_ELEMENTS(mixed_mib));
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits wide = wide_limits();
    guint64 after_ms = 1000;
    add_landed(notes, "node1", mixed_mib[0], 50, 42000);
    for (gsize i = 1; i < G_N_ELEMENTS(mixed_mib); i++) {
        after_ms += mixed_mib[i] * 1000 / 50;
        add_landed(notes, "node2", mixed_mib[i], 50, after_ms);
    }
    wide.notes = notes;
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &wide, "node3", NULL, NULL);
    assert_in_range(plan->estimate_ms, 42000, 47000);
    ha_view_free(view);
}

static void a_slow_target_stays_slow_in_fast_company(void **state)
{
    HaView *view = view_with((guint64[]){1000}, 1);
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits wide = wide_limits();
    add_landed(notes, "node1", 10000, 1000, 11000);
    add_landed(notes, "node2", 100, 10, 11000);
    wide.notes = notes;
    g_autoptr(HaPlan) plan = ha_plan_migrate(view, &wide, "vm0", "node2", NULL);
    assert_in_range(plan->estimate_ms, 50000, 102000);
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(similar_targets_share_the_vms),
        cmocka_unit_test(the_targets_get_equal_memory_not_equal_numbers),
        cmocka_unit_test(no_rule_is_given_up_for_a_link),
        cmocka_unit_test(a_short_wave_takes_vms_of_any_size),
        cmocka_unit_test(nobody_waits_behind_one_that_may_not_converge),
        cmocka_unit_test(small_ones_go_first_where_the_time_may_run_out),
        cmocka_unit_test(a_drain_is_expected_to_take_what_the_same_one_took),
        cmocka_unit_test(a_slow_target_stays_slow_in_fast_company),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
