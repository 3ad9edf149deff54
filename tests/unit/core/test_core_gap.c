/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's daemons restart while the hosts run on: what the leader, node1, says and does. vm3 runs on node3. */
#include "tests/unit/support/core_bench.h"

typedef struct {
    Bench bench;
    GString *said; /* the events about hosts and failovers, one on each line */
    guint members; /* node1 up to this one */
} Scene;

static void record(const Scene *scene)
{
    for (guint i = 0; i < scene->bench.effects->len; i++) {
        const HaNote *note = ((const HaEffect *)scene->bench.effects->pdata[i])->note;
        if (note && (note->kind == HA_NOTE_NODE_STATE || ha_note_is_failover(note->kind)))
            g_string_append_printf(
                scene->said, "%s %s: %s\n", ha_note_word(note->kind), note->node, note->text ? note->text : note->vm);
    }
}

/* The world as the CIB has it. @dc: nullable. */
static void show(Scene *scene, const char *dc)
{
    HaConfig *from = scene->bench.world->config, *config = ha_config_new();
    config->epoch = ++from->epoch;
    config->quorate = config->fencing = config->stonith_enabled = config->fence_watchdog = TRUE;
    config->dc = g_strdup(dc);
    config->term = from->term;
    config->term_owner = g_strdup(from->term_owner);
    for (guint i = 0; i < from->nodes->len; i++) {
        const HaConfigNode *node = from->nodes->pdata[i];
        HaConfigNode *copy = copy_node(node);
        copy->node_id = node->node_id;
        copy->adrift = node->adrift;
        copy->stopping = node->stopping;
        copy->down = node->down;
        copy->pending = node->pending;
        g_ptr_array_add(config->nodes, copy);
    }
    for (guint i = 0; i < from->vms->len; i++)
        g_ptr_array_add(config->vms, copy_vm(from->vms->pdata[i]));
    step(&scene->bench, (HaEvent){.kind = HA_EVENT_CONFIG, .config = config});
    record(scene);
}

static void lose_cib(Scene *scene, gboolean returning)
{
    step(&scene->bench, (HaEvent){.kind = HA_EVENT_CONFIG, .returning = returning});
    record(scene);
}

static void pass(Scene *scene, gint64 ms)
{
    for (gint64 until_ms = scene->bench.now_ms + ms; scene->bench.now_ms < until_ms;) {
        scene->bench.now_ms += 1000;
        for (guint i = 1; i <= scene->members; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            give_report(&scene->bench, name);
            record(scene);
        }
    }
}

static void node3_leaves(Scene *scene)
{
    scene->members = 2;
    give_members(&scene->bench, 2, TRUE);
    record(scene);
}

static void node_is(const Scene *scene, const char *name, HaNodeState state, gboolean adrift)
{
    fixture_node(scene->bench.world, name)->state = state;
    fixture_node(scene->bench.world, name)->adrift = adrift;
}

static void all_are(const Scene *scene, HaNodeState state, gboolean adrift)
{
    node_is(scene, "node1", state, adrift);
    node_is(scene, "node2", state, adrift);
    node_is(scene, "node3", state, adrift);
}

/* @node: nullable; the only one that has a history of vm3. */
static void vm3_is_on(const Scene *scene, const char *node)
{
    g_ptr_array_set_size(fixture_vm(scene->bench.world, "vm3")->places, 0);
    if (node)
        fixture_place(scene->bench.world, "vm3", node)->active = TRUE;
}

static const HaView *view_of(const Scene *scene)
{
    return ha_core_view(scene->bench.core);
}

static void assert_said(const Scene *scene, const char *line)
{
    if (!strstr(scene->said->str, line))
        fail_msg("no '%s' in:\n%s", line, scene->said->str);
}

static int setup(void **state)
{
    Scene *scene = g_new(Scene, 1);
    *scene = (Scene){.bench = bench_leading(), .said = g_string_new(NULL), .members = 3};
    fixture_add(scene->bench.world, "vm3", "node3", 512);
    tell_needs(&scene->bench);
    show(scene, "node2");
    pass(scene, 1000);
    g_string_truncate(scene->said, 0);
    *state = scene;
    return 0;
}

static int teardown(void **state)
{
    Scene *scene = *state;
    bench_free(&scene->bench);
    g_string_free(scene->said, TRUE);
    g_free(scene);
    return 0;
}

