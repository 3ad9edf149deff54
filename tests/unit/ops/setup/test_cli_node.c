/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts come and go: who has the new corosync.conf, and which host may leave. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/ops/setup/cli_node_guard.h"
#include "agent/ops/setup/cli_pki.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/model/ha_group.h"
#include "agent/core/fencing/ha_layout.h"
#include "agent/core/util/ha_types.h"
#include "agent/migrate/mig_error.h"

#define NODES 3u

/* Three hosts that run, and have one file in force. */
typedef struct {
    Hactl__View view;
    Hactl__ViewNode nodes[NODES], *list[NODES];
    Hactl__Report reports[NODES];
    Hactl__Fact files[NODES], runs[NODES], *facts[NODES][2];
    Hactl__Group group, *groups[1];
    char *only_on[1];
} Fixture;

static void begin(Fixture *f)
{
    static char *const names[NODES] = {(char *)"node1", (char *)"node2", (char *)"node3"};
    hactl__view__init(&f->view);
    f->view.self = names[0];
    f->view.quorate = TRUE;
    f->view.nodes = f->list;
    f->view.n_nodes = NODES;
    for (guint i = 0; i < NODES; i++) {
        hactl__view_node__init(&f->nodes[i]);
        hactl__report__init(&f->reports[i]);
        hactl__fact__init(&f->files[i]);
        hactl__fact__init(&f->runs[i]);
        f->files[i].id = f->runs[i].id = (char *)HA_LAYOUT;
        f->files[i].text = (char *)"new";
        f->runs[i].subject = (char *)HA_LAYOUT_RUNS;
        f->runs[i].value = 2;
        f->facts[i][0] = &f->files[i];
        f->facts[i][1] = &f->runs[i];
        f->nodes[i].layout = f->facts[i];
        f->nodes[i].n_layout = 2;
        f->reports[i].version = (char *)"0.3.0";
        f->nodes[i].node = names[i];
        f->nodes[i].state = HA_NODE_ONLINE;
        f->nodes[i].heard = f->nodes[i].agent = TRUE;
        f->nodes[i].report = &f->reports[i];
        f->list[i] = &f->nodes[i];
    }
}

static void who_lags_is_named(void **state)
{
    Fixture f;
    begin(&f);
    assert_null(cli_layout_behind(&f.view, "new", 2, NULL));
    f.files[1].text = (char *)"old";
    f.runs[2].value = 1;
    f.nodes[0].heard = FALSE; /* it is off: its file is another matter */
    f.files[0].text = (char *)"old";
    g_autofree char *file = cli_layout_behind(&f.view, "new", 0, NULL),
                    *both = cli_layout_behind(&f.view, "new", 2, NULL);
    g_autofree char *but = cli_layout_behind(&f.view, "new", 2, "node3"), *off = cli_layout_off(&f.view, NULL);
    assert_string_equal(file, "node2");
    assert_string_equal(both, "node2, node3");
    assert_string_equal(but, "node2");
    assert_string_equal(off, "node1");

    f.runs[1].subject = (char *)HA_LAYOUT_FAILURE;
    f.runs[1].text = (char *)"no room left";
    g_autofree char *why = cli_layout_behind(&f.view, "new", 0, NULL);
    assert_string_equal(why, "node2 (no room left)");
}

static void hosts_that_can_not_take_it_are_named(void **state)
{
    Fixture f;
    begin(&f);
    assert_null(cli_layout_unable(&f.view));
    f.nodes[1].n_layout = 0;
    g_autofree char *old = cli_layout_unable(&f.view);
    assert_non_null(strstr(old, "node2 runs hactl 0.3.0"));
    f.nodes[1].agent = FALSE;
    g_autofree char *silent = cli_layout_unable(&f.view);
    assert_non_null(strstr(silent, "systemctl start hactld"));
    f.nodes[1].heard = FALSE;
    assert_null(cli_layout_unable(&f.view));
}

static void refused(Fixture *f, const char *says)
{
    g_autoptr(GError) error = NULL;
    assert_false(cli_node_remove_check(&f->view, &f->nodes[2], FALSE, &error));
    assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_REFUSED));
    if (!strstr(error->message, says))
        fail_msg("'%s' does not say '%s'", error->message, says);
}

