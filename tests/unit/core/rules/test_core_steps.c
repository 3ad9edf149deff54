/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The core as a dialogue: events in, effects out. Each case is a mistake that was made once, or must never be. */
#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

/* Pins vm1 to node2, as a migrate request does, and shows it in the CIB. */
static void pin_vm1(Bench *bench)
{
    ask(bench, HA_REQUEST_MIGRATE, "node2", "vm1");
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    fixture_vm(bench->world, "vm1")->pin = g_strdup("node2");
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(bench, HA_NOTE_MOVE_BEGUN), 1);
}

static void fail_vm1(Bench *bench)
{
    HaConfigPlace *place = fixture_place(bench->world, "vm1", "node1");
    place->failed_migrate_to = TRUE;
    place->exit_reason = g_strdup("refused");
    give_config(bench);
}

/* ---- a failed move ---- */

static void a_failure_is_said_once_and_then_cleaned_up(void **state)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    fail_vm1(&bench);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    assert_int_equal(((HaChange *)change->changes->pdata[0])->kind, HA_CHANGE_PIN_CLEAR);
    guint64 id = change->id;
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    give_config(&bench); /* shows the pin gone before the answer: no stranger's failure */
    assert_int_equal(bench.effects->len, 0);
    give_done(&bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_FAILED), 1);
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1");
    assert_int_equal(ha_core_move(bench.core, "vm1").attempts, 1);
    assert_int_equal(ha_core_move(bench.core, "vm1").state, HA_MOVE_REVOKED);
    bench_free(&bench);
}

/* A move that took longer than restart_window_s leaves a failure that crm_resource --cleanup passes over. */
static void a_failure_that_can_t_be_cleaned_up_has_pacemaker_look_anew(void **state)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    fixture_place(bench.world, "vm1", "node1")->failure_key = g_strdup("11:23:0:f4bf");
    fail_vm1(&bench);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    give_done(&bench, effect(&bench, HA_EFFECT_CLEANUP)->id, HA_DONE_OK);
    bench.now_ms += HA_REPEAT_MS + 1;
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CLEANUP));
    assert_string_equal(effect(&bench, HA_EFFECT_PROBE)->vm, "vm1");
    assert_string_equal(effect(&bench, HA_EFFECT_PROBE)->node, "node1");
    bench_free(&bench);
}

static void a_job_that_outlives_its_agent_is_ended_first(void **state)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    fixture_says(bench.world, "node1", "vm1", HA_VM_MIGRATING, 512);
    give_report(&bench, "node1");
    fail_vm1(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_string_equal(effect(&bench, HA_EFFECT_CANCEL)->node, "node1");
    fixture_says(bench.world, "node1", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* Between the end of migrate_to and the begin of migrate_from the history has it nowhere. It must not be taken for one
 * that leaves a node that nobody drains: a cancel mark would be left on its new host. */
static void who_has_arrived_is_not_called_back(void **state)
{
    Bench bench = bench_leading();
    HaConfigVm *vm1 = fixture_vm(bench.world, "vm1");
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    pin_vm1(&bench);
    vm1->pin_reason = HA_REASON_DRAIN;
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    give_report(&bench, "node2");
    give_config(&bench);
    assert_int_equal(ha_core_move(bench.core, "vm1").state, HA_MOVE_PINNED);
    assert_null(effect(&bench, HA_EFFECT_CANCEL));
    bench_free(&bench);
}

/* The same with a stranger's migration: it was pinned to node2, and a standby of node2 sent it on. */
static void who_was_sent_on_is_not_called_back(void **state)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    fixture_vm(bench.world, "vm1")->pin_reason = HA_REASON_DRAIN;
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    give_report(&bench, "node3");
    give_config(&bench);
    assert_int_equal(ha_core_move(bench.core, "vm1").state, HA_MOVE_PINNED);
    assert_null(effect(&bench, HA_EFFECT_CANCEL));
    bench_free(&bench);
}

static void who_arrived_all_the_same_is_made_known_before_the_clean_up(void **state)
{
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    give_report(&bench, "node2");
    fail_vm1(&bench); /* no pin: somebody else's migration */
    const HaEffect *refresh = effect(&bench, HA_EFFECT_PROBE);
    assert_non_null(refresh); /* a clean-up of node1 alone would have Pacemaker start it a second time */
    assert_string_equal(refresh->node, "node2");
    assert_null(effect(&bench, HA_EFFECT_CLEANUP));
    guint64 id = refresh->id;
    fixture_place(bench.world, "vm1", "node2")->active = TRUE;
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1");
    bench_free(&bench);
}

/* The source's libvirtd died as the migration ended: what arrived at node2 waits for a word that never comes, and
 * Pacemaker starts nothing as long as the failure stands. */
static void half_a_vm_is_not_waited_for_without_end(void **state)
{
    static const char *const nodes[] = {"node1", "node2", "node3"};
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_INCOMING, 512);
    for (guint i = 0; i < G_N_ELEMENTS(nodes); i++)
        give_report(&bench, nodes[i]);
    gint64 since_ms = bench.now_ms;
    fail_vm1(&bench);
    for (guint i = 0; !effect(&bench, HA_EFFECT_CLEANUP) && i < 1000; i++) {
        bench.now_ms += 333;
        give_report(&bench, nodes[i % G_N_ELEMENTS(nodes)]);
    }
    assert_non_null(effect(&bench, HA_EFFECT_CLEANUP));
    assert_in_range(bench.now_ms - since_ms, HA_HALF_PATIENCE_MS, HA_HALF_PATIENCE_MS + 5000);
    bench_free(&bench);
}

