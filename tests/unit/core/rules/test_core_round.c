/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Balancing by the leader: when it acts, when it holds its hands still, and that it does what the plan said. */
#include "agent/core/entry/ha_explain.h"
#include "agent/core/entry/ha_explain_move.h"

#include <string.h>

#include "tests/unit/support/core_bench.h"

static void busy(Bench *bench, const char *node, const char *vm, guint32 cpu_permille)
{
    ((HaReportVm *)ha_report_find_vm(fixture_report(bench->world, node), vm))->cpu_permille = cpu_permille;
}

static void reports(Bench *bench)
{
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        give_report(bench, name);
    }
}

/* node1, of 8 cores, carries two VMs that take 5.5 of them; the others are idle. */
static Bench lopsided(void)
{
    Bench bench = bench_leading();
    busy(&bench, "node1", "vm1", 3000);
    busy(&bench, "node1", "vm2", 2500);
    bench.world->config->allow_unfenced = TRUE;
    give_config(&bench);
    bench.now_ms += 400000; /* what was said before is forgotten */
    reports(&bench);
    return bench;
}

/* Time passes, in steps of 5 s, until a change is asked for. Returns: seconds, or @max_s. */
static guint until_change(Bench *bench, guint max_s)
{
    for (guint s = 0; s < max_s; s += 5) {
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            give_report(bench, name);
            if (effect(bench, HA_EFFECT_CHANGE))
                return s;
        }
        bench->now_ms += 5000;
    }
    return max_s;
}

static void it_acts_when_it_lasted_and_not_before(void **state)
{
    Bench bench = lopsided();
    guint s = until_change(&bench, 1000);
    assert_in_range(s, 270, 345);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    assert_int_equal(change->changes->len, 1);
    const HaChange *pin = change->changes->pdata[0];
    assert_int_equal(pin->kind, HA_CHANGE_PIN_SET);
    assert_non_null(strstr(pin->value, "balance"));
    assert_non_null(strstr(pin->value, "by=hactl"));
    assert_int_equal(notes_of(&bench, HA_NOTE_BALANCE), 1);
    bench_free(&bench);
}

static void without_fencing_or_when_off_it_does_nothing(void **state)
{
    Bench bench = lopsided();
    bench.world->config->allow_unfenced = FALSE;
    give_config(&bench);
    assert_int_equal(until_change(&bench, 900), 900);
    bench.world->config->allow_unfenced = TRUE;
    ha_config_add_setting(bench.world->config->properties, "hactl-balance-level", "off");
    give_config(&bench);
    assert_int_equal(until_change(&bench, 900), 900);
    bench_free(&bench);
}

static void memory_is_evened_out_only_where_that_is_set(void **state)
{
    static const struct {
        const char *name, *value;
        gboolean even, moves;
    } rows[] = {
        {"hactl-balance-level", "aggressive", FALSE, FALSE},
        {"hactl-balance-level", "moderate", TRUE, TRUE},
        {"hactl-balance-level", "off", TRUE, FALSE},
        {"hactl-balance-quiet", "00:00-06:00", TRUE, FALSE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        bench.world->config->allow_unfenced = TRUE;
        ha_config_add_setting(bench.world->config->properties, rows[i].name, rows[i].value);
        if (rows[i].even)
            ha_config_add_setting(bench.world->config->properties, "hactl-balance-memory", "even");
        give_config(&bench);
        assert_int_equal(until_change(&bench, 900) < 900, rows[i].moves);
        if (!rows[i].moves)
            ask(&bench, HA_REQUEST_EVEN_MEMORY, NULL, NULL);
        assert_int_equal(effect(&bench, HA_EFFECT_CHANGE)->changes->len, 1);
        bench_free(&bench);
    }
}

static void during_a_drain_it_waits(void **state)
{
    Bench bench = lopsided();
    HaConfigNode *node = fixture_node(bench.world, "node3"); /* empty, and its standby is not set: it goes on */
    node->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    for (guint s = 0; s < 900; s += 5) {
        reports(&bench);
        assert_int_equal(notes_of(&bench, HA_NOTE_BALANCE), 0);
        bench.now_ms += 5000;
    }
    bench_free(&bench);
}

static void while_a_node_is_lost_an_admin_is_refused(void **state)
{
    Bench bench = lopsided();
    fixture_node(bench.world, "node3")->state = HA_NODE_UNCLEAN;
    give_config(&bench);
    ask(&bench, HA_REQUEST_BALANCE, NULL, NULL);
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "node3: the host is lost and is waiting to be fenced"));
    bench_free(&bench);
}

