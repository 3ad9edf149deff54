/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl vm start` names stopped prerequisites, and `hactl vm stop` running dependents. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

/* db (vm1, vm2), then app (vm3), then web (vm4, vm5). vm6 is in the default group. */
static void film_init_groups(Film *film)
{
    static char *names[] = {"app", "db", "web"};
    static Hactl__Group groups[3], *list[3];
    static const guint group_of[] = {1, 1, 0, 2, 2};
    film_init(film);
    for (guint i = 0; i < G_N_ELEMENTS(groups); i++) {
        hactl__group__init(&groups[i]);
        groups[i].name = names[i];
        list[i] = &groups[i];
    }
    groups[0].n_after = groups[2].n_after = 1;
    groups[0].after = &names[1];
    groups[2].after = &names[0];
    film->cluster->view.n_groups = G_N_ELEMENTS(groups);
    film->cluster->view.groups = list;
    for (guint i = 0; i < G_N_ELEMENTS(group_of); i++)
        film->cluster->view.vms[i]->group = names[group_of[i]];
}

static Hactl__ViewVm *stop(Film *film, guint number)
{
    Hactl__ViewVm *vm = film->cluster->view.vms[number - 1];
    vm->state = HA_VM_ABSENT;
    vm->node = NULL;
    vm->wanted_running = FALSE;
    return vm;
}

static void assert_golden(const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, "tests/unit/cli/show/golden", name, NULL), *expected = NULL;
    if (g_getenv("HACTL_UPDATE_GOLDEN"))
        assert_true(g_file_set_contents(path, text, -1, NULL));
    assert_true(g_file_get_contents(path, &expected, NULL, NULL));
    assert_string_equal(text, expected);
}

/* Appends the command line and all that it prints. */
static void record(GString *out, Film *film, const char *line)
{
    g_autoptr(CliServer) server = cli_server_new(film_play, film);
    g_auto(GStrv) arguments = g_strsplit(line, " ", -1);
    g_auto(Run) run = run_hactl(cli_server_path(server), (const char *const *)arguments);
    g_string_append_printf(out, "$ hactl %s\n%s%sexit status %d\n\n", line, run.err, run.out, run.exit);
    g_autofree char *wrong = strstr(line, "--json") ? cli_schema_check("vm-change.json", run.out) : NULL;
    assert_string_equal(wrong ? wrong : "", "");
}

static void a_start_names_stopped_prerequisites(void **state G_GNUC_UNUSED)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_auto(Film) film;
    film_init_groups(&film);
    stop(&film, 5);
    record(out, &film, "vm start vm4");
    stop(&film, 1);
    record(out, &film, "vm start vm4");
    stop(&film, 3);
    record(out, &film, "vm start vm4 vm5 vm6 --wait=no");
    record(out, &film, "vm start vm4 vm3 vm1 --wait=no");
    record(out, &film, "vm start vm4 vm6 --json");
    Hactl__ViewVm *failing = stop(&film, 2);
    failing->wanted_running = TRUE;
    failing->unmet = "no host has enough memory";
    record(out, &film, "vm start vm4 --wait=no");
    film.answer = HA_ANSWER_REFUSED;
    film.answer_text = "the reason";
    record(out, &film, "vm start vm4 --json");
    assert_golden("vm-start-after.txt", out->str);
}

static void a_stop_names_running_dependents(void **state G_GNUC_UNUSED)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_auto(Film) film;
    film_init_groups(&film);
    record(out, &film, "vm stop vm4 vm6 --wait=no");
    record(out, &film, "vm stop vm1 --wait=no");
    record(out, &film, "vm stop vm3 vm4 vm5 --wait=no");
    stop(&film, 3);
    stop(&film, 4);
    film.cluster->view.vms[4]->name = "vm5 old";
    record(out, &film, "vm stop vm3");
    record(out, &film, "vm stop vm3 --json");
    assert_golden("vm-stop-after.txt", out->str);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_start_names_stopped_prerequisites),
        cmocka_unit_test(a_stop_names_running_dependents),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