/* libvirtd was killed on the target before the VM's QEMU had begun there, and can't get rid of that half. */
static void half_a_vm_elsewhere_keeps_no_vm_for_ever(void **state)
{
    static const char *const nodes[] = {"node1", "node2", "node3"};
    Bench bench = bench_leading();
    fixture_says(bench.world, "node2", "vm1", HA_VM_INCOMING, 512);
    for (guint i = 0; i < G_N_ELEMENTS(nodes); i++)
        give_report(&bench, nodes[i]);
    gint64 since_ms = bench.now_ms;
    fail_vm1(&bench);
    for (guint i = 0; !effect(&bench, HA_EFFECT_CLEANUP) && i < 1000; i++) {
        bench.now_ms += 333;
        give_report(&bench, nodes[i % G_N_ELEMENTS(nodes)]);
    }
    assert_non_null(effect(&bench, HA_EFFECT_CLEANUP));
    assert_in_range(bench.now_ms - since_ms, HA_HALF_PATIENCE_MS, HA_HALF_PATIENCE_MS + 15000);
    bench_free(&bench);
}

/* Pacemaker tries again at once after each clean-up: without a delay that would go round for ever. */
static void a_strangers_failure_is_cleaned_up_with_a_growing_delay(void **state)
{
    Bench bench = bench_leading();
    gint64 waited_ms = 0;
    for (guint round = 1; round <= 4; round++) {
        gint64 since_ms = bench.now_ms;
        guint said = 0;
        fail_vm1(&bench);
        for (guint i = 0; i < 1000; i++) {
            said += notes_of(&bench, HA_NOTE_MOVE_FAILED);
            if (effect(&bench, HA_EFFECT_CLEANUP))
                break;
            bench.now_ms += 1000;
            for (guint node = 1; node <= 3; node++) {
                g_autofree char *name = g_strdup_printf("node%u", node);
                give_report(&bench, name);
                if (effect(&bench, HA_EFFECT_CLEANUP))
                    break;
                said += notes_of(&bench, HA_NOTE_MOVE_FAILED);
            }
            if (effect(&bench, HA_EFFECT_CLEANUP))
                break;
            step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
        }
        assert_int_equal(said, 1);
        assert_true(bench.now_ms - since_ms > waited_ms);
        waited_ms = bench.now_ms - since_ms;
        give_done(&bench, effect(&bench, HA_EFFECT_CLEANUP)->id, HA_DONE_OK);
        fixture_place(bench.world, "vm1", "node1")->failed_migrate_to = FALSE;
        g_clear_pointer(&fixture_place(bench.world, "vm1", "node1")->exit_reason, g_free);
        give_config(&bench);
    }
    bench_free(&bench);
}

