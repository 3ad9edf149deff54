/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When `hactl pki replace` refuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/commands/support/cli_rekey_guard.h"
#include "agent/core/fencing/ha_sbd.h"
#include "agent/ops/setup/cli_rekey.h"
#include "agent/core/util/ha_types.h"
#include "agent/setup/su_layout.h"

#include <string.h>

#define CONF "totem {\n    cluster_name: prod\n}\n"

static void assert_refused(const Hactl__View *view, gboolean force, CliExit code, const char *words)
{
    g_autoptr(GError) error = NULL;
    assert_false(cli_rekey_check(view, CONF, force, &error));
    assert_int_equal(error->code, code);
    if (!strstr(error->message, words))
        fail_msg("\"%s\" does not say \"%s\"", error->message, words);
}

static void no_host_is_locked_out_silently(void **state)
{
    g_autofree char *digest = su_layout_digest(CONF);
    Hactl__Fact file = HACTL__FACT__INIT, *facts[] = {&file};
    Hactl__ViewNode node = HACTL__VIEW_NODE__INIT, *nodes[] = {&node};
    Hactl__View view = HACTL__VIEW__INIT;
    file.text = digest;
    node.node = "node2";
    node.heard = node.runs_tasks = TRUE;
    node.layout = facts;
    node.n_layout = 1;
    view.nodes = nodes;
    view.n_nodes = 1;
    assert_refused(&view, TRUE, CLI_EXIT_NOT_QUORATE, "not quorate");
    view.quorate = TRUE;
    assert_true(cli_rekey_check(&view, CONF, FALSE, NULL));

    file.text = "another";
    assert_refused(&view, TRUE, CLI_EXIT_REFUSED, "node2 has or runs a different corosync.conf");
    node.runs_tasks = FALSE;
    assert_refused(&view, TRUE, CLI_EXIT_REFUSED, "hactld on node2 is not responding");
    node.heard = FALSE;
    node.state = HA_NODE_UNCLEAN;
    assert_refused(&view, TRUE, CLI_EXIT_REFUSED, "has not been fenced");
    node.state = HA_NODE_OFFLINE;
    assert_refused(&view, FALSE, CLI_EXIT_REFUSED, "offline hosts (node2)");
    assert_true(cli_rekey_check(&view, CONF, TRUE, NULL));
}

static void old_corosync_reads_its_key_only_once(void **state)
{
    assert_true(cli_rekey_reloads_key("Corosync Cluster Engine, version '3.1.7'\n"));
    assert_true(cli_rekey_reloads_key("Corosync Cluster Engine, version '4.0.0'\n"));
    assert_false(cli_rekey_reloads_key("Corosync Cluster Engine, version '3.0.4'\n"));
    assert_false(cli_rekey_reloads_key(""));
}

static void the_token_comes_from_the_member_before(void **state)
{
    IoCmapNode nodes[] = {{1, "a", NULL, TRUE}, {2, "b", NULL, FALSE}, {5, "c", NULL, TRUE}, {7, "d", NULL, TRUE}};
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    for (guint i = 0; i < G_N_ELEMENTS(nodes); i++)
        g_ptr_array_add(all, &nodes[i]);
    assert_string_equal(cli_rekey_predecessor(&(IoCmap){NULL, 1, all}), "d");
    assert_string_equal(cli_rekey_predecessor(&(IoCmap){NULL, 5, all}), "a");
    assert_string_equal(cli_rekey_predecessor(&(IoCmap){NULL, 7, all}), "c");
    nodes[0].member = nodes[3].member = FALSE;
    assert_string_equal(cli_rekey_predecessor(&(IoCmap){NULL, 5, all}), "c");
}

