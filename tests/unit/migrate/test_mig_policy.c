/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_policy.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static const MigLimits limits = {
    .downtime_start_ms = 300,
    .downtime_max_ms = 2000,
    .deadline_ms = 100000,
    .stall_ms = 10000,
};

typedef struct {
    guint64 at_ms;
    guint iteration;
    guint64 remaining;
    guint64 processed;
    MigActionKind want;
    guint want_downtime_ms;
} Row;

static void play(const MigLimits *l, const Row *rows, gsize n)
{
    MigPolicy policy;

    mig_policy_init(&policy, l);
    for (gsize i = 0; i < n; i++) {
        MigSample sample = {
            .iteration = rows[i].iteration,
            .remaining_bytes = rows[i].remaining,
            .processed_bytes = rows[i].processed,
        };
        MigAction action = mig_policy_step(&policy, &sample, rows[i].at_ms);

        if (action.kind != rows[i].want || action.downtime_ms != rows[i].want_downtime_ms)
            fail_msg("row %zu: got action %d (%u ms)", i, (int)action.kind, action.downtime_ms);
    }
}

static void converging_is_left_alone(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {500, 1, 700, 310, MIG_ACTION_GO_ON, 0},
        {750, 2, 500, 1010, MIG_ACTION_GO_ON, 0},
        {1000, 3, 250, 1510, MIG_ACTION_GO_ON, 0},
        {1250, 4, 100, 1760, MIG_ACTION_GO_ON, 0},
        {1500, 5, 50, 1860, MIG_ACTION_GO_ON, 0},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

static void flat_passes_climb_the_ladder_to_its_top(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {500, 2, 990, 1000, MIG_ACTION_GO_ON, 0},
        {600, 2, 400, 1500, MIG_ACTION_GO_ON, 0}, /* within a pass it always shrinks */
        {750, 3, 985, 2000, MIG_ACTION_SET_DOWNTIME, 600},
        {1000, 4, 985, 3000, MIG_ACTION_GO_ON, 0},
        {1250, 5, 1200, 4000, MIG_ACTION_SET_DOWNTIME, 1200},
        {1500, 6, 1200, 5000, MIG_ACTION_GO_ON, 0},
        {1750, 7, 1200, 6000, MIG_ACTION_SET_DOWNTIME, 2000},
        {2000, 8, 1200, 7000, MIG_ACTION_GO_ON, 0},
        {2250, 9, 1200, 8000, MIG_ACTION_GO_ON, 0}, /* the top: nothing left to permit */
        {2500, 11, 1200, 9000, MIG_ACTION_GO_ON, 0},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

static void one_good_pass_starts_the_count_anew(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {500, 2, 1000, 20, MIG_ACTION_GO_ON, 0},
        {750, 3, 500, 30, MIG_ACTION_GO_ON, 0},
        {1000, 4, 500, 40, MIG_ACTION_GO_ON, 0},
        {1250, 5, 500, 50, MIG_ACTION_SET_DOWNTIME, 600},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

static void last_quarter_permits_the_maximum(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {7000, 1, 900, 20, MIG_ACTION_GO_ON, 0},
        {14000, 1, 800, 30, MIG_ACTION_GO_ON, 0},
        {23000, 1, 700, 40, MIG_ACTION_GO_ON, 0},
        {32000, 1, 600, 50, MIG_ACTION_GO_ON, 0},
        {41000, 1, 500, 60, MIG_ACTION_GO_ON, 0},
        {50000, 1, 400, 70, MIG_ACTION_GO_ON, 0},
        {59000, 1, 300, 80, MIG_ACTION_GO_ON, 0},
        {68000, 1, 200, 90, MIG_ACTION_GO_ON, 0},
        {74999, 1, 100, 95, MIG_ACTION_GO_ON, 0},
        {75000, 1, 100, 96, MIG_ACTION_SET_DOWNTIME, 2000},
        {75250, 1, 100, 97, MIG_ACTION_GO_ON, 0},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

static void deadline_aborts_and_stays_so(void **state)
{
    MigLimits soon = limits;
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {999, 1, 1000, 20, MIG_ACTION_SET_DOWNTIME, 2000},
        {1000, 1, 1000, 30, MIG_ACTION_ABORT_LATE, 0},
        {1250, 2, 10, 40, MIG_ACTION_ABORT_LATE, 0},
    };
    soon.deadline_ms = 1000;
    play(&soon, rows, G_N_ELEMENTS(rows));
}

static void no_movement_aborts(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {500, 1, 900, 20, MIG_ACTION_GO_ON, 0},
        {10499, 1, 900, 20, MIG_ACTION_GO_ON, 0},
        {10500, 1, 900, 20, MIG_ACTION_ABORT_STALLED, 0},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

/* The target clears its huge pages before it takes anything. */
static void the_first_byte_may_take_longer(void **state)
{
    static const Row rows[] = {
        {250, 0, 0, 0, MIG_ACTION_SET_DOWNTIME, 300},
        {40000, 0, 0, 0, MIG_ACTION_GO_ON, 0},
        {49999, 1, 1000, 10, MIG_ACTION_GO_ON, 0},
        {59998, 1, 1000, 10, MIG_ACTION_GO_ON, 0},
        {59999, 1, 1000, 10, MIG_ACTION_ABORT_STALLED, 0},
    };
    static const Row never[] = {
        {250, 0, 0, 0, MIG_ACTION_SET_DOWNTIME, 300},
        {49999, 0, 0, 0, MIG_ACTION_GO_ON, 0},
        {50000, 0, 0, 0, MIG_ACTION_ABORT_STALLED, 0},
    };
    MigLimits long_ones = limits;
    MigPolicy policy;

    play(&limits, rows, G_N_ELEMENTS(rows));
    play(&limits, never, G_N_ELEMENTS(never));
    long_ones.deadline_ms = 10 * MIG_BEGIN_MS;
    mig_policy_init(&policy, &long_ones);
    assert_int_equal(mig_policy_patience_ms(&policy), MIG_BEGIN_MS);
}

static void late_movement_is_movement(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 300},
        {10200, 1, 900, 11, MIG_ACTION_GO_ON, 0},
        {20100, 1, 900, 12, MIG_ACTION_GO_ON, 0},
    };
    play(&limits, rows, G_N_ELEMENTS(rows));
}

static void without_numbers_only_the_deadline_counts(void **state)
{
    MigPolicy policy;

    mig_policy_init(&policy, &limits);
    assert_int_equal(mig_policy_step(&policy, NULL, 50000).kind, MIG_ACTION_GO_ON);
    assert_int_equal(mig_policy_step(&policy, NULL, 100000).kind, MIG_ACTION_ABORT_LATE);
}

/* ---- against a guest and a link ---- */

#define MIB ((guint64)1 << 20)
#define STEP_MS 250u

/* A guest of 96 MiB that dirties @dirty_mib a second, of @set_mib in all, and a link of 6 MiB/s. */
typedef struct {
    guint64 dirty_mib, set_mib;
    gboolean has_postcopy;
} Guest;

typedef struct {
    MigActionKind end; /* GO_ON: it switched over */
    guint permitted_ms;
    guint64 paused_ms, took_ms;
    MigStep step;
} Outcome;

/* QEMU as far as it matters: a pass sends what was dirty when it began; it switches over at the end of one when the
 * rest fits into the permitted pause. */
static Outcome migrate(const MigLimits *l, const Guest *guest)
{
    const guint64 speed = 6 * MIB;
    guint64 left = 96 * MIB, pass_ms = 0, sent = 0;
    MigPolicy policy;
    MigSample sample = {.total_bytes = 96 * MIB, .iteration = 1, .bandwidth_bytes_per_s = speed};
    Outcome outcome = {0};

    mig_policy_init(&policy, l);
    for (guint64 at_ms = STEP_MS;; at_ms += STEP_MS) {
        guint64 part = MIN(left, speed * STEP_MS / 1000);

        left -= part;
        sent += part;
        pass_ms += STEP_MS;
        if (left == 0) {
            left = MIN(guest->dirty_mib * MIB * pass_ms / 1000, guest->set_mib * MIB);
            pass_ms = 0;
            sample.iteration++;
            if (outcome.permitted_ms && left * 1000 / speed <= outcome.permitted_ms)
                return (Outcome){MIG_ACTION_GO_ON, outcome.permitted_ms, left * 1000 / speed, at_ms, policy.step};
        }
        sample.remaining_bytes = left;
        sample.processed_bytes = sent;
        MigAction action = mig_policy_step(&policy, &sample, at_ms);
        if (action.kind == MIG_ACTION_POSTCOPY && !guest->has_postcopy)
            mig_policy_refuse_postcopy(&policy);
        else if (action.kind == MIG_ACTION_SET_DOWNTIME)
            outcome.permitted_ms = action.downtime_ms;
        else if (action.kind != MIG_ACTION_GO_ON)
            return (Outcome){action.kind, outcome.permitted_ms, 0, at_ms, policy.step};
    }
}

static const MigLimits gentle = {
    .downtime_start_ms = 300, .downtime_max_ms = 1000, .deadline_ms = 1800000, .stall_ms = 30000, .passes = 5};
static const MigLimits must_finish = {.downtime_start_ms = 300,
    .downtime_max_ms = 2000,
    .deadline_ms = 1800000,
    .stall_ms = 30000,
    .passes = 5,
    .postcopy = TRUE,
    .last_pause_ms = 30000};

static void a_guest_that_never_converges(void **state)
{
    static const Guest busy = {.dirty_mib = 30, .set_mib = 60, .has_postcopy = TRUE};
    static const Guest without = {.dirty_mib = 30, .set_mib = 60};
    Outcome outcome = migrate(&gentle, &busy);

    assert_int_equal(outcome.end, MIG_ACTION_ABORT_BUDGET);
    assert_in_range(outcome.took_ms, 75000, 90000); /* five passes of 16 s */
    assert_int_equal(outcome.permitted_ms, 1000);

    outcome = migrate(&must_finish, &busy);
    assert_int_equal(outcome.end, MIG_ACTION_POSTCOPY);
    assert_int_equal(outcome.step, MIG_STEP_POSTCOPY);
    assert_true(outcome.took_ms < 90000);

    /* 60 MiB are 10 s: not the 30 s that it might have stood still for */
    outcome = migrate(&must_finish, &without);
    assert_int_equal(outcome.end, MIG_ACTION_GO_ON);
    assert_int_equal(outcome.step, MIG_STEP_LONGEST);
    assert_in_range(outcome.paused_ms, 9000, 11000);
    assert_true(outcome.permitted_ms <= 16000);
}

static void a_guest_that_converges_is_not_pushed(void **state)
{
    static const Guest calm = {.dirty_mib = 1, .set_mib = 60, .has_postcopy = TRUE};

    assert_int_equal(migrate(&gentle, &calm).end, MIG_ACTION_GO_ON);
    Outcome outcome = migrate(&must_finish, &calm);
    assert_int_equal(outcome.end, MIG_ACTION_GO_ON);
    assert_int_equal(outcome.permitted_ms, 300);
    assert_int_equal(outcome.step, MIG_STEP_MEMORY);
}

/* Others have the link for ten minutes; then its time and its speed count from there, and the deadline stays. */
static void one_that_crawls_is_not_judged_by_it(void **state)
{
    MigPolicy policy;
    MigSample sample = {.total_bytes = 4ull << 30, .iteration = 1, .remaining_bytes = 3ull << 30};

    mig_policy_init(&policy, &must_finish);
    assert_int_equal(mig_policy_crawl(&policy, &sample, 50).kind, MIG_ACTION_SET_DOWNTIME);
    for (guint64 ms = 1000; ms <= 600000; ms += 1000) {
        sample.processed_bytes = ms / 1000 << 20;
        assert_int_equal(mig_policy_crawl(&policy, &sample, ms).kind, MIG_ACTION_GO_ON);
    }
    mig_policy_copy(&policy, sample.processed_bytes, 600000);
    assert_int_equal(mig_policy_step(&policy, &sample, 0).kind, MIG_ACTION_SET_DOWNTIME);
    sample.processed_bytes += 1000ull << 20;
    assert_int_equal(mig_policy_step(&policy, &sample, 10000).kind, MIG_ACTION_GO_ON);
    assert_int_equal(policy.bytes_per_s, 100 << 20);
    sample.processed_bytes++;
    assert_int_equal(mig_policy_step(&policy, &sample, must_finish.deadline_ms - 600000).kind, MIG_ACTION_ABORT_LATE);
}

static void one_that_crawls_ends_with_its_time(void **state)
{
    MigPolicy policy;
    MigSample sample = {.total_bytes = 100, .iteration = 1, .remaining_bytes = 100, .processed_bytes = 10};

    mig_policy_init(&policy, &gentle);
    assert_int_equal(mig_policy_crawl(&policy, &sample, 0).kind, MIG_ACTION_SET_DOWNTIME);
    assert_int_equal(mig_policy_crawl(&policy, &sample, gentle.stall_ms).kind, MIG_ACTION_ABORT_STALLED);
    assert_int_equal(mig_policy_crawl(&policy, NULL, gentle.deadline_ms).kind, MIG_ACTION_ABORT_LATE);
}

static void postcopy_waits_for_a_slow_target(void **state)
{
    MigLimits hurried = must_finish;
    MigPolicy policy;
    MigSample sample = {0};
    guint64 at_ms = 0;

    hurried.deadline_ms = 30000;
    hurried.spare_ms = 3600000;
    mig_policy_init(&policy, &hurried);
    for (; at_ms < 26000; at_ms += STEP_MS)
        assert_int_not_equal(mig_policy_step(&policy, &sample, at_ms).kind, MIG_ACTION_POSTCOPY);
    sample = (MigSample){.total_bytes = 96 * MIB, .remaining_bytes = 95 * MIB, .processed_bytes = MIB, .iteration = 1};
    for (; at_ms < hurried.deadline_ms; at_ms += STEP_MS)
        mig_policy_step(&policy, &sample, at_ms);
    assert_int_equal(policy.step, MIG_STEP_POSTCOPY);
}

static void there_is_no_abort_in_postcopy(void **state)
{
    MigPolicy policy;
    MigSample sample = {.total_bytes = 100, .iteration = 1, .remaining_bytes = 100, .processed_bytes = 10};

    mig_policy_init(&policy, &must_finish);
    policy.step = MIG_STEP_POSTCOPY;
    assert_int_equal(mig_policy_step(&policy, &sample, 10 * must_finish.deadline_ms).kind, MIG_ACTION_GO_ON);
}

static void a_brief_pause_does_while_passes_shrink(void **state)
{
    static const Row rows[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 75},
        {5000, 2, 500, 1000, MIG_ACTION_GO_ON, 0},
        {5250, 3, 200, 1500, MIG_ACTION_GO_ON, 0},
        {5500, 4, 200, 1700, MIG_ACTION_SET_DOWNTIME, 300},
        {5750, 5, 200, 1900, MIG_ACTION_SET_DOWNTIME, 600}, /* no later than without it */
    };
    static const Row late[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, 75},
        {50000, 1, 500, 500, MIG_ACTION_SET_DOWNTIME, 300},
    };
    MigLimits brief = limits;

    brief.brief = MIG_BRIEF_WHILE_SHRINKING;
    assert_int_equal(mig_policy_first_ms(&brief), 75);
    play(&brief, rows, G_N_ELEMENTS(rows));
    play(&brief, late, G_N_ELEMENTS(late));
    brief.downtime_start_ms = 2;
    assert_int_equal(mig_policy_first_ms(&brief), 1); /* 0 means something else to QEMU */
}

