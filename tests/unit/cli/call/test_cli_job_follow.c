/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The exit statuses of `job follow` and `balance`, and what a drain says of the other work on its host. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_job.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#define ID "3fa81c07"

static Hactl__Job job, *jobs[] = {&job};

static void assert_has(const char *text, const char *part)
{
    if (!strstr(text, part))
        fail_msg("\"%s\" is not in:\n%s", part, text);
}

static void assert_schema(const char *schema, const char *text)
{
    g_autofree char *wrong = cli_schema_check(schema, text);
    if (wrong)
        fail_msg("%s: %s", schema, wrong);
}

static void add_job(Film *film, HaJobState state, guint32 exit_code)
{
    hactl__job__init(&job);
    job.id = (char *)ID;
    job.command = (char *)"storage move";
    job.subject = (char *)"cold";
    job.node = (char *)"node3";
    job.user = (char *)"root@node3";
    job.has_state = job.has_exit_code = job.has_log_lines = TRUE;
    job.state = state;
    job.exit_code = exit_code;
    job.has_ended_s = state > HA_JOB_INTERRUPTED;
    job.ended_s = job.has_ended_s;
    film->cluster->view.jobs = jobs;
    film->cluster->view.n_jobs = 1;
}

static void add_event(Film *film, guint64 id, HaNoteKind kind, const char *text)
{
    Hactl__Note *note = cli_fixture_note(film->cluster, id, kind);
    note->node = (char *)"node3";
    note->text = (char *)text;
}

static void empty_node3(Film *film)
{
    Hactl__View *view = &film->cluster->view;
    view->vms[4]->node = view->vms[5]->node = (char *)"node1";
    view->nodes[2]->drain = HA_DRAIN_DONE;
    view->nodes[2]->standby = TRUE;
}

static void show_last(Film *film, int fd)
{
    cli_server_send_view(fd, film->cluster, FALSE);
    cli_server_wait_gone(fd);
}

/* ---- job follow ---- */

static void cancel_drain(Film *film, CliServer *server, int fd)
{
    film->cluster->view.nodes[2]->drain = HA_DRAIN_NONE;
    add_event(film, 9, HA_NOTE_DRAIN_CANCELLED, "anna@node2");
    show_last(film, fd);
}

static void a_canceled_drain_is_a_failure_then_and_later(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.nodes[2]->drain = HA_DRAIN_MOVING;
    film.watch = cancel_drain;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) then = HACTL(server, "job", "follow", "drain:node3");
    run_assert_error(&then, CLI_EXIT_FAILED, "canceled by anna@node2");
    g_auto(Run) later = HACTL(server, "job", "follow", "drain:node3");
    run_assert_error(&later, CLI_EXIT_FAILED, "canceled by anna@node2");
    g_auto(Run) never = HACTL(server, "job", "follow", "drain:node2");
    run_assert_error(&never, CLI_EXIT_UNKNOWN, "there is no job");
}

static void a_drain_that_has_ended_has_its_status(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.nodes[2]->drain = HA_DRAIN_PARTIAL;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) partial = HACTL(server, "job", "follow", "drain:node3");
    run_assert_error(&partial, CLI_EXIT_PARTIAL, "2 of 2 VMs could not be migrated");
    empty_node3(&film);
    g_auto(Run) done = HACTL(server, "job", "follow", "drain:node3");
    assert_int_equal(done.exit, CLI_EXIT_DONE);
    assert_has(done.out, "node3 is empty and in standby");
}

static void a_return_that_has_ended_has_its_status(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.cluster->view.nodes[2]->drain = HA_DRAIN_NONE;
    add_event(&film, 9, HA_NOTE_RETURN_DONE, "db1: not enough free memory");
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) partial = HACTL(server, "job", "follow", "drain:node3");
    run_assert_error(&partial, CLI_EXIT_PARTIAL, "partial: db1: not enough free memory");
    add_event(&film, 10, HA_NOTE_RETURN_DONE, NULL);
    g_auto(Run) done = HACTL(server, "job", "follow", "drain:node3");
    assert_int_equal(done.exit, CLI_EXIT_DONE);
    assert_has(done.out, "undrain node3: done");
}

static void end_evacuation(Film *film, CliServer *server, int fd)
{
    empty_node3(film);
    film->cluster->view.nodes[2]->drain = HA_DRAIN_NONE;
    film->cluster->view.nodes[2]->standby = FALSE;
    show_last(film, fd);
}

static void an_evacuation_ends_without_standby(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    Hactl__ViewNode *node = film.cluster->view.nodes[2];
    node->drain = HA_DRAIN_MOVING;
    node->has_evacuating = node->evacuating = TRUE;
    film.watch = end_evacuation;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "job", "follow", "drain:node3");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_has(run.out, "node3 is empty\n");
}

