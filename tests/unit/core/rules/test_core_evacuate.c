/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts whose hardware is failing: who leaves, when, and what holds them. */
#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/settings/ha_grading.h"
#include "tests/unit/support/core_bench.h"

static Bench bench_fenced(void)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    give_config(&bench);
    return bench;
}

static HaAlert *warn(Bench *bench, const char *node, HaHealthGrade grade)
{
    HaAlert *alert = ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, grade, "1 uncorrected error");
    alert->since_s = bench->now_ms / 1000;
    HaConfigNode *known = fixture_node(bench->world, node);
    g_ptr_array_add(known->alerts, alert);
    known->health = HA_SCORE_REPEL;
    return alert;
}

static void later(Bench *bench, gint64 ms)
{
    bench->now_ms += ms;
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        give_report(bench, name);
    }
    give_config(bench);
}

static const HaConfigNode *seen(const Bench *bench, const char *node)
{
    return ha_config_find_node(ha_core_view(bench->core)->config, node);
}

static GPtrArray *movers(const Bench *bench)
{
    GPtrArray *names = g_ptr_array_new();
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        assert_true(change->kind == HA_CHANGE_PIN_SET || change->kind == HA_CHANGE_HOME_SET);
        if (change->kind == HA_CHANGE_PIN_SET)
            g_ptr_array_add(names, change->vm);
    }
    return names;
}

static guint n_moves(const Bench *bench)
{
    g_autoptr(GPtrArray) names = movers(bench);
    return names->len;
}

static void its_vms_leave_at_once(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(seen(&bench, "node1")->grade, HA_GRADE_FAILING);
    assert_int_equal(n_moves(&bench), 2);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_MOVING);
    bench_free(&bench);
}

/* No more than two to each host that takes them in; a drain moves two in all. */
static void more_leave_it_at_once_than_a_drained_host(void **state)
{
    (void)state;
    for (guint failing = 0; failing <= 1; failing++) {
        Bench bench = bench_fenced();
        for (guint i = 3; i <= 8; i++) {
            g_autofree char *name = g_strdup_printf("vm%u", i);
            fixture_add(bench.world, name, "node1", 512);
        }
        tell_needs(&bench);
        if (failing)
            warn(&bench, "node1", HA_GRADE_FAILING);
        else
            fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
        later(&bench, 1000);
        assert_int_equal(n_moves(&bench), failing ? 4 : 2);
        guint to_node2 = 0;
        const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
        for (guint i = 0; i < write->changes->len; i++) {
            const HaChange *change = write->changes->pdata[i];
            to_node2 += change->kind == HA_CHANGE_PIN_SET && strcmp(change->node, "node2") == 0;
        }
        assert_int_equal(to_node2, failing ? 2 : 1);
        bench_free(&bench);
    }
}

static void a_degraded_host_keeps_its_vms_and_gets_no_new_ones(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_DEGRADED);
    warn(&bench, "node2", HA_GRADE_DEGRADED);
    later(&bench, 60000);
    assert_int_equal(n_moves(&bench), 0);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->kind, HA_WISH_NONE);
    g_autoptr(HaPlan) plan = ha_core_plan_drain(bench.core, "node1", NULL);
    for (guint i = 0; i < plan->moves->len; i++)
        assert_string_equal(((const HaPlanMove *)plan->moves->pdata[i])->to, "node3");
    fixture_node(bench.world, "node3")->standby = TRUE; /* then a degraded host is better than none */
    give_config(&bench);
    g_autoptr(HaPlan) rest = ha_core_plan_drain(bench.core, "node1", NULL);
    for (guint i = 0; i < rest->moves->len; i++)
        assert_string_equal(((const HaPlanMove *)rest->moves->pdata[i])->to, "node2");
    bench_free(&bench);
}

