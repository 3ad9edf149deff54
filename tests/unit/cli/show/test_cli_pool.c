/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pool commands against a hactld that the test plays: which steps run where, and what is rolled back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/wire/wire_pack.h"
#include "agent/wire/wire_task.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>
#include <unistd.h>

#define INSPECTED "inspect1 inspect2 inspect3 "
#define PROVED INSPECTED "try1 try2 try3 mark1 test1 test2 test3 "
#define UNDONE "undo1 undo2 undo3 "

typedef struct {
    Film film;
    GString *steps;    /* "try2": the task pool-try on node2 */
    const char *fails; /* nullable: this step */
    Hactl__PoolSpec spec;
    Hactl__ViewPool pool, *pools[1];
} Cluster;

static void serve(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Cluster *cluster = data;
    if (call->kind != HACTL__CALL_KIND__CALL_TASK) {
        film_play(server, fd, call, &cluster->film);
        return;
    }
    WireTask task = *call->task;
    g_autofree char *step = g_strconcat(task.name + strlen("pool-"), task.node + strlen("node"), NULL);
    g_string_append_printf(cluster->steps, "%s ", step);
    task.exit_code = g_strcmp0(step, cluster->fails) == 0 ? CLI_EXIT_REFUSED : 0;
    task.text = (char *)(task.exit_code ? "it failed; repair it" : g_str_equal(step, "mark1") ? "created" : "");
    g_autoptr(GBytes) frame = wire_task_result_build(&task);
    cli_server_send(fd, g_bytes_get_data(frame, NULL), g_bytes_get_size(frame));
}

/* It has the pool "old". */
static void cluster_init(Cluster *cluster)
{
    *cluster = (Cluster){.steps = g_string_new(NULL), .spec = HACTL__POOL_SPEC__INIT, .pool = HACTL__VIEW_POOL__INIT};
    film_init(&cluster->film);
    Hactl__View *view = &cluster->film.cluster->view;
    for (gsize i = 0; i < view->n_nodes; i++) {
        WIRE_SET(view->nodes[i], heard, TRUE);
        WIRE_SET(view->nodes[i], runs_tasks, TRUE);
    }
    cluster->spec.name = (char *)"old";
    cluster->spec.path = (char *)"/srv/old";
    cluster->spec.id = (char *)"1";
    cluster->pool.spec = &cluster->spec;
    cluster->pools[0] = &cluster->pool;
    view->pools = cluster->pools;
    view->n_pools = 1;
}

static void cluster_clear(Cluster *cluster)
{
    film_clear(&cluster->film);
    g_string_free(cluster->steps, TRUE);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Cluster, cluster_clear)

static void assert_steps(const Cluster *cluster, const char *steps)
{
    assert_string_equal(cluster->steps->str, steps);
    g_string_truncate(cluster->steps, 0);
}

static void assert_obeys(const char *schema, const Run *run)
{
    g_autofree char *wrong = cli_schema_check(schema, run->out);
    assert_int_equal(run->exit, CLI_EXIT_DONE);
    if (wrong)
        fail_msg("%s", wrong);
}

static void need_root(void)
{
    if (geteuid() != 0)
        skip();
}

static void a_pool_is_written_after_the_proof(void **state)
{
    need_root();
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) dry = HACTL(server, "pool", "add", "nas", "--nfs", "a:/x", "--dry-run", "--json");
    assert_obeys("pool-change.json", &dry);
    assert_steps(&cluster, INSPECTED);
    g_auto(Run) again = HACTL(server, "pool", "add", "old", "--dir", "/srv/old/");
    assert_non_null(strstr(again.out, "already exists"));
    assert_steps(&cluster, "try1 try2 try3 mark1 test1 test2 test3 ");
    assert_int_equal(cluster.film.n_requests, 0);
    g_auto(Run) added = HACTL(server, "pool", "add", "nas", "--nfs", "a:/x", "--json");
    assert_obeys("pool-change.json", &added);
    assert_steps(&cluster, PROVED);
    assert_int_equal(cluster.film.request->kind, HA_REQUEST_POOL_ADD);
    assert_null(ha_pool_spec_fault(cluster.film.request->pool, TRUE));
}

