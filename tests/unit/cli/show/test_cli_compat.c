/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl compat and migrate --check: what stands in the way fits on a screen, whatever the size of the cluster. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"
#include "tests/unit/support/cli_server.h"

typedef struct {
    guint n_nodes;
    gboolean refused, warned, stubborn;
} Cluster;

static GPtrArray *names(const char *format, guint n)
{
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 1; i <= n; i++)
        g_ptr_array_add(all, g_strdup_printf("%s%u", format, i));
    return all;
}

static void add_case(
    HaCompat *compat, HaBlock block, const char *reason, const char *remedy, guint n_nodes, guint n_vms)
{
    HaCompatCase *one = g_new0(HaCompatCase, 1);
    *one = (HaCompatCase){block, g_strdup(reason), g_strdup(remedy), names("node", n_nodes), names("web", n_vms)};
    g_ptr_array_add(compat->cases, one);
}

static void free_case(gpointer data)
{
    HaCompatCase *one = data;
    g_free(one->reason);
    g_free(one->remedy);
    g_ptr_array_unref(one->nodes);
    g_ptr_array_unref(one->vms);
    g_free(one);
}

static HaCompat *answer(const Cluster *cluster, const WireCall *call)
{
    HaCompat *compat = g_new0(HaCompat, 1);
    compat->from = call->vm ? "node9" : NULL;
    compat->nodes = call->node ? names(call->node, 0) : names("node", cluster->n_nodes);
    if (call->node)
        g_ptr_array_add(compat->nodes, g_strdup(call->node));
    compat->cases = g_ptr_array_new_with_free_func(free_case);
    compat->ways = g_array_new(FALSE, FALSE, sizeof(HaCompatWay));
    compat->n_vms = call->vm ? 1 : 1000;
    compat->n_free = cluster->refused ? (call->vm ? 0 : 880) : compat->n_vms;
    guint n_vms = call->vm ? 1 : 120;
    if (cluster->refused)
        add_case(compat, HA_BLOCK_NODE_BRIDGE, "a network bridge is missing: no bridge br7",
            "create the bridge on the host", 1, n_vms);
    if (cluster->warned)
        add_case(compat, HA_BLOCK_NONE, "the VM may be unable to migrate back", "upgrade node9", 2, n_vms);
    if (call->vm && !cluster->refused) {
        HaCompatWay way = {"node1", {11600, 15000, 20300, 1000, 480, cluster->stubborn}};
        g_array_append_val(compat->ways, way);
    }
    return compat;
}

static void play(CliServer *server G_GNUC_UNUSED, int fd, const WireCall *call, gpointer data)
{
    Cluster *cluster = data;
    gsize len = 0;
    assert_int_equal(call->kind, HACTL__CALL_KIND__CALL_COMPAT);
    g_autoptr(HaCompat) compat = answer(cluster, call);
    g_autoptr(GBytes) frame = wire_compat_build(compat);
    const guint8 *bytes = g_bytes_get_data(frame, &len);
    cli_server_send(fd, bytes, len);
}

static guint lines(const char *text)
{
    guint n = 0;
    for (; *text; text++)
        n += *text == '\n';
    return n;
}

static void a_large_cluster_fits_a_screen(void **state G_GNUC_UNUSED)
{
    Cluster cluster = {.n_nodes = 32, .refused = TRUE, .warned = TRUE};
    g_autoptr(CliServer) server = cli_server_new(play, &cluster);
    g_auto(Run) run = run_hactl(cli_server_path(server), (const char *const[]){"compat", NULL});
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_true(lines(run.out) <= 6);
    assert_non_null(strstr(run.out, "880 of 1000 VMs can migrate to any of the 32 hosts; exceptions:"));
    assert_non_null(strstr(run.out, "web1 web2 web3 web4 and 116 more"));
    assert_non_null(strstr(run.out, "no bridge br7; create the bridge on the host"));
    g_auto(Run) json = run_hactl(cli_server_path(server), (const char *const[]){"compat", "--json", NULL});
    g_autofree char *wrong = cli_schema_check("compat.json", json.out);
    if (wrong)
        fail_msg("compat.json: %s", wrong);
}

