/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl as a program: errors, exit codes, JSON, requests. test_cli_live.c has what goes on for a while. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/core/rules/ha_unmet.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

/* ---- hactld away, forbidden, or talking nonsense ---- */

static void hactld_not_there(void **state)
{
    static const char *const lines[][4] = {{"status"}, {"drain", "node3"}, {"vm", "list", "--json"},
        {"events", "--follow"}, {"status", "--watch"}, {"vm", "start", "vm1"}};
    for (guint i = 0; i < G_N_ELEMENTS(lines); i++) {
        const char *arguments[] = {lines[i][0], lines[i][1], lines[i][2], lines[i][3], NULL};
        g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", arguments);
        run_assert_error(&run, CLI_EXIT_UNREACHABLE, "systemctl status hactld");
        assert_string_equal(run.out, "");
    }
    g_autofree char *long_path = g_strnfill(300, 'x');
    g_auto(Run) run = run_hactl(long_path, (const char *const[]){"status", NULL});
    run_assert_error(&run, CLI_EXIT_UNREACHABLE, "name too long");
}

static void its_own_version_needs_no_hactld(void **state)
{
    g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", (const char *const[]){"--version", NULL});
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_string_equal(run.out, "hactl " HACTL_VERSION "\n");
    assert_string_equal(run.err, "");
}

/* corosync.conf keeps it for years. */
static void a_quorum_disk_is_not_named_by_the_kernel(void **state)
{
    g_auto(Run) run =
        run_hactl("/nonexistent/hactld.sock", (const char *const[]){"quorum", "disk", "init", "/dev/sdzzz", NULL});
    assert_int_not_equal(run.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(run.err, "/dev/sdzzz may refer to a different disk"));
}

static void become_nobody(gpointer data)
{
    if (setgid(65534) != 0 || setuid(65534) != 0)
        _exit(99);
}

/* The program is copied to where an ordinary user can run it; the socket is root's, as hactld makes it. */
static void not_permitted(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autofree char *program = g_build_filename(cli_server_dir(server), "hactl", NULL);
    g_autofree char *data = NULL;
    gsize len = 0;
    assert_true(g_file_get_contents(HACTL_PROGRAM, &data, &len, NULL));
    assert_true(g_file_set_contents_full(program, data, (gssize)len, G_FILE_SET_CONTENTS_NONE, 0755, NULL));
    gboolean root = geteuid() == 0;
    g_chmod(cli_server_dir(server), 0711);
    g_chmod(cli_server_path(server), root ? 0600 : 0);
    g_autoptr(GSubprocessLauncher) launcher =
        g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE);
    g_subprocess_launcher_setenv(launcher, "HACTL_SOCKET", cli_server_path(server), TRUE);
    g_subprocess_launcher_set_cwd(launcher, "/");
    if (root)
        g_subprocess_launcher_set_child_setup(launcher, become_nobody, NULL, NULL);
    g_autoptr(GSubprocess) child = g_subprocess_launcher_spawn(launcher, NULL, program, "status", NULL);
    assert_non_null(child);
    g_auto(Run) run = run_finish(child);
    run_assert_error(&run, CLI_EXIT_PERMISSION, "use sudo");
}

static void nonsense_from_hactld(void **state)
{
    static const struct {
        const char *bytes;
        gsize len;
        int exit;
        const char *named;
    } rows[] = {
        {"HTTP/1.1 400 Bad Request\r\n\r\n", 28, CLI_EXIT_FAILED, "the same version"},
        {"HACT\0\2\0\0\0\0\0\0", 12, CLI_EXIT_FAILED, "version"},                         /* of another version */
        {"HACT\0\1\0\0\177\377\377\377", 12, CLI_EXIT_FAILED, "the same version"},             /* oversized */
        {"HACT\0\1\0\0\0\0\0\4\377\377\377\377", 16, CLI_EXIT_FAILED, "the same version"},     /* no protobuf */
        {"HACT\0\1\0\0\0\0\0\0", 12, CLI_EXIT_FAILED, "the same version"},                     /* an empty result */
        {"HACT\0\1\0\0\0\0\0\20half", 16, CLI_EXIT_UNREACHABLE, "closed the connection"}, /* cut short */
        {"", 0, CLI_EXIT_UNREACHABLE, "closed the connection"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        film.raw = rows[i].bytes;
        film.raw_len = rows[i].len;
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) run = HACTL(server, "status");
        run_assert_error(&run, rows[i].exit, rows[i].named);
        g_auto(Run) watch = HACTL(server, "status", "--watch");
        assert_int_equal(watch.exit, rows[i].exit);
    }
}