static void a_failure_is_rolled_back_if_it_is_certain(void **state)
{
    static const struct {
        const char *fails;
        HaAnswer answer;
        CliExit exit;
        const char *steps;
    } rows[] = {
        {"inspect2", HA_ANSWER_OK, CLI_EXIT_REFUSED, "inspect1 inspect2 "},
        {"try2", HA_ANSWER_OK, CLI_EXIT_REFUSED, INSPECTED "try1 try2 " UNDONE},
        {"test3", HA_ANSWER_OK, CLI_EXIT_REFUSED, PROVED "unmark1 " UNDONE},
        {NULL, HA_ANSWER_REFUSED, CLI_EXIT_REFUSED, PROVED "unmark1 " UNDONE},
        {NULL, HA_ANSWER_FAILED, CLI_EXIT_FAILED, PROVED},
    };
    need_root();
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Cluster) cluster;
        cluster_init(&cluster);
        cluster.fails = rows[i].fails;
        cluster.film.answer = rows[i].answer;
        cluster.film.answer_text = "it failed; repair it";
        g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
        g_auto(Run) run = HACTL(server, "pool", "add", "nas", "--nfs", "a:/x", "--json");
        run_assert_error(&run, (int)rows[i].exit, "it failed");
        assert_steps(&cluster, rows[i].steps);
    }
}

static void nothing_is_begun(void **state)
{
    need_root();
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) none = HACTL(server, "pool", "add", "nas");
    run_assert_error(&none, CLI_EXIT_USAGE, "--nfs SERVER:/PATH");
    g_auto(Run) taken = HACTL(server, "pool", "add", "old", "--nfs", "a:/x");
    run_assert_error(&taken, CLI_EXIT_REFUSED, "already exists");
    g_auto(Run) unknown = HACTL(server, "pool", "remove", "nas");
    run_assert_error(&unknown, CLI_EXIT_UNKNOWN, "old");
    cluster.pool.n_vms = 1;
    cluster.pool.vms = (char *[]){(char *)"vm1"};
    g_auto(Run) used = HACTL(server, "pool", "remove", "old", "--dry-run");
    run_assert_error(&used, CLI_EXIT_REFUSED, "used by vm1");
    Hactl__ViewNode *node3 = cluster.film.cluster->view.nodes[2];
    node3->runs_tasks = FALSE;
    g_auto(Run) too_old = HACTL(server, "pool", "add", "nas", "--nfs", "a:/x");
    run_assert_error(&too_old, CLI_EXIT_REFUSED, "upgrade");
    node3->heard = FALSE;
    g_auto(Run) offline = HACTL(server, "pool", "add", "nas", "--nfs", "a:/x");
    run_assert_error(&offline, CLI_EXIT_REFUSED, "node3 is offline");
    assert_steps(&cluster, "");
    assert_int_equal(cluster.film.n_requests, 0);
}

static void a_removal_goes_on_past_a_busy_or_offline_host(void **state)
{
    need_root();
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    cluster.fails = "remove1";
    cluster.film.cluster->view.nodes[1]->heard = FALSE;
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) run = HACTL(server, "pool", "remove", "old");
    run_assert_error(&run, CLI_EXIT_PARTIAL, "node1: it failed");
    assert_steps(&cluster, "remove1 remove3 ");
    assert_int_equal(cluster.film.request->kind, HA_REQUEST_POOL_REMOVE);
}

static void a_pool_without_vms_is_listed(void **state)
{
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) unprobed = HACTL(server, "pool", "show", "old", "--json");
    assert_obeys("pool.json", &unprobed);
    assert_non_null(strstr(unprobed.out, "file:/srv/old"));

    Hactl__ReportStorage seen[2] = {HACTL__REPORT_STORAGE__INIT, HACTL__REPORT_STORAGE__INIT};
    Hactl__ReportStorage *lists[2] = {&seen[0], &seen[1]};
    for (guint i = 0; i < 2; i++) { /* node1 has only the bare mount point */
        seen[i].key = (char *)"file:/srv/old";
        seen[i].ok = TRUE;
        WIRE_SET(&seen[i], shared, i == 1);
        WIRE_SET(&seen[i], total_bytes, (guint64)(i ? 500 : 20) << 30);
        WIRE_SET(&seen[i], free_bytes, (guint64)(i ? 300 : 10) << 30);
        cluster.film.cluster->view.nodes[i]->report->storage = &lists[i];
        cluster.film.cluster->view.nodes[i]->report->n_storage = 1;
    }
    g_auto(Run) text = HACTL(server, "pool", "list");
    assert_true(
        g_pattern_match_simple("NAME*\nold *dir */srv/old *500 GiB *300 GiB *0\n\nPOOL*\nfile:/srv/old *", text.out));
    g_auto(Run) bare = HACTL(server, "pool", "list", "--no-headings");
    assert_true(g_str_has_prefix(bare.out, "file:/srv/old "));
    g_auto(Run) json = HACTL(server, "pool", "list", "--json");
    assert_obeys("pool-list.json", &json);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pool_is_written_after_the_proof),
        cmocka_unit_test(a_failure_is_rolled_back_if_it_is_certain),
        cmocka_unit_test(nothing_is_begun),
        cmocka_unit_test(a_removal_goes_on_past_a_busy_or_offline_host),
        cmocka_unit_test(a_pool_without_vms_is_listed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