/* node2 would be as good as node3, and comes first by its name. */
static void it_leaves_a_site_only_if_nothing_helps_inside(void **state)
{
    Bench bench = lopsided();
    fixture_sites(bench.world, "aba");
    give_config(&bench);
    g_autoptr(HaPlan) inside = ha_core_plan_balance(bench.core);
    assert_string_equal(((const HaPlanMove *)inside->moves->pdata[0])->to, "node3");
    fixture_sites(bench.world, "abb");
    give_config(&bench);
    g_autoptr(HaPlan) across = ha_core_plan_balance(bench.core);
    assert_int_equal(across->moves->len, 1);
    assert_non_null(strstr(((const HaPlanMove *)across->moves->pdata[0])->detail, "from site a to site b"));
    bench_free(&bench);
}

static void what_was_planned_is_what_is_done(void **state)
{
    Bench bench = lopsided();
    g_autoptr(HaPlan) plan = ha_core_plan_balance(bench.core);
    assert_int_equal(plan->moves->len, 1);
    const HaPlanMove *move = plan->moves->pdata[0];
    assert_string_equal(move->from, "node1");
    assert_int_equal(move->reason, HA_REASON_BALANCE);
    assert_int_equal(move->candidates->len, 3);
    assert_non_null(strstr(plan->why, "%"));
    assert_non_null(strstr(move->detail, "CPU of node1"));
    ask(&bench, HA_REQUEST_BALANCE, NULL, NULL);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(change);
    const HaChange *pin = change->changes->pdata[0];
    assert_string_equal(pin->vm, move->vm);
    assert_string_equal(pin->node, move->to);
    assert_non_null(strstr(pin->value, "by=root@node1"));
    bench_free(&bench);
}

static void level_load_is_answered_with_its_numbers(void **state)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_BALANCE, NULL, NULL);
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_OK);
    assert_non_null(strstr(answer->text, "0.0 %"));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* ---- why ---- */

static gboolean any_line(const GPtrArray *lines, const char *text)
{
    for (guint i = 0; i < lines->len; i++)
        if (strstr(lines->pdata[i], text))
            return TRUE;
    return FALSE;
}

static void everything_can_be_explained(void **state)
{
    Bench bench = lopsided();
    g_autoptr(GPtrArray) vm = ha_explain(bench.core, "vm1", NULL);
    assert_non_null(strstr(vm->pdata[0], "vm1 is on node1 (running), with 512 MiB"));
    assert_non_null(strstr(vm->pdata[0], "300.0 %"));
    assert_true(any_line(vm, "node2: can run the VM: memory"));
    g_autoptr(GPtrArray) here = ha_explain(bench.core, "vm1", "node1");
    assert_non_null(strstr(here->pdata[0], "vm1 is on node1"));
    g_autoptr(GPtrArray) there = ha_explain(bench.core, "vm1", "node3");
    assert_non_null(strstr(there->pdata[0], "nothing prevents vm1 from running on node3"));
    fixture_node(bench.world, "node3")->standby = TRUE;
    give_config(&bench);
    g_autoptr(GPtrArray) not_there = ha_explain(bench.core, "vm1", "node3");
    assert_non_null(strstr(not_there->pdata[0], "vm1 cannot run on node3: the host is in standby"));
    g_autoptr(GPtrArray) node = ha_explain(bench.core, NULL, "node1");
    assert_true(any_line(node, "2 managed VMs are running on the host; 1024 of 16384 MiB are in use"));
    assert_true(any_line(node, "balance: "));
    assert_null(ha_explain(bench.core, "vm9", NULL));
    assert_null(ha_explain(bench.core, NULL, "node9"));
    assert_null(ha_explain(bench.core, "vm1", "node9"));
    bench_free(&bench);
}

