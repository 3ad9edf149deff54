/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The completion script, in bash. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/cli_film.h"

static void bash_completes(void **state)
{
    static const struct {
        const char *line; /* the last word is being typed */
        const char *offered;
    } rows[] = {{"hactl dr", "drain"}, {"hactl vm st", "start stop"}, {"hactl drain no", "node1 node2 node3"},
        {"hactl vm show vm", "vm1 vm2 vm3 vm4 vm5 vm6"}, {"hactl vm restart vm1", "vm1"},
        {"hactl status node1", "node1"}, {"hactl migrate vm1 --t", "--to= --transport= --to-uri= --timeout="},
        {"hactl migrate vm1 --to node", "node1 node2 node3"}, {"hactl migrate vm1 --to = node2", "node2"},
        {"hactl drain node1 --dr", "--dry-run"}, {"hactl frob --", ""}, {"hactl vm dis", "disk"},
        {"hactl vm disk g", "grow"}, {"hactl vm nic add vm1", "vm1"}, {"hactl vm disk add vm1 --b", "--bus="},
        {"hactl config un", "unset"}, {"hactl config get hactl-spa", "hactl-spare-hosts"},
        {"hactl config set spa", "spare-hosts"}, {"hactl config set probes a", "auto all"},
        {"hactl vm console vm2", "vm2"}, {"hactl volume l", "list"}, {"hactl check --format n", "nagios"},
        {"hactl help tuto", "tutorial"}};
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autofree char *dir = g_path_get_dirname(HACTL_PROGRAM);
    g_autofree char *path = g_strjoin(":", dir, g_getenv("PATH"), NULL);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GSubprocessLauncher) launcher =
            g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_SILENCE);
        g_subprocess_launcher_setenv(launcher, "HACTL_SOCKET", cli_server_path(server), TRUE);
        g_subprocess_launcher_setenv(launcher, "PATH", path, TRUE);
        g_autofree char *script =
            g_strdup_printf("source '%s/packaging/completion/hactl'; COMP_WORDS=(%s); "
                            "COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _hactl; echo \"${COMPREPLY[*]}\"",
                HA_SOURCE_DIR, rows[i].line);
        g_autoptr(GSubprocess) child = g_subprocess_launcher_spawn(launcher, NULL, "bash", "-c", script, NULL);
        g_autofree char *out = NULL;
        assert_true(g_subprocess_communicate_utf8(child, NULL, NULL, &out, NULL, NULL));
        assert_string_equal(g_strchomp(out), rows[i].offered);
    }
}

/* Inserted as they are offered, they have to be one word each. */
static void bash_completes_names_with_blanks(void **state)
{
    static const struct {
        const char *begun, *offered;
    } rows[] = {{"Win", "Windows\\ 10|Windows\\ 11|"}, {"Windows\\\\\\ 11", "Windows\\ 11|"},
        {"\\\"Windows\\ 11", "Windows 11|"}, {"\\'it", ""}, {"it", "it\\'s|"}, {"c", "c++\\:1|"}, {"no", ""}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *script = g_strdup_printf("source '%s/packaging/completion/hactl'; hactl() { printf '%%s\\n' "
                                                  "'Windows 10' 'Windows 11' \"it's\" c++:1; }; "
                                                  "COMP_WORDS=(hactl vm show %s); COMP_CWORD=3; _hactl; "
                                                  "((${#COMPREPLY[@]})) && printf '%%s|' \"${COMPREPLY[@]}\"",
            HA_SOURCE_DIR, rows[i].begun);
        g_autoptr(GSubprocess) child = g_subprocess_new(
            G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_SILENCE, NULL, "bash", "-c", script, NULL);
        g_autofree char *out = NULL;
        assert_true(g_subprocess_communicate_utf8(child, NULL, NULL, &out, NULL, NULL));
        assert_string_equal(out, rows[i].offered);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bash_completes),
        cmocka_unit_test(bash_completes_names_with_blanks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
