/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/setup/su_cluster.h"
#include "agent/setup/su_members.h"

#define N(...) ((char *[]){__VA_ARGS__, NULL})

/* The example that Debian ships. */
static const char example[] =
    "totem {\n\tversion: 2\n\tcluster_name: debian\n\tcrypto_cipher: none\n}\n"
    "nodelist {\n\t# Change/uncomment/add node sections\n\tnode {\n\t\tname: node1\n\t\tnodeid: 1\n"
    "\t\tring0_addr: 127.0.0.1\n\t}\n}\n";

static void test_conf(void **state)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(SuCluster) cluster =
        su_cluster_new("prod", N("node1=10.0.0.1", "node2=10.0.0.2", "node3=10.0.0.3"), &error);
    assert_non_null(cluster);
    g_autofree char *conf = su_cluster_conf(cluster);
    assert_non_null(strstr(conf, "    cluster_name: prod\n"));
    assert_non_null(strstr(conf, "        ring0_addr: 10.0.0.3\n        name: node3\n        nodeid: 3\n"));
    assert_non_null(strstr(conf, "crypto_cipher: aes256"));
    assert_null(strstr(conf, "two_node"));
    /* Each brace of corosync.conf ends its line. */
    for (const char *brace = conf; (brace = strpbrk(brace, "{}")) != NULL; brace++)
        assert_int_equal(brace[1], '\n');
    assert_true(su_cluster_conf_has_node(conf, "node2"));
    assert_false(su_cluster_conf_has_node(conf, "node4"));
}

static void test_two_nodes_two_links(void **state)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("c", N("a=10.0.0.1,10.1.0.1", "b=10.0.0.2,10.1.0.2"), NULL);
    g_autofree char *conf = su_cluster_conf(cluster);
    assert_non_null(strstr(conf, "two_node: 1"));
    assert_non_null(strstr(conf, "ring1_addr: 10.1.0.2"));
}

static void test_token(void **state)
{
    static const struct {
        const char *text;
        guint ms; /* 0: refused */
    } cases[] = {{"20s", 20000}, {"1.5s", 1500}, {"1.1 s", 1100}, {"1500ms", 1500}, {"3000", 3000}, {"1s", 1000},
        {"60s", 60000}, {"61s", 0}, {"999ms", 0}, {"20", 0}, {"", 0}, {"s", 0}, {"-3s", 0}, {"1e3", 0}, {"nan", 0},
        {"1m", 0}, {"0x1000", 0}, {"1.2.3s", 0}, {"3s\n", 0}};
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GError) error = NULL;
        guint ms = 0;
        assert_int_equal(su_cluster_parse_token(cases[i].text, &ms, &error), cases[i].ms != 0);
        assert_int_equal(ms, cases[i].ms);
        assert_int_equal(error == NULL, cases[i].ms != 0);
    }
    g_autoptr(SuCluster) cluster = su_cluster_new("c", N("a=10.0.0.1", "b=10.0.0.2"), NULL);
    g_autofree char *usual = su_cluster_conf(cluster);
    cluster->token_ms = 20000;
    g_autofree char *slow = su_cluster_conf(cluster);
    assert_non_null(strstr(usual, "    token: 1500\n"));
    assert_non_null(strstr(slow, "    token: 20000\n"));
    assert_null(strstr(slow, "consensus")); /* corosync derives it */
}

/* Debian has /var/log/corosync, others have /var/log/cluster, and one file is for all hosts. */
static void test_needs_no_log_directory(void **state)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("c", N("a=10.0.0.1", "b=10.0.0.2"), NULL);
    g_autofree char *conf = su_cluster_conf(cluster);
    assert_null(strstr(conf, "/var/log"));
    assert_non_null(strstr(conf, "to_logfile: no\n    to_syslog: yes\n"));
}

static void test_names_stand_for_addresses(void **state)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("c", N("alpha", "beta"), NULL);
    assert_non_null(cluster);
    assert_string_equal(su_cluster_find(cluster, "beta")->addresses->pdata[0], "beta");
    assert_null(su_cluster_find(cluster, "gamma"));
}