static void a_brief_pause_at_first_alone(void **state)
{
    static const Row slow[] = {
        {250, 0, 0, 0, MIG_ACTION_SET_DOWNTIME, MIG_DOWNTIME_ONE_PASS},
        {2000, 0, 0, 0, MIG_ACTION_GO_ON, 0}, /* its target is being started */
        {2250, 1, 1000, 10, MIG_ACTION_GO_ON, 0},
        {2450, 1, 980, 30, MIG_ACTION_GO_ON, 0},
        {2500, 1, 970, 40, MIG_ACTION_SET_DOWNTIME, 75}, /* it might have written more than fits into 300 ms */
        {2750, 1, 950, 60, MIG_ACTION_GO_ON, 0},
        {3250, 1, 900, 100, MIG_ACTION_GO_ON, 0},
        {9000, 2, 100, 1000, MIG_ACTION_SET_DOWNTIME, 300},
    };
    static const Row busy[] = {
        {250, 1, 1000, 10, MIG_ACTION_SET_DOWNTIME, MIG_DOWNTIME_ONE_PASS},
        {300, 2, 100, 1000, MIG_ACTION_SET_DOWNTIME, 300},
    };
    MigLimits brief = limits;

    brief.brief = MIG_BRIEF_AT_FIRST;
    play(&brief, slow, G_N_ELEMENTS(slow));
    play(&brief, busy, G_N_ELEMENTS(busy));
}