static void an_update_that_was_stopped_is_partial(void **state)
{
    static char *left_out[] = {(char *)"node2"};
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) never = HACTL(server, "job", "follow", "update");
    run_assert_error(&never, CLI_EXIT_UNKNOWN, "there is no job");
    add_event(&film, 1, HA_NOTE_UPDATE_BEGUN, "anna@node2");
    add_event(&film, 2, HA_NOTE_UPDATE_DONE, "2 hosts updated");
    g_auto(Run) done = HACTL(server, "job", "follow", "update");
    assert_int_equal(done.exit, CLI_EXIT_DONE);
    film.cluster->view.notes[1]->kept = left_out;
    film.cluster->view.notes[1]->n_kept = 1;
    g_auto(Run) stopped = HACTL(server, "job", "follow", "update");
    run_assert_error(&stopped, CLI_EXIT_PARTIAL, "stopped before all hosts were updated");
}

static void a_job_ends_with_the_status_of_its_command(void **state)
{
    static const struct {
        HaJobState state;
        guint32 recorded;
        int exit;
    } rows[] = {{HA_JOB_DONE, 0, 0}, {HA_JOB_FAILED, 5, 5}, {HA_JOB_CANCELLED, 130, 130}, {HA_JOB_INTERRUPTED, 0, 3},
        {HA_JOB_CANCELLED, 0, 1}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        add_job(&film, rows[i].state, rows[i].recorded);
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) run = HACTL(server, "job", "follow", ID);
        assert_int_equal(run.exit, rows[i].exit);
    }
}

/* This server takes one connection at a time, so the watch ends after its first view. */
static void play_to_viewer(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    if (call->kind == HACTL__CALL_KIND__CALL_JOB)
        cli_server_send_answer(fd, HA_ANSWER_FORBIDDEN, "this requires the operator role");
    else
        cli_server_send_view(fd, ((Film *)data)->cluster, !call->watch);
}

static void a_job_whose_vm_is_gone_is_to_be_canceled(void **state)
{
    static const struct {
        const char *command, *subject;
        gboolean pacemaker;
        const char *remedy;
    } rows[] = {
        {"storage move", "vm1", TRUE, "hactl job resume " ID},
        {"storage move", "gone", TRUE, "hactl job cancel " ID},
        {"snapshot delete", "gone", TRUE, "hactl job cancel " ID},
        {"vm backup", "gone", TRUE, "hactl job cancel " ID},
        {"storage move", "gone", FALSE, "hactl job resume " ID},
        {"vm rename", "gone", TRUE, "hactl job resume " ID},
        {"pool add", "nas", TRUE, "hactl job resume " ID},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        add_job(&film, HA_JOB_INTERRUPTED, 0);
        job.command = (char *)rows[i].command;
        job.subject = (char *)rows[i].subject;
        job.has_resumable = job.resumable = TRUE;
        job.has_log_lines = FALSE;
        film.cluster->view.pacemaker = rows[i].pacemaker;
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) status = HACTL(server, "status", "--json");
        assert_has(status.out, rows[i].remedy);
        g_auto(Run) shown = HACTL(server, "job", "show", ID);
        assert_has(shown.out, rows[i].remedy);
    }
}

static void a_viewer_learns_which_role_the_output_needs(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    add_job(&film, HA_JOB_DONE, 0);
    job.log_lines = 3;
    g_autoptr(CliServer) server = cli_server_new(play_to_viewer, &film);
    g_auto(Run) run = HACTL(server, "job", "follow", ID);
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_has(run.err, "requires the operator role");
    assert_string_equal(run.out, "job " ID ": done\n");
}

/* ---- other work on a drained host ---- */

static void a_job_is_no_obstacle_to_its_own_drain(void **state)
{
    static const struct {
        const char *self;
        guint32 pid_offset;
        guint listed;
    } rows[] = {{"node3", 0, 0}, {"node3", 1, 1}, {"node1", 0, 1}};
    g_auto(Film) film;
    film_init(&film);
    add_job(&film, HA_JOB_RUNNING, 0);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Hactl__View view = film.cluster->view;
        view.self = (char *)rows[i].self;
        job.has_pid = TRUE;
        job.pid = (guint32)getpid() + rows[i].pid_offset;
        g_autoptr(GPtrArray) listed = cli_view_jobs_on(&view, "node3");
        assert_int_equal(listed->len, rows[i].listed);
    }
}

static void a_host_that_runs_a_job_is_not_called_empty(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    add_job(&film, HA_JOB_RUNNING, 0);
    film.answered = empty_node3;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) plan = HACTL(server, "drain", "node3", "--dry-run");
    g_auto(Run) other = HACTL(server, "drain", "node2", "--dry-run");
    g_auto(Run) drain = HACTL(server, "drain", "node3");
    g_auto(Run) node = HACTL(server, "node", "show", "node3");
    assert_has(plan.out, "storage move cold (job " ID ")");
    assert_null(strstr(other.out, ID));
    assert_has(
        drain.out, "node3 has no VMs and is in standby, but still runs a job\nRunning jobs:\n  storage move cold");
    assert_null(strstr(drain.out, "empty"));
    assert_has(node.out, "storage move cold (job " ID ")");

    static const char *const lines[][6] = {{"plan.json", "drain", "node3", "--json", "--dry-run"},
        {"job.json", "drain", "node3", "--json"}, {"job.json", "drain", "node3", "--json", "--wait=no"},
        {"node.json", "node", "show", "node3", "--json"}};
    for (guint i = 0; i < G_N_ELEMENTS(lines); i++) {
        g_auto(Run) run = run_hactl(cli_server_path(server), lines[i] + 1);
        assert_has(run.out, ID);
        assert_schema(lines[i][0], run.out);
    }
}