/* ---- what is printed ---- */

static void status_is_printed(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) text = HACTL(server, "status");
    assert_int_equal(text.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(text.out, "quorate, 3 of 3 nodes online"));
    g_auto(Run) json = HACTL(server, "status", "--json");
    assert_int_equal(json.exit, CLI_EXIT_DONE);
    assert_true(g_str_has_prefix(json.out, "{"));
    g_auto(Run) names = HACTL(server, "__complete", "vms");
    assert_string_equal(names.out, "vm1\nvm2\nvm3\nvm4\nvm5\nvm6\n");
}

static Hactl__Note *failover_note(CliFixture *cluster, guint64 id, HaNoteKind kind, gint64 at_ms)
{
    Hactl__Note *note = cli_fixture_note(cluster, id, kind);
    note->node = (char *)"node3";
    note->at_ms = at_ms;
    note->value = (guint64)at_ms - 1800000000000u;
    note->has_at_ms = note->has_value = TRUE;
    return note;
}

/* node3 was lost with vm5, which runs again, and vm6, which does not. */
static void add_failover(CliFixture *cluster)
{
    failover_note(cluster, 10, HA_NOTE_FAILOVER_BEGUN, 1800000001500)->text = (char *)"vm5 vm6";
    failover_note(cluster, 11, HA_NOTE_NODE_FENCED, 1800000004000);
    Hactl__Note *back = failover_note(cluster, 12, HA_NOTE_VM_RECOVERED, 1800000006000);
    back->vm = (char *)"vm5";
    back->to = (char *)"node1";
    Hactl__Note *down = failover_note(cluster, 13, HA_NOTE_VM_UNPLACED, 1800000016000);
    down->vm = (char *)"vm6";
    down->text = (char *)"no host can run the VM: node1: not enough free memory";
    failover_note(cluster, 14, HA_NOTE_FAILOVER_PARTIAL, 1800000006000)->text = (char *)"1 of 2";
}

static void failovers_are_printed(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    add_failover(film.cluster);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) list = HACTL(server, "failover", "list", "--no-headings");
    assert_int_equal(list.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(list.out, "node3"));
    assert_non_null(strstr(list.out, "partial"));
    assert_non_null(strstr(list.out, "1 of 2"));
    g_auto(Run) show = HACTL(server, "failover", "show");
    assert_int_equal(show.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(show.out, "4.0 s"));
    assert_non_null(strstr(show.out, "vm5 restarted on node1"));
    assert_non_null(strstr(show.out, "vm6 is not running: no host can run the VM"));
    g_auto(Run) unknown = HACTL(server, "failover", "show", "node9");
    run_assert_error(&unknown, CLI_EXIT_UNKNOWN, "failover list");
}

static void all_json_obeys_its_schema(void **state)
{
    static const struct {
        const char *schema;
        const char *words[5];
    } rows[] = {
        {"status.json", {"status", "--json"}},
        {"node-list.json", {"node", "list", "--json"}},
        {"node-load.json", {"node", "load", "node2", "--json"}},
        {"node.json", {"node", "show", "node2", "--json"}},
        {"node.json", {"status", "node2", "--json"}},
        {"vm.json", {"status", "vm5", "--json"}},
        {"vm-list.json", {"vm", "list", "--json"}},
        {"vm.json", {"vm", "show", "vm5", "--json"}},
        {"vm-change.json", {"vm", "start", "vm1", "--json"}},
        {"vm-change.json", {"vm", "stop", "vm1", "--wait=no", "--json"}},
        {"vm-change.json", {"vm", "restart", "vm1", "--wait=no", "--json"}},
        {"vm-change.json", {"vm", "set", "vm1", "--memory=1G", "--json"}},
        {"vm-diff.json", {"vm", "diff", "vm1", "--json"}},
        {"vm-diff.json", {"vm", "diff", "vm2", "--json"}},
        {"event-list.json", {"events", "--json"}},
        {"failover-list.json", {"failover", "list", "--json"}},
        {"failover.json", {"failover", "show", "node3", "--json"}},
        {"version.json", {"version", "--json"}},
        {"plan.json", {"drain", "node3", "--dry-run", "--json"}},
        {"plan.json", {"balance", "--dry-run", "--json"}},
        {"plan.json", {"balance", "--wait=no", "--json"}},
        {"explain.json", {"explain", "vm1", "--json"}},
        {"explain.json", {"explain", "node2", "--json"}},
        {"explain.json", {"explain", "vm1", "--moves", "--json"}},
        {"job.json", {"drain", "node3", "--wait=no", "--json"}},
        {"job.json", {"undrain", "node3", "--json"}},
    };
    g_auto(Film) film;
    film_init(&film);
    Hactl__Note *note = cli_fixture_note(film.cluster, 3, HA_NOTE_MOVE_LANDED);
    note->vm = (char *)"vm5";
    add_failover(film.cluster);
    cli_fixture_moving(film.cluster, film.cluster->view.vms[4], "node3", "node1", 100);
    film.cluster->view.vms[4]->move_reason = HA_REASON_ADMIN;
    cli_fixture_move(film.plan, "vm5", "node3", "node1");
    film_change_vm1(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        const char *words[] = {
            rows[i].words[0], rows[i].words[1], rows[i].words[2], rows[i].words[3], rows[i].words[4], NULL};
        g_auto(Run) run = run_hactl(cli_server_path(server), words);
        assert_int_equal(run.exit, CLI_EXIT_DONE);
        g_autofree char *wrong = cli_schema_check(rows[i].schema, run.out);
        if (wrong)
            fail_msg("%s: %s", rows[i].schema, wrong);
    }
}

