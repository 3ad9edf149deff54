/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_stream.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static MigSample sample(guint64 total_gib, guint iteration, guint64 sent_gib, guint64 left_gib)
{
    return (MigSample){.total_bytes = total_gib << 30U,
        .iteration = iteration,
        .memory_sent_bytes = sent_gib << 30U,
        .memory_left_bytes = left_gib << 30U};
}

static void the_first_pass_counts_only_what_was_sent(void **state)
{
    const MigSample mostly_empty = sample(256, 1, 10, 200);
    const MigSample full = sample(256, 1, 57, 199);

    assert_false(mig_stream_is_spent(&mostly_empty, FALSE));
    assert_true(mig_stream_is_spent(&full, FALSE));
}

static void later_passes_count_what_is_left(void **state)
{
    const MigSample calm = sample(64, 2, 50, 1);
    const MigSample busy = sample(12, 5, 50, 10);

    assert_false(mig_stream_is_spent(&calm, FALSE));
    assert_true(mig_stream_is_spent(&busy, FALSE));
}

static void postcopy_needs_room_for_all_of_the_memory(void **state)
{
    const MigSample early = sample(12, 4, 44, 1);
    const MigSample late = sample(12, 5, 45, 1);

    assert_false(mig_stream_is_spent(&early, TRUE));
    assert_true(mig_stream_is_spent(&late, TRUE));
    assert_false(mig_stream_is_spent(&late, FALSE));
}

static void disks_have_their_own_connection(void **state)
{
    MigSample copying = sample(1000, 2, 4, 1);

    copying.processed_bytes = copying.remaining_bytes = copying.total_bytes / 2;
    assert_false(mig_stream_is_spent(&copying, FALSE));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_pass_counts_only_what_was_sent),
        cmocka_unit_test(later_passes_count_what_is_left),
        cmocka_unit_test(postcopy_needs_room_for_all_of_the_memory),
        cmocka_unit_test(disks_have_their_own_connection),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