/* ---- long ones ---- */

#define MINUTE_MS ((guint64)60000)
#define DAY_MS (24 * 60 * MINUTE_MS)

static const MigLimits adapting = {
    .downtime_start_ms = 300, .downtime_max_ms = 4000, .deadline_ms = DAY_MS, .adapts = TRUE, .stall_ms = 30000};

/* A sample each second from @from_ms on, in which @gain less is left. Returns: when it was aborted; 0: it was not. */
static guint64 copy_disks(MigPolicy *policy, MigSample *sample, guint64 from_ms, guint64 to_ms, guint64 gain)
{
    for (guint64 ms = from_ms; ms < to_ms; ms += 1000) {
        sample->processed_bytes += 100 * MIB;
        sample->remaining_bytes -= gain;
        if (mig_policy_step(policy, sample, ms).kind == MIG_ACTION_ABORT_LATE)
            return ms;
    }
    return 0;
}

static void disks_have_time_while_their_copy_gets_further(void **state)
{
    MigPolicy policy;
    MigSample sample = {.total_bytes = 2ull << 40, .remaining_bytes = 2ull << 40};

    mig_policy_init(&policy, &adapting);
    assert_int_equal(copy_disks(&policy, &sample, 1000, 300 * MINUTE_MS + 1, 100 * MIB), 0);
    assert_int_equal(policy.downtime_ms, 300); /* five hours are not late */
    assert_int_equal(copy_disks(&policy, &sample, 300 * MINUTE_MS + 1000, DAY_MS, 0), 330 * MINUTE_MS);
}

