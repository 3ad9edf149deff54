/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl storage move against hactlds that the test plays: what is asked of which host, what is told, and its JSON. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/disk/dk_state.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>
#include <unistd.h>

typedef struct {
    Film film;
    const char *node2_sees; /* of the storage, as hd_disk.c says it */
    const char *refusal;    /* nullable: what the VM's host answers */
    DkStateKind end;
    char *begun; /* the order, its words joined */
    guint n_looks, n_states;
} Disks;

#define SHARED "1 1 0 7 9 1000000 "

static char *job_text(void)
{
    DkCopy job = {.id = (char *)"one",
        .vm = (char *)"vm1",
        .uuid = (char *)"u",
        .node = (char *)"node1",
        .by = (char *)"anna@node1",
        .disk = (char *)"vda",
        .from = (char *)"/srv/a/vm1",
        .to = (char *)"/srv/b/vm1",
        .from_address = (char *)"/srv/a/vm1",
        .to_address = (char *)"/srv/b/vm1",
        .xml = (char *)"<disk/>",
        .format = (char *)"raw"};
    return dk_copy_format(&job);
}

/* Half of it first, then the end. */
static char *state_text(Disks *disks)
{
    gboolean over = ++disks->n_states > 1;
    const DkState state = {.id = (char *)"one",
        .kind = over ? disks->end : DK_STATE_COPYING,
        .done_bytes = over ? 64 << 20 : 32 << 20,
        .total_bytes = 64 << 20,
        .pause_ms = 120,
        .where = over && disks->end == DK_STATE_MOVED ? (char *)"/srv/a/vm1.moved-1" : NULL,
        .why = over && disks->end == DK_STATE_FAILED ? (char *)"the storage is full" : NULL};
    return dk_state_format(&state);
}

static void serve(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Disks *disks = data;
    g_autofree char *text = NULL;
    if (call->kind != HACTL__CALL_KIND__CALL_DISK) {
        film_play(server, fd, call, &disks->film);
        return;
    }
    const WireDiskOrder *order = call->disk_order;
    const char *act = order->words[0];
    if (g_str_equal(act, "look")) {
        disks->n_looks++;
        cli_server_send_answer(fd, HA_ANSWER_OK, g_str_equal(order->node, "node2") ? disks->node2_sees : SHARED);
    } else if (g_str_equal(act, "begin")) {
        g_free(disks->begun);
        disks->begun = g_strjoinv("|", order->words);
        text = job_text();
        cli_server_send_answer(
            fd, disks->refusal ? HA_ANSWER_REFUSED : HA_ANSWER_OK, disks->refusal ? disks->refusal : text);
    } else {
        text = state_text(disks);
        cli_server_send_answer(fd, HA_ANSWER_OK, text);
    }
}

static void disks_init(Disks *disks)
{
    memset(disks, 0, sizeof *disks);
    film_init(&disks->film);
    disks->node2_sees = SHARED;
    disks->end = DK_STATE_MOVED;
}

static void disks_clear(Disks *disks)
{
    film_clear(&disks->film);
    g_free(disks->begun);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Disks, disks_clear)

static void a_disk_moves(void **state G_GNUC_UNUSED)
{
    g_auto(Disks) disks;
    disks_init(&disks);
    g_autoptr(CliServer) server = cli_server_new(serve, &disks);
    g_auto(Run) text = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b", "--bandwidth", "50");
    assert_int_equal(text.exit, CLI_EXIT_DONE);
    assert_true(g_str_has_prefix(disks.begun, "begin|vm1|vda|/srv/b|node1|50|rename||"));
    assert_int_equal(disks.n_looks, 4); /* the VM's own host says it first, to compare with */
    assert_non_null(strstr(text.out, "vda:  50 % copied"));
    assert_non_null(strstr(text.out, "vda was moved to /srv/b/vm1, downtime 120 ms"));
    assert_non_null(strstr(text.out, "/srv/a/vm1.moved-1"));
    disks.n_states = 0;
    g_auto(Run) json = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b", "--json", "--remove-source");
    assert_int_equal(json.exit, CLI_EXIT_DONE);
    assert_true(strstr(disks.begun, "|remove||") != NULL);
    g_autofree char *wrong = cli_schema_check("storage-move.json", json.out);
    assert_null(wrong);
}

static void a_disk_stays(void **state G_GNUC_UNUSED)
{
    g_auto(Disks) disks;
    disks_init(&disks);
    disks.end = DK_STATE_FAILED;
    g_autoptr(CliServer) server = cli_server_new(serve, &disks);
    g_auto(Run) failed = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b", "--json");
    run_assert_error(&failed, CLI_EXIT_FAILED, "the storage is full");
    g_autofree char *wrong = cli_schema_check("storage-move.json", failed.out);
    assert_null(wrong);
    disks.refusal = "it has snapshots; delete them";
    g_auto(Run) refused = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b");
    run_assert_error(&refused, CLI_EXIT_REFUSED, "snapshots");
}

static void nothing_is_begun(void **state G_GNUC_UNUSED)
{
    g_auto(Disks) disks;
    disks_init(&disks);
    g_autoptr(CliServer) server = cli_server_new(serve, &disks);
    disks.node2_sees = "1 1 0 8 9 1000000 ";
    g_auto(Run) foreign = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b");
    run_assert_error(&foreign, CLI_EXIT_REFUSED, "on node2 is not the same storage");
    disks.node2_sees = "0 0 0 0 0 0 No such file or directory";
    g_auto(Run) missing = HACTL(server, "storage", "move", "vm1", "vda", "--to", "/srv/b");
    run_assert_error(&missing, CLI_EXIT_REFUSED, "No such file");
    g_auto(Run) nowhere = HACTL(server, "storage", "move", "vm1");
    run_assert_error(&nowhere, CLI_EXIT_USAGE, "--to STORAGE");
    g_auto(Run) place = HACTL(server, "storage", "move", "vm1", "--to", "node2");
    run_assert_error(&place, CLI_EXIT_USAGE, "not a valid target for a disk");
    g_auto(Run) both = HACTL(server, "storage", "move", "vm1", "--to", "/srv/b", "--keep-source", "--remove-source");
    run_assert_error(&both, CLI_EXIT_USAGE, "cannot be combined with");
    g_auto(Run) unknown = HACTL(server, "storage", "move", "vm99", "--to", "/srv/b");
    run_assert_error(&unknown, CLI_EXIT_UNKNOWN, "vm99");
    assert_null(disks.begun);
}

/* This host knows of none: no hactld is asked. */
static void lists(void **state G_GNUC_UNUSED)
{
    static const char *const words[] = {"storage", "list", "--json", NULL};
    g_auto(Run) list = run_hactl("/nonexistent/hactld.sock", words);
    if (geteuid() != 0) { /* other users ask hactld */
        assert_int_equal(list.exit, CLI_EXIT_UNREACHABLE);
        return;
    }
    assert_int_equal(list.exit, CLI_EXIT_DONE);
    g_autofree char *wrong = cli_schema_check("storage-list.json", list.out);
    assert_null(wrong);
    static const char *const cancel[] = {"storage", "cancel", "vm1", NULL};
    g_auto(Run) none = run_hactl("/nonexistent/hactld.sock", cancel);
    run_assert_error(&none, CLI_EXIT_REFUSED, "no disk of this VM is being copied");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_disk_moves),
        cmocka_unit_test(a_disk_stays),
        cmocka_unit_test(nothing_is_begun),
        cmocka_unit_test(lists),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
