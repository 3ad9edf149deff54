/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl config, against a hactld that the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

static void film_with_settings(Film *film, gboolean new_leader)
{
    static const char *const pairs[][2] = {
        {"hactl-alert-decay", "soon"}, {"hactl-spare-hosts", "2"}, {"hactl_probes", "all"}};
    static Hactl__FenceParameter settings[G_N_ELEMENTS(pairs)], *pointers[G_N_ELEMENTS(pairs)];
    film_init(film);
    Hactl__View *view = &film->cluster->view;
    for (gsize i = 0; i < G_N_ELEMENTS(pairs); i++) {
        hactl__fence_parameter__init(pointers[i] = &settings[i]);
        settings[i].name = (char *)pairs[i][0];
        settings[i].value = (char *)pairs[i][1];
    }
    view->settings = pointers;
    view->n_settings = G_N_ELEMENTS(pairs);
    view->has_lists_settings = view->lists_settings = TRUE;
    for (gsize i = 0; i < view->n_nodes; i++)
        view->nodes[i]->report->has_knows_config = view->nodes[i]->report->knows_config = new_leader;
}

static void assert_obeys(const char *schema, const Run *run)
{
    g_autofree char *wrong = cli_schema_check(schema, run->out);
    assert_int_equal(run->exit, CLI_EXIT_DONE);
    assert_string_equal(wrong ? wrong : "", "");
}

static void settings_are_shown(void **state)
{
    g_auto(Film) film;
    film_with_settings(&film, TRUE);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) list = HACTL(server, "config", "list");
    assert_true(g_regex_match_simple("\nhactl-spare-hosts +1 +2\n +How many host failures", list.out, 0, 0));
    assert_true(
        g_regex_match_simple("\nhactl-alert-decay +600 +soon\n +invalid value, treated as 600", list.out, 0, 0));
    assert_non_null(strstr(list.out, "hactl config unset hactl_probes"));
    g_auto(Run) json = HACTL(server, "config", "list", "--json");
    assert_obeys("config-list.json", &json);
    g_auto(Run) one = HACTL(server, "config", "get", "probes", "--json");
    assert_obeys("config-list.json", &one);
    g_auto(Run) set = HACTL(server, "config", "get", "spare-hosts");
    assert_string_equal(set.out, "2\n");
    g_auto(Run) unset = HACTL(server, "config", "get", "hactl-alert-return");
    assert_string_equal(unset.out, "ask\n");
    g_auto(Run) invalid = HACTL(server, "config", "get", "alert-decay");
    assert_non_null(strstr(invalid.err, "treated as 600"));
}

static void settings_are_changed(void **state)
{
    g_auto(Film) film;
    film_with_settings(&film, TRUE);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) set = HACTL(server, "config", "set", "Alert-Return", "5m");
    assert_string_equal(set.out, "hactl-alert-return is now 300\n");
    assert_int_equal(film.request->kind, HA_REQUEST_CONFIG_SET);
    assert_string_equal(film.request->setting, "hactl-alert-return");
    assert_string_equal(film.request->value, "300");
    g_auto(Run) pair = HACTL(server, "config", "set", "stonith-enabled=off", "--force", "--json");
    assert_obeys("config-change.json", &pair);
    assert_true(film.request->force);
    g_auto(Run) unset = HACTL(server, "config", "unset", "spare-hosts");
    assert_string_equal(unset.out, "hactl-spare-hosts is now unset; the default is 1\n");
    g_auto(Run) stray = HACTL(server, "config", "unset", "hactl_probes", "--json");
    assert_obeys("config-change.json", &stray);
    assert_int_equal(film.request->kind, HA_REQUEST_CONFIG_UNSET);
    assert_string_equal(film.request->setting, "hactl_probes");
}

static void bad_input_sends_nothing(void **state)
{
    static const char *const rows[][4] = {
        {"set", "spare-host", "2", "did you mean hactl-spare-hosts?"},
        {"get", "colour", NULL, "hactl config list"},
        {"unset", "hactl-term", NULL, "hactl config list"},
        {"set", "", NULL, "hactl config list"},
        {"set", "spare-hosts", NULL, "is missing"},
        {"set", "spare-hosts", "many", "0 to 3"},
        {"set", "update-window", "sat 01:00-05:00 Europe/Atlantis", "no time zone named Europe/Atlantis"},
    };
    g_auto(Film) film;
    film_with_settings(&film, TRUE);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Run) run = HACTL(server, "config", rows[i][0], rows[i][1], rows[i][2]);
        run_assert_error(&run, CLI_EXIT_USAGE, rows[i][3]);
    }
    assert_int_equal(film.n_requests, 0);
}

static void an_older_leader_is_not_asked(void **state)
{
    g_auto(Film) film;
    film_with_settings(&film, FALSE);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "config", "set", "heartbeat", "/a,/b");
    run_assert_error(&run, CLI_EXIT_REFUSED, "crm_attribute --name hactl-heartbeat --update '/a /b'");
    assert_int_equal(film.n_requests, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(settings_are_shown),
        cmocka_unit_test(settings_are_changed),
        cmocka_unit_test(bad_input_sends_nothing),
        cmocka_unit_test(an_older_leader_is_not_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