static void a_plan_names_the_moves_that_are_under_way(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    Hactl__View *view = &film.cluster->view;
    view->nodes[2]->drain = HA_DRAIN_MOVING;
    view->vms[4]->home = (char *)"node3";
    cli_fixture_moving(film.cluster, view->vms[4], "node3", "node1", 100);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) drain = HACTL(server, "drain", "node3", "--dry-run");
    g_auto(Run) back = HACTL(server, "undrain", "node3", "--return", "--dry-run");
    assert_has(drain.out, "node3 is already being drained");
    assert_has(drain.out, "Plan: drain node3, 1 VM already under way\n");
    assert_has(back.out, "vm5: migration to node1 (in progress)\n");
}

/* ---- balance ---- */

static void begin_move(Film *film)
{
    cli_fixture_moving(film->cluster, film->cluster->view.vms[4], "node3", "node1", 100);
    film->cluster->view.vms[4]->move_reason = HA_REASON_BALANCE;
}

static void end_move(Film *film, const char *node)
{
    Hactl__ViewVm *vm = film->cluster->view.vms[4];
    vm->state = HA_VM_RUNNING;
    vm->node = (char *)node;
    vm->move = HA_MOVE_NONE;
    vm->move_to = vm->move_from = NULL;
}

static void land(Film *film, CliServer *server, int fd)
{
    end_move(film, "node1");
    show_last(film, fd);
}

static void refuse(Film *film, CliServer *server, int fd)
{
    end_move(film, "node3");
    film->cluster->view.vms[4]->last_error = (char *)"a backup is running";
    show_last(film, fd);
}

static void stop(Film *film, CliServer *server, int fd)
{
    end_move(film, NULL);
    film->cluster->view.vms[4]->state = HA_VM_ABSENT;
    film->cluster->view.vms[4]->wanted_running = FALSE;
    show_last(film, fd);
}

static void balance_has_a_result(void **state)
{
    static const struct {
        void (*watch)(Film *film, CliServer *server, int fd);
        const char *options[2], *printed;
        int exit;
    } rows[] = {
        {land, {NULL}, "vm5 migrated to node1", CLI_EXIT_DONE},
        {land, {"--json"}, "\"outcome\" : \"done\"", CLI_EXIT_DONE},
        {refuse, {NULL}, "vm5: a backup is running", CLI_EXIT_PARTIAL},
        {stop, {NULL}, "vm5 was stopped", CLI_EXIT_PARTIAL},
        {NULL, {"--timeout=1s"}, "balance: timed out", CLI_EXIT_TIMEOUT},
        {NULL, {"--json", "--wait=no"}, "\"outcome\" : \"running\"", CLI_EXIT_DONE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        cli_fixture_move(film.plan, "vm5", "node3", "node1");
        film.answered = begin_move;
        film.watch = rows[i].watch;
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) run = HACTL(server, "balance", rows[i].options[0], rows[i].options[1]);
        assert_int_equal(run.exit, rows[i].exit);
        assert_has(run.out, rows[i].printed);
        if (run.exit == CLI_EXIT_PARTIAL)
            assert_has(run.err, rows[i].watch == stop ? "makes a new plan" : "fix the causes");
        if (g_strcmp0(rows[i].options[0], "--json") == 0)
            assert_schema("plan.json", run.out);
    }
}

int main(void)
{
    g_setenv("LC_ALL", "C", TRUE);
    signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_canceled_drain_is_a_failure_then_and_later),
        cmocka_unit_test(a_drain_that_has_ended_has_its_status),
        cmocka_unit_test(a_return_that_has_ended_has_its_status),
        cmocka_unit_test(an_evacuation_ends_without_standby),
        cmocka_unit_test(an_update_that_was_stopped_is_partial),
        cmocka_unit_test(a_job_ends_with_the_status_of_its_command),
        cmocka_unit_test(a_job_whose_vm_is_gone_is_to_be_canceled),
        cmocka_unit_test(a_viewer_learns_which_role_the_output_needs),
        cmocka_unit_test(a_job_is_no_obstacle_to_its_own_drain),
        cmocka_unit_test(a_host_that_runs_a_job_is_not_called_empty),
        cmocka_unit_test(a_plan_names_the_moves_that_are_under_way),
        cmocka_unit_test(balance_has_a_result),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