static void a_rule_that_waits_is_named(void **state)
{
    Bench bench = lopsided();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    HaConfigVm *first = (HaConfigVm *)ha_config_find_vm(bench.world->config, "vm1");
    first->pin = g_strdup("node2");
    ((HaConfigPlace *)first->places->pdata[0])->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    g_autoptr(GPtrArray) other = ha_explain(bench.core, "vm2", NULL);
    assert_true(any_line(other, "the leader's rule drain has a pending action for the VM, and is waiting "
                                "until the migrations in progress have finished"));
    g_autoptr(GPtrArray) itself = ha_explain(bench.core, "vm1", NULL);
    assert_false(any_line(itself, "the leader's rule drain"));
    bench_free(&bench);
}

/* As 'hactl explain VM' and 'hactl migrate' say it. */
static void a_hard_rule_forbids_a_node(void **state)
{
    Bench bench = lopsided();
    HaGroup *group = ha_group_new("web");
    group->only_on_strength = HA_RULE_HARD;
    g_ptr_array_add(group->only_on, g_strdup("node1"));
    g_ptr_array_add(bench.world->config->groups, group);
    ha_config_sort(bench.world->config);
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    g_free(vm->group);
    vm->group = g_strdup("web");
    give_config(&bench);
    g_autoptr(GPtrArray) lines = ha_explain(bench.core, "vm1", "node3");
    assert_non_null(strstr(lines->pdata[0], "vm1 cannot run on node3: a hard placement rule excludes the host"));
    bench_free(&bench);
}

static void a_failed_start_is_explained(void **state)
{
    Bench bench = lopsided();
    fixture_silent(bench.world, "node1", "vm1");
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node1");
    place->active = FALSE;
    place->start_refusal = g_strdup("its disk is missing");
    give_config(&bench);
    reports(&bench);
    g_autoptr(GPtrArray) lines = ha_explain(bench.core, "vm1", NULL);
    assert_true(any_line(lines, "the VM failed to start on node1, and Pacemaker has banned it from that host: its disk"));
    assert_false(any_line(lines, "live migration is not possible"));
    assert_false(any_line(lines, "Pacemaker started it on its current host"));
    bench_free(&bench);
}

static void said(Bench *bench, HaNoteKind kind, const char *text, guint64 value)
{
    static guint64 id = (guint64)1 << 40; /* later than anything the bench said */
    HaNote *note = ha_note_new(kind);
    note->id = ++id;
    note->time_s = bench->now_ms / 1000;
    note->vm = g_strdup("vm1");
    note->from = g_strdup("node1");
    note->to = g_strdup("node2");
    note->reason = HA_REASON_DRAIN;
    note->text = g_strdup(text);
    note->others = g_strdup(kind == HA_NOTE_MOVE_BEGUN ? "node3: the node is in standby" : NULL);
    note->value = value;
    assert_true(ha_memory_learn(bench->core->memory, note, bench->now_ms));
    ha_note_free(note);
}

static void a_recovered_vm_is_explained_by_its_failover(void **state)
{
    Bench bench = lopsided();
    said(&bench, HA_NOTE_MOVE_BEGUN, "node1 is being drained", 0);
    said(&bench, HA_NOTE_MOVE_LANDED, NULL, 900);
    g_autoptr(GPtrArray) restarted = ha_explain(bench.core, "vm1", NULL);
    assert_true(any_line(restarted, "last migrated to node2, and has since been started on node1"));

    HaNote note = {.id = (guint64)1 << 41, .kind = HA_NOTE_VM_RECOVERED, .vm = "vm1", .node = "node2", .to = "node1", .value = 8200};
    assert_true(ha_memory_learn(bench.core->memory, &note, bench.now_ms));
    g_autoptr(GPtrArray) lines = ha_explain(bench.core, "vm1", NULL);
    assert_non_null(strstr(lines->pdata[1], "failover: node2 was lost, and the VM was restarted on node1 8.2 s later"));
    assert_non_null(strstr(lines->pdata[2], "last migration before that: from node1 to node2"));
    assert_false(any_line(lines, "has since been started"));
    bench_free(&bench);
}