static void a_failure_not_cleaned_up_yet_is_no_candidate(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    fail_vm1(&bench);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(change);
    for (guint i = 0; i < change->changes->len; i++)
        assert_string_not_equal(((HaChange *)change->changes->pdata[i])->vm, "vm1");
    bench_free(&bench);
}

/* ---- waves ---- */

static void two_wishes_move_a_vm_once(void **state)
{
    Bench bench = bench_leading();
    g_free(fixture_vm(bench.world, "vm1")->home);
    fixture_vm(bench.world, "vm1")->home = g_strdup("node3");
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    fixture_node(bench.world, "node3")->wish = (HaWish){.kind = HA_WISH_RETURN, .since_s = 1};
    give_config(&bench);
    const HaEffect *change = effect(&bench, HA_EFFECT_CHANGE);
    guint pins = 0;
    for (guint i = 0; i < change->changes->len; i++) {
        const HaChange *one = change->changes->pdata[i];
        pins += one->kind == HA_CHANGE_PIN_SET && strcmp(one->vm, "vm1") == 0;
    }
    assert_int_equal(pins, 1);
    bench_free(&bench);
}

static void nothing_new_begins_while_a_move_is_in_flight(void **state)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void a_dead_hosts_vms_hold_up_the_standby(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node2")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    fixture_node(bench.world, "node1")->state = HA_NODE_OFFLINE;
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_place(bench.world, name, "node1")->active = FALSE;
        fixture_silent(bench.world, "node1", name);
    }
    give_report(&bench, "node1");
    give_config(&bench);
    assert_null(effect(&bench, HA_EFFECT_CHANGE)); /* Pacemaker may be about to start them on node2 */
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_place(bench.world, name, "node3")->active = TRUE;
        fixture_says(bench.world, "node3", name, HA_VM_RUNNING, 512);
    }
    give_report(&bench, "node3");
    give_config(&bench);
    assert_int_equal(((HaChange *)effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0])->kind, HA_CHANGE_STANDBY_SET);
    bench_free(&bench);
}

/* Puts a write's pins into the world, and has Pacemaker and the hosts show their VMs landed. */
static void land(Bench *bench, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        HaConfigVm *vm = fixture_vm(bench->world, change->vm);
        vm->pin = g_strdup(change->node);
        vm->pin_reason = HA_REASON_DRAIN;
        fixture_place(bench->world, change->vm, "node1")->active = FALSE;
        fixture_place(bench->world, change->vm, change->node)->active = TRUE;
        fixture_silent(bench->world, "node1", change->vm);
        fixture_says(bench->world, change->node, change->vm, HA_VM_RUNNING, 512);
    }
}

static const HaChange *only_change(const Bench *bench)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    return write->changes->pdata[0];
}

static void unpin(Bench *bench, const char *vm)
{
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    assert_int_equal(only_change(bench)->kind, HA_CHANGE_PIN_CLEAR);
    assert_string_equal(only_change(bench)->vm, vm);
    g_clear_pointer(&fixture_vm(bench->world, vm)->pin, g_free);
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
}

/* The pins of a wave go, and another VM has still to leave. */
static void no_standby_before_the_last_wave(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    land(&bench, effect(&bench, HA_EFFECT_CHANGE)->changes);
    fixture_add(bench.world, "vm3", "node1", 512);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        give_report(&bench, name);
    }
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    const GPtrArray *changes = effect(&bench, HA_EFFECT_CHANGE)->changes;
    assert_int_equal(changes->len, 2);
    for (guint i = 0; i < changes->len; i++)
        assert_int_equal(((HaChange *)changes->pdata[i])->kind, HA_CHANGE_PIN_CLEAR);
    bench_free(&bench);
}

