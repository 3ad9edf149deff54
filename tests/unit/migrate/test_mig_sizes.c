/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Every built-in policy against the model of QEMU: from 1 GiB to 1 TiB, from 1 to 100 Gbit/s, QEMU 7.2 and 10. */
#include "agent/core/settings/ha_ladder.h"
#include "tests/model/qemu_model.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define MIB 1048576.0
#define GIB (1024 * MIB)
#define STEP_MS 60 /* what the guest writes while QEMU sends its last step comes on top of the limit */
#define DAY_MS 86400000

typedef struct {
    const HaLadder *ladder;
    QemuModelCase setting;
    QemuOutcome got;
    double pass_ms; /* what the memory in use takes once */
} Cell;

#define EXPECT(cell, condition) expect(cell, condition, #condition)

static void expect(const Cell *cell, gboolean holds, const char *condition)
{
    const QemuModelCase *setting = &cell->setting;

    if (!holds)
        fail_msg("%s, %.0f GiB at %.0f MiB/s, QEMU %s%s: %s after %.0f s and %u passes, downtime %u ms: not %s",
            cell->ladder->name, setting->total_bytes / GIB, setting->link_bytes_per_s / MIB,
            setting->has_timer ? "10" : "7.2", setting->has_postcopy ? "" : " without post-copy",
            qemu_trial_word(cell->got.end), (double)cell->got.took_ms / 1000, cell->got.passes,
            (guint)cell->got.downtime_ms, condition);
}

static guint64 longest_pause_ms(const Cell *cell)
{
    return MAX(ha_ladder_pause_ms(cell->ladder), ha_ladder_last_pause_ms(cell->ladder)) + STEP_MS;
}

static gboolean took_at_most(const Cell *cell, double passes, double more_ms)
{
    return (double)cell->got.took_ms <= passes * cell->pass_ms + more_ms;
}

static void run(Cell *cell, void (*judge)(const Cell *))
{
    cell->pass_ms = cell->setting.used_bytes / cell->setting.link_bytes_per_s * 1000;
    cell->got = qemu_model_run(&cell->setting, cell->ladder->name);
    EXPECT(cell, cell->got.downtime_ms <= longest_pause_ms(cell));
    EXPECT(cell, cell->got.took_ms <= DAY_MS);
    judge(cell);
}

/* @guest: sets what is used, hot and written, by the size and the link. */
static void for_all(void (*guest)(QemuModelCase *), void (*judge)(const Cell *))
{
    static const double gib[] = {1, 4, 16, 64, 256, 1024}, gbits[] = {1, 10, 25, 100};

    for (guint i = 0; i < HA_LADDERS * G_N_ELEMENTS(gib) * G_N_ELEMENTS(gbits) * 2; i++) {
        guint rest = i / 2 / HA_LADDERS;
        Cell cell = {
            .ladder = ha_ladder_of((HaLadderName)(i / 2 % HA_LADDERS)),
            .setting = {.total_bytes = gib[rest % G_N_ELEMENTS(gib)] * GIB,
                .link_bytes_per_s = gbits[rest / G_N_ELEMENTS(gib)] * 1e9 / 8 * 0.9,
                .has_timer = i % 2 == 1,
                .has_postcopy = TRUE},
        };

        cell.setting.used_bytes = cell.setting.total_bytes;
        guest(&cell.setting);
        run(&cell, judge);
        cell.setting.has_postcopy = FALSE;
        if (cell.got.end == QEMU_END_POSTCOPY)
            run(&cell, judge);
    }
}

/* ---- guests that need no push ---- */

static void idle(QemuModelCase *setting)
{
    setting->used_bytes = setting->total_bytes / 4;
    setting->hot_bytes = setting->total_bytes / 64;
    setting->written_bytes_per_s = MIB;
}

static void calm(QemuModelCase *setting)
{
    setting->hot_bytes = setting->used_bytes;
    setting->written_bytes_per_s = 0.3 * setting->link_bytes_per_s;
}

