/* SPDX-License-Identifier: GPL-2.0-or-later */
/* After a power cut of all hosts the events begin with it; the disk's events are learnt, and another cluster's are not.
 */
#include <string.h>

#include "agent/core/rules/ha_all_off.h"
#include "tests/unit/support/core_bench.h"

/* node@i booted so long ago. */
static void booted(const Bench *bench, const char *node, gint64 ago_s)
{
    HaReport *report = (HaReport *)ha_view_report(bench->core->view, node);
    g_ptr_array_set_size(report->facts, 0);
    g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, bench->now_ms / 1000 - ago_s));
}

static guint told(gint64 node3_ago_s, gint64 recalled_ago_s)
{
    Bench bench = bench_leading();
    booted(&bench, "node1", 50);
    booted(&bench, "node2", 40);
    booted(&bench, "node3", node3_ago_s);
    bench.core->recalled_s = bench.now_ms / 1000 - recalled_ago_s;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    guint n = notes_of(&bench, HA_NOTE_NODE_STATE);
    if (n) {
        const GPtrArray *notes = ha_core_notes(bench.core);
        g_autofree char *sentence = ha_note_sentence(notes->pdata[notes->len - 1]);
        assert_ptr_equal(strstr(sentence, "all hosts (node1, node2, node3) were down at the same time"), sentence);
    }
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    n += notes_of(&bench, HA_NOTE_NODE_STATE);
    bench_free(&bench);
    return n;
}

static void a_power_cut_of_all_is_told_once(void **state G_GNUC_UNUSED)
{
    assert_int_equal(told(45, 100), 1);
    assert_int_equal(told(5000, 100), 0); /* that one ran on */
    assert_int_equal(told(45, 20), 0);    /* only their hactlds were started anew */
}

/* Hosts that are rebooted in turn: who follows a leader that was there would say so when its own turn comes. */
static void a_host_that_came_back_to_a_leader_says_nothing_later(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    HaNote *note = ha_note_new(HA_NOTE_LEADER);
    note->id = (99ull << 32) + 1;
    note->node = g_strdup("node2");
    bench.core->recalled_s = bench.now_ms / 1000 - 100;
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
    assert_false(ha_core_is_leader(bench.core));
    assert_int_equal(bench.core->recalled_s, 0);
    bench_free(&bench);
}

static HaNote *note_new(guint64 term, guint32 n, gint64 time_s)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->id = (term << 32) + n;
    note->time_s = time_s;
    note->vm = g_strdup("vm1");
    return note;
}

/* A cluster that was made anew counts its events from the beginning. */
static void only_this_clusters_events_are_learnt(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_autoptr(HaCore) core = ha_core_new(&bench.core->settings, "node1", 1);
    HaConfig *config = ha_config_new();
    config->term = 3;
    ha_core_step(
        core, &(HaEvent){.kind = HA_EVENT_CONFIG, .now_ms = 1000, .now_s = 1, .config = config}, bench.effects);
    g_ptr_array_add(notes, note_new(2, 900, 100));
    g_ptr_array_add(notes, note_new(1, 1, 200));
    g_ptr_array_add(notes, note_new(3, 1, 300));
    ha_core_recall(core, notes);
    assert_int_equal(ha_core_notes(core)->len, 2);
    assert_int_equal(core->recalled_s, 300);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_power_cut_of_all_is_told_once),
        cmocka_unit_test(a_host_that_came_back_to_a_leader_says_nothing_later),
        cmocka_unit_test(only_this_clusters_events_are_learnt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