/* What a group says of alerts and of drains decides; an admin's drain takes them all. */
static void only_those_whose_group_says_so_leave(void **state)
{
    (void)state;
    static const struct {
        HaAlertPolicy alert;
        HaEvacuation evacuation;
        guint leave;
    } cases[] = {
        {HA_ALERT_EVACUATE, HA_EVACUATE_LIVE, 2},
        {HA_ALERT_EVACUATE, HA_EVACUATE_LIVE_RESTART, 2},
        {HA_ALERT_EVACUATE, HA_EVACUATE_STOP, 1},
        {HA_ALERT_EVACUATE, HA_EVACUATE_NEVER, 1},
        {HA_ALERT_REPORT, HA_EVACUATE_LIVE, 1},
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        Bench bench = bench_fenced();
        HaGroup *group = ha_group_new("g");
        group->alert = cases[i].alert;
        group->evacuation = cases[i].evacuation;
        g_ptr_array_add(bench.world->config->groups, group);
        fixture_vm(bench.world, "vm1")->group = g_strdup("g");
        warn(&bench, "node1", HA_GRADE_FAILING);
        give_config(&bench);
        if (n_moves(&bench) != cases[i].leave)
            fail_msg("case %u: %u leave", i, n_moves(&bench));
        bench_free(&bench);
    }
}

static void two_of_three_at_once_are_held(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    HaAlert *first = warn(&bench, "node1", HA_GRADE_FAILING);
    warn(&bench, "node2", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_HELD), 1); /* node2 has no VM to lose */
    later(&bench, 3600000);
    assert_int_equal(n_moves(&bench), 0);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_NONE);

    first->acked = TRUE; /* an admin has looked: it goes on, to the host that is left */
    give_config(&bench);
    assert_int_equal(n_moves(&bench), 2);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    for (guint i = 0; i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind == HA_CHANGE_PIN_SET)
            assert_string_equal(change->node, "node3");
    }
    bench_free(&bench);
}

/* Nothing is written while VMs move: the second warning is in the report alone. */
static void a_second_host_that_warns_holds_back_who_has_not_begun_to_move(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(n_moves(&bench), 2);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        HaConfigVm *vm = fixture_vm(bench.world, name);
        vm->pin = g_strdup("node3");
        vm->pin_reason = HA_REASON_DRAIN;
        vm->pin_by = g_strdup(HA_EVACUATE_BY);
    }
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_null(effect(&bench, HA_EFFECT_CANCEL));

    HaAlert *word = ha_alert_new("memory DIMM 1", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "1 error");
    g_ptr_array_add(fixture_report(bench.world, "node2")->alerts, word);
    bench.now_ms += 1000;
    give_report(&bench, "node2");
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_HELD), 1);
    const HaEffect *cancel = effect(&bench, HA_EFFECT_CANCEL);
    assert_non_null(cancel);
    assert_string_equal(cancel->vm, "vm2");
    assert_string_equal(cancel->node, "node1");
    bench_free(&bench);
}

static HaAlert *heat(Bench *bench, const char *node)
{
    HaAlert *alert =
        ha_alert_new("temperature CPU 1", "ipmi-sensors", HA_SEVERITY_CRITICAL, HA_GRADE_DEGRADED, "99 degrees");
    alert->since_s = bench->now_ms / 1000;
    HaConfigNode *known = fixture_node(bench->world, node);
    g_ptr_array_add(known->alerts, alert);
    known->health = HA_SCORE_REPEL;
    return alert;
}

static void a_critical_temperature_that_stays_empties_the_host(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    heat(&bench, "node1");
    give_config(&bench);
    assert_int_equal(seen(&bench, "node1")->grade, HA_GRADE_DEGRADED);
    assert_true(ha_core_next_deadline(bench.core) <= bench.now_ms + HA_GRADING_HOT_S * 1000);
    later(&bench, HA_GRADING_HOT_S * 1000 - 1000);
    assert_int_equal(n_moves(&bench), 0);
    bench.now_ms += 1000;
    give_report(&bench, "node1");
    assert_int_equal(seen(&bench, "node1")->grade, HA_GRADE_FAILING);
    assert_int_equal(n_moves(&bench), 2);
    bench_free(&bench);
}

