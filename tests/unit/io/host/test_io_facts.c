/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/io/host/io_facts.h"
#include "tests/unit/support/io_loop.h"

static IoFacts *facts;
static GMutex gate; /* held: the look hangs */
static int seen;    /* atomic: how often it has looked */

static void look_quick(GPtrArray *found)
{
    g_atomic_int_inc(&seen);
    g_ptr_array_add(found, ha_fact_new("b", "one", NULL, 1));
    g_ptr_array_add(found, ha_fact_new("a", "two", "text", 2));
}

static void look_slow(GPtrArray *found)
{
    g_mutex_lock(&gate);
    g_mutex_unlock(&gate);
    g_ptr_array_add(found, ha_fact_new("slow", NULL, NULL, 7));
}

static const IoFactsLook looks[] = {{"quick", 1, look_quick}, {"slow", 1, look_slow}};

static void on_changed(gpointer data)
{
    (*(guint *)data)++;
}

static gboolean has(const char *id, const char *subject)
{
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    io_facts_fill(facts, report);
    ha_report_sort(report);
    return ha_facts_find(report->facts, id, subject) != NULL;
}

static gboolean says_that_it_hangs(void)
{
    return has("look", "slow");
}

static gboolean has_looked_after_all(void)
{
    return has("slow", "") && !has("look", "slow");
}

static gboolean has_looked_again(void)
{
    return g_atomic_int_get(&seen) > 2;
}

/* One that hangs holds up nobody else, is told meanwhile, and looks again when it is free. */
static void each_look_is_for_itself(void **state G_GNUC_UNUSED)
{
    guint changes = 0;
    g_mutex_lock(&gate);
    facts = io_facts_new(looks, G_N_ELEMENTS(looks), 200, on_changed, &changes);
    assert_true(io_loop_until(says_that_it_hangs, 20000));
    assert_true(io_loop_until(has_looked_again, 20000));
    assert_true(has("a", "two") && has("b", "one"));
    assert_int_equal(changes, 2); /* what stays the same is no news */
    g_mutex_unlock(&gate);
    assert_true(io_loop_until(has_looked_after_all, 20000));
    io_facts_free(facts);
}

static void a_late_check_does_not_count_as_hanging_for_its_whole_period(void **state G_GNUC_UNUSED)
{
    static const IoFactsLook hourly[] = {{"slow", 3600, look_slow}};
    g_mutex_lock(&gate);
    facts = io_facts_new(hourly, 1, 200, NULL, NULL);
    assert_true(io_loop_until(says_that_it_hangs, 20000));
    g_mutex_unlock(&gate);
    assert_true(io_loop_until(has_looked_after_all, 20000));
    io_facts_free(facts);
}

static void a_change_during_a_check_repeats_it(void **state G_GNUC_UNUSED)
{
    static const IoFactsLook hourly[] = {{"quick", 3600, look_quick}};
    g_atomic_int_set(&seen, 1);
    facts = io_facts_new(hourly, 1, 600000, NULL, NULL);
    io_facts_again(facts, "quick"); /* the first run cannot end before the main loop runs */
    assert_true(io_loop_until(has_looked_again, 20000));
    io_facts_free(facts);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_look_is_for_itself),
        cmocka_unit_test(a_late_check_does_not_count_as_hanging_for_its_whole_period),
        cmocka_unit_test(a_change_during_a_check_repeats_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
