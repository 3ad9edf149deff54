/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When `hactl pki replace` refuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/job/setup/cli_rekey.h"
#include "agent/core/model/ha_types.h"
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_host_is_locked_out_silently),
        cmocka_unit_test(the_token_comes_from_the_member_before),
        cmocka_unit_test(old_corosync_reads_its_key_only_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