static void a_silent_libvirt_earns_no_time(void **state)
{
    MigPolicy policy;
    MigSample sample = {.iteration = 1, .remaining_bytes = 1ull << 40, .processed_bytes = 1};

    mig_policy_init(&policy, &adapting);
    mig_policy_step(&policy, &sample, 250);
    assert_int_equal(mig_policy_step(&policy, NULL, MIG_DEADLINE_MIN_MS - 1).kind, MIG_ACTION_GO_ON);
    assert_int_equal(mig_policy_step(&policy, NULL, MIG_DEADLINE_MIN_MS).kind, MIG_ACTION_ABORT_LATE);
}

static void one_that_is_stuck_is_not_watched_for_a_day(void **state)
{
    MigPolicy policy;
    MigSample sample = {.iteration = 3, .remaining_bytes = 100, .processed_bytes = 10};

    mig_policy_init(&policy, &adapting);
    assert_false(mig_policy_is_stuck(&policy, DAY_MS));
    mig_policy_abort(&policy, 5000);
    mig_policy_abort(&policy, 9000);
    assert_false(mig_policy_is_stuck(&policy, 4999 + MIG_STUCK_MS));
    assert_true(mig_policy_is_stuck(&policy, 5000 + MIG_STUCK_MS));

    mig_policy_init(&policy, &adapting);
    policy.step = MIG_STEP_POSTCOPY;
    mig_policy_step(&policy, &sample, 60 * MINUTE_MS);
    mig_policy_step(&policy, &sample, 65 * MINUTE_MS);
    assert_false(mig_policy_is_stuck(&policy, 60 * MINUTE_MS + MIG_STUCK_MS - 1));
    assert_true(mig_policy_is_stuck(&policy, 60 * MINUTE_MS + MIG_STUCK_MS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(disks_have_time_while_their_copy_gets_further),
        cmocka_unit_test(a_silent_libvirt_earns_no_time),
        cmocka_unit_test(one_that_is_stuck_is_not_watched_for_a_day),
        cmocka_unit_test(a_brief_pause_does_while_passes_shrink),
        cmocka_unit_test(a_brief_pause_at_first_alone),
        cmocka_unit_test(a_guest_that_never_converges),
        cmocka_unit_test(a_guest_that_converges_is_not_pushed),
        cmocka_unit_test(one_that_crawls_is_not_judged_by_it),
        cmocka_unit_test(one_that_crawls_ends_with_its_time),
        cmocka_unit_test(postcopy_waits_for_a_slow_target),
        cmocka_unit_test(there_is_no_abort_in_postcopy),
        cmocka_unit_test(converging_is_left_alone),
        cmocka_unit_test(flat_passes_climb_the_ladder_to_its_top),
        cmocka_unit_test(one_good_pass_starts_the_count_anew),
        cmocka_unit_test(last_quarter_permits_the_maximum),
        cmocka_unit_test(deadline_aborts_and_stays_so),
        cmocka_unit_test(no_movement_aborts),
        cmocka_unit_test(the_first_byte_may_take_longer),
        cmocka_unit_test(late_movement_is_movement),
        cmocka_unit_test(without_numbers_only_the_deadline_counts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
