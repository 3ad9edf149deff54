/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A quorum server: its timeouts, corosync.conf, and which servers and hosts are refused. */
#include "agent/setup/su_server.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/setup/su_layout.h"

#define NODES(...) ((char *[]){__VA_ARGS__, NULL})
#define TWO "a=10.0.0.1", "b=10.0.0.2"
#define HOST "installed=yes\nown=no\ndomains=aaaa-1 bbbb-2 \n"

static const SuServerTimes times = {2750, 4300};

static void has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("'%s' lacks '%s'", text ? text : "(null)", part);
}

static char *conf_of(char **nodes)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("trial", nodes, NULL);
    return su_cluster_conf(cluster);
}

static void the_times_follow_the_token(void **state G_GNUC_UNUSED)
{
    static const guint rows[][3] = {
        {3300, 2750, 4300}, /* recommended: fits a watchdog of 10 s */
        {6600, 5500, 7600},
        {44000, 36665, 44998},
        {500, 1250, 2500},
        {400000, 150000, 181000},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        SuServerTimes got = su_server_times(rows[i][0]);
        assert_int_equal(got.timeout_ms, rows[i][1]);
        assert_int_equal(got.sync_timeout_ms, rows[i][2]);
    }
}

static void only_an_address_is_accepted(void **state G_GNUC_UNUSED)
{
    static const char *const good[] = {"10.0.0.9", "fd00::9", "witness.example.org"};
    static const char *const bad[] = {"", "-v", "root@q", "q:5403", "q r", "q\n}"};
    for (guint i = 0; i < G_N_ELEMENTS(good); i++)
        assert_true(su_server_check_address(good[i], NULL));
    for (guint i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_false(su_server_check_address(bad[i], NULL));
}

static void two_hosts_get_it_and_lose_it(void **state G_GNUC_UNUSED)
{
    g_autofree char *conf = conf_of(NODES(TWO)), *with = su_server_conf(conf, "q", times, NULL);
    has(with, "    two_node: 0\n    device {\n        model: net\n        votes: 1\n        timeout: 2750\n"
              "        sync_timeout: 4300\n        net {\n            host: q\n            algorithm: ffsplit\n");
    assert_null(strstr(with, "two_node: 1"));
    assert_int_equal(su_layout_version(with), su_layout_version(conf) + 1);

    g_autofree char *again = su_server_conf(with, "q", times, NULL), *other = su_server_conf(with, "r", times, NULL);
    g_autofree char *server = su_layout_server(other);
    assert_string_equal(again, with);
    assert_string_equal(server, "r");
    assert_null(strstr(other, "host: q"));

    g_autofree char *without = su_layout_remove_device(with, NULL);
    has(without, "two_node: 1");
    assert_null(strstr(without, "two_node: 0"));
    assert_null(strstr(without, "device"));
    assert_int_equal(su_layout_version(without), su_layout_version(with) + 1);
}

static void an_odd_number_of_hosts_loses_it(void **state G_GNUC_UNUSED)
{
    g_autofree char *two = conf_of(NODES(TWO)), *four = conf_of(NODES(TWO, "c=10.0.0.3", "d=10.0.0.4"));
    g_autofree char *of_two = su_server_conf(two, "q", times, NULL), *of_four = su_server_conf(four, "q", times, NULL);
    g_autoptr(SuNode) node = su_node_new("c=10.0.0.3", NULL);
    g_autofree char *more = su_layout_add(of_two, node, 0, NULL), *fewer = su_layout_remove(of_four, "d", NULL);
    assert_null(strstr(of_four, "two_node"));
    assert_null(strstr(more, "device"));
    assert_null(strstr(more, "two_node"));
    assert_null(strstr(fewer, "device"));
}

static void conf_is_refused(char **nodes, const char *old, const char *replacement, const char *why)
{
    g_autoptr(GString) conf = g_string_new(NULL);
    g_autofree char *text = conf_of(nodes);
    g_autoptr(GError) error = NULL;
    g_string_assign(conf, text);
    assert_int_equal(g_string_replace(conf, old, replacement, 1), 1);
    assert_null(su_server_conf(conf->str, "q", times, &error));
    has(error->message, why);
}

static void some_clusters_cannot_have_it(void **state G_GNUC_UNUSED)
{
    conf_is_refused(NODES(TWO, "c=10.0.0.3"), "quorum", "quorum", "has 3 hosts");
    conf_is_refused(NODES(TWO), "two_node: 1", "device {\nmodel: hactl\n}", "has a quorum disk");
    conf_is_refused(NODES(TWO), "two_node: 1", "auto_tie_breaker: 1", "runs with auto_tie_breaker");
    conf_is_refused(NODES(TWO), "nodeid: 1", "nodeid: 1\nquorum_votes: 2", "one vote for each host");
    conf_is_refused(NODES(TWO), "cluster_name: trial", "", "no cluster_name");
}

static void hosts_are_judged(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *node, *facts;
        gboolean watchdog;
        const char *why; /* NULL: accepted */
    } rows[] = {
        {"a", HOST, FALSE, NULL},
        {"q", HOST, FALSE, "is the cluster's host q"},
        {"a", "installed=yes\nown=yes\n", FALSE, "is the cluster's host a"},
        {"a", "installed=no\nown=no\n", FALSE, "corosync-qdevice is not installed on a"},
        {"a", HOST, TRUE, "timeout of 5 s"},
        {"a", HOST "SBD_WATCHDOG_TIMEOUT=9\nSBD_DEVICE=\"\"\n", TRUE, "at least 10 s"},
        {"a", HOST "SBD_WATCHDOG_TIMEOUT=\"10\"\n", TRUE, NULL},
        {"a", HOST "SBD_WATCHDOG_TIMEOUT=10\nSBD_DEVICE=/dev/s\n", TRUE, NULL},
        {"a", HOST "SBD_WATCHDOG_TIMEOUT=5\nSBD_DEVICE=/dev/s\n", TRUE, "at least 10 s"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        SuServerPlan plan = {.address = "q", .cluster = "trial", .times = times, .watchdog = rows[i].watchdog};
        plan.old_sync_ms = times.sync_timeout_ms;
        g_autoptr(GError) error = NULL;
        assert_int_equal(su_server_judge_host(&plan, rows[i].node, rows[i].facts, &error), !rows[i].why);
        if (rows[i].why)
            has(error->message, rows[i].why);
    }
    const SuServerPlan first = {.address = "q", .cluster = "trial", .times = times, .watchdog = TRUE};
    assert_false(su_server_judge_host(&first, "a", HOST "SBD_WATCHDOG_TIMEOUT=10\n", NULL));
    assert_true(su_server_judge_host(&first, "a", HOST "SBD_WATCHDOG_TIMEOUT=11\n", NULL));
}

static void servers_are_judged(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *reply;
        gboolean in_use;
        const char *why; /* NULL: accepted */
    } rows[] = {
        {"Welcome!\r\ncluster=trial\r\nuuid=\r\ninstalled=yes\r\n", FALSE, NULL},
        {"", FALSE, "not the output of this cluster's script"},
        {"cluster=other\ninstalled=yes\n", FALSE, "not the output of this cluster's script"},
        {"cluster=trial\nuuid=BBBB-2\ninstalled=yes\n", FALSE, "is a VM on one of this cluster's hosts"},
        {"cluster=trial\nuuid=cccc-3\ninstalled=no\n", FALSE, "corosync-qnetd is not installed on q"},
        {"cluster=trial\ninstalled=yes\nconnected=yes\n", FALSE, "already serves a cluster named trial"},
        {"cluster=trial\ninstalled=yes\nconnected=yes\n", TRUE, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        SuServerPlan plan = {.address = "q", .cluster = "trial", .in_use = rows[i].in_use};
        g_autoptr(GError) error = NULL;
        assert_int_equal(su_server_judge_reply(&plan, rows[i].reply, NODES("domains=\n", HOST), &error), !rows[i].why);
        if (rows[i].why)
            has(error->message, rows[i].why);
    }
}

static void only_a_whole_certificate_is_taken(void **state G_GNUC_UNUSED)
{
    g_autofree char *certificate = su_server_certificate("cluster=trial\nca=YQ==\nkey=Yg==\nBye\n", NULL);
    assert_string_equal(certificate, "ca=YQ==\nkey=Yg==\n");
    assert_null(su_server_certificate("ca=YQ==\n", NULL));
    assert_null(su_server_certificate("ca=YQ==\nkey=Yg=", NULL));
}

static void a_dry_run_signs_nothing(void **state G_GNUC_UNUSED)
{
    g_autofree char *looks = su_server_script("it's", FALSE), *signs = su_server_script("trial", TRUE);
    has(looks, "\ncluster='it'\\''s'\n");
    assert_true(g_str_has_suffix(looks, "\ndescribe </dev/null\n"));
    assert_true(g_str_has_suffix(signs, "\ndescribe </dev/null\nsign </dev/null\n"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_times_follow_the_token),
        cmocka_unit_test(only_an_address_is_accepted),
        cmocka_unit_test(two_hosts_get_it_and_lose_it),
        cmocka_unit_test(an_odd_number_of_hosts_loses_it),
        cmocka_unit_test(some_clusters_cannot_have_it),
        cmocka_unit_test(hosts_are_judged),
        cmocka_unit_test(servers_are_judged),
        cmocka_unit_test(only_a_whole_certificate_is_taken),
        cmocka_unit_test(a_dry_run_signs_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