static void a_check_says_what_and_how_long(void **state G_GNUC_UNUSED)
{
    static const struct {
        Cluster cluster;
        CliExit exit;
        const char *said[3];
    } rows[] = {
        {{.n_nodes = 3}, CLI_EXIT_DONE,
            {"web1, on node9: can migrate live to node1", "estimated migration time 12-20 s, downtime up to 0.5 s",
                ""}},
        {{.n_nodes = 3, .stubborn = TRUE}, CLI_EXIT_DONE, {"the migration may not converge", "", ""}},
        {{.n_nodes = 3, .warned = TRUE}, CLI_EXIT_WARNINGS, {"may be unable to migrate back; upgrade node9", "", ""}},
        {{.n_nodes = 3, .refused = TRUE}, CLI_EXIT_REFUSED,
            {"web1, on node9: cannot migrate live to any host", "no bridge br7", "create the bridge"}},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        Cluster cluster = rows[i].cluster;
        g_autoptr(CliServer) server = cli_server_new(play, &cluster);
        g_auto(Run) run = run_hactl(
            cli_server_path(server), (const char *const[]){"migrate", "web1", "--to", "node1", "--check", NULL});
        if (run.exit != (int)rows[i].exit)
            fail_msg("row %u: %d: %s%s", i, run.exit, run.out, run.err);
        for (guint k = 0; k < G_N_ELEMENTS(rows[i].said); k++)
            if (!strstr(run.out, rows[i].said[k]))
                fail_msg("row %u: no \"%s\" in: %s", i, rows[i].said[k], run.out);
        g_auto(Run) json = run_hactl(
            cli_server_path(server), (const char *const[]){"migrate", "web1", "--to=node1", "--check", "--json", NULL});
        g_autofree char *wrong = cli_schema_check("compat.json", json.out);
        if (wrong)
            fail_msg("compat.json: %s", wrong);
    }
}

static void a_check_without_a_target_needs_one_host(void **state G_GNUC_UNUSED)
{
    for (int refused = 0; refused <= 1; refused++) {
        Cluster cluster = {.n_nodes = 1, .refused = refused};
        g_autoptr(CliServer) server = cli_server_new(play, &cluster);
        g_auto(Run) run = run_hactl(cli_server_path(server), (const char *const[]){"migrate", "web1", "--check", NULL});
        assert_non_null(strstr(run.out, refused ? "cannot migrate live to any host" : "can migrate live to"));
        assert_int_equal(run.exit, refused ? CLI_EXIT_REFUSED : CLI_EXIT_DONE);
    }
}

static void listen_to(CliServer *server G_GNUC_UNUSED, int fd, const WireCall *call, gpointer data)
{
    char **heard = data;
    HaCompat compat = {.from = "node1",
        .nodes = g_ptr_array_new(),
        .n_vms = 1,
        .n_free = 1,
        .cases = g_ptr_array_new(),
        .ways = g_array_new(FALSE, FALSE, sizeof(HaCompatWay))};
    gsize len = 0;
    g_free(*heard);
    *heard = g_strdup_printf("%s %s", call->policy, call->transport);
    g_ptr_array_add(compat.nodes, call->node);
    g_autoptr(GBytes) frame = wire_compat_build(&compat);
    const guint8 *bytes = g_bytes_get_data(frame, &len);
    cli_server_send(fd, bytes, len);
    g_ptr_array_unref(compat.nodes);
    g_ptr_array_unref(compat.cases);
    g_array_unref(compat.ways);
}

static void a_check_is_of_what_was_typed(void **state G_GNUC_UNUSED)
{
    g_autofree char *heard = NULL;
    g_autoptr(CliServer) server = cli_server_new(listen_to, &heard);
    g_auto(Run) run = run_hactl(cli_server_path(server),
        (const char *const[]){"migrate", "web1", "--to=node1", "--check", "--policy=night", "--transport=zstd", NULL});
    assert_string_equal(heard, "night zstd");
    assert_string_equal(run.out, "web1 is already running on node1\n");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_large_cluster_fits_a_screen),
        cmocka_unit_test(a_check_says_what_and_how_long),
        cmocka_unit_test(a_check_without_a_target_needs_one_host),
        cmocka_unit_test(a_check_is_of_what_was_typed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
