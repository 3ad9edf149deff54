/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What commands do while hactld, or the leader, waits for Pacemaker. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/core/util/ha_block_words.h"
#include "tests/unit/support/cli_film.h"

typedef struct {
    Film film;
    gboolean at_leader; /* else on this host */
    guint views_left;   /* until the gap ends */
} Gap;

/* The leader's gap begins with the first request. */
static void play(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Gap *gap = data;
    Hactl__View *view = &gap->film.cluster->view;
    gboolean open = gap->views_left > 0, begun = !gap->at_leader || gap->film.n_requests > 0;
    view->awaited = open && !gap->at_leader ? (char *)"Pacemaker on node2 to join the cluster" : NULL;
    Hactl__ViewNode *leader = gap->film.cluster->nodes->pdata[0];
    leader->has_is_leader = leader->is_leader = TRUE;
    leader->has_awaits_pacemaker = leader->awaits_pacemaker = open && gap->at_leader;
    gap->film.answer = open ? HA_ANSWER_NO_PACEMAKER : HA_ANSWER_OK;
    gap->views_left -= open && begun && call->kind == HACTL__CALL_KIND__CALL_VIEW;
    film_play(server, fd, call, &gap->film);
}

static void a_command_waits_and_says_for_what(void **state)
{
    Gap gap = {.views_left = 8};
    film_init(&gap.film);
    CliServer *server = cli_server_new(play, &gap);
    g_auto(Run) run = HACTL(server, "vm", "list");
    cli_server_free(server);
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(gap.views_left, 0);
    assert_non_null(strstr(run.err, "vm list: waiting for Pacemaker on node2 to join the cluster, for up to"));
    assert_non_null(strstr(run.out, "vm1"));
    film_clear(&gap.film);
}

static void a_request_is_repeated_when_the_leader_has_pacemaker_again(void **state)
{
    Gap gap = {.at_leader = TRUE, .views_left = 8};
    film_init(&gap.film);
    CliServer *server = cli_server_new(play, &gap);
    g_auto(Run) run = HACTL(server, "vm", "start", "vm1", "--wait=no");
    cli_server_free(server);
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(gap.film.n_requests, 2);
    assert_non_null(strstr(run.err, "waiting for Pacemaker to respond to the leader, node1"));
    film_clear(&gap.film);
}

static void the_status_does_not_wait(void **state)
{
    Gap gap = {.views_left = G_MAXUINT};
    film_init(&gap.film);
    CliServer *server = cli_server_new(play, &gap);
    g_auto(Run) run = HACTL(server, "status");
    cli_server_free(server);
    assert_non_null(strstr(run.out, "[pacemaker-awaited]"));
    assert_string_equal(run.err, "");
    film_clear(&gap.film);
}

static void a_member_without_pacemaker_is_not_told_to_start_corosync(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    Hactl__ViewNode *stopped = film.cluster->nodes->pdata[1], *unjoined = film.cluster->nodes->pdata[2];
    stopped->state = HA_NODE_OFFLINE;
    unjoined->state = HA_NODE_UNCLEAN;
    unjoined->has_unjoined = unjoined->unjoined = TRUE;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "status");
    assert_non_null(strstr(run.out, "run 'systemctl start pacemaker' on node2"));
    assert_non_null(strstr(run.out, "[pacemaker-unresponsive]"));
    assert_null(strstr(run.out, "start corosync"));
    assert_null(strstr(run.out, "lost"));
}

static void a_pending_host_is_named(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    Hactl__ViewNode *node = film.cluster->nodes->pdata[1];
    node->has_pending = node->pending = node->has_unjoined = node->unjoined = TRUE;
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "status");
    assert_true(g_regex_match_simple("node2 +pending", run.out, 0, 0));
    assert_non_null(strstr(run.out, "[node-pending]"));
    assert_non_null(strstr(run.out, "hactl-guard' on node2"));
}

/* Only the first plan shows the backup. */
static void play_end_of_backup(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Film *film = data;
    film_play(server, fd, call, film);
    if (call->kind == HACTL__CALL_KIND__CALL_PLAN)
        film->plan->plan.moves[0]->block = HA_BLOCK_NONE;
}

static void a_backup_that_has_just_ended_does_not_block_a_migration(void **state)
{
    for (int ended = 0; ended <= 1; ended++) {
        g_auto(Film) film;
        film_init(&film);
        Hactl__PlanMove *move = cli_fixture_move(film.plan, "vm1", "node1", "node2");
        move->block = HA_BLOCK_BUSY;
        move->detail = (char *)HA_BLOCK_BACKUP;
        g_autoptr(CliServer) server = cli_server_new(ended ? play_end_of_backup : film_play, &film);
        g_auto(Run) run = HACTL(server, "migrate", "vm1", "--wait=no");
        assert_int_equal(run.exit, ended ? CLI_EXIT_DONE : CLI_EXIT_REFUSED);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_command_waits_and_says_for_what),
        cmocka_unit_test(a_request_is_repeated_when_the_leader_has_pacemaker_again),
        cmocka_unit_test(the_status_does_not_wait),
        cmocka_unit_test(a_member_without_pacemaker_is_not_told_to_start_corosync),
        cmocka_unit_test(a_pending_host_is_named),
        cmocka_unit_test(a_backup_that_has_just_ended_does_not_block_a_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
