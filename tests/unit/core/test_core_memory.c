/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_memory.h"

#include "tests/unit/support/core_fixture.h"

static HaMemory *memory_new(void)
{
    HaSettings settings;
    ha_settings_init(&settings);
    return ha_memory_new(&settings);
}

static gboolean learn(HaMemory *memory, guint64 id, HaNoteKind kind, const char *vm, const char *to, gint64 now_ms)
{
    HaNote *note = ha_note_new(kind);
    note->id = id;
    note->vm = g_strdup(vm);
    note->node = g_strdup("node1");
    note->to = g_strdup(to);
    note->text = g_strdup("why");
    gboolean new = ha_memory_learn(memory, note, now_ms);
    ha_note_free(note);
    return new;
}

static void the_delay_doubles_up_to_a_limit(void **state)
{
    static const gint64 delays_ms[] = {10000, 20000, 40000, 80000, 160000, 320000, 320000};
    HaMemory *memory = memory_new();
    for (guint i = 0; i < G_N_ELEMENTS(delays_ms); i++) {
        assert_true(learn(memory, i + 1, HA_NOTE_MOVE_FAILED, "vm1", "node2", 1000));
        const HaAttempts *attempts = ha_memory_attempts(memory, "vm1");
        assert_int_equal(attempts->attempts, i + 1);
        assert_int_equal(attempts->retry_at_ms, 1000 + delays_ms[i]);
        assert_int_equal(attempts->tried->len, 1); /* a node is remembered once */
        assert_string_equal(attempts->last_error, "why");
    }
    assert_null(ha_memory_attempts(memory, "vm2"));
    ha_memory_free(memory);
}

static void a_note_counts_once(void **state)
{
    HaMemory *memory = memory_new();
    assert_true(learn(memory, 5, HA_NOTE_MOVE_FAILED, "vm1", "node2", 0));
    assert_false(learn(memory, 5, HA_NOTE_MOVE_FAILED, "vm1", "node2", 0));
    assert_false(learn(memory, 4, HA_NOTE_MOVE_FAILED, "vm1", "node2", 0)); /* repeated for somebody else */
    assert_int_equal(ha_memory_attempts(memory, "vm1")->attempts, 1);
    assert_true(learn(memory, 2ull << 32, HA_NOTE_MOVE_FAILED, "vm1", "node3", 0)); /* the next leader's */
    assert_int_equal(ha_memory_attempts(memory, "vm1")->attempts, 2);
    assert_int_equal(ha_memory_attempts(memory, "vm1")->tried->len, 2);
    assert_int_equal(ha_memory_notes(memory)->len, 2);
    ha_memory_free(memory);
}