static void is_left_alone(const Cell *cell)
{
    double empty_ms = (cell->setting.total_bytes - cell->setting.used_bytes) / GIB * 300;

    EXPECT(cell, cell->got.end == QEMU_END_PRECOPY);
    EXPECT(cell, cell->got.downtime_ms <= MIG_DOWNTIME_START_MS);
    EXPECT(cell, took_at_most(cell, 1.5, empty_ms + 1000));
    EXPECT(cell, cell->got.passes <= 20);
}

static void idle_guests_are_left_alone(void **state)
{
    for_all(idle, is_left_alone);
}

static void calm_guests_are_left_alone(void **state)
{
    for_all(calm, is_left_alone);
}

/* ---- guests that write faster than the link sends ---- */

static void hot_spot(QemuModelCase *setting)
{
    setting->hot_bytes = fmin(0.7 * setting->link_bytes_per_s, setting->used_bytes / 2);
    setting->written_bytes_per_s = 4 * setting->link_bytes_per_s;
}

static void pauses_for_its_hot_set(const Cell *cell)
{
    EXPECT(cell, cell->got.end == QEMU_END_PRECOPY);
    EXPECT(cell, cell->got.downtime_ms <= 710);
    EXPECT(cell, took_at_most(cell, 1.05, 10000));
}

static void a_small_hot_set_costs_a_short_pause(void **state)
{
    for_all(hot_spot, pauses_for_its_hot_set);
}

static void busy(QemuModelCase *setting)
{
    setting->hot_bytes = setting->used_bytes / 2;
    setting->written_bytes_per_s = 3 * setting->link_bytes_per_s;
}

static double hot_ms(const Cell *cell)
{
    return cell->setting.hot_bytes / cell->setting.link_bytes_per_s * 1000;
}

/* It ends if the policy has post-copy, or a pause for the whole hot set. Returns: FALSE: it has neither. */
static gboolean ends_by_force(const Cell *cell)
{
    gboolean postcopy = ha_ladder_has_postcopy(cell->ladder) && cell->setting.has_postcopy;

    if (!postcopy && hot_ms(cell) * 1.01 >= (double)(longest_pause_ms(cell) - STEP_MS))
        return FALSE;
    EXPECT(cell, cell->got.end != QEMU_END_ABORTED);
    EXPECT(cell, took_at_most(cell, 5, 60000));
    return TRUE;
}

static void gives_up_in_time(const Cell *cell)
{
    if (cell->ladder->passes && !ha_ladder_last_pause_ms(cell->ladder))
        EXPECT(cell, took_at_most(cell, 1.01 * cell->ladder->passes, MIG_BUDGET_MIN_MS));
    else
        EXPECT(
            cell, took_at_most(cell, 1.01 * MIG_DEADLINE_PASSES, 0) || cell->got.took_ms <= MIG_DEADLINE_MIN_MS + 1000);
}

static void ends_by_throttling(const Cell *cell)
{
    gives_up_in_time(cell);
    if (ends_by_force(cell) || !ha_ladder_slows(cell->ladder))
        return;
    EXPECT(cell, cell->got.end == QEMU_END_PRECOPY);
    EXPECT(cell, took_at_most(cell, 7, 30000));
    /* The limit that was raised while the passes were flat is not what a big guest pays in the end. */
    if (!ha_ladder_last_pause_ms(cell->ladder) && hot_ms(cell) > 60000)
        EXPECT(cell, cell->got.downtime_ms <= MIG_DOWNTIME_START_MS + STEP_MS);
}

static void busy_guests_end_if_the_policy_has_a_means(void **state)
{
    for_all(busy, ends_by_throttling);
}

static void beyond_throttling(QemuModelCase *setting)
{
    setting->hot_bytes = setting->used_bytes / 2;
    setting->written_bytes_per_s = 500 * setting->link_bytes_per_s;
}