static void a_move_is_explained_by_what_was_noted(void **state)
{
    Bench bench = lopsided();
    g_autoptr(GPtrArray) none = ha_explain_moves(bench.core, "vm1");
    assert_int_equal(none->len, 1);
    assert_non_null(strstr(none->pdata[0], "no migration of vm1 found in the last"));
    said(&bench, HA_NOTE_MOVE_BEGUN, "the least full that fits", 0);
    said(&bench, HA_NOTE_MOVE_FAILED, "no route to host", 0);
    said(&bench, HA_NOTE_MOVE_BEGUN, "the only node that fits", 0);
    said(&bench, HA_NOTE_MOVE_LANDED, NULL, 2340);
    said(&bench, HA_NOTE_MOVE_BEGUN, "its home", 0);
    g_autoptr(GPtrArray) moves = ha_explain_moves(bench.core, "vm1");
    assert_int_equal(moves->len, 4);
    assert_non_null(strstr(moves->pdata[0], "3 migrations of vm1 found"));
    assert_non_null(strstr(moves->pdata[1], "0 s ago from node1 to node2 (reason: drain): its home; outcome not recorded"));
    assert_string_equal(moves->pdata[2],
        "0 s ago from node1 to node2 (reason: drain): the only node that fits; completed in 2.3 s; "
        "other hosts at the start: node3: the node is in standby");
    assert_non_null(
        strstr(moves->pdata[3], "the least full that fits; failed, the VM stayed on the source host: no route"));
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    give_config(&bench);
    g_autoptr(GPtrArray) under_way = ha_explain_moves(bench.core, "vm1");
    assert_non_null(strstr(under_way->pdata[1], "its home; under way (state: starting)"));
    assert_null(ha_explain_moves(bench.core, "vm9"));
    bench_free(&bench);
}

/* Hours pass. Returns: events that name nodes that could be off. */
static guint suggestions(Bench *bench, guint hours)
{
    guint n = 0;
    for (guint s = 0; s < hours * 3600; s += 10) {
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            give_report(bench, name);
            n += notes_of(bench, HA_NOTE_PLAN_OFF);
        }
        bench->now_ms += 10000;
    }
    return n;
}

static void nodes_that_could_be_off_are_named_once_a_day(void **state)
{
    Bench bench = bench_leading();
    ha_config_add_setting(bench.world->config->properties, "hactl-spare-hosts", "0");
    give_config(&bench);
    assert_int_equal(suggestions(&bench, 26), 0); /* by default nobody asks */
    ha_config_add_setting(bench.world->config->properties, "hactl-balance-consolidate", "suggest");
    ha_config_sort(bench.world->config);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_PLAN_OFF) + suggestions(&bench, 3), 1);
    assert_int_equal(suggestions(&bench, 20), 0);
    assert_int_equal(suggestions(&bench, 24), 1);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_is_evened_out_only_where_that_is_set),
        cmocka_unit_test(nodes_that_could_be_off_are_named_once_a_day),
        cmocka_unit_test(it_acts_when_it_lasted_and_not_before),
        cmocka_unit_test(without_fencing_or_when_off_it_does_nothing),
        cmocka_unit_test(during_a_drain_it_waits),
        cmocka_unit_test(while_a_node_is_lost_an_admin_is_refused),
        cmocka_unit_test(it_leaves_a_site_only_if_nothing_helps_inside),
        cmocka_unit_test(what_was_planned_is_what_is_done),
        cmocka_unit_test(level_load_is_answered_with_its_numbers),
        cmocka_unit_test(everything_can_be_explained),
        cmocka_unit_test(a_rule_that_waits_is_named),
        cmocka_unit_test(a_hard_rule_forbids_a_node),
        cmocka_unit_test(a_failed_start_is_explained),
        cmocka_unit_test(a_recovered_vm_is_explained_by_its_failover),
        cmocka_unit_test(a_move_is_explained_by_what_was_noted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
