/* SPDX-License-Identifier: GPL-2.0-or-later */
/* status --watch --changes: everything once, then only what changed; and a line at least every 2 s. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_changes.h"
#include "agent/cli/show/cli_json.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

/* Returns: (transfer full) the next line, which obeys its schema. */
static JsonObject *next(CliChanges *changes, const CliFixture *cluster)
{
    g_autoptr(JsonNode) node = cli_changes_next(changes, &cluster->view);
    g_autofree char *text = cli_json_take_node(node, FALSE), *wrong = cli_schema_check("status-changes.json", text);
    if (wrong)
        fail_msg("%s in %s", wrong, text);
    return json_object_ref(json_node_get_object(node));
}

static const char *name_at(JsonObject *line, const char *list, guint i)
{
    return json_object_get_string_member(
        json_array_get_object_element(json_object_get_array_member(line, list), i), "name");
}

static void only_what_changed_is_told(void **state)
{
    for (guint brief = 0; brief < 2; brief++) {
        g_autoptr(CliFixture) cluster = cli_fixture_cluster();
        g_autoptr(CliChanges) changes = cli_changes_new(brief);
        g_autoptr(JsonObject) all = next(changes, cluster);
        assert_int_equal(json_array_get_length(json_object_get_array_member(all, "vms")), 6);
        g_autoptr(JsonObject) nothing = next(changes, cluster);
        assert_int_equal(json_object_get_size(nothing), 0);

        cluster->view.vms[4]->node = (char *)"node1";
        g_autoptr(JsonObject) moved = next(changes, cluster);
        assert_int_equal(json_object_get_size(moved), 1);
        assert_int_equal(json_array_get_length(json_object_get_array_member(moved, "vms")), 1);
        assert_string_equal(name_at(moved, "vms", 0), "vm5");

        cluster->view.n_vms--;
        g_autoptr(JsonObject) removed = next(changes, cluster);
        JsonArray *gone = json_object_get_array_member(json_object_get_object_member(removed, "gone"), "vms");
        assert_int_equal(json_array_get_length(gone), 1);
        assert_string_equal(json_array_get_string_element(gone, 0), "vm6");
        assert_false(json_object_has_member(removed, "vms"));
        cluster->view.n_vms++;
    }
}

/* The load changes all the time, and no picture shows it. */
static void brief_has_no_figures(void **state)
{
    g_autoptr(CliFixture) cluster = cli_fixture_cluster();
    g_autoptr(CliChanges) changes = cli_changes_new(TRUE);
    g_autoptr(JsonObject) all = next(changes, cluster);
    JsonObject *vm = json_array_get_object_element(json_object_get_array_member(all, "vms"), 0);
    assert_false(json_object_has_member(vm, "cpu_permille"));
    assert_true(json_object_get_null_member(vm, "move"));
    cluster->view.vms[0]->cpu_permille += 7;
    g_autoptr(JsonObject) nothing = next(changes, cluster);
    assert_int_equal(json_object_get_size(nothing), 0);
    cli_fixture_moving(cluster, cluster->view.vms[0], "node1", "node2", 100);
    g_autoptr(JsonObject) moves = next(changes, cluster);
    vm = json_array_get_object_element(json_object_get_array_member(moves, "vms"), 0);
    assert_string_equal(json_object_get_string_member(json_object_get_object_member(vm, "move"), "to"), "node2");
}

static void stay_silent(Film *film, CliServer *server, int fd)
{
    g_usleep(5 * G_USEC_PER_SEC); /* what is tried is a silence of that length */
    if (film->n_watches == 1)
        return;                                     /* hactld goes, and comes back */
    cli_server_send(fd, "HTTP/1.1 200 OK\r\n", 17); /* no hactld any more: the watch ends */
}

static void a_calm_cluster_gives_signs_of_life(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.watch = stay_silent;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "status", "--watch", "--changes", "--json");
    g_auto(GStrv) lines = g_strsplit(run.out, "\n", -1);
    assert_true(g_strv_length(lines) >= 3);
    assert_true(g_str_has_prefix(lines[0], "{\"self\":"));
    assert_true(g_str_has_prefix(lines[1], "{\"silent_ms\":"));
    assert_non_null(strstr(lines[1], "\"away\":false"));
    assert_true(g_str_has_prefix(lines[2], "{\"silent_ms\":"));
}

static void options_need_each_other(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) changes = HACTL(server, "status", "--changes");
    run_assert_error(&changes, CLI_EXIT_USAGE, "--watch --changes --json");
    g_auto(Run) brief = HACTL(server, "status", "--brief");
    run_assert_error(&brief, CLI_EXIT_USAGE, "--brief --json");
    g_auto(Run) once = HACTL(server, "status", "--brief", "--json");
    assert_int_equal(once.exit, CLI_EXIT_DONE);
    assert_null(strstr(once.out, "cpu_permille"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_what_changed_is_told),
        cmocka_unit_test(brief_has_no_figures),
        cmocka_unit_test(a_calm_cluster_gives_signs_of_life),
        cmocka_unit_test(options_need_each_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