static void ends_by_force_or_is_aborted(const Cell *cell)
{
    gives_up_in_time(cell);
    if (!ends_by_force(cell) && hot_ms(cell) > 2 * (double)longest_pause_ms(cell))
        EXPECT(cell, cell->got.end == QEMU_END_ABORTED);
}

static void hopeless_guests_do_not_take_the_whole_day(void **state)
{
    for_all(beyond_throttling, ends_by_force_or_is_aborted);
}

/* ---- single cases ---- */

static void timed_syncs_are_no_passes(void **state)
{
    static const char *const policies[] = {"default", "must-finish"};
    const QemuModelCase big = {256 * GIB, 256 * GIB, 256 * GIB, 300 * MIB, 1000 * MIB, TRUE, TRUE};

    for (gsize i = 0; i < G_N_ELEMENTS(policies); i++) {
        QemuOutcome got = qemu_model_run(&big, policies[i]);

        assert_int_equal(got.end, QEMU_END_PRECOPY);
        assert_in_range(got.downtime_ms, 1, 75);
        assert_in_range(got.passes, 5, 12);
        assert_true(got.syncs > got.passes + 10);
    }
}

/* The first pass takes 1250 s, and the second would end after the deadline. */
static void the_last_step_leaves_time_for_the_rest(void **state)
{
    QemuModelCase busy = {128 * GIB, 128 * GIB, 32 * GIB, 300 * MIB, 105 * MIB, FALSE, TRUE};
    QemuOutcome got = qemu_model_run(&busy, "like=must-finish deadline_s=1800");

    assert_int_equal(got.end, QEMU_END_POSTCOPY);
    assert_in_range(got.took_ms, 1250000, 1800000);

    busy.hot_bytes = 2 * GIB;
    busy.has_postcopy = FALSE;
    got = qemu_model_run(&busy, "like=must-finish deadline_s=1300");
    assert_int_equal(got.end, QEMU_END_PRECOPY);
    assert_in_range(got.downtime_ms, 15000, 30000);
    assert_true(got.took_ms <= 1300000);
}

/* One pass takes 2500 s. */
static void a_deadline_in_the_first_pass(void **state)
{
    const QemuModelCase calm = {256 * GIB, 256 * GIB, GIB, MIB, 105 * MIB, FALSE, TRUE};
    QemuOutcome got = qemu_model_run(&calm, "like=must-finish deadline_s=2600");

    assert_int_equal(got.end, QEMU_END_PRECOPY); /* it just fits, and is spared post-copy */
    assert_int_equal(qemu_model_run(&calm, "like=must-finish deadline_s=1800").end, QEMU_END_POSTCOPY);
    got = qemu_model_run(&calm, "deadline_s=1800");
    assert_int_equal(got.end, QEMU_END_ABORTED);
    assert_in_range(got.took_ms, 1800000, 1801000);
    assert_int_equal(qemu_model_run(&calm, "deadline_s=7200").end, QEMU_END_PRECOPY);
}

/* Pacemaker would end the agent while the guest's memory is on two hosts. */
static void no_postcopy_begins_that_outlasts_the_operation(void **state)
{
    const QemuModelCase slow = {1024 * GIB, 1024 * GIB, GIB, MIB, 10 * MIB, FALSE, TRUE};

    assert_int_equal(qemu_model_run(&slow, "like=must-finish deadline_s=1800").end, QEMU_END_ABORTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(idle_guests_are_left_alone),
        cmocka_unit_test(calm_guests_are_left_alone),
        cmocka_unit_test(a_small_hot_set_costs_a_short_pause),
        cmocka_unit_test(busy_guests_end_if_the_policy_has_a_means),
        cmocka_unit_test(hopeless_guests_do_not_take_the_whole_day),
        cmocka_unit_test(timed_syncs_are_no_passes),
        cmocka_unit_test(the_last_step_leaves_time_for_the_rest),
        cmocka_unit_test(a_deadline_in_the_first_pass),
        cmocka_unit_test(no_postcopy_begins_that_outlasts_the_operation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