static void node_load_has_the_peaks_of_each_hour(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "node", "load", "node2");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_true(g_regex_match_simple("^FROM.*\n\\S+ +90 ?% +60 ?%.* 1(.0)? MiB/s.*\n\\S+ +10 ?% +40 ?%.*\n$", run.out, 0, 0));
    g_auto(Run) unknown = HACTL(server, "node", "load", "node9");
    assert_int_not_equal(unknown.exit, CLI_EXIT_DONE);
}

static void capacity_names_who_would_be_down(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) text = HACTL(server, "capacity", "--lose=2");
    assert_int_equal(text.exit, CLI_EXIT_PARTIAL);
    assert_int_equal(film.lose, 2);
    assert_non_null(strstr(text.out, "a failure of node3 would leave 1 of 2 VMs with no host to restart on: vm6"));
    assert_non_null(strstr(text.out, "vm6: needs 512 MiB"));
    g_auto(Run) json = HACTL(server, "capacity", "--json");
    assert_int_equal(json.exit, CLI_EXIT_PARTIAL);
    assert_int_equal(film.lose, 0);
    g_autofree char *wrong = cli_schema_check("capacity.json", json.out);
    if (wrong)
        fail_msg("capacity.json: %s", wrong);
    g_auto(Run) site = HACTL(server, "capacity", "--site=East", "--json");
    assert_int_equal(site.exit, CLI_EXIT_PARTIAL);
    assert_non_null(strstr(site.out, "a failure of site east would leave"));
    assert_null(cli_schema_check("capacity.json", site.out));
    g_auto(Run) old = HACTL(server, "capacity", "--site=old");
    run_assert_error(&old, CLI_EXIT_FAILED, "same version");
    g_auto(Run) both = HACTL(server, "capacity", "--site=east", "--lose=2");
    run_assert_error(&both, CLI_EXIT_USAGE, "cannot be combined with --lose");
    g_auto(Run) many = HACTL(server, "capacity", "--lose=4");
    run_assert_error(&many, CLI_EXIT_USAGE, "--lose 4");
    g_auto(Run) none = HACTL(server, "capacity", "--lose=0");
    run_assert_error(&none, CLI_EXIT_USAGE, "--lose 0");
}

static void a_warning_of_the_leader_is_told(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.warning = "after this change, a failure of node3 would leave 1 of 2 VMs with no host to restart on: vm6";
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "vm", "start", "vm1", "--strict", "--json");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_true(film.request->strict);
    assert_string_equal(run.err,
        "hactl: warning: vm start vm1: after this change, a failure of node3 would leave 1 of 2 VMs with no host to "
        "restart on: vm6\n");
    g_autofree char *wrong = cli_schema_check("vm-change.json", run.out);
    if (wrong)
        fail_msg("vm-change.json: %s", wrong);
}

static void explain_tells_nodes_from_vms(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) node = HACTL(server, "explain", "node2");
    assert_string_equal(node.out, "- on node2\n");
    g_auto(Run) vm = HACTL(server, "explain", "vm1");
    assert_string_equal(vm.out, "vm1 on -\n");
    g_auto(Run) pair = HACTL(server, "explain", "vm1", "--node", "node2");
    assert_string_equal(pair.out, "vm1 on node2\n");
    g_auto(Run) moves = HACTL(server, "explain", "vm1", "--moves");
    assert_string_equal(moves.out, "vm1 on its moves\n");
    g_auto(Run) both = HACTL(server, "explain", "vm1", "--moves", "--node", "node2");
    run_assert_error(&both, CLI_EXIT_USAGE, "--moves cannot be combined with --node");
}