static void an_admins_disarm_stays_the_admins(void **state)
{
    Hactl__Disarm disarm = HACTL__DISARM__INIT;
    Hactl__View view = HACTL__VIEW__INIT;
    Hactl__Request request;
    view.time_s = 1000;
    assert_true(cli_rekey_guard_request(&view, &request));
    assert_string_equal(request.why, CLI_REKEY_GUARD_WHY);
    assert_int_equal(request.deadline_s, CLI_REKEY_GUARD_S);

    view.disarm = &disarm;
    disarm.by = "anna@node2";
    disarm.until_s = view.time_s + CLI_REKEY_GUARD_S;
    assert_false(cli_rekey_guard_request(&view, &request));
    disarm.until_s = view.time_s + 5; /* it would end during the switch */
    assert_true(cli_rekey_guard_request(&view, &request));
    assert_string_equal(request.by, "anna@node2");
    assert_null(request.why);

    disarm.why = CLI_REKEY_GUARD_WHY; /* left by an interrupted run */
    assert_true(cli_rekey_guard_request(&view, &request));
    assert_null(request.by);
    assert_string_equal(request.why, CLI_REKEY_GUARD_WHY);
}

static void a_host_is_back_when_pacemaker_has_it(void **state)
{
    Hactl__ViewNode was = HACTL__VIEW_NODE__INIT, *before_nodes[] = {&was};
    Hactl__View before = HACTL__VIEW__INIT;
    was.node = "node2";
    was.heard = before.quorate = TRUE;
    was.state = HA_NODE_ONLINE;
    before.nodes = before_nodes;
    before.n_nodes = 1;
    Hactl__ViewNode is = was, *now_nodes[] = {&is};
    Hactl__View now = before;
    now.nodes = now_nodes;
    assert_null(cli_rekey_guard_absent(&before, &now));
    is.state = HA_NODE_UNCLEAN;
    assert_string_equal(cli_rekey_guard_absent(&before, &now), "node2");
    is = was;
    is.pending = TRUE;
    assert_string_equal(cli_rekey_guard_absent(&before, &now), "node2");
    is = was;
    is.heard = FALSE;
    assert_string_equal(cli_rekey_guard_absent(&before, &now), "node2");
    was.heard = FALSE; /* left out with --force */
    assert_null(cli_rekey_guard_absent(&before, &now));
}

static const char *gap_with(HaSbd *sbd, gboolean has_dlm)
{
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fact_free);
    Hactl__Fact sent[16], *list[G_N_ELEMENTS(sent)];
    Hactl__ViewNode node = HACTL__VIEW_NODE__INIT, *nodes[] = {&node};
    Hactl__View view = HACTL__VIEW__INIT;
    sbd->ring.token_ms = 3000;
    ha_sbd_fill(sbd, facts);
    ha_facts_sort(facts);
    assert_true(facts->len <= G_N_ELEMENTS(sent));
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        sent[i] = (Hactl__Fact){.id = fact->id, .subject = fact->subject, .text = fact->text, .value = fact->value};
        list[i] = &sent[i];
    }
    node.sbd = list;
    node.n_sbd = facts->len;
    view.nodes = nodes;
    view.n_nodes = 1;
    return cli_rekey_guard_gap(&view, has_dlm);
}

static void some_fencing_ignores_a_disarm(void **state)
{
    assert_null(gap_with(&(HaSbd){0}, FALSE));
    assert_non_null(gap_with(&(HaSbd){0}, TRUE));
    assert_non_null(gap_with(&(HaSbd){.runs = TRUE, .timeout_s = 15}, FALSE));
    assert_null(gap_with(&(HaSbd){.runs = TRUE, .timeout_s = 15, .disk = "/dev/sdb"}, FALSE));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_host_is_locked_out_silently),
        cmocka_unit_test(the_token_comes_from_the_member_before),
        cmocka_unit_test(old_corosync_reads_its_key_only_once),
        cmocka_unit_test(an_admins_disarm_stays_the_admins),
        cmocka_unit_test(a_host_is_back_when_pacemaker_has_it),
        cmocka_unit_test(some_fencing_ignores_a_disarm),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