static void test_refusals(void **state)
{
    static const struct {
        const char *name;
        char *nodes[4];
        const char *says;
    } cases[] = {
        {"c", {"node1=10.0.0.1"}, "2 to 32 hosts, not 1"},
        {"c", {NULL}, "not 0"},
        {"c", {"a=10.0.0.1", "a=10.0.0.2"}, "listed twice"},
        {"c", {"a=10.0.0.1", "b=10.0.0.1"}, "same address 10.0.0.1"},
        {"c", {"a=10.0.0.1,10.1.0.1", "b=10.0.0.2"}, "each link"},
        {"c", {"a=127.0.0.1", "b=10.0.0.2"}, "not an address that other hosts can reach"},
        {"c", {"a=", "b=10.0.0.2"}, "1 to 8 addresses"},
        {"c", {"a=10.0.0.1,", "b=10.0.0.2"}, "not an address"},
        {"c", {"a=10.0.0.1\n}", "b=10.0.0.2"}, "not an address"},
        {"c", {"-a=10.0.0.1", "b=10.0.0.2"}, "is not a valid host name"},
        {"a b", {"a=10.0.0.1", "b=10.0.0.2"}, "is not a valid cluster name"},
        {"", {"a=10.0.0.1", "b=10.0.0.2"}, "is not a valid cluster name"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GError) error = NULL;
        assert_null(su_cluster_new(cases[i].name, cases[i].nodes, &error));
        assert_true(g_error_matches(error, SU_ERROR, SU_ERROR_CONTENT));
        if (!strstr(error->message, cases[i].says))
            fail_msg("case %u: '%s' does not say '%s'", i, error->message, cases[i].says);
    }
}

static void test_judge(void **state)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("prod", N("a=10.0.0.1", "b=10.0.0.2"), NULL);
    g_autofree char *conf = su_cluster_conf(cluster), *name = NULL;
    assert_int_equal(su_cluster_judge_conf(NULL, conf, NULL), SU_CONF_NONE);
    assert_int_equal(su_cluster_judge_conf(example, conf, NULL), SU_CONF_NONE);
    assert_int_equal(su_cluster_judge_conf(conf, conf, NULL), SU_CONF_SAME);
    assert_int_equal(su_cluster_judge_conf(conf, example, &name), SU_CONF_OTHER);
    assert_string_equal(name, "prod");
}

/* Corosync reads all of these. */
static void test_judge_as_corosync(void **state)
{
    static const char *const clusters[] = {
        "totem {\n cluster_name : prod\n}\nnodelist {\n node {\n  ring0_addr : 10.0.0.1\n  name : a\n }\n}\n",
        "totem{\r\n\tcluster_name:prod\r\n}\r\nnodelist{\r\nnode {\r\nname\t:\ta\r\nring0_addr\t:10.0.0.1\r\n}\r\n}",
        "  # ours\n nodelist {\n node {\n name:a\n ring1_addr: 10.0.0.1\n}\n}\n totem {\n cluster_name:  prod \n}\n",
    };
    for (guint i = 0; i < G_N_ELEMENTS(clusters); i++) {
        g_autofree char *name = NULL;
        g_autoptr(SuMembers) members = su_members_of_conf(clusters[i]);
        assert_int_equal(su_cluster_judge_conf(clusters[i], NULL, &name), SU_CONF_OTHER);
        assert_string_equal(name, "prod");
        assert_true(su_cluster_conf_has_node(clusters[i], "a"));
        assert_false(su_cluster_conf_has_node(clusters[i], "b"));
        assert_string_equal(members->cluster, "prod");
        assert_string_equal(su_members_find(members, "a")->addresses, "10.0.0.1");
    }
    /* by multicast, without a node list */
    assert_int_equal(
        su_cluster_judge_conf("totem {\n interface {\n  bindnetaddr: 10.0.0.0\n  mcastport: 5405\n }\n}\n", NULL, NULL),
        SU_CONF_OTHER);
    assert_int_equal(su_cluster_judge_conf("# ring0_addr: 10.0.0.1\n", NULL, NULL), SU_CONF_NONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_conf),
        cmocka_unit_test(test_two_nodes_two_links),
        cmocka_unit_test(test_token),
        cmocka_unit_test(test_needs_no_log_directory),
        cmocka_unit_test(test_names_stand_for_addresses),
        cmocka_unit_test(test_refusals),
        cmocka_unit_test(test_judge),
        cmocka_unit_test(test_judge_as_corosync),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