static void a_host_leaves_when_nothing_is_lost(void **state)
{
    Fixture f;
    begin(&f);
    assert_true(cli_node_remove_check(&f.view, &f.nodes[2], FALSE, NULL));

    f.nodes[2].n_vms = 2;
    refused(&f, "2 VMs are running on the host; run 'hactl drain node3' first");
    f.nodes[2].n_vms = 0;

    f.nodes[1].heard = FALSE;
    refused(&f, "would lose quorum");
    f.nodes[2].heard = FALSE; /* it has burnt down: the others are no fewer without it */
    f.nodes[2].state = HA_NODE_OFFLINE;
    assert_true(cli_node_remove_check(&f.view, &f.nodes[2], FALSE, NULL));
    f.nodes[2].state = HA_NODE_UNCLEAN;
    refused(&f, "hactl fence confirm node3");
}

static void a_group_keeps_a_place(void **state)
{
    Fixture f;
    begin(&f);
    hactl__group__init(&f.group);
    f.only_on[0] = (char *)"node3";
    f.groups[0] = &f.group;
    f.group.name = (char *)"license";
    f.group.only_on = f.only_on;
    f.group.n_only_on = 1;
    f.view.groups = f.groups;
    f.view.n_groups = 1;
    assert_true(cli_node_remove_check(&f.view, &f.nodes[2], FALSE, NULL)); /* soft: they run elsewhere too */
    f.group.only_on_strength = HA_RULE_HARD;
    refused(&f, "hactl group set license only_on=");
}

static void a_host_that_runs_keeps_its_address(void **state)
{
    Fixture f;
    g_autoptr(GError) error = NULL;
    begin(&f);
    assert_false(cli_node_address_check(&f.view, &f.nodes[2], &error));
    assert_non_null(strstr(error->message, "systemctl stop hactld pacemaker corosync"));
    f.nodes[2].heard = FALSE;
    f.nodes[2].state = HA_NODE_OFFLINE;
    assert_true(cli_node_address_check(&f.view, &f.nodes[2], NULL));
}

static void not_replaced(Fixture *f, guint node, const char *says)
{
    g_autoptr(GError) error = NULL;
    assert_false(cli_node_replace_check(&f->view, &f->nodes[node], &error));
    if (!strstr(error->message, says))
        fail_msg("'%s' does not say '%s'", error->message, says);
}

static void only_a_host_that_is_off_is_replaced(void **state)
{
    Fixture f;
    begin(&f);
    not_replaced(&f, 0, "local host");
    not_replaced(&f, 2, "hactl drain node3");
    f.nodes[2].heard = f.nodes[2].agent = FALSE; /* Pacemaker has not noticed yet */
    not_replaced(&f, 2, "has not been fenced");
    refused(&f, "has not been fenced");
    f.nodes[2].state = HA_NODE_UNCLEAN;
    not_replaced(&f, 2, "hactl fence confirm node3");
    f.nodes[2].state = HA_NODE_OFFLINE;
    assert_true(cli_node_replace_check(&f.view, &f.nodes[2], NULL));
    f.nodes[2].beat = HA_BEAT_ISOLATED; /* as in a cluster without fencing */
    f.nodes[2].beat_place = (char *)"/srv/vms";
    not_replaced(&f, 2, "heartbeats");
}

static void a_host_that_pacemaker_has_never_seen_is_not_forgotten(void **state)
{
    static const char status[] = "<pacemaker-result><nodes><node name='node2' online='false' unclean='false'/>"
                                 "<node name='node3' online='false' unclean='true'/></nodes></pacemaker-result>";
    g_autoptr(GError) unseen = NULL, silent = NULL;
    assert_true(cli_node_fenced_check(status, "node2", NULL));
    assert_true(cli_node_fenced_check(status, "node4", NULL));
    assert_false(cli_node_fenced_check(status, "node3", &unseen));
    assert_non_null(strstr(unseen->message, "'stonith_admin --confirm node3'"));
    assert_false(cli_node_fenced_check("", "node2", &silent));
    assert_non_null(strstr(silent->message, "cannot tell"));
}

