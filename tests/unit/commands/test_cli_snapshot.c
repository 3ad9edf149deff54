/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl snapshot against hactlds that the test plays: what is asked of which host, what is told, and its JSON. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/ops/vm/cli_snapshot_order.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_snapshots.h"
#include "agent/wire/wire_task.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

#define DOMAIN                                                                                                         \
    "<domain><name>vm1</name><uuid>1</uuid><devices><disk><source file='/p/a'/><target dev='vda'/></disk>"             \
    "<disk><source file='/p/b'/><target dev='vdb'/></disk>"                                                            \
    "<disk device='cdrom'><source file='/p/c'/><target dev='sda'/></disk></devices></domain>"

typedef struct {
    Film film;
    char *xml;
    CliSnapshotOrder order; /* the last one */
    char *node;             /* that got it */
    CliSnapshotState end;
    guint n_waits;
} Cluster;

static void send_frame(int fd, GBytes *frame)
{
    cli_server_send(fd, g_bytes_get_data(frame, NULL), g_bytes_get_size(frame));
    g_bytes_unref(frame);
}

static void serve_task(Cluster *cluster, int fd, const WireTask *task)
{
    const CliSnapshotState merging = {.alive = TRUE, .text = (char *)"vda: 50 % merged"};
    g_autofree char *text = NULL;
    if (g_str_equal(task->name, "snapshot-start")) {
        cli_snapshot_order_clear(&cluster->order);
        cli_snapshot_order_parse(task->text, &cluster->order, NULL);
        g_free(cluster->node);
        cluster->node = g_strdup(task->node);
        cluster->n_waits = 0;
    } else {
        text = cli_snapshot_state_format(++cluster->n_waits == 1 ? &merging : &cluster->end);
    }
    send_frame(fd, wire_task_result_build(&(WireTask){.node = task->node, .name = task->name, .text = text}));
}

static void serve(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Cluster *cluster = data;
    g_autofree char *hash = io_definition_hash(cluster->xml, strlen(cluster->xml));
    g_autoptr(GBytes) xml = g_bytes_new(cluster->xml, strlen(cluster->xml));
    if (call->kind == HACTL__CALL_KIND__CALL_TASK)
        serve_task(cluster, fd, call->task);
    else if (call->kind == HACTL__CALL_KIND__CALL_DISK || call->kind == HACTL__CALL_KIND__CALL_DEFINITION)
        send_frame(fd, wire_definition_build(hash, xml));
    else
        film_play(server, fd, call, &cluster->film);
}

static void cluster_init(Cluster *cluster)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(DOMAIN);
    io_snapshot_add_disk(io_snapshots_add(snapshots, "old"), "vda", "/p/1", "/p/2");
    IoSnapshot *newest = io_snapshots_add(snapshots, "new");
    newest->description = g_strdup("before the update");
    newest->state = IO_SNAPSHOT_DELETING;
    *cluster = (Cluster){.xml = io_snapshots_write(DOMAIN, snapshots),
        .end = {.over = TRUE, .text = (char *)"it is done", .remarks = (char *)"not frozen\n"}};
    film_init(&cluster->film);
}

static void cluster_clear(Cluster *cluster)
{
    film_clear(&cluster->film);
    cli_snapshot_order_clear(&cluster->order);
    g_free(cluster->xml);
    g_free(cluster->node);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Cluster, cluster_clear)

static void assert_schema(const char *schema, const Run *run)
{
    g_autofree char *wrong = cli_schema_check(schema, run->out);
    assert_int_equal(run->exit, CLI_EXIT_DONE);
    if (wrong)
        fail_msg("%s", wrong);
}

static void snapshots_are_listed(void **state)
{
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) json = HACTL(server, "snapshot", "list", "vm1", "--json"),
                text = HACTL(server, "snapshot", "list", "vm1");
    assert_schema("snapshot-list.json", &json);
    assert_true(
        g_regex_match_simple("old .* complete +stopped +vda .*\nnew .* deleting .* before the update", text.out, 0, 0));
    g_auto(Run) copied = HACTL(server, "migrate", "vm1", "--copy-storage");
    run_assert_error(&copied, CLI_EXIT_REFUSED, "has snapshots");
}