/* The second host is not failing yet when the first one is. */
static void a_room_that_gets_hot_is_a_common_cause(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    heat(&bench, "node1");
    later(&bench, (HA_GRADING_HOT_S - 10) * 1000);
    heat(&bench, "node2");
    later(&bench, 10000);
    assert_int_equal(seen(&bench, "node1")->grade, HA_GRADE_FAILING);
    assert_int_equal(seen(&bench, "node2")->grade, HA_GRADE_DEGRADED);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
    assert_int_equal(n_moves(&bench), 0);
    bench_free(&bench);
}

static void lead_by(Bench *bench, const char *node)
{
    g_free(bench->world->config->term_owner);
    bench->world->config->term_owner = g_strdup(node);
    give_config(bench);
}

/* The alert of the first host was written by another leader, whose clock is far ahead or behind. */
static void clocks_that_differ_hide_no_common_cause(void **state)
{
    (void)state;
    static const gint64 skews_s[] = {-2 * HA_EVACUATE_COMMON_S, 2 * HA_EVACUATE_COMMON_S};
    for (guint i = 0; i < G_N_ELEMENTS(skews_s); i++) {
        Bench bench = bench_fenced();
        later(&bench, 3600000);
        fixture_report(bench.world, "node2")->time_s = bench.now_ms / 1000 + skews_s[i];
        give_report(&bench, "node2");
        warn(&bench, "node1", HA_GRADE_FAILING)->since_s += skews_s[i];
        lead_by(&bench, "node2");
        warn(&bench, "node3", HA_GRADE_FAILING);
        lead_by(&bench, "node1");
        assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
        assert_int_equal(ha_node_wish(seen(&bench, "node3"))->hold, HA_HOLD_COMMON);
        bench_free(&bench);
    }
}

/* Its hactld was started anew since, and another led then: it knows its own clock. */
static void an_alert_names_the_clock_that_it_is_by(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    later(&bench, 3600000);
    fixture_report(bench.world, "node2")->time_s = bench.now_ms / 1000 + 2 * HA_EVACUATE_COMMON_S;
    give_report(&bench, "node2");
    warn(&bench, "node1", HA_GRADE_FAILING)->clock = g_strdup("node1");
    lead_by(&bench, "node2");
    warn(&bench, "node3", HA_GRADE_FAILING)->clock = g_strdup("node1");
    lead_by(&bench, "node1");
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
    assert_int_equal(ha_node_wish(seen(&bench, "node3"))->hold, HA_HOLD_COMMON);
    bench_free(&bench);
}

/* node2 dated its alert correctly, but its latest report makes its clock seem far ahead. */
static void a_misjudged_skew_hides_no_common_cause(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    later(&bench, 3600000);
    fixture_report(bench.world, "node2")->time_s = bench.now_ms / 1000 + 2 * HA_EVACUATE_COMMON_S;
    give_report(&bench, "node2");
    warn(&bench, "node1", HA_GRADE_FAILING)->clock = g_strdup("node2");
    warn(&bench, "node3", HA_GRADE_FAILING)->clock = g_strdup("node1");
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_COMMON);
    assert_int_equal(ha_node_wish(seen(&bench, "node3"))->hold, HA_HOLD_COMMON);
    bench_free(&bench);
}

static void one_host_after_the_other(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    fixture_add(bench.world, "vm3", "node2", 512);
    HaNeeds *needs = ha_needs_new();
    needs->hash = g_strdup(fixture_vm(bench.world, "vm3")->definition);
    needs->mem_mib = 512;
    step(&bench, (HaEvent){.kind = HA_EVENT_NEEDS, .needs = needs});
    warn(&bench, "node1", HA_GRADE_FAILING)->since_s -= 2 * HA_EVACUATE_COMMON_S;
    warn(&bench, "node2", HA_GRADE_FAILING);
    later(&bench, 1000);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_NONE);
    assert_int_equal(ha_node_wish(seen(&bench, "node2"))->hold, HA_HOLD_TURN);
    bench_free(&bench);
}