static void vms_are_listed_by_node_and_group(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.vms[1]->group = (char *)"db";
    Hactl__Group db = HACTL__GROUP__INIT;
    Hactl__Group *groups[] = {&db};
    db.name = (char *)"db";
    film.cluster->view.groups = groups;
    film.cluster->view.n_groups = 1;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) node = HACTL(server, "vm", "list", "--no-headings", "--node=node3");
    assert_true(g_str_has_prefix(node.out, "vm5"));
    assert_null(strstr(node.out, "vm1"));
    g_auto(Run) group = HACTL(server, "vm", "list", "--no-headings", "--group", "db");
    assert_true(g_str_has_prefix(group.out, "vm2"));
    assert_null(strstr(group.out, "vm3"));
    g_auto(Run) nobody = HACTL(server, "vm", "list", "--node=node9");
    run_assert_error(&nobody, CLI_EXIT_UNKNOWN, "no host named node9");
    g_auto(Run) no_group = HACTL(server, "vm", "list", "--group=bd");
    run_assert_error(&no_group, CLI_EXIT_UNKNOWN, "no group bd");
}

/* By what the name is of. */
static void a_name_alone_is_enough(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film_change_vm1(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) node = HACTL(server, "vm", "list", "--no-headings", "node3");
    assert_true(g_str_has_prefix(node.out, "vm5"));
    assert_null(strstr(node.out, "vm1"));
    g_auto(Run) vm = HACTL(server, "vm", "list", "--no-headings", "vm2");
    assert_true(g_str_has_prefix(vm.out, "vm2"));
    assert_null(strstr(vm.out, "vm1"));
    g_auto(Run) nobody = HACTL(server, "vm", "list", "web9");
    run_assert_error(&nobody, CLI_EXIT_UNKNOWN, "there is no host, group or VM named web9");
    g_auto(Run) status = HACTL(server, "status", "vm2"), show = HACTL(server, "vm", "show", "vm2");
    assert_string_equal(status.out, show.out);
    g_auto(Run) ghost = HACTL(server, "status", "ghost");
    run_assert_error(&ghost, CLI_EXIT_UNKNOWN, "there is no VM or host named ghost");
    g_auto(Run) pending = HACTL(server, "vm", "list", "--no-headings", "--pending");
    assert_true(g_str_has_prefix(pending.out, "vm1"));
    assert_null(strstr(pending.out, "vm2"));
}

static void several_nodes_are_one_request(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "drain", "node1", "node2", "--wait=no", "--reason", "RAM,\n ticket\0334711");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(film.n_requests, 1);
    assert_string_equal(film.request->node, "node1");
    assert_string_equal(film.request->nodes->pdata[0], "node2");
    assert_string_equal(film.request->why, "RAM, ticket 4711");
    assert_non_null(strstr(run.out, "hactl drain node2"));
    g_auto(Run) unknown = HACTL(server, "drain", "node1", "node9");
    run_assert_error(&unknown, CLI_EXIT_UNKNOWN, "no host named node9");
    g_auto(Run) empty = HACTL(server, "drain", "node1", "--reason=");
    run_assert_error(&empty, CLI_EXIT_USAGE, "--reason is empty");
}

/* The words are those of another tool; the answer is the line that was meant. */
static void a_line_too_long_is_understood(void **state)
{
    static const struct {
        const char *words[5];
        const char *meant;
    } rows[] = {
        {{"vm", "add", "web1.xml"}, "hactl vm add --xml web1.xml"},
        {{"migrate", "db1", "node1"}, "hactl migrate db1 --to node1"},
        {{"vm", "set", "web1", "memory=8M"}, "hactl vm set web1 --memory=8M"},
        {{"vm", "set", "web1", "4G"}, "usage: hactl vm set VM [--memory SIZE] [--vcpu N]"},
        {{"migrate"}, "hactl migrate VM [--to NODE]"},
        {{"migrate", "a", "b", "c"}, "hactl migrate VM [--to NODE]"},
        {{"vm", "add", "a.xml", "b.xml"}, "hactl vm add --xml FILE"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        const char *words[] = {rows[i].words[0], rows[i].words[1], rows[i].words[2], rows[i].words[3], NULL};
        g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", words);
        run_assert_error(&run, CLI_EXIT_USAGE, rows[i].meant);
    }
}

static void unknown_names(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) node = HACTL(server, "drain", "node9");
    run_assert_error(&node, CLI_EXIT_UNKNOWN, "no host named node9");
    g_auto(Run) vm = HACTL(server, "vm", "show", "ghost");
    run_assert_error(&vm, CLI_EXIT_UNKNOWN, "no VM named ghost");
    assert_int_equal(film.n_requests, 0);
}