static void the_vms_host_does_the_work(void **state)
{
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) created = HACTL(server, "snapshot", "create", "vm3", "--description", " $x=\\n; ", "--no-freeze");
    assert_string_equal(created.out, "vda: 50 % merged\nvm3: it is done\n");
    assert_non_null(strstr(created.err, "not frozen"));
    assert_string_equal(cluster.node, cluster.film.cluster->view.vms[2]->node);
    assert_string_equal(cluster.order.description, " $x=\\n; ");
    assert_false(cluster.order.freeze);
    g_auto(Run) json = HACTL(server, "snapshot", "delete", "vm1", "old", "--keep-files", "--json");
    assert_schema("vm-change.json", &json);
    assert_string_equal(cluster.order.act, "forget");
    cluster.end = (CliSnapshotState){.over = TRUE, .exit = CLI_EXIT_REFUSED, .text = (char *)"it is raw; convert it"};
    g_auto(Run) refused = HACTL(server, "snapshot", "create", "vm1", "a"),
                bad = HACTL(server, "snapshot", "create", "vm1", "a b");
    run_assert_error(&refused, CLI_EXIT_REFUSED, "it is raw");
    run_assert_error(&bad, CLI_EXIT_USAGE, "name is not valid");
}

static void a_revert_needs_consent(void **state)
{
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) later = HACTL(server, "snapshot", "revert", "vm1", "old", "--yes");
    run_assert_error(&later, CLI_EXIT_REFUSED, "later snapshots (new)");
    g_auto(Run) unknown = HACTL(server, "snapshot", "revert", "vm1", "other", "--yes");
    run_assert_error(&unknown, CLI_EXIT_UNKNOWN, "no snapshot named other");
    g_auto(Run) asked = HACTL(server, "snapshot", "revert", "vm1", "old", "--force");
    assert_int_equal(asked.exit, CLI_EXIT_REFUSED);
    assert_non_null(strstr(asked.err, "will be deleted: new\n"));
    assert_non_null(strstr(asked.err, "keep their current content: vdb\n"));
    assert_null(cluster.node);
    g_auto(Run) done = HACTL(server, "snapshot", "revert", "vm1", "old", "--force", "--yes");
    assert_int_equal(done.exit, CLI_EXIT_DONE);
    assert_int_equal(cluster.order.later, 1);
}

/* As a rescan records one of which Ceph gives no time. */
static void what_is_unknown_of_a_snapshot_is_not_made_up(void **state)
{
    g_auto(Cluster) cluster;
    cluster_init(&cluster);
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(DOMAIN);
    IoSnapshot *found = io_snapshots_add(snapshots, "found");
    found->guest_unknown = TRUE;
    io_snapshot_add_disk(found, "vda", "/p/1", "/p/2");
    g_free(cluster.xml);
    cluster.xml = io_snapshots_write(DOMAIN, snapshots);
    g_autoptr(CliServer) server = cli_server_new(serve, &cluster);
    g_auto(Run) json = HACTL(server, "snapshot", "list", "vm1", "--json"),
                text = HACTL(server, "snapshot", "list", "vm1"),
                asked = HACTL(server, "snapshot", "revert", "vm1", "found");
    assert_schema("snapshot-list.json", &json);
    assert_true(g_regex_match_simple("\"guest_unknown\" *: *true", json.out, 0, 0));
    assert_true(g_regex_match_simple("\"created_s\" *: *0,", json.out, 0, 0));
    assert_true(g_regex_match_simple("\nfound +unknown +complete +unknown +vda", text.out, 0, 0));
    assert_non_null(strstr(asked.err, "has written since the snapshot will be lost"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(snapshots_are_listed),
        cmocka_unit_test(the_vms_host_does_the_work),
        cmocka_unit_test(a_revert_needs_consent),
        cmocka_unit_test(what_is_unknown_of_a_snapshot_is_not_made_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