/* "big" on node1 fits nowhere until "other" has gone from node2 to node3. */
static Bench bench_crowded(void)
{
    Bench bench = bench_fenced();
    fixture_report(bench.world, "node2")->mem_total_bytes = 8ULL << 30;
    fixture_report(bench.world, "node3")->mem_total_bytes = 5ULL << 30;
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_place(bench.world, name, "node1")->active = FALSE;
        fixture_silent(bench.world, "node1", name);
        fixture_vm(bench.world, name)->wanted_running = FALSE;
    }
    fixture_add(bench.world, "big", "node1", 6144);
    fixture_add(bench.world, "other", "node2", 3072);
    tell_needs(&bench);
    later(&bench, 1000);
    return bench;
}

static void an_evacuation_that_makes_room_first_is_announced(void **state)
{
    (void)state;
    Bench bench = bench_crowded();
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    g_autoptr(GPtrArray) names = movers(&bench);
    assert_int_equal(names->len, 1);
    assert_string_equal(names->pdata[0], "other");
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 1);
    bench_free(&bench);
}

/* The same with a node4, which has only "fourth". */
static Bench bench_crowded_four(guint64 node4_mib, guint64 fourth_mib)
{
    Bench bench = bench_crowded();
    HaView *more = fixture_new(4);
    g_ptr_array_add(bench.world->config->nodes, copy_node(fixture_node(more, "node4")));
    ha_view_free(more);
    HaReport *report = ha_report_new("node4", 4);
    report->libvirt = HA_LIBVIRT_OK;
    report->cores = 8;
    report->mem_total_bytes = node4_mib << 20;
    ha_view_put_report(bench.world, report);
    fixture_add(bench.world, "fourth", "node4", fourth_mib);
    give_members(&bench, 4, TRUE);
    tell_needs(&bench);
    give_report(&bench, "node4");
    return bench;
}

static void two_hosts_do_not_make_room_at_once(void **state)
{
    (void)state;
    Bench bench = bench_crowded_four(8192, 6144);
    warn(&bench, "node1", HA_GRADE_FAILING)->since_s -= 2 * HA_EVACUATE_COMMON_S;
    warn(&bench, "node4", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_NONE);
    assert_int_equal(ha_node_wish(seen(&bench, "node4"))->hold, HA_HOLD_TURN);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 1);
    bench_free(&bench);
}

static void a_host_keeps_its_turn_while_room_is_made(void **state)
{
    (void)state;
    Bench bench = bench_crowded_four(1024, 256);
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    HaConfigVm *other = fixture_vm(bench.world, "other");
    other->pin = g_strdup("node3");
    other->pin_reason = HA_REASON_BALANCE;
    other->pin_by = g_strdup(HA_EVACUATE_BY);
    give_config(&bench);
    warn(&bench, "node4", HA_GRADE_FAILING)->since_s -= 2 * HA_EVACUATE_COMMON_S;
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_NONE);
    assert_int_equal(ha_node_wish(seen(&bench, "node4"))->hold, HA_HOLD_TURN);
    bench_free(&bench);
}

static void making_room_waits_for_its_turn(void **state)
{
    (void)state;
    Bench bench = bench_crowded_four(1024, 256);
    warn(&bench, "node4", HA_GRADE_FAILING)->since_s -= 2 * HA_EVACUATE_COMMON_S;
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node4"))->hold, HA_HOLD_NONE);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_TURN);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_HELD), 1);
    bench_free(&bench);
}

static void without_fencing_nothing_is_moved(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    bench.world->config->allow_unfenced = FALSE;
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->hold, HA_HOLD_FENCING);
    assert_int_equal(n_moves(&bench), 0);
    bench_free(&bench);
}

static void an_admins_drain_outranks_it(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    assert_false(ha_node_wish(seen(&bench, "node1"))->hardware);
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_RETURN, .since_s = 1};
    give_config(&bench);
    assert_true(ha_node_wish(seen(&bench, "node1"))->hardware); /* nobody comes home to a host that fails */
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    assert_true(ha_node_wish(seen(&bench, "node1"))->leaving);
    fixture_report(bench.world, "node1")->leaving_s = 0;
    g_ptr_array_set_size(fixture_node(bench.world, "node1")->alerts, 0);
    give_report(&bench, "node1");
    give_config(&bench);
    assert_int_equal(ha_node_wish(seen(&bench, "node1"))->kind, HA_WISH_RETURN);
    bench_free(&bench);
}