static void a_full_disk_is_an_error(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDERR_SILENCE);
    g_subprocess_launcher_setenv(launcher, "HACTL_SOCKET", cli_server_path(server), TRUE);
    g_subprocess_launcher_set_stdout_file_path(launcher, "/dev/full");
    g_autoptr(GSubprocess) child = g_subprocess_launcher_spawn(launcher, NULL, HACTL_PROGRAM, "status", NULL);
    g_subprocess_wait(child, NULL, NULL);
    assert_int_equal(g_subprocess_get_exit_status(child), CLI_EXIT_FAILED);
}

static void help_explains_problems(void **state)
{
    static const struct {
        const char *word;
        int exit;
        const char *part, *other;
    } rows[] = {
        {"node-lost", 0, "Problem node-lost: a host is lost\n", "Shown by 'hactl status'."},
        {"capacity", 0, "Usage: hactl capacity", "\nProblem capacity: "},
        {"notify", 0, "notify test", "\nProblem notify: "},
        {"problems", 0, "\nFencing:\n", "\n  fence-gap "},
        {"node-lsot", 2, "no such command or problem", "'hactl help node-lost'"},
        {"drian", 2, "no such command;", "'hactl drain'"},
        {"manifest", 0, "The manifest:\n", "  " HACTL_DOC_DIR "/manifest.md\n"},
        {"topics", 0, "\n  monitoring.md ", " logs, metrics, "},
        {"tutorail", 2, "no such command or topic", "'hactl help tutorial'"},
    };
    g_autoptr(CliServer) server = cli_server_new(NULL, NULL);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Run) run = HACTL(server, "help", rows[i].word);
        const char *text = rows[i].exit ? run.err : run.out;
        assert_int_equal(run.exit, rows[i].exit);
        if (!strstr(text, rows[i].part) || !strstr(text, rows[i].other))
            fail_msg("help %s: %s", rows[i].word, text);
    }
    g_auto(Run) ids = HACTL(server, "__complete", "problems");
    assert_non_null(strstr(ids.out, "\nnode-lost\n"));
}

/* ---- requests ---- */

static void answers_give_the_exit_code(void **state)
{
    static const struct {
        HaAnswer answer;
        int exit;
    } rows[] = {{HA_ANSWER_UNKNOWN, CLI_EXIT_UNKNOWN}, {HA_ANSWER_REFUSED, CLI_EXIT_REFUSED},
        {HA_ANSWER_NOT_QUORATE, CLI_EXIT_NOT_QUORATE}, {HA_ANSWER_NO_PACEMAKER, CLI_EXIT_NO_PACEMAKER},
        {HA_ANSWER_FAILED, CLI_EXIT_FAILED}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        film.answer = rows[i].answer;
        film.answer_text = "the reason";
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) drain = HACTL(server, "drain", "node3");
        run_assert_error(&drain, rows[i].exit, "the reason");
        g_auto(Run) start = HACTL(server, "vm", "start", "vm1");
        run_assert_error(&start, rows[i].exit, "the reason");
    }
}

static void a_vm_is_started(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "vm", "start", "vm1", "vm6");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_string_equal(run.out, "vm1 is running on node1\nvm6 is running on node3\n");
    assert_int_equal(film.n_requests, 2);
    assert_int_equal(film.request->kind, HA_REQUEST_VM_START);
    assert_true(g_str_has_prefix(film.request->by, "anna@"));
}

static void complete_start_elsewhere(Film *film, CliServer *server, int fd)
{
    film->cluster->view.vms[0]->unsettled = FALSE;
    film->cluster->view.vms[0]->node = (char *)"node2";
    cli_server_send_view(fd, film->cluster, FALSE);
    cli_server_wait_gone(fd);
}