static void a_change_that_costs_the_quorum_is_refused(void **state)
{
    g_autoptr(GError) error = NULL;
    assert_true(cli_node_votes_check((SuVotes){.present = 3, .needed = 3, .expected = 4}, "", "wait", NULL));
    assert_false(cli_node_votes_check((SuVotes){.present = 2, .needed = 3, .expected = 4}, "node3", "wait", &error));
    assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_REFUSED));
    assert_non_null(strstr(error->message, "2 of 4 votes and need 3 (offline or not joined yet: node3)"));
}

/* Before there is a cluster, and until it has had a quorum, one thing is to be done. */
static void a_newcomer_is_told_the_next_step(void **state)
{
    Fixture f;
    g_autoptr(HaFinding) plain = cli_begin_of_conf(NULL);
    assert_non_null(strstr(plain->remedy, "hactl init "));
    assert_null(cli_begin_of_conf("nodelist {\n node {\n ring0_addr: 10.0.0.1\n }\n}\n"));

    begin(&f);
    f.view.quorate = f.nodes[1].heard = f.nodes[2].heard = FALSE;
    g_autoptr(HaFinding) alone = cli_begin_of_view(&f.view);
    assert_string_equal(alone->text, "the cluster has no quorum yet: this host sees 1 of 3 hosts");
    assert_string_equal(
        alone->remedy, "run 'hactl join node1' on any missing host (node2, node3) that has not joined the cluster yet");
    f.view.term = 4; /* somebody led once: these hosts are lost */
    assert_null(cli_begin_of_view(&f.view));
}

static void a_wait_says_for_what_and_how_long(void **state)
{
    g_autofree char *line = cli_busy_line("join", "quorum", 118), *endless = cli_busy_line("join", "quorum", 0);
    assert_string_equal(line, "join: waiting for quorum, for up to 118 s");
    assert_string_equal(endless, "join: waiting for quorum");
}

static void a_command_that_polls_prints_its_wait_once(void **state)
{
    assert_true(cli_busy_is_news("snapshot create web1: waiting for node2"));
    assert_false(cli_busy_is_news("snapshot create web1: waiting for node2"));
    assert_true(cli_busy_is_news("snapshot create web1: waiting for node1"));
    assert_true(cli_busy_is_news("snapshot create web1: waiting for node2"));
}

static void a_slow_test_migration_is_not_blamed_on_certificates(void **state)
{
    g_autoptr(GError) slow = g_error_new_literal(MIG_ERROR, MIG_ERROR_TIMEOUT, "no answer");
    g_autoptr(GError) refused = g_error_new_literal(MIG_ERROR, MIG_ERROR_FAILED, "refused");

    for (MigProbeResult step = MIG_PROBE_START; step <= MIG_PROBE_MIGRATE; step++) {
        g_autofree char *late = cli_pki_explain(step, slow, "node1"), *failed = cli_pki_explain(step, refused, "node1");

        assert_null(strstr(late, "certificates"));
        assert_int_equal(strstr(failed, "certificates") != NULL, step != MIG_PROBE_START);
        assert_int_equal(strstr(late, "16514") != NULL, step != MIG_PROBE_START);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_lags_is_named),
        cmocka_unit_test(hosts_that_can_not_take_it_are_named),
        cmocka_unit_test(a_host_leaves_when_nothing_is_lost),
        cmocka_unit_test(a_group_keeps_a_place),
        cmocka_unit_test(a_host_that_runs_keeps_its_address),
        cmocka_unit_test(only_a_host_that_is_off_is_replaced),
        cmocka_unit_test(a_host_that_pacemaker_has_never_seen_is_not_forgotten),
        cmocka_unit_test(a_change_that_costs_the_quorum_is_refused),
        cmocka_unit_test(a_newcomer_is_told_the_next_step),
        cmocka_unit_test(a_wait_says_for_what_and_how_long),
        cmocka_unit_test(a_command_that_polls_prints_its_wait_once),
        cmocka_unit_test(a_slow_test_migration_is_not_blamed_on_certificates),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