static void its_end_is_said_once(void **state)
{
    (void)state;
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 1);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_place(bench.world, name, "node1")->active = FALSE;
        fixture_place(bench.world, name, "node3")->active = TRUE;
        fixture_silent(bench.world, "node1", name);
        fixture_says(bench.world, "node3", name, HA_VM_RUNNING, 512);
    }
    give_report(&bench, "node1");
    give_report(&bench, "node3");
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    guint said = notes_of(&bench, HA_NOTE_EVACUATION_DONE);
    for (guint i = 0; i < 5; i++) {
        bench.now_ms += 6000;
        give_report(&bench, "node1");
        said += notes_of(&bench, HA_NOTE_EVACUATION_DONE);
    }
    assert_int_equal(said, 1);
    bench_free(&bench);
}

/* vm1 has crashed. Pacemaker has recorded its stop, but neither a fail count nor its start yet. */
static void an_evacuation_waits_between_the_stop_and_the_start(void **state)
{
    Bench bench = bench_fenced();
    warn(&bench, "node1", HA_GRADE_FAILING);
    give_config(&bench);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    fixture_place(bench.world, "vm2", "node3")->active = TRUE;
    fixture_says(bench.world, "node3", "vm2", HA_VM_RUNNING, 512);
    guint said = 0;
    for (guint i = 0; i < 3; i++) {
        HaReport *report = ha_report_new("node1", 1);
        report->libvirt = HA_LIBVIRT_OK;
        g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_CRASHED, 1000));
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        said += notes_of(&bench, HA_NOTE_EVACUATION_DONE);
        if (i == 0) {
            give_report(&bench, "node3");
            give_config(&bench);
            give_done(&bench, id, HA_DONE_OK);
            said += notes_of(&bench, HA_NOTE_EVACUATION_DONE);
        }
        bench.now_ms += 2000;
    }
    assert_int_equal(said, 0);
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node3");
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_DONE), 1);
    bench_free(&bench);
}

/* vm1 has left node1 for its hardware, and runs on node3. */
static Bench bench_away(const char *policy)
{
    Bench bench = bench_fenced();
    if (policy)
        ha_config_add_setting(bench.world->config->properties, "hactl-alert-return", policy);
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_place(bench.world, "vm1", "node3")->active = TRUE;
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    fixture_vm(bench.world, "vm1")->home = g_strdup("node1");
    warn(&bench, "node1", HA_GRADE_DEGRADED);
    later(&bench, 1000);
    return bench;
}

static void repair(Bench *bench)
{
    HaConfigNode *node = fixture_node(bench->world, "node1");
    g_ptr_array_set_size(node->alerts, 0);
    node->health = 0;
    bench->now_ms += 1000;
    give_config(bench);
}

static gboolean returns(const Bench *bench)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    const HaChange *change = write ? write->changes->pdata[0] : NULL;
    return change && change->kind == HA_CHANGE_WISH_SET && strcmp(change->node, "node1") == 0 &&
           g_str_has_prefix(change->value, "return ");
}

static void who_left_comes_home_as_the_policy_says(void **state)
{
    (void)state;
    static const struct {
        const char *policy;
        guint asked;
        gint64 after_s; /* 0: not by itself */
    } rows[] = {{NULL, 1, 0}, {"ask", 1, 0}, {"soon", 1, 0}, {"never", 0, 0}, {"1800", 0, 1800}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_away(rows[i].policy);
        assert_false(returns(&bench));
        repair(&bench);
        if (notes_of(&bench, HA_NOTE_ALERT) != rows[i].asked || returns(&bench))
            fail_msg("%s", rows[i].policy);
        gint64 wait_ms = (rows[i].after_s ? rows[i].after_s : 86400) * 1000;
        later(&bench, wait_ms - 1000);
        assert_false(returns(&bench));
        assert_int_equal(notes_of(&bench, HA_NOTE_ALERT), 0); /* said once */
        bench.now_ms += 1000;
        give_report(&bench, "node1");
        assert_int_equal(returns(&bench), rows[i].after_s != 0);
        bench_free(&bench);
    }
}