/* The scheduler said that one VM would move without its pin: nobody is told "done" while that pin is there. */
static void a_drain_is_done_when_its_last_pin_has_gone(void **state)
{
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
    land(&bench, effect(&bench, HA_EFFECT_CHANGE)->changes);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        give_report(&bench, name);
    }
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);

    const HaEffect *clear = effect(&bench, HA_EFFECT_CHANGE);
    assert_true(clear->check_pins);
    step(
        &bench, (HaEvent){.kind = HA_EVENT_DONE, .effect_id = clear->id, .outcome = HA_DONE_WOULD_MOVE, .text = "vm2"});
    clear = effect(&bench, HA_EFFECT_CHANGE); /* the standby shares the write */
    id = clear->id;
    assert_int_equal(clear->changes->len, 2);
    assert_string_equal(((HaChange *)clear->changes->pdata[0])->vm, "vm1");
    assert_int_equal(((HaChange *)clear->changes->pdata[1])->kind, HA_CHANGE_STANDBY_SET);
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    fixture_node(bench.world, "node1")->standby = TRUE;
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_DONE), 0);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_SETTLING);

    bench.now_ms += HA_HELD_PAUSE_MS;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    unpin(&bench, "vm2");
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_DONE), 1);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_DONE);
    bench_free(&bench);
}

static void marks_go_with_what_they_mark(void **state)
{
    Bench bench = bench_leading();
    assert_false(ha_recall_fits(bench.core->recall, 1, 3));
    g_ptr_array_set_size(bench.world->config->vms, 1);
    give_config(&bench);
    assert_true(ha_recall_fits(bench.core->recall, 1, 3));
    bench_free(&bench);
}

static void assert_goes(const Bench *bench, const char *vm, const char *to)
{
    g_autoptr(HaPlan) plan = ha_core_plan_drain(bench->core, "node1", NULL);
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (strcmp(move->vm, vm) == 0)
            assert_string_equal(move->to, to);
    }
}

/* What else happens meanwhile changes no target that still holds; a drain asked for anew is planned anew. */
static void a_drain_keeps_the_targets_it_chose(void **state)
{
    Bench bench = bench_leading();
    HaConfigVm *vm3 = fixture_add(bench.world, "vm3", "node1", 512),
               *late = fixture_add(bench.world, "x", "node2", 4096);
    g_free(vm3->definition);
    g_free(late->definition);
    vm3->definition = g_strdup(fixture_vm(bench.world, "vm1")->definition); /* which the core has */
    late->definition = g_strdup(vm3->definition);
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_report(&bench, "node1");
    give_config(&bench);
    assert_goes(&bench, "vm3", "node2");
    give_report(&bench, "node2"); /* x runs there */
    assert_goes(&bench, "vm3", "node2");
    fixture_node(bench.world, "node1")->wish.since_s = 2;
    give_config(&bench);
    assert_goes(&bench, "vm3", "node3");
    fixture_node(bench.world, "node3")->standby = TRUE;
    give_config(&bench);
    assert_goes(&bench, "vm3", "node2");
    bench_free(&bench);
}

/* Each drain is planned by itself; what they begin together must suit together. */
static void two_drains_heed_each_other(void **state)
{
    Bench bench = bench_leading();
    HaGroup *apart = ha_group_new("apart");
    apart->affinity = HA_AFFINITY_APART;
    apart->affinity_strength = HA_RULE_HARD;
    ha_sorted_put(bench.world->config->groups, apart);
    HaConfigVm *vm1 = fixture_vm(bench.world, "vm1"), *vm9 = fixture_add(bench.world, "vm9", "node2", 512);
    g_free(vm1->group);
    g_free(vm9->definition);
    vm1->group = g_strdup("apart");
    vm9->group = g_strdup("apart");
    vm9->definition = g_strdup(vm1->definition);     /* which the core has */
    fixture_vm(bench.world, "vm2")->managed = FALSE; /* it stays, and takes no one's turn */
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    fixture_node(bench.world, "node2")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_report(&bench, "node2");
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    guint pinned = 0;
    for (guint i = 0; i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        pinned += change->kind == HA_CHANGE_PIN_SET && (!strcmp(change->vm, "vm1") || !strcmp(change->vm, "vm9"));
    }
    assert_int_equal(pinned, 1); /* there is only node3 for both */
    bench_free(&bench);
}