static void a_restarted_cib_manager_is_no_news(void **state)
{
    Scene *scene = *state;
    lose_cib(scene, TRUE);
    assert_string_equal(view_of(scene)->awaited, "Pacemaker on this host to respond");
    pass(scene, 2000);
    all_are(scene, HA_NODE_OFFLINE, TRUE);
    vm3_is_on(scene, NULL);
    show(scene, NULL);
    assert_string_equal(view_of(scene)->awaited, "Pacemaker on node1, node2, node3 to join the cluster");
    pass(scene, 20000);
    node_is(scene, "node1", HA_NODE_ONLINE, FALSE);
    node_is(scene, "node2", HA_NODE_ONLINE, FALSE);
    node_is(scene, "node3", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node1");
    pass(scene, 10000);
    assert_int_equal(ha_config_find_node(view_of(scene)->config, "node3")->state, HA_NODE_ONLINE);
    node_is(scene, "node3", HA_NODE_ONLINE, FALSE);
    vm3_is_on(scene, "node3");
    show(scene, "node1");
    assert_null(view_of(scene)->awaited);
    assert_string_equal(view_of(scene)->config->dc, "node1");
    assert_string_equal(scene->said->str, "");
}

static void a_stopped_pacemaker_is_not_awaited(void **state)
{
    Scene *scene = *state;
    lose_cib(scene, TRUE);
    lose_cib(scene, FALSE);
    assert_null(view_of(scene)->awaited);
    assert_null(view_of(scene)->config);
    all_are(scene, HA_NODE_OFFLINE, TRUE); /* it is started again */
    show(scene, NULL);
    assert_non_null(view_of(scene)->awaited);
    assert_null(view_of(scene)->config);
    all_are(scene, HA_NODE_ONLINE, FALSE);
    show(scene, "node2");
    assert_string_equal(scene->said->str, "");
}

static void a_cib_that_stays_away_is_given_up(void **state)
{
    Scene *scene = *state;
    lose_cib(scene, TRUE);
    assert_true(ha_core_next_deadline(scene->bench.core) <= scene->bench.now_ms + HA_GAP_MS);
    pass(scene, HA_GAP_MS - 1000);
    assert_non_null(view_of(scene)->awaited);
    pass(scene, 5000);
    assert_null(view_of(scene)->awaited);
    assert_null(view_of(scene)->config);
}

static void a_member_that_does_not_rejoin_is_not_called_lost(void **state)
{
    Scene *scene = *state;
    node_is(scene, "node3", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node2");
    pass(scene, 2 * HA_GAP_MS);
    assert_null(view_of(scene)->awaited);
    assert_true(ha_config_find_node(view_of(scene)->config, "node3")->unjoined);
    node_is(scene, "node3", HA_NODE_ONLINE, FALSE);
    show(scene, "node2");
    assert_string_equal(scene->said->str,
        "node-state node3: Pacemaker is not responding, but the host is still a corosync member\n"
        "node-state node3: Pacemaker is running again\n");
}

static void a_member_whose_join_was_dropped_is_called_pending(void **state)
{
    Scene *scene = *state;
    node_is(scene, "node3", HA_NODE_OFFLINE, TRUE);
    fixture_node(scene->bench.world, "node3")->pending = TRUE;
    show(scene, "node2");
    pass(scene, 2 * HA_GAP_MS);
    assert_string_equal(scene->said->str, "node-state node3: Pacemaker has not completed its join\n");
}

static void a_host_that_reports_a_stopped_pacemaker_is_not_awaited(void **state)
{
    Scene *scene = *state;
    node_is(scene, "node3", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node2");
    g_ptr_array_add(fixture_report(scene->bench.world, "node3")->facts, ha_fact_new(HA_GAP_FACT, "", NULL, 0));
    pass(scene, 1000);
    assert_null(view_of(scene)->awaited);
    assert_said(scene, "node3: Pacemaker is not responding");
}

static void an_orderly_stop_is_told_at_once(void **state)
{
    Scene *scene = *state;
    fixture_node(scene->bench.world, "node2")->stopping = TRUE;
    show(scene, "node1");
    fixture_node(scene->bench.world, "node2")->stopping = FALSE;
    node_is(scene, "node2", HA_NODE_OFFLINE, TRUE);
    show(scene, "node1");
    assert_null(view_of(scene)->awaited);
    assert_string_equal(
        scene->said->str, "node-state node2: Pacemaker was stopped, but the host is still a corosync member\n");
    give_members(&scene->bench, 1, TRUE);
    record(scene);
    assert_said(scene, "node-state node2: online -> offline\n");
}

static void a_stop_that_the_dc_records_late_is_no_loss(void **state)
{
    Scene *scene = *state;
    HaConfigNode *node = fixture_node(scene->bench.world, "node2");
    node->stopping = TRUE;
    show(scene, "node1");
    node->stopping = FALSE;
    node_is(scene, "node2", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node1");
    assert_null(view_of(scene)->awaited);
    pass(scene, 90000);
    node->down = TRUE;
    node_is(scene, "node2", HA_NODE_OFFLINE, TRUE);
    show(scene, "node1");
    assert_false(ha_config_find_node(view_of(scene)->config, "node2")->unjoined);
    node->down = FALSE;
    node_is(scene, "node2", HA_NODE_ONLINE, FALSE);
    show(scene, "node1");
    assert_string_equal(scene->said->str,
        "node-state node2: Pacemaker is not responding, but the host is still a corosync member\n"
        "node-state node2: Pacemaker is running again\n");
    node_is(scene, "node2", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node1");
    assert_non_null(view_of(scene)->awaited);
}

static void a_host_that_is_fenced_during_its_stop_is_lost(void **state)
{
    Scene *scene = *state;
    HaConfigNode *node = fixture_node(scene->bench.world, "node3");
    node->stopping = TRUE;
    show(scene, "node1");
    node->stopping = FALSE;
    node_is(scene, "node3", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node1");
    node3_leaves(scene);
    assert_said(scene, "failover-begun node3: vm3\n");
}

static void a_member_that_is_fenced_is_lost_with_its_vms(void **state)
{
    Scene *scene = *state;
    node_is(scene, "node3", HA_NODE_UNCLEAN, TRUE);
    show(scene, "node2");
    pass(scene, 7000);
    assert_string_equal(scene->said->str, "");
    node3_leaves(scene);
    assert_null(view_of(scene)->awaited);
    assert_said(scene, "failover-begun node3: vm3\n");
}

static void lose_node3_unseen(Scene *scene, gboolean returning)
{
    lose_cib(scene, returning);
    pass(scene, 2000);
    node3_leaves(scene);
    pass(scene, 19000);
    fixture_says(scene->bench.world, "node2", "vm3", HA_VM_RUNNING, 512);
    pass(scene, 1000);
    node_is(scene, "node3", HA_NODE_OFFLINE, FALSE);
    vm3_is_on(scene, "node2");
    show(scene, "node2");
    assert_said(scene, "failover-begun node3: vm3\n");
    assert_said(scene, "declared lost after 0.0 s, fenced after 20.0 s, 1 VM recovered: vm3 on node2");
}

static void a_whole_failover_during_a_gap_is_told_afterwards(void **state)
{
    lose_node3_unseen(*state, TRUE);
}

static void a_whole_failover_while_pacemaker_is_stopped_is_told_afterwards(void **state)
{
    lose_node3_unseen(*state, FALSE);
}

static void a_host_missing_from_a_new_status_section_is_not_fenced_yet(void **state)
{
    Scene *scene = *state;
    vm3_is_on(scene, NULL);
    show(scene, "node1");
    node3_leaves(scene);
    node_is(scene, "node3", HA_NODE_OFFLINE, TRUE);
    show(scene, "node1");
    assert_said(scene, "failover-begun node3: vm3\n");
    assert_null(strstr(scene->said->str, ha_note_word(HA_NOTE_NODE_FENCED)));
    node_is(scene, "node3", HA_NODE_OFFLINE, FALSE);
    show(scene, "node1");
    assert_said(scene, ha_note_word(HA_NOTE_NODE_FENCED));
}

static void requests_are_turned_back_and_a_drain_goes_on_afterwards(void **state)
{
    Scene *scene = *state;
    ha_wish_parse("drain since=1 by=root@node1", &fixture_node(scene->bench.world, "node3")->wish);
    node_is(scene, "node2", HA_NODE_OFFLINE, TRUE);
    show(scene, "node1");
    assert_null(effect(&scene->bench, HA_EFFECT_CHANGE));
    ask(&scene->bench, HA_REQUEST_VM_STOP, NULL, "vm1");
    assert_int_equal(effect(&scene->bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_NO_PACEMAKER);
    pass(scene, 30000);
    node_is(scene, "node2", HA_NODE_ONLINE, FALSE);
    show(scene, "node1");
    const HaEffect *write = effect(&scene->bench, HA_EFFECT_CHANGE);
    gboolean pinned = FALSE;
    assert_non_null(write);
    for (guint i = 0; i < write->changes->len; i++)
        pinned |= ((const HaChange *)write->changes->pdata[i])->kind == HA_CHANGE_PIN_SET;
    assert_true(pinned);
}

#define SCENE(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE(a_restarted_cib_manager_is_no_news),
        SCENE(a_stopped_pacemaker_is_not_awaited),
        SCENE(a_cib_that_stays_away_is_given_up),
        SCENE(a_member_that_does_not_rejoin_is_not_called_lost),
        SCENE(a_member_whose_join_was_dropped_is_called_pending),
        SCENE(a_host_that_reports_a_stopped_pacemaker_is_not_awaited),
        SCENE(an_orderly_stop_is_told_at_once),
        SCENE(a_stop_that_the_dc_records_late_is_no_loss),
        SCENE(a_host_that_is_fenced_during_its_stop_is_lost),
        SCENE(a_member_that_is_fenced_is_lost_with_its_vms),
        SCENE(a_whole_failover_during_a_gap_is_told_afterwards),
        SCENE(a_whole_failover_while_pacemaker_is_stopped_is_told_afterwards),
        SCENE(a_host_missing_from_a_new_status_section_is_not_fenced_yet),
        SCENE(requests_are_turned_back_and_a_drain_goes_on_afterwards),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
