/* SPDX-License-Identifier: GPL-2.0-or-later */
/* --suspend-rules and `hactl whatif`, against a hactld that the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

static void the_option_needs_hosts_that_know_it(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) drain = HACTL(server, "drain", "node3", "--suspend-rules");
    g_auto(Run) update = HACTL(server, "update", "--suspend-rules");

    run_assert_error(&drain, CLI_EXIT_REFUSED, "too old for --suspend-rules");
    run_assert_error(&update, CLI_EXIT_REFUSED, "too old for --suspend-rules");
    assert_int_equal(film.n_requests, 0);
}

static void the_option_reaches_the_leader(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    for (gsize i = 0; i < film.cluster->view.n_nodes; i++) {
        Hactl__Report *report = film.cluster->view.nodes[i]->report;
        report->has_knows_suspend = report->knows_suspend = TRUE;
    }
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);

    g_auto(Run) drain = HACTL(server, "drain", "node3", "--suspend-rules", "--wait=no");
    assert_int_equal(drain.exit, CLI_EXIT_DONE);
    assert_true(film.request->suspends_rules);
    g_auto(Run) update = HACTL(server, "update", "--suspend-rules", "--wait=no");
    assert_int_equal(update.exit, CLI_EXIT_DONE);
    assert_true(film.request->update->suspends_rules);
}

static void whatif_predicts_from_the_status(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);

    g_auto(Run) drain = HACTL(server, "whatif", "drain node1");
    assert_int_equal(drain.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(drain.out, "vm1: from node1 to node"));
    g_auto(Run) down = HACTL(server, "whatif", "--json", "power off node1", "power off node2");
    g_autofree char *wrong = cli_schema_check("whatif.json", down.out);
    assert_int_equal(down.exit, CLI_EXIT_PARTIAL);
    assert_string_equal(wrong ? wrong : "", "");
    g_auto(Run) unknown = HACTL(server, "whatif", "power off node9");
    run_assert_error(&unknown, CLI_EXIT_USAGE, "there is no host \"node9\"");
    g_auto(Run) option = HACTL(server, "whatif", "--", "--verbose");
    run_assert_error(&option, CLI_EXIT_USAGE, "cannot begin with a dash");
    assert_int_equal(film.n_requests, 0);
}

static void whatif_needs_quorum(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.quorate = FALSE;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "whatif", "power off node1");

    run_assert_error(&run, CLI_EXIT_NOT_QUORATE, "it has no quorum");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_option_needs_hosts_that_know_it),
        cmocka_unit_test(the_option_reaches_the_leader),
        cmocka_unit_test(whatif_predicts_from_the_status),
        cmocka_unit_test(whatif_needs_quorum),
    };
    g_setenv("PATH", HACTL_SIM_DIR, TRUE);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