/* Without movers, Pacemaker migrates the whole group at once, which here is more than the target's limit. */
static void a_large_affinity_group_joins_no_wave_past_the_limit(void **state)
{
    static const char *const members[] = {"web1", "web2", "web3"};
    Bench bench = bench_leading();
    HaGroup *web = ha_group_new("web");
    web->affinity = HA_AFFINITY_TOGETHER;
    web->affinity_strength = HA_RULE_HARD;
    ha_sorted_put(bench.world->config->groups, web);
    for (gsize i = 0; i < G_N_ELEMENTS(members); i++)
        fixture_add(bench.world, members[i], "node1", 512)->group = g_strdup("web");
    tell_needs(&bench);
    fixture_vm(bench.world, "vm2")->managed = FALSE;
    fixture_node(bench.world, "node3")->standby = TRUE;
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1, .hardware = TRUE};
    give_report(&bench, "node1");
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    guint pinned = 0;
    for (guint i = 0; i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        assert_string_equal(change->vm, "vm1");
        pinned++;
    }
    assert_int_equal(pinned, 1);
    bench_free(&bench);
}

/* One of its group was recovered where it landed, and they are hard apart: the pin keeps nobody where he belongs. */
static void a_pin_yields_to_a_hard_rule(void **state)
{
    Bench bench = bench_leading();
    HaGroup *apart = ha_group_new("apart");
    apart->affinity = HA_AFFINITY_APART;
    apart->affinity_strength = HA_RULE_HARD;
    ha_sorted_put(bench.world->config->groups, apart);
    fixture_add(bench.world, "vm9", "node2", 512)->group = g_strdup("apart");
    HaConfigVm *vm1 = fixture_vm(bench.world, "vm1");
    g_free(vm1->group);
    vm1->group = g_strdup("apart");
    pin_vm1(&bench);
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_place(bench.world, "vm1", "node2")->active = TRUE;
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    give_report(&bench, "node2");
    give_config(&bench);
    const HaEffect *clear = effect(&bench, HA_EFFECT_CHANGE);
    assert_true(clear && clear->check_pins);
    step(
        &bench, (HaEvent){.kind = HA_EVENT_DONE, .effect_id = clear->id, .outcome = HA_DONE_WOULD_MOVE, .text = "vm1"});
    bench.now_ms += HA_HELD_PAUSE_MS;
    step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
    assert_false(effect(&bench, HA_EFFECT_CHANGE)->check_pins);
    unpin(&bench, "vm1");
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED), 1);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failure_is_said_once_and_then_cleaned_up),
        cmocka_unit_test(a_failure_that_can_t_be_cleaned_up_has_pacemaker_look_anew),
        cmocka_unit_test(a_job_that_outlives_its_agent_is_ended_first),
        cmocka_unit_test(who_has_arrived_is_not_called_back),
        cmocka_unit_test(who_was_sent_on_is_not_called_back),
        cmocka_unit_test(who_arrived_all_the_same_is_made_known_before_the_clean_up),
        cmocka_unit_test(half_a_vm_is_not_waited_for_without_end),
        cmocka_unit_test(half_a_vm_elsewhere_keeps_no_vm_for_ever),
        cmocka_unit_test(a_strangers_failure_is_cleaned_up_with_a_growing_delay),
        cmocka_unit_test(a_failure_not_cleaned_up_yet_is_no_candidate),
        cmocka_unit_test(two_wishes_move_a_vm_once),
        cmocka_unit_test(nothing_new_begins_while_a_move_is_in_flight),
        cmocka_unit_test(a_dead_hosts_vms_hold_up_the_standby),
        cmocka_unit_test(no_standby_before_the_last_wave),
        cmocka_unit_test(a_drain_is_done_when_its_last_pin_has_gone),
        cmocka_unit_test(a_pin_yields_to_a_hard_rule),
        cmocka_unit_test(a_drain_keeps_the_targets_it_chose),
        cmocka_unit_test(two_drains_heed_each_other),
        cmocka_unit_test(a_large_affinity_group_joins_no_wave_past_the_limit),
        cmocka_unit_test(marks_go_with_what_they_mark),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