static void a_pending_start_is_awaited(void **state)
{
    for (int completes = 0; completes <= 1; completes++) {
        g_auto(Film) film;
        film_init(&film);
        film.cluster->view.vms[0]->has_unsettled = film.cluster->view.vms[0]->unsettled = TRUE;
        film.watch = completes ? complete_start_elsewhere : NULL;
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) run = HACTL(server, "vm", "start", "vm1", completes ? "--timeout=60s" : "--timeout=2s");
        assert_int_equal(run.exit, CLI_EXIT_DONE);
        assert_string_equal(run.out, completes ? "vm1 is running on node2\n" : "vm1 is running on node1\n");
    }
}

/* Where a way of a verb can't be tried out, it is refused before anybody is asked: no hactld is there. */
static void what_cannot_be_rehearsed_is_not_done(void **state)
{
    static const struct {
        const char *line[8], *named;
    } rows[] = {
        {{"migrate", "vm1", "--to-uri", "qemu+ssh://other.invalid/system", "--check"}, "does not support --check"},
        {{"migrate", "vm1", "--to-uri", "qemu+ssh://other.invalid/system", "--check", "--copy-storage"}, "does not support --check"},
        {{"migrate", "vm1", "--to-uri", "qemu+ssh://other.invalid/system", "--dry-run"}, "does not support --check or --dry-run"},
        {{"vm", "add", "--from-uri", "qemu+ssh://other.invalid/system", "vm1", "--check", "vm1.xml"}, "--check"},
        {{"vm", "add", "--from-uri", "qemu+ssh://other.invalid/system", "vm1", "--dry-run"}, "--dry-run"},
        {{"vm", "add", "--from-libvirt", "vm1", "--check", "vm1.xml"}, "--check"},
        {{"storage", "move", "vm1", "--to", "/srv/new", "--dry-run"}, "--dry-run"},
        {{"storage", "move", "vm1", "--to", "/srv/new", "--check"}, "--check"},
        {{"drain", "node1", "--copy-storage", "--check"}, "--check"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", rows[i].line);
        run_assert_error(&run, CLI_EXIT_USAGE, rows[i].named);
    }
}

static void a_wait_ends_in_time(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "vm", "stop", "vm1", "--timeout", "1s");
    run_assert_error(&run, CLI_EXIT_TIMEOUT, "the VM's state is running on node1");
    g_auto(Run) unwaited = HACTL(server, "vm", "stop", "vm1", "--wait=no");
    assert_int_equal(unwaited.exit, CLI_EXIT_DONE);
}

/* Any other reason ends the wait after 15 s. */
static void a_start_waits_for_the_storage_probe(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.vms[0]->state = HA_VM_ABSENT;
    film.cluster->view.vms[0]->node = NULL;
    film.cluster->view.vms[0]->unmet = (char *)HA_UNMET_PROBING " on node1";
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "vm", "start", "vm1", "--timeout", "17s");
    assert_int_equal(run.exit, CLI_EXIT_TIMEOUT);
    assert_non_null(strstr(run.err, HA_UNMET_PROBING));
}

int main(void)
{
    g_setenv("TZ", "UTC", TRUE);
    g_setenv("LC_ALL", "C", TRUE);
    signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hactld_not_there),
        cmocka_unit_test(its_own_version_needs_no_hactld),
        cmocka_unit_test(a_quorum_disk_is_not_named_by_the_kernel),
        cmocka_unit_test(not_permitted),
        cmocka_unit_test(nonsense_from_hactld),
        cmocka_unit_test(status_is_printed),
        cmocka_unit_test(failovers_are_printed),
        cmocka_unit_test(all_json_obeys_its_schema),
        cmocka_unit_test(node_load_has_the_peaks_of_each_hour),
        cmocka_unit_test(capacity_names_who_would_be_down),
        cmocka_unit_test(a_warning_of_the_leader_is_told),
        cmocka_unit_test(explain_tells_nodes_from_vms),
        cmocka_unit_test(vms_are_listed_by_node_and_group),
        cmocka_unit_test(a_name_alone_is_enough),
        cmocka_unit_test(several_nodes_are_one_request),
        cmocka_unit_test(a_line_too_long_is_understood),
        cmocka_unit_test(unknown_names),
        cmocka_unit_test(a_full_disk_is_an_error),
        cmocka_unit_test(help_explains_problems),
        cmocka_unit_test(answers_give_the_exit_code),
        cmocka_unit_test(a_vm_is_started),
        cmocka_unit_test(a_pending_start_is_awaited),
        cmocka_unit_test(what_cannot_be_rehearsed_is_not_done),
        cmocka_unit_test(a_wait_ends_in_time),
        cmocka_unit_test(a_start_waits_for_the_storage_probe),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
