/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands that take a site, against a hactld that the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

/* node1 and node2 are in site east; node3 has none. */
static void film_with_sites(Film *film)
{
    film_init(film);
    for (gsize i = 0; i < film->cluster->view.n_nodes; i++) {
        film->cluster->view.nodes[i]->site = i < 2 ? (char *)"east" : NULL;
        film->cluster->view.nodes[i]->report->version = (char *)HACTL_VERSION;
    }
}

static void assert_obeys(const char *schema, const Run *run)
{
    g_autofree char *wrong = cli_schema_check(schema, run->out);
    assert_int_equal(run->exit, CLI_EXIT_DONE);
    assert_string_equal(wrong ? wrong : "", "");
}

static void a_site_is_set_and_removed(void **state)
{
    g_auto(Film) film;
    film_with_sites(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) set = HACTL(server, "node", "set", "node3", "node1", "node3", "--site", "East");
    assert_string_equal(set.out, "node1 is already in site east\nnode3 is now in site east\n");
    assert_int_equal(film.request->manifest->hosts->len, 2);
    assert_string_equal(((const HaManifestHost *)film.request->manifest->hosts->pdata[1])->site, "east");
    g_auto(Run) removed = HACTL(server, "node", "set", "node1", "--site=", "--json");
    assert_obeys("node-set.json", &removed);
    assert_null(((const HaManifestHost *)film.request->manifest->hosts->pdata[0])->site);
}

static void sites_are_shown(void **state)
{
    g_auto(Film) film;
    film_with_sites(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) list = HACTL(server, "node", "list");
    assert_true(g_regex_match_simple("^NODE +SITE +STATE.*\nnode1 +east ", list.out, 0, 0));
    g_auto(Run) show = HACTL(server, "node", "show", "node1", "--json");
    assert_obeys("node.json", &show);
    assert_non_null(strstr(show.out, "\"east\""));
}

static void a_site_is_one_request(void **state)
{
    static const char *const verbs[] = {"drain", "undrain"};
    for (gsize i = 0; i < G_N_ELEMENTS(verbs); i++) {
        g_auto(Film) film;
        film_with_sites(&film);
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) dry = HACTL(server, verbs[i], "--site", "east", "--dry-run", "--json");
        assert_obeys("plan.json", &dry);
        g_auto(Run) run = HACTL(server, verbs[i], "--site", "EAST", "--wait=no");
        assert_int_equal(run.exit, CLI_EXIT_DONE);
        assert_int_equal(film.n_requests, 1);
        assert_string_equal(film.request->node, "node1");
        assert_int_equal(film.request->nodes->len, 1);
        assert_string_equal(film.request->nodes->pdata[0], "node2");
    }
}

static void bad_input_sends_nothing(void **state)
{
    static const struct {
        const char *words[6];
        CliExit exit;
        const char *says;
    } rows[] = {
        {{"node", "set", "node1"}, CLI_EXIT_USAGE, "nothing to set"},
        {{"node", "set", "node1", "--site", "rack a"}, CLI_EXIT_USAGE, "invalid name"},
        {{"node", "set", "node9", "--site", "a"}, CLI_EXIT_UNKNOWN, "no host named node9"},
        {{"capacity", "--site="}, CLI_EXIT_USAGE, "invalid name"},
        {{"drain"}, CLI_EXIT_USAGE, "an argument is missing"},
        {{"drain", "node1", "--site", "east"}, CLI_EXIT_USAGE, "cannot be combined"},
        {{"drain", "--site", "west"}, CLI_EXIT_UNKNOWN, "the sites are east"},
        {{"undrain", "--site="}, CLI_EXIT_UNKNOWN, "the sites are east"},
        {{"node", "set", "node1", "--site", "a"}, CLI_EXIT_REFUSED, "node3 runs hactl 0.9.0"},
        {{"group", "create", "g", "prefer_site=east"}, CLI_EXIT_REFUSED, "node3 runs hactl 0.9.0"},
        {{"undrain", "--site", "east"}, CLI_EXIT_REFUSED, "node3 runs hactl 0.9.0"},
        {{"group", "create", "g", "start_s=300"}, CLI_EXIT_REFUSED, "runs an older hactl, which would reset start_s"},
    };
    g_auto(Film) film;
    film_with_sites(&film);
    film.cluster->view.nodes[2]->report->version = (char *)"0.9.0";
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Run) run = run_hactl(cli_server_path(server), rows[i].words);
        run_assert_error(&run, (int)rows[i].exit, rows[i].says);
    }
    assert_int_equal(film.n_requests, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_site_is_set_and_removed),
        cmocka_unit_test(sites_are_shown),
        cmocka_unit_test(a_site_is_one_request),
        cmocka_unit_test(bad_input_sends_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