/* vm1 is on br0, which lies on bond0. vm2 is not. */
static void only_the_vms_that_have_lost_their_uplink_leave(void **state)
{
    static const struct {
        const char *component, *source;
        const char *need; /* nullable: of vm2, besides its bridge */
        gboolean memory;  /* fails too */
        const char *leave;
    } rows[] = {
        {"network br0", "network", .leave = "vm1"},
        {"network bond0", "network", .leave = "vm1"},
        {"network br0", "network", HA_NEEDS_NETWORK "default", .leave = "vm1 vm2"},
        {"network br0", "network", .memory = TRUE, .leave = "vm1 vm2"},
        {"network br0", "admin", .leave = "vm1 vm2"},
        {"network storage0", "network", .leave = "vm1 vm2"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_fenced();
        GPtrArray *facts = fixture_report(bench.world, "node1")->facts;
        g_ptr_array_add(facts, ha_fact_new(HA_BOND_CARRIES, "bond0", "bond0.5 br0", 0));
        g_ptr_array_add(facts, ha_fact_new("uplink", "br0", "bond0.5 has no carrier", 0));
        g_ptr_array_set_size(fixture_needs(bench.world, "vm2")->bridges, 0);
        if (rows[i].need)
            g_ptr_array_add(fixture_needs(bench.world, "vm2")->storage, g_strdup(rows[i].need));
        tell_needs(&bench);
        if (rows[i].memory)
            warn(&bench, "node1", HA_GRADE_FAILING);
        HaAlert *alert = warn(&bench, "node1", HA_GRADE_FAILING);
        g_free(alert->component);
        g_free(alert->source);
        alert->component = g_strdup(rows[i].component);
        alert->source = g_strdup(rows[i].source);
        later(&bench, 1000);
        g_autoptr(GPtrArray) names = movers(&bench);
        ha_strings_sort(names);
        g_ptr_array_add(names, NULL);
        g_autofree char *leave = g_strjoinv(" ", (char **)names->pdata);
        assert_string_equal(leave, rows[i].leave);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_vms_that_have_lost_their_uplink_leave),
        cmocka_unit_test(its_vms_leave_at_once),
        cmocka_unit_test(an_evacuation_waits_between_the_stop_and_the_start),
        cmocka_unit_test(more_leave_it_at_once_than_a_drained_host),
        cmocka_unit_test(a_degraded_host_keeps_its_vms_and_gets_no_new_ones),
        cmocka_unit_test(only_those_whose_group_says_so_leave),
        cmocka_unit_test(two_of_three_at_once_are_held),
        cmocka_unit_test(a_second_host_that_warns_holds_back_who_has_not_begun_to_move),
        cmocka_unit_test(a_critical_temperature_that_stays_empties_the_host),
        cmocka_unit_test(a_room_that_gets_hot_is_a_common_cause),
        cmocka_unit_test(clocks_that_differ_hide_no_common_cause),
        cmocka_unit_test(an_alert_names_the_clock_that_it_is_by),
        cmocka_unit_test(a_misjudged_skew_hides_no_common_cause),
        cmocka_unit_test(one_host_after_the_other),
        cmocka_unit_test(an_evacuation_that_makes_room_first_is_announced),
        cmocka_unit_test(making_room_waits_for_its_turn),
        cmocka_unit_test(two_hosts_do_not_make_room_at_once),
        cmocka_unit_test(a_host_keeps_its_turn_while_room_is_made),
        cmocka_unit_test(without_fencing_nothing_is_moved),
        cmocka_unit_test(an_admins_drain_outranks_it),
        cmocka_unit_test(its_end_is_said_once),
        cmocka_unit_test(who_left_comes_home_as_the_policy_says),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