static void some_notes_forget(void **state)
{
    static const struct {
        HaNoteKind kind;
        const char *vm;
        gboolean forgets_vm1, forgets_vm2;
    } rows[] = {
        {HA_NOTE_MOVE_LANDED, "vm1", TRUE, FALSE},
        {HA_NOTE_VM_REMOVED, "vm1", TRUE, FALSE},
        {HA_NOTE_DRAIN_BEGUN, NULL, TRUE, TRUE},
        {HA_NOTE_RETURN_BEGUN, NULL, TRUE, TRUE},
        {HA_NOTE_DRAIN_CANCELLED, NULL, TRUE, TRUE},
        {HA_NOTE_MOVE_CANCELLED, "vm1", FALSE, FALSE},
        {HA_NOTE_MOVE_BEGUN, "vm1", FALSE, FALSE},
        {HA_NOTE_LEADER, NULL, FALSE, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaMemory *memory = memory_new();
        learn(memory, 1, HA_NOTE_MOVE_FAILED, "vm1", "node2", 0);
        learn(memory, 2, HA_NOTE_MOVE_FAILED, "vm2", "node2", 0);
        learn(memory, 3, rows[i].kind, rows[i].vm, "node2", 0);
        assert_int_equal(ha_memory_attempts(memory, "vm1") == NULL, rows[i].forgets_vm1);
        assert_int_equal(ha_memory_attempts(memory, "vm2") == NULL, rows[i].forgets_vm2);
        assert_int_equal(g_hash_table_contains(ha_memory_tried(memory), "vm1"), !rows[i].forgets_vm1);
        ha_memory_free(memory);
    }
}

/* Or two hosts whose VMs can't leave take turns for ever. */
static void an_evacuation_has_only_its_own_vms_tried_afresh(void **state)
{
    HaMemory *memory = memory_new();
    for (guint i = 1; i <= 2; i++) {
        HaNote *failed = ha_note_new(HA_NOTE_MOVE_FAILED);
        failed->id = i;
        failed->vm = g_strdup_printf("vm%u", i);
        failed->from = g_strdup_printf("node%u", i);
        assert_true(ha_memory_learn(memory, failed, 0));
        ha_note_free(failed);
    }
    learn(memory, 3, HA_NOTE_EVACUATION_BEGUN, NULL, NULL, 0); /* of node1 */
    assert_null(ha_memory_attempts(memory, "vm1"));
    assert_int_equal(ha_memory_attempts(memory, "vm2")->attempts, 1);
    ha_memory_free(memory);
}

static void an_admin_who_asks_anew_is_not_kept_waiting(void **state)
{
    HaMemory *memory = memory_new();
    learn(memory, 1, HA_NOTE_MOVE_FAILED, "vm1", "node2", 0);
    ha_memory_forget(memory, "vm1");
    ha_memory_forget(memory, "vm1");
    ha_memory_forget(memory, "never heard of");
    assert_null(ha_memory_attempts(memory, "vm1"));
    assert_int_equal(ha_memory_next_retry(memory, 0), G_MAXINT64);
    ha_memory_free(memory);
}

static void the_next_retry_is_the_earliest_that_lies_ahead(void **state)
{
    HaMemory *memory = memory_new();
    learn(memory, 1, HA_NOTE_MOVE_FAILED, "vm1", "node2", 5000);
    learn(memory, 2, HA_NOTE_MOVE_FAILED, "vm2", "node2", 1000);
    assert_int_equal(ha_memory_next_retry(memory, 0), 11000);
    assert_int_equal(ha_memory_next_retry(memory, 11000), 15000);
    assert_int_equal(ha_memory_next_retry(memory, 15000), G_MAXINT64);
    ha_memory_free(memory);
}

static void a_move_is_begun_until_its_end(void **state)
{
    static const HaNoteKind ends[] = {
        HA_NOTE_MOVE_LANDED, HA_NOTE_MOVE_FAILED, HA_NOTE_MOVE_LOST, HA_NOTE_MOVE_CANCELLED, HA_NOTE_VM_REMOVED};
    HaMemory *memory = memory_new();
    guint64 id = 1;
    for (gsize i = 0; i < G_N_ELEMENTS(ends); i++) {
        assert_null(ha_memory_begun(memory, "vm1"));
        learn(memory, id++, HA_NOTE_MOVE_BEGUN, "vm1", "node2", 0);
        assert_string_equal(ha_memory_begun(memory, "vm1")->to, "node2");
        learn(memory, id++, ends[i], "vm1", "node2", 0);
    }
    assert_null(ha_memory_begun(memory, "vm1"));
    ha_memory_free(memory);
}

static void the_past_is_bounded(void **state)
{
    HaMemory *memory = memory_new();
    for (guint i = 1; i <= 3 * HA_EVENTS_KEPT; i++)
        learn(memory, i, i == HA_EVENTS_KEPT ? HA_NOTE_DRAIN_DONE : HA_NOTE_VM_STATE, "vm1", NULL, 0);
    const GPtrArray *notes = ha_memory_notes(memory);
    assert_int_equal(notes->len, HA_EVENTS_KEPT);
    assert_int_equal(((HaNote *)notes->pdata[0])->id, HA_EVENTS_KEPT); /* the last word on the drain */
    assert_int_equal(((HaNote *)notes->pdata[1])->id, 2 * HA_EVENTS_KEPT + 2);
    learn(memory, 9999, HA_NOTE_DRAIN_PARTIAL, NULL, NULL, 0);
    assert_int_equal(
        ha_memory_last_of_node(memory, "node1", HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE)->kind, HA_NOTE_DRAIN_PARTIAL);
    learn(memory, 10000, HA_NOTE_VM_STATE, "vm1", NULL, 0);
    assert_null(ha_memory_last_of_node(memory, "node1", HA_NOTE_DRAIN_DONE, HA_NOTE_DRAIN_DONE));
    assert_null(ha_memory_last_of_node(memory, "node2", HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE));
    ha_memory_free(memory);
}

/* 254 VMs, and a day of other events after that. */
static void a_large_failover_is_kept_whole(void **state)
{
    HaMemory *memory = memory_new();
    guint64 id = 1;
    learn(memory, id++, HA_NOTE_FAILOVER_BEGUN, NULL, NULL, 0);
    for (guint i = 0; i < 254; i++)
        learn(memory, id++, HA_NOTE_VM_RECOVERED, "vm1", NULL, 0);
    learn(memory, id++, HA_NOTE_FAILOVER_DONE, NULL, NULL, 0);
    for (guint i = 0; i < 2 * HA_EVENTS_KEPT; i++)
        learn(memory, id++, HA_NOTE_VM_STATE, "vm1", NULL, 0);
    const GPtrArray *notes = ha_memory_notes(memory);
    assert_int_equal(((HaNote *)notes->pdata[0])->kind, HA_NOTE_FAILOVER_BEGUN);
    assert_int_equal(((HaNote *)notes->pdata[255])->kind, HA_NOTE_FAILOVER_DONE);
    ha_memory_free(memory);
}

/* More than there is room for: its beginning and its end stay. */
static void a_huge_failover_keeps_its_frame(void **state)
{
    HaMemory *memory = memory_new();
    guint64 id = 1;
    learn(memory, id++, HA_NOTE_FAILOVER_BEGUN, NULL, NULL, 0);
    for (guint i = 0; i < 2 * HA_EVENTS_KEPT; i++)
        learn(memory, id++, HA_NOTE_VM_RECOVERED, "vm1", NULL, 0);
    learn(memory, id++, HA_NOTE_FAILOVER_DONE, NULL, NULL, 0);
    const GPtrArray *notes = ha_memory_notes(memory);
    assert_int_equal(((HaNote *)notes->pdata[0])->kind, HA_NOTE_FAILOVER_BEGUN);
    assert_int_equal(((HaNote *)notes->pdata[notes->len - 1])->kind, HA_NOTE_FAILOVER_DONE);
    ha_memory_free(memory);
}

/* Its end may have been said among them. */
static void what_had_begun_before_missed_notes_is_not_known_to_go_on(void **state)
{
    static const struct {
        guint64 id;
        gboolean missed;
    } table[] = {{4, FALSE}, {5, TRUE}, {(1ull << 32) + 1, FALSE}, {(1ull << 32) + 2, TRUE}};
    for (guint i = 0; i < G_N_ELEMENTS(table); i++) {
        HaMemory *memory = memory_new();
        learn(memory, 3, HA_NOTE_MOVE_BEGUN, "vm1", "node2", 0);
        learn(memory, table[i].id, HA_NOTE_VM_STATE, "vm2", NULL, 0);
        assert_int_equal(ha_memory_begun(memory, "vm1") == NULL, table[i].missed);
        ha_memory_free(memory);
    }
}

static void a_repetition_that_breaks_off_is_a_gap(void **state)
{
    for (guint64 last = 3; last <= 4; last++) {
        HaMemory *memory = memory_new();
        HaNote *begun = ha_note_new(HA_NOTE_MOVE_BEGUN);
        begun->id = 3;
        begun->repeated_to = last;
        begun->vm = g_strdup("vm1");
        assert_true(ha_memory_learn(memory, begun, 0));
        learn(memory, (1ull << 32) + 1, HA_NOTE_LEADER, NULL, NULL, 0);
        assert_int_equal(ha_memory_begun(memory, "vm1") != NULL, last == 3);
        ha_note_free(begun);
        ha_memory_free(memory);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_delay_doubles_up_to_a_limit),
        cmocka_unit_test(a_note_counts_once),
        cmocka_unit_test(some_notes_forget),
        cmocka_unit_test(an_evacuation_has_only_its_own_vms_tried_afresh),
        cmocka_unit_test(an_admin_who_asks_anew_is_not_kept_waiting),
        cmocka_unit_test(the_next_retry_is_the_earliest_that_lies_ahead),
        cmocka_unit_test(a_move_is_begun_until_its_end),
        cmocka_unit_test(what_had_begun_before_missed_notes_is_not_known_to_go_on),
        cmocka_unit_test(a_repetition_that_breaks_off_is_a_gap),
        cmocka_unit_test(the_past_is_bounded),
        cmocka_unit_test(a_large_failover_is_kept_whole),
        cmocka_unit_test(a_huge_failover_keeps_its_frame),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
